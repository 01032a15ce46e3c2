import FedsimResults

// The words for the waits of etcd's clients and of their leases.
extension DowntimeStage {
  /// Returns the words for this stage. `name` is that of the clients' member, if all use the same.
  func words(member name: String?) -> CauseWords {
    func clients(_ predicate: String) -> CauseWords { CauseWords(agents: "clients", predicate) }
    let member = name.map { "the member \($0)" } ?? "members"
    let whichIs = name == nil ? " that are" : ", which is"
    return switch self {
    case .staleLeader: "a leader without check-quorum, which keeps its followers but no majority"
    case .firstElection: "the first election, which falls inside the measured time"
    case .detection: "the followers' wait for the election timeout"
    case .election: "the election of a new leader"
    case .forcedElection: "an election forced by a returning member without pre-vote"
    case .memberCutOff: clients("use \(member)\(whichIs) cut off from the leader")
    case .memberDown: clients("use \(member)\(whichIs) down or paused")
    case .clientCutOff: "a partition between the clients and \(member)"
    case .clientRetransmission: clients("wait for TCP's next retransmission")
    case .gracefulStop: "a stopping member that waits for its open streams"
    case .clientBackoff: "gRPC's backoff before the clients connect again"
    case .clientTimeout: clients("wait for an unresponsive member until they time out")
    case .pinnedMember: clients("use only \(member)\(whichIs) down, paused or out of reach")
    case .unreachable: clients("cannot reach etcd's quorum")
    case .lostRequest: clients("wait for lost or delayed requests")
    case .lostUntilClientTimeout, .lostUntilServerTimeout:
      clients("wait until their lost requests time out")
    case .deadServer: .init(agents: "lookups", "wait for a lost server or a stalled connection")
    case .noEndpoints: "a service that has no endpoint left"
    case .deadEndpoints: "dead endpoints that the clients still use"
    case .startUp: "a member opening its database"
    case .unknownLeader: "a member that has not heard from the leader"
    case .catchUp: "a member catching up on what it missed during the fault"
    case .backendBlocked: "a member loading its database"
    case .handover: "the handover to another leader, which drops requests"
    case .clientPause: "the pause until the clients' next request"
    case .noQuorum, .oldLog, .reconnecting, .spuriousElection, .rejected, .slowRequests:
      preconditionFailure("the cause of \(self) has another kind")
    }
  }
}

extension RenewalObstacle {
  var words: CauseWords {
    switch self {
    case .noConnection: "holders that cannot connect to a member in time"
    case .clientBackoff: "gRPC's backoff before their holders connect again"
    case .silentMember: "keepalive streams that stay with an unresponsive member"
    case .silentLeader: "renewals that wait for an unresponsive leader and block later keepalives"
    case .clientCutOff: "a partition between the holders and their member"
    case .noQuorum: "the loss of etcd's quorum"
    case .unseenRenewals: "a leader that has not seen their renewals"
    case .noLeader: "keepalives at a member that has no leader"
    case .backendBlocked: "a member loading its database"
    case .leadershipCheck: "a stalled leader that must confirm its leadership before each renewal"
    case .applyBacklog: "renewals that wait until the leader has applied its backlog"
    case .slowResponse: "keepalives that do not get through in time"
    }
  }
}

extension LeaseWait {
  var words: CauseWords {
    switch self {
    case .noLeader: "the time without an etcd leader, in which no lease expires"
    case .restart: "a new leader, which starts the TTL again"
    case .ttl: "its TTL"
    case .minimumTTL: "etcd's minimum TTL of 1.5 election timeouts"
    case .revocation: "the leader's queue of leases to revoke"
    }
  }
}
