import FedsimResults
import FedsimScorecards
import FedsimSimKernel

/// One of the things that a first screen sets side by side: a design of a comparison, or a service,
/// cluster or client region of a single scenario.
struct ScreenColumn {
  private static let maxCount: Int = 5

  var name: String
  @Indirect var outcome: Outcome
  var card: Scorecard
  /// The label by which a scenario is divided; nil for a whole one.
  var label: LabelName?

  /// Returns the designs of a comparison under their `columnNames`, with the title for those.
  static func titled(_ designs: [ScreenColumn]) -> (title: String, columns: [ScreenColumn]) {
    let (key, names) = designs.map(\.outcome).columnNames
    var columns = designs
    for index in columns.indices { columns[index].name = names[index] }
    return (key.map { "by \($0)" } ?? "", columns)
  }

  /// Returns the parts of a single scenario with their title, or the worst ones if there are many.
  static func parts(of outcome: Outcome, _ whole: Scorecard) -> (
    title: String, columns: [ScreenColumn]
  ) {
    let loads = outcome.labelValues(.load, of: .callsOffered)
    let services = loads.map { outcome.settings[.calledService, of: $0] }.grouped(by: loads)
    let clusters = outcome.hasFederation || !loads.isEmpty ? [] : outcome.clusters.map(\.name)
    let requests: Metric = outcome.hasData(.nodesTotal) ? .apiCommands : .operationsOffered
    let clients = [requests, .callsOffered].flatMap { outcome.labelValues(.region, of: $0) }
    let regions = outcome.regions.filter(clients.contains)
    let (noun, label, groups): (String, LabelName, [(String, [String])]) =
      services.count > 1
      ? ("service", .load, services.map { ($0, $1) })
      : clusters.count > 1
        ? ("cluster", .cluster, clusters.map { ($0, [$0]) })
        : ("region", .region, regions.map { (outcome.withoutProvider($0), [$0]) })
    guard groups.count > 1 else { return ("", []) }
    let all = groups.map { name, values in
      var own = outcome
      for run in own.runs.indices {
        own.runs[run].records.removeAll { $0.labels[label].map(values.contains) == false }
        own.runs[run].series.removeAll { $0.labels[label].map(values.contains) == false }
        own.runs[run].phased.removeAll { $0.labels[label].map(values.contains) == false }
        for period in own.runs[run].periods.indices {
          own.runs[run].periods[period].records.removeAll {
            $0.labels[label].map(values.contains) == false
          }
        }
      }
      var card = label == .region ? Scorecard(outcome, region: values[0]) : Scorecard(own)
      // Only the outage of a load says whether that load has recovered.
      card[.callDowntime] =
        card.callOutages.map(\.downtime).reduce(nil, ScoreFigure.worse) ?? card[.callDowntime]
      // A cluster that answers nothing has no latency of its own.
      for row in ScoreRow.leadingLatencies where card[row] == nil && card.showsHarm(.apiDowntime) {
        card[row] = whole[row]?.isUnanswered == true ? whole[row] : nil
      }
      return ScreenColumn(name: name, outcome: own, card: card, label: label)
    }
    guard all.count > maxCount else { return ("by \(noun)", all) }
    let sizes = all.map { Scorecard.rankedRows.map($0.card.severity).reduce(0, +) }
    let worst = all.indices.sorted { (sizes[$1], $0) < (sizes[$0], $1) }.prefix(maxCount - 1)
    return ("worst of \(counted(all.count, noun))", worst.map { all[$0] })
  }

  /// Returns whether the column has its own share of `metric`.
  func divides(_ metric: Metric?) -> Bool {
    guard let label else { return true }
    return metric?.entry.labels.contains(label) == true
      && (label != .load || metric?.entry.prerequisites.contains(.calls) == true)
  }
}
