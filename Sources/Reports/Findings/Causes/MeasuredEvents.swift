import FedsimResults
import FedsimScorecards
import FedsimSimKernel
import FedsimStatistics

/// What was counted between the start of a failure and its effects.
struct MeasuredEvents {
  @Indirect var outcome: Outcome
  let card: Scorecard

  /// Returns a scalar in the worst seed.
  private func worst(_ metric: Metric, _ filter: Labels = .none) -> Int64 {
    outcome.value(metric, .value, filter: filter).present.max() ?? 0
  }

  /// What lies at the start of a failure although the scenario has no fault for it.
  var origins: [Remark] {
    let harms = card.harms
    // A rollout that does not finish has a recorded reason of its own.
    var found =
      unfinishedRollout == nil ? DisruptionHistory(outcome: outcome).unfinishedSteps : []
    if harms.contains(.healthyNotReady) {
      found += outcome.warnings.filter { $0.code == ScenarioWarning.timersMustFail }.map {
        .timersMustFail(warning: $0.text)
      }
    }
    guard !harms.isEmpty else { return found }
    if card.isUnended(.apiDowntime) { found += outcome.remainingAlarm }
    found += outcome.returningAlarm + outcome.lateConnections
    // The requests of kubectl have no waits of their own, which would show a stall.
    let stall = outcome.hasData(.nodesTotal) ? outcome.histogram(.walFsync).max : 0
    if !outcome.configuration.has(.faultDiskDelay), worst(.elections) > 0,
      stall >= outcome.configuration.duration(of: .electionTimeout) ?? .max
    {
      found.append(.diskStall(stall, RootCause(.latency(.leaderDisk), key: .disk)))
    }
    if ClientExperience(outcome: outcome).hasClusterWithoutLeader {
      found.append(.neverALeader)
    }
    return found
  }

  /// Returns the cause of a harm that has no breakdown; nil if none is known.
  func diagnosis(for row: ScoreRow) -> Diagnosis? {
    // Without a fault, only refused writes make a mirror give up changes.
    if row == .lostWrites, outcome.faults.isEmpty,
      outcome.total(.lagShare, filter: Labels(.kind, LagCause.quota.rawValue)) > 0
    {
      return Diagnosis(.cause(outcome.exhaustedQuota))
    }
    if row == .lostUpdates {
      return Diagnosis(.cause(RootCause(.setting(.conflicts), key: .conflicts)))
    }
    if row == .doubleRun, outcome.system?.failover == .on {
      return Diagnosis(.cause(RootCause(.setting(.evictAfter), key: .evictAfter)))
    }
    let isNeverReady = outcome.steps.contains { outcome.configuration.step($0.text).isNeverReady }
    if [.podsMissingFor, .podsDown].contains(row), isNeverReady {
      return Diagnosis(.badVersion)
    }
    if let cause = row == .catchUp ? causeOfCatchUp : causeOfSlowdown(in: row) {
      return Diagnosis(.cause(cause))
    }
    guard card.isUnended(row), let run = card[row].map({ outcome.runs[$0.worstRun] }) else {
      return nil
    }
    let inForce = run.disruptions.filter { $0.end ?? .max >= run.endTime }
      .compactMap { $0.fault(among: outcome.faults)?.clause }
      .map(outcome.withoutProvider).filter { !$0.isEmpty }
    if !inForce.isEmpty { return Diagnosis(.faultsInForce(inForce.distinct)) }
    let isOverloaded = Overload(ofRequestsIn: outcome) ?? Overload(ofChangesIn: outcome) != nil
    return isOverloaded ? Diagnosis(.overload) : nil
  }

  /// Returns what has held up the catch-up of a member for half of its time; nil if nothing has.
  private var causeOfCatchUp: RootCause? {
    guard let figure = card.stated(.catchUp), let time = figure.value else { return nil }
    let member = figure.place.with(kind: DowntimeStage.reconnecting.rawValue)
    if worst(.outOfContact, member) >= time / 2 {
      return Blocker.reconnecting.part(0, in: outcome).cause
    }
    let scope = CauseScope(phases: [.fault, .after])
    return Bottleneck(in: outcome, scope, waitingAtLeast: 100_000_000, lasting: time / 4)?.cause
  }

  /// Returns whether 1% of the reads behind a p99 have a trip to another region of half of it.
  private func isDueToRemoteReads(_ figure: ScoreFigure) -> Bool {
    let reads = outcome.histogram(.staleReadLatency, filter: figure.filter, phase: figure.phase)
    let trips = outcome.histogram(.remoteReadTrip, filter: figure.filter, phase: figure.phase)
    let long = trips.nonZero.filter { $0.value >= (figure.value ?? 0) / 2 }
    return long.reduce(0) { $0 + $1.count } * 100 >= max(1, reads.count)
  }

