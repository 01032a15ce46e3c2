import FedsimFederation
import FedsimKeyValue
import FedsimPlans
import FedsimSimEngine
import FedsimSimKernel

extension [LoadPlan] {
  @inlinable public subscript(load: LoadIndex) -> LoadPlan { self[load.number] }
}

/// The state of one load's clients: their random streams and operations in flight.
public struct Load: Sendable {
  public let plan: LoadPlan
  public let station: Station
  /// Whether a `ClientKind` begins the load's operations, in place of its arrivals and mix.
  public var isDrivenByKind: Bool = false
  /// Whether a request has been due while the clients were down.
  var hasMissedRequest: Bool = false
  /// The time at which the clients last began a request; nil before the first.
  var lastRequest: SimTime?
  /// The time for which a client waits for one attempt, and for all attempts of an operation.
  public let attemptTimeout: SimDuration
  public let timeout: SimDuration
  /// The key of the random streams that must differ between seeds and loads.
  public let salt: UInt64

  /// The cluster to which the clients currently send their requests.
  public var cluster: ClusterID
  /// The endpoints with which each of the clients begins.
  public private(set) var initialEndpoints: Endpoints<MemberIndex>
  /// The clusters that clients outside of all clusters can ask for names, nearest first.
  public let nameServers: [(cluster: ClusterID, endpoints: Endpoints<MemberIndex>)]
  /// The members to which the clients have paths: a contiguous, ascending range.
  public let members: [MemberIndex]
  /// The delays that hosts add to requests at a member and to responses at a client.
  public var requestHop: Hop
  public var responseHop: Hop

  public var arrivals: ArrivalProcess
  var mix: WeightedChoice<LoadPlan.Operation>
  public let keyBlock: KeySpace.Block
  private var keys: KeyChooser
  /// Chooses the region whose object the next operation uses.
  private var objectRegions: WeightedChoice<Int>
  private var valueCount: UInt64 = 0
  public var deadlines: DeadlineQueue<OperationID> = DeadlineQueue()
  public var hasDeadlineEvent: Bool = false
  /// The number of the newest version of each object that the clients have seen. Never iterated.
  var session: [KeyID: UInt32] = [:]

  init(_ plan: LoadPlan, _ engine: inout Engine) throws(SetupError) {
    let (seed, key) = (
      engine.seed, randomStreamKey("load", plan.name, engine.plan.regions[plan.region].name)
    )
    let station = Station(region: plan.region, zone: plan.apiServerZone ?? 0, key: key)
    let (whole, groups, runtimes) = (engine.plan, engine.groups, engine.runtimes)
    func byDistance(_ members: [MemberIndex]) -> [MemberIndex] {
      members.map { (whole.delay(from: station, to: runtimes[$0].station), $0) }.ordered(by: <)
        .map(\.1)
    }
    let home: ClusterID =
      if case .group(let number) = plan.target { ClusterID(number) } else {
        runtimes.nearestCluster(to: plan.region, in: whole)
      }
    let asksOtherClusters =
      plan.target == .nearest && plan.mix.contains { $0.operation.namesService }
      && engine.region(of: home) != plan.region
    var usable = [home]
    if asksOtherClusters || plan.failsOver {
      usable += byDistance(groups.map(\.firstMember)).map { runtimes[$0].cluster }
        .filter { $0 != home }
    }
    var candidates =
      plan.member.map { [groups[home].member(at: $0)] }
      ?? (plan.failsOver ? usable : [home]).flatMap { byDistance(groups[$0].members) }
    func joinsLater(_ member: MemberIndex) -> Bool {
      groups[runtimes[member].cluster].joinsLater(member)
    }
    if plan.memberChoice == .own, let own = candidates.first(where: { !joinsLater($0) }) {
      candidates = [own]
    }
    // An API server goes on with the member that replaces its local one.
    for case .replaceMember(home.number, let old, let new) in whole.steps.map(\.kind)
    where plan.apiServerZone != nil && plan.member != nil
      && candidates.contains(groups[home].member(at: old))
    {
      candidates.append(groups[home].member(at: new))
    }
    // After a recovery, the operator points every API server at the members of the new cluster.
    let founders = plan.apiServerZone == nil ? [] : whole.founders(of: home.number)
    let standbys = founders.map(groups[home].member(at:)).filter { !candidates.contains($0) }
    candidates += standbys
    (self.plan, self.station, cluster, salt) = (plan, station, home, mixed(seed ^ key))
    attemptTimeout = plan.timeout ?? groups[home].plan.defaultClientTimeout
    let hasCalls = plan.mix.contains { $0.operation == .call }
    timeout = attemptTimeout * Int64(hasCalls ? 1 + plan.retries : 1)
    members = usable.ordered().flatMap { groups[$0].members }
    initialEndpoints = Endpoints(nearestFirst: candidates, inTurn: plan.memberChoice == .inTurn)
    for member in members where joinsLater(member) || standbys.contains(member) {
      initialEndpoints.setKnown(member, false)
    }
    nameServers = (asksOtherClusters ? usable : []).map {
      ($0, Endpoints(nearestFirst: byDistance(groups[$0].members)))
    }
    let machine = groups[home].plan.machine
    let spread = try QuantileTable(machine.hopSpread)
    requestHop = Hop(
      machine.clientHop, spread, Draws(seed: seed, .machineHop, key, 1), keepsOrder: false)
    responseHop = Hop(
      machine.clientHop, spread, Draws(seed: seed, .machineHop, key, 2), keepsOrder: false)
    arrivals = ArrivalProcess(plan.arrivals, draws: Draws(seed: seed, .arrivals, key))
    let shares = plan.isClientOfSteps ? [(.put, 1)] : plan.mix.map { ($0.operation, $0.weight) }
    mix = WeightedChoice(shares, draws: Draws(seed: seed, .operations, key))
    keyBlock = engine.keys.block(of: plan)
    keys = KeyChooser(plan.keyChoice, count: plan.keyCount, draws: Draws(seed: seed, .keys, key))
    objectRegions = WeightedChoice(
      whole.objectRegions(of: plan).map { ($0, 1) }, draws: Draws(seed: seed, .keys, key, 1))
  }

  /// Returns whether the clients go down when `region` is lost.
  public func isLost(with region: Int) -> Bool { plan.isLostWithRegion && plan.region == region }

  public mutating func nextKey(in space: KeySpace) -> KeyID {
    space.key(keys.next(), block: keyBlock, region: objectRegions.next())
  }

  public mutating func nextValue() -> Value {
    valueCount += 1
    return Value(identity: mixed(salt &+ valueCount), sizeInBytes: UInt32(clamping: plan.valueSize))
  }

  /// Returns the keys that a range request or watch of this load covers, given its first `key`.
  public func range(from key: KeyID, in space: KeySpace) -> KeyRange {
    space.range(from: key, span: plan.shape.span, of: keyBlock, allRegions: plan.ownership == .any)
  }
}

extension Plan {
  /// Returns the regions whose objects `load` uses. If no other region qualifies, it uses its own.
  fileprivate func objectRegions(of load: LoadPlan) -> [Int] {
    let writers = loads.filter {
      $0.ownership == .own && (federation == nil || $0.apiServerZone == nil)
    }
    let others = writers.filter { $0.region != load.region }
    let neighbors = others.filter { $0.namespace == load.namespace }
    let chosen: [LoadPlan] =
      switch load.ownership {
      case .own: []
      case .any: writers
      case .others: neighbors.isEmpty ? others : neighbors
      }
    return chosen.isEmpty ? [load.region] : Set(chosen.map(\.region)).ordered()
  }
}
