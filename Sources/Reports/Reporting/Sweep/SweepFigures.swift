import FedsimFindings
import FedsimResults
import FedsimScorecards
import FedsimSimKernel
import FedsimText

/// Chooses the figures of a sweep: those that the user asked for, or else the rows of the scorecard
/// that move. The most important one is charted.
struct SweepFigures {
  /// The scorecard of each point.
  let cards: [Scorecard]
  /// The columns that are metrics. They come first, before those of the scorecard.
  private(set) var measures: [Measure]
  private var scoreRows: [ScoreRow] = []
  private(set) var charted: [SweepData.Figure] = []
  private let report: SweepReport
  /// How the design fails at each point; empty where it works.
  let failures: [String]

  init(_ report: SweepReport, requested: [Measure]) {
    (self.report, measures) = (report, requested)
    cards = report.points.map { Scorecard($0.outcome) }
    failures = zip(report.points, cards).map { $0.failure($1) }
    let moving = movingRows
    if requested.isEmpty, moving.isEmpty { measures = movingMeasures }
    let isOverridden = requested.count > (report.rule == nil ? 0 : 1)
    guard measures.isEmpty else {
      charted = report.designs.indices.map { SweepData.Figure(design: $0, column: 0) }
      scoreRows = isOverridden ? [] : moving.filter { !repeatsMeasure($0) }
      return
    }
    let lines = chartedRows(among: moving)
    scoreRows = (lines.map(\.row) + moving).distinct
    charted = lines.sorted { $0.design < $1.design }.compactMap { design, row in
      scoreRows.firstIndex(of: row).map { SweepData.Figure(design: design, column: $0) }
    }
  }

  /// Returns whether `row` has the same statistic of the same metric as one of the `measures`. Only
  /// their regions and periods would tell the two columns apart.
  private func repeatsMeasure(_ row: ScoreRow) -> Bool {
    cards.compactMap { $0[row] }.contains { figure in
      measures.contains { $0.metric == figure.metric && $0.statistic == figure.statistic }
    }
  }

  private func indexes(of design: Int) -> [Int] {
    report.points.indices.filter { report.points[$0].design == design }
  }

  private func table(_ indexes: [Int]) -> ScorecardTable {
    ScorecardTable(cards: indexes.map { cards[$0] }, provider: "")
  }

  private var variesDistance: Bool {
    report.designs.indices.contains { design in
      indexes(of: design).map { report.points[$0].outcome.roundTrips }.distinct.count > 1
    }
  }

  /// The rows that move in some design, the most important first. What happens where a design fails
  /// comes after what moves while it works, because the chart marks a failure anyway.
  private var movingRows: [ScoreRow] {
    let all = report.designs.indices.map(indexes)
    let working = all.map { $0.filter { failures[$0].isEmpty } }
    // The worst harm of a design that never works matters although it does not move.
    let neverWorking = zip(all, working).filter { !$0.isEmpty && $1.isEmpty }.map(\.0)
    let constantHarms = neverWorking.compactMap { table($0).harms.first }
    var rows = (rowsThatMove(within: working) + rowsThatMove(within: all) + constantHarms).distinct
    // Distance is paid for in every request and every change.
    let delays = table(Array(cards.indices)).latencies + [.lagMedian]
    if variesDistance { rows = (delays.filter(rows.contains) + rows).distinct }
    let effects = rows.filter { $0.onlyFollows(from: rows) }
    return rows.filter { !effects.contains($0) } + effects
  }

  /// Returns the rows that move within one of the `groups` of points, the largest movement first.
  private func rowsThatMove(within groups: [[Int]]) -> [ScoreRow] {
    let tables = groups.map(table)
    let moving = Scorecard.rankedRows.filter { row in tables.contains { $0.moves(row) } }
    return Scorecard.ordered(moving) { row in
      tables.filter { $0.moves(row) }.map { $0.movement(of: row) }.max() ?? 0
    }
  }

