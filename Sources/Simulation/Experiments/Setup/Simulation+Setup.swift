import Federation
import KeyValue
import Plans
import RaftCore
import RaftHost
import SimKernel
import SimNetwork
import Workloads

/// The reason why a checked plan still cannot be run: a bug of the checks, reported instead of
/// trapped on.
public enum ExperimentError: Error, Sendable {
  case options(group: String, OptionsError)
  case distribution(name: String)
}

extension Simulation {
  /// The world of `plan` under `seed`, with nothing scheduled yet.
  init(plan: Plan, seed: UInt64) throws(ExperimentError) {
    var network = try Self.network(of: plan, seed: seed)
    var groups = PlaceTable<ClusterID, Group>()
    var members = PlaceTable<MemberPlace, Member>()
    var runtimes = PlaceTable<MemberPlace, MemberRuntime>()
    let hasPast = plan.federation != nil || plan.loads.contains(where: \.keysExist)
    for (g, groupPlan) in plan.groups.enumerated() {
      let cluster = ClusterID(g)
      groups.append(
        Group(plan: groupPlan, firstMember: MemberPlace(members.count), of: plan.groups.count))
      groups[cluster].recovery = RecoveryMeter(
        isWatched: plan.steps.contains { $0.isRecovery && $0.group == g })
      let stations = Self.stations(of: groupPlan)
      for i in groupPlan.members.indices {
        members.append(
          try Self.member(i, of: groupPlan, stations[i], hasPast: hasPast, seed: seed))
        var runtime = try Self.runtime(
          i, of: groupPlan, cluster, stations, network: &network, seed: seed)
        if groupPlan.members[i].joinsLater { runtime.upSince = .never }
        runtimes.append(runtime)
      }
    }
    var keys = KeySpace(
      loads: plan.loads,
      home: plan.federation?.owner.map { Array(repeating: $0, count: plan.regions.count) }
        ?? Self.homes(plan, runtimes),
      clusterCount: max(1, groups.count),
      standbyRegions: plan.loads.contains(where: \.failsOver)
        ? plan.groups.map { $0.members[0].region } : [])
    var loads = PlaceTable<LoadPlace, Load>()
    for loadPlan in plan.loads {
      var load = Self.load(loadPlan, plan, groups, runtimes, keys, network: &network, seed: seed)
      try load.setHops(groups, seed: seed)
      loads.append(load)
    }
    clients = Clients(loads)
    watches = Watches(memberCount: members.count, groupCount: groups.count)
    leases = Leases(memberCount: members.count)
    operators = Operators(steps: Array(repeating: StepState(), count: plan.steps.count))
    federation = plan.federation.map {
      FederationState(
        $0, plan, groups: groups, runtimes, keys: &keys, network: &network, seed: seed)
    }
    var recorder = Recorder(plan: plan)
    recorder.groupOfLoad = PlaceTable(loads.map(\.group))
    queues = QueueMonitor(clusterCount: groups.count, clusters: recorder.groupOfLoad)
    let actors = ActorTable(members: members.count, loads: loads.count, clusters: groups.count)
    engine = Engine(
      plan: plan, seed: seed, end: .zero + plan.duration, actors: actors,
      agenda: Agenda(actorCount: actors.count), network: network,
      lostRegions: Array(repeating: false, count: plan.regions.count),
      faults: ActiveFaults(count: plan.faults.count), groups: groups, members: members,
      runtimes: runtimes, keys: keys,
      measuredFrom: plan.measuresOnceServing ? .distantFuture : .zero + plan.warmup,
      silentMembers: plan.groups.reduce(0) { $0 + $1.members.count { !$0.joinsLater } },
      ledger: Self.ledger(plan, keys, members: members.count, federation?.setup),
      recorder: recorder)
    fillStores()
  }

