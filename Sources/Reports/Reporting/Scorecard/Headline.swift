import FedsimDocuments
import FedsimFindings
import FedsimResults
import FedsimScorecards
import FedsimSimKernel
import FedsimText

/// The sentences that state the result: findings, each about one row of the scorecard and its
/// cause, and then their context.
struct Headline {
  /// The number of leader changes that the faults of an ordinary scenario cause.
  private static let fewLeaderChanges: Int64 = 3

  let table: ScorecardTable
  let causes: [MeasuredCauses]
  let objects: ObjectFindings
  /// Whether the figures leave out the clients of lost regions.
  let omitsLostClients: Bool
  /// The winners of a comparison, and what they give up.
  private(set) var ranking: Ranking = .undecided
  /// The findings, the most important first. There is at least one.
  private(set) var findings: [VerdictLine] = []
  /// The sentences on the faults, on what was not harmed and on normal operation.
  private(set) var context: [String] = []

  var outcomes: [Outcome] { causes.map(\.outcome) }

  /// Whether steps make the only requests. So few cannot rank designs, and nothing else can.
  var hasOnlySteps: Bool { !objects.runs.isEmpty && table.latencies.isEmpty }

  /// Creates the sentences about the worst harms, and about every harm that has not ended.
  init(
    _ table: ScorecardTable, _ causes: [MeasuredCauses], _ objects: ObjectFindings,
    omitsLostClients: Bool
  ) {
    self.omitsLostClients = omitsLostClients
    (self.table, self.causes, self.objects) = (table, causes, objects)
    if causes.count > 1, !hasOnlySteps, table.isComparable.normal, table.isComparable.failures {
      ranking = Ranking(table)
    }
    var clauses: [String]
    (findings, clauses) = causes.count > 1 ? (comparison, faults + clients + unharmed) : single
    // Only what happens to the requests of a load matters more than those of steps.
    let isAboutLag = findings.first?.row?.isLag == true
    let position = table.latencies.isEmpty || isAboutLag ? 0 : min(1, findings.count)
    findings.insert(contentsOf: objects.harms, at: position)
    if findings.isEmpty {
      findings = [
        VerdictLine(
          clauses.isEmpty ? "no request ended in the measured time" : clauses.removeFirst())
      ]
    }
    if omitsLostClients { clauses.append("the clients in a lost region decide no winner") }
    context = (clauses + observations).map { $0.capitalizedFirst + "." }
  }

  /// The clauses that answer common questions, whether or not there is a harm.
  var observations: [String] {
    guard outcomes.count == 1 else { return [outcomes.repeatedLeaderChanges].compactMap(\.self) }
    return [eviction, outcomes[0].repeatedLeaderChanges, outcomes[0].callsLeavingRegion]
      .compactMap(\.self)
  }

  /// The clause on leader changes if there are so many that they are a finding of their own.
  var instability: String? {
    guard outcomes.contains(where: { $0.highestLeaderChangeCount > Self.fewLeaderChanges }) else {
      return nil
    }
    return outcomes.count == 1 ? outcomes[0].repeatedLeaderChanges : outcomes.repeatedLeaderChanges
  }

  /// Whether a winner has such leader changes, although another design has at most a third as many.
  var hasUnstableWinner: Bool {
    let counts = outcomes.map(\.highestLeaderChangeCount)
    let fewest = counts.min() ?? 0
    return ranking.winners.contains {
      counts[$0] > Self.fewLeaderChanges && counts[$0] >= fewest * 3
    }
  }

  /// The clause without which a single design's lag would mislead, unless another harm leads.
  var eviction: String? {
    outcomes.count == 1 && table.harms.first?.isLag != false ? outcomes[0].evictionBesideLag : nil
  }

  private var single: ([VerdictLine], [String]) {
    let (card, causes) = (table.cards[0], causes[0])
    let found = DesignFindings(causes)
    let statement = Statement(causes: causes, provider: table.provider)
    let harms = table.harms.filter { !found.isPartOfAnother($0) }
    let latency = [table.leadingLatency].compactMap(\.self).filter {
      !harms.contains($0) && card[$0]?.value != 0
    }
    // A second figure of the same failure comes after the first figures of other failures.
    let ownFailures: [ScoreRow] = causes.failsBesideDowntime ? [.requestsFailedInFault] : []
    let repeated = harms.filter {
      $0.declaration.main.map(harms.contains) == true && !ownFailures.contains($0)
    }
    let chosen = (harms.filter { !repeated.contains($0) } + repeated).prefix(4)
    var findings: [VerdictLine] = []
    var periods: [FaultPeriod] = []
    for row in harms
    where chosen.contains(row) || card.isUnended(row)
      || [.dataLoss, .callDowntime, .leasesLost, .leaseBlocks].contains(row)
    {
      let first = findings.count
      for (index, claim) in statement.claims(about: row).enumerated() {
        var finding = VerdictLine(row, claim, after: findings.last?.reason)
        finding.isUnended = card.isUnended(row)
        // The worst harm of each period comes before the details of another.
        if let period = claim.period, card.periods.count > 1, !periods.contains(period) {
          finding.need = periods.count < 2 ? .required : .wanted
          periods.append(period)
        }
        if [.callDowntime, .leasesLost].contains(row), index == 0 {
          finding.need = .requiredWithCause
        }
        if row == .leaseBlocks || ownFailures.contains(row) { finding.need = .wanted }
        findings.append(finding)
        // The lesser figure of another period would mislead without the worst one.
        if finding.need == .required, !findings[first].isRequired {
          findings[first].need = .required
        }
      }
    }
    let summary = ScoreRow.allCases.filter { $0.isNormal && $0.has(.essential) } + [.readMedian]
    let others = summary.filter {
      card[$0]?.value ?? 0 > 0 && !harms.contains($0) && !latency.contains($0)
    }
    let normal = beforeTheFault(
      (latency + others.prefix(max(0, 2 - harms.count))).map(found.stated).map(statement.clause))
    if findings.isEmpty, let overload = causes.overloads.first {
      findings = [VerdictLine(overload.sentence(in: outcomes[0]))]
    }
    guard findings.isEmpty else {
      return (withEarlierOverload(findings), faults + clients + unharmed + normal)
    }
    let isDisturbed = outcomes[0].isDisturbed
    return ([], isDisturbed ? unharmed + faults + normal : normal + faults + unharmed)
  }

