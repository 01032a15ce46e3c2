import Federation
import Plans
import SimKernel
import SimNetwork

extension Engine {
  /// Returns the regions in which the fault may stop something or cut it off.
  mutating func regionsStruck(by kind: ScenarioFault.Kind) -> [Int] {
    switch kind {
    case .regionLoss(let region): [region]
    case .partition(let from, _, _):
      from.map { side in
        switch side {
        case .region(let region): region
        case .member(let group, let member): plan.groups[group].members[member].region
        }
      }
    case .crash(let target), .pause(let target):
      strikeTargets(target).map { runtimes[$0].station.region }
    case .endpoints(_, let group, _): [groupRegion(ClusterID(group))]
    case .linkDelay, .linkLoss, .memberLoss, .slowDisk, .transferLeader, .overreach: []
    }
  }

  /// The members a target means at this instant.
  mutating func strikeTargets(_ target: ScenarioFault.MemberTarget) -> [MemberPlace] {
    switch target {
    case .member(let group, let member): [groups[ClusterID(group)].member(at: member)]
    case .leader(let group): groups[ClusterID(group)].watch.leader.map { [$0] } ?? []
    case .region(let region):
      members.indices.filter { runtimes[$0].station.region == region }
    }
  }

  /// Drops an event that waited for a paused process; a message in it is lost.
  mutating func discard(_ event: Event) {
    switch event {
    case .packetArrived(let slot), .packetProcessed(let slot):
      guard let packet = packets.remove(slot) else { return }
      follow(packet.target, .missed(packet.message))
    default: break
    }
  }

  mutating func cut(
    _ from: [ScenarioFault.Endpoint], _ to: [ScenarioFault.Endpoint], bothWays: Bool, _ isCut: Bool
  ) {
    if !isCut { faults.lastHeal = now }
    let sources = PartitionSide(from, groups, runtimes)
    let targets = PartitionSide(to, groups, runtimes)
    network.setCut(isCut, at: now) { a, b in
      (sources.contains(a) && targets.contains(b))
        || (bothWays && targets.contains(a) && sources.contains(b))
    }
    reviewLeaderships()
  }

  /// Whether connections from `a` to `b` are refused.
  mutating func isRefused(from a: Station, to b: Station) -> Bool {
    faults.refusals.contains { refusal in
      guard let (from, to, bothWays) = refusal else { return false }
      return from.contains(a) && to.contains(b) || bothWays && to.contains(a) && from.contains(b)
    }
  }

  /// A fault of the links between two regions begins or ends. Where several concern one link, the
  /// one that began last counts.
  mutating func changeLinks(_ index: Int, _ from: Int, _ to: Int, bothWays: Bool, _ begins: Bool) {
    if faults.linksAtFirst.isEmpty { faults.linksAtFirst = network.links }
    faults.onLinks.removeAll { $0 == index }
    if begins { faults.onLinks.append(index) }
    let kinds = faults.onLinks.map { plan.faults[$0].kind }
    for (a, b) in bothWays ? [(from, to), (to, from)] : [(from, to)] {
      let usual = faults.linksAtFirst[a * network.regionCount + b]
      network.modifyLink(from: a, to: b) { link in
        (link.oneWay, link.lossPartsPerMillion) = (usual.oneWay, usual.lossPartsPerMillion)
        for kind in kinds { Self.change(&link, from: a, to: b, by: kind) }
      }
    }
  }

  private static func change(
    _ link: inout RegionLink, from a: Int, to b: Int, by kind: ScenarioFault.Kind
  ) {
    func concerns(_ from: Int, _ to: Int, _ bothWays: Bool) -> Bool {
      (a, b) == (from, to) || bothWays && (a, b) == (to, from)
    }
    switch kind {
    case .linkDelay(let from, let to, let oneWay, let bothWays):
      if concerns(from, to, bothWays) { link.oneWay = oneWay }
    case .linkLoss(let from, let to, let loss, let bothWays):
      if concerns(from, to, bothWays) { link.lossPartsPerMillion = loss }
    default: break
    }
  }

  mutating func pause(_ m: MemberPlace) {
    runtimes[m].pauses += 1
    reviewLeadership(of: runtimes[m].group)
  }

  /// Delivers the events that waited for the paused member, in their order. Missed ticks are
  /// dropped, as by Go's ticker; the next comes on schedule.
  mutating func resume(_ m: MemberPlace) {
    guard runtimes[m].isPaused else { return }
    runtimes[m].pauses -= 1
    if runtimes[m].isPaused { return }
    reviewLeadership(of: runtimes[m].group)
    let deferred = runtimes[m].deferred
    runtimes[m].deferred.removeAll()
    for event in deferred {
      agenda.schedule(event, at: now, .message, actor: ActorID(m))
    }
  }

  /// Whether anything has made clusters wait: else they need no time to find out and try again.
  mutating func isDisturbed() -> Bool {
    faults.hasBegun.contains(true) || faults.hasOperators
      || network.links.contains { $0.lossPartsPerMillion > 0 }
  }

  /// Whether nothing was disturbed for so long.
  mutating func isQuiet(for time: SimDuration) -> Bool {
    faults.inForce == 0 && now - faults.quietSince > time
  }
}
