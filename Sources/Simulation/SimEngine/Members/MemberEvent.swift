/// An entry of the engine's event queue.
enum QueuedEvent: Sendable {
  case member(MemberIndex, MemberEvent)
  case owner(OwnerEvent)

  /// A constant for each kind of event, which is added to the run's digest.
  var digestCode: UInt8 {
    switch self {
    case .owner(let event): event.digestCode
    case .member(_, .packetArrived): 3
    case .member(_, .packetProcessed): 4
    case .member(_, .compaction): 8
    case .member(_, .proposal): 16
    case .member(_, .databaseOpened): 33
    case .member(_, .connectionTimer): 41
    case .member(_, .timer(let timer, _)):
      switch timer {
      case .syncCompleted: 2
      case .tick: 5
      case .readRetry: 6
      case .applyCompleted: 20
      case .snapshotReported: 21
      case .stopAfterRemoval: 22
      case .peerCheck: 34
      case .appendRefused: 37
      case .resumeLoop: 40
      }
    }
  }
}

/// An event at one member that the engine handles itself.
enum MemberEvent: Sendable {
  /// The packet in `slot` reached the member's process, or its processor has finished decoding it.
  case packetArrived(slot: UInt32)
  case packetProcessed(slot: UInt32)
  /// The command in `slot`, from `Engine.proposeLater`, is due.
  case proposal(slot: UInt32)
  /// The periodic compaction of the member's cluster is due.
  case compaction
  case databaseOpened
  /// The timer of a connection to the member fired. It belongs to a host, and ignores a pause.
  case connectionTimer(ConnectionID)
  /// A timer of the process with `incarnation` fired. A restart cancels it.
  case timer(MemberTimer, incarnation: UInt32)

  /// The slot of the packet that the event delivers; nil for other events.
  var packetSlot: UInt32? {
    switch self {
    case .packetArrived(let slot), .packetProcessed(let slot): slot
    default: nil
    }
  }
}

/// Something that a member's process waits for.
enum MemberTimer: Sendable {
  case tick, syncCompleted, applyCompleted, readRetry, resumeLoop
  /// The transport knows whether the snapshot for the peer at `position` was delivered.
  case snapshotReported(position: Int16, succeeded: Bool)
  /// The host of the peer at `position` refused an append because no process is listening.
  case appendRefused(position: Int16)
  /// A member that has just started counts the peers to which it is connected.
  case peerCheck
  case stopAfterRemoval
}
