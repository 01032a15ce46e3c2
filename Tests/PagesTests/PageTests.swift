import FedsimTestSupport
import XCTest

@testable import FedsimDocuments
@testable import FedsimReporting

final class PageTests: XCTestCase {
  private static let hostile = "</title><script>alert(\"1\")</script> & 'x' \u{0}\u{1B}[31m"

  private func html(_ cover: PageCover, _ sections: [ReportSection] = []) -> String {
    HTMLRenderer(Report(cover: { cover }, sections: sections)).text
  }

  /// Returns a page that has `text` in every place that takes text.
  private func page(saying text: String, rows: Int = 1) -> String {
    let axis = [AxisTick(0, text), AxisTick(1, text)]
    let name = BadgedName(text, letter: text, detail: text)
    let curve = LineChart.Curve(
      name: name, points: [.init(x: 0, y: 0), nil, .init(x: 1, y: 1)], endLabel: text,
      boundary: AxisTick(0.5, text))
    let chart = LineChart(
      title: text, xTicks: axis, yTicks: axis, curves: [curve, curve], limit: AxisTick(0.5, text),
      height: 200, xTitle: text, bands: [.init(from: 0, to: 1, label: text, kind: .warmup)])
    let map = MemberMap(
      sites: [.init(name: text, members: [text]), .init(name: text, members: [])],
      links: [.init(ends: (0, 1), weight: 1, label: text)],
      state: .init(sites: [text, text], members: [[.leader], []], links: [.busy]), linkLegend: text)
    let replay = ReplayView(
      name: name, sites: map.sites, links: map.links,
      snapshots: [.init(time: 0, events: text, status: text, state: map.state)], start: 0,
      lanes: [.init(title: text, intervals: [.init(from: 0, to: 1, label: text, kind: .fault)])],
      charts: [chart], timeTicks: axis, readouts: [(text, [text])], step: 1, length: 60, unit: "s")
    var table = ReportTable(text, labels: Array(repeating: text, count: rows))
    table.add(
      .init(title: text, pageName: name), cells: Array(repeating: Span(text, .best), count: rows))
    table.caption = text
    let total = WaterfallChart.Total(name: name, value: text, parts: [(text, text, 1)], note: text)
    let cover = PageCover(
      title: text, subtitle: text, legend: [name], alerts: [text], summary: [text, text],
      tiles: [KeyFigureTile(label: text, values: [name], note: text)], verdict: (text, true),
      footer: [text])
    let texts: [ReportBlock] = [.paragraph(text), .list([text]), .code(text), .table(table)]
    let charts: [ReportBlock] = [
      .lineChart(chart), .replays([replay]), .memberMap(map),
      .waterfalls([WaterfallChart(title: text, totals: [total])]),
      .barTable(BarTable(title: text, columns: [text], rows: [(name, [.init(text: text)])])),
    ]
    return html(
      cover, [ReportSection(text, texts), ReportSection(text, isCollapsed: true, charts)])
  }

  func testUnitsAndHyphenatedNamesAreNotBroken() {
    let html = html(PageCover(title: "", summary: ["2.5 ms in us-east-1, 3 regions `<a>`"]))
    let kept = ["2.5 ms", "us-east-1,"].map { "<span class=\"nb\">\($0)</span>" }
    XCTAssertTrue(html.contains("\(kept[0]) in \(kept[1]) 3 regions <code>&lt;a&gt;</code>"), html)
  }

  func testTextStaysText() {
    let plain = page(saying: "word")
    let page = page(saying: Self.hostile)
    func count(_ part: String, _ text: String) -> Int { text.components(separatedBy: part).count }
    for tag in ["<script", "</script", "</title", "<svg", "<"] {
      XCTAssertEqual(count(tag, page), count(tag, plain), tag)
    }
    XCTAssertTrue(page.contains("&lt;/title&gt;&lt;script&gt;alert(&quot;1&quot;)&lt;/script&gt;"))
    XCTAssertFalse(page.unicodeScalars.contains { $0.value < 0x20 && $0 != "\n" })
  }

  func testAPageIsTheSameEachTimeAndNeedsNothingElse() {
    let page = page(saying: "word")
    XCTAssertEqual(page, self.page(saying: "word"))
    for word in ["http:", "https:", "src=", "@import", "url("] {
      XCTAssertFalse(page.contains(word), word)
    }
  }

  func testAPageIsNeverLargerThanTwoMillionBytes() throws {
    try LongRun.require()
    let large = page(saying: String(repeating: "long ", count: 2_000), rows: 150)
    XCTAssertLessThan(large.utf8.count, 2_000_000)
    XCTAssertTrue(large.contains("is left out"))
    XCTAssertTrue(large.hasSuffix("</html>\n"))
  }

  func testPlacesOutsideTheirAxisAreHeld() {
    let points: [LineChart.Point?] = [
      .init(x: -.infinity, y: .nan), .init(x: 7, y: -3), nil, .init(x: 0.5, y: 2),
    ]
    let chart = LineChart(
      title: "x", yTicks: [AxisTick(.nan, "?")],
      curves: [.init(name: BadgedName("x"), points: points)],
      height: 200)
    let html = html(PageCover(title: "", summary: []), [ReportSection("", [.lineChart(chart)])])
    XCTAssertTrue(html.contains("M0 199L1000 199\""), html)
    XCTAssertTrue(html.contains("cx=\"50%\" cy=\"18\""), html)
    XCTAssertFalse(html.contains("nan"))
  }
}
