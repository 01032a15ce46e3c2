import Results
import Statistics
import Text

/// The outcomes side by side: what a normal day is like, what an outage costs, and the price.
struct CompareTable {
  let facts: [ServiceFacts]
  let frame: Frame
  let decision: Decision?

  /// Whether to leave out the rows that matter least.
  private let isBrief: Bool

  init(_ outcomes: [Outcome], _ frame: Frame, isBrief: Bool = false) {
    facts = outcomes.map { ServiceFacts(outcome: $0) }
    (self.frame, self.isBrief, decision) = (frame, isBrief, Decision(outcomes))
  }

  func lines() -> [Line] {
    table.rows.isEmpty ? [] : table.lines(in: frame.options.width)
  }

  /// Says which part of the run the latencies are from, if there are faults.
  var caption: String? {
    facts.contains(where: \.isBeforeFaults)
      ? "Latencies are from before the fault unless stated otherwise." : nil
  }

  var table: ReportTable {
    var table = ReportTable(
      columns: [.init(title: "", alignment: .left, preferred: 26)], fills: false)
    table.columns += facts.enumerated().map {
      .init(title: "\(letter($0)) \($1.outcome.name)", gap: 2, style: .series($0))
    }
    table.rows = rows().filter { row in
      row.cells.contains { $0 != nil } && (row.isEssential || !isBrief)
    }.map { row in [.init(row.title)] + row.cells.map { .init($0 ?? "-") } }
    return table
  }

  struct Row {
    var title: String
    /// Whether the short form of the table has it too.
    var isEssential: Bool = false
    var cells: [String?]
  }

  func rows() -> [Row] {
    guard let decision else { return usualRows() }
    let rest = usualRows().filter { row in row.cells.contains { $0 != "not measured" } }
    // The short form has room for the effects of the faults, or for the rest, but not for both.
    let effects = isBrief && decision.sentences.isEmpty ? [] : decision.rows
    guard !effects.isEmpty else { return rest }
    return effects + [Row(title: "Overall", cells: facts.map { _ in "" })]
      + rest.map { Row(title: " " + $0.title, cells: $0.cells) }
  }

  private func usualRows() -> [Row] {
    let kinds = ServiceKind.allCases.filter { kind in
      facts.contains { $0.outcome.hasData(kind.metric) }
    }.prefix(3)
    let phase = caption == nil ? "" : " (no fault)"
    var rows = kinds.enumerated().flatMap { index, kind in
      [
        Row(
          title: "\(kind.noun), median\(phase)", isEssential: index < 2,
          cells: facts.map { $0.range(of: kind).map(PlainNumber.span) }),
        Row(
          title: "\(kind.noun), p99\(phase)",
          cells: facts.map { $0.range(of: kind, \.p99).map(PlainNumber.span) }),
      ].prefix(index == 0 ? 2 : 1)
    }
    if decision == nil, facts.contains(where: \.hasFaults), let kind = kinds.first {
      rows.append(
        Row(
          title: "\(kind.noun), median (in fault)", isEssential: true,
          cells: facts.map { duringFault(kind, $0) }))
    }
    rows.append(Row(title: "downtime", isEssential: true, cells: facts.map(gap)))
    rows.append(Row(title: "failed requests", isEssential: true, cells: facts.map(failures)))
    let overloads = facts.map { Overload(ofRequestsIn: $0.outcome) }
    rows.append(
      Row(
        title: "answered of offered, per s", isEssential: true,
        cells: overloads.map {
          $0.map { "\(Overload.rate($0.achieved)) of \(Overload.rate($0.offered))" }
        }))
    let isOfOthers = facts.contains { StaleReadSummary($0.outcome)?.isOfOthers == true }
    let stale = isOfOthers ? "stale remote reads" : "stale reads"
    rows.append(Row(title: stale, isEssential: true, cells: facts.map(staleness)))
    rows.append(
      Row(
        title: "replication lag, median", isEssential: true,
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
          title: "traffic cost per month", isEssential: true,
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
    if service.everybodyWaited { return "\(time) everywhere" }
    return gaps.count == 1
      ? "\(time) in \(service.plain(worst.users.name))" : "up to \(time) in \(gaps.count) regions"
  }

  func failures(_ facts: ServiceFacts) -> String? {
    let offered = facts.count(.operationsOffered)
    guard offered > 0 else { return nil }
    let failed = facts.count(.operationsFailed)
    return failed == 0
      ? "none" : PlainNumber.share(Int64(Int128(failed) * 1_000_000 / Int128(offered)))
  }

  private func staleness(_ facts: ServiceFacts) -> String? {
    guard let found = StaleReadSummary(facts.outcome) else {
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
