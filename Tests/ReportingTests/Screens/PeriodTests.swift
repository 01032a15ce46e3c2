import FedsimJSON
import FedsimResults
import FedsimScenarioFormat
import FedsimScorecards
import FedsimSimKernel
import FedsimSimulationSupport
import FedsimTestSupport
import XCTest

@testable import FedsimDocuments
@testable import FedsimFindings
@testable import FedsimReporting

/// Every operation has its figures in every period, on screens and in comparisons.
final class PeriodTests: XCTestCase {
  private static let world: String = """
    duration: 24s
    regions: [{ name: a, rtt: { b: 8ms, c: 30ms } }, { name: b, rtt: { c: 36ms } }, c]

    """
  private static let stretched: String =
    "groups: [{ name: etcd, members: { a: 1, b: 1, c: 1 }, leader: a }]\n"
  private static let islands: String = "groups: [{ name: local, perRegion: 1 }]\n"
  private static let federated: String =
    islands
    + "federation: { strategy: peerWatch, services: [{ name: pay, endpoints: { a: 2 } }] }\n"
  private static let writes: String = "load: [{ from: [b, c], arrivals: { fixed: 20/s } }]\n"
  private static let slowLink: String =
    "faults: [{ at: 6s, for: 12s, kind: linkDelay, between: [a, c], rtt: 600ms }]\n"

  private func outcome(_ yaml: String, name: String = "design", seed: UInt64 = 1) throws -> Outcome
  {
    let read = ScenarioReader.read(bytes: Array((Self.world + yaml).utf8), name: "\(name).yaml")
    return try XCTUnwrap(read.plan, "\(read.diagnostics)\n\(yaml)").simulated(seed: seed)
  }

  private func screen(_ outcomes: Outcome...) throws -> String {
    try ScreenRules.check(outcomes).replacing(/\s+/, with: " ")
  }

  private func winner(of outcomes: [Outcome]) throws -> String? {
    let text = ScenarioReport(outcomes, Judgement.comparing(outcomes)).json(.plain)
    return try XCTUnwrap(JSONParser.parseStrictly(Array(text.utf8))["winner"]).string
  }

  /// Returns the load and the fault of a scenario, with one or two operations.
  private func randomTrouble(_ draws: inout Draws, hasCalls: Bool) -> String {
    var operations = ["put", "linearizableGet", "serializableGet", "update"]
    if hasCalls { operations += ["call", "resolve"] }
    let loads = (0...draws.int(in: 0...1)).map { index in
      let operation = operations[draws.int(in: 0...operations.count - 1)]
      let origin = ["everywhere", "b", "c"][draws.int(in: 0...2)]
      return
        "{ name: l\(index), from: \(origin), operation: \(operation), arrivals: { poisson: 15/s } }"
    }
    let (region, other) = [("a", "b"), ("b", "c"), ("c", "a")][draws.int(in: 0...2)]
    let faults = [
      "linkDelay, between: [\(region), \(other)], rtt: \(draws.int(in: 60...700))ms",
      "slowDisk, target: \(region), extra: \(draws.int(in: 20...300))ms",
      "linkLoss, between: [\(region), \(other)], loss: \(draws.int(in: 5...30))%",
      "crash, target: \(region)", "partition, isolate: \(region)",
    ]
    let fault = faults[draws.int(in: 0...faults.count - 1)]
    return "load: [\(loads.joined(separator: ", "))]\n"
      + "faults: [{ at: 6s, for: \(draws.int(in: 8...14))s, kind: \(fault) }]\n"
  }

  func testAScreenShowsTheWorstMedianThatAFaultHasDoubled() throws {
    try LongRun.require()
    try forEverySeed(count: LongRun.choose(quick: 2, sample: 16, long: 300)) { draws in
      let isFederated = draws.int(in: 0...2) == 0
      let design = isFederated ? Self.federated : Self.stretched
      let text = design + randomTrouble(&draws, hasCalls: isFederated)
      let run = try outcome(text)
      let screen = try screen(run)
      for quantity in ScoreQuantity.allCases where quantity.isRequest {
        guard let worst = worstDoubledMedian(of: quantity, in: run) else { continue }
        let cell = " downtime .*(While|When|During) .* \(PlainNumber.duration(worst)) .*(none|s) "
        XCTAssertTrue(screen.contains(try Regex(cell)), "\(cell)\n\(text)\n\(screen)")
      }
    }
  }

