import FedsimResults
import FedsimScorecards
import FedsimText

// The rows that show the figures of the scorecard.
extension ScreenTable {
  /// Returns the rows of a screen for one of the scorecard, with those of the `featured` clients.
  func rows(of row: ScoreRow, featuring featured: [Labels]) -> [Row] {
    guard let worst = table.cards.map({ $0[row] }).reduce(nil, ScoreFigure.worse) else { return [] }
    guard designs.count == 1 else { return rowsUnderHeadings(of: row, featuring: featured) }
    let changes = mainChanges(of: row)
    guard changes.isEmpty else { return changes.map(periodRow) }
    guard hasSeveralPeriods, row.measured == nil, !table.cards[0].figuresByPeriod(of: row).isEmpty,
      worst.period != nil
    else { return rowsOfWholeRun(row, worst) }
    // A downtime is also a total, and may differ between regions.
    let isOnlyPart = table.cards[0].figuresByPeriod(of: row).contains(worst) && columns.isEmpty
    return [periodRow(of: row)]
      + (ScoreRow.downtimes.contains(row) && !isOnlyPart ? rowsOfWholeRun(row, worst) : [])
  }

  private func rowsOfWholeRun(_ row: ScoreRow, _ worst: ScoreFigure) -> [Row] {
    if row == .lagLongest, let stated = table.cards[0].stated(row), stated != worst {
      return [self.row(row, [stated], clients: clients(of: stated, in: row))]
    }
    let parts = columns.map { $0.card[row] }
    guard let part = parts.reduce(nil, ScoreFigure.worse), row != .regionsDown,
      columns[0].divides(worst.metric)
    else { return rowsByPlace(of: row, featuring: []) }
    let isHealthy = row.isNormal && !table.cards[0].showsHarm(row)
    let partsShowWorst =
      (worst.value, worst.bound) == (part.value, part.bound)
      || isHealthy && !row.isClearlyWorse(worst.bound, than: part.bound)
    guard partsShowWorst else { return rowsByPlace(of: row, featuring: []) }
    let isMixed = parts.contains { $0?.region != nil && $0?.isEverywhere == false }
    return [self.row(row, parts, clients: isMixed ? " \(row.preposition) the worst region" : "")]
  }

  /// Returns the rows of a single scenario's further regions and services that `row` harms.
  func rowsOfOtherChanges(in row: ScoreRow) -> [Row] {
    guard designs.count == 1 else { return [] }
    return table.cards[0].harmfulChanges(in: row).prefix(Self.placeLimit).map(periodRow)
  }

  /// Returns a single scenario's main changes in `row`. A healthy row of normal operation has those
  /// of the later periods, because their rows show its figure too.
  private func mainChanges(of row: ScoreRow) -> [PeriodChange] {
    let card = table.cards[0]
    guard row.isNormal, !card.showsHarm(row) else {
      let others = card.harmsInOtherPeriods(row).prefix(Self.placeLimit - 1)
      return card.mainChanges(in: row)
        + card.harmfulChanges(in: row).filter { others.contains($0.figure) }
    }
    return ScoreRow.allCases.filter { $0.baseline == row }.flatMap(card.mainChanges)
  }

  /// Returns the figures of the clients of `change` in each period.
  private func periodRow(_ change: PeriodChange) -> Row {
    let (card, usual) = (table.cards[0], change.row.baseline ?? change.row)
    let cells = times.map { time -> Span in
      let row = ScoreRow.allCases.first {
        $0.measured?.period == time.phase && ($0.baseline ?? $0) == usual
      }
      let figures = row.map(card.figuresByPlace) ?? []
      let figure = figures.first {
        $0.filter == change.figure.filter && $0.belongs(to: time.period)
      }
      guard let row, let figure else { return Span("-", .faint) }
      let isHarm = card.harmfulChanges(in: row).contains { $0.figure == figure }
      return Span(row.texts(ofFigures: [figure], as: .compactCell)[0], isHarm ? .harm : .plain)
    }
    // Other regions may send other kinds of request.
    var placed = change.figure
    if columns.first?.label == .region { placed.region = placed.region ?? placed.filter[.region] }
    let cluster = placed.filter[.cluster].map { " (\($0))" } ?? ""
    let clients = clients(of: placed, in: change.row) + cluster
    return Row(
      label: label(of: change.row, [change.figure], clients: clients, namesPeriod: false),
      cells: cells, layout: .byPeriod, metric: change.figure.metric, source: change.row)
  }

