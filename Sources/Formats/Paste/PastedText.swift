/// Text that a person has copied from a terminal or a web page, without what the copying added.
///
/// Every line keeps its number in the file. Time and memory are linear in the size.
package struct PastedText {
  /// UTF-8 in which every line but the last ends with a line feed.
  package private(set) var bytes: [UInt8] = []
  /// The file's number of each line; empty if the lines are numbered consecutively from 1.
  private var numbers: [Int] = []
  /// The latest answer of `lineNumber`, from which the next one counts.
  private var cursor: (offset: Int, line: Int) = (0, 0)

  init(bytes: [UInt8] = []) { self.bytes = bytes }

  /// Returns the text of `file` without color codes, carriage returns and Markdown quoting. If
  /// `grep` or `pdsh` has put the name of a source before the lines, each source is one element.
  package static func sources(in file: [UInt8]) -> [PastedText] {
    PastedText(bytes: withoutMarkup(withoutTerminalCodes(file))).splitByPrefix()
  }

  mutating func append(_ line: ArraySlice<UInt8>, number: Int) {
    bytes += line
    numbers.append(number)
  }

  /// Replaces the text in `range` with spaces, and keeps its line feeds.
  package mutating func blank(_ range: Range<Int>) {
    for offset in range where bytes[offset] != .lineFeed { bytes[offset] = 0x20 }
  }

  /// Returns the offset of the line feed at or after `offset`, or the end of the text.
  package func lineEnd(from offset: Int) -> Int { bytes.lineEnd(from: offset) }

  /// Returns the text in `range` without the white space around it.
  package func trimmed(_ range: Range<Int>) -> String {
    var (start, end) = (range.lowerBound, range.upperBound)
    while start < end, bytes[start].isSpace { start += 1 }
    while start < end, bytes[end - 1].isSpace { end -= 1 }
    return String(decoding: bytes[start..<end], as: UTF8.self)
  }

  /// Returns the offset of the first byte at or after `offset` that is not white space or a line
  /// feed.
  package func skippingBlanks(from offset: Int) -> Int {
    var offset = offset
    while offset < bytes.count, bytes[offset].isSpace || bytes[offset] == .lineFeed { offset += 1 }
    return offset
  }

  /// Returns the offset at which the line that holds `offset` starts, but not less than `limit`.
  package func lineStart(before offset: Int, limit: Int) -> Int {
    var offset = offset
    while offset > limit, bytes[offset - 1] != .lineFeed { offset -= 1 }
    return offset
  }

  /// Returns the file's number of the line that holds `offset`. The time is proportional to the
  /// distance from the previous call's offset.
  package mutating func lineNumber(at offset: Int) -> Int {
    let offset = min(offset, bytes.count)
    let between = bytes[min(offset, cursor.offset)..<max(offset, cursor.offset)]
    let count = between.count { $0 == .lineFeed }
    cursor = (offset, cursor.line + (offset < cursor.offset ? -count : count))
    return numbers.isEmpty ? cursor.line + 1 : numbers[min(cursor.line, numbers.count - 1)]
  }

  /// Returns the text as it would be if a terminal had wrapped it at the width of its longest line,
  /// and that width. Returns nil if no line would be joined.
  package func unwrapped() -> (text: PastedText, width: Int)? {
    var width = 0
    bytes.forEachLine { width = max(width, $0.count) }
    guard 40...500 ~= width else { return nil }
    var (source, result, isFull, joins) = (self, PastedText(), false, 0)
    bytes.forEachLine { range in
      let line = bytes[range.lowerBound..<min(bytes.count, range.upperBound + 1)]
      if isFull, !range.isEmpty, !startsRecord(range) {
        result.bytes.removeLast()
        result.bytes += line
        joins += 1
      } else {
        result.append(line, number: source.lineNumber(at: range.lowerBound))
      }
      isFull = range.count == width
    }
    // Some line is always the longest, so a single one counts only at a usual width.
    return joins > 1 || joins == 1 && width.isMultiple(of: 20) ? (result, width) : nil
  }

  /// Returns whether a line starts as a sample, a comment, a YAML entry or a node's row does, which
  /// means that the line before it only happens to have the full width.
  private func startsRecord(_ line: Range<Int>) -> Bool {
    let start = min(line.upperBound, skippingBlanks(from: line.lowerBound))
    let second = skippingBlanks(from: line.first { bytes[$0].isSpace } ?? line.upperBound)
    return bytes.startsMetric(at: line.lowerBound) || bytes.has("- ", at: start)
      || start >= line.lowerBound + 2 && key(at: start) != nil
      || bytes.has("Ready ", at: second) || bytes.has("NotReady ", at: second)
  }
}

extension UInt8 {
  static let lineFeed: UInt8 = 0x0A

  var isSpace: Bool { self == 0x20 || self == 0x09 }
  var isDigit: Bool { 0x30...0x39 ~= self }
  var isLetter: Bool { 0x61...0x7A ~= self | 0x20 }

  /// Whether the byte can be part of a file name, a host name or a YAML key.
  var isNamePart: Bool { isLetter || 0x2D...0x39 ~= self || self == 0x5F || self == 0x40 }
}

extension [UInt8] {
  func lineEnd(from offset: Int) -> Int {
    var end = offset
    while end < count, self[end] != .lineFeed { end += 1 }
    return end
  }

  /// Calls `body` with the range of each line, without its line feed.
  func forEachLine(_ body: (Range<Int>) -> Void) {
    var start = 0
    while start < count {
      let end = lineEnd(from: start)
      body(start..<end)
      start = end + 1
    }
  }

  func has(_ text: String, at offset: Int) -> Bool {
    offset < count && self[offset] == text.utf8.first && self[offset...].starts(with: text.utf8)
  }

  /// Returns whether a line of etcd's scrape starts at `offset`.
  func startsMetric(at offset: Int) -> Bool {
    has("etcd_", at: offset) || has("grpc_", at: offset) || has("go_", at: offset)
      || has("process_", at: offset) || has("# HELP ", at: offset) || has("# TYPE ", at: offset)
  }
}
