import FedsimDocuments
import FedsimResults
import FedsimScorecards
import FedsimStatistics
import FedsimText

// The causes that lie in the connections and leases of etcd's clients, and in operators' steps.
extension Outcome {
  private func longest(_ part: DisconnectionPart) -> Int64 {
    histogram(.disconnected, filter: Labels(.kind, part.rawValue)).max
  }

  /// A sentence on why clients had no connection although their member ran; empty if none did.
  var lateConnections: [String] {
    let (stop, backoff) = (longest(.gracefulStop), longest(.backoff))
    var clauses: [String] = []
    if stop >= 1_000_000_000 {
      clauses.append("open streams delay etcd's shutdown by \(PlainNumber.duration(stop))")
    }
    if backoff > 0 {
      let clients = hasData(.nodesTotal) ? "API servers" : "clients"
      clauses.append(
        "\(clients) reconnect up to \(PlainNumber.duration(backoff)) late under gRPC's backoff")
    }
    guard !clauses.isEmpty else { return [] }
    let isPinned = stop > 0 && configuration.usesLocalEtcd
    let key = isPinned ? " (`\(Setting.etcdServers.rawValue)` is local)" : ""
    return [clauses.joined(separator: ", and ").capitalizedFirst + key + "."]
  }

  /// A sentence on a NOSPACE alarm that was disarmed without freeing space, and has returned.
  var returningAlarm: [String] {
    let hasReturned = runs.contains { run in
      run.wholeRunRecords(.disarmedWhileFull).contains { disarmed in
        run.wholeRunRecords(.alarms).contains { $0.labels == disarmed.labels && $0.scalar > 1 }
      }
    }
    guard hasReturned else { return [] }
    return [
      "The NOSPACE alarm returns, because `disarmAlarm` frees no space. First compact "
        + "(`groups.compactEvery`) and `defragment` every member."
    ]
  }

  /// A sentence on a NOSPACE alarm in a cluster that was defragmented, but never disarmed.
  var remainingAlarm: [String] {
    let isForgotten = labelValues(.cluster, of: .alarms).contains { name in
      let cluster = Labels(.cluster, name)
      return total(.alarms, filter: cluster) > 0
        && hasData(.stepsFailed, filter: cluster.with(kind: "defragment"))
        && !hasData(.stepsFailed, filter: cluster.with(kind: "disarmAlarm"))
    }
    guard isForgotten else { return [] }
    return [
      "To clear the NOSPACE alarm, compact, `defragment` every member, and then run `disarmAlarm`."
    ]
  }

  /// Returns the waits of the dead holder's lease that has blocked others for longest.
  func blockingLease(_ figure: ScoreFigure) -> Breakdown? {
    let parts = LeaseWait.allCases.map { wait in
      let time = runs[figure.worstRun].number(.abandonedLeaseWait, Labels(.kind, wait.rawValue))
      return Breakdown.Part(wait.cause.text, wait.cause, time ?? 0)
    }
    var found = Breakdown(.leaseBlocks, "a dead holder's lease lasts\(figure.atLeast)", parts)
    found?.hasOwnWaits = true
    return found
  }

  /// Returns the leases of `figure` by what has held up their renewal.
  func lostLeases(_ figure: ScoreFigure) -> Breakdown? {
    let run = runs[figure.worstRun]
    let parts = run.wholeRunRecords(.leasesLostBy).flatMap { record -> [Breakdown.Part] in
      guard let obstacle = record.labels[.kind].flatMap(RenewalObstacle.init) else { return [] }
      let givenUp = run.number(.leasesGivenUpBy, record.labels) ?? 0
      let text = obstacle.text(in: self)
      let ofNewLease = "\(text) (a new lease is given up after 5 s)"
      return [
        .init(text, .renewal(obstacle), text, .leaseTTL, record.scalar &- givenUp),
        .init(ofNewLease, .renewal(obstacle), ofNewLease, nil, givenUp),
      ]
    }
    return Breakdown(.leasesLost, "lost leases", unit: .count, parts)
  }
}

extension RenewalObstacle {
  func text(in outcome: Outcome) -> String {
    switch self {
    case .noConnection: "holders that cannot connect to a member in time"
    case .clientBackoff: "gRPC's backoff before their holders connect again"
    case .silentMember: "keepalive streams that stay with an unresponsive member"
    case .silentLeader: "renewals that wait for an unresponsive leader and block later keepalives"
    case .clientCutOff: "a partition between the holders and their member"
    case .noQuorum: "the loss of etcd's quorum"
    case .unseenRenewals: "a leader that has not seen their renewals"
    case .noLeader: "keepalives at a member that has no leader"
    case .backendBlocked where !outcome.configuration.has(.stepTime):
      "a member loading its database"
    case .backendBlocked: "keepalives that wait for a defragmentation"
    case .leadershipCheck: "a stalled leader that must confirm its leadership before each renewal"
    case .applyBacklog: "renewals that wait until the leader has applied its backlog"
    case .slowResponse: "keepalives that do not get through in time"
    }
  }
}
