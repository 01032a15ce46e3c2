extension CSVText {
  private static func isDelimiterRow(_ line: ArraySlice<UInt8>) -> Bool {
    line.contains(UInt8(ascii: "-")) && line.allSatisfy("|-: \t".utf8.contains)
  }

  /// Returns the offset of the header of a second Markdown table; nil if there is at most one. Some
  /// tools draw a rule under every row, so a table ends only at a line without a pipe.
  static func secondTable(in bytes: [UInt8]) -> Int? {
    guard bytes.contains(UInt8(ascii: "|")) else { return nil }
    let lines = bytes.split(
      separator: UInt8(ascii: "\n"), maxSplits: maximumLines, omittingEmptySubsequences: false)
    let tables = lines.split { !$0.contains(UInt8(ascii: "|")) }.filter {
      $0.dropFirst().first.map { isDelimiterRow($0.filter { $0 != 0x0D }[...]) } == true
    }
    return tables.dropFirst().first?.first?.startIndex
  }

  /// Returns `bytes` with a Markdown table as tab-separated values. Every byte keeps its offset, so
  /// that errors point into the file. Text without a delimiter row, such as "|---|--:|", is
  /// unchanged.
  static func withTabsForPipes(_ bytes: [UInt8]) -> [UInt8] {
    let (pipe, space) = (UInt8(ascii: "|"), UInt8(ascii: " "))
    guard bytes.contains(pipe) else { return bytes }
    let rows = bytes.split(maxSplits: maximumLines, whereSeparator: isLineEnd)
      .filter { $0.contains(pipe) }
    guard rows.contains(where: isDelimiterRow) else { return bytes }
    // Quotation marks have no meaning in Markdown, and a caption can have them anywhere.
    var result = bytes.map { $0 == UInt8(ascii: "\"") ? space : $0 }
    for row in rows {
      let isBlanked = isDelimiterRow(row)
      // The pipes at both ends are optional, and a byte order mark can precede the first one.
      let ends = [row.firstIndex { 0x21..<0x80 ~= $0 }, row.lastIndex { $0 > space }]
      for index in row.indices {
        if row[index] == pipe, !isBlanked, !ends.contains(index) {
          result[index] = UInt8(ascii: "\t")
        } else if isBlanked || "|*`\t".utf8.contains(row[index]) {
          result[index] = space
        }
      }
    }
    return result
  }
}
