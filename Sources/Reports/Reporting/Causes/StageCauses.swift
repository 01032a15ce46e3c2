import FedsimResults
import FedsimSimKernel
import FedsimText

/// Gives the causes behind the stages of one harm of etcd's clients.
struct StageCauses {
  let facts: ClientExperience
  let scope: CauseScope
  /// The length of the harm in nanoseconds.
  let length: Int64

  private var outcome: Outcome { facts.outcome }

  /// The clients' timeout, if some of their requests have reached it.
  private var timeout: Setting? {
    outcome.total(.errors, filter: Labels(.kind, "context deadline exceeded")) > 0
      ? .clientTimeout : nil
  }

  /// Returns the cause behind `stage`, whose `records` say which members the clients were using.
  func cause(of stage: DowntimeStage, _ records: [MetricRecord]) -> RootCause {
    // A request that a lost leadership has dropped or delayed is an effect of the elections.
    let followsElections: [DowntimeStage] = [
      .detection, .election, .oldLog, .spuriousElection, .unknownLeader, .lostRequest, .catchUp,
      .slowRequests, .lostUntilClientTimeout, .lostUntilServerTimeout,
    ]
    if followsElections.contains(stage), let elections = outcome.repeatedElections(in: scope) {
      return elections
    }
    return causeInHub(stage, records) ?? causeInLeadership(stage)
      ?? causeInConnections(stage, records) ?? causeInMember(stage)
  }

  /// Returns the cause of a `stage` in which the clients wait for another cluster than their own.
  private func causeInHub(_ stage: DowntimeStage, _ records: [MetricRecord]) -> RootCause? {
    let clusters = records.compactMap { $0.labels[.to]?.split(separator: "/").first }
    guard let hub = outcome.configuration.hub, hub != scope.cluster, clusters.contains(hub[...])
    else { return nil }
    let name = outcome.noun(ofCluster: hub)
    return switch stage {
    case .noQuorum: RootCause(.blocker(.hub), "the outage of \(name), which owns the objects", nil)
    case .unreachable:
      RootCause(
        .stage(stage), agents: "clients", "cannot reach \(name), which owns the objects",
        .faultLength)
    case .detection:
      RootCause(.stage(stage), "the wait for the election timeout in \(name)", .electionTimeout)
    default: nil
    }
  }

  /// Returns a part for each kind of `waits`, which have regions and a time. A kind that occurs in
  /// several places is given without any.
  func parts(of waits: [(kind: WaitKind, regions: [String], time: Int64)]) -> [Breakdown.Part] {
    waits.map(\.kind).distinct.sorted { $0.order < $1.order }.map { kind in
      let own = waits.filter { $0.kind == kind }
      let time = own.reduce(0) { $0 &+ $1.time }
      let place = own.first { $0.time >= time / 10 * 9 }?.regions ?? []
      var cause = kind.cause(between: place.map(outcome.withoutProvider), in: outcome)
      if case .stage(let stage) = kind { cause = self.cause(of: stage, []) }
      var part = Breakdown.Part(cause.text, cause, time)
      part.component = .init(kind: cause.kind, names: [])
      return part
    }
  }

  private func causeInLeadership(_ stage: DowntimeStage) -> RootCause? {
    switch stage {
    case .noQuorum: return Blocker.noQuorum.part(0, in: outcome).cause
    case .oldLog: return Blocker.oldLog.part(0, in: outcome).cause
    case .staleLeader:
      return RootCause(
        .stage(stage), "a leader without check-quorum, which keeps its followers but no majority",
        nil)
    case .firstElection where facts.hasClusterWithoutLeader:
      return RootCause(.stage(stage), "elections that never succeed", .electionTimeout)
    case .firstElection:
      return RootCause(
        .stage(stage), "the first election, which falls inside the measured time", .warmup)
    case .detection where outcome.total(.elections, filter: scope.clusterFilter) == 0:
      return RootCause(.stage(stage), "an unresponsive leader that no election has replaced", nil)
    case .detection:
      return RootCause(
        .stage(stage), "the followers' wait for the election timeout", .electionTimeout)
    // Results before 0.7 have this stage also for a member that has lost contact with its leader.
    case .election where outcome.total(.leaderless, filter: scope.clusterFilter) == 0:
      return causeInMember(.unknownLeader)
    case .election:
      return outcome.failingElections(in: scope)
        ?? RootCause(.stage(stage), "the election of a new leader", nil)
    case .forcedElection:
      return outcome.failingElections(in: scope)
        ?? RootCause(
          .stage(stage), "an election forced by a returning member without pre-vote", .preVote)
    case .spuriousElection:
      let timeout = outcome.configuration.duration(of: .electionTimeout) ?? .max
      return outcome.causeOfStepDowns(in: scope, areRepeated: length / 10 > timeout)
    default: return nil
    }
  }