  /// Returns the fault that has slowed down requests which have no waits of their own, such as
  /// serializable reads or those of kubectl; nil if none was measured to be large enough.
  private func causeOfSlowdown(in row: ScoreRow) -> RootCause? {
    guard let measured = row.measured, measured.quantity.isRequest, measured.quantity != .call,
      !row.isNormal, let figure = card.stated(row), let time = figure.value
    else { return nil }
    if measured.quantity == .serializableRead, measured.isTail, isDueToRemoteReads(figure) {
      return RootCause(.latency(.clientTrip), .remoteMemberTrip, key: .clientMembers)
    }
    let stalls = outcome.histogram(.retransmissionWait, filter: figure.place)
    if measured.isTail, stalls.max >= time / 2 { return .retransmission }
    if outcome.faults.isEmpty, outcome.configuration.duration(of: .stepTime) ?? 0 >= time / 2 {
      return StageCauses(in: outcome).cause(of: .backendBlocked, [])
    }
    let scope = CauseScope(
      measured.period, cluster: figure.filter[.cluster], region: figure.filter[.region], in: outcome
    )
    let needsDisk = ![.serializableRead, .lookup].contains(measured.quantity)
    let lasting = scope.length(in: outcome) / (measured.isTail ? 100 : 4)
    // The backlog of a member that was cut off fills only its own connection.
    let hasBacklog = worst(.outOfContact) > 0
    let queue = Bottleneck(in: outcome, scope, waitingAtLeast: time / 8, lasting: lasting) {
      if hasBacklog, [.window, .slowStart].contains($0) { return false }
      return needsDisk || ![.slowDisk, .diskThroughput, .apply].contains($0)
    }
    return queue?.kind == .slowDisk ? .slowDisk : queue?.cause
  }

  /// Returns what the control plane went through, and what it did not do. The causes of the
  /// `explained` rows have been given already.
  func effects(besides explained: [ScoreRow]) -> [Remark] {
    let harms = card.harms
    let isExplained = explained.contains { card[$0]?.value == nil && $0 != .dataLoss }
    let rollout = isExplained ? nil : unfinishedRollout.map(Remark.unfinishedRollout)
    var found =
      [rollout, newQuorum].compactMap(\.self) + federationEvents
    if harms.contains(.podsMissingFor) { found += unmovedPods }
    found += neededReplicas
    guard outcome.hasData(.nodesTotal), !harms.isEmpty else { return found }
    let counts = [Metric.elections, .apiRestarts, .managerExits].map { worst($0) }
    guard counts.contains(where: { $0 > 0 }) else { return found }
    return found + [.restarts(elections: counts[0], apiServers: counts[1], managers: counts[2])]
  }

  /// The number of replicas that each overloaded service needs.
  private var neededReplicas: [Remark] {
    var found: [Remark] = []
    for service in outcome.labelValues(.service, of: .neededReplicas) {
      let own = Labels(.service, service)
      let needed = worst(.neededReplicas, own)
      // A limit that the pods never reach in this run would hold them back next.
      if let limit = outcome.configuration.service(service).maxReplicas, limit < needed,
        outcome.clusters.count == 1, card.isUnended(.callDowntime),
        worst(.callRootCauses, own.with(kind: Blocker.replicaLimit.rawValue)) == 0
      {
        found.append(.lowReplicaLimit(service: service, needed: needed, limit: limit))
      }
      // More replicas do not help pods that wait for something else.
      if worst(.callRootCauses, own.with(kind: CallFailure.overload.rawValue)) * 10
        > worst(.callsFailed)
      {
        found.append(.neededReplicas(service: service, needed: needed))
      }
    }
    return found
  }

  /// The member that completes the quorum only during the fault; nil if writes are no slower then.
  private var newQuorum: Remark? {
    guard let slow = card.harmfulChanges(in: .of(.write, .fault)).first, outcome.clusters.count == 1
    else { return nil }
    let outcome = outcome.limited(to: slow.figure.period)
    guard outcome.total(.leaderChanges) == 0 else { return nil }
    let deciders = [RunPhase.normal, .fault].map {
      WhySplit.all(of: outcome, .write, $0).first?.deciders.first?.member
    }
    guard let before = deciders[0], let during = deciders[1],
      outcome.regionIndex(ofMember: before) != outcome.regionIndex(ofMember: during)
    else { return nil }
    let (new, old) = (
      outcome.configuration.label(ofMember: during), outcome.configuration.label(ofMember: before)
    )
    return .newQuorum(member: new, insteadOf: old, Occasion(.fault, of: outcome.focus))
  }

