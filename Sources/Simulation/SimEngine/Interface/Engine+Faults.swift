import FedsimFederation
import FedsimPlans
import FedsimResults
import FedsimSimKernel

/// A summary of the faults and operators' steps that have disturbed the run so far.
public struct Disruptions: Sendable {
  /// How long a disruption stays in force.
  public enum Persistence: Sendable { case instant, temporary, permanent }

  public internal(set) var hasOccurred: Bool = false
  /// The number of disruptions that are in force.
  public internal(set) var activeCount: Int = 0
  public internal(set) var lastEnded: SimTime = .zero
  /// The last time at which a NOSPACE alarm was raised or disarmed; nil if none has been.
  var lastAlarmChange: SimTime?
  /// The time at which the last partition healed or the last lost region came back.
  public internal(set) var lastHeal: SimTime = .beforeRun
  /// The latest time at which a retransmission ended the stall of any connection.
  public internal(set) var lastRetransmission: SimTime = .zero
  /// For each region, the number of active faults, and of those that can make members unreachable.
  /// Never iterated.
  var activeFaults: [Int: (all: Int, outages: Int)] = [:]
  /// The start of the latest fault in each region that has an active one. Never iterated.
  public internal(set) var faultStart: [Int: SimTime] = [:]
  /// The last period in which each region's members may have been unreachable. Never iterated.
  public internal(set) var lastOutage: [Int: (began: SimTime, ended: SimTime)] = [:]
  @Indirect public internal(set) var periods: PeriodLog = PeriodLog()

  /// Returns the part of the run to which a request belongs that began at `start` and ends now.
  public func part(ofRequestFrom start: SimTime) -> RunPart {
    guard hasOccurred else { return RunPart(.normal, .outside) }
    let isInFault = activeCount > 0 || start < lastEnded
    return RunPart(isInFault ? .fault : .after, periods.position(ofWorkDueAt: start))
  }
}

/// The network faults that are in force, by their index in the plan.
struct NetworkFaults: Sendable {
  /// The faults that change the delay or loss of links, in the order in which they began.
  var linkChanges: [Int] = []
  /// The links as they are without those faults; empty until the first one begins.
  var originalLinks: [RegionLink] = []
  var partitions: [Int] = []
  /// The partitions that refuse connections instead of dropping packets.
  var refusals: [(fault: Int, paths: PathFilter)] = []
  var silentPartitions: [(fault: Int, paths: PathFilter)] = []
}

/// The paths between two sets of regions or members.
struct PathFilter: Sendable {
  var from: (regions: Set<Int>, stations: Set<UInt64>) = ([], [])
  var to: (regions: Set<Int>, stations: Set<UInt64>) = ([], [])
  var bothWays: Bool

  func contains(from source: Station, to target: Station) -> Bool {
    func matches(_ a: Station, _ b: Station) -> Bool {
      (from.regions.contains(a.region) || from.stations.contains(a.key))
        && (to.regions.contains(b.region) || to.stations.contains(b.key))
    }
    return matches(source, target) || bothWays && matches(target, source)
  }
}

extension Engine {
  public mutating func beginDisruption(
    _ persistence: Disruptions.Persistence, by source: PeriodLog.Source
  ) {
    disruptions.periods.begin(source, at: now, plan)
    disruptions.hasOccurred = true
    if persistence != .instant { disruptions.activeCount += 1 }
    emit(.disruptionBegan(isTemporary: persistence == .temporary))
  }

  /// Ends a temporary disruption.
  public mutating func endDisruption(by source: PeriodLog.Source) {
    if case .step = source { disruptions.periods.endStep(at: now) }
    disruptions.activeCount -= 1
    disruptions.lastEnded = now
    emit(.disruptionEnded)
  }

