import Results
import Statistics
import Text

/// The outcomes side by side: what a normal day is like, what an outage costs, and the price.
struct CompareTable {
  let facts: [ServiceFacts]
  let frame: Frame
  let decision: Decision?

  init(_ outcomes: [Outcome], _ frame: Frame) {
    facts = outcomes.map { ServiceFacts(outcome: $0) }
    self.frame = frame
    decision = Decision(outcomes)
  }

  func lines() -> [Line] {
    if frame.isNarrow { return narrowLines() }
    guard !table.rows.isEmpty else { return [] }
    return table.lines(in: frame.width) + (caption?.wrapped(to: frame.width).map { Line($0) } ?? [])
  }

  /// Says which part of the run the latencies are from, if there are faults.
  var caption: String? {
    facts.contains(where: \.isBeforeFaults)
      ? "Latencies are from before the fault unless stated otherwise." : nil
  }

  var table: Table {
    if facts.count > 2, decision == nil { return lineEach }
    var table = Table(columns: [.init(title: "", alignment: .left, preferred: 26)])
    let isTight = facts.count > 3 && !frame.isWide
    let names = names(
      in: isTight ? (frame.width - 24) / 4 - 2 : (frame.width - 26) / max(1, facts.count) - 4)
    for index in facts.indices {
      table.columns.append(
        .init(
          title: isTight ? letter(index) : "\(letter(index)) \(names[index])", gap: 2,
          style: .series(index)))
    }
    table.fills = false
    if isTight { table.rows.append([.init("")] + names.map { .init($0) }) }
    for row in rows() where row.cells.contains(where: { $0 != nil }) {
      table.rows.append([.init(row.title)] + row.cells.map { .init($0 ?? "-") })
    }
    return table
  }

  /// More than two have a line each.
  private var lineEach: Table {
    let names = names(in: 22)
    var table = Table(columns: [.init(title: "", alignment: .left, preferred: 24)])
    let rows = rows().filter { row in row.cells.contains { $0 != nil } && row.head != nil }
    table.columns += rows.enumerated().map { index, row in
      .init(title: row.head ?? "", gap: 2, priority: index < 2 ? 0 : index)
    }
    table.fills = false
    table.rows = facts.indices.map { index in
      [Table.Cell("\(letter(index)) \(names[index])", .series(index))]
        + rows.map { .init($0.cells[index] ?? "-") }
    }
    return table
  }

  /// A line each number, where columns have no room.
  private func narrowLines() -> [Line] {
    rows().filter { row in row.cells.contains { $0 != nil } }.flatMap { row in
      [Line(row.title)]
        + row.cells.enumerated().filter { $1 != "" }.map { index, cell in
          var line = Line()
          line.append("  \(letter(index)) ", .series(index))
          line.append(cell ?? "-")
          return line
        }
    }
  }

  private func names(in room: Int) -> [String] {
    let names = facts.map(\.outcome.name)
    return frame.cutsNames ? names.cutApart(to: room) : names
  }

  struct Row {
    var title: String
    /// Over a column, where outcomes have a line each; nil where it has none.
    var head: String?
    var cells: [String?]
  }

  func rows() -> [Row] {
    guard let decision else { return usualRows() }
    let rest = usualRows().filter { row in row.cells.contains { $0 != "not measured" } }
    return decision.rows + [Row(title: "Whole run", cells: facts.map { _ in "" })]
      + rest.map { Row(title: " " + $0.title, cells: $0.cells) }
  }

  private func usualRows() -> [Row] {
    let kinds = ServiceKind.allCases.filter { kind in
      facts.contains { $0.outcome.hasData(kind.metric) }
    }.prefix(3)
    var rows = kinds.enumerated().flatMap { index, kind in
      [
        Row(
          title: "\(kind.noun), median", head: index < 2 ? "median \(kind.noun)" : nil,
          cells: facts.map { $0.range(of: kind).map(PlainNumber.span) }),
        Row(
          title: "\(kind.noun), p99",
          cells: facts.map { $0.range(of: kind, \.p99).map(PlainNumber.span) }),
      ].prefix(index == 0 ? 2 : 1)
    }
    if decision == nil, facts.contains(where: \.hasFaults), let kind = kinds.first {
      rows.append(Row(title: "median during the fault", cells: facts.map { duringFault(kind, $0) }))
    }
    rows.append(Row(title: "downtime", head: "downtime", cells: facts.map(gap)))
    rows.append(Row(title: "failed requests", head: "failed", cells: facts.map(failures)))
    let overloads = facts.map { Overload(ofRequestsIn: $0.outcome) }
    rows.append(
      Row(
        title: "overload, answered/s", head: "overload",
        cells: overloads.map {
          $0.map { "\(Overload.rate($0.achieved)) of \(Overload.rate($0.offered))" }
        }))
    let isOfOthers = facts.contains { Staleness($0.outcome)?.isOfOthers == true }
    let stale = isOfOthers ? "stale remote reads" : "stale reads"
    rows.append(Row(title: stale, head: stale, cells: facts.map(staleness)))
    rows.append(
      Row(
        title: "replication lag, median",
        cells: facts.map { ReplicationFacts($0.outcome)?.medianText }))
    let traffic = Measure.traffic
    rows.append(
      Row(
        title: "cross-region traffic",
        cells: facts.map { facts in
          traffic.values(of: facts.outcome).interval.map { traffic.quantity.text($0.median) }
        }))
    if let price = frame.options.pricePerGigabyte {
      rows.append(
        Row(
          title: "traffic cost per month", head: "cost per month",
          cells: facts.map { cost($0.outcome, price) }))
    }
    return rows
  }

  private func gap(_ service: ServiceFacts) -> String? {
    if service.users.isEmpty { return nil }
    let gaps = service.gaps
    guard let worst = gaps.first else { return "none" }
    var time = worst.text
    if worst.missing == .writes { time += " (writes)" }
    if worst.missing == .reads { time += " (reads)" }
    if facts.count > 2 || decision != nil { return time }
    if service.everybodyWaited { return "all regions, \(time)" }
    return gaps.count == 1
      ? "\(service.plain(worst.users.name)), \(time)" : "\(gaps.count) regions, up to \(time)"
  }

  func failures(_ facts: ServiceFacts) -> String? {
    let offered = facts.count(.operationsOffered)
    guard offered > 0 else { return nil }
    let failed = facts.count(.operationsFailed)
    return failed == 0
      ? "none" : PlainNumber.share(Int64(Int128(failed) * 1_000_000 / Int128(offered)))
  }

  private func staleness(_ facts: ServiceFacts) -> String? {
    guard let found = Staleness(facts.outcome) else {
      return facts.outcome.hasFederation ? "not measured" : nil
    }
    if found.share == 0 {
      return facts.outcome.hasFederation ? "none in \(found.reads.grouped)" : "none"
    }
    return PlainNumber.share(found.share)
      + (self.facts.count > 2 ? "" : ", by \(PlainNumber.duration(found.age))")
  }

  private func duringFault(_ kind: ServiceKind, _ facts: ServiceFacts) -> String? {
    if facts.mostFailDuringFaults { return "most fail" }
    let medians = facts.users.compactMap { facts.latency(kind, .fault, of: $0)?.median }
    return medians.min().flatMap { low in medians.max().map { PlainNumber.span(low...$0) } }
  }

  private func cost(_ outcome: Outcome, _ price: Int64) -> String? {
    guard let bytes = Measure.traffic.values(of: outcome).interval?.median else { return nil }
    return "$" + TrafficTable.dollars(bytes: Int64(clamping: Int128(bytes) * 2_592_000), price)
  }
}
