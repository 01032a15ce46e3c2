import FedsimControlPlane
import FedsimResults
import FedsimSimKernel

extension Plan {
  /// The number of workers above which a cluster skips Lease renewals by default.
  public static let quietNodesAbove: Int = 100

  /// The metrics to which the kubelets' calls contribute one by one.
  public static let metricsOfKubeletCalls: [Metric] = [
    .writeLatency, .operationsOffered, .operationsSucceeded, .operationsFailed, .operationsPending,
    .errors, .okRatio, .okRate, .writeRate, .outage, .unserved, .downtimeStage, .kindDowntime,
    .kindDowntimeStage, .unavailable,
    .commits, .queueWait, .overloadOffered, .overloadAchieved, .overloadStart, .overloadDuration,
    .walFsync, .backendCommit, .apiRejected, .objectWriteRate, .objectWrites, .objectBytes,
  ]

  /// Returns whether a run may skip the Lease renewals of the healthy nodes of `cluster`. A sweep
  /// that varies `nodes`, or looks at `metricsOfKubeletCalls`, skips none either, unless for the
  /// former `skipIdleHeartbeats` is true.
  ///
  /// The run itself skips none if the renewals would need more than one write for each fsync, half
  /// of their seats, or a tenth of a processor, a link or a disk. With `sharedProcessors`, any load
  /// counts. Otherwise two nodes stay simulated for each zone and API server, and the others count
  /// as renewed on schedule while all of the following hold:
  /// - etcd has a leader, the managers run, and the path from the node to etcd has no fault, packet
  ///   loss or queue.
  /// - A renewal takes at most a second, or less if `nodeGrace` is below 31 s.
  /// - In the last second, no member's processor, apply loop, disk or link was more than half busy.
  /// - The database is below 90% of its quota.
  /// - Any absent etcd member is so far behind that it needs a snapshot anyway.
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
