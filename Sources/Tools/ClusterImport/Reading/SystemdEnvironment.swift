import FedsimPaste

/// Finds the assignments in `Environment=` directives that systemd discards, because the same unit
/// or one of its drop-ins assigns the variable again or empties the list.
struct SystemdEnvironment {
  private static let directive: String = "Environment="

  private let text: PastedText
  /// The place of each variable's assignment in the current unit; nil outside of a unit.
  private var assignments: [String: Range<Int>]?
  /// Whether a comment of `systemctl cat` has announced a drop-in.
  private var isDropInNext: Bool = false
  private var discarded: [Range<Int>] = []

  /// Returns the ranges of the discarded assignments in the lines from `offset` on.
  static func discardedAssignments(in text: PastedText, from offset: Int) -> [Range<Int>] {
    var environment = SystemdEnvironment(text: text)
    var start = text.skippingBlanks(from: offset)
    while start < text.bytes.count {
      start = text.skippingBlanks(from: environment.read(lineAt: start))
    }
    return environment.discarded
  }

  /// Reads the line at `start` and those that continue it, and returns the offset of their end.
  private mutating func read(lineAt start: Int) -> Int {
    let end = text.lineEnd(from: start)
    let line = text.trimmed(start..<min(end, start + PasteReader.longestLine))
    if line == "[Service]" {
      // Without such a comment, the section may be that of another machine's unit.
      assignments = isDropInNext ? assignments ?? [:] : [:]
      isDropInNext = false
    } else if line.hasPrefix("# /"), line.hasSuffix(".service") || line.hasSuffix(".conf") {
      isDropInNext = line.contains(".d/") && line.hasSuffix(".conf")
    } else if line == Self.directive, let earlier = assignments {
      discarded += earlier.values.sorted { $0.lowerBound < $1.lowerBound }
      assignments = [:]
    } else if line.hasPrefix(Self.directive), assignments != nil {
      return readAssignments(from: start + Self.directive.utf8.count)
    } else if Prompt.matches(line) {
      (assignments, isDropInNext) = (nil, false)
    }
    return end
  }

  /// Reads the assignments of one directive, and returns the offset of its end.
  private mutating func readAssignments(from offset: Int) -> Int {
    var start = skippingSeparators(from: offset)
    while !isEndOfDirective(at: start) {
      let range = start..<skippingSeparators(from: endOfAssignment(from: start))
      let word = ConfigurationReader.words(in: text.trimmed(range)).first ?? ""
      let name = String(word.prefix { $0 != "=" })
      if let earlier = assignments?.updateValue(range, forKey: name) { discarded.append(earlier) }
      start = range.upperBound
    }
    return start
  }

  /// Returns the offset of the first separator outside of quotes, or that of the directive's end.
  private func endOfAssignment(from start: Int) -> Int {
    var openQuote: UInt8?
    var offset = start
    while !isEndOfDirective(at: offset), openQuote != nil || separatorLength(at: offset) == 0 {
      let byte = text.bytes[offset]
      if byte == openQuote {
        openQuote = nil
      } else if openQuote == nil, "\"'".utf8.contains(byte) {
        openQuote = byte
      }
      offset += max(1, separatorLength(at: offset))
    }
    return offset
  }

  private func skippingSeparators(from start: Int) -> Int {
    var offset = start
    while separatorLength(at: offset) > 0 { offset += separatorLength(at: offset) }
    return offset
  }

  /// Returns the length of the white space or the escaped line break at `offset`, or zero.
  private func separatorLength(at offset: Int) -> Int {
    [" ", "\t", "\\\n"].first { text.bytes[offset...].starts(with: $0.utf8) }?.utf8.count ?? 0
  }

  private func isEndOfDirective(at offset: Int) -> Bool {
    offset == text.bytes.count || text.bytes[offset] == UInt8(ascii: "\n")
  }
}
