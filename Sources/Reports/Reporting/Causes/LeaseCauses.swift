import FedsimResults

extension Outcome {
  /// The cause of most lost leases. Results before 0.8 have not recorded one.
  var causeOfLostLeases: RootCause {
    let counts = RenewalObstacle.allCases.map {
      (obstacle: $0, count: total(.leasesLostBy, filter: Labels(.kind, $0.rawValue)))
    }
    let main = counts.filter { $0.count > 0 }.max { $0.count < $1.count }?.obstacle
    return RootCause(.setting(.leaseTTL), (main ?? .slowResponse).text, .leaseTTL)
  }
}

extension RenewalObstacle {
  fileprivate var text: String {
    switch self {
    case .noConnection: "holders that cannot connect to a member within the TTL"
    case .clientBackoff: "gRPC's backoff before their holders connect again"
    case .silentMember: "keepalive streams that stay with an unresponsive member"
    case .silentLeader: "renewals that wait for an unresponsive leader and block later keepalives"
    case .noLeader: "keepalives at a member that has no leader"
    case .backendBlocked: "keepalives that wait for a member's defragmentation or snapshot"
    case .leadershipCheck: "a stalled leader that must confirm its leadership before each renewal"
    case .applyBacklog: "renewals that wait until the leader has applied its backlog"
    case .slowResponse: "keepalives that do not get through within the TTL"
    }
  }
}
