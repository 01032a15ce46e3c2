/// Something that can stand where the cursor is.
struct ShellCompletion: Hashable, Sendable {
  /// The whole word. One that ends with `=`, `.`, `/` or `:` goes on.
  let word: String
  /// A few words for the list; may be empty.
  let meaning: String

  init(_ word: String, _ meaning: String = "") {
    (self.word, self.meaning) = (word, meaning)
  }
}

extension [ShellCompletion] {
  /// Those that go on from what is typed.
  func completing(_ start: String) -> [ShellCompletion] { filter { $0.word.hasPrefix(start) } }
}
