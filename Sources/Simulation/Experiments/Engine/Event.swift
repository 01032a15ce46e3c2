import Federation

/// Everything that can happen in a run. Payloads are small: packets and operations stay in slabs.
enum Event: Sendable {
  case fault(Int, begins: Bool)
  case syncCompleted(member: MemberPlace, incarnation: UInt32)
  /// A packet between members reached its target, or its processor is done with it.
  case packetArrived(UInt32)
  case packetProcessed(UInt32)
  case tick(member: MemberPlace, incarnation: UInt32)
  case readRetry(member: MemberPlace, incarnation: UInt32)
  case memberExpiry(member: MemberPlace)
  case compaction(group: ClusterID)
  case requestArrived(OperationID)
  case requestProcessed(OperationID)
  case replyArrived(OperationID)
  /// A client repeats a read that came to nothing.
  case repeated(OperationID)
  /// A refusal or a broken connection reached the client.
  case failureArrived(OperationID)
  /// A member has put the large values of an answer together.
  case answerReady(OperationID)
  /// Nothing has come over a connection of clients for as long as they wait.
  case connectionSilent(load: LoadPlace, member: MemberPlace)
  case arrival(load: LoadPlace)
  case thought(load: LoadPlace)
  case clientExpiry(load: LoadPlace)
  /// A write that no client waits for reached its member.
  case proposal(UInt32)
  case federationArrived(UInt32)
  case federationWake(cluster: ClusterID, AgentComponent)
  case federationExpiry(cluster: ClusterID)
  case podStarted(service: ServiceID, cluster: ClusterID)
  /// A cluster begins to export a service.
  case exported(service: ServiceID, cluster: ClusterID)
  /// The answer to a forwarded request is back in the cluster that forwarded it.
  case forwardedBack(OperationID, isFailure: Bool)
  /// A call of a service, or its answer, came a step further.
  case called(OperationID, CallStep, attempt: UInt8)
  case applyCompleted(member: MemberPlace, incarnation: UInt32)
  case snapshotReported(member: MemberPlace, incarnation: UInt32, to: Int16, succeeded: Bool)
  /// A member hears that the host of another refused its append: no process listens there.
  case appendRefused(member: MemberPlace, incarnation: UInt32, by: Int16)
  /// The database of a member whose process started is open.
  case memberStarts(member: MemberPlace)
  /// A member that started looks how many others it is connected to.
  case peersCounted(member: MemberPlace, incarnation: UInt32)
  /// A removed member stops.
  case memberStops(member: MemberPlace, incarnation: UInt32)
  /// A client that holds a lease looks after it.
  case holder(load: LoadPlace, Int32)
  case renewal(UInt32)
  /// A keepalive may have waited too long for a member to apply what is committed.
  case renewalLate(slot: UInt32, generation: UInt32)
  /// A member's lessor looks for expired leases.
  case lessor(member: MemberPlace, incarnation: UInt32)
  /// An operator's step begins, or looks how far it is.
  case step(Int32, token: UInt32)
  /// A snapshot of a group is saved.
  case backup(group: ClusterID)
  /// Something about watches, of a client, a member or a frame in a certain life of it.
  case watch(WatchStep, Int32, UInt32)

  /// A constant of each kind, for the digest.
  var kind: UInt64 {
    switch self {
    case .fault: 1
    case .syncCompleted: 2
    case .packetArrived: 3
    case .packetProcessed: 4
    case .tick: 5
    case .readRetry: 6
    case .memberExpiry: 7
    case .compaction: 8
    case .requestArrived: 9
    case .requestProcessed: 10
    case .replyArrived: 11
    case .failureArrived: 12
    case .arrival: 13
    case .thought: 14
    case .clientExpiry: 15
    case .proposal: 16
    case .federationArrived: 17
    case .federationWake: 18
    case .federationExpiry: 19
    case .applyCompleted: 20
    case .snapshotReported: 21
    case .memberStops: 22
    case .holder: 23
    case .renewal: 24
    case .lessor: 25
    case .step: 26
    case .backup: 27
    case .watch: 28
    case .forwardedBack: 29
    case .called: 30
    case .podStarted: 31
    case .exported: 32
    case .memberStarts: 33
    case .peersCounted: 34
    case .repeated: 35
    case .renewalLate: 36
    case .appendRefused: 37
    case .answerReady: 38
    case .connectionSilent: 39
    }
  }
}

/// A client operation under way: its slot in the slab and the slot's generation.
struct OperationID: Hashable, Sendable {
  var slot: UInt32
  var generation: UInt32

  var word: UInt64 { UInt64(generation) << 32 | UInt64(slot) }

  init(slot: UInt32, generation: UInt32) {
    self.slot = slot
    self.generation = generation
  }
  init(word: UInt64) {
    slot = UInt32(truncatingIfNeeded: word)
    generation = UInt32(truncatingIfNeeded: word >> 32)
  }
}
