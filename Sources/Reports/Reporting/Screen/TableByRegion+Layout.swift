import FedsimDocuments
import FedsimFindings
import FedsimResults
import FedsimScorecards
import FedsimText

// The table by region as text, for a terminal and for the other formats.
extension TableByRegion {
  /// The most rows of the first block, also in a low terminal, and those of a further block.
  static let usualRows: Int = 12
  static let fewestRows: Int = 6
  private static let rowsOfLaterBlock: Int = 8

  private var nameWidth: Int {
    names.designs.isEmpty ? 0 : (names.designs + [names.title]).width + 2
  }

  /// Returns the width of the designs' names and of the `labels` beside them.
  func labelWidth(_ labels: [String]) -> Int { nameWidth + labels.width }

  /// Returns the table and its notes. The first block has about `rowLimit` rows, and nil shows
  /// every row. Of the other blocks, it has those at the indexes `later`, or else all.
  func blocks(in frame: ReportFrame, rowLimit: Int? = usualRows, later: [Int]? = nil)
    -> [ReportBlock]
  {
    guard !blocks.isEmpty else { return [] }
    var shown = ([0] + (later?.sorted() ?? Array(blocks.indices.dropFirst()))).map { index in
      let limit = rowLimit.map { index == 0 ? $0 : Self.rowsOfLaterBlock } ?? .max
      var block = blocks[index]
      block.heading = block.heading.capitalizedFirst
      if block.rows.count > limit {
        block.rows = extremes(of: block.rows, limit, keepsBest: index == 0)
      }
      return block
    }
    if shown.count == 1 { shown[0].heading = "" }
    let omitted = blocks.flatMap(\.rows).count - shown.flatMap(\.rows).count
    let lines = frame.format == .terminal ? lines(of: shown, in: frame.width) : nil
    let notes = [notes(on: shown, omitted: omitted), clientPolicy]
    return [lines.map(ReportBlock.lines) ?? .table(table(of: shown))]
      + ReportBlock.paragraphs(notes)
  }

  /// Returns each design's share of `limit` rows: its worst ones, and if wanted its best.
  private func extremes(of rows: [Row], _ limit: Int, keepsBest: Bool) -> [Row] {
    func badness(_ row: Row) -> [Int64] {
      // The downtime counts first, and then the other columns from the left.
      let values = row.figures.map { $0.map { $0.bound ?? .max } ?? 0 }
      return values.suffix(1) + values.dropLast()
    }
    let share = max(2, limit / summary.outcomes.count)
    return summary.outcomes.indices.flatMap { design in
      let own = rows.filter { $0.design == design }
      let ranked = own.indices.sorted {
        badness(own[$1]).lexicographicallyPrecedes(badness(own[$0]))
      }
      let kept = keepsBest ? ranked.prefix(share - 1) + ranked.suffix(1) : ranked.prefix(share)
      return own.indices.filter(kept.contains).map { own[$0] }
    }
  }

  /// Returns the table for Markdown, a web page or a terminal that is too narrow for its own form.
  private func table(of shown: [Block]) -> ReportTable {
    var table = ReportTable(names.designs.isEmpty ? "region" : "design and region")
    table.columns += columns.map { .number($0.heading, gap: 2) }
    table.hasRule = false
    for block in shown {
      if !block.heading.isEmpty {
        table.rows.append([Span(block.heading, .title)] + columns.map { _ in Span("") })
      }
      table.rows += block.rows.map { row in
        let prefix = names.title.isEmpty ? "" : "\(names.title)="
        let design = names.designs.isEmpty ? "" : "\(prefix)\(names.designs[row.design]): "
        return [Span(design + row.label)] + row.cells
      }
    }
    return table
  }

