import Results

/// Bytes and messages between regions by what they are for, as they would be in a day of such load,
/// and what that costs where a price is given.
struct TrafficTable {
  let outcomes: [Outcome]
  let frame: Frame

  static let title = "Cross-region traffic per day at this load"

  func lines() -> [Line] { table.map { frame.title(Self.title) + $0.lines(in: frame.width) } ?? [] }

  /// nil where nothing passes between regions.
  var table: ReportTable? {
    let kinds = kinds()
    guard !kinds.isEmpty else { return nil }
    var table = ReportTable(
      columns: [ReportTable.Column(title: "purpose", alignment: .left)]
        + outcomes.indices.flatMap { place in
          [
            ReportTable.Column(
              title: outcomes.count > 1 ? "\(letter(place)) bytes" : "bytes", preferred: 12,
              style: outcomes.count > 1 ? .series(place) : .plain)
          ] + (countsMessages ? [ReportTable.Column(title: "messages", preferred: 9)] : [])
        })
    table.fills = false
    for kind in kinds {
      table.rows.append(row(kind, outcomes.map { perDay($0, [kind]) }))
    }
    let totals = outcomes.map { perDay($0, kinds) }
    table.rows.append(row("total", totals))
    if let price = frame.options.pricePerGigabyte {
      table.rows.append(
        [ReportTable.Cell("cost per month")]
          + totals.flatMap { total in
            [ReportTable.Cell("$" + Self.dollars(bytes: total.bytes * 30, price))]
              + (countsMessages ? [ReportTable.Cell("")] : [])
          })
    }
    return table
  }

  /// More than two do not fit.
  private var countsMessages: Bool { outcomes.count < 3 }

  private func row(_ name: String, _ values: [(bytes: Int64, messages: Int64)]) -> [ReportTable
    .Cell]
  {
    func cell(_ value: Int64, _ quantity: Quantity) -> ReportTable.Cell {
      ReportTable.Cell(value == 0 ? "-" : quantity.scale(for: [value]).text(value))
    }
    return [ReportTable.Cell(name)]
      + values.flatMap {
        [cell($0.bytes, .bytes)] + (countsMessages ? [cell($0.messages, .count)] : [])
      }
  }

  /// Returns the kinds of traffic that someone sends, in the order in which runs list them.
  private func kinds() -> [String] {
    var found: [String] = []
    for outcome in outcomes {
      for run in outcome.runs {
        for record in run.records where record.metric == .wanBytes {
          guard let kind = kind(of: record), !found.contains(kind) else { continue }
          found.append(kind)
        }
      }
    }
    return found
  }

  private func kind(of record: MetricRecord) -> String? {
    record.labels.pairs.first { $0.name == .kind }?.value
  }

  /// The mean of all runs, and of their measured time.
  private func perDay(
    _ outcome: Outcome, _ kinds: [String]
  ) -> (bytes: Int64, messages: Int64) {
    let time = outcome.runs.reduce(Int128(0)) { sum, run in
      sum + Int128(max(1, run.endTime - (run.measuredFrom ?? outcome.warmup)))
    }
    func sum(_ metric: Metric) -> Int64 {
      var sum = Int128(0)
      for record in outcome.runs.lazy.flatMap(\.records)
      where record.metric == metric && record.window == nil {
        guard case .scalar(let value) = record.value, let kind = kind(of: record),
          kinds.contains(kind)
        else { continue }
        sum += Int128(value)
      }
      return time == 0 ? 0 : Int64(clamping: sum * 86_400_000_000_000 / time)
    }
    return (sum(.wanBytes), sum(.wanMessages))
  }

  /// `price` in millionths of a dollar for 10^9 bytes.
  static func dollars(bytes: Int64, _ price: Int64) -> String {
    let cents = Int128(bytes) * Int128(price) / 10_000_000_000_000
    return "\(cents / 100).\(cents % 100 < 10 ? "0" : "")\(cents % 100)"
  }
}
