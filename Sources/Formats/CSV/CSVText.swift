import FedsimContainers

/// Text in lines, after the checks that what was brought is text, and of a sensible size.
package struct CSVText {
  /// A thousand regions' matrix takes half of it.
  package static let maximumSize: Int = 16 << 20
  /// Enough for every pair of a thousand regions.
  package static let maximumLines: Int = 1_100_000
  /// A thousand names of the longest take less.
  package static let maximumLine = 256 << 10

  /// One line, with its number from 1, without its end.
  package struct Line {
    package let number: Int
    package let bytes: ArraySlice<UInt8>

    package init(number: Int, bytes: ArraySlice<UInt8>) {
      (self.number, self.bytes) = (number, bytes)
    }

    /// The column of a byte's character, from 1.
    package func column(of index: Int) -> Int {
      String(decoding: bytes[bytes.startIndex..<index], as: UTF8.self).count + 1
    }
  }

  /// The reason why the text, or one of its lines, cannot be read; `index` is a byte offset.
  package struct Refusal: Error {
    package let line: Line
    package let index: Int
    package let message: String
    package let expected: String
  }

  private let bytes: [UInt8]
  /// The index at which the text begins, after the byte order mark.
  private let start: Int

  /// Checks in one pass over `bytes`, and in none when they are too many.
  package init(_ bytes: [UInt8]) throws(Refusal) {
    self.bytes = bytes.count > CSVText.maximumSize ? bytes : CSVText.withTabsForPipes(bytes)
    self.start = bytes.starts(with: [0xEF, 0xBB, 0xBF]) ? 3 : 0
    guard bytes.count <= CSVText.maximumSize else {
      throw refusal(at: 0, "the file is too large", "at most \(CSVText.maximumSize >> 20) MiB")
    }
    if let offset = CSVText.secondTable(in: bytes) {
      throw refusal(at: offset, "the file has several tables", "one table; delete the others")
    }
    if bytes.starts(with: [0xFF, 0xFE]) || bytes.starts(with: [0xFE, 0xFF]) {
      throw refusal(at: 0, "the file is encoded in UTF-16", "UTF-8 (save it as \"CSV UTF-8\")")
    }
    if bytes.starts(with: Array("PK\u{3}\u{4}".utf8)) {
      throw refusal(
        at: 0, "this is a spreadsheet workbook, not a CSV file", "the sheet, saved as \"CSV UTF-8\""
      )
    }
    if let index = bytes.firstIndex(where: CSVText.isControl) {
      throw refusal(
        at: index, "the file contains a control character (byte \(bytes[index]))",
        "comma-separated values")
    }
    if let invalid = bytes.firstInvalidUTF8() {
      throw refusal(at: invalid.lowerBound, "this is not UTF-8", "UTF-8")
    }
    for line in lines() {
      guard line.number <= Self.maximumLines else {
        throw Refusal(
          line: line, index: line.bytes.startIndex, message: "the file has too many lines",
          expected: "at most \(Self.maximumLines)")
      }
      guard line.bytes.count > CSVText.maximumLine else { continue }
      throw Refusal(
        line: line, index: line.bytes.startIndex, message: "the line has \(line.bytes.count) bytes",
        expected: "at most \(CSVText.maximumLine) bytes")
    }
  }

  /// The lines; each ends with LF, CR LF, or CR.
  package func lines() -> some Sequence<Line> {
    var (number, next) = (0, start)
    return AnyIterator {
      guard next < bytes.count else { return nil }
      let first = next
      let end = bytes[first...].firstIndex(where: CSVText.isLineEnd) ?? bytes.count
      next = end + 1
      if next < bytes.count, bytes[end] == UInt8(ascii: "\r"), bytes[next] == UInt8(ascii: "\n") {
        next += 1
      }
      number += 1
      return Line(number: number, bytes: bytes[first..<end])
    }
  }

  private func refusal(at index: Int, _ message: String, _ expected: String) -> Refusal {
    let fallback = Line(number: 1, bytes: bytes[0..<0])
    guard index > start else {
      return Refusal(line: fallback, index: 0, message: message, expected: expected)
    }
    let line = lines().first { $0.bytes.endIndex >= index } ?? fallback
    return Refusal(line: line, index: index, message: message, expected: expected)
  }

  static func isLineEnd(_ byte: UInt8) -> Bool {
    byte == UInt8(ascii: "\n") || byte == UInt8(ascii: "\r")
  }

  private static func isControl(_ byte: UInt8) -> Bool {
    byte < 0x20 && byte != UInt8(ascii: "\t") && !isLineEnd(byte) || byte == 0x7F
  }
}
