extension Outcome {
  /// Returns `text` without the provider prefix, such as "aws:", if all regions have the same one.
  package func withoutProvider(_ text: String) -> String {
    let prefix = regions.commonProvider
    guard !prefix.isEmpty else { return text }
    return text.split(separator: prefix, omittingEmptySubsequences: false).joined()
  }
}

extension [String] {
  /// The provider prefix, such as "aws:", that all of these region names have; empty if none.
  package var commonProvider: String {
    guard let first, let colon = first.firstIndex(of: ":") else { return "" }
    let prefix = String(first[...colon])
    return allSatisfy { $0.hasPrefix(prefix) } ? prefix : ""
  }
}
