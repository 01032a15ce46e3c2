import FedsimPlans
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

/// The table by region has the figures that expectations judge, in columns that only the scenario
/// decides.
final class TableByRegionTests: XCTestCase {
  private static let layouts: [String] = [
    "groups: [{ name: etcd, members: { fra: 1, lis: 1, waw: 1 }, leader: fra }]",
    "groups: [{ name: local, perRegion: 1 }]\nfederation: { strategy: peerWatch }",
    "groups: [{ name: etcd, members: { fra: 3 } }]",
  ]
  private static let mixes: [String] = [
    "{ put: 100 }", "{ put: 50, linearizableGet: 50 }",
    "{ linearizableGet: 50, serializableGet: 50 }",
  ]
  private static let faults: [String] = [
    "kind: partition, isolate: lis", "kind: linkDelay, between: [fra, lis], rtt: 140ms",
    "kind: slowDisk, target: fra, extra: 40ms", "kind: linkLoss, between: [fra, waw], loss: 5%",
  ]
  /// The times of the two faults, in seconds.
  private static let periods: [(start: Int, end: Int)] = [(12, 20), (40, 48)]

  /// Returns a scenario whose loads pause before each fault. A request that runs into a fault
  /// counts for it, whereas an expectation goes by when it was due.
  private func scenario(_ layout: String, mix: String, faults: [String]) -> String {
    let loads = ["[0s, 10s]", "[13s, 37s]", "[41s, 64s]"].map {
      "{ from: everywhere, mix: \(mix), arrivals: { poisson: 8/s }, during: \($0) }"
    }
    let timed = zip(Self.periods, faults).map { "{ at: \($0.start)s, for: 8s, \($1) }" }
    return """
      duration: 70s
      regions: [fra, lis, waw]
      links:
        - { between: [fra, lis], rtt: 40ms }
        - { between: [fra, waw], rtt: 20ms }
        - { between: [lis, waw], rtt: 56ms }
      \(layout)
      load: [\(loads.joined(separator: ", "))]
      faults: [\(timed.joined(separator: ", "))]

      """
  }

  private func outcome(of text: String, seeds: ClosedRange<UInt64> = 1...1) throws -> Outcome {
    let read = ScenarioReader.read(bytes: Array(text.utf8), name: "test.yaml")
    let plan = try XCTUnwrap(read.plan, "\(read.diagnostics)\n\(text)")
    return plan.outcome(of: try seeds.flatMap { try plan.simulated(seed: $0).runs })
  }

  private func table(of outcome: Outcome) -> TableByRegion {
    TableByRegion(ReportSummary([outcome]), width: 120)
  }

  func testEachCellIsTheFigureThatItsRuleJudges() throws {
    try LongRun.require()
    var draws = Draws(seed: 160, .operations, 0)
    var checked = 0
    for number in 0..<LongRun.choose(quick: 2, sample: 3, long: 24) {
      let faults = (0..<draws.int(in: 1...2)).map { _ in Self.faults[draws.int(in: 0...3)] }
      let text = scenario(
        Self.layouts[number % 3], mix: Self.mixes[draws.int(in: 0...2)], faults: faults)
      checked += try checkCells(of: text, seed: UInt64(number))
    }
    XCTAssertGreaterThan(checked, 20)
  }

  func testTheCellsOfKubernetesAreTheFiguresThatTheirRulesJudge() throws {
    try LongRun.require()
    let text = """
      duration: 40s
      regions: [us-east-1, us-west-2]
      kubernetes: { controlPlane: us-east-1, nodes: 6 }

      """
    XCTAssertGreaterThanOrEqual(try checkCells(of: text, seed: 1), 4)
  }

  /// Runs the scenario again with a rule for each cell, and returns the number of those.
  private func checkCells(of text: String, seed: UInt64) throws -> Int {
    let table = table(of: try outcome(of: text, seeds: seed...seed))
    var cells: [(rule: String, value: Int64)] = []
    for block in table.blocks {
      for row in block.rows {
        for (column, figure) in zip(table.columns, row.figures) {
          // A region without answers has no latency on the screen, and a rule has its few answers.
          guard let figure, let value = figure.value else { continue }
          cells.append((rule(for: column, of: row, in: block, figure), value))
        }
      }
    }
    let expect = "expect: [\(cells.map(\.rule).joined(separator: ", "))]"
    let items = Judgement(try outcome(of: text + expect, seeds: seed...seed)).items
    for (cell, item) in zip(cells, items) {
      XCTAssertEqual(item.actual, cell.value, "\(cell.rule), seed \(seed)\n\(text)")
    }
    return items.count
  }

  private func rule(
    for column: RegionColumn, of row: TableByRegion.Row, in block: TableByRegion.Block,
    _ figure: ScoreFigure
  ) -> String {
    let verb = figure.filter[.operation].map { ", operation: \($0)" } ?? ""
    var during = ""
    if let period = block.period {
      let next = Self.periods.first { Int64($0.start) * 1_000_000_000 > period.start }?.start
      let isLast = row.source.outcome.periods.last == period
      let reach = "\(isLast ? 70 : next ?? 70)s"
      let (start, end) = ("\(period.start)ns", "\(period.end)ns")
      let window = block.phase == .after ? [end, reach] : [start, column.isTotal ? reach : end]
      during = ", during: [\(window.joined(separator: ", "))]"
    } else if !column.isTotal, row.source.outcome.isDisturbed {
      during = ", during: [0s, \(Self.periods[0].start)s]"
    }
    return "{ metric: \(column.name), stat: \(column.statistic.rawValue), atLeast: 0s, "
      + "where: { region: \"\(row.source.region)\"\(verb) }\(during) }"
  }

