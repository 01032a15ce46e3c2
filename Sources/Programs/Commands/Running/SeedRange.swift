/// Seeds in ascending order: one, or all from one to another.
package struct SeedRange: Sendable, Equatable {
  package let first: UInt64
  package let last: UInt64

  /// 2^53 - 1: what every JSON reader keeps exactly.
  package static let greatest: UInt64 = 9_007_199_254_740_991
  /// More in one go is a slip of the keyboard.
  package static let mostSeeds: UInt64 = 100_000

  package init(_ first: UInt64, _ last: UInt64) {
    precondition(first <= last && last <= Self.greatest, "seeds \(first)..\(last)")
    (self.first, self.last) = (first, last)
  }

  package var seeds: [UInt64] { Array(first...last) }

  /// "7", or "1..32".
  package var text: String { first == last ? "\(first)" : "\(first)..\(last)" }

  /// Reads "7" or "1..32".
  package static func read(_ text: String) throws(BadValue) -> SeedRange {
    guard let dots = text.firstRange(of: ".."), !text.contains("...") else {
      let seed = try readSeed(text)
      return SeedRange(seed, seed)
    }
    let first = try readSeed(String(text[..<dots.lowerBound]))
    let last = try readSeed(String(text[dots.upperBound...]))
    guard first <= last else {
      throw BadValue("The first seed is greater than the last; did you mean '\(last)..\(first)'?")
    }
    guard last - first < mostSeeds else {
      throw BadValue("A range can have at most 100,000 seeds; split it into smaller ranges.")
    }
    return SeedRange(first, last)
  }

  /// Says that `--seeds 8` is one seed, for whoever wants eight.
  package static func explainSingle(_ range: SeedRange?, in context: CommandContext) {
    guard let range, range.first == range.last, 2...1_000 ~= range.last else { return }
    context.note(
      "--seeds \(range.text) runs only seed \(range.text); for \(range.text) seeds, use --seeds "
        + "1..\(range.text)"
    )
  }

  /// Reads one seed.
  package static func readSeed(_ text: String) throws(BadValue) -> UInt64 {
    let isDigits = !text.isEmpty && text.utf8.allSatisfy { (48...57).contains($0) }
    guard isDigits, let seed = UInt64(text), seed <= greatest else {
      throw BadValue("A seed is a whole number from 0 to \(greatest).\(hint(text))")
    }
    return seed
  }

  /// For those who write a range in another way, or where one seed is meant.
  private static func hint(_ text: String) -> String {
    if text.wholeMatch(of: /\d+\.\.\d+/) != nil { return " For a range of seeds, use '--seeds'." }
    guard let match = text.wholeMatch(of: /(\d+)(?:-|:|\.{3}|\.\.[<=]?|,)(\d+)/) else { return "" }
    return " Write a range as '\(match.1)..\(match.2)'."
  }
}
