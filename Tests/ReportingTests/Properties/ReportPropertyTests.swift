import FedsimResults
import FedsimScorecards
import FedsimSimKernel
import FedsimSimulationSupport
import FedsimStatistics
import FedsimTestSupport
import Foundation
import XCTest

@testable import FedsimFindings
@testable import FedsimReporting

/// What a report says must hold up when the scenario is changed and run again. The full form
/// tries 500 random scenarios, in parts that can run in parallel.
final class ReportPropertyTests: XCTestCase {
  /// The seeds of each part in which the blamed wait is the true one, but its key gains less than
  /// half of it. Trace a new miss before you add it here.
  private static let knownMisses: [UInt64: [UInt64: Setting]] = [
    // After a shorter cut, the packet loss of the other fault stalls the connection instead.
    0: [80: .faultLength],
    1: [
      // Another change then is the slowest, and waits for the slow disk of the other fault.
      25: .faultLoss,
      // The shorter timeout loses a round to a split vote, here and in part 6.
      47: .electionTimeout,
    ],
    6: [
      47: .electionTimeout, 146: .electionTimeout,
      // The changes come in one burst, whose trips take longer once no worker holds it back.
      21: .hubWorkers,
      // Another wait takes over: for the hub's slow disk, and for a dead stream.
      83: .hubWrites, 118: .electAtHub,
      // The shorter timeout fails requests that otherwise outlast a later reconnection.
      92: .clientTimeout,
      // Five of the seven failed requests come in one burst, which the earlier election still hits.
      89: .electionTimeout,
    ],
  ]

  /// The harm that a harmless fault is known to add, by part and seed. Full lists grow with the
  /// store, so the lag after any fault exceeds that before it.
  private static let knownHarms: [UInt64: [UInt64: Set<String>]] = [2: [80: ["lagMedianAfter"]]]

  func testRandomScenariosPart1() throws { try checkScenarios(part: 0) }
  func testRandomScenariosPart2() throws { try checkScenarios(part: 1) }
  func testRandomScenariosPart3() throws { try checkScenarios(part: 2) }

  func testRandomApplicationsPart1() throws { try checkApplications(part: 3) }
  func testRandomApplicationsPart2() throws { try checkApplications(part: 4) }

  /// In these cases, a plausible cause is the wrong one: a hub's workers beside packet loss or a
  /// slow disk, the disk of another cluster, or broken connections although no command has failed.
  func testCasesWithAMisleadingCause() throws {
    try LongRun.require()
    for (part, seed): (UInt64, UInt64) in [(2, 30), (1, 72), (2, 16), (0, 25)] {
      var draws = Draws(seed: seed, .operations, part)
      let design = RandomDesign(&draws)
      try BlamedSettings(in: design, design.outcome(), "\n\(design.text)").check()
    }
  }

  func testCausesOfTroubledClustersHaveEvidence() throws {
    try LongRun.require()
    for seed in Seeds.range(LongRun.choose(quick: 2, sample: 20, long: 300)) {
      var draws = Draws(seed: seed, .operations, 5)
      let design = RandomDesign(troubledEtcd: &draws)
      let context = "\nFEDSIM_SEED=\(seed) repeats it. --seeds \(design.seed)\n\(design.text)"
      CauseEvidence(design: design, outcome: try design.outcome()).check(context)
    }
  }

  func testBlamedSettingsOfLeasesAndHubsMatter() throws {
    try LongRun.require()
    for seed in Seeds.range(LongRun.choose(quick: 1, sample: 6, long: 150)) {
      var draws = Draws(seed: seed, .operations, 6)
      let design = RandomDesign(leasesOrHub: &draws)
      let context = "\nFEDSIM_SEED=\(seed) repeats it. --seeds \(design.seed)\n\(design.text)"
      try BlamedSettings(in: design, design.outcome(), context)
        .check(knownMiss: Self.knownMisses[6]?[seed])
    }
  }

  private func checkApplications(part: UInt64) throws {
    try LongRun.require()
    for seed in Seeds.range(LongRun.choose(quick: 1, sample: 2, long: 100)) {
      var draws = Draws(seed: seed, .operations, part)
      let design = RandomDesign(application: &draws)
      let context = "\nFEDSIM_SEED=\(seed) repeats it. --seeds \(design.seed)\n\(design.text)"
      try BlamedSettings(in: design, design.outcome(), context).check()
    }
  }

