extension [String] {
  /// The texts as an English list: "a, b and c".
  package var listed: String {
    guard let last, count > 1 else { return joined() }
    return dropLast().joined(separator: ", ") + " and " + last
  }

  /// Returns the first `limit` texts and the number of the others: "a, b and 3 more".
  package func abbreviated(to limit: Int, suffix: String = "") -> String {
    prefix(limit).joined(separator: ", ")
      + (count > limit ? " and \(count - limit) more\(suffix)" : "")
  }
}
