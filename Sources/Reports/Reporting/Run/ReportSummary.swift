import FedsimDocuments
import FedsimFindings
import FedsimJSON
import FedsimResults
import FedsimScorecards
import FedsimText

/// What a report says in words about one scenario or several: the headline, the causes and notes.
package struct ReportSummary {
  let table: ScorecardTable
  package let causes: [MeasuredCauses]
  let headline: Headline
  /// For each design, the index of the run that pictures show.
  let shownRuns: [Int]
  /// Whether a design's pictures show a seed that has failed an expectation.
  let showsFailedSeed: Bool
  /// The notice that the command was interrupted; nil if it was not.
  let interruption: String?
  let outcomes: [Outcome]
  /// The runs whose named objects are shown; empty if no step names one.
  let objects: [ObjectRun]
  private let prices: InfrastructurePrices
  /// The sentence about violated invariants, which comes first; empty if there are none.
  private let violations: [String]

  /// `price` is that of a gigabyte between regions, in millionths of a dollar.
  package init(
    _ all: [Outcome], _ judgements: [Judgement] = [], price: Int64? = nil,
    prices: InfrastructurePrices = .init()
  ) {
    outcomes = all.map(\.completeOrAll)
    table = ScorecardTable(outcomes, price: price, prices: prices)
    self.prices = prices
    causes = zip(outcomes, table.cards).map(MeasuredCauses.init)
    let ranked = table.withoutLostClients(of: outcomes)
    let failed = outcomes.enumerated().map { $1.failedRun(judgements.dropFirst($0).first) }
    shownRuns = zip(failed, (ranked?.table ?? table).cards).map { $0 ?? $1.typicalRun }
    showsFailedSeed = failed.contains { $0 != nil }
    objects = ObjectRun.all(outcomes, judgements, shown: shownRuns, names: outcomes.shortNames)
    headline = Headline(
      ranked?.table ?? table, ranked?.causes ?? causes, ObjectFindings(runs: objects),
      omitsLostClients: ranked != nil)
    interruption = ReportCaveats.interruptionNotice(of: all)
    violations = judgements.flatMap(\.violations).prefix(1).map {
      "The invariant \($0.violation.invariant) was violated with seed \($0.seed)."
    }
  }

  var layout: ScorecardLayout { ScorecardLayout(table, of: outcomes) }

  /// Returns the whole verdict, or with `isBrief` that of the first screen.
  func verdict(isBrief: Bool = false) -> Conclusion {
    let all = causes.enumerated().map { index, causes in
      let explained = headline.findings.filter { $0.reason != nil && $0.designs.contains(index) }
      return causes.sentences(besides: explained.compactMap(\.row), isBrief: isBrief)
    }
    let stated = headline.findings.filter(\.isBeyondRows).map(\.brief)
    let further =
      all.count == 1
      ? all[0].filter { !stated.contains($0) }
      : all.map(\.first).grouped(by: outcomes.shortNames).map {
        "In \($1.listed), \($0.uncapitalizedFirst)"
      }
    let alerts = [interruption].compactMap(\.self) + violations
    guard isBrief else {
      return Conclusion(
        alerts: alerts, findings: headline.findings,
        causes: further.filter { $0 != headline.findings[0].brief }, context: headline.context)
    }
    let harms = headline.findings.filter { $0.row != nil || $0.isBeyondRows }
    let isAlone = harms.isEmpty && (further.isEmpty || table.isDisturbed)
    let calm = isAlone ? headline.unharmedAlone : headline.unharmed
    let more =
      all.count > 1 ? calm : harms.isEmpty && table.isDisturbed ? calm + further : further + calm
    let observations = headline.observations.map { clause in
      var line = VerdictLine(clause)
      line.need = [headline.eviction, headline.instability].contains(clause) ? .required : .wanted
      return line
    }
    // Without a harm, the sentence on what went well stays the first.
    let opening = harms.isEmpty ? Array(more.prefix(1)) : []
    let lines =
      opening.map { VerdictLine($0) } + observations
      + more.dropFirst(opening.count).map { VerdictLine($0) }
    var found = Conclusion.abridging(harms + lines)
    // A reader must know that the winner keeps changing its leader before choosing it.
    if headline.hasUnstableWinner, let clause = headline.instability,
      let index = found.firstIndex(where: { $0.brief == VerdictLine(clause).brief })
    {
      found.insert(found.remove(at: index), at: 0)
    }
    return Conclusion(alerts: alerts, findings: found.isEmpty ? headline.findings : found)
  }

  /// The keys of a single scenario's result file that say what went wrong, and why.
  var encoded: JSONNode {
    [
      "harms": .strings(table.cards[0].harms.map(\.rawValue)),
      "verdict": .strings(verdict().sentences),
      "causes": .array(causes[0].allBreakdowns.map { $0.encoded(in: outcomes[0]) }),
    ]
  }

  /// The first of `warnings`, which say that the users' downtime cannot be trusted.
  var samplingWarnings: [String] { CallSampling(outcomes: outcomes).warnings }

  /// The warnings about the measurement, and the totals if much was unfinished at the end.
  var warnings: [String] {
    let facts = outcomes.filter { !$0.hasData(.nodesTotal) }.map { ClientExperience(outcome: $0) }
    let dilution = outcomes.compactMap(ReportCaveats.dilutionWarning).prefix(1)
    let general: [String] = samplingWarnings + dilution
    guard facts.count == outcomes.count else { return general }
    let first = facts[0]
    let hasBacklog = facts.count == 1 && first.hasBacklog
    let older = zip(outcomes, outcomes.shortNames).filter(\.0.poolsFaultsWithLatencies).map(\.1)
    let notice = (outcomes.areMeasuredAlike ? [] : older).map {
      "\($0) was saved by an older fedsim, whose latencies include the faults. Simulate it again."
    }
    let totals = hasBacklog ? first.totalsByResult : []
    return general + notice + totals + ReportCaveats(facts: facts).warnings
  }

  /// The federation presets, what the scenarios leave to the defaults of GitOps, and the prices.
  var assumptions: [String] {
    let hosted = outcomes.compactMap { outcome in
      outcome.configuration.assumedGitRegion.map(outcome.withoutProvider)
    }
    return outcomes.federationPresets
      + hosted.prefix(1).map {
        "Git is assumed to be near \($0) and to survive its loss (`gitops.repository`)."
      } + costNotes
  }

  /// What the cost of a comparison includes, or why one with Kubernetes has none for machines.
  private var costNotes: [String] {
    guard table.isCostOfTraffic else {
      let managed =
        outcomes.contains { $0.machines?.managedControlPlanes != 0 }
        ? ", and a managed control plane \(PlainNumber.price(prices.managedControlPlane)) "
          + "(--price-per-cluster)" : ""
      return [
        "The cost covers the declared nodes, the control planes and their traffic. A machine "
          + "costs \(PlainNumber.price(prices.node)) a month (--price-per-node)\(managed)."
      ]
    }
    guard outcomes.count > 1, outcomes.contains(where: { $0.hasData(.nodesTotal) }) else {
      return []
    }
    return [
      "Machines are not priced, because a scenario has clusters under `groups` or was saved by an "
        + "earlier version."
    ]
  }
}