  /// The metrics of a comparison's table that change by a quarter, the largest change first. They
  /// serve a sweep in which the scorecard does not move.
  private var movingMeasures: [Measure] {
    let outcomes = report.points.map(\.outcome)
    // The scorecard has already judged the latencies, the failures, stale reads and traffic. Its
    // lag covers missing copies, unless they are merely in flight.
    let judged: [Metric] = [
      .okRatio, .operationsFailed, .outage, .unavailable, .staleReadRatio, .wanBytes,
      .federationUnseen,
    ]
    let candidates = Measure.standard.filter { measure in
      measure.metric.entry.kind == .scalar && !judged.contains(measure.metric)
        && outcomes.contains { $0.hasData(measure.metric) }
    }
    let changes = candidates.map { measure -> Double in
      let ranges = report.designs.indices.compactMap { design in
        indexes(of: design).compactMap { measure.values(of: outcomes[$0]).merged }.range
      }
      return ranges.map(\.relativeWidth).max() ?? 0
    }
    return zip(candidates, changes).filter { $1 > 0.25 }.sorted { $0.1 > $1.1 }.map(\.0)
  }

  /// Returns the lines of the chart: each design's figure in the most important row. A federation
  /// trades latency for lag, so it has both if distance varies or if a design has no lag.
  private func chartedRows(among moving: [ScoreRow]) -> [(design: Int, row: ScoreRow)] {
    let whole = table(Array(cards.indices))
    let fallback = whole.harms.first ?? whole.latencies.first ?? .lagMedian
    let main = moving.first ?? fallback
    let someDesignLacksLag = report.designs.indices.contains {
      !table(indexes(of: $0)).hasFigure(in: .lagMedian)
    }
    let showsTrade = main.isUsualDelay && (someDesignLacksLag || variesDistance)
    let lines = report.designs.indices.flatMap { design -> [(design: Int, row: ScoreRow)] in
      let own = table(indexes(of: design))
      var rows = [own.hasFigure(in: main) ? main : own.substitute(for: main, among: whole)]
      if showsTrade, main == .lagMedian { rows += own.latencies.prefix(1) }
      if showsTrade, moving.contains(.lagMedian), own.hasFigure(in: .lagMedian) {
        rows.append(.lagMedian)
      }
      return rows.distinct.map { (design, $0) }
    }
    return lines.filter { $0.row == main } + lines.filter { $0.row != main }
  }

  /// An outcome whose faults name the periods; nil if no point has any.
  private var disturbed: Outcome? { report.points.first { $0.outcome.isDisturbed }?.outcome }

  var columns: [SweepData.Column] {
    measures.map(SweepData.Column.init)
      + scoreRows.map { row in
        let source = cards.lazy.compactMap { $0[row] }.first
        let title = row.title(namingPeriodsOf: disturbed)
        var column = SweepData.Column(row, title: title, source: source)
        column.movesIn = report.designs.indices.filter { table(indexes(of: $0)).differs(in: row) }
        return column
      }
  }

  var rows: [SweepData.Row] {
    report.points.indices.map { index in
      let point = report.points[index]
      let values = Measure.values(of: point.outcome, measures).map(\.merged)
      let figures = scoreRows.map { row in cell(of: cards[index][row], in: row) }
      return SweepData.Row(
        design: point.design, values: point.values,
        cells: zip(measures, values).map { SweepData.Cell($1, $0.quantity) } + figures,
        failure: failures[index])
    }
  }

  private func cell(of figure: ScoreFigure?, in row: ScoreRow) -> SweepData.Cell {
    guard let figure else { return SweepData.Cell(value: nil, text: "-") }
    return SweepData.Cell(
      value: figure.value, text: row.texts(ofFigures: [figure], as: .compactCell)[0])
  }

  /// What the chart shows, for its title.
  var chartSubject: String {
    guard measures.isEmpty else { return measures[0].title }
    let rows = charted.map { scoreRows[$0.column] }.distinct
    guard !rows.isEmpty else { return "" }
    let isRegional = cards.contains { card in rows.contains { card[$0]?.region != nil } }
    let place = isRegional ? " in the worst region" : ""
    let areUsual = rows.allSatisfy {
      $0.measured?.period == .normal && $0.measured?.isTail == false
    }
    let subject = rows.count > 1 && areUsual ? "median latency" : rows.map(\.subject).listed
    let period = rows.allSatisfy { $0.measured?.period == .normal } ? disturbed : nil
    return subject + place + (period.map { " " + PeriodWords($0).label(of: .normal) } ?? "")
  }
}

