/// A range of bytes in a source text, such as a scenario file or a command-line override.
package struct SourceSpan: Hashable, Sendable {
  /// The identity of a source text. Diagnostics are sorted by `rank`; the main file comes first.
  package struct Origin: Hashable, Sendable {
    package let rank: Int
    package init(rank: Int) { self.rank = rank }
    package static let file = Origin(rank: 0)
  }

  package var origin: Origin
  package var start: Int
  /// One past the last byte; at least `start`.
  package var end: Int

  package init(_ range: Range<Int>, in origin: Origin) {
    self.origin = origin
    start = range.lowerBound
    end = range.upperBound
  }

  /// The span of the first byte, for underlining values that may cover many lines.
  package var opening: SourceSpan { SourceSpan(start..<min(start + 1, end), in: origin) }
  /// The span of the last byte.
  package var closing: SourceSpan { SourceSpan(max(start, end - 1)..<end, in: origin) }
}
