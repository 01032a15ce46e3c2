import XCTest

@testable import Pages

final class PageTests: XCTestCase {
  private static let hostile = "</title><script>alert(\"1\")</script> & 'x' \u{0}\u{1B}[31m"

  /// A page that says `text` wherever a page can say something.
  private func page(saying text: String, rows: Int = 1) -> Page {
    let (axis, name) = ([Tick(0, text), Tick(1, text)], Name(text, letter: text, detail: text))
    var curve = LineChart.Curve(name, points: [.init(0, 0), nil, .init(1, 1)], end: text)
    curve.boundary = Tick(0.5, text)
    var chart = LineChart(text, x: axis, y: axis, curves: [curve, curve], limit: Tick(0.5, text))
    (chart.xTitle, chart.bands) = (text, [.init(from: 0, to: 1, text, .warmup)])
    let map = MemberMap(
      sites: [.init(text, members: [text]), .init(text, members: [])],
      links: [.init(0, 1, weight: 1, label: text)],
      state: .init(sites: [text, text], members: [[.leads], []], links: [.busy]), linkLegend: text)
    let replay = Replay(
      name: name, sites: map.sites, links: map.links,
      moments: [.init(place: 0, news: text, words: text, state: map.state)], start: 0,
      lanes: [.init(text, spans: [.init(from: 0, to: 1, text, .fault)])], charts: [chart],
      axis: axis, readings: [.init(text, values: [text])], step: 1, length: 60, unit: "s")
    let table = PageTable(
      text, columns: [.init(text), .init(name)],
      rows: Array(repeating: [.init(text), .init(text, .best)], count: rows))
    let total = Waterfall.Total(
      name, value: text, parts: [.init(text, value: text, share: 1)], note: text)
    return Page(
      title: text, question: text, key: [name], alerts: [text], answer: [text, text],
      tiles: [Tile(text, values: [name], note: text)], verdict: .init(text, isGood: true),
      sections: [
        PageSection(text, [.paragraph(text), .list([text]), .verbatim(text), .table(table)]),
        PageSection(
          text, isFolded: true,
          [
            .lines(chart), .replays([replay]), .map(map),
            .waterfalls([Waterfall(text, totals: [total])]),
            .bars(BarTable(text, columns: [text], rows: [(name, [.init(text, range: nil)])])),
          ]),
      ], footer: [text])
  }

  func testUnitsAndHyphenatedNamesAreNotBroken() {
    let html = Page(title: "", answer: ["2.5 ms in us-east-1, 3 regions `<a>`"], sections: [])
      .html()
    let kept = ["2.5 ms", "us-east-1,"].map { "<span class=\"nb\">\($0)</span>" }
    XCTAssertTrue(html.contains("\(kept[0]) in \(kept[1]) 3 regions <code>&lt;a&gt;</code>"), html)
  }

  func testTextStaysText() {
    let plain = page(saying: "word").html()
    let page = page(saying: Self.hostile).html()
    func count(_ part: String, _ text: String) -> Int { text.components(separatedBy: part).count }
    for tag in ["<script", "</script", "</title", "<svg", "<"] {
      XCTAssertEqual(count(tag, page), count(tag, plain), tag)
    }
    XCTAssertTrue(page.contains("&lt;/title&gt;&lt;script&gt;alert(&quot;1&quot;)&lt;/script&gt;"))
    XCTAssertFalse(page.unicodeScalars.contains { $0.value < 0x20 && $0 != "\n" })
  }

  func testAPageIsTheSameEachTimeAndNeedsNothingElse() {
    let page = page(saying: "word")
    XCTAssertEqual(page.html(), page.html())
    for word in ["http:", "https:", "src=", "@import", "url("] {
      XCTAssertFalse(page.html().contains(word), word)
    }
  }

  func testAPageIsNeverLargerThanTwoMillionBytes() {
    let large = page(saying: String(repeating: "long ", count: 2_000), rows: 150).html()
    XCTAssertLessThan(large.utf8.count, 2_000_000)
    XCTAssertTrue(large.contains("is left out"))
    XCTAssertTrue(large.hasSuffix("</html>\n"))
  }

  func testPlacesOutsideTheirAxisAreHeld() {
    let points: [LineChart.Point?] = [.init(-.infinity, .nan), .init(7, -3), nil, .init(0.5, 2)]
    let chart = LineChart(
      "x", x: [], y: [Tick(.nan, "?")], curves: [.init(Name("x"), points: points)])
    let html = Page(title: "", answer: [], sections: [PageSection("", [.lines(chart)])]).html()
    XCTAssertTrue(html.contains("M0 199L1000 199\""), html)
    XCTAssertTrue(html.contains("cx=\"50%\" cy=\"18\""), html)
    XCTAssertFalse(html.contains("nan"))
  }
}
