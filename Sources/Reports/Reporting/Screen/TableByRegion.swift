import FedsimDocuments
import FedsimFindings
import FedsimResults
import FedsimScorecards
import FedsimSimKernel

/// The table by region: a row for each design and region, and a column for each kind of work.
///
/// Its first block has every row, with the percentiles from before the faults and the totals of the
/// whole run. A further block has the regions that one fault has harmed.
struct TableByRegion {
  struct Row {
    /// The index of the design.
    let design: Int
    let source: RegionFigures
    let label: String
    /// A figure and a cell for each of the table's `columns`.
    let figures: [ScoreFigure?]
    let cells: [Span]
  }

  struct Block {
    var heading: String
    let phase: RunPhase
    /// The period of a later block; nil for the first block, and if the runs have no periods.
    let period: FaultPeriod?
    var rows: [Row]
  }

  let summary: ReportSummary
  /// The title of the designs' names, and those names; empty for a single scenario.
  let names: (title: String, designs: [String])
  private(set) var columns: [RegionColumn] = []
  /// The blocks in the order of time; empty if no design has a load.
  private(set) var blocks: [Block] = []
  /// The rows of each design.
  private let sources: [[RegionFigures]]

  private var outcomes: [Outcome] { summary.outcomes }

  /// Creates the table with the columns that fit into `width` characters.
  init(_ summary: ReportSummary, width: Int) {
    self.summary = summary
    let (key, designs) = summary.outcomes.columnNames
    names = (key ?? "", designs.count > 1 ? designs : [])
    let order = summary.outcomes.flatMap(\.regions).distinct
    sources = zip(summary.outcomes, summary.table.cards).map {
      RegionFigures.all(of: $0, $1, regions: order)
    }
    guard !sources.joined().isEmpty else { return }
    let labels = sources.joined().map { label(of: $0, in: nil) }
    columns = RegionColumn.all(of: outcomes, in: width - labelWidth(labels))
    let totals = columns.filter(\.isTotal).map(\.heading).joined(separator: " and ")
    let later = laterBlocks
    let heading = later.isEmpty ? "" : "\(words(for: nil).before), with the whole run's \(totals)"
    blocks =
      [Block(heading: heading, phase: .normal, period: nil, rows: rows(.normal, of: nil))] + later
  }

  /// The blocks of the periods, and of the times after them, in which some region is harmed.
  private var laterBlocks: [Block] {
    let known = outcomes.map(\.periods).max { $0.count < $1.count } ?? []
    // A result from before 0.8 has no periods, and pools its faults.
    let periods: [FaultPeriod?] = known.isEmpty && summary.table.isDisturbed ? [nil] : known
    return periods.flatMap { period in
      [RunPhase.fault, .after].compactMap { phase in
        let all = rows(phase, of: period, hasTotals: phase == .fault && period != nil)
        let harmed = all.filter { needsBlock($0, phase, isOnlyPeriod: periods.count == 1) }
        guard !harmed.isEmpty else { return nil }
        // The first block tells of a region that is down, but this one would mislead without it.
        let down = all.filter { row in
          row.cells.last?.style == .harm || row.figures.contains { $0?.isUnanswered == true }
        }
        let places = (harmed + down).map(\.source)
        let shown = all.filter { row in
          places.contains { ($0.region, $0.cluster) == (row.source.region, row.source.cluster) }
        }
        return Block(heading: heading(of: phase, period), phase: phase, period: period, rows: shown)
      }
    }
  }

  /// Returns whether `row` shows a harm that the first block does not, or requests that were not
  /// sent before the faults. After a fault, only a median counts.
  private func needsBlock(_ row: Row, _ phase: RunPhase, isOnlyPeriod: Bool) -> Bool {
    columns.indices.contains { index in
      let column = columns[index]
      guard let figure = row.figures[index] else { return false }
      if column.isTotal {
        // The totals of the only period are in the first block.
        let awaitsDownCluster = figure.excused >= 1_000_000_000
        return !isOnlyPeriod && (row.cells[index].style == .harm || awaitsDownCluster)
      }
      guard
        column.quantity?.isRequest == true || phase == .fault && !isOnlyPeriod
          || !isLongestDelayHarm(column),
        phase == .fault || column.statistic == .p50
      else { return false }
      let isNew = row.source.figure(column, .normal, of: nil) == nil
      return isNew || row.cells[index].style == .harm && !figure.isUnanswered
    }
  }

