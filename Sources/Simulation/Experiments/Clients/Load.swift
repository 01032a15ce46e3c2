import Federation
import KeyValue
import Plans
import SimKernel
import SimNetwork
import Workloads

/// One stream of operations while it runs.
struct Load: Sendable {
  let plan: LoadPlan
  let name: String
  /// Group it talks to.
  var group: ClusterID
  /// Where clients outside of all clusters look names up, the nearest first; else empty.
  var nameServers: [NameServer] = []
  var endpoints: Endpoints<MemberPlace>
  /// With `keepAlive`: the time since which each member has been unresponsive.
  var silentSince: [MemberPlace: SimTime] = [:]
  /// The members to which it has paths, in ascending order without gaps: those of its cluster, or
  /// of all clusters if its clients can switch.
  let members: [MemberPlace]
  /// The path to each of `members`, and back.
  var toMember: [PathID]
  var fromMember: [PathID]
  /// Delays between wire and process: of requests at a member, and of answers at the client.
  var hopThere: Hop
  var hopBack: Hop
  var arrivals: ArrivalProcess
  var mix: WeightedChoice<LoadPlan.Operation>
  var keys: KeyChooser
  /// The keys it reads and writes.
  let keyBlock: KeySpace.Block
  var owners: WeightedChoice<Int>
  var open = DeadlineQueue<OperationID>()
  var hasExpiry = false
  let timeout: SimDuration
  /// Values written so far: identities count up within a load.
  var written: UInt64 = 0
  /// Keys the values of this load.
  let salt: UInt64
  /// Keys its other draws.
  let key: UInt64

  /// Whether its clients hold a lease or a watch all the time.
  let isHeld: Bool
  var holders: [LeaseHolder] = []
  var leasesAsked: UInt64 = 0

  var caller: ServiceClient
  var session = ClientSession()

  /// Returns the index of member `m` in `toMember` and `fromMember`.
  func pathIndex(of m: MemberPlace) -> Int { m.number - members[0].number }

  mutating func nextValue() -> Value {
    written += 1
    return Value(
      identity: mixed(salt &+ written), sizeInBytes: UInt32(clamping: plan.valueSize))
  }
}
