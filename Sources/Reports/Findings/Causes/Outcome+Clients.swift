import FedsimResults
import FedsimScorecards
import FedsimStatistics

// The causes that lie in the connections and leases of etcd's clients, and in operators' steps.
extension Outcome {
  private func longest(_ part: DisconnectionPart) -> Int64 {
    histogram(.disconnected, filter: Labels(.kind, part.rawValue)).max
  }

  /// Why clients had no connection although their member ran; empty if none did.
  package var lateConnections: [Remark] {
    let (stop, backoff) = (longest(.gracefulStop), longest(.backoff))
    let found = LateConnections(
      shutdownDelay: stop >= 1_000_000_000 ? stop : nil, backoff: backoff > 0 ? backoff : nil,
      areOfAPIServers: hasData(.nodesTotal), isPinned: stop > 0 && configuration.usesLocalEtcd)
    return found.shutdownDelay ?? found.backoff == nil ? [] : [.lateConnections(found)]
  }

  /// A NOSPACE alarm that was disarmed without freeing space, and has returned.
  package var returningAlarm: [Remark] {
    let hasReturned = runs.contains { run in
      run.wholeRunRecords(.disarmedWhileFull).contains { disarmed in
        run.wholeRunRecords(.alarms).contains { $0.labels == disarmed.labels && $0.scalar > 1 }
      }
    }
    return hasReturned ? [.returningAlarm] : []
  }

  /// A NOSPACE alarm in a cluster that was defragmented, but never disarmed.
  package var remainingAlarm: [Remark] {
    let isForgotten = labelValues(.cluster, of: .alarms).contains { name in
      let cluster = Labels(.cluster, name)
      return total(.alarms, filter: cluster) > 0
        && hasData(.stepsFailed, filter: cluster.with(kind: "defragment"))
        && !hasData(.stepsFailed, filter: cluster.with(kind: "disarmAlarm"))
    }
    return isForgotten ? [.remainingAlarm] : []
  }

  /// Returns the waits of the dead holder's lease that has blocked others for longest.
  func blockingLease(_ figure: ScoreFigure) -> Breakdown? {
    let parts = LeaseWait.allCases.map { wait in
      let time = runs[figure.worstRun].number(.abandonedLeaseWait, Labels(.kind, wait.rawValue))
      return Breakdown.Part(wait.cause, time ?? 0)
    }
    var found = Breakdown(
      .leaseBlocks, .init(.deadLease, isLowerBound: figure.isUnrecovered), parts)
    found?.hasOwnWaits = true
    return found
  }

  /// Returns the leases of `figure` by what has held up their renewal.
  package func lostLeases(_ figure: ScoreFigure) -> Breakdown? {
    let run = runs[figure.worstRun]
    let parts = run.wholeRunRecords(.leasesLostBy).flatMap { record -> [Breakdown.Part] in
      guard let obstacle = record.labels[.kind].flatMap(RenewalObstacle.init) else { return [] }
      let givenUp = run.number(.leasesGivenUpBy, record.labels) ?? 0
      var ofNewLease = obstacle.cause(in: self)
      ofNewLease.effect = .newLeaseGivenUp
      let ofOthers = obstacle.cause(key: .leaseTTL, in: self)
      return [.init(ofOthers, record.scalar &- givenUp), .init(ofNewLease, givenUp)]
    }
    return Breakdown(.leasesLost, .init(.lostLeases), unit: .count, parts)
  }
}

extension RenewalObstacle {
  package func cause(key: Setting? = nil, in outcome: Outcome) -> RootCause {
    let isDefragmenting = self == .backendBlocked && outcome.configuration.has(.stepTime)
    return RootCause(.renewal(self), isDefragmenting ? .blockedKeepalives : nil, key: key)
  }
}