  /// Returns whether the longest delay already tells of the slow changes in `column`.
  private func isLongestDelayHarm(_ column: RegionColumn) -> Bool {
    summary.table.harms.contains(column.quantity == .lag ? .lagLongest : .watchLongest)
  }

  private func words(for period: FaultPeriod?) -> PeriodWords {
    let disturbed = outcomes.filter(\.isDisturbed)
    return PeriodWords(disturbed.max { $0.periods.count < $1.periods.count } ?? outcomes[0], period)
  }

  private func heading(of phase: RunPhase, _ period: FaultPeriod?) -> String {
    let words = words(for: period)
    guard phase == .fault else { return words.after }
    let shared = outcomes.common { PeriodWords($0, period).event }
    return shared ?? (words.isOneOfSeveral ? words.occasion : words.during)
  }

  private func rows(_ phase: RunPhase, of period: FaultPeriod?, hasTotals: Bool = true) -> [Row] {
    sources.enumerated().flatMap { design, all in
      all.map { source in
        let figures = columns.map { column in
          hasTotals || !column.isTotal ? source.figure(column, phase, of: period) : nil
        }
        let cells = zip(columns, figures).map { column, figure -> Span in
          guard hasTotals || !column.isTotal else { return Span("") }
          guard let figure else { return emptyCell(of: column, design: design) }
          let isHarm =
            column.isTotal
            ? source.isHarm(total: figure)
            : figure.isUnanswered || source.isSlowed(in: column, phase, of: period)
          return Span(text(of: figure, in: column), isHarm ? .harm : .plain)
        }
        let label = label(of: source, in: period, marksLoss: phase != .after)
        return Row(design: design, source: source, label: label, figures: figures, cells: cells)
      }
    }
  }

  private func text(of figure: ScoreFigure, in column: RegionColumn) -> String {
    guard !column.isTotal else { return ScoreRow.apiDowntime.textWithRange(of: figure) }
    if figure.value == 0 { return "at once" }
    return ScoreRow.writeMedian.texts(ofFigures: [figure], as: .compactCell)[0]
  }

  private func emptyCell(of column: RegionColumn, design: Int) -> Span {
    column.quantity == .lag && outcomes[design].sharesNothing ? Span("never") : Span("-", .faint)
  }

  private func label(of source: RegionFigures, in period: FaultPeriod?, marksLoss: Bool = true)
    -> String
  {
    let region = String(source.region.trimmingPrefix(summary.table.provider))
    let cluster = source.cluster.map { "\(outcomes[0].withoutProvider($0)) from " } ?? ""
    return cluster + region + (marksLoss && source.isLost(in: period) ? " (lost)" : "")
  }

  /// Returns whether a cell shows the harm of `figure`, which is that of `design` in `row`.
  func shows(_ figure: ScoreFigure, in row: ScoreRow, of design: Int) -> Bool {
    guard !sources[design].isEmpty else { return false }
    if ScoreRow.downtimes.contains(row) {
      return outcomes[design].runs[0].sourcesOfRegionDowntime.contains { $0 == figure.metric }
    }
    if row == .lagLongest { return columns.contains { $0.statistic == .max } }
    // A screen can leave out a later block, but not a harm that has not ended.
    let certain = figure.isUnrecovered ? Array(blocks.prefix(1)) : blocks
    let own = certain.flatMap(\.rows).filter { $0.design == design }.flatMap(\.figures)
    return own.compactMap(\.self).contains { cell in
      (cell.metric, cell.statistic, cell.phase) == (figure.metric, figure.statistic, figure.phase)
        && cell.belongs(to: figure.period) && figure.filter.matches(cell.place)
        && !row.isClearlyWorse(figure.bound, than: cell.bound)
    }
  }
}
