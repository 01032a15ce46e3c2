import FedsimFederation
import FedsimPlans
import FedsimRaftCore
import FedsimResults
import FedsimSimClients
import FedsimSimEngine
import FedsimSimFederation
import FedsimSimKernel

/// Summarizes where the latency of a finished run was spent, and computes its lower bound from
/// distances and median disks.
struct Attributor {
  @Indirect private var plan: Plan
  private let groups: IndexedTable<ClusterID, Group>
  private let runtimes: IndexedTable<MemberIndex, MemberRuntime>
  private let loads: IndexedTable<LoadIndex, Load>
  private let clients: ClientMetrics
  private let clusters: ClusterMetrics
  private let watchRoutes: [(key: WriteToWatcherPath, value: Int64)]

  init(
    _ context: ClientContext, _ clients: ClientMetrics, _ clusters: ClusterMetrics,
    watchRoutes: [WriteToWatcherPath: Int64]
  ) {
    (plan, groups, runtimes) = (context.engine.plan, context.engine.groups, context.engine.runtimes)
    (loads, self.clients, self.clusters) = (context.loads, clients, clusters)
    self.watchRoutes = watchRoutes.byDescendingCount
  }

  /// Returns the attribution of each kind of operation, by cluster and client region, in `phase` or
  /// in the whole run. With a `period`, the phase is that period or the time after it.
  func attributions(in phase: RunPhase?, of period: Int? = nil) -> [Attribution] {
    let byLocation = Dictionary(grouping: loads.indices) {
      [loads[$0].cluster.number, loads[$0].plan.region]
    }
    .ordered { $0.key.lexicographicallyPrecedes($1.key) }
    return Attribution.Operation.allCases.flatMap { operation in
      byLocation.compactMap { attribution(of: operation, by: $0.value, in: phase, of: period) }
    }
  }

  /// Returns the attribution of `operation` for loads with the same cluster and region; nil if they
  /// completed no such operation.
  private func attribution(
    of operation: Attribution.Operation, by own: [LoadIndex], in phase: RunPhase?, of period: Int?
  ) -> Attribution? {
    var sum = ClientMetrics.LatencyBreakdown()
    for (part, measured) in own.flatMap({ clients.loads[$0].parts.all }) {
      let isInPhase = phase == nil || part.phase == phase
      let isInPeriod = part.position.period == period && part.position.phase == phase
      guard period == nil ? isInPhase : isInPeriod else { continue }
      let breakdown = measured.breakdowns[operation.index]
      sum.parts.merge(breakdown.parts)
      sum.deciders.merge(breakdown.deciders)
      sum.leaders.merge(breakdown.leaders)
      sum.servers.merge(breakdown.servers)
    }
    guard let mean = sum.parts.mean(from: 0, to: 1_000_000),
      let median = sum.parts.mean(from: 450_000, to: 550_000),
      let tail = sum.parts.mean(from: 985_000, to: 995_000)
    else { return nil }
    // Another load of the region, such as a watcher, can use another member.
    let sender = own.first { index in
      clients.loads[index].parts.all.contains { $1.breakdowns[operation.index].parts.count > 0 }
    }
    let load = loads[sender ?? own[0]]
    let isWrite = operation == .write || operation == .update
    let group = groups[
      (isWrite && load.plan.apiServerZone == nil ? plan.federation?.owner : nil) ?? load.cluster]
    let decided = max(1, sum.deciders.byDescendingCount.reduce(0) { $0 + $1.value })
    let deciders = sum.deciders.byDescendingCount.map { id, count in
      Attribution.Decider(
        member: runtimes[group.member(of: id)].name,
        shareInPartsPerMillion: count * 1_000_000 / decided)
    }
    var leaders = sum.leaders.byDescendingCount.map { (group.member(of: $0.key), $0.value) }
    if leaders.isEmpty { leaders = [(clusters.longestServingLeader(of: group), 1)] }
    // A fault can move clients to another member than their first.
    let used = sum.servers.byDescendingCount.filter { $0.key.position < group.members.count }
    let servers = period == nil ? [] : used.map { (group.member(of: $0.key), $0.value) }
    let bounds =
      operation == .watch
      ? watchRoutes.filter { own.contains($0.key.watcher) }.map {
        (lowerBound(of: $0.key), $0.value)
      }
      : leaders.map {
        (lowerBound(of: operation, load, in: group, leader: $0.0, servers: servers), $0.1)
      }
    var result = Attribution(
      operation: operation, cluster: groups[load.cluster].plan.name,
      region: plan.regions[load.plan.region].name, count: sum.parts.count,
      meanLatency: mean.latency,
      meanParts: mean.parts, p99Latency: tail.latency, p99Parts: tail.parts, deciders: deciders,
      floor: Self.weightedMean(bounds))
    result.phase = phase
    result.waits = waits(mean: mean.waits, median: median.waits, tail: tail.waits)
    return result
  }

  private func waits(
    mean: TimeByCause<RequestWait>, median: TimeByCause<RequestWait>,
    tail: TimeByCause<RequestWait>
  ) -> [Attribution.Wait] {
    var all = mean
    all.add(median)
    all.add(tail)
    return all.parts.filter { $0.time > .zero }.map { wait, _ in
      let regions = Set([wait.from, wait.to].compactMap(\.self)).ordered()
      var entry = Attribution.Wait(
        kind: wait.kind.name, regions: regions.map { plan.regions[$0].name })
      (entry.mean, entry.median) = (mean[wait].nanoseconds, median[wait].nanoseconds)
      entry.p99 = tail[wait].nanoseconds
      return entry
    }
  }

