import FedsimDocuments
import FedsimResults
import FedsimScorecards
import FedsimSimKernel
import FedsimText

/// The scorecards of one or more designs side by side.
package struct ScorecardTable {
  /// Which rows to show. Every level includes the rows in which someone was harmed.
  package enum Detail: CaseIterable, Comparable {
    case all, major, brief, harms
  }

  package var cards: [Scorecard]
  package var names: [BadgedName]
  /// The prefix that all regions have in common, such as "aws:".
  let provider: String
  var failureTitle: String
  /// Whether the designs had the same load, and the same faults.
  var isComparable: (normal: Bool, failures: Bool)
  /// Whether the row of costs has only that of the traffic, and whether any design has a fault.
  package var isCostOfTraffic: Bool
  var isDisturbed: Bool

  package init(
    cards: [Scorecard], names: [BadgedName], provider: String, failureTitle: String = "Failures",
    isComparable: (normal: Bool, failures: Bool) = (false, false), isCostOfTraffic: Bool = false,
    isDisturbed: Bool = true
  ) {
    self.cards = cards
    self.names = names
    self.provider = provider
    self.failureTitle = failureTitle
    self.isComparable = isComparable
    self.isCostOfTraffic = isCostOfTraffic
    self.isDisturbed = isDisturbed
  }

  func title(of row: ScoreRow) -> String {
    row.title + (row == .cost && isCostOfTraffic ? ", traffic only" : "")
  }

  /// The rows in which any design shows harm, the most serious first.
  var harms: [ScoreRow] {
    let rows = Scorecard.rankedRows.filter { row in
      cards.contains { $0.showsHarm(row) } && !isReplaced(row)
    }
    return Scorecard.ordered(rows) { row in cards.map { $0.severity(of: row) }.max() ?? 0 }
  }

  /// The latency with which a summary of normal operation begins.
  var leadingLatency: ScoreRow? {
    ScoreRow.leadingLatencies.first { row in cards.contains { $0[row] != nil } }
  }

  /// The latencies of normal operation. Those of the built-in kubectl user come last.
  var latencies: [ScoreRow] {
    let isKubernetes = cards.contains { $0[.writeMedian]?.metric == .apiWrite }
    return ((isKubernetes ? [.callMedian] : []) + ScoreRow.leadingLatencies).distinct.filter {
      row in
      cards.contains { $0[row] != nil }
    }
  }

  /// Whether the only requests are lookups, most of which take no time.
  var hasOnlyInstantLookups: Bool {
    latencies.map(\.measured?.quantity) == [.lookup]
      && cards.compactMap { $0[latencies[0]] }.allSatisfy { $0.value == 0 }
  }

  /// Returns whether another row shows the failures of `row` in every design that has any.
  func isReplaced(_ row: ScoreRow) -> Bool {
    guard let other = row.declaration.replacement else { return false }
    let failing = cards.filter { $0[row]?.value ?? 0 > 0 }
    return !failing.isEmpty && failing.allSatisfy { $0[other]?.value ?? 0 > 0 }
  }

  /// Returns the rows to show.
  func rows(_ detail: Detail) -> [ScoreRow] {
    let (harms, latency) = (harms, leadingLatency)
    return ScoreRow.allCases.filter { row in
      let isAlwaysShown = row.isNormal || row.has(.alwaysShown)
      guard cards.compactMap({ $0[row] }).contains(where: { isAlwaysShown || $0.value != 0 }),
        !isReplaced(row), !row.has(.shownIfHarmed) || harms.contains(row)
      else { return false }
      return switch detail {
      case .all: true
      case .major: !row.has(.minor) || harms.contains(row)
      case .brief: harms.contains(row) || row.has(.essential) || row == latency
      case .harms:
        harms.contains(row) && !row.has(.minor) || harms.prefix(2).contains(row) || row == latency
          || row == .cost
      }
    }
  }

  /// Returns the table and the notes that explain its cells.
  package func blocks(_ detail: Detail = .all, in frame: ReportFrame) -> [ReportBlock] {
    let rows = rows(detail)
    guard !rows.isEmpty else { return [] }
    var (table, notes) = (self.table(rows, isCompact: false), [String]())
    if frame.format == .terminal ? table.naturalWidth > frame.width : cards.count > 3 {
      table = self.table(rows, isCompact: true)
    }
    let absent = ScoreRow.topics.filter { topic in
      !cards.contains { card in topic.rows.contains { card[$0] != nil } }
    }
    if !absent.isEmpty, detail < .harms {
      notes.append("Not simulated: \(absent.map(\.name).listed).")
    }
    let lost = cards.flatMap(\.lostClusters).distinct
    if !lost.isEmpty, detail < .brief {
      notes.append("The API of a lost cluster (\(lost.listed)) is not counted.")
    }
    let method =
      "Lower is better. Each figure is that of the worst region. Percentiles pool all seeds, and "
      + "other figures are from the worst seed."
      + (rows.contains { !best(in: $0).isEmpty }
        ? " ✓ marks the best design of a row where the designs are comparable." : "")
    return [
      .group([.table(table)] + ReportBlock.paragraphs([notes.joined(separator: " ")])),
      .smallPrint(method),
    ]
  }

  /// Returns the region of `figure` and the start of its period, where there are several.
  private func worstCase(of figure: ScoreFigure?, in card: Scorecard) -> String {
    guard let figure else { return "" }
    let region = figure.region.map {
      figure.isEverywhere ? "all regions" : String($0.trimmingPrefix(provider))
    }
    let period = card.periods.count > 1 && figure.value != 0 ? figure.period : nil
    let start = period.map {
      "\($0.faults.isEmpty ? "step" : "fault") at \(PlainNumber.duration($0.start))"
    }
    return [region, start].compactMap(\.self).joined(separator: ", ")
  }

  /// Returns the table. A compact one has no columns for the worst regions.
  private func table(_ rows: [ScoreRow], isCompact: Bool) -> ReportTable {
    var table = ReportTable(rows[0].isNormal ? "Normal operation" : failureTitle)
    for name in names {
      let title = name.letter.isEmpty ? name.text : name.letter
      table.add(.init(title: title, gap: 2, style: name.style, pageName: name))
    }
    var places: [[String]] = []
    let harms = cards.map(\.harms)
    for (index, row) in rows.enumerated() {
      if !row.isNormal, index > 0, rows[index - 1].isNormal {
        table.rows.append([Span(failureTitle, .title)] + cards.map { _ in Span("") })
        places.append(cards.map { _ in "" })
      }
      let isShare = ScoreRow.sharesOfFailedRequests.contains(row)
      let (figures, best) = (cards.map { isShare ? $0.stated(row) : $0[row] }, best(in: row))
      let texts = row.texts(ofFigures: figures, as: isCompact ? .compactCell : .cell)
      // A design without copies has no lag to simulate.
      let missing = row.isLag ? "-" : "not simulated"
      table.rows.append(
        [Span(" " + title(of: row))]
          + figures.indices.map {
            figures[$0] == nil
              ? Span(missing, .faint)
              : Span(
                texts[$0], best.contains($0) ? .best : harms[$0].contains(row) ? .harm : .plain)
          })
      places.append(zip(cards, figures).map { isCompact ? "" : worstCase(of: $1, in: $0) })
    }
    for index in cards.indices.reversed() where places.contains(where: { !$0[index].isEmpty }) {
      let title = cards[index].periods.count > 1 ? "worst case" : "worst region"
      table.columns.insert(.text(title, gap: cards.count > 1 ? 1 : 2), at: index + 2)
      for row in places.indices {
        table.rows[row].insert(Span(places[row][index], .faint), at: index + 2)
      }
    }
    return table
  }
}