  /// Creates the ledger of the versions that replicas lack; nil when no reader could be stale.
  private static func ledger(
    _ plan: Plan, _ keys: KeySpace, members: Int, _ setup: FederationSetup?
  ) -> StalenessLedger? {
    guard let federation = plan.federation, let setup else {
      return plan.groups.count == 1 && canReadStale(plan)
        ? StalenessLedger(replicaCount: members) : nil
    }
    var ledger = StalenessLedger(
      replicaCount: plan.groups.count,
      isPlaced: federation.authority != nil || keys.catalogue.hasSecrets)
    if federation.authority == nil, keys.catalogue.hasSecrets {
      for (key, clusters) in keys.sharedObjects where setup.reachesOthers(key, keys.catalogue) {
        for cluster in clusters { ledger.place(key, at: ReplicaID(cluster)) }
      }
    }
    return ledger
  }

  /// Whether some reader could see less than the newest version of an object.
  private static func canReadStale(_ plan: Plan) -> Bool {
    plan.loads.contains { load in
      load.mix.contains { $0.operation == .serializableGet }
        || load.ownership != .own && load.mix.contains { $0.operation.isRead }
    }
  }

  /// The cluster that owns the objects of each region's clients: the nearest.
  private static func homes(
    _ plan: Plan, _ runtimes: PlaceTable<MemberPlace, MemberRuntime>
  ) -> [ClusterID] {
    plan.regions.indices.map { region in
      let client = Station(region: region, zone: 0, key: 0)
      let nearest = runtimes.indices.min { a, b in
        let (x, y) = (
          plan.delay(from: client, to: runtimes[a].station),
          plan.delay(from: client, to: runtimes[b].station)
        )
        return (x, a) < (y, b)
      }
      return nearest.map { runtimes[$0].group } ?? ClusterID(0)
    }
  }

  private static func network(of plan: Plan, seed: UInt64) throws(ExperimentError) -> Network {
    let n = plan.regions.count
    var links: [RegionLink] = []
    for i in 0..<n * n {
      let link = plan.links[i]
      let (from, to) = (i / n, i % n)
      links.append(
        RegionLink(
          oneWay: from == to ? plan.regions[from].interZone / 2 : link.oneWay,
          jitter: try table(link.jitter), lossPartsPerMillion: link.lossPartsPerMillion,
          isReliable: link.isReliable, bytesPerSecond: link.bytesPerSecond, window: link.window))
    }
    return Network(
      links: links, withinZone: plan.regions.map { $0.intraZone / 2 }, seed: seed)
  }

  static func table(
    _ distribution: DistributionPlan
  ) throws(ExperimentError) -> QuantileTable {
    let points = distribution.points.map { ($0.partsPerMillion, $0.value) }
    if points.count == 1 { return QuantileTable(constant: points[0].1) }
    guard let table = QuantileTable(points: points) else {
      throw .distribution(name: distribution.name)
    }
    return table
  }

  private static func stations(of group: GroupPlan) -> [Station] {
    group.members.map {
      Station(
        region: $0.region, zone: $0.zone, key: nameKey("member", group.name, $0.name))
    }
  }

  private static func member(
    _ i: Int, of group: GroupPlan, _ station: Station, hasPast: Bool, seed: UInt64
  ) throws(ExperimentError) -> Member {
    let ids = group.members.indices.map { MemberID(UInt64($0 + 1)) }
    func first(_ areLearners: Bool) -> [MemberID] {
      ids.filter {
        let member = group.members[Int($0.rawValue) - 1]
        return !member.joinsLater && member.isLearner == areLearners
      }
    }
    let confState = ConfState(voters: first(false), learners: first(true))
    var elections = Draws(seed: seed, .election, station.key)
    var options = MemberOptions(
      id: ids[i], confState: confState,
      electionTicks: group.members[i].electionTicks ?? group.electionTicks,
      preVote: group.preVote, checkQuorum: group.checkQuorum,
      snapshotEvery: group.snapshotEvery, snapshotKeep: group.snapshotKeep,
      requestTimeout: group.requestTimeout, electionSeed: elections.next())
    options.electionTimeout = group.heartbeat * Int64(group.electionTicks)
    options.store.quotaInBytes = group.quota
    options.store.minimumLeaseTTL = StoreOptions.minimumLeaseTTL(
      electionTicks: group.electionTicks, tickNanoseconds: group.heartbeat.nanoseconds)
    options.applyCost = group.machine.apply
    options.readRetryReusesContext = group.readRetryReusesContext
    let syncs = try table(group.members[i].disk)
    options.server = ServerRules(of: group.version, sync: syncs)
    options.lessor.retryAfter = group.requestTimeout.nanoseconds
    let disk = Disk(
      durations: syncs, write: group.machine.walWrite,
      throughput: group.members[i].diskThroughput, isLogApart: group.members[i].hasLogDisk,
      seed: seed, key: station.key)
    let joinsLater = group.members[i].joinsLater
    // What exists already came by a log that is compacted; it matters to who joins.
    let isOlder = hasPast && !joinsLater && group.members.contains(where: \.joinsLater)
    do throws(OptionsError) {
      return try Member(
        options: options, disk: disk, joinsLater: joinsLater,
        past: isOlder ? EntryID(term: 1, index: 1) : nil)
    } catch {
      throw .options(group: group.name, error)
    }
  }

