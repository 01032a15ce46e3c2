import FedsimDocuments
import FedsimFindings
import FedsimResults
import FedsimScorecards
import FedsimSimKernel

/// One of the things whose latencies a first screen sets side by side: a design of a comparison, or
/// a service, cluster or client region of a single scenario.
struct ScreenColumn {
  private static let maxCount: Int = 5

  var name: String
  @Indirect var outcome: Outcome
  var card: Scorecard
  /// The label by which a scenario is divided; nil for a whole one.
  var label: LabelName?

  /// Returns a column for each of the `designs`, under its name in charts.
  static func designs(_ designs: [MeasuredCauses]) -> [ScreenColumn] {
    let names = designs.count > 1 ? designs.map(\.outcome).columnNames.names : [""]
    return zip(names, designs).map { ScreenColumn(name: $0, outcome: $1.outcome, card: $1.card) }
  }

  /// Returns the parts of a single scenario, or the worst ones if there are many. A comparison has
  /// none.
  static func parts(of summary: ReportSummary) -> [ScreenColumn] {
    guard summary.outcomes.count == 1 else { return [] }
    let (outcome, whole) = (summary.outcomes[0], summary.table.cards[0])
    let loads = outcome.labelValues(.load, of: .callsOffered)
    let services = loads.map { outcome.configuration.load($0).service }.grouped(by: loads)
    let clusters = outcome.hasFederation || !loads.isEmpty ? [] : outcome.clusters.map(\.name)
    let requests: Metric = outcome.hasData(.nodesTotal) ? .apiCommands : .operationsOffered
    let clients = [requests, .callsOffered].flatMap { outcome.labelValues(.region, of: $0) }
    let regions = outcome.regions.filter(clients.contains)
    let (label, groups): (LabelName, [(String, [String])]) =
      services.count > 1
      ? (.load, services.map { ($0, $1) })
      : clusters.count > 1
        ? (.cluster, clusters.map { ($0, [$0]) })
        : (.region, regions.map { (outcome.withoutProvider($0), [$0]) })
    guard groups.count > 1 else { return [] }
    let all = groups.map { name, values in
      let own = outcome.keeping(label, among: values)
      var card = label == .region ? Scorecard(outcome, region: values[0]) : Scorecard(own)
      // A cluster that answers nothing has no latency of its own.
      for row in ScoreRow.leadingLatencies where card[row] == nil && card.showsHarm(.apiDowntime) {
        card[row] = whole[row]?.isUnanswered == true ? whole[row] : nil
      }
      return ScreenColumn(name: name, outcome: own, card: card, label: label)
    }
    guard all.count > maxCount else { return all }
    let sizes = all.map { Scorecard.rankedRows.map($0.card.severity).reduce(0, +) }
    let worst = all.indices.sorted { (sizes[$1], $0) < (sizes[$0], $1) }.prefix(maxCount - 1)
    return worst.map { all[$0] }
  }

  /// Returns the `parts` if each has its own share of the latency in `row`, or else the `designs`.
  static func columns(for row: ScoreRow, designs: [ScreenColumn], parts: [ScreenColumn])
    -> [ScreenColumn]
  {
    parts.first?.divides(designs[0].card[row]?.metric) == true ? parts : designs
  }

  /// Returns whether the column has its own share of `metric`.
  private func divides(_ metric: Metric?) -> Bool {
    guard let label else { return true }
    return metric?.entry.labels.contains(label) == true
      && (label != .load || metric?.entry.prerequisites.contains(.calls) == true)
  }
}
