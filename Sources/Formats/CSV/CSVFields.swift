extension CSVText.Line {
  /// One field: its text without quotes and blanks about it, and where that begins.
  package struct Field {
    package let text: String
    /// The index of its first byte that is no blank, the quote included.
    package let index: Int

    package init(text: String, index: Int) { (self.text, self.index) = (text, index) }

    /// Whether it says that there is nothing to say.
    package var isBlank: Bool { text.isEmpty || text.utf8.count <= 3 && Self.blanks.contains(text) }

    private static let blanks: Set<String> = ["-", "–", "—", "n/a", "N/A", "NA", "NaN"]
  }

  /// Whether there is nothing but blanks in the line.
  package var isBlank: Bool { bytes.allSatisfy(CSVText.Line.isBlank) }

  /// The separator of the fields: of comma, semicolon and tab the most frequent outside quotes.
  package var separator: UInt8 {
    let counts = separatorCounts
    return CSVText.Line.separators[counts.firstIndex(of: counts.max() ?? 0) ?? 0]
  }

  /// The number of times that the separator stands in the line.
  package var separatorCount: Int { separatorCounts.max() ?? 0 }

  private var separatorCounts: [Int] {
    var counts = [0, 0, 0]
    var isQuoted = false
    for byte in bytes {
      if byte == UInt8(ascii: "\"") { isQuoted.toggle() }
      if !isQuoted, let kind = CSVText.Line.separators.firstIndex(of: byte) { counts[kind] += 1 }
    }
    return counts
  }

  /// The separator that Excel reads from a first line such as `sep=;`, if this is one.
  package var declaredSeparator: UInt8? {
    let text = bytes.filter { $0 != UInt8(ascii: "\"") && $0 != UInt8(ascii: " ") }
    guard text.count >= 5, String(decoding: text[..<4], as: UTF8.self).lowercased() == "sep=",
      CSVText.Line.separators.contains(text[4]), text[5...].allSatisfy({ $0 == text[4] })
    else { return nil }
    return text[4]
  }

  /// The fields of the line (RFC 4180: a quoted field may hold separators, and quotes doubled).
  ///
  /// Deviation: a quoted field ends with its line, so that a forgotten quote is found where it is.
  package func fields(separatedBy separator: UInt8, atMost limit: Int = .max) throws(CSVText
    .Refusal)
    -> [Field]
  {
    var fields: [Field] = []
    var next = bytes.startIndex
    repeat {
      let first = skippingBlanks(from: next, before: separator)
      if first < bytes.endIndex, bytes[first] == UInt8(ascii: "\"") {
        let (field, end) = try quotedField(from: first, separator)
        fields.append(field)
        next = end + 1
      } else {
        let end = bytes[first...].firstIndex(of: separator) ?? bytes.endIndex
        if let quote = bytes[first..<end].firstIndex(of: UInt8(ascii: "\"")) {
          throw CSVText.Refusal(
            line: self, index: quote, message: "an unquoted field contains a quote",
            expected: "quotes around the whole field, with each inner quote doubled")
        }
        fields.append(Field(text: trimmed(bytes[first..<end]), index: first))
        next = end + 1
      }
    } while next <= bytes.endIndex && fields.count < limit
    return fields
  }

  /// The field that begins with the quote at `first`, and the index of the separator after it.
  private func quotedField(
    from first: Int, _ separator: UInt8
  ) throws(CSVText.Refusal) -> (Field, end: Int) {
    var text: [UInt8] = []
    var next = first + 1
    while let quote = bytes[next...].firstIndex(of: UInt8(ascii: "\"")) {
      text += bytes[next..<quote]
      next = quote + 1
      if next < bytes.endIndex, bytes[next] == UInt8(ascii: "\"") {
        text.append(UInt8(ascii: "\""))
        next += 1
        continue
      }
      let end = skippingBlanks(from: next, before: separator)
      guard end == bytes.endIndex || bytes[end] == separator else {
        throw CSVText.Refusal(
          line: self, index: end, message: "there is text after the closing quote of a field",
          expected: "the end of the field, or a doubled quote")
      }
      return (Field(text: trimmed(text[...]), index: first), end)
    }
    throw CSVText.Refusal(
      line: self, index: first, message: "the quote is not closed",
      expected: "a closing quote on this line")
  }

  private func skippingBlanks(from start: Int, before separator: UInt8) -> Int {
    bytes[start...].firstIndex { $0 == separator || !CSVText.Line.isBlank($0) } ?? bytes.endIndex
  }

  private func trimmed(_ text: ArraySlice<UInt8>) -> String {
    guard let first = text.firstIndex(where: { !CSVText.Line.isBlank($0) }),
      let last = text.lastIndex(where: { !CSVText.Line.isBlank($0) })
    else { return "" }
    return String(decoding: text[first...last], as: UTF8.self)
  }

  private static func isBlank(_ byte: UInt8) -> Bool {
    byte == UInt8(ascii: " ") || byte == UInt8(ascii: "\t")
  }

  package static let separators = [UInt8(ascii: ","), UInt8(ascii: ";"), UInt8(ascii: "\t")]
}
