import FedsimControlPlane
import FedsimFederation
import FedsimJSON
import FedsimLayoutSearch
import FedsimPlans
import FedsimRegions
import FedsimResults
import FedsimSimKernel

// The remedies that are no single key: they move members, leaders and replicas.
extension RemedyCatalog {
  /// The voters of the only cluster, or of the hub, in three regions, if they are in fewer. The
  /// further regions are the nearest ones, whichever region a fault hits.
  var otherPlacements: [Remedy] {
    let hub =
      plan.federation?.strategy.hasHub == true
      ? plan.federation?.center ?? 0 : plan.managementCluster
    guard let group = plan.groups.count == 1 ? 0 : isKubernetes ? hub : nil else { return [] }
    // Where the members are matters only if too many of them were lost or cut off.
    let losses: [Blocker] = [.noQuorum, .controlPlaneDown, .clusterLost, .partition]
    guard
      !isKubernetes
        || losses.contains(where: {
          outcome.hasData(.apiDowntimeBy, filter: Labels.none.with(kind: $0.rawValue))
        })
    else { return [] }
    let sites = plan.sites
    var voters = plan.groups[group].members.filter { !$0.isLearner }.reduce(into: [Site]()) {
      if !$0.contains(sites[$1.region]) { $0.append(sites[$1.region]) }
    }
    guard voters.count < 3 else { return [] }
    let home = plan.groups[group].members[0].region
    let own = sites.indices.sorted {
      (plan.roundTrip(home, $0), $0) < (plan.roundTrip(home, $1), $1)
    }
    for site in own.map({ sites[$0] }) + nearestRegions(to: sites[home])
    where voters.count < 3 && !voters.contains(site) {
      voters.append(site)
    }
    guard voters.count == 3 else { return [] }
    let index = plan.groups.count == 1 ? nil : plan.kubernetes.firstIndex { $0.group == group }
    var remedy = members(
      voters.map { ($0.name, 1) }, of: index, risk: "Every write then crosses regions.")
    // etcd's tuning guide asks for an election timeout of at least ten round trips.
    let map = SiteMap(scenario: plan)
    let trips = voters.flatMap { one in
      voters.compactMap { map.roundTrip(between: one, and: $0)?.time }
    }
    if let slowest = trips.max(), slowest * 10 > plan.groups[group].electionTimeout {
      let path = index.map { "kubernetes.\($0).etcd" } ?? etcd
      let heartbeat = (slowest.nanoseconds / 50_000_000 + 1) * 50
      remedy.overrides += [
        "\(path).heartbeat=\(heartbeat)ms", "\(path).electionTimeout=\(heartbeat * 10)ms",
      ]
    }
    return [remedy]
  }

  /// Returns the other regions of the cloud provider of `site`, the nearest first.
  private func nearestRegions(to site: Site) -> [Site] {
    // A scenario that lists its regions would refuse a further one.
    guard document?["regions"] == nil else { return [] }
    let map = SiteMap()
    let regions = RegionCatalogue.builtIn.regions.filter { $0.provider == site.cloud?.provider }
    return regions.map(Site.init).filter { !$0.isNear(site) }.compactMap { other in
      map.roundTrip(between: site, and: other).map { (site: other, time: $0.time) }
    }.sorted { ($0.time, $0.site.name) < ($1.time, $1.site.name) }.map(\.site)
  }

