import FedsimResults

extension DowntimeStage {
  /// The name of the stage in tables and lists.
  var title: String {
    switch self {
    case .noQuorum: "loss of quorum"
    case .startUp: "member start-up"
    case .firstElection: "the first election"
    case .detection: "failure detection"
    case .election: "leader election"
    case .forcedElection: "a forced election"
    case .spuriousElection: "a spurious election"
    case .clientTimeout: "client timeouts"
    case .pinnedMember: "a pinned member"
    case .unreachable: "an unreachable cluster"
    case .catchUp: "catch-up"
    case .backendBlocked: "a blocked backend"
    case .lostRequest: "lost requests"
    case .deadServer: "lookups sent to lost servers"
    case .deadEndpoints: "dead endpoints"
    case .noEndpoints: "missing endpoints"
    case .rejected: "rejected requests"
    case .clientPause: "clients not yet retrying"
    case .slowRequests: "request latency"
    case .memberCutOff: "a member that is cut off"
    case .memberDown: "a member that is down"
    case .clientCutOff: "an unreachable member"
    case .reconnecting: "TCP's backoff"
    case .clientRetransmission: "TCP's backoff at the clients"
    case .clientBackoff: "gRPC's backoff"
    case .gracefulStop: "a graceful stop"
    case .handover: "a leader transfer"
    case .oldLog: "candidates with old logs"
    case .staleLeader: "a leader without a majority"
    case .unknownLeader: "no word from the leader"
    }
  }
}