extension ScorecardTable {
  /// Creates the table of `outcomes`. A comparison of Kubernetes clusters has their whole cost, and
  /// any other table that of the traffic if `price`, for a gigabyte between regions, is given.
  init(_ outcomes: [Outcome], price: Int64? = nil, prices: InfrastructurePrices = .init()) {
    let pricesMachines = outcomes.count > 1 && outcomes.allSatisfy { $0.machines != nil }
    var prices = prices
    prices.regionGigabyte = price ?? prices.regionGigabyte
    cards = outcomes.map { outcome in
      var card = Scorecard(outcome)
      if pricesMachines, let machines = outcome.machines {
        card[.cost] = ScoreFigure(value: MonthlyCost(machines, outcome, prices).total)
      } else if let price, let rate = card[.traffic]?.value {
        let month = Int128(Int64(clamping: Int128(rate) * 2_592_000))
        card[.cost] = ScoreFigure(value: Int64(clamping: month * Int128(price) / 1_000_000_000))
      }
      return card
    }
    // A design in which every object has one writer overwrites no update.
    if cards.contains(where: { $0[.lostUpdates] != nil }) {
      for index in cards.indices where cards[index][.lostUpdates] == nil {
        var none = ScoreFigure(value: 0, metric: .lostUpdates)
        none.bySeed = outcomes[index].runs.map { _ in 0 }
        cards[index][.lostUpdates] = none
      }
    }
    names = outcomes.count == 1 ? [BadgedName("")] : outcomes.pageNames
    provider = outcomes.flatMap(\.regions).commonProvider
    failureTitle = outcomes.contains(where: \.isDisturbed) ? "From the fault on" : "Failures"
    let hasSameLoad = outcomes.haveSameDemand
    isComparable = (hasSameLoad, hasSameLoad && outcomes.haveSameFaults)
    isCostOfTraffic = !pricesMachines
    isDisturbed = outcomes.contains(where: \.isDisturbed)
  }
}

extension ScoreRow {
  /// The latencies with which a summary can begin, in order of preference.
  static let leadingLatencies: [ScoreRow] = ([.writeMedian] + latencies).distinct

  /// What a scenario may leave out, with the rows that would show it.
  fileprivate static let topics: [(name: String, rows: [ScoreRow])] = [
    ("end users", [.callsFailed]), ("API clients", [.requestsFailed, .apiDowntime]),
    ("rollouts", [.rollout, .rolloutInFault]),
    ("pods", [.nodesLost, .healthyNotReady, .podsMissingFor]),
    ("data loss", [.dataLoss, .lostWrites, .dataLossWindow]), ("cost", [.cost]),
  ]
}