  /// Records that a fault in `region` begins or ends, and whether it can make members unreachable.
  public mutating func recordRegionFault(in region: Int, begins: Bool, affectsMembers: Bool) {
    let (now, change) = (now, begins ? 1 : -1)
    var active = disruptions.activeFaults[region] ?? (0, 0)
    active = (active.all + change, active.outages + (affectsMembers ? change : 0))
    disruptions.activeFaults[region] = active
    if begins || active.all == 0 { disruptions.faultStart[region] = begins ? now : nil }
    guard affectsMembers else { return }
    if active.outages == 0 { disruptions.lastOutage[region]?.ended = now }
    if begins, active.outages == 1 { disruptions.lastOutage[region] = (now, .distantFuture) }
  }

  /// Whether a fault, an operator, an alarm or packet loss may have delayed anything so far.
  public var isDisturbed: Bool {
    disruptions.hasOccurred || disruptions.lastAlarmChange != nil
      || network.links.contains { $0.lossPartsPerMillion > 0 }
  }

  /// Returns whether no disruption and no NOSPACE alarm has been in force for more than `time`.
  public func isQuiet(for time: SimDuration) -> Bool {
    guard disruptions.activeCount == 0, now - disruptions.lastEnded > time else { return false }
    guard let change = disruptions.lastAlarmChange else { return true }
    return now - change > time && !groups.contains { $0.isOutOfSpace }
  }

  /// Returns whether a partition refuses connections from `source` to `target`.
  public func refusesConnection(from source: Station, to target: Station) -> Bool {
    networkFaults.refusals.contains { $0.paths.contains(from: source, to: target) }
  }

  /// Disconnects everything in `region` except the stations with the keys `survivors`, or connects
  /// it again. The caller stops or starts the region's members.
  public mutating func setRegion(_ region: Int, isLost: Bool, survivors: Set<UInt64>) {
    lostRegions[region] = isLost
    if !isLost { disruptions.lastHeal = now }
    func isAffected(_ station: Station) -> Bool {
      station.region == region && !survivors.contains(station.key)
    }
    network.setCut(isLost, at: now) { isAffected($0) || isAffected($1) }
    updateConnections()
  }

  /// Disconnects the machine of `member`, or connects it again. The caller stops or starts it.
  public mutating func setMachine(of member: MemberIndex, isLost: Bool) {
    let key = runtimes[member].station.key
    if !isLost { disruptions.lastHeal = now }
    network.setCut(isLost, at: now) { $0.key == key || $1.key == key }
    updateConnections()
  }

  /// Begins or ends `plan.faults[index]`, which must be a partition or change delay or loss.
  public mutating func setNetworkFault(_ index: Int, begins: Bool) {
    switch plan.faults[index].kind {
    case .partition(let from, let to, let bothWays):
      let paths = pathFilter(from: from, to: to, bothWays: bothWays)
      network.setCut(begins, at: now, where: paths.contains)
      updateConnections()
      for cluster in groups.indices { updateReachableLeader(of: cluster) }
      if begins, plan.faults[index].refuses { networkFaults.refusals.append((index, paths)) }
      if begins, !plan.faults[index].refuses {
        networkFaults.silentPartitions.append((index, paths))
      }
      if begins { return networkFaults.partitions.append(index) }
      networkFaults.partitions.removeAll { $0 == index }
      networkFaults.refusals.removeAll { $0.fault == index }
      networkFaults.silentPartitions.removeAll { $0.fault == index }
      disruptions.lastHeal = now
      for member in members.indices { beginCatchUp(of: member, since: now) }
    case .memberLoss:
      recordLinkChange(index, begins: begins)
      updateLosses()
    case .linkDelay(let from, let to, _, let bothWays),
      .linkLoss(let from, let to, _, let bothWays):
      recordLinkChange(index, begins: begins)
      updateLink(from: from, to: to)
      if bothWays { updateLink(from: to, to: from) }
      updateLosses()
    case .crash, .regionLoss, .pause, .slowDisk, .transferLeader, .endpoints, .overreach,
      .kubernetes:
      preconditionFailure("fault \(index) is not a network fault")
    }
  }

  private mutating func recordLinkChange(_ index: Int, begins: Bool) {
    if networkFaults.originalLinks.isEmpty { networkFaults.originalLinks = network.links }
    networkFaults.linkChanges.removeAll { $0 == index }
    if begins { networkFaults.linkChanges.append(index) }
  }

