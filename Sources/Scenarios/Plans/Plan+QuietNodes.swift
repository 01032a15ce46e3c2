import FedsimControlPlane
import FedsimResults
import FedsimSimKernel

extension Plan {
  /// The number of workers above which a cluster skips Lease renewals by default.
  public static let quietNodesAbove: Int = 100

  /// The metrics to which the kubelets' calls contribute one by one.
  public static let metricsOfKubeletCalls: [Metric] = [
    .writeLatency, .operationsOffered, .operationsSucceeded, .operationsFailed, .operationsPending,
    .errors, .okRatio, .okRate, .writeRate, .outage, .unserved, .downtimeStage, .unavailable,
    .commits, .queueWait, .overloadOffered, .overloadAchieved, .overloadStart, .overloadDuration,
    .walFsync, .backendCommit, .apiRejected, .objectWriteRate, .objectWrites, .objectBytes,
  ]

  /// Returns whether a run may skip the Lease renewals of the healthy nodes of `cluster`.
  public func maySkipRenewals(of cluster: KubernetesPlan) -> Bool {
    let etcd = groups[cluster.group]
    let isWanted = etcd.skipsIdleHeartbeats ?? (cluster.workerCount > Self.quietNodesAbove)
    let isExamined = rules.contains { rule in
      guard case .metric(let metric, _) = rule.subject else { return false }
      return Self.metricsOfKubeletCalls.contains { $0 == metric || $0 == rule.against?.metric }
    }
    // These count, replay, take back or watch single entries of the log.
    let needsEachEntry =
      waitsForCommits || etcd.members.contains(where: \.joinsLater)
      || steps.contains { $0.isRecovery && $0.group == cluster.group }
      || loads.contains { $0.mix.contains { $0.operation == .watch } }
    // With a shorter timeout, a kubelet would ping its server between two renewals.
    let isPinging = cluster.settings.connectionTimeout < KubernetesSettings.nodeLeaseInterval * 2
    return isWanted && !isExamined && !needsEachEntry && !isPinging
  }

  /// Whether a fault or a step starts when a certain index is committed.
  public var waitsForCommits: Bool {
    faults.contains { if case .commitReached = $0.start { true } else { false } }
      || steps.contains { if case .event(.commitReached) = $0.start { true } else { false } }
  }
}
