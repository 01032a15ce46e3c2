import XCTest

/// Draws a terminal's colored output as SVG. The picture has a terminal's dark background, so that
/// it is legible on any page.
enum TerminalPicture {
  /// The size of a character and the margin, in pixels.
  private static let (width, height, margin): (Int, Int, Int) = (8, 16, 16)
  /// The attributes of each of the terminal's styles, by its SGR parameters.
  private static let styles: [Substring: String] = [
    "": "", "1": #" font-weight="bold""#, "2": #" opacity=".7""#, "38;5;75": ##" color="#5fafff""##,
    "38;5;214": ##" color="#ffaf00""##, "38;5;203": ##" color="#ff5f5f""##,
    "1;38;5;203": ##" color="#ff5f5f" font-weight="bold""##,
  ]
  /// The lines of each box-drawing character within its cell.
  private static let strokes: [Character: String] = [
    "─": "m0 8h8", "━": "m0 7.5h8m0 1h-8", "│": "m4 0v16", "└": "m4 0v8h4", "┴": "m0 8h8m-4 0v-8",
    "├": "m4 0v16m0-8h4", "┤": "m4 0v16m0-8h-4", "┼": "m0 8h8m-4-8v16",
    "┊": "m4 2v4m0 4v4",
  ]

  /// Returns the picture of the `rows` of one screen.
  static func still(_ rows: [String]) throws -> String {
    let body = try rows.enumerated().flatMap { try groups(of: $1, row: $0) }
    return document(rowCount: rows.count, body: body)
  }

  /// Returns a picture that shows each of `frames` for a second, in a loop. A reader who has turned
  /// animations off sees the frame at `stillIndex`.
  static func animation(_ frames: [[String]], stillIndex: Int) throws -> String {
    let rowCount = frames.map(\.count).max() ?? 0
    // The frames stand below each other, and move through the picture like a film.
    let pitch = rowCount * height + 2 * margin
    var (rows, definitions, uses): ([String], [String], [String]) = ([], [], [])
    for (number, frame) in frames.enumerated() {
      for (index, row) in frame.enumerated() where !row.isEmpty {
        if !rows.contains(row) {
          definitions.append(
            #"<g id="r\#(rows.count)">\#(try groups(of: row, row: 0).joined())</g>"#)
          rows.append(row)
        }
        let id = try XCTUnwrap(rows.firstIndex(of: row))
        uses.append(##"<use href="#r\##(id)" y="\##(number * pitch + index * height)"/>"##)
      }
    }
    let count = frames.count
    let style = """
      <style>#film{transform:translateY(-\(stillIndex * pitch)px)}
      @media(prefers-reduced-motion:no-preference)\
      {#film{animation:run \(count)s steps(\(count)) infinite}}
      @keyframes run{from{transform:none}to{transform:translateY(-\(count * pitch)px)}}</style>
      """
    let body = [style, "<defs>"] + definitions + ["</defs>", #"<g id="film">"#] + uses + ["</g>"]
    return document(rowCount: rowCount, body: body)
  }

  private static func document(rowCount: Int, body: [String]) -> String {
    let (width, height) = (80 * width + 2 * margin, rowCount * height + 2 * margin)
    let head = [
      #"<svg xmlns="http://www.w3.org/2000/svg" width="\#(width)" height="\#(height)" "#
        + ##"viewBox="0 0 \##(width) \##(height)" color="#e6edf3" font-size="13.3" "##
        + #"font-family="Menlo, 'DejaVu Sans Mono', Consolas, monospace">"#,
      "<style>text,.bar{fill:currentColor}.line{fill:none;stroke:currentColor}</style>",
      ##"<rect width="100%" height="100%" rx="8" fill="#161b22" stroke="#3d444d"/>"##,
    ]
    return (head + body + ["</svg>\n"]).joined(separator: "\n")
  }

  /// Returns a group of shapes for each part of `line` that has one style.
  private static func groups(of line: String, row: Int) throws -> [String] {
    var (groups, column): ([String], Int) = ([], 0)
    for span in line.matches(of: /\x1B\[([\d;]+)m(.*?)\x1B\[0m|([^\x1B]+)/) {
      let text = span.2 ?? span.3 ?? ""
      let style = try XCTUnwrap(styles[span.1 ?? ""], "\(span.1 ?? "")")
      let shapes = shapes(of: text, column: column, row: row)
      if !shapes.isEmpty { groups.append("<g\(style)>\(shapes)</g>") }
      column += text.count
    }
    return groups
  }

  /// Returns `text` on the terminal's grid. Bars and lines are paths, because fonts differ in them.
  private static func shapes(of text: Substring, column: Int, row: Int) -> String {
    let y = margin + row * height
    var (bars, lines, letters, positions): (String, String, String, [String]) = ("", "", "", [])
    for (offset, character) in text.enumerated() where character != " " {
      let x = margin + (column + offset) * width
      if let level = Array("▁▂▃▄▅▆▇█").firstIndex(of: character) {
        bars += "M\(x) \(y + height)h8v-\(2 * level + 2)h-8z"
      } else if let stroke = strokes[character] {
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
