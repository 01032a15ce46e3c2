import FedsimFederation
import FedsimResults
import FedsimSimKernel
import FedsimSimulationSupport
import FedsimStatistics
import FedsimTestSupport
import XCTest

/// The strips, the replication lag, the trace and the gets tell the same story about one put.
final class OneAccountPropertyTests: XCTestCase {
  private struct Design {
    let strategy: FederationStrategy
    let rule: ConflictRule?

    static let all: [Design] = FederationStrategy.allCases.flatMap { strategy in
      let rules = strategy.hasHub || strategy.has(.makeMirror) ? [] : ConflictRule.allCases
      return (rules + [nil]).map { Design(strategy: strategy, rule: $0) }
    }
  }

  /// The clocks that are ahead: the writer's, a reader's, or none.
  private static let skews: [String] = ["a: 12s", "c: 12s", "a: 300ms", ""]

  private func scenario(_ design: Design, skew: String, _ draws: inout Draws) -> String {
    var keys = ["strategy: \(design.strategy.rawValue)"]
    if let rule = design.rule { keys.append("conflicts: \(rule.rawValue)") }
    if !skew.isEmpty { keys.append("clocksAhead: { \(skew) }") }
    let cut = "{ at: 7s, for: \(2 + draws.below(8))s, kind: partition, isolate: c }"
    let gets = (0..<16).map { index in
      let time = 8_000 + draws.below(index < 6 ? 200 : 25_000)
      return "{ at: \(time)ms, do: get, object: x, from: \(index.isMultiple(of: 2) ? "b" : "c") }"
    }
    return """
      duration: 100s
      regions: [a, b, c]
      links: [{ between: [a, b], rtt: 20ms }, { between: [a, c], rtt: 60ms },
        { between: [b, c], rtt: 70ms }]
      groups: [{ name: local, perRegion: 1 }]
      federation: { \(keys.joined(separator: ", ")) }
      faults: [\(draws.below(2) == 0 ? cut : "")]
      steps: [{ at: 8s, do: put, object: x, value: blue, from: a },
        \(gets.joined(separator: ",\n  "))]
      """
  }

  func testStripLagTraceAndGetsAgreeForEveryStrategyRuleAndSkew() throws {
    let (designs, skews) = (Design.all, Self.skews)
    let cases = UInt64(designs.count * skews.count)
    try forEverySeed(LongRun.choose(quick: 2, sample: cases / 2, long: 10 * cases)) { seed in
      var draws = Draws(seed: seed, .operations, 0)
      let (round, index) = Int(seed).quotientAndRemainder(dividingBy: designs.count)
      try check(scenario(designs[index], skew: skews[round % skews.count], &draws))
    }
  }

  private func check(_ text: String) throws {
    let run = try simulate(yaml: text).runs[0]
    let history = run.objects[0]
    let trace = try XCTUnwrap(PrintedTrace.of(text, ["--object", "x", "--seed", "1"]), text)
    func firstServed(in cluster: String) throws -> Int64 {
      let strip = history.strips.first { $0.place == cluster }
      return try XCTUnwrap(strip?.periods.first { $0.value == "blue" }?.start, text)
    }
    let committed = try firstServed(in: "a")
    XCTAssertEqual(trace.committed, committed, text)
    var lags: [Int64] = []
    for cluster in ["b", "c"] {
      let served = try firstServed(in: cluster)
      lags.append(served - committed)
      XCTAssertEqual(trace.arrivals?.first { $0.cluster == cluster }?.lag, served - committed, text)
      for get in history.requests where get.place == cluster {
        let (sent, ended) = try (XCTUnwrap(get.sent), XCTUnwrap(get.ended))
        if sent >= served { XCTAssertEqual(get.answer, "blue", text) }
        if ended < served { XCTAssertEqual(get.answer, "absent", text) }
        // Until a hub has chosen the clusters, the object is not placed rather than stale.
        XCTAssertEqual(get.condition != .current, get.value == nil && sent > committed, text)
        XCTAssertEqual(get.cause != nil, get.condition == .stale, text)
      }
    }
    let measured = try XCTUnwrap(run.histogram(.syncLag))
    XCTAssertEqual(measured.count, 2, text)
    XCTAssertEqual([measured.min, measured.max], lags.sorted(), text)
  }
}
