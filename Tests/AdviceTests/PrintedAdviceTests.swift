import FedsimSimulationSupport
import FedsimTestSupport
import XCTest

/// The changes that `--advise` prints.
final class PrintedAdviceTests: XCTestCase {
  private let sites: TwoSites = TwoSites()

  override func setUpWithError() throws { try LongRun.require() }

  private func advice(for text: String) throws -> String {
    let arguments = ["run", "-", "--seeds", "1", "--advise"]
    return String(
      decoding: try Programs.fastest().output(of: arguments, input: text), as: UTF8.self)
  }

  func testAdviceCoversCapacityAndEachHarmThatHasNotEnded() throws {
    let expected = [
      (sites.cappedAutoscaler, ["maxReplicas="]), (sites.fullNodes, ["nodeStart=", "maxPods="]),
      (sites.lostArgoPod, ["gitops.perCluster=true"]),
      (
        sites.cappedAutoscaler.replacing("podsPerNode: 0", with: "podsPerNode: 0, maxPods: 1")
          .replacing("duration: 90s", with: "duration: 150s"), ["maxReplicas=", "maxPods="]
      ),
    ]
    for (text, keys) in LongRun.sample(expected, every: 2) {
      let screen = try advice(for: text)
      XCTAssertTrue(keys.allSatisfy(screen.contains), screen)
    }
  }

  func testAdviceScalesBothTimersAndMovesALeaderBeforeItsRemoval() throws {
    let yaml = """
      duration: 40s
      regions: [dc]
      groups: [{ name: etcd, members: { dc: 3 }, leader: dc-a, heartbeat: 500ms,
        electionTimeout: 5s }]
      load: [{ from: dc, member: dc-b, arrivals: { poisson: 20/s } }]
      steps: [{ at: 20s, do: removeMember, target: leader }]
      """
    let text = try advice(for: yaml).replacing(/[\s\\]+/, with: " ")
    XCTAssertTrue(text.contains("move-leader") && text.contains("groups.heartbeat="), text)
    XCTAssertFalse(text.contains("Nothing clearly"), text)
  }
}
