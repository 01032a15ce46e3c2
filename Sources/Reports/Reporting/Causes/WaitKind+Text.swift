import FedsimResults
import FedsimSimKernel
import FedsimText

extension WaitKind {
  /// Returns the words and the key of this wait. `ends` has its region, or the two of its link.
  func cause(between ends: [String], in outcome: Outcome) -> RootCause {
    let place = ends.isEmpty ? "" : ends.count == 1 ? " in \(ends[0])" : " between \(ends.listed)"
    return switch self {
    case .part(.apply): QueueKind.apply.cause(between: ends, in: outcome)
    // `LatencyCauses` words the usual parts, with the members on the request's way.
    case .part, .unexplained: .unexplained
    case .stage(let stage): StageCauses(in: outcome).cause(of: stage, [])
    case .queue(let queue): queue.cause(between: ends, isBothWays: true, in: outcome)
    case .renewal(let obstacle): RootCause(.renewal(obstacle), obstacle.text(in: outcome), nil)
    case .lag(let cause): cause.cause(in: outcome)
    case .partition: .partition
    case .networkDelay: RootCause(.networkDelay, "network delays\(place)", .jitter)
    case .heldByTCP: .retransmission
    case .noConnection:
      RootCause(.stage(.unreachable), "clients without a connection to a member", nil)
    case .fsync: RootCause(.slowFsync, "slow WAL fsyncs\(place)", .disk)
    case .range: .range
    case .shortTimeout:
      RootCause(.setting(.clientTimeout), "requests that outlast their timeout", .clientTimeout)
    case .manyKeys:
      RootCause(.queue(.apply), "the apply loop\(place), which a change of many keys blocks", nil)
    case .formerLeader:
      RootCause(.formerLeader, "a former leader, to which the requests had been forwarded", nil)
    case .newConnection:
      RootCause(.newConnection, "the connection that a member opens to forward a keepalive", nil)
    case .conflicts: RootCause(.conflicts, "attempts that are repeated after a conflict", nil)
    }
  }

  /// The position in an outage: 0 for the fault itself, and higher for the steps of its recovery.
  var order: Int {
    switch self {
    case .partition, .lag(.outage), .lag(.quota), .stage(.noQuorum): 0
    case .stage(.election), .stage(.unreachable), .stage(.memberCutOff), .stage(.pinnedMember): 1
    case .stage(.clientPause), .stage(.slowRequests), .lag(.transit): 5
    case .stage(.catchUp), .stage(.lostRequest), .lag(.relist), .lag(.listInterval): 4
    case .stage(.lostUntilClientTimeout), .stage(.lostUntilServerTimeout), .lag(.evictionQueue): 4
    case .lag(.lostCall), .lag(.retryBackoff), .lag(.reconnectBackoff), .lag(.agentRestart): 3
    case .lag(let cause): cause.limitsThroughput ? 4 : 2
    case .stage(.reconnecting): 2
    case .stage(.unknownLeader), .stage(.clientRetransmission), .stage(.clientBackoff): 3
    case .stage: 1
    default: 4
    }
  }
}

extension LeaseWait {
  var cause: RootCause {
    let (words, setting): (String, Setting?) =
      switch self {
      case .noLeader: ("the time without an etcd leader, in which no lease expires", nil)
      case .restart: ("a new leader, which starts the TTL again", nil)
      case .ttl: ("its TTL", .leaseTTL)
      case .minimumTTL: ("etcd's minimum TTL of 1.5 election timeouts", .electionTimeout)
      case .revocation: ("the leader's queue of leases to revoke", nil)
      }
    return RootCause(.lease(self), words, setting)
  }
}