  /// Returns the figure of the worst clients in each of several periods.
  private func periodRow(of row: ScoreRow) -> Row {
    let cards = times.map { $0.phase == .fault ? $0.period.map(table.cards[0].limited) : nil }
    let cells = cards.map { card -> Span in
      guard let card, let figure = card[row] else { return Span("-", .faint) }
      return Span(
        row.texts(ofFigures: [figure], as: .compactCell)[0], card.showsHarm(row) ? .harm : .plain)
    }
    let figures = cards.compactMap { $0?[row] }
    let regions = figures.compactMap(\.region).distinct
    let place =
      regions.count == 1 && !figures.contains(where: \.isEverywhere)
      ? shortName(regions[0]) : "the worst region"
    let clients = regions.isEmpty ? "" : " \(row.preposition) \(place)"
    return Row(
      label: label(
        of: row, figures, clients: row == .lagAmongOthers ? " elsewhere" : clients,
        namesPeriod: false), cells: cells, layout: .byPeriod, metric: figures.first?.metric,
      source: row)
  }

  /// Returns rows for the clients that fare worst in some design. Where that would take too many,
  /// the last row has each design's worst region.
  func rowsByPlace(of row: ScoreRow, featuring featured: [Labels]) -> [Row] {
    var merged = table.cards[0]
    for card in table.cards.dropFirst() { merged.addFailures(of: card) }
    let changed = merged.mainChanges(in: row).map(\.figure.place)
    var places = (featured + changed + harmedRegions(behindWorstOf: row)).distinct
    var shown = places.map { figures(of: row, at: $0) }
    var hidden: [ScoreFigure] {
      table.cards.indices.compactMap { design in
        guard let own = table.cards[design][row] else { return nil }
        let isShown = shown.contains {
          $0[design].map { !row.isClearlyWorse(own.bound, than: $0.bound) } ?? false
        }
        return isShown ? nil : own
      }
    }
    while let next = hidden.reduce(nil, ScoreFigure.worse), let region = next.region,
      !next.isEverywhere, places.count < Self.placeLimit - 1
    {
      let place = row.measured == nil ? Labels(.region, region) : next.place
      guard !places.contains(place) else { break }
      places.append(place)
      shown.append(figures(of: row, at: place))
    }
    let found = zip(places, shown).compactMap { place, figures -> Row? in
      guard var sample = figures.compactMap(\.self).first else { return nil }
      if row.measured == nil { sample.region = place[.region] }
      return self.row(row, figures, clients: clients(of: sample, in: row))
    }
    return hidden.isEmpty ? found : found + [rowOfWorstRegions(row)]
  }

  /// Returns the regions whose longest lag is a harm, if that to a cluster which is down is longer.
  private func harmedRegions(behindWorstOf row: ScoreRow) -> [Labels] {
    guard row == .lagLongest else { return [] }
    let cards = table.cards.filter { $0.showsHarm(row) && $0.stated(row) != $0[row] }
    return cards.compactMap { $0.stated(row)?.region }.map { Labels(.region, $0) }
  }

  /// Returns each design's figure of `row` for the clients at `place`.
  private func figures(of row: ScoreRow, at place: Labels) -> [ScoreFigure?] {
    designs.map {
      guard row.measured == nil else { return $0.card.figure(row, at: place) }
      let card = Scorecard($0.outcome, region: place[.region])
      return (focus.map(card.limited) ?? card)[row]
    }
  }

  private func rowOfWorstRegions(_ row: ScoreRow) -> Row {
    let figures = table.cards.map { $0[row] }
    if row == .lagAmongOthers {
      let struck = table.cards.flatMap(\.struckRegions).distinct.map(shortName)
      return self.row(row, figures, clients: " outside \(struck.listed)")
    }
    let regional = figures.compactMap(\.self).filter { $0.region != nil }
    let place = regional.allSatisfy(\.isEverywhere) ? "each region" : "the worst region"
    let isByService = row.measured != nil && figures.contains { $0?.filter[.load] != nil }
    let service = isByService ? " to the slowest service" : ""
    return self.row(
      row, figures, clients: service + (regional.isEmpty ? "" : " \(row.preposition) \(place)"))
  }

