import FedsimPlans
import FedsimResults
import FedsimSimKernel

// Whether the primary has to be replaced, and by which replica.
extension ReplicaGroup {
  private var own: ReplicaView.Replica { view[primary.replica] }

  /// The running replicas other than the primary.
  private var followers: [Int] {
    view.replicas.indices.filter { $0 != primary.replica && view[$0].state == .running }
  }

  /// Those in other clusters that operators would consider. They do not leave a working primary for
  /// a region that is cut off.
  private var remoteFollowers: [Int] {
    followers.filter {
      view[$0].cluster != own.cluster && !(view[$0].isIsolated && primary.isWritable)
    }
  }

  /// The time at which somebody promotes a replica in another cluster; nil if nobody will.
  var promotionTime: SimTime? {
    failedSince.flatMap { start in plan.promoteAfter.map { start + $0 } }
  }

  /// Whether the database itself knows that its primary has failed. An operator knows only what
  /// Kubernetes says, whereas the replicas of a quorum hear from one another.
  var hasFailureBeenNoticed: Bool {
    switch plan.replication {
    case .primary: !own.isReady
    case .lock: primary.lock?.isExpired == true
    default: !primary.isWritable
    }
  }

  /// Whether the primary takes no writes, or is cut off from every replica in another cluster.
  var hasFailedForOtherClusters: Bool {
    let remote = remoteFollowers
    return plan.replication != .quorum
      && (!primary.isWritable
        || !remote.isEmpty && !remote.contains { view.connects(primary.replica, $0) })
  }

  /// Whether only a replica in another cluster can end that failure.
  var needsOtherCluster: Bool {
    let remote = remoteFollowers
    return failedSince != nil && !remote.isEmpty
      && !localCandidates.contains { local in remote.contains { view.connects(local, $0) } }
  }

  /// Returns whether `replica` has the data that a primary needs. Only a person promotes the
  /// standby that Patroni has given up.
  private func hasEnoughData(_ replica: Int, isManual: Bool) -> Bool {
    let stream = streams[replica]
    guard !stream.hasDiverged, !replaced.contains(where: { $0.role.replica == replica }) else {
      return false
    }
    guard waitsForReplicas else { return true }
    if primary.isAlone, primary.lock != nil { return isManual }
    return stream.missingCount == 0 && !(primary.isAlone && primary.isWritable)
  }

  /// Returns whether an automatic failover could choose `replica`, if it had the data.
  private func isAvailable(_ replica: Int) -> Bool {
    guard plan.replication != .quorum else { return view.reachesMajority(replica) }
    let other = view[replica]
    return other.cluster == own.cluster && other.reachesAPI
      && (other.isReady || plan.replication != .primary)
  }

  /// The replicas that an automatic failover can choose.
  var localCandidates: [Int] {
    followers.filter { hasEnoughData($0, isManual: false) && isAvailable($0) }
  }

  /// The replicas in other clusters that somebody can promote, for which they need its API.
  var remoteCandidates: [Int] {
    remoteFollowers.filter { hasEnoughData($0, isManual: true) && view[$0].reachesAPI }
  }

  /// Returns the one of `candidates` with the most writes, and of equal ones the nearest.
  func mostAdvanced(of candidates: [Int]) -> Int? {
    candidates.min {
      (streams[$0].missingCount, streams[$0].delay) < (streams[$1].missingCount, streams[$1].delay)
    }
  }

  /// Returns the replica to which a primary that is being shut down hands over; nil for none.
  func successorOfStoppingPrimary(at now: SimTime) -> Int? {
    guard own.state == .stopping, primary.isWritable else { return nil }
    return mostAdvanced(of: followers.filter { streams[$0].isFlowing(at: now) && isAvailable($0) })
  }

  /// What keeps the primary from being replaced; nil if it needs no successor, or if Kubernetes has
  /// yet to act.
  var blocker: Blocker? {
    if plan.replication == .quorum, !view.replicas.indices.contains(where: view.reachesMajority) {
      return .noMajority
    }
    if !own.isUp, followers.isEmpty { return .noReplica }
    if failsOverAt != nil, !needsOtherCluster { return .failover }
    if needsOtherCluster, plan.promoteAfter == nil {
      // A primary that has only lost its API needs that API back, and no successor.
      return own.isUp && !primary.isWritable ? nil : .noPromotion
    }
    if needsOtherCluster {
      let hasData = remoteFollowers.contains { hasEnoughData($0, isManual: true) }
      return hasData ? .promotion : .staleReplicas
    }
    return hasFailureBeenNoticed && !primary.isWritable && followers.contains(where: isAvailable)
      ? .staleReplicas : nil
  }
}
