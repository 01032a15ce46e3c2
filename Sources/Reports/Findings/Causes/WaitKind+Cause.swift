import FedsimResults
import FedsimSimKernel

extension WaitKind {
  /// Returns the cause of this wait. `ends` has its region, or the two of its link.
  package func cause(between ends: [String], in outcome: Outcome) -> RootCause {
    let place = WaitPlace(ends: ends, isBothWays: true)
    return switch self {
    case .part(.apply): QueueKind.apply.cause(between: ends, in: outcome)
    // `LatencyCauses` explains the usual parts, with the members on the request's way.
    case .part, .unexplained: .unexplained
    case .stage(let stage): StageCauses(in: outcome).cause(of: stage, [])
    case .queue(let queue): queue.cause(between: ends, isBothWays: true, in: outcome)
    case .renewal(let obstacle): obstacle.cause(in: outcome)
    case .lag(let cause): cause.cause(in: outcome)
    case .partition: .partition
    case .networkDelay: RootCause(.networkDelay, .networkDelay(place), key: .jitter)
    case .heldByTCP: .retransmission
    case .noConnection: RootCause(.stage(.unreachable), .noConnection)
    case .fsync: RootCause(.slowFsync, .slowFsync(place), key: .disk)
    case .range: .range
    case .shortTimeout: RootCause(.setting(.clientTimeout), key: .clientTimeout)
    case .manyKeys: RootCause(.queue(.apply), .manyKeys(place))
    case .formerLeader: RootCause(.formerLeader)
    case .newConnection: RootCause(.newConnection)
    case .conflicts: RootCause(.conflicts)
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
  package var cause: RootCause {
    let key: Setting? = self == .ttl ? .leaseTTL : self == .minimumTTL ? .electionTimeout : nil
    return RootCause(.lease(self), key: key)
  }
}
