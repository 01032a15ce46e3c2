/// Something that can stand where the cursor is.
package struct ShellCompletion: Hashable, Sendable {
  /// The whole word. One that ends with `=`, `.`, `/` or `:` goes on.
  package let word: String
  /// A few words for the list; may be empty.
  package let meaning: String

  package init(_ word: String, _ meaning: String = "") {
    (self.word, self.meaning) = (word, meaning)
  }
}

extension [ShellCompletion] {
  /// Those that go on from what is typed.
  func completing(_ start: String) -> [ShellCompletion] { filter { $0.word.hasPrefix(start) } }
}
