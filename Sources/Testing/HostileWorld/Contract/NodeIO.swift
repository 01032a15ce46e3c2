import FedsimSimKernel

/// The interface through which a node asks for effects while it meets an event. The effects happen,
/// in order, when its handler has returned.
public struct NodeIO<Payload: SimPayload> {
  /// The node this is for.
  @inlinable public var id: NodeID { currentID }
  /// The initial members of the group, ascending.
  public let members: [NodeID]
  /// The node's own monotonic clock: it drifts, and stands still while frozen.
  @inlinable public var now: SimTime { localNow }
  /// The node's own calendar clock: it drifts and steps, also back.
  @inlinable public var wall: SimTime { SimTime(nanoseconds: localNow.nanoseconds + wallOffset) }
  /// The number of times that the node has started before.
  @inlinable public var incarnation: Int { currentIncarnation }

  @usableFromInline var currentID: NodeID
  @usableFromInline var localNow = SimTime.zero
  @usableFromInline var wallOffset: Int64 = 0
  @usableFromInline var currentIncarnation = 0
  @usableFromInline var ticketCount: UInt64 = 0
  @usableFromInline var draws = Draws(seed: 0, .nodeUser, 0)
  @usableFromInline var effects = ContiguousArray<NodeEffect<Payload>>()
  /// Whether the run tells its story.
  @usableFromInline var isRecorded = false
  /// Hears each line at once: a handler that traps has no effects.
  @usableFromInline var logListener: (@Sendable (String) -> Void)?
  /// For the trace, the event that each node's `SyncBarrier` delivers next. Never iterated.
  var queuedEvents: [NodeID: String] = [:]

  @usableFromInline init(id: NodeID, members: [NodeID]) {
    currentID = id
    self.members = members
  }

  /// Sends `payload` to `node`, which may be this one: such a message arrives at once.
  @inlinable public mutating func send(_ payload: Payload, to node: NodeID) {
    effects.append(.send(payload, node))
  }

  /// Lets the timer `key` run out `delay` from now on the node's own clock; a timer that was
  /// running under the key is replaced.
  @inlinable public mutating func setTimer(_ key: TimerKey, after delay: SimDuration) {
    effects.append(.setTimer(key, delay))
  }

  /// Stops the timer `key` if it runs.
  @inlinable public mutating func cancelTimer(_ key: TimerKey) {
    effects.append(.cancelTimer(key))
  }

  /// Writes `bytes` at `offset`, a gap before it filled with zeros. Nothing is durable before a
  /// `sync` that was asked for later has completed.
  @inlinable public mutating func write(_ bytes: [UInt8], to file: FileName, at offset: Int) {
    effects.append(.change(.write(file, offset, bytes)))
  }

  /// Writes `bytes` at the end of `file`.
  @inlinable public mutating func append(_ bytes: [UInt8], to file: FileName) {
    effects.append(.change(.write(file, -1, bytes)))
  }

  /// Cuts `file` to `length` bytes.
  @inlinable public mutating func truncate(_ file: FileName, to length: Int) {
    effects.append(.change(.truncate(file, length)))
  }

  /// Gives `file` another name and drops the file that had it. Durable with `syncDirectory`.
  @inlinable public mutating func rename(_ file: FileName, to name: FileName) {
    effects.append(.change(.rename(file, name)))
  }

  /// Drops `file`. Durable with `syncDirectory`.
  @inlinable public mutating func remove(_ file: FileName) {
    effects.append(.change(.remove(file)))
  }

  /// Makes all writes to `file` so far durable; `.disk` brings the ticket back when they are.
  @inlinable @discardableResult public mutating func sync(_ file: FileName) -> DiskTicket {
    let ticket = nextTicket()
    effects.append(.sync(file, ticket))
    return ticket
  }

  /// Makes all renames and removals so far durable.
  @inlinable @discardableResult public mutating func syncDirectory() -> DiskTicket {
    let ticket = nextTicket()
    effects.append(.syncDirectory(ticket))
    return ticket
  }

  /// Reads `length` bytes of `file` from `offset`, unsynced writes included.
  @inlinable @discardableResult public mutating func read(
    _ file: FileName, at offset: Int, length: Int
  ) -> DiskTicket {
    let ticket = nextTicket()
    effects.append(.read(file, offset, length, ticket))
    return ticket
  }

  /// Answers a client's request. `logIndex` is the place of the operation in the subject's own
  /// order, if it has one: it makes the search for a legal order of a history faster, and never
  /// turns a legal one into a finding.
  @inlinable public mutating func reply(
    _ reply: ClientReply, to request: RequestID, logIndex: UInt64? = nil
  ) {
    effects.append(.reply(reply, request, logIndex))
  }

  /// Ends the process, as a node must whose disk failed a sync. What was written stays written.
  @inlinable public mutating func halt(_ reason: String) { effects.append(.halt(reason)) }

  /// Ends the process without a restart, as a member does that was removed from its cluster.
  package mutating func exit(_ reason: String) { effects.append(.exit(reason)) }

  /// Stops the run: the subject found a state of its own that cannot be, as by a failed assertion.
  /// `site` tells one such place from another, and is free of times, terms and nodes.
  @inlinable public mutating func panic(_ site: String, _ message: String) {
    effects.append(.panic(site, message))
  }

  /// Tells the checks what the node does; see `NodeObservation`.
  @inlinable public mutating func note(_ observation: NodeObservation) {
    effects.append(.note(observation))
  }

  /// Tells the checks what the node vouches for; see `NodeStatement`.
  @inlinable public mutating func note(_ statement: NodeStatement) {
    effects.append(.state(statement))
  }

  /// Marks a point of the subject's code at which a fault would be interesting, such as
  /// "snapshot half installed". Default trials aim faults at it, and a test can require it.
  @inlinable public mutating func reached(_ point: String) { effects.append(.reached(point)) }

  /// Adds a line to the story of the run, which reports and `FEDSIM_TRACE` show. Costs nothing in
  /// runs without a story; `text` must not change anything.
  @inlinable public mutating func log(_ text: @autoclosure () -> String) {
    guard isRecorded else { return }
    let line = text()
    logListener?(line)
    effects.append(.log(line))
  }

  /// A uniform whole number in 0 ..< `bound`.
  @inlinable public mutating func uniform(below bound: UInt64) -> UInt64 { draws.below(bound) }

  /// A uniform duration of `range`, such as an election timeout.
  @inlinable public mutating func uniform(in range: ClosedRange<SimDuration>) -> SimDuration {
    let width = range.upperBound.nanoseconds - range.lowerBound.nanoseconds
    return SimDuration(
      nanoseconds: range.lowerBound.nanoseconds + Int64(draws.below(UInt64(width) + 1)))
  }

  @inlinable mutating func nextTicket() -> DiskTicket {
    ticketCount &+= 1
    return DiskTicket(ticketCount)
  }
}

/// An effect that a node asked for.
@frozen @usableFromInline enum NodeEffect<Payload: SimPayload> {
  case send(Payload, NodeID)
  case setTimer(TimerKey, SimDuration)
  case cancelTimer(TimerKey)
  case change(FileChange)
  case sync(FileName, DiskTicket)
  case syncDirectory(DiskTicket)
  case read(FileName, Int, Int, DiskTicket)
  case reply(ClientReply, RequestID, UInt64?)
  case halt(String)
  case exit(String)
  case panic(String, String)
  case note(NodeObservation)
  case state(NodeStatement)
  case log(String)
  case reached(String)
}
