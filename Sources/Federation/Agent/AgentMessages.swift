import FedsimControllers
import FedsimKeyValue
import FedsimSimKernel

/// A component of a `FederationAgent` that has its own timer or transactions.
public enum AgentComponent: Hashable, BitwiseCopyable, Sendable {
  /// The mirror that keeps copies of this cluster's objects.
  case mirror(ClusterID)
  /// The watch server for this importing cluster.
  case server(ClusterID)
  /// The hub's controllers.
  case hub
  /// The outgoing writes to other clusters.
  case calls
  /// The incoming writes from other clusters.
  case writer
  /// At a hub, the failure detector for this member cluster; in a member, its heartbeats to the
  /// hub.
  case health(ClusterID)
  /// The gossip rounds.
  case gossip
  /// In a member cluster, the timer that stops its workloads when it loses the hub.
  case fence
  /// In a member cluster, the correction of manual edits.
  case drift
  /// The SWIM membership protocol, and the direct probing of one peer.
  case peers
  case peer(ClusterID)
}

/// Identifies an agent's local transaction until its outcome is known.
public struct CommitToken: Equatable, Sendable {
  public var part: AgentComponent
  var number: UInt64
}

/// A message between the agents of two clusters.
public enum AgentMessage: Equatable, Sendable {
  /// A message of a watch stream, for a server or a mirror.
  case stream(FederationMessage)
  case write(RemoteWrite)
  /// The write with this number is stored.
  case written(UInt64)
  /// The write with this number, or its connection, was refused.
  case unwritten(UInt64)
  /// A heartbeat, with the time by the sender's clock.
  case renewal(SimTime)
  /// A heartbeat from a cluster whose API server is unavailable.
  case unready(SimTime)
  /// A health probe, and its response.
  case probe(UInt32)
  case probed(UInt32)
  /// A hub's response to a probe. The member cluster has all its Works once it has replicated the
  /// hub's store up to `ordersUpTo`.
  case probedHub(UInt32, ordersUpTo: Revision)
  /// The response to a probe from a cluster whose API server is unavailable.
  case refused(UInt32)
  /// The connection for the probe was refused.
  case unreached(UInt32)
  /// SWIM's request for an indirect probe of a cluster, and the report of its success.
  case vouch(ClusterID, round: UInt32)
  case vouched(ClusterID, round: UInt32)
  /// A SWIM membership update.
  case hearsay(SwimRumour)
  /// Gossiped writes, which are not acknowledged.
  case rumours([RemoteWrite])
  /// Anti-entropy: the versions of all of the sender's objects, and a request for some objects.
  case summary([KnownObject])
  case wanted([KeyID])

  /// The size of the message on the wire, in bytes. O(its events).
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

  /// The message that the sender receives if its connection is refused; nil if there is none.
  public var refusal: AgentMessage? {
    switch self {
    case .stream(let message) where message.isForServer:
      .stream(.closed(message.stream, .refused))
    case .probe(let number): .unreached(number)
    case .write(let write) where write.number != 0: .unwritten(write.number)
    default: nil
    }
  }

  /// The objects whose keys the message reveals to its receiver.
  public var objects: [KeyID] {
    switch self {
    case .stream(.events(_, let frame)): frame.events.map(\.key)
    case .stream(.page(_, let page)): page.entries.map(\.key)
    case .write(let write):
      switch write.content {
      case .copy(let key, _), .tombstone(let key): [key]
      case .report, .readiness, .claim, .condition: []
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

  /// A fingerprint of the message for the run's digest.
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

/// An action that an agent asks its host to perform, or an event for observers.
public enum AgentEffect: Equatable, Sendable {
  /// Send the message to a cluster, and account its bytes to the cause.
  case send(AgentMessage, to: ClusterID, TrafficCause)
  /// Close the connection of the watch of this cluster. The next request dials a new one.
  case disconnect(from: ClusterID)
  /// Propose the mutations to the local etcd as one transaction, after this much processing time.
  case commit(CommitToken, [Mutation], after: SimDuration)
  /// Wake the component at this time. Additional wake-ups are harmless.
  case wake(AgentComponent, at: SimTime)
  /// For observers: an event of the mirror of this cluster.
  case observe(MirrorObservation, of: ClusterID)
  /// For observers: the failure detector's verdict on this cluster has changed.
  case judged(ClusterID, HealthVerdict)
  /// For observers: the cluster requested this many objects that are not shared with it.
  case refused(Int, to: ClusterID)
  /// For observers: a remote write was not applied, because the store has it or a newer version.
  case ignoredWrite(RemoteWrite, from: ClusterID)
  /// For observers: the hub has started to move the objects of this cluster elsewhere.
  case evicted(ClusterID)
  /// For observers: a pass of the hub has held back Works of the object for this reason, or none.
  case held(KeyID, WorkHold?)
  /// Stop the workloads that the hub has assigned to this cluster (true), or resume them (false).
  case stopped(Bool)
}