  private func causeInConnections(_ stage: DowntimeStage, _ records: [MetricRecord]) -> RootCause? {
    let names = records.compactMap { $0.labels[.to]?.split(separator: "/").last }.distinct
    let member =
      names.count == 1
      ? "the member \(outcome.configuration.label(ofMember: String(names[0])))" : "members"
    let whichIs = names.count == 1 ? ", which is" : " that are"
    return switch stage {
    case .memberCutOff:
      RootCause(
        .stage(stage), agents: "clients", "use \(member)\(whichIs) cut off from the leader", nil)
    case .memberDown:
      RootCause(.stage(stage), agents: "clients", "use \(member)\(whichIs) down or paused", nil)
    case .clientCutOff:
      RootCause(.stage(stage), "a partition between the clients and \(member)", nil)
    case .reconnecting: Blocker.reconnecting.part(0, in: outcome).cause
    case .clientRetransmission:
      RootCause(.stage(stage), agents: "clients", "wait for TCP's next retransmission", nil)
    case .gracefulStop:
      RootCause(.stage(stage), "a stopping member that waits for its open streams", nil)
    case .clientBackoff:
      RootCause(.stage(stage), "gRPC's backoff before the clients connect again", nil)
    case .clientTimeout
    where !outcome.hasData(.keepAliveTimeouts)
      && (outcome.configuration.has(.keepAlive) || timeout == nil):
      RootCause(
        .stage(stage), agents: "clients", "keep their connection to an unresponsive member", nil)
    case .clientTimeout:
      RootCause(
        .stage(stage), agents: "clients", "wait for an unresponsive member until they time out",
        outcome.hasData(.keepAliveTimeouts) ? .keepAlive : timeout)
    case .pinnedMember:
      RootCause(
        .stage(stage), agents: "clients",
        "use only \(member)\(whichIs) down, paused or out of reach",
        .clientMembers)
    case .unreachable: .unreachableQuorum
    case .lostRequest:
      RootCause(.stage(stage), agents: "clients", "wait for lost or delayed requests", nil)
    case .lostUntilClientTimeout, .lostUntilServerTimeout:
      RootCause(
        .stage(stage), agents: "clients", "wait until their lost requests time out",
        stage == .lostUntilClientTimeout ? .clientTimeout : .requestTimeout)
    case .deadServer:
      RootCause(
        .stage(stage), agents: "lookups", "wait for a lost server or a stalled connection", nil)
    case .noEndpoints: RootCause(.stage(stage), "a service that has no endpoint left", nil)
    case .deadEndpoints: .deadEndpoints
    default: nil
    }
  }

  private func causeInMember(_ stage: DowntimeStage) -> RootCause {
    switch stage {
    case .startUp: return RootCause(.stage(stage), "a member opening its database", .keyCount)
    case .unknownLeader:
      return queue ?? RootCause(.stage(stage), "a member that has not heard from the leader", nil)
    case .catchUp:
      guard let queue = Bottleneck(in: outcome, scope, waitingAtLeast: 100_000_000) else {
        return RootCause(
          .stage(stage), "a member catching up on what it missed during the fault", .faultLength)
      }
      return RootCause(
        .stage(stage), "a member catching up, limited by \(queue.cause.text)", queue.cause.setting)
    case .backendBlocked:
      return !outcome.configuration.has(.stepTime)
        ? RootCause(.stage(stage), "a member loading its database", .diskThroughput)
        : RootCause(.stage(stage), "defragmentation, which blocks the member's backend", .stepTime)
    case .rejected: return RootCause(error: facts.mainError ?? "various")
    case .handover:
      return RootCause(.stage(stage), "the handover to another leader, which drops requests", nil)
    // Results before 0.8 have this stage also between two timeouts.
    case .clientPause where facts.hasFaults || facts.mainError != "context deadline exceeded":
      return RootCause(.stage(stage), "the pause until the clients' next request", nil)
    default: return .unexplained
    }
  }

  /// The queue that was long for a good part of the harm; nil if there is none.
  var queue: RootCause? {
    let wait = min(100_000_000, (outcome.configuration.duration(of: .clientTimeout) ?? .max) / 4)
    return Bottleneck(
      in: outcome, scope, waitingAtLeast: wait, lasting: length / 4, where: outcome.canHoldUpRaft
    )?.cause
  }
}

extension RootCause {
  /// The cause of requests that a cut has delayed, but not failed.
  static let retransmission: RootCause = RootCause(
    .blocker(.reconnecting), "messages that TCP holds until it retransmits after the fault", nil)
}

extension StageCauses {
  init(_ scope: CauseScope = .wholeRun, lasting length: Int64 = 0, in outcome: Outcome) {
    self.init(facts: ClientExperience(outcome: outcome), scope: scope, length: length)
  }
}
