import Federation
import Plans
import RaftHost
import SimKernel
import SimNetwork

/// The base of a run: time, the network, and the members of all clusters. It knows no clients, and
/// nothing that is built upon the clusters; its observers hear what happens and can change nothing.
///
/// All functions are `mutating`, also those that only read: unoptimised code would copy all of it
/// to call them.
struct Engine {
  /// Bytes of a packet beside the message itself (assumed: headers of TCP and of what it carries).
  static let frameBytes = 100
  /// Bytes of a request or answer beside its value (assumed).
  static let requestBytes = 500

  let plan: Plan
  let seed: UInt64
  let end: SimTime
  let actors: ActorTable
  var agenda: Agenda<Event>
  var digest = RunDigest()
  var network: Network
  /// Regions that are lost with everything in them.
  var lostRegions: [Bool]
  var faults: ActiveFaults

  var groups: PlaceTable<ClusterID, Group>
  var members: PlaceTable<MemberPlace, Member>
  var runtimes: PlaceTable<MemberPlace, MemberRuntime>
  let keys: KeySpace
  var packets = Slab<Packet>()
  var proposals = Slab<Proposal>()
  /// The output of the member that was stepped last; empty between events.
  var output = MemberOutput()

  /// Set when the clusters first serve, unless the scenario has a warm-up.
  var measuredFrom: SimTime
  /// Members that have applied nothing yet, of those the run begins with.
  var silentMembers: Int
  /// The acknowledged versions that each replica lacks; nil when no reader could be stale.
  var ledger: StalenessLedger?
  var lagSamples: [LagSample] = []

  // Observers.
  var recorder: Recorder
  /// Whether a leader, a role or a fault has changed since downtime was last sampled.
  var hasChangedState = false
  var elections = ElectionSafety()
  var probe: Probe?
  var story: StoryTeller?
  var follower: GroupFollower?

  var now: SimTime { mutating get { agenda.now } }
}
