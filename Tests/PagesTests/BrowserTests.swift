import FedsimResults
import Foundation
import XCTest

@testable import FedsimDocuments
@testable import FedsimReporting

/// Pages in a real browser: nothing goes wrong, nothing sticks out, and scrubbing shows the moment.
final class BrowserTests: XCTestCase {
  func testPagesWorkOnEachScreen() throws {
    let browser = try Browser()
    let outcomes = try Samples.outcomes.get()
    let judgements = outcomes.map { Judgement($0) }
    let options = ReportOptions()
    let points = zip(["1s", "2s"], outcomes).map { SweepPoint(values: [$0], outcome: $1) }
    let pages = [
      ScenarioReport([outcomes[0]], [judgements[0]]).rendered(as: .html, options),
      ScenarioListReport(outcomes, judgements).rendered(as: .html, options),
      ScenarioReport(outcomes, judgements).rendered(as: .html, options),
      SweepReport(paths: ["x"], points: points).rendered(as: .html, options),
      try Samples.plan.get().rendered(as: .html, options),
    ]
    let found = try look(at: pages, with: browser)
    XCTAssertEqual(found.count, pages.count * 3)
    for (place, look) in found.enumerated() {
      let name = "page \(place / 3), \(["phone", "desk", "paper"][place % 3])"
      XCTAssertEqual(look["mistakes"] as? [String], [], name)
      XCTAssertEqual(look["wide"] as? [String], [], name)
      XCTAssertEqual(look["hiddenBars"] as? Int, 0, name)
      if place / 3 == 0 { XCTAssertEqual(look["title"] as? String, Samples.title) }
      guard [0, 2].contains(place / 3) else { continue }
      let states = try XCTUnwrap(look["states"] as? [String], name)
      XCTAssertEqual(Set(states).count, 3, "\(name): \(states)")
      // The first slider moves every timeline.
      XCTAssertEqual(
        look["clocks"] as? [String], place / 3 == 0 ? ["30.00 s"] : ["30.00 s", "30.00 s"])
      XCTAssertTrue(states[0].contains("0.00 s"), states[0])
      XCTAssertTrue(states[1].contains("Active fault: eu-central-1 is lost"), states[1])
      XCTAssertTrue(states[1].contains("down"), states[1])
      XCTAssertTrue(states[2].contains("30.00 s"), states[2])
    }
  }

  /// What each page shows on a phone, on a desk and on paper.
  private func look(at pages: [String], with browser: Browser) throws -> [[String: Any]] {
    let documents = pages.map {
      $0.replacing("<head>", with: "<head><script>\(Self.witness)</script>")
    }
    let list = try JSONSerialization.data(withJSONObject: documents)
    let text = String(decoding: list, as: UTF8.self).replacing("<", with: "\\u003c")
    let dump = try browser.read(
      "<!DOCTYPE html><body><script>const pages = \(text);\(Self.visit)</script></body>")
    let marks = dump.components(separatedBy: "@@@")
    let found = try XCTUnwrap(
      marks.count > 2 ? marks[marks.count - 2] : nil, dump.suffix(2_000).description)
    let bytes = try XCTUnwrap(Data(base64Encoded: found))
    return try XCTUnwrap(JSONSerialization.jsonObject(with: bytes) as? [[String: Any]])
  }

  /// Notes what goes wrong from the first byte on.
  private static let witness = """
    window.mistakes = [];
    window.onerror = text => { mistakes.push(String(text)); };
    console.error = console.warn = text => { mistakes.push(String(text)); };
    document.addEventListener('securitypolicyviolation', event => {
      mistakes.push(event.violatedDirective); });
    """

  private static let visit = """
    const sizes = [[390, false], [1280, false], [680, true]], found = [];
    const open = (html, width) => new Promise(done => {
      const frame = document.createElement('iframe');
      frame.style.cssText = `width:${width}px;height:800px;border:0`;
      frame.onload = () => done(frame);
      frame.srcdoc = html;
      document.body.append(frame);
    });
    const look = (frame, isPrint) => {
      const page = frame.contentDocument, view = frame.contentWindow;
      const sheet = page.styleSheets[0];
      for (const rule of isPrint ? sheet.cssRules : []) {
        if (rule.media && rule.media.mediaText === 'print') rule.media.mediaText = 'all';
      }
      page.querySelectorAll('details').forEach(part => { part.open = true; });
      const width = page.documentElement.clientWidth;
      const wide = [...page.querySelectorAll('main *')].filter(part => {
        const edge = part.getBoundingClientRect();
        return edge.width > 0 && (edge.right > width + 1 || edge.left < -1)
          && !part.closest('.scroll');
      }).map(part => part.outerHTML.slice(0, 200));
      if (page.documentElement.scrollWidth > width) wide.push('the page');
      const states = [], range = page.querySelector('input');
      for (const value of range ? [0, 500, 1000] : []) {
        range.value = value;
        range.dispatchEvent(new view.Event('input'));
        states.push(page.querySelector('.replay').innerText.slice(0, 600));
      }
      if (view.isBroken) view.mistakes.push('text became a script');
      const clocks = [...page.querySelectorAll('.clock')].map(clock => clock.textContent);
      const hiddenBars = [...page.querySelectorAll('.rail i')].filter(bar => bar.offsetWidth < 2)
        .length;
      return { wide, states, clocks, hiddenBars,
        title: page.title, mistakes: view.mistakes };
    };
    (async () => {
      for (const html of pages) {
        for (const [width, isPrint] of sizes) found.push(look(await open(html, width), isPrint));
      }
      const bytes = new TextEncoder().encode(JSON.stringify(found));
      const text = btoa(Array.from(bytes, byte => String.fromCharCode(byte)).join(''));
      document.body.textContent = '@@@' + text + '@@@';
    })();
    """
}
