import FedsimResults
import FedsimScorecards
import FedsimSimulationSupport
import FedsimTestSupport
import XCTest

@testable import FedsimDocuments
@testable import FedsimFindings
@testable import FedsimReporting

final class WhyTests: XCTestCase {
  /// The numbers of a table's rows between its two rules, and of the row after: as thousandths.
  private func shown(_ lines: [Line], column: Int) -> (parts: [Int], total: Int) {
    var rules = 0
    var (parts, total) = ([Int](), 0)
    for line in lines.map({ $0.spans.map(\.text).joined() }) {
      if line.hasPrefix("─") {
        rules += 1
        continue
      }
      let fields = line.dropFirst(19).split(separator: " ")
        .filter { $0.last?.isNumber == true }
      guard rules > 0, column < fields.count else { continue }
      let digits = fields[column].filter { $0.isNumber }
      if rules == 1 { parts.append(Int(digits) ?? -1) }
      if rules == 2, line.hasPrefix("total") { total = Int(digits) ?? -1 }
    }
    return (parts, total)
  }

  func testShownPartsAddUpToTheShownTotal() {
    for seed in 0..<150 as Range<UInt64> {
      var random = SplitMix(state: seed)
      let columns = (0..<(1 + random.below(4))).map { number in
        let limit = [2_000_000, 90_000_000, 3_000_000_000][random.below(3)]
        return LatencyComponentTable.Column(
          title: "c\(number)",
          parts: LatencyPart.allCases.map { _ in
            random.below(3) == 0 ? 0 : Int64(random.below(limit))
          })
      }
      for unit in [DisplayOptions.TimeUnit.auto, .microseconds, .seconds] {
        let frame = ReportFrame(DisplayOptions(width: 120, timeUnit: unit))
        let lines = LatencyComponentTable(columns: columns, frame: frame).lines(caption: "WHY")
        for index in columns.indices where columns[index].parts.contains(where: { $0 > 0 }) {
          let (parts, total) = shown(lines, column: index)
          XCTAssertEqual(parts.reduce(0, +), total, "seed \(seed), column \(index)")
          XCTAssertFalse(parts.contains(-1))
        }
      }
    }
  }

  func testSharesAddUpToAHundredAndNoPartIsOffByMoreThanOneUnit() {
    for seed in 0..<700 as Range<UInt64> {
      var random = SplitMix(state: seed)
      let parts = (0..<(1 + random.below(12))).map { _ in Int64(random.below(1_000_000)) }
      guard parts.contains(where: { $0 > 0 }) else { continue }
      XCTAssertEqual(SumPreservingRounding.percentages(parts).reduce(0, +), 100, "seed \(seed)")
      let unit = Int64(1 + random.below(5_000))
      let rounded = SumPreservingRounding.rounded(parts, unit: unit)
      let sum = parts.reduce(0, +)
      XCTAssertEqual(rounded.reduce(0, +), (sum + unit / 2) / unit, "seed \(seed)")
      for (part, shown) in zip(parts, rounded) {
        XCTAssertLessThan(abs(part - shown * unit), unit, "seed \(seed)")
      }
    }
    XCTAssertEqual(SumPreservingRounding.percentages([0, 0]), [0, 0])
  }

  func testRowsCountWhatTookTime() throws {
    // Parts that are zero everywhere have no row.
    var outcome = SampleOutcome.stretched(seeds: 1..<2)
    let text = ScenarioReport([outcome], [Judgement(outcome)]).rendered(
      as: .terminal, ReportOptions(charts: [.why]))
    XCTAssertFalse(text.contains("no leader known"))
    XCTAssertTrue(text.contains("forward to leader"))
    outcome.runs[0].attributions[0].meanParts[LatencyPart.noLeader.rawValue] = 5_000_000
    let other = ScenarioReport([outcome], [Judgement(outcome)]).rendered(
      as: .terminal, ReportOptions(charts: [.why]))
    XCTAssertTrue(other.contains("no leader known"))

    // Seeds count by their operations.
    outcome = SampleOutcome.stretched(seeds: 1..<3)
    outcome.runs[0].attributions = [SampleOutcome.attribution("etcd", "us-east", total: 40_000_000)]
    outcome.runs[1].attributions = [SampleOutcome.attribution("etcd", "us-east", total: 10_000_000)]
    outcome.runs[0].attributions[0].count = 100
    outcome.runs[1].attributions[0].count = 200
    let split = try XCTUnwrap(WhySplit.all(of: outcome, .write).first)
    XCTAssertEqual(split.count, 300)
    XCTAssertEqual(split.meanTotal, 20_000_000)
    XCTAssertEqual(split.deciders.map(\.shareInPartsPerMillion), [940_000, 60_000])

    outcome = SampleOutcome.stretched(seeds: 1..<2)
    (outcome.runs[0].attributions, outcome.runs[0].records) = ([], [])
    XCTAssertEqual(
      TimeBreakdownChart(outcomes: [outcome], frame: ReportFrame(DisplayOptions())).lines(), [])
    XCTAssertEqual(
      TimeBreakdownChart(outcomes: [outcome, outcome], frame: ReportFrame(DisplayOptions()))
        .lines(),
      [])
  }

  func testATripCountsAsDistanceOnlyUpToItsRoundTrip() throws {
    let rows: [(part: LatencyPart, time: Int64, cause: String)] = [
      (.replication, 83_000_000, "round trip for a quorum"),
      (.forwarding, 83_000_000, "to the etcd leader"),
      (.clientLink, 83_000_000, "from the clients to their member"),
      (.followerDisk, 83_000_000, "fsync on the followers"),
      (.replication, 830_000_000, "not explained"),
      (.forwarding, 830_000_000, "not explained"),
    ]
    for (part, time, cause) in rows {
      var found = distant()
      found.meanParts = LatencyPart.allCases.map { $0 == part ? time : 1_000_000 }
      var outcome = SampleOutcome.stretched(seeds: 1..<2)
      (outcome.runs[0].attributions, outcome.runs[0].records) = ([found], [])
      let causes = LatencyCauses(
        outcome: outcome, row: .writeMedian, figure: ScoreFigure(value: time))
      let breakdown = try XCTUnwrap(causes.breakdown(.write))
      XCTAssertEqual(breakdown.total, found.meanParts.reduce(0, +))
      XCTAssertTrue(
        breakdown.sentence(in: outcome).contains(cause), breakdown.sentence(in: outcome))
    }
  }

  /// An operation from a place that is 83 ms from its member, its leader and their quorum.
  private func distant() -> Attribution {
    var found = SampleOutcome.attribution("etcd", "eu-west", total: 10_000_000)
    found.floor.clientRoundTrip = 83_000_000
    found.floor.leaderRoundTrip = 83_000_000
    found.floor.quorumRoundTrip = 83_000_000
    return found
  }
}