  /// Returns `findings` led by an overload that began before the fault and has left a backlog. The
  /// growing latency would otherwise seem to be the fault's effect. A downtime still comes first.
  private func withEarlierOverload(_ findings: [VerdictLine]) -> [VerdictLine] {
    guard findings[0].row != nil, let overload = causes[0].overloadBeforeFault else {
      return findings
    }
    var line = VerdictLine(overload.sentence(in: outcomes[0]))
    (line.need, line.isBeyondRows) = (.required, true)
    var all = findings
    all.insert(line, at: findings[0].row == .apiDowntime ? 1 : 0)
    return all
  }

  /// Returns `clauses` on normal operation, the first of which says when that was.
  private func beforeTheFault(_ clauses: [String]) -> [String] {
    guard let first = clauses.first, outcomes.contains(where: \.isDisturbed) else { return clauses }
    let words = PeriodWords(outcomes.first { !$0.faults.isEmpty } ?? outcomes[0])
    return ["\(words.before), \(first)"] + clauses.dropFirst()
  }

  /// A clause on how the users connect, on which their downtime depends; empty if they have none.
  var clients: [String] {
    guard table.harms.contains(where: { $0 == .callDowntime || $0 == .callsFailed }),
      let kind = outcomes.common({ $0.configuration.connection }) ?? nil
    else { return [] }
    let habit =
      switch kind {
      case .new: "open a new connection for each call"
      case .pool: "keep a pool of HTTP/1.1 connections"
      case .http2: "keep HTTP/2 connections without pings"
      case .http2Pings: "keep HTTP/2 connections with pings"
      }
    let isProxied = outcomes.allSatisfy { $0.configuration.has(.connectionsEndAt) }
    return ["users \(habit)\(isProxied ? ", which end at the proxy" : "")"]
  }

  /// The clauses that say that no request failed; empty if any did, or if none was made.
  var unharmed: [String] { objects.calm + (objects.harms.isEmpty ? unharmedLoads : []) }

  /// Whether the only design has requests and a partition, and nothing is harmed.
  var survivesPartition: Bool {
    hasOnlyGoodRequests && outcomes[0].isDisturbed
      && outcomes[0].faults.contains { $0.kind == .partition }
  }

  private var hasOnlyGoodRequests: Bool {
    guard case .requests(hasLostClusters: false)? = table.unharmedWork(of: outcomes) else {
      return false
    }
    return outcomes.count == 1 && table.harms.isEmpty && objects.runs.isEmpty
  }

  /// The clauses of `unharmed` for a verdict that has nothing else to say. They add the partition
  /// that the requests survive, or without any fault their latency.
  var unharmedAlone: [String] {
    guard hasOnlyGoodRequests, let calm = unharmed.first else { return unharmed }
    if survivesPartition, let faults = DisruptionDescription(outcome: outcomes[0]).clause {
      return ["\(calm), although \(faults)"]
    }
    guard !outcomes[0].isDisturbed, let row = table.leadingLatency,
      table.cards[0][row]?.value ?? 0 > 0
    else { return unharmed }
    let statement = Statement(causes: causes[0], provider: table.provider)
    return ["\(statement.clause(for: DesignFindings(causes[0]).stated(row))), and \(calm)"]
  }

  private var unharmedLoads: [String] {
    let scope = table.cards.count > 1 ? " in any of the designs" : ""
    switch table.unharmedWork(of: outcomes) {
    case nil: return []
    case .lookupsAfterExport:
      return ["the lookups before a service's first export find no endpoint"]
    case .calls: return ["none of the users' calls fails\(scope)"]
    case .requests(let hasLostClusters):
      let target = hasLostClusters ? " to a remaining cluster" : ""
      let origin = omitsLostClients ? " from a remaining region" : ""
      return ["no request\(origin)\(target) fails\(scope)"]
    }
  }

  /// A clause on the faults that all designs share, or one for each design.
  var faults: [String] {
    let events = outcomes.map { DisruptionDescription(outcome: $0) }
    let clauses = events.map(\.clause)
    if let shared = clauses.common(\.self) {
      return [shared.map { "in this run, \($0)" } ?? events[0].endedEarlyClause].compactMap(\.self)
    }
    return clauses.grouped(by: outcomes.shortNames).map { "in \($1.listed), \($0)" }
  }
}
