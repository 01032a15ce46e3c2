import FedsimResults
import FedsimSimKernel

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
    let role = outcome.role(ofCluster: hub)
    return switch stage {
    case .noQuorum: RootCause(.blocker(.hub), .ownerDown(role))
    case .unreachable: RootCause(.stage(stage), .ownerUnreachable(role), key: .faultLength)
    case .detection: RootCause(.stage(stage), .ownerDetection(role), key: .electionTimeout)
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
      var part = Breakdown.Part(cause, time)
      part.component = .init(kind: cause.kind, names: [])
      return part
    }
  }

  private func causeInLeadership(_ stage: DowntimeStage) -> RootCause? {
    switch stage {
    case .noQuorum: return Blocker.noQuorum.part(0, in: outcome).cause
    case .oldLog: return Blocker.oldLog.part(0, in: outcome).cause
    case .staleLeader: return RootCause(.stage(stage))
    case .firstElection where facts.hasClusterWithoutLeader:
      return RootCause(.stage(stage), .electionsNeverSucceed, key: .electionTimeout)
    case .firstElection: return RootCause(.stage(stage), key: .warmup)
    case .detection where outcome.total(.elections, filter: scope.clusterFilter) == 0:
      return RootCause(.stage(stage), .unreplacedLeader)
    case .detection: return RootCause(.stage(stage), key: .electionTimeout)
    // Results before 0.7 have this stage also for a member that has lost contact with its leader.
    case .election where outcome.total(.leaderless, filter: scope.clusterFilter) == 0:
      return causeInMember(.unknownLeader)
    case .election: return outcome.failingElections(in: scope) ?? RootCause(.stage(stage))
    case .forcedElection:
      return outcome.failingElections(in: scope) ?? RootCause(.stage(stage), key: .preVote)
    case .spuriousElection:
      let timeout = outcome.configuration.duration(of: .electionTimeout) ?? .max
      return outcome.causeOfStepDowns(in: scope, areRepeated: length / 10 > timeout)
    default: return nil
    }
  }

  private func causeInConnections(_ stage: DowntimeStage, _ records: [MetricRecord]) -> RootCause? {
    let names = records.compactMap { $0.labels[.to]?.split(separator: "/").last }.distinct
    let labels = names.map { outcome.configuration.label(ofMember: String($0)) }
    let member: CauseDetail? = labels.count == 1 ? .member(stage, labels[0]) : nil
    return switch stage {
    case .memberCutOff, .memberDown, .clientCutOff: RootCause(.stage(stage), member)
    case .pinnedMember: RootCause(.stage(stage), member, key: .clientMembers)
    case .reconnecting: Blocker.reconnecting.part(0, in: outcome).cause
    case .clientTimeout
    where !outcome.hasData(.keepAliveTimeouts)
      && (outcome.configuration.has(.keepAlive) || timeout == nil):
      RootCause(.stage(stage), .keptConnection)
    case .clientTimeout:
      RootCause(.stage(stage), key: outcome.hasData(.keepAliveTimeouts) ? .keepAlive : timeout)
    case .unreachable: .unreachableQuorum
    case .lostUntilClientTimeout: RootCause(.stage(stage), key: .clientTimeout)
    case .lostUntilServerTimeout: RootCause(.stage(stage), key: .requestTimeout)
    case .clientRetransmission, .gracefulStop, .clientBackoff, .lostRequest, .deadServer,
      .noEndpoints:
      RootCause(.stage(stage))
    case .deadEndpoints: .deadEndpoints
    default: nil
    }
  }

  private func causeInMember(_ stage: DowntimeStage) -> RootCause {
    switch stage {
    case .startUp: return RootCause(.stage(stage), key: .keyCount)
    case .unknownLeader: return queue ?? RootCause(.stage(stage))
    case .catchUp:
      guard let queue = Bottleneck(in: outcome, scope, waitingAtLeast: 100_000_000) else {
        return RootCause(.stage(stage), key: .faultLength)
      }
      return RootCause(.stage(stage), .limitedCatchUp(by: queue.cause), key: queue.cause.setting)
    case .backendBlocked:
      return outcome.configuration.has(.stepTime)
        ? RootCause(.stage(stage), .blockedBackend, key: .stepTime)
        : RootCause(.stage(stage), key: .diskThroughput)
    case .rejected: return facts.mainError.map(RootCause.init(error:)) ?? .unexplained
    case .handover: return RootCause(.stage(stage))
    // Results before 0.8 have this stage also between two timeouts.
    case .clientPause where facts.hasFaults || facts.mainError != "context deadline exceeded":
      return RootCause(.stage(stage))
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
  package static let retransmission: RootCause = RootCause(.blocker(.reconnecting), .heldByTCP)
}

extension StageCauses {
  init(_ scope: CauseScope = .wholeRun, lasting length: Int64 = 0, in outcome: Outcome) {
    self.init(facts: ClientExperience(outcome: outcome), scope: scope, length: length)
  }
}
