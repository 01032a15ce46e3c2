import SimKernel

/// etcd's rules for its heartbeat interval and election timeout.
public enum EtcdTiming {
  /// The limits outside of which etcd refuses to start (server/embed/config.go, Validate).
  public static let leastElectionTicks: Int64 = 5
  public static let longestElectionTimeout: SimDuration = .seconds(50)
  /// The election timeout that etcd's tuning guide asks for, in round trips.
  public static let advisedRoundTrips: Int64 = 10
  /// A request times out after this plus two election timeouts (server/config, ReqTimeout).
  public static let baseRequestTimeout: SimDuration = .seconds(5)
}

extension GroupPlan {
  public var electionTimeout: SimDuration { heartbeat * Int64(electionTicks) }

  /// Whether etcd would refuse to start with this heartbeat interval and election timeout.
  public var isRefusedByEtcd: Bool {
    electionTicks < EtcdTiming.leastElectionTicks
      || electionTimeout > EtcdTiming.longestElectionTimeout
      || heartbeat.nanoseconds % 1_000_000 != 0
  }
}

extension Plan {
  /// The longest round trip between two voters of one cluster.
  public var longestVoterRoundTrip: SimDuration {
    groups.flatMap { group -> [SimDuration] in
      let sites = Set(group.members.filter { !$0.isLearner }.map(\.region)).sorted()
      return sites.flatMap { a in
        sites.map { b in
          a == b
            ? regions[a].interZone
            : links[a * regions.count + b].oneWay + links[b * regions.count + a].oneWay
        }
      }
    }.max() ?? .zero
  }
}
