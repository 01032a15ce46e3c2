import FedsimResults
import FedsimScorecards
import FedsimSimKernel
import FedsimSimulationSupport
import FedsimTestSupport
import XCTest

@testable import FedsimDocuments
@testable import FedsimFindings
@testable import FedsimReporting

/// Properties of the default report over random scenarios of all designs.
final class ScorecardTests: XCTestCase {
  func testReportsAreTrueCompleteAndShort() throws {
    try LongRun.require()
    var previous: Outcome?
    try forEverySeed(count: LongRun.choose(quick: 2, sample: 2, long: 8)) { draws in
      let design = RandomDesign(&draws)
      let outcome = try design.outcome()
      let summary = ReportSummary([outcome])
      let screen = render([outcome])
      let context = "\(design.text)\n\(screen)"
      checkFigures(of: summary.table.cards[0], outcome, context)
      checkUnits(of: summary, context)
      try checkHarms(of: [outcome], context)
      if let previous {
        let pair = [outcome, previous]
        try checkHarms(of: pair, context)
        // Only a comparison has a cost.
        for row in ScoreRow.allCases where row != .cost {
          XCTAssertEqual(
            ReportSummary(pair).table.cards[0][row], summary.table.cards[0][row], context)
        }
      }
      previous = outcome
    }
  }

  private func render(_ outcomes: [Outcome]) -> String {
    ScenarioReport(outcomes, Judgement.comparing(outcomes)).rendered(as: .terminal, .plain)
  }

  /// Checks that each figure that is not a share equals the statistic that it names.
  private func checkFigures(of card: Scorecard, _ outcome: Outcome, _ context: String) {
    let countsOfRegions: [ScoreRow] = [.regionsDown, .regionsNotRecovered]
    for row in ScoreRow.allCases
    where [.nanoseconds, .count].contains(row.unit) && !countsOfRegions.contains(row) {
      guard let figure = card[row], let metric = figure.metric, let value = figure.value else {
        continue
      }
      let measured = outcome.limited(to: figure.phase == nil ? nil : figure.period).value(
        metric, figure.statistic, filter: figure.filter, phase: figure.phase)
      if card.lostClusters.isEmpty || ![.apiDowntime, .deployPartlyBlocked].contains(row) {
        XCTAssertEqual(measured.merged ?? 0, value, "\(row)\n\(context)")
      } else {
        XCTAssertLessThanOrEqual(value, measured.merged ?? 0, "\(row)\n\(context)")
      }
      let word = [Statistic.p50: "median", .p99: "p99"][figure.statistic]
      if let word {
        XCTAssertTrue(
          [row.title, row.subject].allSatisfy { $0.contains(word) },
          "\(row)")
      }
    }
  }

  /// Checks that each sentence on a cause has only one unit of time.
  private func checkUnits(of summary: ReportSummary, _ context: String) {
    for sentence in summary.verdict().causes {
      let units = Set(sentence.matches(of: /\d (ms|s|min)\b/).map(\.output.1))
      XCTAssertLessThanOrEqual(units.count, 1, sentence)
    }
  }

  /// Checks the first screen, and that the whole scorecard has a row for each kind of failure.
  private func checkHarms(of outcomes: [Outcome], _ context: String) throws {
    try ScreenRules.check(outcomes, context)
    let shown = ReportSummary(outcomes).layout.rows(.all)
    for outcome in outcomes {
      let isKubernetes = outcome.hasData(.nodesTotal)
      let rows: [(Metric, ScoreRow)] = [
        (.callsFailed, .callsFailed),
        (isKubernetes ? .apiFailed : .operationsFailed, .requestsFailed),
        (isKubernetes ? .apiDowntime : .unserved, .apiDowntime), (.deployBlocked, .deployBlocked),
        (.nodesHealthyNotReady, .healthyNotReady), (.podsHealthyEvicted, .healthyEvicted),
      ]
      let lost = Labels.none.with(kind: Blocker.clusterLost.rawValue)
      for (metric, row) in rows where outcome.total(metric) > 0 {
        // The API of a lost cluster is no harm.
        if [.apiFailed, .apiDowntime].contains(metric),
          outcome.hasData(.apiDowntimeBy, filter: lost)
        {
          continue
        }
        XCTAssertTrue(
          Scorecard(outcome).harms.contains(row)
            && [row, row.declaration.replacement ?? row].contains(where: shown.contains),
          "\(row)\n\(context)")
      }
    }
  }

  /// The longest gap of the calm run is its slowest write, of 4 ms.
  func testAResultOfTheFirstReleaseHasDowntimeOnlyIfItsLongestGapIsAnOutage() throws {
    for (name, hasOutage) in [("calm", false), ("outage", true)] {
      let path = "Tests/CommandLineTests/Releases/a0fafcf/saved/\(name).result.json"
      let saved = try ResultFile.decode(Array(Repository.text(of: path).utf8))
      let card = Scorecard(saved)
      XCTAssertEqual(card[.regionsDown]?.value, hasOutage ? 2 : 0, name)
      XCTAssertEqual(StoryChart.successes(in: saved.runs[0], ofCalls: false).isEmpty, hasOutage)
      XCTAssertEqual(try XCTUnwrap(card[.apiDowntime]?.value) > 0, hasOutage, name)
      XCTAssertEqual(card.harms.contains(.apiDowntime), hasOutage, name)
    }
  }

  func testAFigureOfEveryRegionNamesNoClusterOfOneRegion() throws {
    let outcome = try simulate(
      yaml: """
        duration: 8s
        regions: [{ name: a, rtt: { b: 20ms } }, b]
        groups: [{ name: local, perRegion: 1, processing: { apply: 20ms } }]
        load: [{ from: everywhere, arrivals: { fixed: 10/s } }]
        """)
    let verdict = ReportSummary([outcome]).verdict().sentences.joined(separator: " ")
    XCTAssertTrue(verdict.contains("in every region"), verdict)
    XCTAssertFalse(verdict.contains("in the cluster"), verdict)
  }
}