  /// Returns the change that moves the members of the only cluster, or of the one at `index`.
  private func members(_ counts: [(region: String, count: Int)], of index: Int? = nil, risk: String)
    -> Remedy
  {
    let object = JSONNode.object(counts.map { ($0, .number($1)) })
    let key =
      isKubernetes ? "kubernetes.\(index.map { "\($0)." } ?? "")controlPlane" : "groups.members"
    return Remedy(
      ["\(key)=\(object.text(.compact))"],
      field: "the placement of \(index == nil ? "the" : "the hub's") etcd members", risk: risk)
  }

  /// The leader in each other region, and all members in one.
  var leaderMoves: [Remedy] {
    // With a fault, such a move could rely on knowing its region.
    guard plan.groups.count == 1, plan.faults.isEmpty else { return [] }
    let voters = Set(plan.groups[0].members.filter { !$0.isLearner }.map(\.region)).sorted()
    guard voters.count > 1 else { return [] }
    let leader = plan.groups[0].preferredLeaderRegion
    let moves = voters.filter { $0 != leader }.prefix(3).map {
      Remedy(
        ["\(etcd).leader=\(plan.regions[$0].name)"], field: "etcdctl move-leader",
        risk: "An election moves the leader again.")
    }
    let home = plan.regions[leader ?? voters[0]].name
    return moves + [members([(home, 3)], risk: "The loss of that region then stops the cluster.")]
  }

  /// A transfer of leadership to a member that stays, before a step removes or replaces the leader.
  var transfersBeforeRemoval: [Remedy] {
    guard let removal = plan.steps.firstIndex(where: { $0.removedTarget != nil }),
      let steps = document?["steps"]?.elements, steps.count == plan.steps.count,
      let start = plan.steps[...removal].compactMap(\.startTime).last
    else { return [] }
    let group = plan.groups[plan.steps[removal].removedTarget?.group ?? 0]
    let voters = group.members.filter { !$0.isLearner && !$0.joinsLater }
    var changes: [String] = []
    let leaving: MemberPlan
    switch plan.steps[removal].removedTarget {
    case .member(_, let member): leaving = group.members[member]
    case .leader:
      // The step must still remove the same member once another one leads.
      leaving = initialLeader(of: group) ?? voters[0]
      changes = ["steps.\(removal).target=\(group.name)/\(leaving.name)"]
    case .region, nil: return []
    }
    let staying = voters.filter { $0.name != leaving.name }
    guard let next = staying.last(where: { $0.region == leaving.region }) ?? staying.last else {
      return []
    }
    changes.insert(transfer(to: next, of: group, at: max(.zero, start - .seconds(2))), at: 0)
    return [Remedy(changes, field: "etcdctl move-leader, before the leader is removed")]
  }

  /// Returns the member that leads `group` at the start; nil if that depends on the seed.
  private func initialLeader(of group: GroupPlan) -> MemberPlan? {
    group.preferredLeader.map { group.members[$0] }
      ?? group.members.first { !$0.isLearner && $0.region == group.preferredLeaderRegion }
  }

  /// Returns the value of `--set` that adds a transfer of leadership to the scenario's steps.
  private func transfer(to member: MemberPlan, of group: GroupPlan, at time: SimDuration) -> String
  {
    let step: JSONNode = [
      "at": .string(durationText(time.nanoseconds)), "do": "transferLeader",
      "target": .string("\(group.name)/\(member.name)"),
    ]
    let steps = JSONNode.array((document?["steps"]?.elements ?? []) + [step])
    return "steps=\(steps.text(.compact))"
  }

  /// A transfer of leadership by an operator who sees that a member has become slow.
  var leaderTransfers: [Remedy] {
    let fault = plan.faults.first {
      switch $0.kind {
      case .slowDisk, .linkDelay, .linkLoss, .memberLoss: true
      default: false
      }
    }
    guard case .at(let start)? = fault?.start else { return [] }
    let group = plan.groups[fault?.kind.group ?? 0]
    let voters = group.members.filter { !$0.isLearner }
    let leader = initialLeader(of: group)
    // The step names its target, so every seed must begin with the same leader.
    let first = leader == nil && plan.groups.count == 1 ? ["\(etcd).leader=\(voters[0].name)"] : []
    return voters.filter { $0.name != (leader ?? voters[0]).name }.suffix(2).map { member in
      Remedy(
        first + [transfer(to: member, of: group, at: start + .seconds(10))],
        field: "etcdctl move-leader, away from the slow member or link",
        risk: "Somebody has to notice the fault within 10 s.")
    }
  }

  /// The regions with workers, the nearest to the callers first.
  private var regionsNearCallers: [Int] {
    let callers = plan.loads.filter(plan.isEndUsers).map(\.region)
    func distance(_ region: Int) -> SimDuration {
      callers.reduce(.zero) { $0 + plan.roundTrip($1, region) }
    }
    return Set(plan.kubernetes.flatMap(\.pools).filter { $0.count > 0 }.map(\.region))
      .sorted { (distance($0), $0) < (distance($1), $1) }
  }

  /// The primary of each database beside its callers.
  var primaryMoves: [Remedy] {
    let near = regionsNearCallers
    return plan.kubernetesServices.filter { $0.replication != nil }.compactMap { service in
      let own = service.regions.isEmpty ? near : service.regions
      return placing(
        service, in: Array((near.prefix(1) + own.filter { $0 != near.first }).prefix(own.count)),
        "the primary of \(service.name) beside its callers", risk: "A failover moves it again.")
    }
  }

  /// The replicas in up to three regions, for each service that lost too many of them at once.
  var replicaSpreads: [Remedy] {
    plan.kubernetesServices.compactMap { service in
      let isLost = [Blocker.noMajority, .noReplica, .noStandby, .pinnedRegion].contains {
        outcome.hasData(
          .callRootCauses,
          filter: Labels.none.adding(.service, service.name).with(kind: $0.rawValue))
      }
      let regions = service.regions + regionsNearCallers.filter { !service.regions.contains($0) }
      return placing(
        service, in: isLost ? Array(regions.prefix(3)) : [],
        "replicas of \(service.name) in \(min(3, regions.count)) regions",
        risk: "More traffic then crosses regions.")
    }
  }

  /// Returns the change that spreads `service` over `regions`, with its primary in the first.
  private func placing(_ service: ServicePlan, in regions: [Int], _ words: String, risk: String)
    -> Remedy?
  {
    guard !regions.isEmpty, plan.regions.count > 1, regions != service.regions else { return nil }
    let (key, names) = (path("services.*", of: service.name), regions.map { plan.regions[$0].name })
    let count = max(regions.count, service.backends.reduce(0) { $0 + $1.endpoints })
    var changes = ["\(key).regions=\(JSONNode.strings(names).text(.compact))"]
    if let replicas = service.replicas, !service.isManaged {
      if replicas < regions.count { changes.append("\(key).replicas=\(regions.count)") }
    } else if !service.isManaged {
      let shares = names.enumerated().map {
        ($1, JSONNode.number((count - $0 - 1) / names.count + 1))
      }
      changes.append("\(key).endpoints=\(JSONNode.object(shares).text(.compact))")
    }
    return Remedy(changes, field: words, risk: risk)
  }
}

extension StepPlan {
  /// The member that the step takes out of its cluster; nil if it takes none.
  fileprivate var removedTarget: ScenarioFault.MemberTarget? {
    switch kind {
    case .removeMember(let target): target
    case .replaceMember(let group, let old, _): .member(group: group, member: old)
    default: nil
    }
  }

  /// The time at which the step begins; nil if it waits for an event.
  fileprivate var startTime: SimDuration? {
    guard case .event(.at(let time)) = start else { return nil }
    return time
  }
}