  private static func load(
    _ plan: LoadPlan, _ whole: Plan, _ groups: PlaceTable<ClusterID, Group>,
    _ runtimes: PlaceTable<MemberPlace, MemberRuntime>, _ keySpace: KeySpace,
    network: inout Network, seed: UInt64
  ) -> Load {
    let region = whole.regions[plan.region].name
    let key = nameKey("load", plan.name, region)
    let station = Station(region: plan.region, zone: 0, key: key)
    func delay(_ m: MemberPlace) -> Int64 { whole.delay(from: station, to: runtimes[m].station) }
    var group = ClusterID(0)
    switch plan.target {
    case .group(let g): group = ClusterID(g)
    case .nearest:
      let nearest = runtimes.indices.min { (delay($0), $0) < (delay($1), $1) }
      group = nearest.map { runtimes[$0].group } ?? group
    }
    func byDistance(_ members: [MemberPlace]) -> [MemberPlace] {
      members.sorted { (delay($0), $0) < (delay($1), $1) }
    }
    let asksOtherServers =
      plan.target == .nearest && plan.mix.contains { $0.operation.namesService }
      && runtimes[groups[group].firstMember].station.region != plan.region
    var usable = [group]
    if asksOtherServers || plan.failsOver {
      usable += groups.indices.filter { $0 != group }
        .sorted { (delay(groups[$0].firstMember), $0) < (delay(groups[$1].firstMember), $1) }
    }
    let members = usable.sorted().flatMap { groups[$0].members }
    let to = members.map { network.open(from: station, to: runtimes[$0].station) }
    let from = members.map { network.open(from: runtimes[$0].station, to: station) }
    let nearestFirst =
      plan.member.map { [groups[group].member(at: $0)] }
      ?? (plan.failsOver ? usable : [group]).flatMap { byDistance(groups[$0].members) }
    let own = nearestFirst.first { !groups[group].joinsLater($0) }
    let servers = (asksOtherServers ? usable : []).map { g in
      NameServer(group: g, endpoints: Endpoints(nearestFirst: byDistance(groups[g].members)))
    }
    var endpoints = Endpoints(
      nearestFirst: plan.memberChoice == .own ? own.map { [$0] } ?? nearestFirst : nearestFirst,
      inTurn: plan.memberChoice == .inTurn)
    for m in members where groups[runtimes[m].group].joinsLater(m) { endpoints.disable(m) }
    return Load(
      plan: plan, name: plan.name, group: group, nameServers: servers, endpoints: endpoints,
      members: members, toMember: to, fromMember: from, hopThere: .none, hopBack: .none,
      arrivals: ArrivalProcess(plan.arrivals, draws: Draws(seed: seed, .arrivals, key)),
      mix: WeightedChoice(
        plan.mix.map { ($0.operation, $0.weight) }, draws: Draws(seed: seed, .operations, key)),
      keys: KeyChooser(
        plan.keyChoice, count: plan.keyCount, draws: Draws(seed: seed, .keys, key)),
      keyBlock: keySpace.block(of: plan),
      owners: WeightedChoice(
        owners(plan, whole).map { ($0, 1) }, draws: Draws(seed: seed, .keys, key, 1)),
      timeout: plan.timeout ?? groups[group].plan.requestTimeout + .seconds(2),
      salt: mixed(seed ^ key), key: key, isHeld: plan.mix.contains { $0.operation.isHeld },
      caller: serviceClient(
        of: plan, at: station, groups, runtimes, whole, &network, seed: seed))
  }