  /// Returns the highest median in the fault that has doubled and grown by 10 ms, among the regions
  /// that get answers. It is taken from the metrics, and not from the scorecard.
  private func worstDoubledMedian(of quantity: ScoreQuantity, in outcome: Outcome) -> Int64? {
    guard let metric = Scorecard(outcome)[.of(quantity, .normal)]?.metric else { return nil }
    return outcome.regions.compactMap { region -> Int64? in
      let medians = [RunPhase.normal, .fault].compactMap {
        outcome.limited(to: outcome.periods.first).value(
          metric, .p50, filter: Labels(.region, region), phase: $0
        ).merged
      }
      let own = Scorecard(outcome, region: region)[.of(quantity, .fault)]
      guard medians.count == 2, own?.isUnanswered == false else { return nil }
      return medians[1] > 2 * medians[0] && medians[1] > medians[0] + 10_000_000 ? medians[1] : nil
    }.max()
  }

  func testAWinnerThatIsClearlyWorseInAPeriodHasThatPrice() throws {
    try LongRun.require()
    try forEverySeed(count: LongRun.choose(quick: 1, sample: 10, long: 200)) { draws in
      let trouble = randomTrouble(&draws, hasCalls: false)
      let leader = ["b", "c"][draws.int(in: 0...1)]
      let rival = Self.stretched.replacing("leader: a", with: "leader: \(leader)")
      let outcomes = [
        try outcome(Self.stretched + trouble, name: "one"),
        try outcome(rival + trouble, name: "two"),
      ]
      let summary = ReportSummary(outcomes)
      let context = "\(leader)\n\(trouble)\n\(try ScreenRules.check(outcomes, trouble))"
      guard let winner = summary.headline.ranking.winners.first else { return }
      let prices = summary.verdict(isBrief: false).findings.filter(\.isPrice)
      // The short verdict has room for at least one of them, and the table has the others.
      let stated = summary.verdict(isBrief: true).findings.filter { $0.text.contains("price is") }
      for row in ScoreRow.allCases where summary.table.best(in: row) == [1 - winner] {
        guard let measured = row.measured, !measured.isTail else { continue }
        // A difference that a fault leaves as it was is the price of normal operation.
        let periods = [measured.period] + (summary.table.harms.contains(row) ? [] : [.normal])
        let isNamed = prices.contains { periods.contains($0.row?.measured?.period ?? .fault) }
        XCTAssertTrue(isNamed && !stated.isEmpty, "\(row) \(context)")
      }
    }
  }

  func testASlowFaultIsDrawnAndExplainedForReadsAndCalls() throws {
    try LongRun.require()
    let table: [(design: String, operation: String, noun: String)] = [
      (Self.stretched, "linearizableGet", "read"), (Self.federated, "call", "call"),
    ]
    for (design, operation, noun) in table {
      let load = "load: [{ from: [b, c], operation: \(operation), arrivals: { fixed: 20/s } }]\n"
      let screen = try screen(outcome(design + load + Self.slowLink))
      let patterns = [
        "^Median [a-z ]*\(noun) latency", #"is 600 ms c \d{3} ms \S+ m?s none"#,
        "median \(noun) in c takes .* instead of .* because of the delay that the fault adds",
      ]
      for pattern in patterns { XCTAssertTrue(screen.contains(try Regex(pattern)), screen) }
    }
  }

  func testLatencyInAFaultDecidesAndTheUsualLatencyIsItsPrice() throws {
    try LongRun.require()
    let rest = "load: [{ from: c, arrivals: { fixed: 20/s } }]\n" + Self.slowLink
    let outcomes = try ["a", "b"].map {
      try outcome(Self.stretched.replacing("leader: a", with: "leader: \($0)") + rest, name: $0)
    }
    XCTAssertEqual(try winner(of: outcomes), "b")
    let screen = try screen(outcomes[0], outcomes[1])
    XCTAssertTrue(
      screen.contains(/price is that before the fault, the median write .* in b/), screen)
  }

