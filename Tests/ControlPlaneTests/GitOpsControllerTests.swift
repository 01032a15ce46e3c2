import FedsimSimKernel
import XCTest

@testable import FedsimControlPlane

/// The timers of Argo CD and Flux, with a repository and a cluster that answer at once.
final class GitOpsControllerTests: XCTestCase {
  /// Commits a change at `start`, and returns the seconds from then until each apply that fails or
  /// succeeds as `isReachable` says.
  private func applies(
    _ tool: GitOpsSettings.Tool, interval: SimDuration? = nil, start: SimTime, seed: UInt64 = 1,
    isReachable: (_ seconds: Double) -> Bool = { _ in true }
  ) -> [Double] {
    var settings = GitOpsSettings()
    (settings.tool, settings.interval) = (tool, interval)
    let (old, new) = (
      APIObject.Deployment.Spec(replicas: 1), APIObject.Deployment.Spec(replicas: 2)
    )
    var controller = GitOpsController(
      settings, live: [[.init(spec: old)]], draws: Draws(seed: seed, .kubernetes, 0))
    var (now, times): (SimTime, [Double]) = (.zero, [])
    while now < start + .seconds(1_500) {
      var (inputs, next): ([GitOpsController.Input], SimTime) = ([.wake], .distantFuture)
      while !inputs.isEmpty {
        var effects: [GitOpsController.Effect] = []
        next = controller.step(inputs.removeFirst(), at: now, into: &effects)
        let seconds = Double((now - start).nanoseconds) / 1e9
        for effect in effects {
          switch effect {
          case .fetch:
            let (revision, spec) = now < start ? (0, old) : (1, new)
            inputs.append(.fetched(application: 0, .init(revision: revision, specs: [spec])))
          case .apply(_, let specs):
            if specs == [new] { times.append(seconds) }
            if isReachable(seconds) {
              inputs.append(.observed(application: 0, deployment: 0, .init(spec: specs[0])))
            }
            inputs.append(.applyEnded(application: 0, succeeded: isReachable(seconds)))
          case .syncFailed: break
          }
        }
      }
      now = next
    }
    return times
  }

  func testTheMeanDelayIsHalfThePollInterval() {
    let cases: [(GitOpsSettings.Tool, SimDuration?, Double)] = [
      (.argocd, nil, 150), (.argocd, .seconds(300), 330), (.flux, nil, 60),
      (.flux, .seconds(300), 300),
    ]
    for (tool, interval, mean) in cases {
      for offset in [SimDuration.zero, .seconds(1_000)] {
        let start = SimTime.zero + offset
        let delays = (1...300).map { applies(tool, interval: interval, start: start, seed: $0)[0] }
        // Three standard errors of a uniform delay.
        XCTAssertEqual(delays.reduce(0, +) / 300, mean / 2, accuracy: mean * 0.055, "\(tool)")
      }
    }
  }

  func testArgoCDRetriesFiveTimesAndThenStaysOnTheOldRevision() {
    let times = applies(.argocd, start: .zero) { $0 > 600 }
    XCTAssertEqual(
      zip(times.dropFirst(), times).map { ($0 - $1).rounded() }, [10, 20, 40, 80, 160])
  }

  func testFluxAppliesAgainAfterItsIntervalWhetherOrNotItFailed() {
    for isReachable in [true, false] {
      let times = applies(.flux, start: .zero) { _ in isReachable }
      XCTAssertEqual(times.count, 3)
      for (later, earlier) in zip(times.dropFirst(), times) {
        XCTAssertEqual(later - earlier, 600, accuracy: 30)
      }
    }
  }
}
