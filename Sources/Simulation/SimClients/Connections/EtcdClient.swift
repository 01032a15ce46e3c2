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

/// Identifies the subchannel from one client to one member.
public struct SubchannelID: Hashable, Sendable, BitwiseCopyable {
  private let clientNumber: Int32
  private let memberNumber: Int32

  public init(_ client: ClientIndex, _ member: MemberIndex) {
    (clientNumber, memberNumber) = (Int32(client.number), Int32(member.number))
  }

  public var client: ClientIndex { ClientIndex(Int(clientNumber)) }
  public var member: MemberIndex { MemberIndex(Int(memberNumber)) }
}

/// A client's one connection to a member, which all its requests and streams share, and the dialer
/// that replaces it. gRPC calls this a subchannel.
public struct Subchannel: Sendable {
  enum Status: Sendable {
    case closed, open
    /// The member has closed the connection or has died, and the client does not know that yet.
    case halfOpen
  }

  public let path: RoundTripPath
  public let connection: ConnectionID
  var dialer: Dialer
  /// While a member stops gracefully, the connection is still open and the dialer is at work.
  var status: Status
  /// The number of connections that have ended, which identifies the current one.
  var generation: UInt32 = 0
  var streamCount: Int = 0
  /// When the client closes the connection unless the member responds, and since when it waits.
  var plannedClose: (time: SimTime, since: SimTime, isPing: Bool)?
  /// The time at which a watcher last heard from the member; nil on a connection that is never
  /// idle.
  public var lastReceived: SimTime?

  /// Whether the client sends new requests on the connection.
  public var isReady: Bool { dialer.state == .ready }
}

/// One instance of clientv3.
public struct EtcdClient: Sendable {
  public let load: LoadIndex
  /// False for the clients of steps and of lookups, which connect anew for each request.
  let keepsConnections: Bool
  /// The time in which it detects a dead connection; nil if its first timeout does that.
  let keepAlive: SimDuration?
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
    keepAlive = load.plan.keepAlive ?? (isWatcher ? .seconds(40) : nil)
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
          path: path, connection: connection, dialer: dialer, status: isOpen ? .open : .closed))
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

extension IndexedTable<ClientIndex, EtcdClient> {
  public subscript(id: SubchannelID) -> Subchannel {
    @_transparent _read { yield self[id.client][id.member] }
    @_transparent _modify { yield &self[id.client][id.member] }
  }
}

extension LoadPlan {
  /// Whether the clients are assumed to check the health of the members, which clientv3 does not.
  public var hasHealthCheck: Bool {
    member == nil && (memberChoice == .nearest || memberChoice == .leader)
  }
}
