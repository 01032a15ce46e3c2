import FedsimResults
import FedsimSimKernel
import FedsimStatistics
import FedsimText

extension LagCause {
  private func named(_ text: String, _ setting: Setting?) -> RootCause {
    RootCause(.lag(self), text, setting)
  }

  /// Returns the description of this cause, with the setting that controls it.
  func cause(in outcome: Outcome) -> RootCause {
    switch self {
    case .hubWriteLimit where outcome.configuration.federationPreset == .fleet:
      named("the capacity of Fleet's hub, a rate that is fitted to published figures", nil)
    case .copyRetry where outcome.total(.alarms) > 0:
      named(
        "an agent's backoff after the NOSPACE alarm",
        outcome.system?.failover == .noHub ? nil : .retryBackoff)
    case .skipped where outcome.configuration.federationPreset == .linkerd:
      named("a mirror that has given up after its retries", nil)
    default: usualCause(in: outcome)
    }
  }

  private func usualCause(in outcome: Outcome) -> RootCause {
    switch self {
    case .hubWriteLimit: named("the rate limit on the hub's own writes", .hubWrites)
    case .callLimit:
      named("the rate limit on the calls between the hub and a member cluster", .hubCalls)
    case .copyWriteLimit:
      named(
        "the rate limit on the copies that an agent writes",
        outcome.configuration.has(.agentWrites) ? .agentWrites : .hubWrites)
    case .exportLimit: named("the rate limit on the calls that export changes", .exports)
    case .copyWorkers: named("an agent that waits for each write before it begins the next", nil)
    case .claims:
      named("the round trip to the hub that an agent makes before it writes a copy", .rtt)
    case .agentRestart:
      named(
        "the restart of an agent that exited when it lost its Lease at the hub", .electAtHub)
    case .debounce: named("the importer waiting for a pause in the changes", nil)
    case .workers: named("the hub's worker pool", .hubWorkers)
    case .batchLimit: named("agents committing one batch of copies at a time", .batchLimit)
    case .link: named("a congested link", nil)
    case .gossip: named("gossip, whose small rounds can miss a cluster until a full exchange", nil)
    case .outage: outcome.interruptionOfReplication
    case .lostCommit:
      named("the wait for a commit that was lost in an election", .requestTimeout)
    case .retryBackoff: named("the hub's backoff after failed calls", .retryBackoff)
    case .reconnectBackoff: named("the backoff before a watch reconnects", .watchBackoff)
    case .connectRetry: named("the growing wait between attempts to connect", nil)
    case .deadStream: named("a dead watch stream that is not yet detected", .streamDeadAfter)
    case .retransmissionBackoff:
      named("the wait for TCP's next retransmission after the outage", nil)
    case .quota: outcome.exhaustedQuota
    case .hubStart: named("a restarted hub that is filling its caches", nil)
    case .silentMember:
      named("the wait for an etcd member that does not answer", .requestTimeout)
    case .slowDisk: .slowDisk
    case .notReady: named("the time until the hub finds the cluster Ready again", nil)
    case .healthCheck: named("the hub's health check of the object's old cluster", nil)
    case .toleration: named("the hub's toleration of the object's old cluster", .evictAfter)
    case .evictionQueue: named("the hub's rate limit on evictions", nil)
    case .reassignment: named("the time before the hub assigns the object to that cluster", nil)
    case .copyRetry: named("an agent's backoff after a failed write", nil)
    case .lostCall: named("the hub waiting for a lost call to time out", nil)
    case .relist: named("agents fetching full lists", .keyCount)
    case .listInterval: named("the interval between full lists", .listEvery)
    case .clockAhead:
      named("a clock that is ahead, whose updates the others hold back", .clocksAhead)
    case .clockBehind:
      named("its clock being so far behind the hub's that the hub evicts it", .clocksAhead)
    case .wronglyEvicted: named("the hub's eviction of that healthy cluster", .evictAfter)
    case .orphaned: named("the deletion policy, which keeps the copies", .deletion)
    case .rollout: named("a staged rollout that waits for a cluster's report", nil)
    case .soak: named("the soak time between the waves of a rollout", .soak)
    case .earlierDeletion: named("the hub's wait for a cluster to confirm an earlier deletion", nil)
    case .retriesExhausted: named("a hub that has given up after its retries", nil)
    case .skipped: named("a mirror that restarts from a full list, and so misses deletions", nil)
    case .mirrorStopped:
      named(
        "a mirror that has exited", outcome.configuration.has(.restartAfter) ? .restartAfter : nil)
    case .writeRoundTrips:
      named("a mirror beside its source, which copies one revision per round trip", .mirrorBeside)
    case .retransmission:
      named(
        "the retransmission of lost packets",
        outcome.faultsInFocus.contains { $0.kind == .packetLoss } ? .faultLoss : .loss)
    case .transit:
      named(
        "round trips and commits on the way",
        outcome.configuration.has(.faultDiskDelay) ? nil : .rtt)
    }
  }
}

extension Outcome {
  /// The outage that keeps changes from being replicated, as a cause.
  fileprivate var interruptionOfReplication: RootCause {
    if faultsInFocus.map(\.kind).distinct == [.partition] { return .partition }
    guard hasLostCenter else {
      return RootCause(.lag(.outage), "a cluster or its agent being down or cut off", nil)
    }
    let center = system?.failover == .noHub ? "broker or primary" : "hub"
    return RootCause(.lag(.outage), "the outage of the \(center)", nil)
  }

  /// The NOSPACE alarm as a cause, with the clusters that have raised it.
  var exhaustedQuota: RootCause {
    let full = clusters.map(\.name).filter { total(.alarms, filter: Labels(.cluster, $0)) > 0 }
    let place =
      full.count == 1 ? "the cluster \(withoutProvider(full[0]))" : "\(full.count) clusters"
    let hasMirrorExited = configuration.hub == nil && total(.agentExits) > 0
    let effect = hasMirrorExited ? ", which makes the mirror exit" : ""
    return RootCause(.lag(.quota), "the NOSPACE alarm of \(place)\(effect)", .quota)
  }

  /// Whether the cluster through which all changes pass was without a leader for the longest time.
  fileprivate var hasLostCenter: Bool {
    let worst = runs.flatMap { $0.wholeRunRecords(.leaderless) }.max { $0.scalar < $1.scalar }
    guard let worst, worst.scalar > 0, let name = worst.labels[.cluster] else { return false }
    let member = clusters.first { $0.name == name }?.members.first
    return configuration.hub.map { $0 == name }
      ?? (member.flatMap(regionIndex(ofMember:)).map { regions[$0] } == system?.center)
  }
}