  func testAmongThreeDesignsAPriceNamesItsRival() throws {
    try LongRun.require()
    let rest = "load: [{ from: c, arrivals: { fixed: 20/s } }]\n" + Self.slowLink
    let outcomes = try [("first", "a"), ("second", "a"), ("third", "b")].map { name, leader in
      try outcome(
        Self.stretched.replacing("leader: a", with: "leader: \(leader)") + rest, name: name)
    }
    let screen = try ScreenRules.check(outcomes).replacing(/\s+/, with: " ")
    XCTAssertTrue(screen.contains("Against first, the price is that before the fault"), screen)
  }

  func testThePriceIsThatOfTheRegionThatLosesMost() throws {
    try LongRun.require()
    let rest = """
      load: [{ from: everywhere, operation: call, arrivals: { fixed: 20/s } }]
      faults: [{ at: 6s, for: 12s, kind: linkDelay, between: [a, c], rtt: 600ms }]
      """
    // With the endpoints in b, the calls of c are the slowest, but those of a lose more.
    let outcomes = try ["a", "b"].map {
      try outcome(Self.federated.replacing("{ a: 2 }", with: "{ \($0): 2 }") + rest, name: $0)
    }
    let screen = try screen(outcomes[0], outcomes[1])
    XCTAssertTrue(screen.contains(/price is that [^.]*the median call in a takes .* in b/), screen)
  }

  func testOtherRegionsDecideAndPayIfTheWorstOnesTie() throws {
    try LongRun.require()
    let rest = """
      load: [{ from: everywhere, arrivals: { fixed: 20/s } }]
      faults: [{ at: 6s, for: 14s, kind: slowDisk, target: a, extra: 150ms }]
      """
    let home = try outcome("groups: [{ name: etcd, members: { a: 3 } }]\n" + rest, name: "home")
    let spread = try outcome(
      Self.stretched.replacing("leader: a", with: "leader: b") + rest, name: "spread")
    XCTAssertEqual(try winner(of: [home, spread]), "spread")
    let screen = try screen(home, spread)
    XCTAssertTrue(screen.contains(/price is that [^.]*the median write in a .* in spread/), screen)
  }

  func testOutagesOfOtherRegionsAreDrawnExplainedAndPaidFor() throws {
    try LongRun.require()
    let rest = """
      load: [{ from: everywhere, timeout: 1s, arrivals: { fixed: 20/s } }]
      faults: [{ at: 6s, for: 15s, kind: partition, isolate: a }]
      """
    let home = try outcome(Self.stretched.replacing("a: 1", with: "a: 3") + rest, name: "home")
    let away = try outcome(
      Self.stretched.replacing("leader: a", with: "leader: b") + rest, name: "away")
    XCTAssertEqual(try winner(of: [home, away]), "away")
    let screen = try screen(home, away)
    let patterns = [
      #"home \|#+[=.-]*\.+[=.-]*#+ b away \|#+ b home \|#+ a away \|#+[=.-]*\."#,
      #"2 regions have downtime \(1. s in b and 1. s in c\), because clients cannot reach"#,
      "price is that away serves no write for 1. s in a",
    ]
    for pattern in patterns { XCTAssertTrue(screen.contains(try Regex(pattern)), screen) }
  }

  func testTheLagBetweenTwoRegionsIsAPriceEvenIfTheirPooledMediansTie() throws {
    try LongRun.require()
    let rest = """
      links: [{ between: [a, b], rtt: 50ms }]
      load: [{ from: everywhere, arrivals: { fixed: 20/s } }]
      faults: [{ at: 6s, for: 12s, kind: linkDelay, between: [a, c], rtt: 2s }]
      """
    let outcomes = try ["peerWatch", "broker, hub: b"].map { strategy in
      let federation = "federation: { strategy: \(strategy) }\n"
      return try outcome(Self.islands + federation + rest, name: "\(strategy.prefix(4))")
    }
    XCTAssertEqual(try winner(of: outcomes), "brok")
    let screen = try screen(outcomes[0], outcomes[1])
    let price = /price is that before the fault, the median replication lag .* in brok/
    XCTAssertTrue(screen.contains(price), screen)
  }

