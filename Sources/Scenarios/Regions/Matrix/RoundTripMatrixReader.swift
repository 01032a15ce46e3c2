import SimKernel

/// Puts a matrix together from lines, and gathers what is wrong with them.
struct RoundTripMatrixReader {
  typealias Line = CSVText.Line

  enum Cell {
    case blank
    /// Reported already.
    case wrong
    case given(SimDuration)
  }

  /// The forms that would be right where a row is none.
  static let forms =
    "a table with the regions in its first row and column, or a list with the header from,to,rtt"

  private let names: RegionSpelling
  private var problems: [RoundTripMatrixError.Problem] = []
  private var regions: [String] = []
  private var indexByName: [String: Int] = [:]
  private var layout: MatrixLayout?
  private var numerals = NumeralStyle(separator: UInt8(ascii: ","), unit: "")
  /// Columns that hold no round trips, but remarks.
  private var remarks: Set<Int> = []
  /// The line of each region's row, once read.
  private var rowLines: [Int?] = []
  /// Whether some row could not be told to be a region's: a missing row may be that one.
  private var hasLostRow = false
  private var headerLine = 1
  private var cells: [Cell] = []

  init(_ names: RegionSpelling) { self.names = names }

  var problemsByPosition: [RoundTripMatrixError.Problem] {
    problems.sorted { ($0.line, $0.column) < ($1.line, $1.column) }
  }

  private var isFull: Bool { problems.count >= RoundTripMatrixError.maximumProblems }

  /// The matrix, or nil when there are problems.
  mutating func read(_ bytes: [UInt8]) -> RoundTripMatrix? {
    do throws(CSVText.Refusal) {
      let text = try CSVText(bytes)
      read(text)
    } catch {
      report(error.line, error.index, error.message, expected: error.expected)
    }
    guard problems.isEmpty else { return nil }
    return RoundTripMatrix(names: regions, cells: regions.indices.flatMap(completedRow))
  }

  private mutating func read(_ text: CSVText) {
    guard let layout = MatrixLayout(of: text, names) else {
      let empty = Line(number: 1, bytes: [])
      return report(empty, 0, "the file is empty", expected: "a row of region names")
    }
    self.layout = layout
    let first = layout.header.number + 1
    look(at: text.lines().lazy.filter { $0.number >= first }, below: layout.header)
    switch layout.form {
    case .table:
      guard readHeader(layout.header) else { return }
      for row in text.lines() where row.number >= first && !isFull { readRow(row) }
      if !isFull { checkCompleteness() }
    case .list(let columns):
      for name in layout.names(in: text) where index(of: name) == nil { add(name) }
      guard regions.count <= RoundTripMatrix.maximumRegions else {
        return reportExcess(regions.count, in: layout.header)
      }
      makeRoom()
      for row in text.lines() where row.number >= first && !isFull { readPair(row, columns) }
    }
  }

  /// Learns from all rows how numbers are written, and which columns of a table are about something
  /// else: no row has their name, and they have words and no number, or nothing at all.
  private mutating func look(at rows: some Sequence<Line>, below header: Line) {
    guard let layout else { return }
    numerals = NumeralStyle(separator: layout.separator, unit: layout.unit)
    var numbers: Set<Int> = []
    var words: Set<Int> = []
    var named: Set<String> = []
    for row in rows {
      let fields = fields(of: row, reporting: false) ?? []
      if let name = fields.first { named.insert(names.full(name.text)) }
      for (column, field) in fields.enumerated().dropFirst() where !field.isBlank {
        numerals.look(at: field.text)
        if field.text.contains(where: \.isNumber) {
          numbers.insert(column)
        } else {
          words.insert(column)
        }
      }
    }
    guard case .table = layout.form, !numbers.isEmpty else { return }
    let heads = fields(of: header, reporting: false) ?? []
    remarks = Set(
      heads.indices.dropFirst().filter { column in
        let head = heads[column].text
        return !numbers.contains(column) && (head.isEmpty || words.contains(column))
          && !named.contains(names.full(head))
      })
  }

  private mutating func makeRoom() {
    rowLines = Array(repeating: nil, count: regions.count)
    cells = Array(repeating: .blank, count: regions.count * regions.count)
  }

  private mutating func add(_ name: String) {
    indexByName[names.full(name)] = regions.count
    regions.append(names.full(name))
  }

  private func index(of name: String) -> Int? { indexByName[names.full(name)] }

  // MARK: The header

  /// Reads the regions' names; false when the rows cannot be read without them.
  private mutating func readHeader(_ line: Line) -> Bool {
    headerLine = line.number
    guard let all = fields(of: line) else { return false }
    let fields = all.dropFirst().prefix(through: all.lastIndex { !$0.text.isEmpty } ?? 0)
    guard !fields.isEmpty else {
      report(
        line, line.bytes.startIndex, "the first row names no regions", expected: Self.forms)
      return false
    }
    guard fields.count <= RoundTripMatrix.maximumRegions else {
      reportExcess(fields.count, in: line)
      return false
    }
    for field in fields where !isFull { addHead(field, in: line) }
    makeRoom()
    return regions.count == fields.count
  }

  private mutating func reportExcess(_ count: Int, in line: Line) {
    report(
      line, line.bytes.startIndex, "the first row names \(count) regions",
      expected: "at most \(RoundTripMatrix.maximumRegions)")
  }

