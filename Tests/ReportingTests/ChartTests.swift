import FedsimResults
import FedsimSimulationSupport
import FedsimStatistics
import FedsimTestSupport
import FedsimText
import XCTest

@testable import FedsimDocuments
@testable import FedsimReporting

final class ChartTests: XCTestCase {
  private let outcomes: [Outcome] = [
    SampleOutcome.stretched(seeds: 1..<3), SampleOutcome.federated(seeds: 1..<3),
  ]

  private func lines(_ outcomes: [Outcome], _ options: ReportOptions) -> [String] {
    ScenarioReport(outcomes, outcomes.map { Judgement($0) }, exitCode: .done).rendered(
      as: .terminal, options
    )
    .split(separator: "\n", omittingEmptySubsequences: false).dropLast().map(String.init)
  }

  func testTheFirstScreenHasAChartAndFitsFortyLines() {
    var calm = outcomes
    for index in calm.indices {
      for run in 0..<2 {
        calm[index].runs[run].timeline = []
        calm[index].runs[run].records.removeAll { $0.metric.entry.kind == .scalar }
      }
    }
    for (all, title) in [(outcomes, "Why "), (calm, "(log scale)")] {
      for count in 1...4 {
        let screen = lines(Array((all + all).prefix(count)), ReportOptions())
        let text = screen.joined(separator: "\n")
        // The table of more than two designs gets a line for each further row.
        XCTAssertLessThanOrEqual(screen.count, 40 + 3 * max(0, count - 2), text)
        XCTAssertTrue(screen.contains { $0.contains(title) }, text)
      }
    }
  }

  func testChartsGrowWithTheTerminal() {
    for kind in [ChartKind.percentiles, .cdf, .histogram, .timeline] {
      let sizes = [(80, 24), (160, 50)].map { width, height in
        var options = ReportOptions(
          display: DisplayOptions(width: width, charset: .braille), charts: [kind])
        options.display.height = height
        let chart = MetricCharts(
          outcomes: outcomes, judgements: [], options: options, frame: ReportFrame(options.display)
        )
        .lines(
          kind)
        return (width: chart.map(\.columns).max() ?? 0, height: chart.count)
      }
      XCTAssertTrue((70...80).contains(sizes[0].width), "\(kind) \(sizes)")
      XCTAssertTrue((150...160).contains(sizes[1].width), "\(kind) \(sizes)")
      XCTAssertGreaterThan(sizes[1].height, sizes[0].height, "\(kind)")
    }
  }

  /// Half of the requests take 10 ms and half take 1 s, which are the two ends of the axis.
  func testCurvesAreWhereTheAxesSay() throws {
    var histogram = Histogram()
    for value in [10_000_000, 1_000_000_000] as [Int64] { histogram.record(value, times: 500) }
    let record = MetricRecord(metric: .readLatency, labels: .none, value: .distribution(histogram))
    let outcome = tinyOutcome("two", seeds: [[record]])
    func row(_ kind: ChartKind, _ label: String) throws -> String {
      let chart = lines([outcome], ReportOptions(charts: [kind]))
      XCTAssertTrue(chart.contains { $0.hasPrefix("Read latency") }, "\(chart)")
      return String(try XCTUnwrap(chart.first { $0.contains("\(label) +") }).dropFirst(9))
    }
    XCTAssertTrue(try row(.percentiles, " 10 ms").hasPrefix("----"))
    XCTAssertTrue(try row(.percentiles, " 1 s").hasSuffix("---- 1.00 s"))
    XCTAssertGreaterThan(try row(.cdf, " 50%").count { $0 == "-" }, 60)
    XCTAssertEqual(try row(.cdf, "100%").count { $0 == "-" }, 1)
  }

  func testARegionHasItsOwnCurveOrPanel() {
    let options = ReportOptions(charts: [.percentiles], by: .region)
    for region in outcomes[0].labelValues(.region, of: .writeLatency) {
      XCTAssertTrue(
        lines([outcomes[0]], options).contains { $0.contains(" \(region) ") && $0.hasSuffix(")") })
      XCTAssertTrue(
        lines(outcomes, options).contains { $0.contains("from \(region) by percentile") })
    }
  }

  func testATableLosesNoCellAndCutsNoTitleAtAnyWidth() {
    forEverySeed(count: LongRun.choose(quick: 20, sample: 40, long: 200)) { draws in
      var table = ReportTable()
      table.fills = draws.oneIn(2)
      let count = draws.int(in: 1...12)
      table.columns += (0..<count).map {
        .init(title: "a rather-long t\($0)x", gap: 2, priority: draws.int(in: 0...3))
      }
      table.rows = (0..<3).map { row in
        [.init("the long label of the row r\(row)x")] + (0..<count).map { .init("c\(row)/\($0)x") }
      }
      let width = draws.int(in: 40...120)
      let lines = table.lines(in: width)
      let text = lines.map { $0.spans.map(\.text).joined() }.joined(separator: "\n")
      XCTAssertLessThanOrEqual(lines.map(\.columns).max() ?? 0, width, text)
      XCTAssertFalse(text.contains("~"), text)
      for word in (0..<count).flatMap({ ["t\($0)x", "c0/\($0)x", "c2/\($0)x"] }) {
        XCTAssertEqual(text.ranges(of: word).count, 1, text)
      }
    }
  }
}
