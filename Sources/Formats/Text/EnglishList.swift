extension [String] {
  /// The texts as an English list: "a, b and c".
  package var listed: String {
    guard let last, count > 1 else { return joined() }
    return dropLast().joined(separator: ", ") + " and " + last
  }
}
