/// A suggestion for the word at the cursor.
struct ShellCompletion: Equatable, Sendable {
  /// The completed word. If it ends with `=`, `.`, `/` or `:`, the shell adds no space after it.
  let word: String
  /// A short description for the shell's menu; may be empty.
  let meaning: String

  init(_ word: String, _ meaning: String = "") {
    (self.word, self.meaning) = (word, meaning)
  }
}

extension [ShellCompletion] {
  /// Returns the completions whose word begins with `start`.
  func matchingPrefix(_ start: String) -> [ShellCompletion] { filter { $0.word.hasPrefix(start) } }
}
