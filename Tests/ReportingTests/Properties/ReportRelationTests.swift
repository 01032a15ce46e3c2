import FedsimResults
import FedsimScorecards
import FedsimSimulationSupport
import FedsimStatistics
import FedsimTestSupport
import XCTest

@testable import FedsimFindings
@testable import FedsimReporting

/// Changes random scenarios in ways whose effect is known, and compares their reports.
final class ReportRelationTests: XCTestCase {
  private typealias Fault = TwoFaultDesign.Fault

  /// The report of one run.
  private struct Run {
    let outcome: Outcome
    let card: Scorecard
    let causes: MeasuredCauses
    let context: String

    init(_ design: TwoFaultDesign, _ faults: Fault...) throws {
      outcome = try design.outcome(faults)
      card = Scorecard(outcome)
      causes = MeasuredCauses(outcome, card)
      context = "\nFEDSIM_SEED=\(design.seed) repeats it.\n\(design.text(faults))\n\(card.harms)"
    }

    var hasEnded: Bool { !card.harms.contains(where: card.isUnended) }
    var downtime: Int64 { figure(.apiDowntime) + figure(.callDowntime) }
    var hasElection: Bool { outcome.total(.elections) > 0 }

    func figure(_ row: ScoreRow) -> Int64 { card.stated(row)?.value ?? 0 }

    /// Returns the main cause of `row`, and then those of at least half its size.
    func causes(of row: ScoreRow) -> [CauseKind?] {
      guard let found = causes.allBreakdowns.first(where: { $0.row == row }) else { return [nil] }
      let main = found.parts[found.main]
      return ([main] + found.parts.filter { $0.amount * 2 >= main.amount }).map(\.cause.kind)
    }
  }

  func testStretchedClusters() throws { try check(.stretched, sample: 5) }
  func testPeersAndBrokers() throws { try check(.peers, sample: 2) }
  func testHubs() throws { try check(.hub, sample: 2) }
  func testServices() throws { try check(.services, sample: 1) }
  func testKubernetes() throws { try check(.kubernetes, sample: 1) }

  private func check(_ shape: TwoFaultDesign.Shape, sample: UInt64) throws {
    try LongRun.require()
    for seed in Seeds.range(LongRun.choose(quick: 1, sample: sample, long: 30)) {
      let design = TwoFaultDesign(shape, seed: seed)
      let first = try Run(design, design.first)
      var short = design
      short.duration = design.second.start
      let shortened = try Run(short, design.first)
      guard shortened.hasEnded else { continue }
      assertSameLead(shortened, first)
      try checkHarmlessFault(design, first)
      checkMedian(design, first)
      let second = try Run(design, design.second)
      try checkTwoFaults(design, first, second)
      try checkEarlierOutage(design, second)
      try checkExtraLoad(design, first)
    }
  }

  private func areClose(_ one: Int64, _ other: Int64) -> Bool {
    abs(one - other) * 4 <= max(one, other)
  }

  private func hasCloseMedian(_ run: Run, to figure: ScoreFigure?) -> Bool {
    guard let figure, figure.statistic == .p50, let metric = figure.metric, let value = figure.value
    else { return false }
    let samples = run.outcome.histogram(metric, filter: figure.filter, phase: figure.phase)
    return areClose(samples.quantiles(partsPerMillion: [500_000])[0], value)
  }

  /// Asserts that both runs have the same leading harm, with the same figure and cause.
  private func assertSameLead(_ before: Run, _ after: Run) {
    XCTAssertEqual(after.card.harms.first, before.card.harms.first, after.context)
    // These two are shares of the whole run.
    guard let row = before.card.harms.first, ![.requestsFailed, .callsFailed].contains(row) else {
      return
    }
    XCTAssertTrue(areClose(before.figure(row), after.figure(row)), after.context)
    XCTAssertTrue(before.causes(of: row).contains(after.causes(of: row)[0]), after.context)
  }

  /// A later harmless fault changes no leading harm, and that harm is not in its period.
  private func checkHarmlessFault(_ design: TwoFaultDesign, _ alone: Run) throws {
    guard let lead = alone.card.harms.first else { return }
    let both = try Run(design, design.first, design.harmless)
    assertSameLead(alone, both)
    XCTAssertNotEqual(both.card.stated(lead)?.period?.faults, [1], both.context)
  }