  private func checkScenarios(part: UInt64) throws {
    try LongRun.require()
    for seed in Seeds.range(LongRun.choose(quick: 1, sample: 1, long: 100)) {
      var draws = Draws(seed: seed, .operations, part)
      let design = RandomDesign(&draws)
      let report = try PrintedReport.of(design.text, seed: design.seed)
      let context =
        "\nFEDSIM_SEED=\(seed) repeats it. --seeds \(design.seed)\n\(design.text)\n\(report.screen)"
      let outages = report.findings.compactMap { $0.prefixMatch(of: /Users .*?\)/)?.output }
      XCTAssertEqual(Set(outages).count, outages.count, "An outage is stated twice.\(context)")
      let outcome = try design.outcome()
      checkNumbers(in: report, of: outcome, context)
      checkUnendedHarms(in: report, of: outcome, context)
      try checkComparison(of: design, outcome, context)
      try checkLongerRun(of: design, report, context)
      try checkHarmlessFault(
        of: design, report, adding: Self.knownHarms[part]?[seed] ?? [], context)
      try BlamedSettings(in: design, outcome, context)
        .check(knownMiss: Self.knownMisses[part]?[seed])
    }
  }

  /// Each harm that has not ended has a sentence with a cause, before any on normal operation.
  private func checkUnendedHarms(in report: PrintedReport, of outcome: Outcome, _ context: String) {
    let card = Scorecard(outcome)
    // The sentences on a downtime and on the longest delay also stand for these rows.
    let repeated = card.harms.filter { row in
      let figure = card.stated(row)
      return figure?.isUnanswered == true || card[row]?.isUnanswered == true && figure?.bound != nil
        || card.isCoveredByLongestDelay(row)
    }
    let open = report.harms.filter { id in
      report[id]?.status != "measured" && !repeated.contains { $0.rawValue == id }
    }
    let sentences = report.findings.prefix { !$0.hasPrefix("Before the fault") }.filter {
      $0.contains(
        /no recovery by the end|a later change has|does not finish|is unknown|primaries remain/)
        && $0.contains(/because|same reason|under a fault/)
    }
    XCTAssertGreaterThanOrEqual(sentences.count, open.count, "\(open)\(context)")
  }

  /// If a variant clearly differs in any row, the first sentence is about a row that differs.
  private func checkComparison(of design: RandomDesign, _ outcome: Outcome, _ context: String)
    throws
  {
    let outcomes = [outcome, try design.outcome(overrides: ["rtt=30ms"])]
    let summary = ReportSummary(outcomes)
    // The clients in a lost region decide no winner.
    let ranked = summary.headline.table
    let differing = ScoreRow.allCases.filter { row in
      let figures = ranked.cards.compactMap { $0[row] }
      return figures.count == 2 && !row.has(.unranked)
        && [(0, 1), (1, 0)].contains {
          row.isClearlyWorse(figure: figures[$0], than: figures[$1])
        }
    }
    for designs in [outcomes, [outcomes[0]]] { try ScreenRules.check(designs, context) }
    let verdict = summary.verdict()
    // Traffic never decides, and neither does a p99 after the fault that is no harm.
    let undeciding: [ScoreRow] = [.traffic, .of(.call, .after, isTail: true)]
    guard differing.contains(where: { !undeciding.contains($0) }) else { return }
    // A row shows the worst region, but designs can also differ in another.
    let differingLocally = ranked.localLosses.map(\.row)
    XCTAssertTrue(
      (differing + differingLocally).contains { $0 == verdict.findings[0].row },
      "\(differing): \(verdict.lead)\(context)")
  }

  /// A longer run changes no duration that was reported as ended.
  private func checkLongerRun(of design: RandomDesign, _ report: PrintedReport, _ context: String)
    throws
  {
    let outages = [
      "callDowntime", "apiDowntime", "deployBlocked", "deployPartlyBlocked", "podsMissingFor",
      "doubleRun",
    ]
    let ended = outages.compactMap { report[$0] }.filter {
      $0.status == "measured" && $0.value != 0
    }
    // Packet loss or a slow disk that never ends can cause a further outage at any time.
    let isErratic = design.faults.contains {
      !$0.contains("for:") && $0.contains(/linkLoss|slowDisk/)
    }
    guard !ended.isEmpty, !isErratic else { return }
    let longer = try PrintedReport.of(
      design.text, ["duration=\(design.duration * 3 / 2)s"], seed: design.seed)
    for cell in ended {
      XCTAssertEqual(longer[cell.id]?.value, cell.value, cell.id + context)
      XCTAssertEqual(longer[cell.id]?.status, "measured", cell.id + context)
    }
  }

  /// A harmless fault is not named as a cause, and adds no harm.
  private func checkHarmlessFault(
    of design: RandomDesign, _ report: PrintedReport, adding known: Set<String>, _ context: String
  ) throws {
    guard design.faults.contains(RandomDesign.harmlessFault) else { return }
    XCTAssertFalse(report.screen.contains(/slowed-down|faults\.extra/), context)
    // Beside another fault, it shifts the phases of timers as another seed would.
    guard design.faults.count == 1 else { return }
    let calm = try PrintedReport.of(design.text, ["faults=[]"], seed: design.seed)
    XCTAssertEqual(Set(report.harms).subtracting(calm.harms), known, context)
  }

  /// Returns the figures of the clients whom a fault has slowed down, before it and under it. A
  /// cell has only the worst region, so these are read from the histograms.
  private func slowdowns(in outcome: Outcome) -> [(Int64, String)] {
    let card = Scorecard(outcome)
    return card.harms.flatMap(card.harmfulChanges).flatMap { change in
      [change.before, change.figure].compactMap { figure -> (Int64, String)? in
        guard let figure, let metric = figure.metric else { return nil }
        let measured = outcome.limited(to: figure.period).value(
          metric, figure.statistic, filter: figure.filter, phase: figure.phase)
        return measured.merged.map { ($0, change.row.unit == .nanoseconds ? "ns" : "ppm") }
      }
    }
  }

  /// Every number in the verdict is the value of a cell, or of one region's outage or slowdown.
  /// Every number in the sentence of a cause is that of a part or of the total.
  private func checkNumbers(in report: PrintedReport, of outcome: Outcome, _ context: String) {
    let cells =
      report.scorecard.compactMap { cell in cell.value.map { ($0, cell.unit) } }
      + ["client.call.downtime", "client.capacity.lostFor", "run.unrecovered"].flatMap(
        report.values
      ).map { ($0, "ns") }
      + report.values(of: "client.call.failedInOutage").map { ($0, "ppm") }
    // The verdict has the failed share of the worst kind of request, and JSON that of all kinds.
    let card = Scorecard(outcome)
    let shares = ScoreRow.sharesOfFailedRequests.compactMap { card.stated($0)?.value }
    // One sentence repeats the scenario's faults, and others may end with those that still last.
    for sentence in report.verdict where !sentence.hasPrefix("In this run") {
      // The share of remote calls is no cell. `OwnWaitTests` compares it with the endpoints.
      if sentence.contains(/% of the calls to \S+ from \S+ go to/) { continue }
      var values = sentence.contains("instead of") ? cells + slowdowns(in: outcome) : cells
      if sentence.contains(" fail") { values += shares.map { ($0, "ppm") } }
      check(sentence.replacing(/a fault that has not ended .*/, with: ""), hasOnly: values, context)
    }
    for cause in report.causes {
      let amounts =
        [cause.total] + cause.parts.map { $0.amount - $0.overlap }
        + cause.parts.map { $0.amount + cause.parts[cause.main].amount }
      let values =
        cause.unit == "ns"
        ? amounts.map { ($0, "ns") } : amounts.map { ($0 * 1_000_000 / cause.total, "ppm") }
      let sentence = cause.sentence.replacing(/\(`[^)]*\)|slowest 1%/, with: "")
      check(sentence, hasOnly: values, context)
    }
  }

  private func check(_ sentence: String, hasOnly values: [(Int64, String)], _ context: String) {
    let units: [Substring: (name: String, size: Double)] = [
      "%": ("ppm", 1e4), " us": ("ns", 1e3), " ms": ("ns", 1e6), " s": ("ns", 1e9),
      " min": ("ns", 6e10), "": ("count", 1),
    ]
    // `SeveralFaultTests` checks the times of periods, and the longest of several outages.
    var sentence = sentence.replacing(/faults? (at|from) [\d.]+ s/, with: "")
    if sentence.contains(" outages, ") {
      sentence.replace(/for up to \S+ \w+|\d+ outages/, with: "")
    }
    let text = sentence.replacing(/under 0\.1%|over 99\.9%/, with: "").replacing(",", with: "")
    for match in text.matches(of: /(?:^| )(\d+)(?:\.(\d+))?(%| us| ms| s\b| min|)/) {
      let (_, whole, decimals, suffix) = match.output
      guard let number = Double("\(whole).\(decimals ?? "0")"), let unit = units[suffix] else {
        return XCTFail("\(match.output.0) is no number")
      }
      let tolerance = 0.501 / pow(10, Double(decimals?.count ?? 0))
      XCTAssertTrue(
        values.contains { $1 == unit.name && abs(Double($0) / unit.size - number) <= tolerance },
        "\(match.output.0) in '\(sentence)'\(context)")
    }
  }
}