  func testAFederationsPriceIncludesItsLagInTheFault() throws {
    try LongRun.require()
    let rest = Self.writes + Self.slowLink.replacing("[a, c]", with: "[b, c]")
    let federated = try outcome(Self.federated + rest, name: "local")
    let screen = try screen(outcome(Self.stretched + rest), federated)
    let price =
      /price is that in local, during the fault, the median replication lag .* is 3\d\d ms/
    XCTAssertTrue(screen.contains(price), screen)
  }

  func testGapsBetweenSlowResponsesAreNotBlamedOnTimeouts() throws {
    try LongRun.require()
    let load = "load: [{ from: c, operation: linearizableGet, arrivals: { fixed: 20/s } }]\n"
    let patient = Self.stretched.replacing("leader: a", with: "leader: a, electionTimeout: 5s")
    let run = try outcome(patient + load + Self.slowLink.replacing("600ms", with: "1500ms"))
    let card = Scorecard(run)
    XCTAssertEqual(card[.requestsFailed]?.value, 0)
    XCTAssertEqual(card[.apiDowntime]?.value, 0)
    XCTAssertEqual(MeasuredCauses(run, card).reason(for: .of(.read, .fault))?.cause, .slowLink)
  }

  func testAHarmThatAllDesignsShareIsInTheVerdict() throws {
    try LongRun.require()
    let rest = """
      load: [{ from: everywhere, arrivals: { fixed: 20/s } }]
      faults: [{ at: 6s, for: 14s, kind: slowDisk, target: b, extra: 150ms }]
      """
    let outcomes = try [Self.stretched, Self.federated].map { try outcome($0 + rest) }
    let summary = ReportSummary(outcomes)
    XCTAssertEqual(summary.table.harms.first, .of(.write, .fault))
    let sentences = summary.verdict(isBrief: true).findings.map(\.text)
    XCTAssertTrue(
      sentences.contains { $0.contains(/write in b .*slowed-down disk/) }, "\(sentences)")
  }

  func testTheStripOfAnOutageNamesItsRegionEvenIfNoRequestFails() throws {
    let rest = """
      load: [{ from: [b, c], timeout: 20s, arrivals: { fixed: 5/s } }]
      faults: [{ at: 6s, for: 6s, kind: linkDelay, between: [a, c], rtt: 100ms }]
      """
    var run = try outcome(Self.stretched + rest)
    let labels = Labels(.region, "c")
    run.runs[0].series.removeAll { $0.metric == .okRatio }
    run.runs[0].series.append(
      try XCTUnwrap(run.runs[0].fullShare(labels)).withoutSuccess(during: [.init(from: 0, to: .max)]
      ))
    XCTAssertEqual(StoryChart.successes(in: run.runs[0], ofCalls: false).map(\.labels), [labels])
  }

  func testFastRegionsDoNotFlattenTheStripOfTheHarmedOne() throws {
    try LongRun.require()
    let load = "load: [{ from: everywhere, operation: call, arrivals: { fixed: 20/s } }]\n"
    let fault = Self.slowLink.replacing("600ms", with: "70ms")
    let screen = try screen(outcome(Self.federated + load + fault))
    XCTAssertTrue(screen.contains(/c \| ?[.-]+=+[.-]+ up to/), screen)
  }

  func testLateWatchEventsHaveTheirCauseInTheFirstSentence() throws {
    try LongRun.require()
    let load = """
      load:
        - { from: a, arrivals: { fixed: 20/s } }
        - { from: c, members: nearestOnly, operation: watch, clients: 1, objects: any }

      """
    let table: KeyValuePairs<String, String> = [
      Self.slowLink.replacing("600ms", with: "1800ms"): "adds to the link between a and c",
      "faults: [{ at: 6s, for: 17s, kind: partition, isolate: c }]": "cut off from the leader",
    ]
    for (fault, cause) in table {
      let lead = ReportSummary([try outcome(Self.stretched + load + fault)]).verdict().lead
      XCTAssertTrue(lead.contains("watch") && lead.contains(cause), lead)
    }
  }