  /// Gives each path the loss of the latest fault that names its members or its regions.
  private mutating func updateLosses() {
    var losses: [(paths: PathFilter, loss: Int64)] = []
    for index in networkFaults.linkChanges {
      let kind = plan.faults[index].kind
      if case .memberLoss(let from, let to, let loss, let both) = kind {
        losses.append((pathFilter(from: from, to: to, bothWays: both), loss))
      } else if case .linkLoss(let from, let to, let loss, let both) = kind {
        losses.append((pathFilter(from: [.region(from)], to: [.region(to)], bothWays: both), loss))
      }
    }
    network.setLosses { source, target in
      losses.last { $0.paths.contains(from: source, to: target) }?.loss
    }
    updateConnections()
  }

  /// Sets the delay and loss of a link. If several faults change it, the latest one wins.
  private mutating func updateLink(from source: Int, to target: Int) {
    func matches(_ from: Int, _ to: Int, _ bothWays: Bool) -> Bool {
      (source, target) == (from, to) || bothWays && (source, target) == (to, from)
    }
    let original = networkFaults.originalLinks[source * network.regionCount + target]
    var (delay, loss) = (original.oneWay, original.lossPartsPerMillion)
    for index in networkFaults.linkChanges {
      switch plan.faults[index].kind {
      case .linkDelay(let from, let to, let new, let both) where matches(from, to, both):
        delay = new
      case .linkLoss(let from, let to, let new, let both) where matches(from, to, both): loss = new
      case .crash, .regionLoss, .partition, .linkDelay, .linkLoss, .memberLoss, .pause, .slowDisk,
        .transferLeader, .endpoints, .overreach, .kubernetes:
        break
      }
    }
    network.modifyLink(from: source, to: target) {
      ($0.oneWay, $0.lossPartsPerMillion) = (delay, loss)
    }
  }

  private func pathFilter(
    from sources: [ScenarioFault.Endpoint], to targets: [ScenarioFault.Endpoint], bothWays: Bool
  ) -> PathFilter {
    var filter = PathFilter(bothWays: bothWays)
    for (endpoints, side) in [(sources, \PathFilter.from), (targets, \.to)] {
      for endpoint in endpoints {
        switch endpoint {
        case .region(let region): filter[keyPath: side].regions.insert(region)
        case .member(let group, let position):
          let member = groups[ClusterID(group)].member(at: position)
          filter[keyPath: side].stations.insert(runtimes[member].station.key)
        }
      }
    }
    return filter
  }
}

extension Engine {
  /// The indexes in the plan of the faults that now change the delay or loss of links.
  public var activeLinkFaults: [Int] { networkFaults.linkChanges }

  /// Returns whether a partition now cuts either direction between two regions.
  public func isPartitioned(_ region: Int, from other: Int) -> Bool {
    networkFaults.partitions.contains { index in
      guard case .partition(let from, let to, _) = plan.faults[index].kind else { return false }
      return from.contains(.region(region)) && to.contains(.region(other))
        || from.contains(.region(other)) && to.contains(.region(region))
    }
  }

  /// Returns the planned length of the partition that drops the packets of `path`; nil if it has
  /// none, refuses connections, or is not the only fault that cuts the path.
  public func lengthOfSilentPartition(on path: PathID) -> SimDuration? {
    let stream = network.streams[Int(path.index)]
    guard stream.cuts == 1 else { return nil }
    return networkFaults.silentPartitions.first {
      $0.paths.contains(from: stream.source, to: stream.target)
    }.flatMap { plan.faults[$0.fault].duration }
  }

  /// Returns whether a partition with `isolate` now cuts `region` off.
  public func isIsolated(_ region: Int) -> Bool {
    networkFaults.partitions.contains { index in
      guard case .partition(let from, _, _) = plan.faults[index].kind else { return false }
      return plan.faults[index].isolates && from.contains(.region(region))
    }
  }
}
