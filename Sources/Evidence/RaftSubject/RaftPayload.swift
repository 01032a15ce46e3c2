import FedsimHostileWorld
import FedsimRaftCore
import FedsimRaftHost
import FedsimRaftText
import FedsimSimKernel

/// A message that members send to each other.
public struct RaftPayload: SimPayload {
  enum Content: Sendable {
    /// A message of Raft's; a snapshot goes with the state machine and how it came about.
    case raft(Message, StateSnapshot?, [Entry])
    /// The snapshot message with this number arrived whole.
    case snapshotArrived(UInt64)
    case transport(TransportMessage)
  }

  /// A step of etcd's peer transport, which Raft never sees. Only a `TestCluster` has these.
  enum TransportMessage: String, Sendable {
    /// The sender tries to open a connection.
    case dial
    /// The sender refuses the receiver's connections, because that member was removed.
    case memberRemoved
  }

  /// Its fields are behind one pointer: on its way an event is moved and copied often. They lie
  /// side by side, for what is taken out of an enum is copied.
  private final class Fields: Sendable {
    let message: Message
    let state: StateSnapshot?
    let journal: [Entry]
    let arrived: UInt64?
    let transport: TransportMessage?
    let number: UInt64
    let life: UInt32
    let peerLife: UInt32?

    init(_ content: Content, _ number: UInt64, _ life: UInt32, _ peerLife: UInt32?) {
      switch content {
      case .raft(let message, let state, let journal):
        (self.message, self.state, self.journal, arrived) = (message, state, journal, nil)
        transport = nil
      case .snapshotArrived(let number):
        (message, state, journal, arrived) = (Message(.hup), nil, [], number)
        transport = nil
      case .transport(let step):
        (message, state, journal, arrived) = (Message(.hup), nil, [], nil)
        transport = step
      }
      self.number = number
      self.life = life
      self.peerLife = peerLife
    }
  }

  private let fields: Fields

  init(content: Content, number: UInt64, life: UInt32, peerLife: UInt32?) {
    fields = Fields(content, number, life, peerLife)
  }

  /// Raft's message, if `arrived` and `transport` are nil.
  var message: Message { fields.message }
  /// The state machine that goes with a snapshot, and the entries that it came from.
  var state: StateSnapshot? { fields.state }
  var journal: [Entry] { fields.journal }
  /// The number of the snapshot message that arrived whole, if it tells of one.
  var arrived: UInt64? { fields.arrived }
  var transport: TransportMessage? { fields.transport }
  /// Numbers what a life of its sender sent. Connections deliver a message once, so a receiver
  /// drops a forwarded request that it has seen.
  var number: UInt64 { fields.number }
  /// The life of the sender.
  var life: UInt32 { fields.life }
  /// The life of the receiver that the sender knows of.
  var peerLife: UInt32? { fields.peerLife }

  public var wireBytes: Int {
    fields.arrived == nil ? Int(clamping: fields.message.encodedSize) : 64
  }

  public var kindName: String {
    if let transport { return transport.rawValue }
    return fields.arrived == nil ? fields.message.type.text : "snapshotArrived"
  }

  /// The term and log position of the message, with its other fields where they are set.
  public var traceDetail: String {
    guard fields.arrived == nil, transport == nil else { return "" }
    let message = fields.message
    var text = "term=\(message.term.rawValue)"
    if message.index.rawValue > 0 {
      text += " log=\(message.index.rawValue)"
      if message.logTerm.rawValue > 0 { text += "@\(message.logTerm.rawValue)" }
    }
    if !message.entries.isEmpty { text += " entries[\(message.entries.count)]" }
    if message.commit.rawValue > 0 { text += " commit=\(message.commit.rawValue)" }
    if let snapshot = message.snapshot { text += " snapshot=\(snapshot.index.rawValue)" }
    return message.reject ? text + " rejected" : text
  }

  /// Whether it hands a client's request on: what may happen once only.
  var isForwarded: Bool {
    fields.message.type == .propose || fields.message.type == .readIndex
  }

  public func combine(into digest: inout RunDigest) {
    digest.combine(fields.number)
    if let arrived = fields.arrived { return digest.combine(arrived) }
    digest.combine(
      UInt64(fields.message.type.rawValue) << 1 | (fields.message.reject ? 1 : 0))
    digest.combine(fields.message.term.rawValue)
    digest.combine(fields.message.logTerm.rawValue)
    digest.combine(fields.message.index.rawValue)
    digest.combine(fields.message.commit.rawValue)
    digest.combine(fields.message.rejectHint.rawValue)
    for entry in fields.message.entries { digest.combine(entry.digest) }
    if let snapshot = fields.message.snapshot { digest.combine(snapshot.index.rawValue) }
  }
}

extension Entry {
  /// Equal for equal entries, wherever they are.
  var digest: UInt64 {
    var value = mixed(term.rawValue &+ UInt64(kind.rawValue) &* 0x9E37_79B9_7F4A_7C15)
    data.eachWord { value = mixed(value ^ $0) }
    return mixed(value ^ UInt64(data.count) << 56)
  }
}

extension [UInt8] {
  /// Hands out eight bytes at a time, the first lowest, and zeros after the last.
  func eachWord(_ body: (UInt64) -> Void) {
    var place = 0
    while place < count {
      var word: UInt64 = 0
      var shift: UInt64 = 0
      while shift < 64, place < count {
        word |= UInt64(self[place]) << shift
        shift += 8
        place += 1
      }
      body(word)
    }
  }
}

/// A snapshot that came from another member.
struct IncomingSnapshot: Sendable {
  var state: StateSnapshot
  /// The entries that make its state.
  var journal: [Entry]
}
