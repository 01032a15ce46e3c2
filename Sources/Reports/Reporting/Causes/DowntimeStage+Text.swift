import FedsimResults
import FedsimText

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
    }
  }

  /// Returns the cause behind the stage. `downtime` is the total of all stages in nanoseconds.
  func cause(in facts: ClientExperience, downtime: Int64) -> RootCause {
    let settings = facts.outcome.settings
    // A request that a lost leadership has dropped or delayed is an effect of the elections.
    if [.detection, .election, .lostRequest, .catchUp, .slowRequests].contains(self),
      let elections = facts.outcome.repeatedElections
    {
      return elections
    }
    /// Returns the first of the timers `keys` that can have expired within the downtime.
    func expired(_ keys: String...) -> String? {
      keys.first { key in
        settings[key] != nil
          && facts.outcome.duration(ofSetting: key) ?? 0 <= downtime &+ downtime / 5
      }
    }
    switch self {
    // Clients that are cut off could not reach another cluster either.
    case .noQuorum
    where settings["load.failover"] != nil
      && !facts.outcome.faults.contains { $0.kind == .partition }:
      return RootCause(
        "the loss of quorum in their own cluster, from which they cannot fail over", "load.failover"
      )
    case .noQuorum:
      return RootCause("the loss of etcd's quorum", "groups.members")
    case .startUp: return RootCause("a member opening its database", "load.keys.count")
    case .firstElection:
      return facts.hasClusterWithoutLeader
        ? RootCause("elections that never succeed", "groups.electionTimeout")
        : RootCause("the first election, which falls inside the measured time", "warmup")
    case .detection:
      return RootCause(
        "the followers' wait for the election timeout", "groups.electionTimeout")
    case .election:
      return facts.outcome.failingElections
        ?? RootCause("repeated rounds of the leader election", "groups.electionTimeout")
    case .forcedElection:
      return facts.outcome.failingElections
        ?? RootCause(
          "an election forced by a returning member without pre-vote", "groups.preVote")
    case .spuriousElection:
      let timeout = facts.outcome.duration(ofSetting: "groups.electionTimeout") ?? .max
      return facts.outcome.repeatedElections
        ?? facts.outcome.causeOfStepDowns(areRepeated: downtime / 10 > timeout)
    case .clientTimeout:
      let key =
        settings["load.keepAlive"] == nil ? expired("load.timeout") : expired("load.keepAlive")
      return key == nil && settings["load.keepAlive"] != nil
        ? RootCause("the time until TCP gives up a connection to a dead or cut-off member", nil)
        : RootCause("clients that wait for an unresponsive member until they time out", key)
    case .pinnedMember:
      return RootCause("clients that use only one member, which cannot serve them", "load.members")
    case .unreachable:
      return RootCause(
        "a fault that separates the clients from every member that could serve them", "faults.for")
    case .catchUp:
      guard let queue = Bottleneck(in: facts.outcome, waitingAtLeast: 100_000_000) else {
        return RootCause("a member catching up on what it missed during the fault", "faults.for")
      }
      return RootCause("a member catching up, limited by \(queue.cause.text)", queue.cause.setting)
    case .backendBlocked:
      return settings["steps.takes"] == nil
        ? RootCause("a member loading its database", "groups.diskThroughput")
        : RootCause("defragmentation, which blocks the member's backend", "steps.takes")
    case .lostRequest:
      return RootCause("clients that wait for requests that were lost", expired("load.timeout"))
    default: return causeInRequests(in: facts, downtime: downtime, timeout: expired("load.timeout"))
    }
  }

  /// Returns the cause of a stage in which a cluster works. `timeout` is the key of the clients'
  /// timeout if that can have expired.
  private func causeInRequests(in facts: ClientExperience, downtime: Int64, timeout: String?)
    -> RootCause
  {
    let settings = facts.outcome.settings
    switch self {
    case .deadServer:
      return RootCause("lookups that wait for a lost server or a stalled connection", nil)
    case .noEndpoints:
      return settings["federation.evictAfter"] == nil
        ? RootCause("a service that has no endpoint left", "federation.services.endpoints")
        : RootCause(
          "a service without pods, which the hub has yet to move", "federation.evictAfter")
    case .deadEndpoints: return RootCause("dead endpoints that the clients still use", nil)
    case .rejected: return RootCause(error: facts.mainError ?? "various")
    case .clientPause where facts.hasFaults || facts.mainError != "context deadline exceeded":
      return RootCause(
        "the pause until the clients' next request",
        settings["load.lease.ttl"] == nil ? nil : "load.lease.ttl")
    default:
      if let error = facts.mainError, error.contains("database space exceeded") {
        return RootCause(error: error)
      }
      return Bottleneck(in: facts.outcome, waitingAtLeast: 100_000_000, lasting: downtime / 4)?
        .cause
        ?? RootCause("requests that take longer than the clients wait", timeout)
    }
  }

}
