import Results
import Text

/// The service by client region, a row each: latencies of a normal day, time without it, failures.
struct RunTable {
  let facts: ServiceFacts
  let frame: Frame
  /// Rows at most, the head included.
  let room: Int

  func lines() -> [Line] {
    guard let table else { return [] }
    let left = facts.users.count - table.rows.count
    return caption.wrapped(to: frame.width).map { Line($0) } + table.lines(in: frame.options.width)
      + (left > 0 ? [Line("For the other \(counted(left, "region")), add --chart answer.")] : [])
  }

  /// Says which statistics and which part of the run the latencies are.
  var caption: String {
    "Median / p99 latency\(facts.isBeforeFaults ? " before the fault" : ""):"
  }

  /// nil where nobody asks for anything.
  var table: ReportTable? {
    let kinds = Array(facts.kinds.prefix(2))
    guard !kinds.isEmpty, !facts.users.isEmpty else { return nil }
    let hasGaps = !facts.gaps.isEmpty
    // Failures are counted by region alone.
    let hasFailures =
      facts.count(.operationsFailed) > 0 && facts.users.allSatisfy { $0.cluster == nil }
    var table = ReportTable(columns: [.init(title: "clients in", alignment: .left, preferred: 20)])
    table.columns += kinds.enumerated().map { .init(title: $1.noun, gap: 2, priority: $0) }
    if hasGaps { table.columns.append(.init(title: "downtime", gap: 2)) }
    if hasFailures { table.columns.append(.init(title: "failed", preferred: 7, gap: 2)) }
    table.fills = false
    let gaps = facts.gaps
    var users = facts.users
    let fits = max(1, room - 3)
    if users.count > fits { users = Array(worstFirst(users).prefix(fits)) }
    for place in users {
      var cells = [ReportTable.Cell(facts.plain(place.name))]
      cells += kinds.map { kind in
        .init(facts.usual(kind, of: place).map { PlainNumber.pair($0.median, $0.p99) } ?? "-")
      }
      if hasGaps {
        let gap = gaps.first { $0.users == place }
        cells.append(.init(gap.map(Self.text) ?? "none"))
      }
      if hasFailures { cells.append(.init(share(of: place))) }
      table.rows.append(cells)
    }
    return table
  }

  private static func text(_ gap: ServiceFacts.Gap) -> String {
    let time = gap.text
    switch gap.missing {
    case .everything: return time
    case .writes: return "\(time) (writes)"
    case .reads: return "\(time) (reads)"
    }
  }

  /// Sorts `users`: first those that went without service, then the slowest.
  private func worstFirst(_ users: [ServiceFacts.Users]) -> [ServiceFacts.Users] {
    let gaps = Dictionary(
      facts.gaps.map { ($0.users, $0.time) }, uniquingKeysWith: { first, _ in first })
    let kind = facts.kinds.first
    let ranks = users.map { place in
      (place, gaps[place] ?? 0, kind.flatMap { facts.usual($0, of: place)?.median } ?? 0)
    }
    return ranks.enumerated().sorted { a, b in
      let (x, y) = (a.element, b.element)
      if x.1 != y.1 { return x.1 > y.1 }
      return x.2 != y.2 ? x.2 > y.2 : a.offset < b.offset
    }.map(\.element.0)
  }

  private func share(of place: ServiceFacts.Users) -> String {
    let offered = facts.count(.operationsOffered, of: place)
    guard offered > 0 else { return "-" }
    let failed = facts.count(.operationsFailed, of: place)
    return failed == 0 ? "none" : PlainNumber.share(failed * 1_000_000 / offered)
  }
}