  /// What a federation did to its own workloads.
  private var federationEvents: [Remark] {
    func times(of impact: FaultImpact) -> Int64? {
      outcome.histogram(.aftermath, filter: Labels(.kind, impact.rawValue)).value(of: .max)
    }
    let isOrphaned =
      outcome.configuration.orphansCopies
      && outcome.hasData(.rolloutPods, filter: Labels(.operation, "delete"))
    // An edit that is still in place counts until the end of the run.
    let staysEdited = card[.drift]?.value.map { time in
      outcome.steps.compactMap(\.start).contains {
        (outcome.duration &- $0 &- time).magnitude < 2_000_000_000
      }
    }
    let remarks: [Remark?] = [
      card.lagToDownCluster.map {
        .lagToDownCluster($0, isReceiverDown: $0.awaitsOwnCluster(in: outcome))
      },
      times(of: .fenced).map { _ in .fencedCluster },
      times(of: .lastCopyDeleted).map { _ in .lastCopyDeleted },
      times(of: .forgotten).map(Remark.forgottenServices), wrongVerdict,
      isOrphaned ? .orphanedPods : nil, staysEdited == true ? .unrevertedEdit : nil,
    ]
    return remarks.compactMap(\.self)
  }

  /// A healthy cluster that the hub marks NotReady; nil if there is none.
  private var wrongVerdict: Remark? {
    guard outcome.hasData(.failover, filter: FailoverStage.mistaken.filter) else { return nil }
    let skewed = outcome.runs.flatMap { $0.wholeRunRecords(.changesNotCopied) }.filter {
      $0.labels[.kind] == LagCause.clockBehind.rawValue
    }
    guard let region = skewed.first?.labels[.to], !card.showsHarm(.changesNotCopied) else {
      return .mistakenHealthCheck
    }
    return .skewedCluster(region: region, LagCause.clockBehind.cause(in: outcome))
  }

  /// Why lost pods are not started elsewhere.
  private var unmovedPods: [Remark] {
    let (stopped, replaced) = (worst(.podsStopped), worst(.podsReplaced))
    // The stages of a Kubernetes cluster's pods say so themselves.
    if outcome.system?.failover == .off, replaced == 0, stopped == 0 {
      return [.failoverOff]
    }
    var found: [Remark] = []
    if replaced > 0, replaced < stopped {
      found.append(.fewPodsReplaced(replaced, of: stopped))
    }
    if worst(.nodesShort) > 0, worst(.podsEvicted) > 0 {
      found.append(.missingNodes(worst(.nodesShort)))
    }
    return found
  }

  /// The recorded reason why a rollout does not finish; nil if all do.
  var unfinishedRollout: Diagnosis? {
    let figures = [card[.rollout], card[.rolloutInFault]].compactMap(\.self)
    guard let filter = figures.first(where: { $0.value == nil })?.filter else { return nil }
    if worst(.rolloutsUnfinished, filter.with(kind: "notApplied")) > 0,
      worst(.failedSyncs, Labels(.kind, "abandoned")) > 0
    {
      return Diagnosis(.abandonedSync)
    }
    if worst(.rolloutsUnfinished, filter.with(kind: "unscheduled")) > 0,
      let blocker = [Blocker.spread, .volumeZone, .pinnedRegion, .newNode, .nodeLimit, .noRoom]
        .first(where: {
          worst(.rolloutWaits, filter.with(kind: $0.rawValue)) > 0
        })
    {
      var cause = blocker.part(0, in: outcome).cause
      cause.effect = .pendingPods
      return Diagnosis(.cause(cause))
    }
    // A change that reaches no cluster waits for whatever still blocks deployments.
    if worst(.rolloutsUnfinished, filter.with(kind: "notApplied")) > 0,
      let last = outcome.runs.lazy.flatMap({
        $0.remainingBlockers(of: .deployPartlyBlockedBy, .none)
      }).first,
      let blocker = last[.kind].flatMap(Blocker.init)
    {
      return Diagnosis(.cause(blocker.part(0, cluster: last[.cluster], in: outcome).cause))
    }
    let isStuck = outcome.configuration.step(filter[.load] ?? "").isNeverReady
    let recorded = RolloutObstacle.allCases.first {
      worst(.rolloutsUnfinished, filter.with(kind: $0.rawValue)) > 0
    }
    return (isStuck ? .badVersion : recorded).map { Diagnosis(.rollout($0)) }
  }
}
