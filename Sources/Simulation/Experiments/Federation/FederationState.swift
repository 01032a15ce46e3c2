import Controllers
import Federation
import KeyValue
import SimKernel
import SimNetwork
import Workloads

/// The federation of a run: the control plane of every cluster, the paths between them, and the
/// services.
struct FederationState: Sendable {
  /// A transaction that a control plane waits for, and the member that has it.
  struct Commit: Sendable {
    var cluster: ClusterID
    var member: MemberPlace
    var token: PlaneToken
    var since: SimTime
    /// Those that count towards a limit: all but a mirror's cursor.
    var writes: Int
  }

  let setup: FederationSetup
  let choice: EndpointChoice
  var planes = PlaceTable<ClusterID, FederationAgent>()
  /// The number of times that each control plane has started.
  var epochs: PlaceTable<ClusterID, UInt32>
  /// The member whose store a cluster's control plane reads and writes.
  var readsFrom: PlaceTable<ClusterID, MemberPlace>
  let agents: PlaceTable<ClusterID, Station>
  /// By sender and receiver.
  private var paths: ContiguousArray<PathID?>
  var directory: ServiceDirectory
  /// Ready endpoints in truth.
  var ready = PlaceTable<ServiceID, PlaceTable<ClusterID, Int>>()
  var versions = PlaceTable<ServiceID, PlaceTable<ClusterID, UInt64>>()
  var pods: PodState
  /// The updates of objects that all clusters write; nil where each object has one writer.
  var shared: SharedObjects?
  var packets = Slab<FederationPacket>()
  var commits = Slab<Commit>()
  /// In the order of their deadlines.
  var openCommits: PlaceTable<ClusterID, DeadlineQueue<CommitNumber>>
  var effects: [PlaneEffect] = []
  var failover = FailoverWatch()
  var lag = LagMonitor()
  /// Copies that are not what their hub ordered; nil where nobody changes any by hand.
  var drifts: [Drift]?
  /// Convergence marks set when faults ended, with the instant.
  var marks: [(mark: Int, at: SimTime)] = []
  /// The placement in force: 0 for the plan's first, else its number, from 1, in
  /// `Plan.laterPlacements`; and the clusters that the hub is to empty.
  var placementNumber = 0
  var drained: Set<ClusterID> = []
  /// The time at which the placement last changed.
  var placedAnewAt: SimTime?
  /// The time at which each object that waits for its copies was marked for deletion; looked up, or
  /// read in order of keys.
  var terminating: [KeyID: SimTime] = [:]
  /// Copies that were compared with what their cursors say of them.
  var comparisons = 0
  var serverLags: PlaceTable<ClusterID, ServerLag>
  /// The time of the last change that a hub has to follow: of an object, a member's health or the
  /// placement.
  var changedAt = SimTime.zero { didSet { hubWrites = 0 } }
  /// What the hub has written since.
  var hubWrites = 0
  var spare: SpareTime
  /// The last time at which a cluster showed something more than `late` after it was written.
  var lateUntil = SimTime.zero
  /// The calls that each cluster may still make to another at the allowed rate; looked up only.
  var callLimits: [FederationLink: TokenBucket] = [:]
  /// Listings after the first, by origin and importer.
  var resyncs: [FederationLink: Int] = [:]
  /// Those that are not finished; looked up only.
  var relisting: Set<FederationLink> = []
  /// Whose services a cluster has forgotten with its restart, and when that was; looked up only.
  var forgotten: [ClusterID: (origins: ClusterSet, since: SimTime)] = [:]
  /// Without a hub, the start of the last fault of an origin that its importer has noticed; looked
  /// up only.
  var noticed: [FederationLink: SimTime] = [:]

  init(
    setup: FederationSetup, choice: EndpointChoice, agents: PlaceTable<ClusterID, Station>,
    readsFrom: PlaceTable<ClusterID, MemberPlace>,
    directory: ServiceDirectory, seed: UInt64, network: inout Network
  ) {
    let n = agents.count
    self.setup = setup
    self.choice = choice
    self.agents = agents
    self.readsFrom = readsFrom
    for c in agents.indices { planes.append(FederationAgent(c, setup, seed: seed)) }
    epochs = PlaceTable(repeating: 0, count: n)
    openCommits = PlaceTable(repeating: DeadlineQueue(), count: n)
    serverLags = PlaceTable(repeating: ServerLag(), count: n)
    paths = ContiguousArray(repeating: nil, count: n * n)
    self.directory = directory
    spare = SpareTime(clusterCount: n)
    pods = PodState(clusterCount: n, seed: seed)
    for a in agents.indices {
      for b in setup.peers(of: a) {
        paths[a.number * n + b.number] = network.open(
          from: agents[a], to: agents[b], isAlwaysOpen: true)
      }
    }
  }

  func path(from a: ClusterID, to b: ClusterID) -> PathID? {
    paths[a.number * agents.count + b.number]
  }
}

/// A copy that was changed by hand.
struct Drift: Sendable {
  var copy: KeyID
  var cluster: ClusterID
  var since: SimTime
}

/// One direction between two clusters.
struct FederationLink: Hashable, Sendable {
  var origin: ClusterID
  var importer: ClusterID
}

/// A message on its way between two control planes.
struct FederationPacket: Sendable {
  var from: ClusterID
  var to: ClusterID
  var message: PlaneMessage
}

/// The number of a control plane's transaction in the log of its group: the top bit distinguishes
/// it from a client's request.
struct CommitNumber: Hashable, Sendable {
  var slot: UInt32
  var generation: UInt32
}