  /// Returns the mean of `bounds`, with the members of the first, which must be the most frequent.
  private static func weightedMean(_ bounds: [(Attribution.Floor, Int64)])
    -> Attribution.Floor
  {
    let total = Int128(max(1, bounds.reduce(0) { $0 + $1.1 }))
    func mean(_ part: (Attribution.Floor) -> Int64) -> Int64 {
      Int64(bounds.reduce(Int128(0)) { $0 + Int128(part($1.0)) * Int128($1.1) } / total)
    }
    return Attribution.Floor(
      clientRoundTrip: mean(\.clientRoundTrip), leaderRoundTrip: mean(\.leaderRoundTrip),
      quorumRoundTrip: mean(\.quorumRoundTrip), disk: mean(\.disk),
      leader: bounds.first?.0.leader ?? "", decider: bounds.first?.0.decider ?? "")
  }

  /// Returns the mean bound of the requests that each of `servers` took, or without any that of the
  /// members which `load` chooses first.
  private func lowerBound(
    of operation: Attribution.Operation, _ load: Load, in group: Group, leader: MemberIndex,
    servers: [(member: MemberIndex, count: Int64)]
  ) -> Attribution.Floor {
    guard servers.isEmpty else {
      return Self.weightedMean(
        servers.map { (lowerBound(of: operation, load, leader: leader, at: [$0]), $1) })
    }
    var chosen = load.initialEndpoints.members.filter { group.members.contains($0) }
    if chosen.isEmpty { chosen = [group.firstMember] }
    switch load.plan.memberChoice {
    case .inTurn: break
    case .leader: chosen = [leader]
    case .nearest, .own: chosen = [chosen[0]]
    }
    return lowerBound(of: operation, load, leader: leader, at: chosen)
  }

  /// Returns the lowest possible latency of `operation` for `load` at `servers`, in turn.
  private func lowerBound(
    of operation: Attribution.Operation, _ load: Load, leader: MemberIndex,
    at servers: [MemberIndex]
  ) -> Attribution.Floor {
    let quorum = quorumPath(from: leader, needsDisk: operation == .write || operation == .update)
    let toServer = servers.reduce(0) { sum, server in
      sum + plan.delay(from: load.station, to: runtimes[server].station)
        + plan.delay(from: runtimes[server].station, to: load.station)
    }
    let toLeader = servers.reduce(0) { $0 + delay($1, leader) + delay(leader, $1) }
    // A keepalive needs no quorum.
    return Attribution.Floor(
      clientRoundTrip: toServer / Int64(servers.count),
      leaderRoundTrip: toLeader / Int64(servers.count),
      quorumRoundTrip: operation == .keepAlive ? 0 : quorum.roundTrip, disk: quorum.disk,
      leader: runtimes[leader].name, decider: runtimes[quorum.decider].name)
  }

  /// Returns the lowest possible delay of a watch event. Its client round trip is the writer's way
  /// to its member plus the event's way to the watcher, and its leader round trip is the way from
  /// the writer's member through the leader to the watcher's member.
  private func lowerBound(of route: WriteToWatcherPath) -> Attribution.Floor {
    let quorum = quorumPath(from: route.leader, needsDisk: true)
    let toMember = plan.delay(
      from: loads[route.writer].station, to: runtimes[route.writeMember].station)
    let toWatcher = plan.delay(
      from: runtimes[route.watchMember].station, to: loads[route.watcher].station)
    return Attribution.Floor(
      clientRoundTrip: toMember + toWatcher,
      leaderRoundTrip: delay(route.writeMember, route.leader)
        + delay(route.leader, route.watchMember),
      quorumRoundTrip: quorum.roundTrip, disk: quorum.disk, leader: runtimes[route.leader].name,
      decider: runtimes[quorum.decider].name)
  }

  /// Returns the median one-way delay between two members in nanoseconds.
  private func delay(_ from: MemberIndex, _ to: MemberIndex) -> Int64 {
    from == to ? 0 : plan.delay(from: runtimes[from].station, to: runtimes[to].station)
  }

  /// Returns the voter whose acknowledgment completes the quorum of `leader` at median delays, with
  /// its round trip and, if it `needsDisk`, its median fsync.
  private func quorumPath(
    from leader: MemberIndex, needsDisk: Bool
  ) -> (roundTrip: Int64, disk: Int64, decider: MemberIndex) {
    let group = groups[runtimes[leader].cluster]
    let paths = group.members.filter { !group.plan(of: $0).isLearner }.map { member in
      let fsync = try? QuantileTable(group.plan(of: member).disk).quantile(partsPerMillion: 500_000)
      let roundTrip = delay(leader, member) + delay(member, leader)
      return (roundTrip: roundTrip, disk: needsDisk ? fsync ?? 0 : 0, decider: member)
    }
    return paths.ordered { $0.roundTrip + $0.disk < $1.roundTrip + $1.disk }[paths.count / 2]
  }
}

extension Dictionary where Key: Comparable, Value == Int64 {
  /// The entries with the highest count first, and in order of their keys where counts are equal.
  fileprivate var byDescendingCount: [(key: Key, value: Int64)] {
    ordered { ($1.value, $0.key) < ($0.value, $1.key) }
  }
}