extension ClosedRange<Int64> {
  /// The share of the upper bound by which the lower one is below it.
  fileprivate var relativeWidth: Double {
    upperBound > 0 ? 1 - Double(lowerBound) / Double(upperBound) : 0
  }
}

extension ScoreRow {
  /// Returns whether this row only shows an effect of others that are `moving`.
  fileprivate func onlyFollows(from moving: [ScoreRow]) -> Bool {
    guard let measured else {
      return [.regionsDown, .regionsNotRecovered, .headroom, .traffic].contains(self)
    }
    if measured.quantity == .staleReads, moving.contains(where: \.isLag) { return true }
    if measured.period == .after { return moving.contains(.of(measured.quantity, .fault)) }
    return measured.isTail && moving.contains { $0 == declaration.main }
  }

  /// Whether this is the median of a latency or of the lag in normal operation.
  fileprivate var isUsualDelay: Bool { Self.latencies.contains(self) || self == .lagMedian }
}

extension ScorecardTable {
  fileprivate func hasFigure(in row: ScoreRow) -> Bool { cards.contains { $0[row] != nil } }

  /// Returns the row to chart for a design that has no figure in `row`. One cluster has no lag, and
  /// pays with its latency instead, or in a fault with its downtime. A design with another kind of
  /// request shows that one. `whole` has the points of all designs.
  fileprivate func substitute(for row: ScoreRow, among whole: ScorecardTable) -> ScoreRow {
    let isDelay = row.isLag || row.measured?.quantity.isRequest == true
    guard isDelay, let request = (latencies + whole.latencies).first?.measured?.quantity else {
      return row
    }
    let period = row.measured?.period ?? (hasFigure(in: .of(request, .fault)) ? .fault : .normal)
    if row.isLag, period != .normal, harms.contains(.apiDowntime) { return .apiDowntime }
    return .of(request, period, isTail: row.measured?.isTail == true)
  }

  /// Returns how much the change of `row` matters: its gap in severity, times the share by which it
  /// changes. A long outage that wavers is thereby less important than a short one that doubles.
  fileprivate func movement(of row: ScoreRow) -> Double {
    let bounds: [Int64] = cards.compactMap { $0[row] }.map { $0.bound ?? .max }
    return gap(in: row) * (bounds.range?.relativeWidth ?? 0)
  }

  /// Returns whether some scorecard is clearly worse in `row` than another. The scorecards are of
  /// one design with the same seeds.
  fileprivate func differs(in row: ScoreRow) -> Bool {
    let figures = cards.indices.compactMap { index in
      cards[index][row].map { (index: index, figure: $0) }
    }
    let worst = figures.map(\.figure).reduce(nil, ScoreFigure.worse)
    guard let low = figures.min(by: { $0.figure.bound ?? .max < $1.figure.bound ?? .max }),
      let high = figures.first(where: { $0.figure == worst })
    else { return false }
    func isClear(_ own: ScoreFigure, _ best: ScoreFigure) -> Bool {
      let startsAlike = cards[low.index].startsLike(cards[high.index])
      return row.isClearlyWorse(
        figure: own, than: best, startsAlike: startsAlike, isConfirmed: true)
    }
    if isClear(high.figure, low.figure) { return true }
    // A region's median lag pools near and far sources, which makes its sampling error large.
    let exceedsMargin = row.isClearlyWorse(high.figure.bound, than: low.figure.bound)
    return row == .lagMedian && exceedsMargin
      && pairs(of: high.index, and: low.index, in: row).contains { isClear($0.own, $0.best) }
  }

  /// Returns whether the scorecards differ in `row`, and no other row says the same.
  fileprivate func moves(_ row: ScoreRow) -> Bool {
    guard differs(in: row), !row.has(.unranked), !isReplaced(row) else { return false }
    guard row.baseline != nil || row.has(.shownIfHarmed) else { return true }
    return cards.contains { $0.showsHarm(row) && !$0.isCoveredByLongestDelay(row) }
  }
}
