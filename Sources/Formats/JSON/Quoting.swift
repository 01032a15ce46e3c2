import Text

/// `text` between double quotes, harmless and short enough for a message.
package func quoted(_ text: some StringProtocol) -> String {
  let shown = terminalSafe(String(text.prefix(60))) {
    "\\u{\(String($0.value, radix: 16, uppercase: true))}"
  }
  return "\"" + shown + (text.dropFirst(60).isEmpty ? "" : "...") + "\""
}