  private static func owners(_ load: LoadPlan, _ plan: Plan) -> [Int] {
    // Regions that write own objects; without any, everybody's objects are the client's own.
    let writers = Set(plan.loads.filter { $0.ownership == .own }.map(\.region)).sorted()
    switch load.ownership {
    case .own: return [load.region]
    case .any: return writers.isEmpty ? [load.region] : writers
    case .others:
      // In a namespace, "others" are the regions that write there, if there are any.
      let inNamespace = writers.filter { region in
        region != load.region
          && plan.loads.contains {
            $0.region == region && $0.ownership == .own && $0.namespace == load.namespace
          }
      }
      let others = inNamespace.isEmpty ? writers.filter { $0 != load.region } : inNamespace
      return others.isEmpty ? [load.region] : others
    }
  }

  /// A key for random draws that depends on names alone.
  static func nameKey(_ parts: String...) -> UInt64 {
    var digest = RunDigest()
    for part in parts { digest.combine(bytes: part.utf8) }
    return digest.low
  }

  /// Schedules what happens by itself: ticks, arrivals, faults, compaction; elects the leaders the
  /// scenario names.
  mutating func start() {
    engine.digest.combine(engine.seed)
    for m in engine.members.indices {
      var phase = Draws(seed: engine.seed, .tickPhase, engine.runtimes[m].station.key)
      let heartbeat = engine.groups[engine.runtimes[m].group].plan.heartbeat
      engine.scheduleTick(
        m, after: SimDuration(nanoseconds: Int64(phase.below(UInt64(heartbeat.nanoseconds)))))
    }
    for (g, group) in zip(engine.groups.indices, engine.groups) {
      if let period = group.plan.compactEvery {
        engine.agenda.schedule(
          .compaction(group: g), at: engine.now + period, .control,
          actor: ActorID(group.firstMember))
      }
    }
    for l in clients.loads.indices { startLoad(l) }
    for (index, fault) in engine.plan.faults.enumerated() {
      if case .at(let offset) = fault.start {
        engine.agenda.schedule(
          .fault(index, begins: true), at: .zero + offset, .fault, actor: engine.actors.faults)
      }
    }
    startSteps()
    for g in engine.groups.indices { campaignPreferred(g) }
    federation?.startFederation(&engine)
  }

  private mutating func startLoad(_ l: LoadPlace) {
    let start = engine.now + (clients.loads[l].plan.during?.start ?? .zero)
    if let gap = clients.loads[l].arrivals.nextGap() {
      engine.agenda.schedule(
        .arrival(load: l), at: start + gap, .client, actor: engine.actors.clients(of: l))
    }
    guard case .closed(let count, let think) = clients.loads[l].plan.arrivals else { return }
    if clients.loads[l].isHeld { return startHeld(l, count) }
    // Clients start spread over a think time, so that they do not march in step.
    var draws = Draws(seed: engine.seed, .think, clients.loads[l].salt)
    let spread = UInt64(max(think, .milliseconds(10)).nanoseconds)
    for _ in 0..<count {
      let offset = SimDuration(nanoseconds: Int64(draws.below(spread)))
      engine.agenda.schedule(
        .thought(load: l), at: start + offset, .client, actor: engine.actors.clients(of: l))
    }
  }

  private mutating func startHeld(_ l: LoadPlace, _ count: Int) {
    if clients.loads[l].plan.mix.contains(where: { $0.operation == .lease }) {
      leases.startHolders(l, count, &clients, &engine)
    } else {
      watches.keepLog(of: clients.loads[l].group, engine)
      watches.startWatchers(l, count, &clients, &engine)
    }
  }

  private mutating func campaignPreferred(_ g: ClusterID) {
    guard let region = engine.groups[g].plan.preferredLeaderRegion,
      let m = engine.groups[g].members.first(where: { m in
        engine.runtimes[m].station.region == region
          && !engine.groups[g].plan.members[engine.groups[g].position(of: m)].isLearner
      })
    else { return }
    engine.members[m].campaign(
      at: engine.now, books: &engine.groups[g].books, output: &engine.output)
    drain(m)
  }
}
