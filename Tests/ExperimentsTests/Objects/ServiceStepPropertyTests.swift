import FedsimFederation
import FedsimResults
import FedsimSimKernel
import FedsimSimulationSupport
import FedsimTestSupport
import XCTest

/// Random scripts of `export`, `withdraw` and `resolve` under random faults, in every design.
final class ServiceStepPropertyTests: XCTestCase {
  private typealias Request = ObjectHistory.Request

  private static let regions: [String] = ["a", "b", "c"]
  private static let presets: [String] = [
    "karmada-pull", "karmada-push", "ocm", "clusternet", "lighthouse", "clustermesh", "istio",
    "linkerd", "consul-peering", "serf",
  ]
  private static let designs: [String] =
    FederationStrategy.allCases.map { "strategy: \($0.rawValue)" } + presets.map { "preset: \($0)" }
    + ["strategy: peerWatch, staleEndpoints: withdrawAll, conflicts: lastWriter"]

  /// Returns a scenario whose faults and changes end within 40 s, and which then waits three
  /// minutes for a last lookup in each cluster.
  private func scenario(_ design: String, _ draws: inout Draws) -> String {
    let faults = (0..<draws.below(3)).map { _ -> String in
      let kind = draws.pick(["partition, isolate", "regionLoss, region", "crash, target"])
      let times = "at: \(5 + draws.below(15))s, for: \(1 + draws.below(15))s"
      return "{ \(times), kind: \(kind): \(draws.pick(Self.regions)) }"
    }
    var steps = (0..<18).map { index -> String in
      let action = index < 3 ? "export" : draws.pick(["export", "withdraw", "resolve", "resolve"])
      let region = index < 3 ? Self.regions[index] : draws.pick(Self.regions)
      let count = action == "export" ? ", endpoints: \(draws.pick([1, 3, 150]))" : ""
      let time = 4_000 + draws.below(12) * 2_000 + draws.below(150)
      return "{ at: \(time)ms, do: \(action), service: pay, from: \(region)\(count) }"
    }
    steps += Self.regions.map { "{ at: 219s, do: resolve, service: pay, from: \($0) }" }
    return """
      duration: 220s
      regions: [a, b, c]
      links: [{ between: [a, b], rtt: 20ms }, { between: [a, c], rtt: 60ms },
        { between: [b, c], rtt: 70ms }]
      groups: [{ name: hub, members: { a: 1 } }, { name: local, perRegion: \(draws.pick([1, 3])) }]
      federation: { \(design) }
      faults: [\(faults.joined(separator: ", "))]
      steps: [\(steps.joined(separator: ",\n  "))]
      """
  }

  func testLookupsAgreeWithTheStripsAndAllClustersKnowTheSameExportsInTheEnd() throws {
    let count = UInt64(Self.designs.count)
    try forEverySeed(LongRun.choose(quick: 1, sample: 2 * count, long: 30 * count)) { seed in
      var draws = Draws(seed: seed, .operations, 0)
      let design = Self.designs[Int(seed % count)]
      let text = scenario(design, &draws)
      let history = try simulate(yaml: text, seed: seed).runs[0].services[0]
      XCTAssertEqual(history.requests.count { $0.ended != nil }, 21, text)
      for lookup in history.requests where lookup.action == .resolve {
        try checkThatItAgreesWithItsStrip(lookup, history, text)
        checkAgainstTheScript(lookup, history.requests, text)
      }
      let last = history.requests.suffix(3)
      // make-mirror exits on errors, and Linkerd drops a change until its next list in ten minutes.
      if design.contains("naiveMirror") { return }
      if design.contains("linkerd"), last.contains(where: { $0.cause == "skipped" }) { return }
      XCTAssertEqual(Set(last.map(\.answer)).count, 1, "\(last)\n\(text)")
      XCTAssertEqual(last.map(\.condition), [.current, .current, .current], text)
    }
  }

  private func checkThatItAgreesWithItsStrip(
    _ lookup: Request, _ history: ObjectHistory, _ text: String
  ) throws {
    let strip = history.strips.first { $0.place == lookup.place }
    let period = try XCTUnwrap(strip?.periods.last { $0.start <= lookup.sent ?? 0 })
    XCTAssertEqual(lookup.value, period.value, text)
    XCTAssertEqual(lookup.isAnswered, period.condition != .down, text)
    XCTAssertEqual(lookup.condition == .stale, [.gone, .missing].contains(period.condition), text)
    XCTAssertEqual(lookup.cause != nil, lookup.condition == .stale, text)
  }

  /// Checks by the clients' times alone that no answer has an export from the future, and that one
  /// which counts as current has no withdrawn export, and in the end lacks none.
  private func checkAgainstTheScript(_ lookup: Request, _ all: [Request], _ text: String) {
    guard let time = lookup.sent else { return XCTFail(text) }
    for cluster in Self.regions {
      let isListed = lookup.value?.contains(cluster) == true
      let writes = all.filter { !$0.action.isRead && $0.place == cluster && $0.sent ?? 0 < time }
      if isListed { XCTAssertTrue(writes.contains { $0.action == .export }, text) }
      guard lookup.condition == .current,
        let last = writes.max(by: { $0.sent ?? 0 < $1.sent ?? 0 }),
        writes.allSatisfy({ $0.isAnswered && $0.ended ?? 0 < ($0 == last ? time : last.sent ?? 0) })
      else { continue }
      // The endpoints of a lost region are gone without a withdrawal.
      if isListed || time > 40_000_000_000 {
        XCTAssertEqual(isListed, last.action == .export, "\(lookup)\n\(text)")
      }
    }
  }
}
