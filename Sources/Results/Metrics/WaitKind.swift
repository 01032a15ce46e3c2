/// What a request or a replicated change has waited for, as the simulator has labeled it.
package enum WaitKind: Hashable, Sendable {
  /// A step of a request that took its usual course.
  case part(LatencyPart)
  /// A state in which a member or a cluster cannot serve.
  case stage(DowntimeStage)
  case queue(QueueKind)
  case renewal(RenewalObstacle)
  case lag(LagCause)
  /// The way between two clusters is cut.
  case partition
  /// Packets took longer than the median delay of their link, without a queue or a loss.
  case networkDelay
  /// A cut stalled a connection until TCP's next retransmission.
  case heldByTCP
  /// The client had no working connection to a member.
  case noConnection
  /// An fsync took long although no fault had slowed down the disk.
  case fsync
  /// The member read the keys of a range, or applied a change of many keys.
  case range, manyKeys
  /// Earlier attempts of an update found that their key had changed.
  case conflicts
  /// The clients give up sooner than the distance lets a request succeed.
  case shortTimeout
  /// A member forwarded the request to a leader that was then replaced, and passed it on late.
  case formerLeader
  /// A member had to open a connection to the leader before it could forward a keepalive.
  case newConnection
  case unexplained

  package static let ofRequests: [WaitKind] =
    LatencyPart.allCases.map(part) + DowntimeStage.allCases.map(stage)
    + QueueKind.allCases.map(queue) + RenewalObstacle.allCases.map(renewal) + ownOfRequests
  package static let ofChanges: [WaitKind] =
    QueueKind.allCases.map(queue) + LagCause.allCases.map(lag)
    + [.partition, .stage(.noQuorum), .stage(.election), .stage(.backendBlocked)]
  private static let ownOfRequests: [WaitKind] = [
    .networkDelay, .heldByTCP, .noConnection, .fsync, .range, .manyKeys, .conflicts, .shortTimeout,
    .formerLeader, .newConnection, .unexplained,
  ]

  /// The label in results. Within `ofRequests` or `ofChanges`, it has one meaning.
  package var name: String {
    switch self {
    case .part(let part): part.name
    case .stage(let stage): stage.rawValue
    case .queue(let queue): queue.rawValue
    case .renewal(let obstacle): "renewal.\(obstacle.rawValue)"
    case .lag(let cause): cause.rawValue
    default: String(describing: self)
    }
  }

  /// Creates the kind among `known` that has this name. Any other is `unexplained`.
  package init(_ name: String?, among known: [WaitKind]) {
    self = known.first { $0.name == name } ?? .unexplained
  }
}

/// What the lease of a dead holder waits for until it is revoked, in order of time.
package enum LeaseWait: String, CaseIterable, Sendable {
  /// The cluster has no leader, so no lease expires.
  case noLeader
  /// A new leader discards the time that has passed, and adds an election timeout.
  case restart
  /// The TTL that the holder asked for, or the longer one that etcd grants at least.
  case ttl, minimumTTL
  /// The leader has yet to find that the lease has expired, or revokes others first.
  case revocation
}
