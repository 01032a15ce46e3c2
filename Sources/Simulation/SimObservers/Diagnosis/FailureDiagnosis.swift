import FedsimFederation
import FedsimPlans
import FedsimRaftCore
import FedsimRaftHost
import FedsimResults
import FedsimSimClients
import FedsimSimEngine
import FedsimSimKernel

/// Finds the cause of each failed request to etcd, in the state of its member while it waited.
/// A request can time out after a fault has ended, so the state at its end does not suffice.
struct FailureDiagnosis: Sendable {
  /// A period in which a member could not serve requests.
  private struct Trouble: Sendable {
    let stage: DowntimeStage
    let from: SimTime
    var until: SimTime = .distantFuture
    /// The period in or after which it began.
    let period: Int?
  }

  private struct Route: Hashable, Sendable {
    let load: LoadIndex
    let member: MemberIndex
  }

  private struct Failure: Hashable, Sendable {
    let route: Route
    /// The state of the member; nil if it was healthy.
    let stage: DowntimeStage?
    let error: RequestFailure
  }

  /// The number of each member's latest troubles that are kept.
  private static let historyLength: Int = 16

  /// The loads that are diagnosed, and the clusters that serve them. The requests of API servers
  /// have a diagnosis of their own.
  private let loads: [LoadIndex]
  private let clusters: [ClusterID]
  private var troubles: IndexedTable<MemberIndex, [Trouble]>
  /// The total length of each member's finished troubles, by their period.
  private var totals: IndexedTable<MemberIndex, [Int?: TimeByCause<DowntimeStage>]>
  /// The latest period.
  var period: Int?
  /// The time of the latest sample at which each route was cut. Never iterated.
  private var lastCut: [Route: SimTime] = [:]
  /// The same for the wait for a retransmission after a cut.
  private var lastBackoff: [Route: SimTime] = [:]
  private var failures: ByRunPart<[Failure: Int64]> = ByRunPart([:])
  /// The first failed read or write of each load. Never iterated.
  private var firstFailures: [LoadIndex: (due: SimTime, isRead: Bool)] = [:]

  /// `clusters` is the cluster that each load uses.
  init(_ engine: Engine, clusters: IndexedTable<LoadIndex, ClusterID>) {
    let plan = engine.plan
    loads = clusters.indices.filter {
      plan.isMeasuredAtEtcd(plan.loads[$0]) && plan.loads[$0].apiServerZone == nil
    }
    let owners = loads.isEmpty ? [] : [plan.federation?.owner].compactMap(\.self)
    self.clusters = Set(loads.map { clusters[$0] } + owners).ordered()
    troubles = IndexedTable(repeating: [], count: engine.members.count)
    totals = IndexedTable(repeating: [:], count: engine.members.count)
  }

  mutating func sample(_ context: ClientContext, _ metrics: ClusterMetrics) {
    for cluster in clusters {
      let leader = context.engine.groups[cluster].reachableLeader
      let common = leader == nil ? context.leaderlessStage(of: cluster, metrics) : nil
      let hasTransferee = leader.map { context.engine.members[$0].node.leadTransferee != .none }
      let isHandingOver = hasTransferee ?? metrics.isTransferring(cluster)
      for member in context.engine.groups[cluster].members {
        var stage = context.trouble(of: member, under: leader) ?? common
        if stage == common, let common, context.isCutOff(member, whileOthersHave: common) {
          stage = .memberCutOff
        }
        switch stage {
        case nil where isHandingOver, .detection where isHandingOver: stage = .handover
        case .unknownLeader where isHandingOver || isInHandover(member): stage = .handover
        default: break
        }
        enter(stage, member, at: context.now)
      }
    }
    guard context.engine.disruptions.hasOccurred else { return }
    for load in loads {
      for member in context.clients[load.client].endpoints.members {
        if context.engine.isCut(context.clients[load.client][member].path) {
          lastCut[Route(load: load, member: member)] = context.now
        } else if context.engine.connections[context.clients[load.client][member].connection]
          .isBackingOff
        {
          lastBackoff[Route(load: load, member: member)] = context.now
        }
      }
    }
  }

  private func isInHandover(_ member: MemberIndex) -> Bool {
    troubles[member].last.map { $0.stage == .handover && $0.until == .distantFuture } ?? false
  }

  private mutating func enter(_ stage: DowntimeStage?, _ member: MemberIndex, at now: SimTime) {
    if let current = troubles[member].last, current.until == .distantFuture {
      guard current.stage != stage else { return }
      troubles[member][troubles[member].count - 1].until = now
      totals[member][current.period, default: TimeByCause()].add(
        now - current.from, to: current.stage)
    }
    guard let stage else { return }
    if troubles[member].count == Self.historyLength { troubles[member].removeFirst() }
    troubles[member].append(Trouble(stage: stage, from: now, period: period))
  }

  /// Returns for how long each state has kept `member` from serving between two times.
  func troubles(of member: MemberIndex, from start: SimTime, to end: SimTime)
    -> TimeByCause<DowntimeStage>
  {
    var times = TimeByCause<DowntimeStage>()
    for trouble in troubles[member] where trouble.until > start && trouble.from < end {
      times.add(min(trouble.until, end) - max(trouble.from, start), to: trouble.stage)
    }
    return times
  }

