import Results
import Statistics
import Text

/// Shaded tables of the round trips between regions, and of write latency by client region.
struct HeatmapChart {
  let outcomes: [Outcome]
  let frame: Frame

  /// The duration at which each darker shade begins, in nanoseconds.
  static let breaks: [Int64] = [5_000_000, 20_000_000, 100_000_000]

  func blocks() -> [[Line]] {
    let distinct = outcomes.indices.filter { index in
      !outcomes[index].roundTrips.isEmpty
        && !outcomes[..<index].contains { $0.roundTrips == outcomes[index].roundTrips }
    }
    let blocks =
      distinct.map { roundTrips(outcomes[$0], isOnly: distinct.count == 1) } + [latencies()]
    let words = ["under 5 ms", "under 20 ms", "under 100 ms", "100 ms or more"]
    let legend = folded(
      words.enumerated().map { "\(frame.glyphs.shade($0)) \($1)" }, to: frame.width)
    return blocks.joined().isEmpty ? [] : [joined(blocks) + legend]
  }

  private func cell(_ value: Int64?) -> ReportTable.Cell {
    guard let value else { return .init("-") }
    let shade = frame.glyphs.shade(Self.breaks.count { value >= $0 })
    return .init("\(NumberText.fixed(value, per: 1_000_000, decimals: 1)) \(shade)")
  }

  private func roundTrips(_ outcome: Outcome, isOnly: Bool) -> [Line] {
    let prefix = PlaceNames.commonProvider(outcome.regions)
    let names = outcome.regions.map { String($0.dropFirst(prefix.count)) }
    var table = ReportTable(columns: [.init(title: "from \\ to", alignment: .left)], fills: false)
    table.columns += names.map { .init(title: $0, gap: 2) }
    table.rows = zip(names, outcome.roundTrips).map { name, row in
      [.init(name)] + names.indices.map { cell(row.dropFirst($0).first) }
    }
    return frame.title("Round trips between regions\(isOnly ? "" : " in \(outcome.name)") (ms)")
      + table.lines(in: frame.options.width)
  }

  private func latencies() -> [Line] {
    let names = Set(outcomes.flatMap { $0.labelValues(.region, of: .writeLatency) }).sorted()
    guard !names.isEmpty else { return [] }
    var table = ReportTable(columns: [.init(title: "clients in", alignment: .left)], fills: false)
    table.columns += outcomes.enumerated().map {
      outcomes.count > 1
        ? .init(title: "\(letter($0)) \($1.name)", gap: 2, style: .series($0))
        : .init(title: "p99", gap: 2)
    }
    table.rows = names.map { name in
      let filter = Labels([.init(.region, name)])
      return [.init(name)]
        + outcomes.map { cell($0.histogram(.writeLatency, filter: filter).value(of: .p99)) }
    }
    return frame.title("Write latency by client region, whole run (p99, ms)")
      + table.lines(in: frame.options.width)
  }
}
