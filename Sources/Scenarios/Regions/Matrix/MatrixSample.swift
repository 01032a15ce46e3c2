/// The first lines of a matrix file, split at one separator, from which its layout is inferred.
struct MatrixSample {
  /// The maximum number of fields read from a line. A wider header has too many regions anyway.
  static let width: Int = 2 * RoundTripMatrix.maximumRegions

  let rows: [[String]]
  private let names: RegionSpelling

  init(_ lines: [CSVText.Line], separator: UInt8, _ names: RegionSpelling) {
    self.names = names
    rows = lines.map {
      (try? $0.fields(separatedBy: separator, atMost: Self.width))?.map(\.text) ?? []
    }
  }

  /// Returns the form of the rows below row `number`, or nil if that row is a title or has values.
  func form(withHeaderAt number: Int) -> MatrixLayout.Form? {
    let row = rows[number]
    guard row.count > 1 else { return nil }
    // The reader reports a header that is too wide.
    if row.count(where: { !$0.isEmpty }) > RoundTripMatrix.maximumRegions + 1 {
      return .table(names: 0)
    }
    let list = Self.list(under: row)
    if case .list = list { return list }
    return table(withHeaderAt: number) ?? list
  }

  /// Returns the list form for the header `row`; nil unless it names both ends of a link.
  private static func list(under row: [String]) -> MatrixLayout.Form? {
    guard row.count(where: { !$0.isEmpty && !isNumber($0) }) > 1 else { return nil }
    let headings = row.prefix(200).map(ColumnHeading.init)
    func best(_ rank: (ColumnHeading) -> Int?) -> [Int] {
      let ranks = headings.map(rank)
      guard let least = ranks.compactMap(\.self).min() else { return [] }
      return ranks.indices.filter { ranks[$0] == least }
    }
    guard let from = best({ $0.rank(asEndpoint: ColumnHeading.sources) }).first,
      let to = best({ $0.rank(asEndpoint: ColumnHeading.targets) }).first
    else { return nil }
    let delays = best(\.rankAsDelay)
    let expected =
      "one column of typical round trips, called rtt, latency, median, p50, mean or avg"
    guard let delay = delays.first else {
      return .unclear(message: "the header names no column of round-trip times", expected: expected)
    }
    guard delays.count == 1 || headings[delay].rankAsDelay == 0 else {
      return .unclear(
        message: "the round-trip times could be in \(quoted(row[delay])) or in "
          + quoted(row[delays[1]]), expected: expected)
    }
    return .list(
      MatrixLayout.Columns(
        from: from, to: to, roundTrip: delay, unit: headings.firstIndex(where: \.isUnitColumn),
        count: (row.lastIndex { !$0.isEmpty } ?? 0) + 1))
  }

  /// Returns the table form for a header in row `number`; nil unless a later row is named like one
  /// of its columns.
  private func table(withHeaderAt number: Int) -> MatrixLayout.Form? {
    let row = rows[number]
    // The names of the rows may also be in the last column.
    for column in [0, row.count - 1] {
      let heads = row.indices.filter { $0 != column && !row[$0].isEmpty }.map { row[$0] }
      let below = rows[(number + 1)...].filter { column < $0.count }.map { $0[column] }
      let rowNames = Set(below.map(key))
      guard heads.contains(where: { rowNames.contains(key($0)) }) else { continue }
      // A row of values can look like a header, because names and numbers recur.
      let numbers = heads.filter(Self.isNumber)
      if !numbers.isEmpty, !numbers.contains(where: rowNames.contains) { continue }
      if !numbers.isEmpty, numbers.count >= heads.count - 1, followsNames(number) { continue }
      let corner = key(row[column])
      guard !corner.isEmpty, rowNames.contains(corner), !heads.map(key).contains(corner) else {
        return .table(names: column)
      }
      return .unclear(
        message: "the header has no cell for the column that names the rows",
        expected: "an empty cell or a label before \(quoted(row[0]))")
    }
    return nil
  }

  /// Returns whether an earlier row has a name for every cell of row `number` but the first.
  private func followsNames(_ number: Int) -> Bool {
    rows[..<number].contains { row in
      row.count == rows[number].count
        && row.dropFirst().allSatisfy { !$0.isEmpty && !Self.isNumber($0) }
    }
  }

  private func key(_ text: String) -> String { Self.isNumber(text) ? text : names.key(text) }

  /// The form to use when no row is a valid header, usually one that explains the problem.
  var formWithoutHeader: MatrixLayout.Form {
    let below = rows.dropFirst().filter { $0.contains { !$0.isEmpty } }
    // The reader says what is wrong with a header that stands alone.
    guard let header = rows.first, header.count > 1, !below.isEmpty else { return .table(names: 0) }
    func isName(_ row: [String], _ column: Int) -> Bool {
      column < row.count && !CSVText.Line.Field(text: row[column], index: 0).isBlank
        && !Self.isNumber(row[column])
    }
    if !below.contains(where: { isName($0, 0) }) {
      return .unclear(
        message: "the rows below this one do not begin with a region's name",
        expected: MatrixLayout.forms)
    }
    if below.allSatisfy({ isName($0, 0) && isName($0, 1) && $0.contains(where: Self.isNumber) }) {
      return .unclear(
        message: "the rows list pairs of regions, but no header names their columns",
        expected: "a header such as from,to,rtt")
    }
    return .unclear(
      message: "no row begins with a region that this row names", expected: MatrixLayout.forms)
  }

  /// Returns whether `text` is a number, with or without a unit.
  static func isNumber(_ text: String) -> Bool {
    guard let first = text.utf8.first, UInt8(ascii: "0")...UInt8(ascii: "9") ~= first else {
      return false
    }
    let unit = text.drop { $0.isNumber || "., ".contains($0) }
    return RoundTripCell.nanoseconds(in: unit) != nil
  }
}
