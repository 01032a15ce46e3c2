/// Returns `text` as one line that CommonMark and GitHub render literally, whether it is a
/// paragraph, a heading, a list item or a table cell.
///
/// - Parameter keepsCode: for fedsim's own sentences, in which the name of a setting stands in
///   backticks and is to be rendered as code.
package func markdownEscaped(_ text: String, keepsCode: Bool = false) -> String {
  let line = terminalSafe(text) { $0.properties.isWhitespace ? " " : "?" }
  // Leading spaces would begin a code block, and trailing ones would undo emphasis.
  var rest = Array(line.unicodeScalars).drop(while: \.properties.isWhitespace)
  while rest.last?.properties.isWhitespace == true { rest.removeLast() }
  let marker = blockMarkerIndex(in: rest)
  var result = ""
  while let scalar = rest.first {
    if keepsCode, let end = closingBacktickIndex(in: rest) {
      result.unicodeScalars.append(contentsOf: rest[...end])
      rest = rest[(end + 1)...]
      continue
    }
    // GitHub turns "https://..." and "www...." into links.
    let isLink = rest.starts(with: "://".unicodeScalars) || scalar == "." && result.hasSuffix("www")
    if isLink || rest.startIndex == marker || "\\`*_~[]<>&#|$".unicodeScalars.contains(scalar) {
      result += "\\"
    }
    result.unicodeScalars.append(rest.removeFirst())
  }
  return result
}

/// Returns the index of the character that would make `line` a list item or a horizontal rule.
private func blockMarkerIndex(in line: ArraySlice<Unicode.Scalar>) -> Int? {
  let rest = line.drop { "0"..."9" ~= $0 }
  guard let first = rest.first else { return nil }
  let next = rest.dropFirst().first ?? " "
  let isMarker =
    rest.count < line.count
    ? (first == "." || first == ")") && next == " "
    : (first == "-" || first == "+") && (next == " " || next == "-")
  return isMarker ? rest.startIndex : nil
}

/// Returns the index of the closing backtick if `text` begins with a name in backticks.
private func closingBacktickIndex(in text: ArraySlice<Unicode.Scalar>) -> Int? {
  guard text.first == "`" else { return nil }
  let rest = text.dropFirst().drop {
    $0.properties.isAlphabetic || "0123456789.-_=[]".unicodeScalars.contains($0)
  }
  return rest.first == "`" && rest.startIndex > text.startIndex + 1 ? rest.startIndex : nil
}
