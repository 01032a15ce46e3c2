import FedsimPlans
import FedsimRaftHost
import FedsimSimKernel

extension ServerRules {
  /// Time to index one version of a key: 1 s was measured for 200,000 (etcd-io/etcd pull request
  /// 6846).
  private static let indexingTime = SimDuration.microseconds(5)

  /// Creates the behavior of an etcd release on a disk whose fsyncs take `sync`. A backend commit
  /// needs two fsyncs: one for the data pages and one for the meta page (bbolt tx.go, Commit).
  init(of version: EtcdVersion, sync: QuantileTable) {
    self.init()
    isWhole = true
    indexing = Self.indexingTime
    // These three are measured (Benchmarks/sizes).
    openingMegabyte = .microseconds(2_500)
    (compactingVersion, compactingMegabyte) = (.microseconds(1), .microseconds(400))
    forcedCommit = SimDuration(nanoseconds: 2 * sync.quantile(partsPerMillion: 500_000))
    adopt(version)
  }

  /// Switches to the behavior of another etcd release, on the same disk.
  public mutating func adopt(_ version: EtcdVersion) {
    logTruncationInterval = version.logTruncationInterval
    addsMembersByQuorum = version.addsMembersByQuorum
    countsPromotedLearnerAsStarted = version.countsPromotedLearnerAsStarted
    pausesAfterSlowBatches = version.pausesAfterSlowBatches
    commitsOnLeaseRevocation = version.commitsOnLeaseRevocation
    retriesReads = version.retriesReads
    confirmsBeforeRevoking = version.confirmsBeforeRevoking
    appliesBeforeRenewingKnownLease = version.appliesBeforeRenewing && !version.hasFastKeepAlives
    appliesBeforeRenewingUnknownLease = version.appliesBeforeRenewing
    // Both releases commit the backend first. etcd 3.6 then writes the snapshot and its WAL record
    // synchronously, and 3.5 in the background (server.go, snapshot).
    snapshotSaving = version.logTruncationInterval == nil ? forcedCommit : forcedCommit * 2
  }
}