  func testAFaultIsNotTheCauseOfTheLagBeforeIt() throws {
    try LongRun.require()
    let rest = """
      federation: { strategy: snapshotDiff, listEvery: 3s }
      faults: [{ at: 9s, kind: regionLoss, region: a }]
      """
    let run = try outcome(Self.islands + Self.writes + rest)
    let statement = Statement(causes: MeasuredCauses(run, Scorecard(run)), provider: "")
    let claim = statement.claims(about: .lagMedian)[0]
    XCTAssertTrue(claim.clause.hasPrefix("before the fault"), claim.clause)
    XCTAssertEqual(claim.reason?.cause, LagCause.listInterval.cause(in: run))
  }

  func testTheLagToAClusterThatIsDownDoesNotHideThatOfTheOthers() throws {
    try LongRun.require()
    let fault = "faults: [{ at: 6s, for: 10s, kind: regionLoss, region: a }]"
    let outcomes = try ["broker, hub: a", "peerWatch"].map { strategy in
      let federation = "federation: { strategy: \(strategy) }\n"
      return try outcome(
        Self.islands + federation + Self.writes + fault, name: "\(strategy.prefix(4))")
    }
    let cards = outcomes.map { Scorecard($0) }
    XCTAssertEqual(cards.map { $0.showsHarm(.lagAmongOthers) }, [true, false])
    for card in cards { XCTAssertGreaterThan(card[.lagLongest]?.value ?? 0, 10_000_000_000) }
    XCTAssertEqual(try winner(of: outcomes), "peer")
  }

  func testSharingNothingIsAPriceAndTrafficIsNoReason() throws {
    try LongRun.require()
    let islands = try outcome(Self.islands + Self.writes, name: "islands")
    let others = try [Self.federated, Self.stretched].map { try outcome($0 + Self.writes) }
    XCTAssertEqual(try others.map { try winner(of: [islands, $0]) }, [nil, "islands"])
    for other in others {
      let screen = try screen(islands, other)
      XCTAssertTrue(screen.contains("clusters of islands share nothing"), screen)
    }
  }

  /// Another seed stands for a design that is the same but for its random streams.
  func testNoiseNamesNoWinner() throws {
    try LongRun.require()
    let load = "load: [{ from: everywhere, timeout: 1s, arrivals: { poisson: 10/s } }]\n"
    let dead = ["partition, isolate: c", "crash, target: leader"]
    let faults = ["", Self.slowLink] + dead.map { "faults: [{ at: 6s, for: 8s, kind: \($0) }]" }
    for text in faults.map({ Self.stretched + load + $0 }) {
      let runs = try (1...LongRun.choose(quick: 2, sample: 3, long: 20)).map {
        try outcome(text, name: "run\($0)", seed: UInt64($0))
      }
      for pair in zip(runs, runs.dropFirst()) {
        let screen = try screen(pair.0, pair.1)
        XCTAssertNil(try winner(of: [pair.0, pair.1]), screen)
      }
    }
  }

  func testTheRateOfALoadCoversTheTimeInWhichItRuns() throws {
    let run = try outcome(
      Self.islands + "load: [{ from: a, clients: 2, think: 100ms, during: [10s, 12s] }]")
    let screen = try screen(run)
    XCTAssertTrue(screen.contains(/successes per second, 10 to 12 s: (1\d|2[0-4])\b/), screen)
  }

  func testTheFirstSentenceKeepsItsCauseHoweverLongTheOthersAre() {
    let findings = (0..<3).map { index -> VerdictLine in
      let clause = String(repeating: "word ", count: 25) + "\(index)"
      var finding = VerdictLine(
        .drift, .init(clause: clause, reason: Reason("because of \(index)")))
      finding.isUnended = index == 1
      return finding
    }
    let endings = Conclusion.abridging(findings).map { String($0.text.suffix(13)) }
    XCTAssertEqual(endings, ["because of 0.", "because of 1."])
  }
}
