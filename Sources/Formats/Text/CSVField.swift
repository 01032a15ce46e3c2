/// Returns `text` as a field of RFC 4180 that a spreadsheet does not evaluate.
///
/// Text that would be a formula gets a leading apostrophe; a signed number and a lone sign do not.
/// Control characters are replaced, so each row is one line.
package func csvField(_ text: String) -> String {
  let safe = terminalSafe(text)
  let scalars = ((isSpreadsheetFormula(safe) ? "'" : "") + safe).unicodeScalars
  guard scalars.contains(where: { $0 == "," || $0 == "\"" }) else { return String(scalars) }
  return "\"" + scalars.map { $0 == "\"" ? "\"\"" : String($0) }.joined() + "\""
}

private func isSpreadsheetFormula(_ text: String) -> Bool {
  // Spreadsheets may trim spaces, and East Asian ones also accept the full-width signs.
  let scalars = text.unicodeScalars.drop(while: \.properties.isWhitespace)
  guard let first = scalars.first, "=+-@＝＋－＠".unicodeScalars.contains(first) else { return false }
  let isDecimal = scalars.allSatisfy { "0123456789+-.eE".unicodeScalars.contains($0) }
  return scalars.count > 1 && !(isDecimal && Double(String(scalars)) != nil)
}