  /// Counts a `request` of `part` that has failed at `end`.
  mutating func record(_ request: Operation, endedAt end: SimTime, in part: RunPart) {
    guard request.kind != .call, loads.contains(request.load) else { return }
    let route = Route(load: request.load, member: request.member)
    let failure = Failure(
      route: route, stage: stage(of: request, on: route, until: end),
      error: request.failure ?? .unanswered)
    failures[part][failure, default: 0] += 1
    let canBeTraced = ![.lease, .watch, .resolve].contains(request.kind)
    if canBeTraced, request.intended < firstFailures[request.load]?.due ?? .distantFuture {
      firstFailures[request.load] = (request.intended, request.kind.isRead)
    }
  }

  /// Returns the trouble that held `request` up for longest; nil if it met none.
  private func stage(of request: Operation, on route: Route, until end: SimTime) -> DowntimeStage? {
    switch request.failure {
    case .etcd, .tooLargeToSend, .notOwner, .notFound, .noEndpoint, .learner: return nil
    default: break
    }
    let needsLeader = !request.kind.isSerializableRead && !request.kind.namesService
    let met = troubles[route.member].filter {
      $0.until >= request.intended
        && (needsLeader || [.memberDown, .gracefulStop, .backendBlocked].contains($0.stage))
    }
    func overlap(_ trouble: Trouble) -> SimDuration {
      min(trouble.until, end) - max(trouble.from, request.intended)
    }
    let longest = met.max { overlap($0) < overlap($1) }?.stage
    if request.isWaitingForConnection {
      let lastDown = met.last { [.memberDown, .gracefulStop].contains($0.stage) }?.until ?? .zero
      // The request would have been sent in time if its client had dialed again.
      let reachableSince = max(lastDown, lastCut[route] ?? .zero)
      if reachableSince < end - .seconds(1), longest != .noQuorum { return .clientBackoff }
    }
    guard longest != .memberDown else { return longest }
    if let cut = lastCut[route], cut >= request.intended { return .clientCutOff }
    if let backoff = lastBackoff[route], backoff >= request.intended {
      return .clientRetransmission
    }
    return longest
  }

  /// Ends the troubles that last until `end`, and adds the metrics.
  mutating func finish(at end: SimTime, _ context: ClientContext, into records: inout RunRecords) {
    let plan = context.engine.plan
    let names = plan.qualifiedMemberNames
    func labels(of load: LoadIndex) -> Labels {
      plan.labels(cluster: context.loads[load].cluster, region: plan.loads[load].region)
    }
    // The counters are sums, and `RunRecords` sorts them.
    for (part, counts) in failures.all {
      for (failure, count) in counts.ordered(by: { $0.value < $1.value }) {
        let own = labels(of: failure.route.load)
          .with(kind: failure.stage?.rawValue ?? failure.error.text)
          .adding(.to, names[failure.route.member.number])
        records.count(.failedBy, own, count)
        records.count(.failedBy, own, count, in: part)
      }
    }
    for load in loads {
      guard let first = firstFailures[load] else { continue }
      let own = labels(of: load).adding(.load, plan.loads[load].name)
        .adding(.operation, first.isRead ? "read" : "write")
      records.add(own, [.firstFailure: first.due.nanoseconds])
    }
    for member in troubles.indices {
      enter(nil, member, at: end)
      for stage in [DowntimeStage.memberCutOff, .reconnecting] {
        let place = plan.labels(
          cluster: context.engine.cluster(of: member), region: context.engine.region(of: member),
          kind: stage.rawValue)
        let labels = place.adding(.to, names[member.number])
        for (period, times) in totals[member].ordered(by: { $0.key ?? -1 < $1.key ?? -1 })
        where times[stage] > .zero {
          records.count(.outOfContact, labels, times[stage].nanoseconds)
          guard let period else { continue }
          records[period: period].count(.outOfContact, labels, times[stage].nanoseconds)
        }
      }
    }
  }
}

extension ClientContext {
  /// Returns why `member` cannot serve requests, apart from a missing `leader`; nil if it can.
  func trouble(of member: MemberIndex, under leader: MemberIndex?) -> DowntimeStage? {
    guard engine.isRunning(member) else { return .memberDown }
    if engine.runtimes[member].isDraining { return .gracefulStop }
    if engine.members[member].backendHeldUntil > now { return .backendBlocked }
    return leader.flatMap { stage(of: member, under: $0) }
  }

  /// Returns whether `member` cannot take part in the election whose `stage` others are in. It then
  /// waits for the cut, whatever they elect.
  func isCutOff(_ member: MemberIndex, whileOthersHave stage: DowntimeStage) -> Bool {
    stage != .noQuorum && stage != .startUp && engine.isRunning(member)
      && !engine.reachesQuorum(member)
  }
}

extension Plan {
  /// The name of each member after that of its cluster, such as "etcd/us-east-1a".
  var qualifiedMemberNames: [String] {
    groups.flatMap { group in group.members.map { "\(group.name)/\($0.name)" } }
  }
}
