import FedsimFederation
import FedsimKeyValue
import FedsimPlans
import FedsimRaftCore
import FedsimRaftHost
import FedsimSimKernel

/// Simulated time, the network and the etcd members of all clusters.
///
/// The components that use the engine are called owners: clients, operators and the federation. The
/// engine knows none of them. They can read its state, and change it only through the functions in
/// the folder `Interface`: `schedule`, `send`, `propose`, `read`, `emit`, and the injection of
/// faults. Code that receives the engine without `inout` can only read and emit.
///
/// A call that runs a member's Raft node leaves the result in `output`. The caller must dispatch it
/// and call `finishStep` before the next such call.
public struct Engine {
  /// The bytes of TCP and transport headers that each packet adds to its message (assumed).
  public static let frameBytes: Int = 100
  /// The bytes of a request to etcd or of its response, not counting the value: a key of 64 bytes,
  /// and 120 for gRPC, HTTP/2 and TCP (110 were measured on a real etcd, without Ethernet).
  public static let etcdRequestBytes: Int = 184
  /// The bytes of an HTTP request or response, not counting its object (assumed).
  public static let requestBytes: Int = 500

  @usableFromInline let boxedPlan: Indirect<Plan>
  public var plan: Plan { @_transparent _read { yield boxedPlan.wrappedValue } }
  public let seed: UInt64
  /// The time of the event that is being handled.
  public internal(set) var now: SimTime = .zero
  /// The start of the measured period, or `.distantFuture` while the engine is still waiting for
  /// all members to serve.
  public internal(set) var measuredFrom: SimTime
  /// A hash of every event so far.
  public internal(set) var digest: RunDigest = RunDigest()

  public internal(set) var connections: ConnectionTable
  public internal(set) var peers: PeerTransport = PeerTransport()
  public internal(set) var traffic: TrafficCounters
  /// Whether each region is currently lost, with everything in it.
  public internal(set) var lostRegions: [Bool]
  public internal(set) var disruptions: Disruptions = Disruptions()

  public internal(set) var groups: IndexedTable<ClusterID, Group>
  public internal(set) var members: IndexedTable<MemberIndex, Member>
  public internal(set) var runtimes: IndexedTable<MemberIndex, MemberRuntime>
  public internal(set) var keys: KeySpace

  /// The member whose output is waiting to be dispatched; nil if there is none.
  public internal(set) var steppedMember: MemberIndex?
  /// The output of `steppedMember`.
  public internal(set) var output: MemberOutput = MemberOutput()

  @usableFromInline let emitted: ObservationBuffer = ObservationBuffer()
  var agenda: Agenda<QueuedEvent>
  var packets: PacketPool = PacketPool()
  var proposals: Slab<(command: Command, request: MemberRequestID)> = Slab()
  var networkFaults: NetworkFaults = NetworkFaults()
  /// The number of initial members that have not yet applied an entry.
  var membersNotYetServing: Int
  /// The cluster's highest applied index before `steppedMember` ran.
  var appliedBeforeStep: LogIndex = 0
  /// Whether the frequent observations that only probes and traces need are emitted.
  var isVerbose: Bool = false
  /// Whether the layers above Raft emit the observations that only a trace needs.
  public var tracesSystem: Bool = false
  /// Whether the Raft steps of any cluster may be emitted (`Group.isTraced`).
  var tracesRaft: Bool = false
}

// Shorthands for reading the state.
extension Engine {
  public internal(set) var network: Network {
    @inline(__always) _read { yield connections.network }
    @inline(__always) _modify { yield &connections.network }
  }

  /// The time at which the run ends.
  @inlinable public var end: SimTime { .zero + plan.duration }
  @inlinable public var isMeasuring: Bool { now >= measuredFrom }
  /// The number of events that have been handled.
  public var eventCount: UInt64 { agenda.delivered }

  @inlinable public func cluster(of member: MemberIndex) -> ClusterID { runtimes[member].cluster }
  @inlinable public func region(of member: MemberIndex) -> Int { runtimes[member].station.region }

  /// Returns the region of the cluster's first member.
  public func region(of cluster: ClusterID) -> Int { region(of: groups[cluster].firstMember) }

  public func name(of cluster: ClusterID) -> String { groups[cluster].plan.name }

  /// Returns the position of `member` in its cluster, from 0.
  @inlinable public func position(of member: MemberIndex) -> Int { runtimes[member].position }

  /// Returns whether `member` accepts connections from clients.
  public func isServing(_ member: MemberIndex) -> Bool {
    members[member].isUp && members[member].isServing && !runtimes[member].isDraining
  }

  /// Returns whether the process of `member` is up and not paused.
  public func isRunning(_ member: MemberIndex) -> Bool {
    members[member].isUp && !runtimes[member].isPaused
  }

  /// Returns whether `member` is up and has not restarted since it had `incarnation`.
  public func isUp(_ member: MemberIndex, incarnation: UInt32) -> Bool {
    members[member].isUp && members[member].incarnation == incarnation
  }

  /// Returns whether the entry at `index` in `output` had not been applied by any member before.
  public func isFirstToApply(_ index: LogIndex) -> Bool { index > appliedBeforeStep }
}
