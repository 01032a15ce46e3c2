import FedsimPlans
import FedsimSimEngine
import FedsimSimKernel

/// Identifies one instance of etcd's client library. The first of each load has that load's number.
public struct ClientIndex: TypedIndex, BitwiseCopyable {
  public let number: Int

  @inlinable public init(_ number: Int) { self.number = number }
}

extension LoadIndex {
  /// The client that sends the load's reads and writes.
  @inlinable public var client: ClientIndex { ClientIndex(number) }
}

/// One instance of clientv3.
public struct EtcdClient: Sendable {
  public let load: LoadIndex
  /// False for the clients of steps and of lookups, which connect anew for each request.
  let keepsConnections: Bool
  public var endpoints: Endpoints<MemberIndex>
  /// The time since which none of its connections has been ready; nil while one is.
  public internal(set) var disconnectedSince: SimTime?
  /// The source of the member at which each new round robin begins.
  private var turns: Draws
  @usableFromInline let firstMember: Int
  @usableFromInline var subchannels: ContiguousArray<Subchannel> = []

  /// Creates a client at `station` that is connected to the endpoints of `load`.
  init(
    _ index: ClientIndex, of loadIndex: LoadIndex, _ load: Load, at station: Station,
    _ engine: inout Engine
  ) {
    let isWatcher = load.plan.mix.contains { $0.operation == .watch }
    (self.load, endpoints, firstMember) = (loadIndex, load.initialEndpoints, load.members[0].number)
    keepsConnections =
      !load.plan.isClientOfSteps && !load.plan.mix.allSatisfy(\.operation.namesService)
    // A watch has no timeout, so it gets the pings of an API server (storagebackend/factory).
    let keepAlive = KeepAlive(limit: load.plan.keepAlive ?? (isWatcher ? .seconds(40) : nil))
    turns = Draws(seed: engine.seed, .think, station.key, 3)
    if keepsConnections, !isWatcher { shuffleTurn() }
    let used = endpoints.knownMembers + load.nameServers.dropFirst().flatMap(\.endpoints.members)
    for member in load.members {
      let path = engine.openPaths(between: station, and: engine.runtimes[member].station)
      let connection = engine.openConnection(
        over: path, to: member, isAlwaysReliable: isWatcher,
        onReset: ConnectionEvent.reset(SubchannelID(index, member)),
        for: engine.clientActor(loadIndex))
      let jitter = Draws(
        seed: engine.seed, .think, station.key, engine.runtimes[member].station.key)
      let isOpen = used.contains(member) || !keepsConnections
      let dialer = Dialer(isReady: isOpen, backsOff: !load.plan.hasHealthCheck, jitter: jitter)
      subchannels.append(
        Subchannel(
          path: path, connection: connection, dialer: dialer, status: isOpen ? .open : .closed,
          keepAlive: keepAlive))
    }
  }

  public subscript(member: MemberIndex) -> Subchannel {
    @_transparent _read { yield subchannels[member.number - firstMember] }
    @_transparent _modify { yield &subchannels[member.number - firstMember] }
  }

  /// Returns the next endpoint whose connection is ready; nil if none is.
  @inline(__always) mutating func nextReadyEndpoint(at now: SimTime) -> MemberIndex? {
    endpoints.next(at: now) { subchannels[$0.number - firstMember].isReady }
  }

  mutating func updateDisconnection(at now: SimTime) {
    disconnectedSince = subchannels.contains(where: \.isReady) ? nil : disconnectedSince ?? now
  }

  /// Continues the round robin at a random member, as gRPC does whenever a connection changes its
  /// state (balancer/endpointsharding).
  mutating func shuffleTurn() {
    endpoints.skip(Int(turns.below(UInt64(endpoints.members.count))))
  }
}

extension LoadPlan {
  /// Whether the clients are assumed to check the health of the members, which clientv3 does not.
  public var hasHealthCheck: Bool {
    member == nil && (memberChoice == .nearest || memberChoice == .leader)
  }
}
