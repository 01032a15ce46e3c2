import FedsimDocuments
import FedsimFindings
import FedsimPlans
import FedsimReporting
import FedsimResults
import FedsimScorecards
import FedsimSimKernel
import FedsimText

/// The report of `fedsim plan`: a recommendation, the layouts side by side, and the assumptions.
package struct TopologyReport: Exportable, Sendable {
  /// The name and version of the JSON document.
  package static let format: String = "fedsim.plan/1"

  let result: PlanResult

  package init(_ result: PlanResult) { self.result = result }

  var request: PlanningRequest { result.request }
  package var layouts: [Assessment] { result.layouts }

  /// The names of the first layout and of its main alternative, if it has one.
  package var rivals: [String] { [layouts.first, runnerUp].compactMap { $0?.name } }

  package func report(_ options: ReportOptions, in frame: ReportFrame) -> Report {
    let scores = ScorecardTable(
      cards: layouts.map(\.scorecard), provider: outcomes.flatMap(\.regions).commonProvider,
      isComparable: (true, true),
      isCostOfTraffic: request.prices.member == 0 && request.prices.cluster == 0)
    let table = ScorecardLayout(
      scores, names: layouts.map { badgedName($0.name, $0) }, failureTitle: "In the worst outage")
    let featured = layouts.indices.filter {
      $0 == 0 || layouts[$0].topology == runnerUp?.topology
        || layouts[$0].topology.shape == .current
    }
    let screen = PlanScreen(
      designs: [.list(layouts.map(legendEntry))], table: table, featured: featured,
      verdict: summary,
      details: [
        ("How to set up \(layouts[0].name)", setupSteps),
        ("Downtime in each outage", layouts.map(downtimes)),
        ("How the layouts are ranked", result.recommended == nil ? [] : [PlanResult.rule]),
        ("Assumptions", assumptions),
        (
          "Sources of the round trips",
          frame.format == .html ? outcomes.flatMap(\.sources).distinct : []
        ),
      ])
    let worst = [layouts[0].worstImpact.outcome]
    let pictures = [
      ReportSection(
        "The worst outage of \(layouts[0].name)", in: [.html],
        StoryChart(ReportSummary(worst))?.pageCharts ?? []),
      ReportSection("Trade-off between latency and recovery", in: [.html], tradeOffChart),
      ReportSection(
        "Map of \(layouts[0].name)", in: [.html], [.memberMap(memberMap(of: layouts[0]))]),
    ]
    return Report(
      cover: { cover }, sections: screen.sections(pictures: pictures, options, in: frame))
  }

  /// Returns a sentence with the downtime of `layout` in each outage that affects it.
  private func downtimes(of layout: Assessment) -> String {
    let texts = ScoreRow.apiDowntime.texts(of: layout.impacts.map { layout.downtime(in: $0) })
    return "\(layout.name): "
      + zip(layout.impacts, texts).map { "\($1) without \($0.outage.title)" }.listed + "."
  }

  /// The outcome of each layout under the outage that all of them share.
  var outcomes: [Outcome] { layouts.map(\.impacts[0].outcome) }

  private func legendEntry(_ layout: Assessment) -> String {
    let title =
      layout.topology.title(for: request)
      + (layout.failures.isEmpty ? "" : "; \(failureClause(layout))")
    return "\(layout.name)\(isRecommended(layout) ? " (recommended)" : ""): \(title)"
  }

  /// Returns `text` in the color of the verdict on `layout`.
  func badgedName(_ text: String, _ layout: Assessment, detail: String = "") -> BadgedName {
    let style: Style = isRecommended(layout) ? .good : layout.failures.isEmpty ? .plain : .bad
    return BadgedName(text, style: style, detail: detail)
  }

  func isRecommended(_ layout: Assessment) -> Bool {
    layout.topology == result.recommended?.topology
  }

  /// Returns the requirement that `verdict` is about, with its limit: "RTO <= 15s".
  func title(of verdict: Assessment.Verdict) -> String {
    let limit = verdict.limit ?? 0
    return switch verdict.requirement {
    case .survive:
      request.excusesLostUsers ? "other regions survive" : "survives a \(request.survives.rawValue)"
    case .reads: "linearizable reads"
    case .rto: "RTO <= \(durationText(limit))"
    case .rpo: limit == 0 ? "RPO = 0" : "RPO <= \(durationText(limit))"
    case .maxWriteP99: "write p99 <= \(durationText(limit))"
    case .budget: "cost <= \(PlainNumber.dollars(limit))"
    case .capacity: "handles the load"
    }
  }

}
