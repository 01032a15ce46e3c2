import FedsimDocuments
import FedsimResults
import FedsimText

/// The latency of one kind of operation by component, with a column for each client region or
/// scenario. The rounded numbers add up to the total, and all bars have the same scale.
struct LatencyComponentTable {
  struct Column {
    var title: String
    var style: Style = .plain
    /// The time of each component in nanoseconds, indexed by `LatencyPart`.
    var parts: [Int64]
    /// The lowest latency that round trips and fsync allow, shown below the total; nil for none.
    var lowerBound: Attribution.Floor?
  }

  let columns: [Column]
  let frame: ReportFrame
  /// Whether the path is one-way, as a watch event's is, and not a round trip.
  var isOneWay: Bool = false

  /// The components that any column has.
  private var components: [LatencyPart] {
    LatencyPart.allCases.filter { part in columns.contains { $0.parts[part.rawValue] > 0 } }
  }

  /// The components of the lower bound that any column has.
  private var boundRows: [(title: String, value: (Attribution.Floor) -> Int64)] {
    let rows: [(title: String, value: (Attribution.Floor) -> Int64)] = [
      (isOneWay ? "  client links" : "  client round trip", { $0.clientRoundTrip }),
      (isOneWay ? "  path via leader" : "  leader round trip", { $0.leaderRoundTrip }),
      ("  quorum round trip", { $0.quorumRoundTrip }), ("  median fsync", { $0.disk }),
    ]
    return rows.filter { row in columns.contains { $0.lowerBound.map(row.value) ?? 0 > 0 } }
  }

  /// The time unit of the table, and the number of decimals (1 to 3) that shows the smallest total
  /// with three significant digits.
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

  /// Returns the table under `caption`, with the share and a bar for each component.
  func lines(caption: String) -> [Line] {
    let (unit, decimals) = scale
    let power = (0..<decimals).reduce(Int64(1)) { power, _ in power * 10 }
    /// Returns the rounded parts, followed by their sum.
    func roundedPartsAndTotal(_ parts: [Int64]) -> [String] {
      let units = SumPreservingRounding.rounded(parts, unit: max(1, unit.size / power))
      return (units + [units.reduce(0, +)]).map {
        NumberText.fixed($0, per: power, decimals: decimals)
      }
    }
    let bars = columns.map { column -> ReportTable.BarColumn in
      let parts = components.map { column.parts[$0.rawValue] }
      let bound =
        column.lowerBound.map { bound in roundedPartsAndTotal(boundRows.map { $0.value(bound) }) }
        ?? []
      let shares = SumPreservingRounding.percentages(parts).map { "\($0)%" }
      let values = roundedPartsAndTotal(parts) + bound.suffix(1) + bound.dropLast()
      let texts = values.indices.map { row in
        values[row].paddedLeft(to: values.width)
          + (shares.dropFirst(row).first ?? "").paddedLeft(to: 5)
      }
      return (column.title, column.style, texts, parts)
    }
    let below = boundRows.isEmpty ? [] : ["lower bound"] + boundRows.map(\.title)
    let table = ReportTable(parts: components.map(\.title), belowTotal: below, bars, frame)
    return frame.titleLines("\(caption) (\(unit.name))") + table.lines(in: frame.options.width)
  }
}

extension ReportTable {
  /// A column with a text for each row, and a value for the bar of each part.
  typealias BarColumn = (title: String, style: Style, texts: [String], values: [Int64])

  /// Creates a table with a row and a bar for each of `parts`, followed by their total and the rows
  /// `belowTotal`. All bars have the same scale.
  init(parts: [String], belowTotal: [String] = [], _ bars: [BarColumn], _ frame: ReportFrame) {
    let labels = parts + ["total"] + belowTotal
    self.init(labels: labels)
    totalRow = parts.count
    let longest = max(1, bars.flatMap(\.values).max() ?? 1)
    let used = labels.width + bars.reduce(0) { $0 + $1.texts.width + 3 }
    let width = frame.draws ? min(30, max(5, (frame.options.width - used) / max(1, bars.count))) : 0
    for (title, style, texts, values) in bars {
      let cells = labels.indices.map { row in
        let share = Double(values.dropFirst(row).first ?? 0) / Double(longest)
        let bar = frame.charset.horizontalBar(share, of: width)
        return Span("\(texts.dropFirst(row).first ?? "") \(bar)", style)
      }
      add(Column(title: title, alignment: .left, gap: 2, style: style), cells: cells)
    }
  }
}
