import FedsimHostileWorld
import FedsimSimKernel

/// The reason why an operation of `AsyncNodeIO` failed.
public enum AsyncNodeIOError: Error, Hashable, Sendable {
  /// No reply arrived in time. The other node may still have handled the call.
  case timedOut
  case disk(DiskFailure)
}

/// The network, clock, disk and random numbers of an `AsyncSimulatedNode`.
///
/// Unlike `NodeIO`, it can be stored and shared among the node's tasks. Members that `NodeIO` also
/// has mean the same there.
public struct AsyncNodeIO<Message: SimPayload>: Sendable {
  /// A generator that draws from the trial's seed, for `Int.random(in:using:)` and its relatives.
  public struct Generator: RandomNumberGenerator, Sendable {
    let io: AsyncNodeIO

    public func next() -> UInt64 { io.uniform(below: 1 << 32) << 32 | io.uniform(below: 1 << 32) }
  }

  let runtime: AsyncNodeRuntime<Message>
  public let id: NodeID
  /// The initial members of the group, ascending.
  public let members: [NodeID]
  /// The number of times that the node has started before.
  public let incarnation: Int

  public var executor: AsyncNodeExecutor { runtime.executor }

  // MARK: Time and randomness

  public var clock: AsyncNodeClock {
    AsyncNodeClock(
      read: { now }, wait: { _ = try await runtime.wait(timeout: $0) })
  }

  /// The reading of the node's monotonic clock.
  public var now: SimTime { runtime.perform { $0.now } ?? .zero }

  /// The reading of the node's wall clock, which can also step backward. Use it for `Date()`.
  public var wall: SimTime { runtime.perform { $0.wall } ?? .zero }

  public var generator: Generator { Generator(io: self) }

  /// Returns a random whole number in `0..<bound`.
  public func uniform(below bound: UInt64) -> UInt64 {
    runtime.perform { $0.uniform(below: bound) } ?? 0
  }

  /// Returns a random duration of `range`, such as an election timeout.
  public func uniform(in range: ClosedRange<Duration>) -> Duration {
    range.lowerBound + (range.upperBound - range.lowerBound) / 1_000_000 * uniform(below: 1_000_001)
  }

  // MARK: Network

  /// Sends `message` without waiting. A value that the receiver returns is discarded.
  public func send(_ message: Message, to node: NodeID) {
    runtime.perform { $0.send(.init(message: message, role: .oneWay), to: node) }
  }

  /// Sends `message`, and returns what `receive` returns for it on `node`, which may be this node.
  ///
  /// The request and the reply can each be lost, delayed or duplicated, and nothing is resent.
  /// Throws `AsyncNodeIOError.timedOut` after `timeout`, and `CancellationError` if the task is
  /// canceled. With a nil `timeout`, a lost message makes the call wait until it is canceled.
  public func call(_ message: Message, to node: NodeID, timeout: Duration?) async throws -> Message
  {
    let reply = try await runtime.wait(timeout: timeout, afterSending: (message, node))
    guard let reply else { throw AsyncNodeIOError.timedOut }
    return reply
  }

  /// Responds to a client. Use it instead of returning a reply from `handle` to respond later or to
  /// give a `logIndex`.
  public func reply(_ reply: ClientReply, to request: RequestID, logIndex: UInt64? = nil) {
    runtime.perform { $0.reply(reply, to: request, logIndex: logIndex) }
  }

  // MARK: Disk

  public func write(_ bytes: [UInt8], to file: FileName, at offset: Int) {
    runtime.perform { $0.write(bytes, to: file, at: offset) }
  }

  public func append(_ bytes: [UInt8], to file: FileName) {
    runtime.perform { $0.append(bytes, to: file) }
  }

  public func truncate(_ file: FileName, to length: Int) {
    runtime.perform { $0.truncate(file, to: length) }
  }

  public func rename(_ file: FileName, to name: FileName) {
    runtime.perform { $0.rename(file, to: name) }
  }

  public func remove(_ file: FileName) { runtime.perform { $0.remove(file) } }

  /// Suspends until all earlier writes to `file` are durable, while the node's other tasks
  /// continue. Throws `AsyncNodeIOError.disk` if a write or the sync failed. It ignores
  /// cancellation.
  public func sync(_ file: FileName) async throws {
    _ = try await runtime.waitForDisk { $0.sync(file) }
  }

  /// Suspends until all earlier renames and removals are durable.
  public func syncDirectory() async throws {
    _ = try await runtime.waitForDisk { $0.syncDirectory() }
  }

  /// Returns up to `length` bytes of `file`, including writes that are not yet durable.
  public func read(_ file: FileName, at offset: Int, length: Int) async throws -> [UInt8] {
    try await runtime.waitForDisk { $0.read(file, at: offset, length: length) }
  }

  /// Blocks the whole node until all earlier writes to `file` are durable, for storage code that is
  /// not async. It works as in `BlockingStorageAdapter`, so a failure halts the node.
  public func blockingSync(_ file: FileName) { runtime.block { $0.sync(file) } }

  /// Blocks the whole node until all earlier renames and removals are durable.
  public func blockingSyncDirectory() { runtime.block { $0.syncDirectory() } }

  // MARK: Checks and reports

  public func note(_ observation: NodeObservation) { runtime.perform { $0.note(observation) } }

  public func note(_ statement: NodeStatement) { runtime.perform { $0.note(statement) } }

  /// Marks a point at which a fault would be interesting; see `NodeIO.reached`.
  public func reached(_ point: String) { runtime.perform { $0.reached(point) } }

  /// Adds a line to the trace. `text` is evaluated only in runs that are traced.
  public func log(_ text: @autoclosure () -> String) {
    // The text may read the clock, so it must not be evaluated during `perform`.
    guard var io = runtime.perform({ $0 }) else { return }
    io.log(text())
    runtime.perform { $0 = io }
  }

  /// Ends the node's process, which restarts a second later.
  public func halt(_ reason: String) { runtime.perform { $0.halt(reason) } }

  /// Fails the trial. `site` names the place in the code, without times, terms or nodes.
  public func panic(_ site: String, _ message: String) {
    runtime.perform { $0.panic(site, message) }
  }
}
