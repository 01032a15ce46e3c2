import Controllers
import KeyValue
import SimKernel

/// One of the controllers of a control plane.
public enum AgentComponent: Hashable, BitwiseCopyable, Sendable {
  /// The copies of what another cluster shows.
  case mirror(ClusterID)
  /// The data that another cluster is shown.
  case server(ClusterID)
  /// The hub's pipeline.
  case hub
  /// The writes that others are asked for.
  case calls
  /// The writes that others asked for here.
  case writer
  /// At a hub, whether that member lives; at a member, the signs of life for that hub.
  case health(ClusterID)
  /// The news that reaches everybody by gossip.
  case gossip
  /// At a member, whether the hub was heard of lately.
  case fence
  /// At a member, what others changed in its copies.
  case drift
  /// The presence of the others, by what they tell each other; and the presence of that one.
  case peers
  case peer(ClusterID)

  /// The part with this number.
  public init?(code: UInt64) {
    let cluster = ClusterID(Int(code & 0xFFFF))
    switch code >> 16 {
    case 1: self = .mirror(cluster)
    case 2: self = .server(cluster)
    case 3: self = .hub
    case 4: self = .calls
    case 5: self = .writer
    case 6: self = .health(cluster)
    case 7: self = .gossip
    case 8: self = .fence
    case 9: self = .drift
    case 10: self = .peers
    case 11: self = .peer(cluster)
    default: return nil
    }
  }

  /// A number of its own.
  public var code: UInt64 {
    switch self {
    case .mirror(let cluster): 1 << 16 | UInt64(cluster.index)
    case .server(let cluster): 2 << 16 | UInt64(cluster.index)
    case .hub: 3 << 16
    case .calls: 4 << 16
    case .writer: 5 << 16
    case .health(let cluster): 6 << 16 | UInt64(cluster.index)
    case .gossip: 7 << 16
    case .fence: 8 << 16
    case .drift: 9 << 16
    case .peers: 10 << 16
    case .peer(let cluster): 11 << 16 | UInt64(cluster.index)
    }
  }
}

/// Names a local transaction of a control plane until its outcome is known.
public struct CommitToken: Hashable, Sendable {
  public var part: AgentComponent
  var number: UInt64
}

/// A message between control planes.
public enum AgentMessage: Hashable, Sendable {
  /// Of a watch, for its server or its mirror.
  case stream(FederationMessage)
  case write(RemoteWrite)
  /// The write with this number holds.
  case written(UInt64)
  /// The write with this number was refused on its way.
  case unwritten(UInt64)
  /// The sender lives, by its clock at that time.
  case renewal(SimTime)
  /// The same, and its API server does not answer.
  case unready(SimTime)
  /// A question whether the receiver lives, and the answer.
  case probe(UInt32)
  case probed(UInt32)
  /// A hub's answer to a member, which has all its orders once its copies reach that revision.
  case probedHub(UInt32, ordersUpTo: Revision)
  /// The receiver of that question lives, and its API server does not.
  case refused(UInt32)
  /// That question was refused on its way.
  case unreached(UInt32)
  /// Whether the receiver reaches that cluster, and that it does.
  case vouch(ClusterID, round: UInt32)
  case vouched(ClusterID, round: UInt32)
  /// A rumour about a cluster.
  case hearsay(SwimRumour)
  /// News that nobody answers to.
  case rumours([RemoteWrite])
  /// All that the sender knows, to be compared; and what it would like to be told.
  case summary([KnownObject])
  case wanted([KeyID])

  /// Bytes it takes on the wire. O(its events).
  public var wireBytes: Int {
    switch self {
    case .stream(let message): message.wireBytes
    case .write(let write): write.wireBytes
    case .written, .unwritten, .renewal, .unready, .probe, .probed, .probedHub, .refused,
      .unreached, .vouch, .vouched, .hearsay:
      FederationMessage.frameBytes
    case .rumours(let writes):
      writes.reduce(FederationMessage.frameBytes) {
        $0 + $1.wireBytes - FederationMessage.requestBytes
      }
    case .summary(let known):
      FederationMessage.frameBytes + known.count * KnownObject.sizeInBytes
    case .wanted(let keys): FederationMessage.frameBytes + keys.count * KnownObject.sizeInBytes
    }
  }

