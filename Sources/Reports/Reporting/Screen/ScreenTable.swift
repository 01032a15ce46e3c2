import FedsimJSON
import FedsimResults
import FedsimScorecards
import FedsimStatistics
import FedsimText

/// The rows of a first screen: those that differ, do harm, or are what the scenario asks about.
struct ScreenTable {
  struct Row {
    let label: String
    /// A cell for each of the `columns`, or a single one for the whole scenario.
    let cells: [Span]
    /// The row of the scorecard in whose place it stands; nil for one that comes first.
    var source: ScoreRow?
  }

  /// The designs, or the parts of a single scenario, which may have none.
  let columns: [ScreenColumn]
  let designs: [ScreenColumn]
  private let title: String
  private let table: ScorecardTable
  /// The rows, the most important first. A screen always has the first `essentialCount`.
  private(set) var rows: [Row] = []
  private(set) var essentialCount: Int = 0
  /// The number of further rows that are worth a longer screen.
  private(set) var notableCount: Int = 0

  /// `featured` are the rows of which the verdict speaks.
  init(_ summary: ReportSummary, featured: [ScoreRow]) {
    let (table, harms) = (summary.table, summary.table.harms)
    self.table = table
    designs = table.cards.indices.map {
      ScreenColumn(name: table.names[$0].text, outcome: summary.outcomes[$0], card: table.cards[$0])
    }
    (title, columns) =
      designs.count > 1
      ? ("", designs) : ScreenColumn.parts(of: designs[0].outcome, designs[0].card)
    let unended = harms.filter { row in table.cards.contains { $0.isUnended(row) } }
    let always: [ScoreRow] =
      Array(harms.prefix(1)) + [.dataLoss, .lagMedian]
      + (hasOwnSteps ? [.rollout, .rolloutInFault] : [])
    let essential = (always + unended + featured + table.differences.filter { $0 == .cost })
      .distinct
    let asked: [ScoreRow] =
      table.latencies + [.rollout, .rolloutInFault, .drift, .staleReads, .dataLossWindow, .cost]
    let partial = asked.filter { row in table.cards.contains { $0[row] == nil } }
    let notable: [ScoreRow] =
      harms + (designs.count > 1 ? table.differences + partial : asked)
    let others = notable.distinct.filter {
      !essential.contains($0) && (!$0.has(.shownIfHarmed) || harms.contains($0))
    }
    let lesser = others.filter {
      $0.declaration.main.map((essential + others).contains) == true || $0.has(.unranked)
        || [.traffic, .regionsDown, .headroom].contains($0)
    }
    rows = essential.flatMap(rows(of:)) + ownRows
    essentialCount = rows.count
    rows += others.filter { !lesser.contains($0) }.flatMap(rows(of:))
    notableCount = rows[essentialCount...].count {
      designs.count == 1 || $0.source.map(harms.contains) == true
    }
    rows += lesser.flatMap(rows(of:))
  }

  /// Whether a scenario has other steps than the built-in rollout and requests for named objects.
  private var hasOwnSteps: Bool {
    designs.contains { design in
      let steps = design.outcome.parsedDocument?["steps"]?.elements ?? []
      return steps.contains { $0["do"]?.string.flatMap(ObjectAction.init) == nil }
    }
  }

