import FedsimRaftCore
import FedsimRaftHost
import FedsimSimKernel

/// A Raft message in flight between two members.
struct Packet: Sendable {
  /// The facts that are needed on arrival, which can be read without copying the message.
  struct Header: Sendable {
    /// The fields of the message that are added to the run's digest.
    var digestWord: UInt64 = 0
    /// The number of client requests that a follower forwards with the message.
    var forwardedRequests: Int64 = 0
    var isSnapshot: Bool = false
    var isAppend: Bool = false
    /// Whether the message shares the flush of an earlier one.
    var isBuffered: Bool = false
    /// The number of uncommitted entries after the first that an append carries.
    var furtherEntries: Int64 = 0
  }

  var header: Header = Header()
  var isInFlight: Bool = false
  var sent: SimTime = .zero
  /// The member that sent it, which the message does not name if that member only passes it on.
  var sender: MemberIndex = MemberIndex(0)
  /// For a snapshot, the incarnations that its sender and its target had when it was sent.
  var incarnations: (sender: UInt32, target: UInt32) = (0, 0)
  var outgoing: MemberOutput.Outgoing

  /// Exchanges the packet's message with `new`, which leaves at `now`.
  @inline(__always) fileprivate mutating func load(
    _ new: inout MemberOutput.Outgoing, at now: SimTime
  ) {
    let (type, count) = (new.message.type, new.message.entries.count)
    let head =
      UInt64(type.rawValue) | new.message.from.rawValue << 8 | new.message.term.rawValue << 24
    let body = new.message.index.rawValue << 40 ^ new.message.commit.rawValue << 16
    header = Header(
      digestWord: head ^ body ^ UInt64(count) << 4 ^ (new.message.reject ? 1 << 63 : 0),
      forwardedRequests: type == .propose ? Int64(count) : 0, isSnapshot: new.state != nil,
      isAppend: type == .append)
    (sent, isInFlight) = (now, true)
    swap(&outgoing, &new)
  }

  @inline(__always) fileprivate mutating func unload() {
    precondition(isInFlight, "a packet arrived twice")
    isInFlight = false
    // A snapshot would keep a whole store alive.
    outgoing.state = nil
  }

  /// Returns the header. It is mutating only so that the packet is not copied for the call.
  @inline(__always) mutating func peek() -> Header { header }

  /// Passes the message to `member`. It is mutating only so that the packet is not copied.
  @inline(__always) mutating func deliver(
    to member: inout Member, _ forwarding: inout ForwardingTimes, at now: SimTime,
    _ books: inout GroupBooks, _ output: inout MemberOutput
  ) {
    forwarding.recordReceived(outgoing.message.type, commit: outgoing.message.commit, at: now)
    member.receive(
      outgoing.message, sent: sent, way: outgoing.way, state: outgoing.state, at: now,
      books: &books, output: &output)
  }
}

/// The Raft messages in flight. A message is moved in by a swap and read where it lies, because
/// each copy would cost several reference counts. A free slot keeps its last message.
struct PacketPool: Sendable {
  private var packets: Table<Packet> = Table()
  private var freeSlots: ContiguousArray<UInt32> = []

  /// Accesses the packet in `slot`, which must be in flight.
  subscript(slot: UInt32) -> Packet {
    @_transparent _read { yield packets[Int(slot)] }
    @_transparent _modify { yield &packets[Int(slot)] }
  }

  /// Takes the message out of `outgoing`, whose value is then arbitrary, and returns its slot.
  @inline(__always) mutating func insert(
    _ outgoing: inout MemberOutput.Outgoing, from sender: MemberIndex, sent: SimTime
  ) -> UInt32 {
    let slot = freeSlots.isEmpty ? addSlot(like: outgoing) : freeSlots.removeLast()
    packets[Int(slot)].load(&outgoing, at: sent)
    packets[Int(slot)].sender = sender
    return slot
  }

  /// Returns whether `event` delivers proposals that a follower has forwarded.
  func isProposal(_ event: QueuedEvent) -> Bool {
    guard case .member(_, let event) = event, let slot = event.packetSlot else { return false }
    return self[slot].header.forwardedRequests > 0
  }

  @inline(__always) mutating func free(_ slot: UInt32) {
    packets[Int(slot)].unload()
    freeSlots.append(slot)
  }

  @inline(never) private mutating func addSlot(like outgoing: MemberOutput.Outgoing) -> UInt32 {
    packets.append(Packet(outgoing: outgoing))
    return UInt32(packets.count - 1)
  }
}
