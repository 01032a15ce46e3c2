import FedsimResults
import FedsimSimKernel
import FedsimStatistics

extension LagCause {
  /// Returns this cause, with the setting that controls it.
  package func cause(in outcome: Outcome) -> RootCause {
    switch self {
    case .hubWriteLimit where outcome.configuration.federationPreset == .fleet:
      RootCause(.lag(self), .fleetCapacity)
    case .copyRetry where outcome.total(.alarms) > 0:
      RootCause(
        .lag(self), .backoffAfterAlarm,
        key: outcome.system?.failover == .noHub ? nil : .retryBackoff)
    case .skipped where outcome.configuration.federationPreset == .linkerd:
      RootCause(.lag(self), .mirrorGivenUp)
    case .outage: outcome.interruptionOfReplication
    case .quota: outcome.exhaustedQuota
    case .slowDisk: .slowDisk
    default: RootCause(.lag(self), key: setting(in: outcome))
    }
  }

  private func setting(in outcome: Outcome) -> Setting? {
    switch self {
    case .hubWriteLimit: .hubWrites
    case .callLimit: .hubCalls
    case .copyWriteLimit: outcome.configuration.has(.agentWrites) ? .agentWrites : .hubWrites
    case .exportLimit: .exports
    case .claims: .rtt
    case .agentRestart: .electAtHub
    case .workers: .hubWorkers
    case .batchLimit: .batchLimit
    case .lostCommit: .requestTimeout
    case .retryBackoff: .retryBackoff
    case .reconnectBackoff: .watchBackoff
    case .deadStream: .streamDeadAfter
    case .silentMember: .requestTimeout
    case .toleration: .evictAfter
    case .relist: .keyCount
    case .listInterval: .listEvery
    case .clockAhead: .clocksAhead
    case .clockBehind: .clocksAhead
    case .wronglyEvicted: .evictAfter
    case .orphaned: .deletion
    case .soak: .soak
    case .mirrorStopped: outcome.configuration.has(.restartAfter) ? .restartAfter : nil
    case .writeRoundTrips: .mirrorBeside
    case .retransmission:
      outcome.faultsInFocus.contains { $0.kind == .packetLoss } ? .faultLoss : .loss
    case .transit: outcome.configuration.has(.faultDiskDelay) ? nil : .rtt
    default: nil
    }
  }
}

extension Outcome {
  /// The outage that keeps changes from being replicated, as a cause.
  fileprivate var interruptionOfReplication: RootCause {
    if faultsInFocus.map(\.kind).distinct == [.partition] { return .partition }
    return RootCause(.lag(.outage), hasLostCenter ? .clusterDown(roleOfCenter) : nil)
  }

  /// The NOSPACE alarm as a cause, with the clusters that have raised it.
  var exhaustedQuota: RootCause {
    let full = clusters.map(\.name).filter { total(.alarms, filter: Labels(.cluster, $0)) > 0 }
    let hasMirrorExited = configuration.hub == nil && total(.agentExits) > 0
    let alarm = CauseDetail.alarm(clusters: full.map(withoutProvider), exitsMirror: hasMirrorExited)
    return RootCause(.lag(.quota), alarm, key: .quota)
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
