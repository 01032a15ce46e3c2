import FedsimFederation
import FedsimSimKernel

/// One stream of operations from one region. A load of the file that names several regions gives
/// one of these for each.
public struct LoadPlan: Equatable, Sendable {
  public enum Target: Equatable, Sendable {
    /// One group, by number.
    case group(Int)
    /// The group with the member nearest to the client's region; the local cluster of a federation.
    case nearest
  }
  public enum Arrivals: Equatable, Sendable {
    /// Open loop, exponential gaps of this mean.
    case poisson(meanGap: SimDuration)
    /// Open loop, equal gaps.
    case fixed(gap: SimDuration)
    /// Closed loop: so many clients, each waiting for its answer and then thinking.
    case closed(clients: Int, think: SimDuration)
  }
  public enum Operation: String, CaseIterable, Hashable, Sendable {
    case put, linearizableGet, serializableGet, delete, compareAndSwap, resolve
    /// One transaction that puts several keys (etcd's benchmark txn-put).
    case txn
    /// A change of an object as an API server makes it: transactions that put the key if it is as
    /// last seen and read it otherwise, until one succeeds (etcd3 store, GuaranteedUpdate).
    case update
    case linearizableRange, serializableRange, deleteRange
    /// Clients that hold a lease with keys on it and keep it alive (clientv3 Lease.KeepAlive).
    case lease
    /// Clients that hold a watch (clientv3 Watcher).
    case watch
    /// A request to a service: its name is looked up, and one of its endpoints asked.
    case call
  }
  public struct Share: Equatable, Sendable {
    public var operation: Operation
    /// Relative weight, at least 1.
    public var weight: Int
    public init(operation: Operation, weight: Int) {
      self.operation = operation
      self.weight = weight
    }
  }
  public enum KeyChoice: String, CaseIterable, Hashable, Sendable {
    case uniform
    /// The key ranked n is chosen in proportion to 1/n.
    case zipf
    /// One after the other, around and around.
    case sequential
  }
  /// Whose objects are meant: keys belong to the region whose clients write them.
  public enum Ownership: String, CaseIterable, Hashable, Sendable {
    /// The client's own region's.
    case own
    /// The objects of the other regions, evenly.
    case others
    /// Everybody's, evenly.
    case any
  }
  /// The treatment of a read that would show an older version of its object than the load's clients
  /// in its region have seen or written.
  public enum Session: String, CaseIterable, Hashable, Sendable {
    /// It is answered as soon as the copy is new enough (Kubernetes' `resourceVersion` of a read).
    case wait
    /// The object's owner is asked.
    case askOwner
    /// It is answered, and counted.
    case accept
  }
  /// The consistency mode of a lookup in Consul or Nomad.
  public enum Consistency: String, CaseIterable, Hashable, Sendable {
    /// The leader answers.
    case `default`
    /// Any server answers.
    case stale
    /// The leader answers after a majority has confirmed that it still leads.
    case consistent
  }
  /// The way in which clients choose among the members of their group.
  public enum MemberChoice: String, CaseIterable, Hashable, Sendable {
    /// The nearest that answers.
    case nearest
    /// Each request goes to the next of those that answer (clientv3, which balances by round
    /// robin).
    case inTurn
    /// The nearest alone, whether or not it answers: an API server that is given the member beside
    /// it.
    case own
    /// Whoever leads, as far as it can be reached (etcd's benchmark with --target-leader).
    case leader
  }

  public var name: String
  public var region: Int
  public var target: Target
  public var arrivals: Arrivals
  /// At least one; weights decide by keyed draw.
  public var mix: [Share]
  /// Keys per owning region, at least 1.
  public var keyCount: Int
  public var keyChoice: KeyChoice
  /// Whether the keys exist when the run begins, with copies wherever they belong.
  public var keysExist = false
  public var ownership: Ownership
  public var resource: ResourceKind
  /// The namespace of the objects.
  public var namespace = Self.defaultNamespace
  public static let defaultNamespace = "default"
  /// Bytes of a written value.
  public var valueSize: Int
  /// Longest a client waits for one answer; nil for the member's own request timeout plus 2 s.
  public var timeout: SimDuration?
  /// Time after which clients give up a connection on which nothing comes; nil for the first
  /// request that comes to nothing.
  public var keepAlive: SimDuration?
  /// For `resolve` and `call`: index into the plan's services; nil for all in turn.
  public var service: Int?
  /// Host and path of what a `call` asks an Ingress for.
  public var request: String?
  public static let defaultRequest: String = "/"
  /// The group whose endpoints alone are meant, by the names of a headless service's pods.
  public var endpointsIn: Int?
  /// The consistency mode of its lookups; nil for the default of each operation.
  public var consistency: Consistency?
  /// Client addresses that its calls come from; nil for one of each client, or, where operations
  /// start whoever waits, for `defaultAddressCount`.
  public var addresses: Int?
  /// Assumed.
  public static let defaultAddressCount = 100
  /// The number of times that a client repeats a `call` that has failed.
  public var retries: Int = 0
  /// The share of clients that keep the first address that they get, in parts per million.
  public var ignoresTimeToLive: Int64 = 0
  /// How end users connect, and the number of connections that they keep in each region.
  public var connection: UserConnection = .new
  public var connectionCount: Int = 20
  /// Whether the callers are pods of the cluster in their region, which need no load balancer.
  public var isInCluster: Bool = false
  /// The share of calls that should succeed, in parts per million.
  public var objective: Int64 = 990_000
  /// The time for which end users wait for the response to a call, unless `timeout` is set.
  public static let endUserTimeout: SimDuration = .seconds(5)
  /// Whether its clients change copies where they are, past the hub that ordered them.
  public var isByHand = false
  /// Whether its clients run in their region's data centres, and are lost with them.
  public var isLostWithRegion: Bool