  /// The answer that its sender gets where connections are refused; nil if none.
  public var refusal: AgentMessage? {
    switch self {
    case .stream(let message) where message.isForServer:
      .stream(.closed(message.stream, .refused))
    case .probe(let number): .unreached(number)
    case .write(let write) where write.number != 0: .unwritten(write.number)
    default: nil
    }
  }

  /// Objects that it names to who receives it.
  public var objects: [KeyID] {
    switch self {
    case .stream(.events(_, let frame)): frame.events.map(\.key)
    case .stream(.page(_, let page)): page.entries.map(\.key)
    case .write(let write):
      switch write.content {
      case .copy(let key, _), .tombstone(let key): [key]
      case .report: []
      }
    case .rumours(let writes):
      writes.compactMap { write in
        if case .copy(let key, _) = write.content { key } else { nil }
      }
    case .summary(let known): known.map(\.key)
    case .wanted(let keys): keys
    case .stream, .written, .unwritten, .renewal, .unready, .probe, .probed, .probedHub,
      .refused, .unreached, .vouch, .vouched, .hearsay:
      []
    }
  }

  /// The word that tells it from other messages of its size, for a run's digest.
  public var digestWord: UInt64 {
    switch self {
    case .stream(let message): message.stream.rawValue
    case .write(let write): write.number ^ UInt64(bitPattern: write.stamp.rawValue) << 20
    case .written(let number): ~number
    case .unwritten(let number): ~number &* 3
    case .renewal(let time): UInt64(bitPattern: time.nanoseconds)
    case .unready(let time): ~UInt64(bitPattern: time.nanoseconds)
    case .probe(let number): UInt64(number) << 32 | 1
    case .probed(let number), .probedHub(let number, _): UInt64(number) << 32 | 2
    case .refused(let number): UInt64(number) << 32 | 6
    case .unreached(let number): UInt64(number) << 32 | 9
    case .vouch(let cluster, let round): UInt64(cluster.index) << 32 | UInt64(round) << 8 | 7
    case .vouched(let cluster, let round): UInt64(cluster.index) << 32 | UInt64(round) << 8 | 8
    case .hearsay(let rumour): rumour.digestWord
    case .rumours(let writes):
      writes.reduce(3) { $0 &* 31 &+ UInt64(bitPattern: $1.stamp.rawValue) }
    case .summary(let known):
      known.reduce(4) { $0 &* 31 &+ UInt64(bitPattern: $1.stamp.rawValue) }
    case .wanted(let keys): keys.reduce(5) { $0 &* 31 &+ UInt64($1.index) }
    }
  }
}

/// An action that a control plane requests.
public enum AgentEffect: Hashable, Sendable {
  /// Send it to that cluster, as bytes of this cause.
  case send(AgentMessage, to: ClusterID, TrafficCause)
  /// Propose the mutations to the own group as one transaction, after so much time of work.
  case commit(CommitToken, [Mutation], after: SimDuration)
  /// Be woken then, or a little earlier or oftener: a needless wake does nothing.
  case wake(AgentComponent, at: SimTime)
  /// Nothing to do; something for the observers.
  case observe(MirrorObservation, of: ClusterID)
  /// The same, of what a hub thinks of a member.
  case judged(ClusterID, HealthVerdict)
  /// The cluster asked for so many objects that are not shared with it, and got none of them.
  case refused(Int, to: ClusterID)
  /// For observers: a remote write was not applied, because the store has it or a newer version.
  case ignoredWrite(RemoteWrite, from: ClusterID)
  /// The hub places the member's objects elsewhere.
  case evicted(ClusterID)
  /// The cluster stops what it runs for its hub, or runs it again.
  case stopped(Bool)
}