  /// Returns a row of the parts of a scenario, or else one for each design's worst region.
  private func rows(of row: ScoreRow) -> [Row] {
    let figures = table.cards.map { $0[row] }
    guard let worst = figures.reduce(nil, ScoreFigure.worse) else { return [] }
    let parts = columns.map { $0.card[row] }
    if designs.count == 1, columns.first?.divides(worst.metric) == true,
      let part = parts.reduce(nil, ScoreFigure.worse), row != .regionsDown,
      (worst.value, worst.bound) == (part.value, part.bound)
        || row.isNormal && !table.cards[0].showsHarm(row)
          && !row.isClearlyWorse(worst.bound, than: part.bound)
    {
      let isMixed = parts.contains { $0?.region != nil && $0?.isEverywhere == false }
      return [self.row(row, parts, place: isMixed ? "the worst region" : nil)]
    }
    var (found, open): ([Row], [ScoreFigure?]) = ([], figures)
    while let next = open.reduce(nil, ScoreFigure.worse), let region = next.region,
      !next.isEverywhere, found.count < 2
    {
      let local = designs.map { Scorecard($0.outcome, region: region)[row] }
      found.append(self.row(row, local, place: String(region.trimmingPrefix(table.provider))))
      open = zip(open, local).map {
        $1 == nil || row.isClearlyWorse($0?.bound, than: $1?.bound) ? $0 : nil
      }
    }
    if open.allSatisfy({ $0 == nil }) { return found }
    let places = figures.compactMap { $0?.region == nil ? nil : $0?.isEverywhere }
    let place = places.isEmpty ? nil : places.contains(false) ? "the worst region" : "each region"
    return [self.row(row, figures, place: place)]
  }

  private func row(_ row: ScoreRow, _ figures: [ScoreFigure?], place: String?) -> Row {
    let isLag = figures.contains { $0?.metric == .syncLag }
    let owners = figures.filter { $0?.value != 0 }.compactMap { $0?.filter[.service] }.distinct
    let (title, name) = (table.title(of: row), table.title(of: row).prefix { $0 != "," })
    let isKubectl = figures.contains { $0?.metric == .apiWrite || $0?.metric == .apiRead }
    var label = isLag ? "change synchronized" : "\(isKubectl ? "kubectl " : "")\(name)"
    label += owners.isEmpty ? "" : " (\(owners.joined(separator: " or ")))"
    label += place.map { " \(isLag ? "to" : "in") \($0)" } ?? ""
    label += title.dropFirst(name.count).replacing(", total", with: "")
    if row.baseline != nil, row.has(.unranked) { label += " in the fault" }
    if figures.count == 1, columns.first?.label == .cluster { label += ", all clusters" }
    let cells = figures.enumerated().map { index, figure -> Span in
      guard let figure else {
        if designs.count == 1 || table.cards[index][row] != nil { return Span("-", .faint) }
        guard isLag, designs[index].outcome.clusters.count == 1 else {
          return Span("not simulated", .faint)
        }
        let requests = designs[index].outcome.runs.flatMap(\.objects).flatMap(\.requests)
        let hasOutage =
          table.cards[index].showsHarm(.apiDowntime) || requests.contains { $0.error != nil }
        return Span(row.isNormal || !hasOutage ? "at once" : "no answer")
      }
      var card = table.cards[designs.count > 1 ? index : 0]
      card[row] = figure
      return Span(
        row.texts(ofFigures: [figure], as: .compactCell)[0], card.showsHarm(row) ? .harm : .plain)
    }
    return Row(label: label, cells: cells, source: row)
  }