  /// People outlive a data centre. What holds leases and watches, or calls services by the names of
  /// a cluster, runs there.
  package static func isUsuallyLostWithRegion(_ mix: [Share]) -> Bool {
    mix.contains { $0.operation.isHeld || $0.operation.namesService }
  }
  /// nil when nobody looks.
  public var session: Session?
  /// The one member of the group that its clients talk to; nil where `memberChoice` decides.
  public var member: Int?
  public var memberChoice = MemberChoice.nearest
  /// Whether its clients use the nearest other cluster while their own cannot serve them.
  public var failsOver: Bool = false
  /// Requests of which each operation consists, one after the other.
  public var chain = 1
  /// The range in which its operations start, from the start of the run; nil for the whole run.
  public var during: Stretch?
  /// The zone of the API server whose etcd client this load is; nil for an ordinary load.
  public var apiServerZone: Int?
  /// The parameters of a `txn`, a range, a lease or a watch.
  public var shape = LoadShape()

  /// The index of the group that receives the requests; nil for the nearest group.
  public var group: Int? { if case .group(let index) = target { index } else { nil } }

  /// Returns the consistency mode of the lookup that `operation` makes; nil if it makes none. By
  /// default, a call resolves its name as DNS does.
  public func consistency(of operation: Operation) -> Consistency? {
    operation.namesService ? consistency ?? (operation == .call ? .stale : .default) : nil
  }

  /// The number of client addresses that its calls come from, at least 1.
  public var addressCount: Int {
    if let addresses { return addresses }
    if case .closed(let clients, _) = arrivals { return clients }
    return Self.defaultAddressCount
  }

  public struct Stretch: Equatable, Sendable {
    public var start: SimDuration
    public var end: SimDuration

    public init(start: SimDuration, end: SimDuration) { (self.start, self.end) = (start, end) }
  }

  public init(
    name: String, region: Int, target: Target, arrivals: Arrivals, mix: [Share], keyCount: Int,
    keyChoice: KeyChoice, ownership: Ownership, resource: ResourceKind = .configMap, valueSize: Int,
    timeout: SimDuration?, service: Int?, member: Int? = nil
  ) {
    self.name = name
    self.region = region
    self.target = target
    self.arrivals = arrivals
    self.mix = mix
    self.keyCount = keyCount
    self.keyChoice = keyChoice
    self.ownership = ownership
    self.resource = resource
    self.valueSize = valueSize
    self.timeout = timeout
    self.service = service
    self.member = member
    isLostWithRegion = Self.isUsuallyLostWithRegion(mix)
  }
}

extension Plan {
  /// Returns the times between which `load` can start operations, from the start of the run.
  package func activePeriod(of load: LoadPlan) -> (start: SimDuration, end: SimDuration) {
    (load.during?.start ?? .zero, min(load.during?.end ?? duration, duration))
  }

  /// Returns whether `load` ends before its first operation is due, whatever the seed.
  package func isNeverDue(_ load: LoadPlan) -> Bool {
    let (start, end) = activePeriod(of: load)
    // End users start at a random point of their first interval, and other clients at its end.
    guard case .fixed(let gap) = load.arrivals, !isEndUsers(load) else { return start >= end }
    return start + gap >= end
  }
}

extension LoadPlan.Arrivals {
  /// The operations per second. Closed-loop clients are assumed to wait 10 ms for each response.
  public var perSecond: Double {
    switch self {
    case .poisson(let gap), .fixed(let gap): 1e9 / Double(max(1, gap.nanoseconds))
    case .closed(let clients, let think):
      Double(clients) * 1e9 / Double(think.nanoseconds + 10_000_000)
    }
  }
}
