import FedsimDocuments
import FedsimFindings
import FedsimResults
import FedsimScorecards
import FedsimSimKernel
import FedsimText

/// The list below the table by region: the harms that have no cell there, and then the figures that
/// a scenario's own steps, loads and prices ask for.
struct FigureList {
  struct Item {
    /// How much room a screen needs to show the item.
    enum Weight { case essential, major, minor }

    let text: String
    var weight: Weight = .major
    /// The row of the scorecard that it shows; nil if it shows none.
    var row: ScoreRow?
  }

  let summary: ReportSummary
  private(set) var items: [Item] = []

  // In a comparison, only the table by region shows the clients of a lost region.
  var outcomes: [Outcome] { summary.headline.outcomes }
  private var table: ScorecardTable { summary.headline.table }

  init(_ summary: ReportSummary, beside byRegion: TableByRegion) {
    self.summary = summary
    let harms = table.harms
    let listed = harms.filter { row in
      table.cards.indices.contains { design in
        let card = table.cards[design]
        guard card.showsHarm(row), let figure = card.stated(row) else { return false }
        // The longest lag of a fault includes its median, but a harm that has not ended is listed.
        let isIncluded = row.isLag && row.isOfDisturbedPeriod && card.showsHarm(.lagLongest)
        let isRepeated = card.isCoveredByLongestDelay(row) || isIncluded && !card.isUnended(row)
        return !isRepeated && !byRegion.shows(figure, in: row, of: design)
      }
    }
    items = listed.map { row in
      let isEssential = row == harms[0] || table.cards.contains { $0.isUnended(row) }
      return item(of: row, weight: isEssential ? .essential : row.has(.minor) ? .minor : .major)
    }
    let asked: [ScoreRow] =
      (hasOwnSteps ? [.rollout, .rolloutInFault] : []) + [.drift, .dataLoss, .staleReads, .cost]
    items += asked.filter { row in
      let figures = table.cards.compactMap { $0[row] }
      return !listed.contains(row) && figures.contains { $0.value != 0 || row == .dataLoss }
    }.map { item(of: $0, weight: $0 == .staleReads ? .minor : $0 == .cost ? .essential : .major) }
    items += itemsOfScenario
  }

  /// Returns the list with the items at `indexes`.
  func blocks(of indexes: [Int], in frame: ReportFrame) -> [ReportBlock] {
    let texts = indexes.sorted().map { items[$0].text }
    guard !texts.isEmpty else { return [] }
    guard frame.format == .terminal else { return [.paragraph("Also:"), .list(texts)] }
    let lines = texts.enumerated().flatMap { index, text in
      text.folded(to: frame.width, head: index == 0 ? "Also: " : "      ", indent: 8)
    }
    return [.lines(lines.map { Line($0) })]
  }

  /// Returns `label` followed by the value of each design. Designs with the same value share it,
  /// and those without one are left out.
  func text(_ label: String, _ values: [String?]) -> String {
    guard outcomes.count > 1 else { return "\(label): \(values[0] ?? "-")" }
    if let shared = values.common(\.self) ?? nil { return "\(label): \(shared) in each design" }
    let groups = values.grouped(by: outcomes.shortNames)
    return "\(label): " + groups.map { "\($1.listed) \($0)" }.joined(separator: "; ")
  }

  private func item(of row: ScoreRow, weight: Item.Weight) -> Item {
    let figures = table.cards.map { $0.stated(row) }
    let scopes = zip(figures, outcomes).map { figure, outcome in
      figure.flatMap { $0.value == 0 ? nil : scope(of: $0, in: row, outcome) }
    }
    // Words that several designs would repeat stand once, in the label.
    let known = scopes.compactMap(\.self)
    let shared = known.count > 1 ? known.common(\.self) : nil
    let values = zip(figures, scopes).map { figure, scope in
      figure.map { value(of: $0, in: row) + (shared == nil ? scope ?? "" : "") }
    }
    let hasSeveralPeriods = table.cards.contains { $0.periods.count > 1 }
    var label = row == .cost ? table.title(of: row) : row.title.replacing(", total", with: "")
    if row == .callsFailedInOutage { label = "calls failed while users are down" }
    if let period = row.measured?.period ?? (row == .requestsFailedInFault ? .fault : nil),
      let disturbed = outcomes.first(where: \.isDisturbed)
    {
      let name = label.replacing(" afterward", with: "").replacing(" in fault", with: "")
      let words = PeriodWords(disturbed).label(of: period)
      label = hasSeveralPeriods && period != .normal ? name : "\(name) \(words)"
    }
    let isKubectl = table.cards.contains { [.apiWrite, .apiRead].contains($0[row]?.metric) }
    if let shared, !shared.isEmpty { label += "," + shared }
    return Item(text: text((isKubectl ? "API " : "") + label, values), weight: weight, row: row)
  }

  /// Returns `figure` with its range. That is the range of the worst region, so a figure that
  /// stands for all regions has only its upper end.
  private func value(of figure: ScoreFigure, in row: ScoreRow) -> String {
    guard figure.isEverywhere, row.range(of: figure) != nil else {
      return row.textWithRange(of: figure)
    }
    return "up to " + row.texts(ofFigures: [figure], as: .compactCell)[0]
  }

  /// Returns the words for the requests, the region and the period that `figure` concerns, each
  /// with a space before it.
  private func scope(of figure: ScoreFigure, in row: ScoreRow, _ outcome: Outcome) -> String {
    let service = figure.filter[.service] ?? outcome.service(of: figure)
    let preposition = figure.filter[.to] == nil ? "in" : "to"
    let receiver = outcome.regions.count > 1 ? figure.filter[.to] : nil
    let cluster = figure.metric == .operationsFailed ? figure.filter[.cluster] : nil
    let phase = row.measured?.period ?? (row == .requestsFailedInFault ? .fault : .normal)
    let words = PeriodWords(outcome, figure.period)
    let period = words.isOneOfSeveral && phase != .normal ? words[phase] : nil
    let lost = row.concernsAPIClients && period == nil ? outcome.lostRegions(in: figure.period) : []
    let place = (figure.region ?? receiver).map { region in
      let name = outcome.withoutProvider(region) + (lost.contains(region) ? " (lost)" : "")
      guard !figure.isEverywhere else { return "\(preposition) each region" }
      let source = figure.filter[.from].map { "from \(outcome.withoutProvider($0)) " } ?? ""
      return "\(source)\(preposition) \(name)"
    }
    let parts: [String?] = [
      figure.failingKind.map { "of the \($0.noun)s" }, service.map { "for \($0)" },
      cluster.map { "to the cluster \($0)" }, place, period,
      figure.leavesRestWaiting(in: outcome) ? "(the rest wait for its end)" : nil,
    ]
    return parts.compactMap(\.self).map { " \($0)" }.joined()
  }
}

extension ScoreRow {
  /// Whether the row is about the requests to etcd or of kubectl.
  fileprivate var concernsAPIClients: Bool {
    measured.map { $0.quantity.isRequest && $0.quantity != .call }
      ?? ([.apiDowntime, .requestsPending] + Self.sharesOfFailedRequests).contains(self)
  }
}
