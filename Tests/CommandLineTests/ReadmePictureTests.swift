import FedsimScorecards
import FedsimTestSupport
import Foundation
import XCTest

@testable import FedsimReporting

/// Draws the README's picture from the results of its first command. `.ci/update` writes it.
final class ReadmePictureTests: XCTestCase {
  private struct Comparison: Decodable {
    struct Figure: Decodable {
      var id: String
      var value: Int64?
    }
    var scorecards: [[Figure]]
  }

  private static let path: String = "Sources/Documentation/answer.svg"
  private static let designs: [(name: String, color: String)] = [
    ("One stretched cluster", "#d9730d"), ("Three clusters under Flux", "#1f7fd6"),
  ]
  private static let panels: [(row: ScoreRow, title: String)] = [
    (.writeMedian, "kubectl write, median in the worst region"),
    (.apiDowntime, "API downtime in Tokyo while it is cut off"),
    (.healthyNotReady, "Healthy nodes marked NotReady then"),
    (.cost, "Cost per month"),
  ]

  func testThePictureShowsTheResultsOfTheFirstCommand() throws {
    let readme = try Repository.text(of: "README.md").replacing("\\\n", with: "")
    let command = try XCTUnwrap(readme.firstMatch(of: /fedsim compare .*? --seeds \S+/)).output
    let result = try Programs.release().run("\(command) --format json 2> /dev/null")
    XCTAssertEqual(result.status, 0, result.output)
    let cards = try JSONDecoder().decode(Comparison.self, from: Data(result.output.utf8)).scorecards
    let picture = try draw(cards)
    if Pinned.isUpdating { try Pinned.write(picture, to: Self.path) }
    XCTAssertEqual(try Repository.text(of: Self.path), picture, "Run .ci/update.")
  }

  /// The picture has its own background, so that it is legible on any page.
  private func draw(_ cards: [[Comparison.Figure]]) throws -> String {
    var lines = [
      #"<svg xmlns="http://www.w3.org/2000/svg" width="720" height="216" viewBox="0 0 720 216" "#
        + #"font-family="system-ui, sans-serif" font-size="14">"#,
      "<style>.card{fill:#fff;stroke:#d0d7de}text{fill:#1f2328}@media(prefers-color-scheme:dark)"
        + "{.card{fill:#161b22;stroke:#3d444d}text{fill:#e6edf3}}</style>",
      #"<rect class="card" x="0.5" y="0.5" width="719" height="215" rx="6"/>"#,
    ]
    func bar(_ x: Int, _ y: Int, width: Int, color: String, label: String) {
      lines.append(#"<rect x="\#(x)" y="\#(y)" width="\#(width)" height="16" fill="\#(color)"/>"#)
      lines.append(#"<text x="\#(x + width + 6)" y="\#(y + 13)">\#(label)</text>"#)
    }
    for (index, design) in Self.designs.enumerated() {
      bar(20 + index * 220, 14, width: 16, color: design.color, label: design.name)
    }
    lines.append(#"<text x="700" y="27" text-anchor="end">Lower is better.</text>"#)
    for (index, panel) in Self.panels.enumerated() {
      let x = 20 + index % 2 * 360
      let y = 62 + index / 2 * 80
      lines.append(#"<text x="\#(x)" y="\#(y)" font-weight="600">\#(panel.title)</text>"#)
      let values = try cards.map { card in
        try XCTUnwrap(card.first { $0.id == panel.row.rawValue }?.value, panel.title)
      }
      for (row, value) in values.enumerated() {
        bar(
          x, y + 10 + row * 22, width: max(2, Int(value * 250 / max(1, values.max() ?? 1))),
          color: Self.designs[row].color, label: panel.row.text(of: value))
      }
    }
    return (lines + ["</svg>\n"]).joined(separator: "\n")
  }
}
