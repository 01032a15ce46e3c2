import FedsimResults

/// The sentences that open a report: the findings, their causes, and notes on the numbers.
struct ReportSummary {
  /// The notice that the command was interrupted; nil if it was not.
  let interruption: String?
  private(set) var findings: [String]
  private(set) var causes: [String]
  /// Further paragraphs, which follow the causes.
  private var others: [String] = []
  /// The numbers of requests and changes by how they ended; empty in a comparison.
  private(set) var totals: [String] = []
  /// Whether so much work was pending or lost at the end that `totals` must not be left out.
  private(set) var hasUnfinishedWork: Bool = false
  /// The federation preset and the assumptions about GitOps of each scenario that has any.
  let presets: [String]
  /// The range of the main numbers over the seeds; nil for one seed.
  private let seedRange: String?
  let warnings: [String]

  /// Summarizes one scenario. `isBrief` leaves out details that a table or `--chart why` shows.
  init(_ outcome: Outcome, _ judgement: Judgement, isBrief: Bool = false) {
    let facts = ClientExperience(outcome: outcome.completeOrAll)
    if let kubernetes = KubernetesFacts(facts.outcome) {
      let problems = RunFindings(facts: facts, judgement: judgement).problems
      let calls = CallFacts(facts.outcome)?.findings
      self.init(
        [outcome], problems + (calls ?? kubernetes.findings),
        others: calls == nil ? [] : [kubernetes.findings.joined(separator: " ")],
        note: kubernetes.seedNote)
      return
    }
    if let calls = [CallFacts]([facts.outcome])?.first {
      let problems = RunFindings(facts: facts, judgement: judgement).problems
      let lag = ReplicationSummary(facts.outcome)?.sentence
      self.init([outcome], problems + calls.findings, others: [lag ?? ""], note: nil)
      return
    }
    let findings = RunFindings(facts: facts, judgement: judgement).sentences()
    self.init([outcome], [facts], findings, CauseSummary(facts: facts, isBrief: isBrief).sentences)
    totals = facts.totalsByResult
    hasUnfinishedWork =
      facts.count(.operationsPending) > facts.count(.operationsOffered) / 20
      || facts.count(.changesPending) > facts.count(.changesMade) / 20
      || [.changesLost, .leasesPending].contains { facts.count($0) > 0 }
  }

  /// Summarizes the differences between scenarios.
  init(comparing outcomes: [Outcome], isBrief: Bool = false) {
    if let calls = [CallFacts](outcomes.map(\.completeOrAll)) {
      let findings = calls.enumerated().map {
        "\(letter($0)): "
          + ($1.findings + $1.failureCauses.prefix(1).map { "Of the failed calls, " + $0 }
          + (KubernetesFacts($1.outcome)?.deliveryFindings ?? [])).joined(
            separator: " ")
      }
      let note = calls.lazy.compactMap { KubernetesFacts($0.outcome)?.seedNote }.first
      self.init(outcomes, [findings[0]], others: Array(findings.dropFirst()), note: note)
      return
    }
    if let clusters = [KubernetesFacts](outcomes.map(\.completeOrAll)) {
      let notes = [clusters.comparisonNote, clusters[0].seedNote].compactMap(\.self)
      let findings = clusters.enumerated().map {
        "\(letter($0)): \($1.findings.joined(separator: " "))"
      }
      self.init(
        outcomes, [findings[0]], others: Array(findings.dropFirst()),
        note: notes.joined(separator: " "))
      return
    }
    let answer = ComparisonSummary(outcomes.map(\.completeOrAll), isBrief: isBrief)
    self.init(outcomes, answer.facts, answer.sentences(), answer.causes)
  }

  private init(
    _ outcomes: [Outcome], _ facts: [ClientExperience], _ findings: [String], _ causes: [String]
  ) {
    let caveats = ReportCaveats(facts: facts)
    (self.findings, self.causes, presets) = (findings, causes, outcomes.federationPresets)
    (seedRange, warnings) = (caveats.seedRange, caveats.warnings)
    interruption = ReportCaveats.interruptionNotice(of: outcomes)
  }

  /// Creates the summary of Kubernetes scenarios, whose tables explain the causes. `others` are the
  /// findings of further scenarios.
  private init(_ outcomes: [Outcome], _ findings: [String], others: [String] = [], note: String?) {
    (self.findings, causes, self.others) = (findings, [], others)
    let clusters = outcomes.map(KubernetesFacts.init)
    let notes = zip(outcomes, clusters).map { outcome, facts in
      facts.map { ([outcome].federationPresets + $0.deliveryNotes).joined(separator: " ") } ?? ""
    }
    presets = notes.enumerated().filter { !$1.isEmpty }.map {
      outcomes.count > 1 ? "\(letter($0)): \($1)" : $1
    }
    (seedRange, warnings) = (note?.isEmpty == true ? nil : note, [])
    interruption = ReportCaveats.interruptionNotice(of: outcomes)
  }

  /// Keeps only the first `count` findings and the first `count - 1` causes.
  mutating func shorten(to count: Int) {
    (findings, causes) = (Array(findings.prefix(count)), Array(causes.prefix(count - 1)))
  }

  /// The notice of an interruption, the findings and the causes, as one paragraph each.
  var paragraphs: [String] {
    ([interruption ?? "", findings.joined(separator: " "), causes.joined(separator: " ")] + others)
      .filter { !$0.isEmpty }
  }

  /// The sentences below the tables: the totals, the range over the seeds, and the warnings.
  var notes: [String] { totals + [seedRange].compactMap(\.self) + warnings }
}
