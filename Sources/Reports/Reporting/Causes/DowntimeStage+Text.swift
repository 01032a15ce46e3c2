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
    let hasTimedOut =
      facts.outcome.total(.errors, filter: Labels(.kind, "context deadline exceeded")) > 0
    let timeout: Setting? = hasTimedOut ? .clientTimeout : nil
    switch self {
    case .noQuorum: return RootCause("the loss of etcd's quorum", .members)
    case .startUp: return RootCause("a member opening its database", .keyCount)
    case .firstElection:
      return facts.hasClusterWithoutLeader
        ? RootCause("elections that never succeed", .electionTimeout)
        : RootCause("the first election, which falls inside the measured time", .warmup)
    case .detection:
      return RootCause("the followers' wait for the election timeout", .electionTimeout)
    case .election:
      return facts.outcome.failingElections
        ?? RootCause("repeated rounds of the leader election", .electionTimeout)
    case .forcedElection:
      return facts.outcome.failingElections
        ?? RootCause(
          "an election forced by a returning member without pre-vote", .preVote)
    case .spuriousElection:
      let timeout = facts.outcome.duration(ofSetting: .electionTimeout) ?? .max
      return facts.outcome.repeatedElections
        ?? facts.outcome.causeOfStepDowns(areRepeated: downtime / 10 > timeout)
    case .clientTimeout
    where settings[.keepAlive] != nil && !facts.outcome.hasData(.keepAliveTimeouts):
      return RootCause("the time until TCP gives up a connection to a dead or cut-off member", nil)
    case .clientTimeout:
      return RootCause(
        "clients that wait for an unresponsive member until they time out",
        facts.outcome.hasData(.keepAliveTimeouts) ? .keepAlive : timeout)
    case .pinnedMember:
      return RootCause("clients that use only one member, which cannot serve them", .clientMembers)
    case .unreachable:
      return RootCause("clients that cannot reach etcd's quorum", .faultLength)
    case .catchUp:
      guard let queue = Bottleneck(in: facts.outcome, waitingAtLeast: 100_000_000) else {
        return RootCause("a member catching up on what it missed during the fault", .faultLength)
      }
      return RootCause("a member catching up, limited by \(queue.cause.text)", queue.cause.setting)
    case .backendBlocked:
      return settings[.stepTime] == nil
        ? RootCause("a member loading its database", .diskThroughput)
        : RootCause("defragmentation, which blocks the member's backend", .stepTime)
    case .lostRequest: return RootCause("clients that wait for requests that were lost", timeout)
    case .deadServer:
      return RootCause("lookups that wait for a lost server or a stalled connection", nil)
    case .noEndpoints: return RootCause("a service that has no endpoint left", nil)
    case .deadEndpoints: return RootCause("dead endpoints that the clients still use", nil)
    case .rejected: return RootCause(error: facts.mainError ?? "various")
    case .clientPause where facts.hasFaults || facts.mainError != "context deadline exceeded":
      return RootCause("the pause until the clients' next request", nil)
    default: return Self.causeOfSlowRequests(in: facts, downtime: downtime, timeout: timeout)
    }
  }

  /// Returns why requests take long while nothing else blocks them. `timeout` is nil unless some of
  /// them have timed out.
  private static func causeOfSlowRequests(
    in facts: ClientExperience, downtime: Int64, timeout: Setting?
  ) -> RootCause {
    if let error = facts.mainError, error.contains("database space exceeded") {
      return RootCause(error: error)
    }
    let queue = Bottleneck(in: facts.outcome, waitingAtLeast: 100_000_000, lasting: downtime / 4)
    if let queue { return queue.cause }
    if let timeout { return RootCause("requests that take longer than the clients wait", timeout) }
    let isOnlyFault = facts.outcome.faults.count == 1 && facts.outcome.steps.isEmpty
    if isOnlyFault, facts.outcome.settings[.faultRTT] != nil { return .slowLink }
    return RootCause("slow responses", nil)
  }
}