  /// The median in a slow fault is what an expectation measures during that fault.
  private func checkMedian(_ design: TwoFaultDesign, _ run: Run) {
    let samples = run.outcome.histogram(design.latency, window: design.first.window)
    guard design.first.isSlow, run.downtime == 0, samples.count >= 10 else { return }
    let median = run.card[.of(design.latency == .callLatency ? .call : .write, .fault)]?.value ?? 0
    // The few requests that were in flight when the fault began can shift it by some ranks.
    let range = samples.quantiles(partsPerMillion: [400_000, 600_000])
    XCTAssertTrue((range[0]...range[1]).contains(median), "\(median), \(range)\(run.context)")
  }

  /// If two faults do not interact, the leading harm and its cause are those of one of them alone.
  private func checkTwoFaults(_ design: TwoFaultDesign, _ first: Run, _ second: Run) throws {
    let both = try Run(design, design.first, design.second)
    try ScreenRules.check([both.outcome], both.context)
    try ScreenRules.check([both.outcome, first.outcome], both.context)
    let movesLeader = first.hasElection && !first.outcome.hasFederation
    guard both.hasEnded, !movesLeader, areClose(both.downtime, first.downtime + second.downtime)
    else { return }
    guard let row = both.card.harms.first else {
      // A median that is about the same can lie on either side of the limit for a harm.
      let missing = [first, second].flatMap { alone in
        alone.card.harms.filter { !hasCloseMedian(both, to: alone.card.stated($0)) }
      }
      return XCTAssertEqual(missing, [], both.context)
    }
    let cause: CauseKind? = both.causes(of: row)[0]
    func explains(_ alone: Run) -> Bool {
      guard alone.card.harms.first == row else { return false }
      let least: Int64 = alone.figure(row) / 10 * 7
      return alone.causes(of: row).contains(cause) && both.figure(row) >= least
    }
    let isExplained = explains(first) || explains(second)
    XCTAssertTrue(isExplained, "\(first.card.harms), \(second.card.harms)\(both.context)")
  }

  /// A cluster's outage that is long over does not hide the lag of a later fault.
  private func checkEarlierOutage(_ design: TwoFaultDesign, _ alone: Run) throws {
    guard design.second.keys.contains(/linkDelay|partition/),
      let row = alone.card.harms.first, row.isLag,
      let target = alone.card.stated(row)?.filter[.to]
    else { return }
    let outage = Fault(start: 10, length: 12, keys: "kind: crash, target: \(target)")
    let both = try Run(design, outage, design.second)
    XCTAssertTrue(both.card.limited(to: both.card.periods[1]).showsHarm(row), both.context)
  }

  /// Other requests do not hide the outage of writes, during which none of those succeeds.
  private func checkExtraLoad(_ design: TwoFaultDesign, _ alone: Run) throws {
    guard design.latency == .writeLatency, alone.downtime >= 3_000_000_000 else { return }
    for extra in ["serializableGet, arrivals: { poisson: 4/s }", "lease, clients: 10"] {
      var busier = design
      busier.loads.append("{ name: extra, from: \(design.users), operation: \(extra) }")
      let beside = try Run(busier, design.first)
      // Luck can save a timeout, but no more.
      XCTAssertGreaterThanOrEqual(
        beside.downtime, min(alone.downtime / 2, 3_000_000_000), beside.context)
    }
  }

  /// The crash moves the leader away from the clients, whose writes then stay slow.
  func testAHarmlessFaultIsNotWhereADesignLoses() throws {
    try LongRun.require()
    var design = TwoFaultDesign(.stretched, seed: 1)
    design.loads = ["{ from: ams, arrivals: { poisson: 20/s }, timeout: 1s }"]
    let crash = Fault(start: 10, length: 12, keys: "kind: crash, target: ams")
    let outcomes = try ["ams", "hel"].map { leader in
      design.leader = leader
      return try design.outcome([crash, design.harmless])
    }
    let pairs = ReportSummary(outcomes).table.pairs(of: 0, and: 1, in: .of(.write, .fault))
    XCTAssertEqual(pairs.map(\.own.period?.faults), [[0]])
  }

  func testAHarmlessFaultDoesNotChangeTheWinner() throws {
    try LongRun.require()
    for seed in Seeds.range(LongRun.choose(quick: 1, sample: 2, long: 30)) {
      var design = TwoFaultDesign(.stretched, seed: seed)
      let leaders = TwoFaultDesign.regions.filter { $0 != design.users }
      let link = "kind: linkDelay, between: [\(design.users), \(leaders[0])], rtt: 700ms"
      let slow = Fault(start: 10, length: 20, keys: link)
      for faults in [[slow], [slow, design.harmless]] {
        let outcomes = try leaders.map { leader in
          design.leader = leader
          return try design.outcome(faults)
        }
        XCTAssertEqual(ReportSummary(outcomes).headline.ranking.winners, [1], design.text(faults))
      }
    }
  }
}
