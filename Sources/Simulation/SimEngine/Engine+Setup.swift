import FedsimFederation
import FedsimKeyValue
import FedsimPlans
import FedsimRaftCore
import FedsimRaftHost
import FedsimSimKernel

/// The reason why a validated plan cannot be run. It indicates a gap in the validation.
public enum SetupError: Error, Sendable {
  case options(group: String, OptionsError)
  case distribution(name: String)
}

extension Engine {
  /// Creates the network and members of `plan`, with nothing scheduled. `ownerActors` is the number
  /// of actors that owners need in addition to those of the members. Each region's objects belong
  /// to `objectOwner`, or to the nearest cluster if that is nil.
  public init(
    plan: Plan, seed: UInt64, ownerActors: Int, objectOwner: ClusterID?
  ) throws(SetupError) {
    var network = try Network(of: plan, seed: seed)
    var groups = IndexedTable<ClusterID, Group>()
    var members = IndexedTable<MemberIndex, Member>()
    var runtimes = IndexedTable<MemberIndex, MemberRuntime>()
    let hasObjects =
      plan.federation != nil || !plan.kubernetes.isEmpty || plan.loads.contains(where: \.keysExist)
    for group in plan.groups {
      let stations = group.members.map {
        Station(
          region: $0.region, zone: $0.zone, key: randomStreamKey("member", group.name, $0.name))
      }
      for (position, station) in stations.enumerated() {
        members.append(
          try Member(position, of: group, key: station.key, hasObjects: hasObjects, seed: seed))
        runtimes.append(
          try MemberRuntime(
            position, of: group, ClusterID(groups.count), stations, network: &network, seed: seed))
      }
      let first = MemberIndex(members.count - stations.count)
      groups.append(Group(plan: group, firstMember: first, clusterCount: plan.groups.count))
      groups[ClusterID(groups.count - 1)].idleState = IdleState(
        of: group, number: groups.count - 1, in: plan)
    }
    boxedPlan = Indirect(wrappedValue: plan)
    (self.seed, connections) = (seed, ConnectionTable(network: network))
    (self.groups, self.members, self.runtimes) = (groups, members, runtimes)
    let homes = plan.regions.indices.map {
      objectOwner ?? runtimes.nearestCluster(to: $0, in: plan)
    }
    keys = KeySpace(plan: plan, homes: homes)
    measuredFrom = plan.measuresOnceServing ? .distantFuture : .zero + plan.warmup
    traffic = TrafficCounters(earlierBytes: plan.links.map { _ in 0 })
    lostRegions = plan.regions.map { _ in false }
    agenda = Agenda(actorCount: members.count + ownerActors)
    membersNotYetServing = plan.groups.reduce(0) { $0 + $1.members.count { !$0.joinsLater } }
    for group in groups {
      peers.addCluster(
        isUp: group.members.map { members[$0].isUp }, version: group.plan.version,
        dialTimeout: group.plan.peerDialTimeout, &connections
      ) { writer, reader, ofAppends in
        let member = group.member(at: writer)
        return (ofAppends ? runtimes[member].appendsToPeer : runtimes[member].toPeer)[reader]
      }
    }
    if plan.links.contains(where: { $0.lossPartsPerMillion == 1_000_000 }) { updateConnections() }
  }
}

extension IndexedTable<MemberIndex, MemberRuntime> {
  /// Returns the cluster of the initial member that is closest to the clients in `region`.
  public func nearestCluster(to region: Int, in plan: Plan) -> ClusterID {
    let client = Station(region: region, zone: 0, key: 0)
    func delay(_ runtime: MemberRuntime) -> Int64 { plan.delay(from: client, to: runtime.station) }
    let initial = lazy.filter { !plan.groups[$0.cluster].members[$0.position].joinsLater }
    return initial.min { delay($0) < delay($1) }?.cluster ?? ClusterID(0)
  }
}

extension QuantileTable {
  public init(_ distribution: DistributionPlan) throws(SetupError) {
    let points = distribution.points.map { ($0.partsPerMillion, $0.value) }
    let table = points.count == 1 ? Self(constant: points[0].1) : Self(points: points)
    guard let table else { throw .distribution(name: distribution.name) }
    self = table
  }
}

extension Network {
  fileprivate init(of plan: Plan, seed: UInt64) throws(SetupError) {
    var links: [RegionLink] = []
    for (index, link) in plan.links.enumerated() {
      let (from, to) = index.quotientAndRemainder(dividingBy: plan.regions.count)
      links.append(
        RegionLink(
          oneWay: from == to ? plan.regions[from].interZone / 2 : link.oneWay,
          jitter: try QuantileTable(link.jitter), lossPartsPerMillion: link.lossPartsPerMillion,
          isReliable: link.isReliable, bytesPerSecond: link.bytesPerSecond, window: link.window))
      links[index].spread = link.spread
    }
    self.init(links: links, withinZone: plan.regions.map { $0.intraZone / 2 }, seed: seed)
  }
}

extension Member {
  /// Creates the member at `position` of `group`. `hasObjects` says whether the stores are filled
  /// before the run begins.
  fileprivate init(
    _ position: Int, of group: GroupPlan, key: UInt64, hasObjects: Bool, seed: UInt64
  ) throws(SetupError) {
    let plan = group.members[position]
    func initialMembers(areLearners: Bool) -> [MemberID] {
      group.members.indices
        .filter { !group.members[$0].joinsLater && group.members[$0].isLearner == areLearners }
        .map { MemberID(position: $0) }
    }
    let confState = ConfState(
      voters: initialMembers(areLearners: false), learners: initialMembers(areLearners: true))
    var elections = Draws(seed: seed, .election, key)
    var options = MemberOptions(
      id: MemberID(position: position), confState: confState,
      electionTicks: plan.electionTicks ?? group.electionTicks,
      preVote: group.preVote, checkQuorum: group.checkQuorum,
      snapshotEvery: group.snapshotEvery, snapshotKeep: group.snapshotKeep,
      requestTimeout: group.requestTimeout, electionSeed: elections.next())
    options.electionTimeout = group.electionTimeout
    (options.store.quotaInBytes, options.store.usesPages) = (group.quota, true)
    options.store.minimumLeaseTTL = StoreOptions.minimumLeaseTTL(
      electionTicks: group.electionTicks, tickNanoseconds: group.heartbeat.nanoseconds)
    options.applyCost = group.machine.apply
    options.readRetryReusesContext = group.readRetryReusesContext
    let syncs = try QuantileTable(plan.disk)
    options.server = ServerRules(of: group.version, sync: syncs)
    options.server.keyWrite = group.machine.keyWrite
    options.lessor.retryAfter = group.requestTimeout.nanoseconds
    let disk = Disk(
      durations: syncs, write: group.machine.walWrite, throughput: plan.diskThroughput,
      isLogApart: plan.hasLogDisk, seed: seed, key: key)
    // Existing objects come from a compacted log, so a member that joins later needs a snapshot.
    let isCompacted = hasObjects && !plan.joinsLater && group.members.contains(where: \.joinsLater)
    do throws(OptionsError) {
      try self.init(
        options: options, disk: disk, joinsLater: plan.joinsLater,
        past: isCompacted ? EntryID(term: 1, index: 1) : nil)
    } catch {
      throw .options(group: group.name, error)
    }
  }
}
