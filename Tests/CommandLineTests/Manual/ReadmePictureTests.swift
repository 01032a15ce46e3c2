import FedsimScenarioFormat
import FedsimTestSupport
import Foundation
import XCTest

/// Turns the output of the README's first command into its picture. `.ci/update` writes it.
final class ReadmePictureTests: XCTestCase {
  private static let path: String = "Sources/Documentation/answer.svg"
  /// The size of a character and the margin, in pixels.
  private static let (width, height, margin): (Int, Int, Int) = (8, 16, 16)
  /// The attributes of each of the terminal's styles, by its SGR parameters.
  private static let styles: [Substring: String] = [
    "": "", "1": #" font-weight="bold""#, "2": #" opacity=".7""#, "38;5;75": ##" color="#5fafff""##,
    "38;5;214": ##" color="#ffaf00""##, "38;5;203": ##" color="#ff5f5f""##,
  ]
  /// The lines of each box-drawing character within its cell.
  private static let strokes: [Character: String] = [
    "─": "m0 8h8", "━": "m0 7.5h8m0 1h-8", "│": "m4 0v16", "└": "m4 0v8h4", "┴": "m0 8h8m-4 0v-8",
    "├": "m4 0v16m0-8h4", "┤": "m4 0v16m0-8h-4", "┼": "m0 8h8m-4-8v16",
  ]

  func testThePictureIsTheOutputOfTheFirstCommand() throws {
    let readme = try Repository.text(of: "README.md")
    let command = try XCTUnwrap(readme.firstMatch(of: /release (fedsim compare .*)/)).1
    XCTAssertFalse(command.contains(" -"))
    let result = try Programs.release().run(
      "TERM=xterm-256color \(command) --color always --charset block --theme dark 2> /dev/null")
    XCTAssertEqual(result.status, 0, result.output)
    let picture = try draw("$ \(command)\n" + result.output)
    if Pinned.isUpdating { try Pinned.write(picture, to: Self.path) }
    XCTAssertEqual(try Repository.text(of: Self.path), picture, "Run .ci/update.")
  }

  /// An installed program has no checkout, so it needs templates to draw the same picture.
  func testTheScenariosOfThePictureAreTemplates() throws {
    let files = try Repository.text(of: "README.md").matches(of: /scenarios\/([a-z-]+)\.json/)
    XCTAssertEqual(files.count, 2)
    for file in files {
      XCTAssertEqual(Templates.named(String(file.1))?.text, try Repository.text(of: String(file.0)))
    }
  }

  /// The picture has a terminal's dark background, so that it is legible on any page.
  private func draw(_ output: String) throws -> String {
    let rows = output.split(separator: "\n", omittingEmptySubsequences: false).dropLast()
    let (width, height) = (
      80 * Self.width + 2 * Self.margin, rows.count * Self.height + 2 * Self.margin
    )
    var lines = [
      #"<svg xmlns="http://www.w3.org/2000/svg" width="\#(width)" height="\#(height)" "#
        + ##"viewBox="0 0 \##(width) \##(height)" color="#e6edf3" font-size="13.3" "##
        + #"font-family="Menlo, 'DejaVu Sans Mono', Consolas, monospace">"#,
      "<style>text,.bar{fill:currentColor}.line{fill:none;stroke:currentColor}</style>",
      ##"<rect width="100%" height="100%" rx="8" fill="#161b22" stroke="#3d444d"/>"##,
    ]
    for (index, row) in rows.enumerated() {
      var column = 0
      for span in row.matches(of: /\x1B\[([\d;]+)m(.*?)\x1B\[0m|([^\x1B]+)/) {
        let text = span.2 ?? span.3 ?? ""
        let style = try XCTUnwrap(Self.styles[span.1 ?? ""], "\(span.1 ?? "")")
        let shapes = shapes(of: text, column: column, row: index)
        if !shapes.isEmpty { lines.append("<g\(style)>\(shapes)</g>") }
        column += text.count
      }
    }
    return (lines + ["</svg>\n"]).joined(separator: "\n")
  }

  /// Returns `text` on the terminal's grid. Bars and lines are paths, because fonts differ in them.
  private func shapes(of text: Substring, column: Int, row: Int) -> String {
    let y = Self.margin + row * Self.height
    var (bars, lines, letters, positions): (String, String, String, [String]) = ("", "", "", [])
    for (offset, character) in text.enumerated() where character != " " {
      let x = Self.margin + (column + offset) * Self.width
      if let level = Array("▁▂▃▄▅▆▇█").firstIndex(of: character) {
        bars += "M\(x) \(y + Self.height)h8v-\(2 * level + 2)h-8z"
      } else if let stroke = Self.strokes[character] {
        lines += "M\(x) \(y)\(stroke)"
      } else {
        letters += ["&": "&amp;", "<": "&lt;"][character] ?? String(character)
        positions.append("\(x)")
      }
    }
    let words = #"<text x="\#(positions.joined(separator: " "))" y="\#(y + 12)">\#(letters)</text>"#
    return [("bar", bars), ("line", lines)].filter { !$1.isEmpty }.map {
      #"<path class="\#($0)" d="\#($1)"/>"#
    }.joined()
      + (letters.isEmpty ? "" : words)
  }
}