  /// The figures of the scenario's own steps and loads, and of the discovery of its services.
  private var ownRows: [Row] {
    func row(_ label: String, of metric: Metric, _ text: (Outcome) -> String?) -> Row? {
      let isDivided = metric != .convergence && columns.first?.divides(metric) == true
      let texts = (isDivided ? columns : designs).map {
        text($0.outcome)
      }
      return texts.allSatisfy { $0 ?? "none" == "none" }
        ? nil : Row(label: label, cells: texts.map { Span($0 ?? "-") })
    }
    func worst(_ label: String, _ metric: Metric, _ filter: Labels = .none) -> Row? {
      row(label, of: metric) { outcome in
        if metric == .rolloutTime, outcome.total(.rolloutsUnfinished, filter: filter) > 0 {
          return "unfinished"
        }
        let isOpen = outcome.isOngoing(metric)
        return outcome.value(metric, .max, filter: filter).present.max().map {
          Quantity(metric.entry.unit).plainText($0) + (isOpen ? ", ongoing" : "")
        }
      }
    }
    func values(_ label: LabelName, of metric: Metric) -> [String] {
      designs.flatMap { $0.outcome.labelValues(label, of: metric) }.distinct
    }
    let requests = RequestKind.allCases.map(\.metric)
    let loops = requests.flatMap { values(.load, of: $0) }.distinct.filter { load in
      designs.contains { $0.outcome.settings[.closedLoopClients, of: load] != nil }
    }
    let rates = loops.prefix(3).map { load in
      let metric = requests.first { values(.load, of: $0).contains(load) } ?? .writeLatency
      return row("successes per second\(loops.count > 1 ? " of \(load)" : "")", of: metric) {
        outcome in
        let time = outcome.runs.reduce(0) { $0 &+ $1.endTime &- outcome.measurementStart(of: $1) }
        let count = requests.reduce(0) {
          $0 &+ outcome.histogram($1, filter: Labels(.load, load)).count
        }
        return count > 0 ? Overload.rateText(partsPerMillion(count, of: time / 1_000_000)) : nil
      }
    }
    let rollouts = values(.load, of: .rolloutPods)
    // A single rollout has a row of the scorecard.
    var steps = rollouts.prefix(hasOwnSteps && rollouts.count > 1 ? 4 : 0).map {
      worst("step \($0)", .rolloutTime, Labels(.load, $0))
    }
    steps += values(.kind, of: .stepTime).filter { !$0.hasSuffix("Deployment") }.prefix(4).map {
      worst("step \($0), longest", .stepTime, Labels(.kind, $0))
    }
    let discovery = "changed endpoints discovered, longest"
    let unchanged = row(discovery, of: .discoveryLag) {
      $0.value(.endpointChanges, .value).present.max() == 0 ? "no change" : nil
    }
    let dead =
      worst("dead endpoint called for", .callsToDeadFor)
      ?? worst("dead endpoint returned for", .resolveWrongFor)
    var discovered = worst(discovery, .discoveryLag) ?? (dead == nil ? unchanged : nil)
    discovered?.source = .lagTail
    let recovery: [Metric] = [.convergence, .federationResyncs, .watchResumes, .watchRelists]
    let others = ([.conflicts, .lostUpdateRatio] + (designs.count > 1 ? [] : recovery)).map {
      worst($0.entry.title, $0)
    }
    return (steps + rates + others + [discovered, dead]).compactMap(\.self)
  }

  /// Returns the first `count` rows. Those of a whole scenario share a table with `expectations`,
  /// which have a label, a value, a limit and a verdict.
  func blocks(count: Int, without omitted: ScoreRow?, expectations: [[Span]]) -> [ReportBlock] {
    let order = [nil] + ScoreRow.allCases
    let chosen = rows.prefix(count).filter { omitted == nil || $0.source != omitted }
    let ordered = order.flatMap { source in chosen.filter { $0.source == source } }
    let shown: [[Span]] = ordered.map { [Span($0.label)] + $0.cells }
    var (divided, whole) = (ReportTable(title), ReportTable())
    (divided.hasRule, whole.hasRule) = (false, false)
    divided.columns += columns.enumerated().map {
      .init(title: $1.name, gap: 2, style: .series($0))
    }
    divided.rows = shown.filter { $0.count > 2 }
    whole.add(.number("measured", gap: 2))
    if !expectations.isEmpty { whole.columns += [.text("expected", gap: 3), .text("", gap: 2)] }
    let blanks = whole.columns.dropFirst(2).map { _ in Span("") }
    let expectedLabels: [String] = expectations.map { $0[0].text }
    let withoutExpectation = shown.filter { $0.count == 2 && !expectedLabels.contains($0[0].text) }
    whole.rows = withoutExpectation.map { $0 + blanks } + expectations
    return [divided, whole].filter { !$0.rows.isEmpty }.map { .table($0) }
  }
}
