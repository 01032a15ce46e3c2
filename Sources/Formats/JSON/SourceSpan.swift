/// A stretch of bytes in one of the texts that are read together.
package struct SourceSpan: Hashable, Sendable {
  /// One of the texts. Who reads more than a file gives the others a rank after it.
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

  /// The first byte alone: for values that may run over many lines.
  package var opening: SourceSpan { SourceSpan(start..<min(start + 1, end), in: origin) }
  /// The last byte alone.
  package var closing: SourceSpan { SourceSpan(max(start, end - 1)..<end, in: origin) }
}