  /// Returns the lines for a terminal; nil if the cells do not fit into `width` characters.
  private func lines(of shown: [Block], in width: Int) -> [Line]? {
    let indent = shown.count > 1 && names.designs.isEmpty ? "  " : ""
    let rows = shown.flatMap(\.rows)
    let left = labelWidth(rows.map(\.label)) + indent.count
    let grids = [false, true].lazy.compactMap {
      CellGrid(rows, under: columns, in: width - left, isNarrowed: $0)
    }
    guard let grid = grids.first else { return nil }
    func line(_ start: [Span], _ cells: [Span]) -> Line {
      Line(start + [Span(String(repeating: " ", count: left - Line(start).columns))] + cells)
    }
    let upper = columns.map { $0.statistic == .value ? "" : $0.name }
    let lower = columns.map { $0.statistic == .value ? $0.name : $0.statistic.rawValue }
    var lines = [line([], grid.headings(upper)), line([Span(names.title)], grid.headings(lower))]
    for block in shown {
      lines += block.heading.wrapped(to: width).filter { !$0.isEmpty }.map { Line($0, .title) }
      for (index, row) in block.rows.enumerated() {
        let isFirst = index == 0 || block.rows[index - 1].design != row.design
        let name = isFirst && !names.designs.isEmpty ? names.designs[row.design] : ""
        let design = Span(name.paddedRight(to: nameWidth), .series(row.design))
        lines.append(line([design, Span(indent + row.label)], grid.cells(of: row)))
      }
    }
    return lines
  }

  /// Returns the sentences that say what the cells of the `shown` blocks cover.
  private func notes(on shown: [Block], omitted: Int) -> String {
    let (outcomes, rows) = (summary.outcomes, shown.flatMap(\.rows))
    var notes: [String] = []
    if shown.count == 1, outcomes.areMeasuredAlike,
      let disturbed = outcomes.first(where: \.isDisturbed)
    {
      notes.append("Percentiles are from \(PeriodWords(disturbed).before).")
    }
    let totals = rows.flatMap { zip(columns, $0.figures).filter(\.0.isTotal).compactMap(\.1) }
    if totals.contains(where: { ScoreRow.apiDowntime.range(of: $0) != nil }) {
      notes.append("A range is that of the \(outcomes[0].runs.count) seeds.")
    }
    if outcomes.count == 1, let gap = outcomes[0].briefGap {
      notes.append("The longest gap, \(PlainNumber.duration(gap)), is too short to be downtime.")
    }
    if columns.contains(where: { $0.metric == .apiWrite }) {
      let usesSeveral = outcomes.contains {
        $0.runs[0].records(of: .apiDowntime).count > $0.regionsWithClients.count
      }
      let read = columns.contains { $0.metric == .apiRead } ? " and get" : ""
      let cluster = usesSeveral ? " at its slowest working cluster" : ""
      let hasUsers = columns.contains { $0.quantity == .call }
      let downtime = hasUsers ? ", and downtime is that of calls" : ""
      notes.append("API latency is that of kubectl's patch\(read)\(cluster)\(downtime).")
    }
    if summary.headline.omitsLostClients, rows.contains(where: { $0.source.isLost(in: nil) }) {
      notes.append("Clients in a lost region decide no winner.")
    }
    if shown.count > 1, columns.contains(where: { $0.quantity == .lag && !$0.isTotal }) {
      notes.append("Sync p50 pools all sources.")
    }
    let dropped = RegionColumn.all(of: outcomes).filter { !columns.contains($0) }
    if !dropped.isEmpty { notes.append("A wider terminal has \(dropped.map(\.heading).listed).") }
    if omitted > 0 { notes.append("--chart answer has \(counted(omitted, "more row")).") }
    return notes.joined(separator: " ")
  }

  /// The sentence on how etcd's clients choose a member; empty unless a fault harms them.
  private var clientPolicy: String {
    let harmed = zip(summary.outcomes, summary.table.cards).map { outcome, card in
      outcome.isDisturbed && !outcome.hasData(.nodesTotal) && card.harmsClientsOfEtcd
        && outcome.clusters.contains { $0.members.count > 1 }
    }
    guard harmed.contains(true) else { return "" }
    let policies = summary.outcomes.map { $0.clients.isEmpty ? nil : $0.clients }
    guard let first = policies.compactMap(\.self).first else {
      return "Each load chooses etcd's members by its own `load.members` or `load.member`."
    }
    let groups = policies.grouped(by: summary.outcomes.shortNames)
    let clauses = groups.count == 1 ? [first] : groups.map { "in \($1.listed), \($0)" }
    return "\(clauses.joined(separator: "; ").capitalizedFirst) (`load.members`)."
  }
}

extension Scorecard {
  /// Whether requests to etcd fail or slow down, or their leases are lost.
  fileprivate var harmsClientsOfEtcd: Bool {
    harms.contains { row in
      guard let quantity = row.measured?.quantity else {
        return ([.apiDowntime, .leasesLost] + ScoreRow.sharesOfFailedRequests).contains(row)
      }
      return row.isOfDisturbedPeriod && quantity.isRequest && ![.call, .lookup].contains(quantity)
    }
  }
}
