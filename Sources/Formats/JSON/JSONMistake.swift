/// What is wrong with a JSON text at one place.
package struct JSONMistake: Error, Sendable {
  package enum Kind: Sendable {
    case notUTF8, syntax, duplicateKey, unterminated, badString, badNumber, numberTooLarge
    case inputTooLarge
    /// Nothing but white space, or a text for people.
    case noValue
    /// YAML, say.
    case otherLanguage
  }
  package var kind: Kind
  /// A sentence to stand with the text underlined at `span`.
  package var message: String
  package var span: SourceSpan
  package var label: String
  package var related: [(span: SourceSpan, label: String)]
  package var help: String
  /// The same where only a line and a column are shown, those of `offset`. Empty for what is no
  /// mistake in strict JSON.
  package var brief: String
  package var offset: Int
}
