import FedsimJSON
import FedsimResults
import FedsimScorecards
import FedsimText

/// The tables of a first screen.
struct ScreenTable {
  /// The table that a row belongs to.
  enum Layout {
    /// It has a cell for each of the `times` or `columns`, or one for the whole scenario.
    case byPeriod, byColumn, whole
  }

  struct Row {
    var label: String
    let cells: [Span]
    let layout: Layout
    var metric: Metric?
    /// The row of the scorecard in whose place it stands; nil for one that comes first.
    var source: ScoreRow?
    /// The time under whose heading a comparison has it; nil for a row of the whole run.
    var time: ScreenTime?
  }

  /// The most rows for the regions or services of one row of the scorecard.
  static let placeLimit: Int = 3

  /// The designs, or the parts of a single scenario, which may have none.
  let columns: [ScreenColumn]
  var designs: [ScreenColumn]
  var table: ScorecardTable
  /// The time before the faults, and those in and after each period.
  let times: [ScreenTime]
  /// The period to which the scorecards are limited.
  var focus: FaultPeriod?
  private let title: String
  /// The rows, the most important first. A screen always has the first `essentialCount`.
  private(set) var rows: [Row] = []
  private(set) var essentialCount: Int = 0
  /// The number of further rows that are worth a longer screen.
  private(set) var notableCount: Int = 0

  /// The table shows the figures of which `findings` speak.
  init(_ summary: ReportSummary, findings: [VerdictLine]) {
    let table = summary.table
    self.table = table
    designs = table.cards.indices.map {
      ScreenColumn(name: table.names[$0].text, outcome: summary.outcomes[$0], card: table.cards[$0])
    }
    (title, columns) =
      designs.count > 1
      ? ScreenColumn.titled(designs) : ScreenColumn.parts(of: designs[0].outcome, designs[0].card)
    times = ScreenTime.all(of: summary.outcomes)
    let choice = ScreenRowChoice(
      table, featured: findings.compactMap(\.row), hasOwnSteps: hasOwnSteps)
    func rows(of chosen: [ScoreRow]) -> [Row] {
      chosen.flatMap { row in
        self.rows(of: row, featuring: findings.filter { $0.row == row }.compactMap(\.place))
      }
    }
    let essential = rows(of: choice.essential) + ownRows
    let notable = rows(of: choice.notable) + choice.essential.flatMap(rowsOfOtherChanges)
    let lesser = rows(of: choice.lesser)
    add(essential)
    essentialCount = self.rows.count
    add(notable)
    let harms = table.harms
    notableCount = self.rows[essentialCount...].count {
      designs.count == 1 || $0.source.map(harms.contains) == true
    }
    add(lesser)
  }

  /// Adds those of `more` that are new. A row by period stands for several rows of the scorecard.
  private mutating func add(_ more: [Row]) {
    for row in more where !rows.contains(where: { $0.label == row.label && $0.time == row.time }) {
      rows.append(row)
    }
  }

  /// Whether a scenario has other steps than the built-in rollout and requests for named objects.
  var hasOwnSteps: Bool {
    designs.contains { design in
      let steps = design.outcome.parsedDocument?["steps"]?.elements ?? []
      return steps.contains { $0["do"]?.string.flatMap(ObjectAction.init) == nil }
    }
  }

  /// Returns the distribution of the latency of `row` in each column that has a share of it.
  func latencyStrips(of row: ScoreRow) -> LatencyStrips {
    let isDivided = columns.first?.divides(table.cards[0][row]?.metric) == true
    return LatencyStrips(row: row, columns: isDivided ? columns : designs)
  }

  /// Returns the tables with the `chosen` rows. The rows of a whole scenario share a table with the
  /// `expectations`.
  func blocks(of chosen: [Row], expectations: [ExpectationTable.Row]) -> [ReportBlock] {
    let ordered = ([nil] + ScoreRow.allCases).flatMap { source in
      chosen.filter { $0.source == source }
    }
    var tables = [
      periodTable(ordered.filter { $0.layout == .byPeriod }),
      columnTable(ordered.filter { $0.layout == .byColumn }),
      wholeTable(ordered.filter { $0.layout == .whole }, expectations),
    ]
    for index in tables.indices { tables[index].hasRule = false }
    return tables.filter { !$0.rows.isEmpty }.map { .table($0) }
  }

  private func columnTable(_ rows: [Row]) -> ReportTable {
    var table = ReportTable(title)
    table.columns += columns.enumerated().map { .init(title: $1.name, gap: 2, style: .series($0)) }
    table.rows = underHeadings(rows)
    return table
  }

  /// Returns the table of the whole scenario. An expectation of a figure that has a row joins it.
  private func wholeTable(_ rows: [Row], _ expectations: [ExpectationTable.Row]) -> ReportTable {
    var table = ReportTable()
    table.add(.number("measured", gap: 2))
    if !expectations.isEmpty { table.columns += [.text("expected", gap: 3), .text("", gap: 2)] }
    let blanks = table.columns.dropFirst(2).map { _ in Span("") }
    var expectations = expectations
    for row in rows {
      let pooled = row.metric == .kindDowntime ? .unserved : row.metric
      let same = expectations.firstIndex {
        $0.label == row.label
          || [row.metric, pooled].contains($0.wholeRunMetric) && $0.actual == row.cells[0].text
      }
      guard let same, row.metric != nil else {
        table.rows.append([Span(row.label)] + row.cells + blanks)
        continue
      }
      expectations[same].label = row.label
    }
    table.rows += expectations.map(\.cells)
    return table
  }
}