  private mutating func addHead(_ field: Line.Field, in line: Line) {
    if field.text.isEmpty {
      report(line, field.index, "this column has no name", expected: "a region's name")
    } else if field.text.utf8.count > 200 {
      report(line, field.index, "this name is too long", expected: "at most 200 bytes")
    } else if index(of: field.text) != nil {
      report(
        line, field.index, "\(quoted(field.text)) is the header of two columns",
        expected: "each region once")
    } else {
      add(field.text)
    }
  }

  // MARK: The rows

  private mutating func readRow(_ line: Line) {
    guard let fields = fields(of: line) else {
      hasLostRow = true
      return
    }
    guard saysSomething(fields) else { return }
    guard let row = row(named: fields[0], in: line) else {
      hasLostRow = true
      return
    }
    rowLines[row] = line.number
    for (column, field) in fields.dropFirst().enumerated() where !isFull && !field.isBlank {
      guard column < regions.count else {
        return report(
          line, field.index, "this value is beyond the last column",
          expected: "\(regions.count) values, one for each region in the first row")
      }
      cells[row * regions.count + column] = cell(field, in: line, isDiagonal: row == column)
    }
  }

  /// Whether a row is more than blanks, or than the unit below the header.
  private func saysSomething(_ fields: [Line.Field]) -> Bool {
    fields.contains { !$0.isBlank && $0.text != "ms" }
  }

  /// The region whose row this is, if it has none yet.
  private mutating func row(named field: Line.Field, in line: Line) -> Int? {
    guard !field.text.isEmpty else {
      report(line, field.index, "this row has no name", expected: "a region from the first row")
      return nil
    }
    guard let row = index(of: field.text) else {
      report(
        line, field.index, "\(quoted(field.text)) is not in the first row",
        expected: Self.forms, suggestion: names.nearest(field.text, regions))
      return nil
    }
    if let earlier = rowLines[row] {
      report(
        line, field.index, "\(quoted(field.text)) already has a row, on line \(earlier)",
        expected: "one row for each region")
      return nil
    }
    return row
  }

  /// A row of a list: two regions, and the round trip from one to the other.
  private mutating func readPair(_ line: Line, _ columns: MatrixLayout.Columns) {
    guard let fields = fields(of: line), saysSomething(fields) else { return }
    guard fields.count > columns.last, let from = index(of: fields[columns.from].text),
      let to = index(of: fields[columns.to].text)
    else {
      return report(
        line, line.bytes.startIndex, "this row lacks a region or the round trip",
        expected: "two regions and a round-trip time, in the columns that the header names")
    }
    // Not measured, and so as good as not listed.
    if fields[columns.roundTrip].isBlank { return }
    if case .given = cells[from * regions.count + to] {
      return report(
        line, line.bytes.startIndex,
        "the round trip from \(quoted(regions[from])) to \(quoted(regions[to])) is listed twice",
        expected: "one row for each pair, or one for each direction")
    }
    cells[from * regions.count + to] = cell(
      fields[columns.roundTrip], in: line, isDiagonal: from == to)
  }

  private mutating func cell(_ field: Line.Field, in line: Line, isDiagonal: Bool) -> Cell {
    // People cross the diagonal out.
    if isDiagonal, !field.text.contains(where: \.isNumber) { return .blank }
    do throws(RoundTripCell.Refusal) {
      let duration = try RoundTripCell.parse(try numerals.plain(field.text))
      if duration > .zero { return .given(duration) }
      if isDiagonal { return .blank }
      report(
        line, field.index, "the round-trip time between two different regions is 0",
        expected: "more than 0")
    } catch {
      report(line, field.index, error.message, expected: error.expected)
    }
    return .wrong
  }

  /// The fields of a line, in a table without its remarks.
  private mutating func fields(of line: Line, reporting: Bool = true) -> [Line.Field]? {
    guard let layout else { return nil }
    do throws(Line.StrayQuote) {
      let fields = layout.arranged(try line.fields(separatedBy: layout.separator))
      return fields.indices.filter { !remarks.contains($0) }.map { fields[$0] }
    } catch {
      if reporting { report(line, error.index, error.message, expected: error.expected) }
      return nil
    }
  }

  // MARK: The whole

  /// Reports the pairs that are given in neither direction; for a region without a row only that.
  private mutating func checkCompleteness() {
    for row in regions.indices where !isFull {
      let missing = regions.indices.filter { $0 != row && isMissing(row, $0) }
      guard let line = rowLines[row] else {
        if !missing.isEmpty && !hasLostRow {
          report(
            Line(number: headerLine, bytes: []), 0, "\(quoted(regions[row])) has no row",
            expected: "a row for each region of the first row")
        }
        continue
      }
      for column in missing where column > row && rowLines[column] != nil && !isFull {
        report(
          Line(number: line, bytes: []), 0,
          "there is no round-trip time between \(quoted(regions[row])) and "
            + "\(quoted(regions[column]))",
          expected: "a value for at least one direction")
      }
    }
  }

  private func isMissing(_ row: Int, _ column: Int) -> Bool {
    if case .blank = cells[row * regions.count + column],
      case .blank = cells[column * regions.count + row]
    {
      return true
    }
    return false
  }

  /// The row with blanks taken from the opposite direction.
  private func completedRow(_ row: Int) -> [SimDuration?] {
    regions.indices.map { column in
      if case .given(let duration) = cells[row * regions.count + column] { return duration }
      if case .given(let duration) = cells[column * regions.count + row] { return duration }
      return nil
    }
  }

  private mutating func report(
    _ line: Line, _ index: Int, _ message: String, expected: String, suggestion: String? = nil
  ) {
    problems.append(
      .init(
        line: line.number, column: line.column(of: index), message: message, expected: expected,
        suggestion: suggestion))
  }
}
