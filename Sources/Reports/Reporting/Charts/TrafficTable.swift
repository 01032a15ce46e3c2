import FedsimDocuments
import FedsimFindings
import FedsimResults
import FedsimSimKernel

/// The bytes and messages between regions by purpose, extrapolated to one day, and their cost.
struct TrafficTable {
  let outcomes: [Outcome]
  /// The price of a gigabyte in millionths of a dollar; nil if the table has no cost.
  let price: Int64?
  let frame: ReportFrame

  func lines() -> [Line] {
    table.map {
      frame.titleLines("Cross-region traffic per day at this load") + $0.lines(in: frame.width)
    } ?? []
  }

  /// A row for each purpose and one for the total; nil if there is no traffic between regions.
  var table: ReportTable? {
    let records = outcomes.flatMap(\.runs).flatMap { $0.records.filter { $0.metric == .wanBytes } }
    let kinds = records.compactMap { $0.labels[.kind] }.distinct
    guard !kinds.isEmpty else { return nil }
    let groups = kinds.map { [$0] } + [kinds]
    var table = ReportTable(
      "purpose", labels: kinds + ["total"] + (price == nil ? [] : ["cost per month"]))
    for (index, outcome) in outcomes.enumerated() {
      let bytes = groups.map { dailyTotal(.wanBytes, of: $0, in: outcome) }
      let cost =
        price.map { [Self.cost(ofBytes: Int128(bytes[kinds.count]) * 30, price: $0)] } ?? []
      var column = ReportTable.Column(title: "bytes", preferred: 12)
      if outcomes.count > 1 {
        (column.title, column.style) = ("\(outcomes.shortNames[index]) bytes", .series(index))
      }
      table.add(column, bytes.map { $0 == 0 ? "-" : Quantity.bytes.text($0) } + cost)
      // There is no room for the messages of more than two scenarios.
      guard outcomes.count < 3 else { continue }
      let messages = groups.map { dailyTotal(.wanMessages, of: $0, in: outcome) }
      let texts = messages.map { $0 == 0 ? "-" : Quantity.count.text($0) } + cost.map { _ in "" }
      table.add(.number("messages", preferred: 9), texts)
    }
    return table
  }

  /// Returns the sum of `metric` for the purposes `kinds`, per day of measured time.
  private func dailyTotal(_ metric: Metric, of kinds: [String], in outcome: Outcome) -> Int64 {
    let time = outcome.runs.reduce(Int128(0)) {
      $0 + Int128(max(1, $1.endTime - outcome.measurementStart(of: $1)))
    }
    let sum = outcome.wholeRunRecords(metric).filter {
      $0.labels[.kind].map(kinds.contains) == true
    }
    .reduce(Int128(0)) { $0 + Int128($1.scalar) }
    return time == 0 ? 0 : Int64(clamping: sum * 86_400_000_000_000 / time)
  }

  /// Returns the cost of `bytes`, such as "$1.50". `price` is in millionths of a dollar per GB.
  static func cost(ofBytes bytes: Int128, price: Int64) -> String {
    let cents = Int128(Int64(clamping: bytes)) * Int128(price) / 10_000_000_000_000
    return "$\(cents / 100).\(cents % 100 < 10 ? "0" : "")\(cents % 100)"
  }
}