  /// The users recover for some seconds when their region returns, until the hub evicts its pods.
  func testTheDowntimeOfTheOnlyFaultIsThatOfTheRunAlthoughUsersRecoverBriefly() throws {
    try LongRun.require()
    let run = try outcome(
      of: """
        duration: 160s
        kubernetes:
          - { name: east, controlPlane: us-east-1, nodes: 3, podsPerNode: 0 }
          - { name: west, controlPlane: eu-west-1, nodes: 3, podsPerNode: 0 }
          - { name: hub, controlPlane: us-east-2, nodes: 0 }
        federation: { preset: karmada-pull, hub: hub, evictAfter: 10s }
        services: [{ name: shop, replicas: 8, podRate: 3/s, globalBalancer: dns }]
        load: [{ from: [us-east-1, eu-west-1], operation: call, arrivals: { poisson: 8/s } }]
        faults: [{ at: 20s, for: 100s, kind: regionLoss, region: eu-west-1 }]
        steps: [{ at: 30s, do: updateDeployment, name: shop }]
        """)
    let (result, users) = (run.runs[0], Labels(.region, "aws:eu-west-1"))
    let whole = try XCTUnwrap(result.number(.callDowntime, users))
    let span = result.downPeriods(of: .callDowntime, users).totalLength
    XCTAssertGreaterThan(span, whole + 5_000_000_000, "The users do not recover in between.")

    let block = try XCTUnwrap(table(of: run).blocks.first { $0.phase == .fault })
    let row = try XCTUnwrap(block.rows.first { $0.source.region == users[.region] })
    XCTAssertEqual(row.figures.last??.value, whole)
    let fromFault = ExpectRule.Window(from: 20_000_000_000, to: run.duration)
    let judged = result.records(.regionDowntime, filter: users, window: fromFault)
    XCTAssertEqual(judged.map(\.scalar), [whole])
  }

  func testNeitherASeedNorAFaultChangesTheColumns() throws {
    try LongRun.require()
    // Some seeds send no read, and the last fault lets no write succeed.
    let mix = "{ put: 999, linearizableGet: 1 }"
    let harmless = "kind: slowDisk, target: waw, extra: 1ms"
    let variants: [(faults: [String], seed: UInt64)] = [([], 1), ([], 2), ([harmless], 3)]
    var texts = variants.map { (scenario(Self.layouts[1], mix: mix, faults: $0.faults), $0.seed) }
    let crash = "faults: [{ at: 0s, kind: crash, target: fra }]"
    texts.append((texts[0].0.replacing("faults: []", with: crash), 1))
    for (text, seed) in texts {
      XCTAssertEqual(
        table(of: try outcome(of: text, seeds: seed...seed)).columns.map(\.heading),
        ["write p50", "write p99", "read p50", "sync p50", "sync max", "downtime"], text)
    }
  }

  func testATotalIsTheRangeOfItsSeedsAndThePictureShowsTheirMedian() throws {
    try LongRun.require()
    let text = scenario(
      Self.layouts[0], mix: Self.mixes[0], faults: ["kind: crash, target: leader"]
    )
    .replacing("[13s, 37s]", with: "[10s, 37s]")
    .replacing("leader: fra", with: "leader: fra, electionTimeout: 3s")
    let all = try outcome(of: text + "expect: [downtime < 1s]", seeds: 1...5)
    let summary = ReportSummary([all])
    let worst = try XCTUnwrap(summary.table.cards[0][.apiDowntime]?.region)
    let times = all.runs.map { $0.number(.kindDowntime, Labels(.region, worst)) ?? 0 }
    let row = try XCTUnwrap(table(of: all).blocks[0].rows.first { $0.source.region == worst })
    let ends = try XCTUnwrap(times.range)
    XCTAssertEqual(
      row.cells.last?.text,
      PlainNumber.shortRange(ends.lowerBound, ends.upperBound))
    XCTAssertEqual(row.cells.last?.text.contains(" to "), true)
    XCTAssertEqual(times[summary.shownRuns[0]], times.sorted()[2])
    // A failed expectation is judged by the worst seed, and its pictures show that seed.
    let judgement = Judgement(all)
    XCTAssertEqual(judgement.items[0].actual, ends.upperBound)
    XCTAssertEqual(times[ReportSummary([all], [judgement]).shownRuns[0]], ends.upperBound)
  }

  func testEachDesignKeepsItsBestAndItsWorstRegionsInALongTable() throws {
    let sites = (2...14).map { "{ name: site\($0), near: site1, rtt: \($0 == 9 ? 200 : 20)ms }" }
    let text = """
      duration: 8s
      regions: [site1, \(sites.joined(separator: ", "))]
      groups: [{ name: etcd, members: { site1: 1 } }]
      load: { from: everywhere, operation: put, arrivals: { fixed: 2/s } }
      """
    let report = try PrintedReport.of(text)
    XCTAssertEqual(report.screen.matches(of: /\nsite\d+ .* none/).count, 12, report.screen)
    XCTAssertTrue(report.screen.contains(/\nsite1 .*\n(.*\n)*site9 +20\d ms/), report.screen)
    XCTAssertTrue(report.screen.contains("--chart answer has 2 more rows."), report.screen)
    XCTAssertEqual(report.answer.matches(of: /\nsite\d+ .* none/).count, 14, report.answer)
  }
}
