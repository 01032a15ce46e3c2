import FedsimSimKernel

/// How the agents and servers of Consul or Nomad route a lookup to the server that answers it.
public struct LookupRouting: Equatable, Sendable {
  /// How a server chooses among the servers of another cluster.
  public enum ServerChoice: Sendable {
    /// It uses the first of a list, which errors rotate and a periodic rebalance shuffles.
    case firstOfList
    /// It draws one for each lookup, among those that the WAN pool has not marked failed.
    case random
  }

  public var remoteServers: ServerChoice
  /// Whether client agents belong to a gossip pool, which tells them of failed local servers.
  public var agentsGossip: Bool
  /// The time for which a server without a leader holds a lookup that needs one (RPCHoldTimeout).
  public var holdTimeout: SimDuration

  /// Consul (agent/router/manager.go, agent/consul/rpc.go).
  public static let consul: LookupRouting = LookupRouting(
    remoteServers: .firstOfList, agentsGossip: true, holdTimeout: .seconds(7))
  /// Nomad (nomad/rpc.go, client/servers/manager.go).
  public static let nomad: LookupRouting = LookupRouting(
    remoteServers: .random, agentsGossip: false, holdTimeout: .seconds(5))

  /// The timeout of an attempt to connect to a server (agent/pool/pool.go).
  public static let dialTimeout: SimDuration = .seconds(10)
  /// The interval and the timeout of a connection's keepalive pings (yamux, DefaultConfig).
  public static let pingInterval: SimDuration = .seconds(30)
  public static let pingTimeout: SimDuration = .seconds(10)
  /// The time after which an unused connection is closed (serverRPCCache).
  public static let idleTimeout: SimDuration = .seconds(120)
  /// The time from the end of one rebalance of a list of servers to the start of the next.
  public static let rebalanceInterval: ClosedRange<SimDuration> = .seconds(120) ... .seconds(180)
  /// The interval at which each member of a gossip pool tries to reach a failed one (Serf).
  public static let reconnectInterval: SimDuration = .seconds(30)
  /// The delay with which a follower learns of a commit if no other entry follows
  /// (hashicorp/raft, CommitTimeout).
  public static let followerLag: ClosedRange<SimDuration> = .milliseconds(50) ... .milliseconds(100)
}

extension SwimRule {
  /// memberlist's DefaultLANConfig.
  public static let lan: SwimRule = SwimRule(
    probeInterval: .seconds(1), probeTimeout: .milliseconds(500), helpers: 3, suspicionMultiplier: 4
  )
}
