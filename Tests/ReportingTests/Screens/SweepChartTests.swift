import FedsimResults
import FedsimStatistics
import XCTest

@testable import FedsimDocuments
@testable import FedsimReporting

/// How charts draw given figures, without any simulation.
final class SweepChartTests: XCTestCase {
  /// Returns the chart of designs with these milliseconds at x=1s, 2s and so on. A design fails
  /// where it has none.
  private func chart(_ designs: KeyValuePairs<String, [Int64?]>, width: Int = 80) -> String {
    let rows = designs.enumerated().flatMap { design, entry in
      entry.value.enumerated().map { index, time in
        SweepData.Row(
          design: design, values: ["\(index + 1)s"],
          cells: [.init(time.map { $0 * 1_000_000 }, .duration)],
          failure: time == nil ? "no answer" : "")
      }
    }
    var data = SweepData(
      title: "", paths: ["x"], designs: designs.map(\.key),
      columns: [SweepData.Column(.number(.writeLatency, .p50, .none))], rows: rows, summary: [])
    data.charted = designs.indices.map { .init(design: $0, column: 0) }
    let screen = data.rendered(as: .terminal, ReportOptions(display: DisplayOptions(width: width)))
    return String(screen.split(separator: "\n\n")[0])
  }

  func testEachNameFollowsTheMarkerOfItsOwnLine() {
    for last in Int64(1)...100 {
      let chart = chart(["one": [5, 50], "two": [9, last], "six": [70, 51]])
      for (marker, name) in [("*", "one"), ("o", "two"), ("#", "six")] {
        XCTAssertTrue(
          chart.contains("\(marker) \(name)") || chart.contains("(\(marker)) \(name)"), chart)
      }
    }
  }

  func testAFailureIsMarkedAboveThePlotAndIsNoPointOfIt() {
    let chart = chart(["one": [5, 50, nil], "two": [9, 9, 9]])
    XCTAssertTrue(chart.contains(/\n +fails \| +X one\n/), chart)
    // The line has two points, and its label repeats the marker.
    XCTAssertEqual([chart.count { $0 == "X" }, chart.count { $0 == "*" }], [1, 3], chart)
  }

  func testANarrowTerminalStillSaysWhatItsFiguresAre() {
    XCTAssertEqual(chart(["one": [5, 50], "two": [9, 9]], width: 40), "Write p50, by x")
  }

  func testAFaultsLabelIsNotCutWithinANumber() {
    let name = "a - b at 600ms now"
    let table: KeyValuePairs<Int, String> = [
      8: "a - b a~", 11: "a - b at ~", 14: "a - b at ~", 15: "a - b at 600ms~",
    ]
    for (width, text) in table { XCTAssertEqual(name.cutKeepingUnits(to: width), text) }
  }

  func testTheSettingIsDrawnToScale() throws {
    let table: KeyValuePairs<[String], Double> = [
      ["10ms", "100ms", "100s"]: 0.25, ["1s", "2s", "6s"]: 0.2, ["push", "pull", "gossip"]: 0.5,
    ]
    for (values, middle) in table {
      let rows = values.map { SweepData.Row(values: [$0], cells: []) }
      let data = SweepData(title: "", paths: ["x"], columns: [], rows: rows, summary: [])
      let position = try XCTUnwrap(SettingAxis(data)?.position(of: values[1]))
      XCTAssertEqual(position, middle, accuracy: 0.01)
    }
  }

  func testNoLabelLosesItsUnitAtAnyWidth() {
    let times: [Int64] = [2_500_000, 449_000_000, 10_300_000_000]
    let column = SweepData.Column(.number(.writeLatency, .p50, .none))
    let names = ["a-design-with-a-very-long-name-indeed", "another-design-with-a-long-name"]
    for designs in [[""], names] {
      let rows = designs.indices.flatMap { design in
        times.enumerated().map {
          SweepData.Row(design: design, values: ["\($0 + 1)s"], cells: [.init($1, .duration)])
        }
      }
      var data = SweepData(
        title: "", paths: ["x"], designs: designs, columns: [column], rows: rows, summary: [])
      data.charted = designs.indices.map { .init(design: $0, column: 0) }
      for width in 60...100 {
        let chart = data.rendered(
          as: .terminal, ReportOptions(display: DisplayOptions(width: width))
        ).split(
          separator: "\n\n")[0]
        XCTAssertEqual(chart.ranges(of: "10.3 s").count, designs.count, String(chart))
      }
    }
  }

  func testASCIIDrawsADistributionAsABoxWithWhiskers() {
    var histogram = Histogram()
    for value in Int64(100)...1_000 { histogram.record(value * value) }
    func strip(unanswered: Int64) -> String {
      let requests = LatencyDistribution(answered: histogram, unanswered: unanswered)
      return LatencyStrips.strip(
        of: requests, LogAxis(covering: [1_000, 2_000_000]), width: 50, .ascii)
    }
    let (box, open) = (strip(unanswered: 0), strip(unanswered: 2 * histogram.count))
    XCTAssertNotNil(open.wholeMatch(of: #/ +\|-+\[=+×/#), "The median got no answer: \(open)")
    XCTAssertNotNil(box.wholeMatch(of: #/ +\|-+\[=+#=+\]-+\| +/#), box)
  }
}
