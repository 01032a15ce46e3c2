import Results
import Text

/// The latency of one kind of operation by component, with a column for each client region or
/// scenario. The rounded numbers add up to the total, and all bars have the same scale.
struct WhyTable {
  struct Column {
    var title: String
    var style: Style = .plain
    var parts: [Int64]
    /// The lower bound, which is shown below the total; nil for none.
    var floor: Attribution.Floor?
  }

  let columns: [Column]
  let frame: Frame
  /// Whether the path ends elsewhere than it began, as that of a watch event does.
  var isOneWay: Bool = false

  /// The components that any column has.
  private var shown: [LatencyPart] {
    LatencyPart.allCases.filter { part in columns.contains { $0.parts[part.rawValue] > 0 } }
  }

  /// The components of the lower bound that any column has.
  private var bounds: [(title: String, value: (Attribution.Floor) -> Int64)] {
    let rows: [(title: String, value: (Attribution.Floor) -> Int64)] = [
      (isOneWay ? "  client links" : "  client round trip", { $0.clientRoundTrip }),
      (isOneWay ? "  path via leader" : "  leader round trip", { $0.leaderRoundTrip }),
      ("  quorum round trip", { $0.quorumRoundTrip }), ("  median fsync", { $0.disk }),
    ]
    return rows.filter { row in columns.contains { $0.floor.map(row.value) ?? 0 > 0 } }
  }

  /// One unit for the whole table, and one to three decimals: three digits of the smallest total.
  private var scale: (unit: Quantity.Scale, decimals: Int) {
    let totals = columns.map { $0.parts.reduce(0, +) }.filter { $0 > 0 }
    let unit = Quantity.duration.scale(
      for: totals, unit: frame.options.timeUnit == .auto ? .milliseconds : frame.options.timeUnit)
    let least = totals.min() ?? unit.size
    var decimals = 1
    while decimals < 3, Int128(least) * (decimals == 1 ? 10 : 100) < Int128(unit.size) * 100 {
      decimals += 1
    }
    return (unit, decimals)
  }

  func lines(caption: String) -> [Line] {
    let (unit, decimals) = scale
    let power = (0..<decimals).reduce(Int64(1)) { power, _ in power * 10 }
    /// Returns the rounded parts, followed by their sum.
    func numbers(_ parts: [Int64]) -> [String] {
      let units = Apportion.rounded(parts, unit: max(1, unit.size / power))
      return (units + [units.reduce(0, +)]).map {
        NumberText.fixed($0, per: power, decimals: decimals)
      }
    }
    let parts = columns.map { column in shown.map { column.parts[$0.rawValue] } }
    let labels =
      shown.map(\.title) + ["total"] + (bounds.isEmpty ? [] : ["lower bound"] + bounds.map(\.title))
    let texts = zip(columns, parts).map { column, parts -> [String] in
      let bound = column.floor.map { floor in numbers(bounds.map { $0.value(floor) }) } ?? []
      let shares = Apportion.percent(parts).map { "\($0)%" }
      let values = numbers(parts) + bound.suffix(1) + bound.dropLast()
      return values.indices.map { row in
        values[row].paddedLeft(to: values.width)
          + (shares.dropFirst(row).first ?? "").paddedLeft(to: 5)
      }
    }
    var table = ReportTable.bars(
      labels: labels, zip(columns, zip(texts, parts)).map { ($0.title, $0.style, $1.0, $1.1) },
      frame)
    table.totalRow = shown.count
    return frame.title("\(caption) (\(unit.name))") + table.lines(in: frame.options.width)
  }
}

extension ReportTable {
  /// Returns a table in which the first texts of each column are followed by a bar for their value.
  static func bars(
    labels: [String], _ columns: [(title: String, style: Style, texts: [String], values: [Int64])],
    _ frame: Frame
  ) -> ReportTable {
    let longest = max(1, columns.flatMap(\.values).max() ?? 1)
    let used = labels.width + columns.reduce(0) { $0 + $1.texts.width + 3 }
    let width =
      frame.draws ? min(30, max(5, (frame.options.width - used) / max(1, columns.count))) : 0
    var table = ReportTable(columns: [.init(title: "", alignment: .left)], fills: false)
    table.columns += columns.map {
      .init(title: $0.title, alignment: .left, gap: 2, style: $0.style)
    }
    table.rows = labels.enumerated().map { row, label in
      [Cell(label)]
        + columns.map { column in
          let share = Double(column.values.dropFirst(row).first ?? 0) / Double(longest)
          let text = column.texts.dropFirst(row).first ?? ""
          return Cell(text + " " + frame.glyphs.horizontalBar(share, of: width), column.style)
        }
    }
    return table
  }
}
