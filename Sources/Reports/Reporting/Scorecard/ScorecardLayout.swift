import FedsimDocuments
import FedsimFindings
import FedsimResults
import FedsimScorecards
import FedsimSimKernel
import FedsimText

/// Lays out the scorecards of one or more designs side by side.
package struct ScorecardLayout {
  /// Which rows to show. Every level includes the rows in which someone was harmed.
  package enum Detail: CaseIterable, Comparable {
    case all, major, brief, harms
  }

  package var scores: ScorecardTable
  package var names: [BadgedName]
  private let failureTitle: String
  /// The indexes of the results whose latencies include their faults.
  private var olderResults: [Int] = []

  package init(_ scores: ScorecardTable, names: [BadgedName], failureTitle: String) {
    (self.scores, self.names, self.failureTitle) = (scores, names, failureTitle)
  }

  /// Creates the layout of the `scores` of `outcomes`.
  init(_ scores: ScorecardTable, of outcomes: [Outcome]) {
    self.init(
      scores, names: outcomes.count == 1 ? [BadgedName("")] : outcomes.pageNames,
      failureTitle: scores.isDisturbed ? "From the fault on" : "Failures")
    olderResults = outcomes.indices.filter { outcomes[$0].poolsFaultsWithLatencies }
  }

  private var cards: [Scorecard] { scores.cards }

  /// Returns the rows to show.
  func rows(_ detail: Detail) -> [ScoreRow] {
    let (harms, latency) = (scores.harms, scores.leadingLatency)
    return ScoreRow.allCases.filter { row in
      let isAlwaysShown = row.isNormal || row.has(.alwaysShown)
      guard cards.compactMap({ $0[row] }).contains(where: { isAlwaysShown || $0.value != 0 }),
        !scores.isReplaced(row), !row.has(.shownIfHarmed) || harms.contains(row)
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
    var (table, notes) = (self.reportTable(rows, isCompact: false), [String]())
    if frame.format == .terminal ? table.naturalWidth > frame.width : cards.count > 3 {
      table = self.reportTable(rows, isCompact: true)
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
      + (rows.contains { !scores.best(in: $0).isEmpty }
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
      figure.isEverywhere ? "all regions" : String($0.trimmingPrefix(scores.provider))
    }
    let period = card.periods.count > 1 && figure.value != 0 ? figure.period : nil
    let start = period.map {
      "\($0.faults.isEmpty ? "step" : "fault") at \(PlainNumber.duration($0.start))"
    }
    return [region, start].compactMap(\.self).joined(separator: ", ")
  }

  /// Returns the table. A compact one has no columns for the worst regions.
  private func reportTable(_ rows: [ScoreRow], isCompact: Bool) -> ReportTable {
    let normalTitle = olderResults.count == cards.count ? "Whole run" : "Normal operation"
    var table = ReportTable(rows[0].isNormal ? normalTitle : failureTitle)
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
      let (figures, best) = (cards.map { isShare ? $0.stated(row) : $0[row] }, scores.best(in: row))
      let texts = row.texts(ofFigures: figures, as: isCompact ? .compactCell : .cell)
      // A design without copies has no lag to simulate.
      func missing(in design: Int) -> String {
        row.isLag ? "-" : olderResults.contains(design) ? "not measured" : "not simulated"
      }
      table.rows.append(
        [Span(" " + scores.title(of: row))]
          + figures.indices.map {
            figures[$0] == nil
              ? Span(missing(in: $0), .faint)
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
  func title(of row: ScoreRow) -> String {
    row.title + (row == .cost && isCostOfTraffic ? ", traffic only" : "")
  }
}

extension ScoreRow {
  /// What a scenario may leave out, with the rows that would show it.
  fileprivate static let topics: [(name: String, rows: [ScoreRow])] = [
    ("end users", [.callsFailed]), ("API clients", [.requestsFailed, .apiDowntime]),
    ("rollouts", [.rollout, .rolloutInFault]),
    ("pods", [.nodesLost, .healthyNotReady, .podsMissingFor]),
    ("data loss", [.dataLoss, .lostWrites, .dataLossWindow]), ("cost", [.cost]),
  ]
}
