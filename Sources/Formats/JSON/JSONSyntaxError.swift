/// An error at one position in a JSON text.
package struct JSONSyntaxError: Error, Sendable {
  package enum Kind: Sendable {
    case notUTF8, syntax, duplicateKey, unterminated, badString, badNumber, numberTooLarge
    case inputTooLarge
    /// The text is empty, only white space, or prose such as Markdown.
    case noValue
    /// The text is in another format.
    case yaml, toml
  }
  package var kind: Kind
  /// The message of a diagnostic that underlines `span`.
  package var message: String
  package var span: SourceSpan
  /// The text next to the underline; may be empty.
  package var label: String
  /// Other positions to underline, such as the opening bracket.
  package var related: [(span: SourceSpan, label: String)]
  /// A suggested fix; may be empty.
  package var help: String
  /// The message for strict parsing, which shows only the line and column of `offset`. It is empty
  /// for errors that strict parsing never reports.
  package var brief: String
  /// The byte offset to which `brief` refers.
  package var offset: Int
}

extension JSONSyntaxError {
  /// Creates an error of another notation, which has no strict mode.
  package init(
    _ kind: Kind, _ message: String, at span: SourceSpan,
    related: [(span: SourceSpan, label: String)], help: String
  ) {
    self.init(
      kind: kind, message: message, span: span, label: "", related: related, help: help,
      brief: message, offset: span.start)
  }
}