  private func shortName(_ region: String) -> String {
    String(region.trimmingPrefix(table.provider))
  }

  /// Returns the words for the service, the source and the region of `figure`, as in " to pay in
  /// eu-west-1"; empty if it has none.
  private func clients(of figure: ScoreFigure, in row: ScoreRow) -> String {
    let service = row.measured == nil ? nil : designs[0].outcome.service(of: figure)
    let parts: [(preposition: String, name: String?)] = [
      ("to", service), ("from", figure.filter[.from].map(shortName)),
      (row.preposition, figure.region.map(shortName)),
    ]
    return parts.compactMap { preposition, name in name.map { " \(preposition) \($0)" } }.joined()
  }

  private func label(
    of row: ScoreRow, _ figures: [ScoreFigure?], clients: String, namesPeriod: Bool = true
  ) -> String {
    let services = figures.filter { $0?.value != 0 }.compactMap { $0?.filter[.service] }.distinct
    let owners = services.isEmpty ? "" : " (\(services.joined(separator: " or ")))"
    let hasHeading = !namesPeriod || designs.count > 1
    var label = row.title(
      of: owners + clients, namingPeriodsOf: hasHeading ? nil : designs[0].outcome)
    if !hasSeveralPeriods || !namesPeriod || focus != nil { label.replace(", total", with: "") }
    if hasHeading { label.replace(" in fault", with: "") }
    if row == .cost { label = table.title(of: row) }
    if row.isLag {
      label = label.replacing(/^replication lag( of the others)?/, with: "change synchronized")
    }
    let isKubectl = figures.contains { $0?.metric == .apiWrite || $0?.metric == .apiRead }
    return isKubectl ? "kubectl \(label)" : label
  }

  private func row(_ row: ScoreRow, _ figures: [ScoreFigure?], clients: String) -> Row {
    let isPooled = figures.count == 1 && columns.first?.label == .cluster
    let cells = figures.enumerated().map { index, figure -> Span in
      guard let figure else { return cellWithoutFigure(of: row, design: index) }
      var card = table.cards[designs.count > 1 ? index : 0]
      card[row] = figure
      let isHarm =
        row.isOfDisturbedPeriod
        ? card.harmfulChanges(in: row).contains { $0.figure.filter.matches(figure.place) }
        : card.showsHarm(row)
      return Span(row.texts(ofFigures: [figure], as: .compactCell)[0], isHarm ? .harm : .plain)
    }
    return Row(
      label: label(of: row, figures, clients: clients) + (isPooled ? ", all clusters" : ""),
      cells: cells, layout: cells.count > 1 ? .byColumn : .whole,
      metric: figures.compactMap { $0?.metric }.first, source: row)
  }

  /// Returns the cell of a design that has no figure. One cluster needs no replication.
  private func cellWithoutFigure(of row: ScoreRow, design: Int) -> Span {
    if designs.count == 1 || table.cards[design][row] != nil { return Span("-", .faint) }
    let outcome = designs[design].outcome
    if row.isLag, outcome.sharesNothing { return Span("never") }
    guard row.isLag, outcome.clusters.count == 1 else { return Span("not simulated", .faint) }
    let requests = outcome.runs.flatMap(\.historiesOfSteps).flatMap(\.requests)
    let hasOutage =
      table.cards[design].showsHarm(.apiDowntime) || requests.contains { $0.error != nil }
    let isServed =
      row.isNormal || row.measured?.period == .after || row == .lagAmongOthers || !hasOutage
    return Span(isServed ? "at once" : "no answer")
  }
}

extension ScoreRow {
  /// The word before the region of a figure: changes go to a region, and requests are made in it.
  fileprivate var preposition: String {
    (baseline ?? self).measured?.quantity.regionLabel == .to ? "to" : "in"
  }
}
