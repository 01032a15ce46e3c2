import FedsimResults

// Elections that no lost member explains.
extension Outcome {
  /// Returns why leaders keep losing their role in `scope`, if that is behind all elections of
  /// their cluster; otherwise nil.
  func repeatedElections(in scope: CauseScope) -> RootCause? {
    let isRepeated = runs.contains { run in
      let hasElection = run.timeline.contains {
        $0.kind == .leaderLost && scope.contains($0.time, of: run)
      }
      return hasElection
        && run.wholeRunRecords(.stepDowns).contains {
          $0.labels.matches(scope.clusterFilter)
            && $0.scalar >= max(2, run.number(.elections, $0.labels) ?? 0)
        }
    }
    return isRepeated ? causeOfStepDowns(in: scope, areRepeated: true) : nil
  }

  /// Returns why a connected majority has gone without a leader for ten election timeouts, if slow
  /// links or repeated elections explain that; otherwise nil.
  package func failingElections(in scope: CauseScope) -> RootCause? {
    if let repeated = repeatedElections(in: scope) { return repeated }
    let leaderless = value(.leaderless, .value, filter: scope.clusterFilter).present.max() ?? 0
    guard leaderless / 10 > configuration.duration(of: .electionTimeout) ?? .max else { return nil }
    return causeInLinks(scope, areRepeated: true)
  }

  /// Returns whether a queue of this `kind` can hold up a cluster. Slow start does not, nor does a
  /// TCP window unless the load fills it; otherwise it has only the entries that are sent again.
  func canHoldUpRaft(_ kind: QueueKind) -> Bool {
    guard kind == .window else { return kind != .slowStart }
    return hasData(.overloadOffered, filter: Labels(.kind, kind.rawValue))
  }

  /// Returns why a leader that works has lost its role.
  func causeOfStepDowns(in scope: CauseScope, areRepeated: Bool) -> RootCause {
    let queue = Bottleneck(in: self, scope, waitingAtLeast: 100_000_000) {
      $0 != .linkDelay && canHoldUpRaft($0)
    }
    if let queue {
      let detail = CauseDetail.elections(
        areRepeated: areRepeated, .delayedHeartbeats(by: queue.cause))
      return RootCause(.unstableLeader, detail, key: queue.cause.setting)
    }
    return causeInLinks(scope, areRepeated: areRepeated)
      ?? RootCause(.unstableLeader)
  }

  /// Returns the elections with the round trip that is long for their timeout; nil if none is.
  private func causeInLinks(_ scope: CauseScope, areRepeated: Bool) -> RootCause? {
    let key = Setting.electionTimeout
    // If the clusters have different timeouts, etcd's default stands for them.
    let longTrip = (configuration.duration(of: key) ?? 1_000_000_000) / 4
    if Bottleneck(in: self, scope, waitingAtLeast: longTrip / 2, where: { $0 == .linkDelay }) != nil
    {
      return RootCause(.unstableLeader, .elections(areRepeated: areRepeated, .slowLink), key: key)
    }
    let trips = clusters.filter { $0.name == scope.cluster ?? $0.name }.flatMap { cluster in
      let own = cluster.members.compactMap(regionIndex(ofMember:)).filter { $0 < roundTrips.count }
      return own.flatMap { from in own.map { roundTrips[from][$0] } }
    }
    guard let trip = trips.max(), trip > longTrip else { return nil }
    return RootCause(
      .unstableLeader, .elections(areRepeated: areRepeated, .roundTrip(trip)), key: key)
  }
}
