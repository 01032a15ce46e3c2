import FedsimHostileWorld
import FedsimSimKernel

/// The tasks of one incarnation of an async node, and the timers, replies and disk operations for
/// which they wait. Only code that runs on `executor` may access its state.
@safe final class AsyncNodeRuntime<Message: SimPayload>: @unchecked Sendable {
  typealias IO = NodeIO<AsyncNodeEnvelope<Message>>

  /// A task that is sleeping or waiting for a reply. It resumes with nil when its timer expires.
  @safe private struct Waiter {
    var id: UInt64
    var continuation: UnsafeContinuation<Message?, any Error>
  }

  let executor = AsyncNodeExecutor()
  var barrier = SyncBarrier<AsyncNodeEnvelope<Message>>(blockingSyncs: [])
  /// The result of the node's latest probe.
  var probe: ConsensusProbe?
  var isRecovering: Bool = false
  private var io: IO
  /// The index of a waiter is the key of its timer.
  private var waiters: [Waiter?] = []
  private var diskWaiters: [DiskTicket: UnsafeContinuation<[UInt8], any Error>] = unsafe [:]
  private var tasks: [UInt64: Task<Void, Never>] = [:]
  /// The last ID of a task or waiter. IDs differ between incarnations, so old replies match no
  /// call.
  private var lastID: UInt64
  /// After `stop`, the number of waits that still throw; nil before. It ends loops that ignore
  /// cancellation.
  private var remainingCancellations: Int?

  init(_ io: IO) {
    self.io = io
    lastID = UInt64(io.incarnation) << 40
  }

  // MARK: Events

  /// Runs `body` and then all tasks that are ready, and adds their effects to `io`.
  func run(with io: inout IO, _ body: () -> Void) {
    swap(&self.io, &io)
    let isIdle = executor.run(body)
    swap(&self.io, &io)
    if executor.wasUsedFromOutside {
      io.panic(
        "task outside the simulation",
        "has a task that left the simulation. Check for Task.sleep without io.clock, Task.yield in "
          + "an unstructured task, MainActor, Dispatch, real I/O, and objects that nodes share.")
    } else if !isIdle {
      io.panic(
        "tasks never wait",
        "ran \(AsyncNodeExecutor.jobLimit) jobs in one event. Simulated time advances only when "
          + "all tasks wait, so a loop that polls must sleep on io.clock.")
    }
  }

  /// Starts a task on the node's executor.
  func spawn(_ body: @escaping @Sendable () async -> Void) {
    lastID += 1
    let id = lastID
    tasks[id] = Task.detached(executorPreference: executor, priority: .medium) {
      await body()
      if self.executor.checkAccess() { self.tasks[id] = nil }
    }
  }

  func timerExpired(_ key: TimerKey) { resume(key.number, with: .success(nil)) }

  /// Resumes the call `id`, unless it has already ended.
  func received(_ reply: Message, to id: UInt64) { finish(id, with: .success(reply)) }

  func diskCompleted(_ ticket: DiskTicket, _ outcome: DiskOutcome) {
    guard let continuation = unsafe diskWaiters.removeValue(forKey: ticket) else { return }
    switch outcome {
    case .synced: unsafe continuation.resume(returning: [])
    case .bytes(let bytes): unsafe continuation.resume(returning: bytes)
    case .failed(let failure): unsafe continuation.resume(throwing: AsyncNodeIOError.disk(failure))
    }
  }

  /// Cancels the node's tasks so that they release their memory. Their effects are discarded. A
  /// task that waits for the disk is not resumed, because disk errors often end the process.
  func stop() {
    remainingCancellations = 100
    for (_, task) in tasks.sorted(by: { $0.key < $1.key }) { task.cancel() }
    for index in waiters.indices { resume(index, with: .failure(CancellationError())) }
  }

  // MARK: Operations of tasks

  /// Calls `body` with the node's I/O; returns nil if the caller has left the simulation.
  @discardableResult func perform<Value>(_ body: (inout IO) -> Value) -> Value? {
    executor.checkAccess() ? body(&io) : nil
  }

  /// Makes the sync that `start` begins block the node.
  func block(on start: (inout IO) -> DiskTicket) {
    if let ticket = perform(start) { barrier.blockingSyncs?.insert(ticket) }
  }

  /// Suspends until the disk operation that `start` begins has completed.
  func waitForDisk(_ start: (inout IO) -> DiskTicket) async throws -> [UInt8] {
    try unsafe await withUnsafeThrowingContinuation { continuation in
      if let ticket = perform(start) { unsafe diskWaiters[ticket] = continuation }
    }
  }

  /// Sends `request`, if any, and suspends until its reply arrives. Returns nil after `timeout`.
  func wait(timeout: Duration?, afterSending request: (Message, NodeID)? = nil) async throws
    -> Message?
  {
    guard executor.checkAccess() else { throw CancellationError() }
    lastID += 1
    let id = lastID
    // `stop` has no handles for unstructured tasks, so these cancel themselves.
    defer {
      if remainingCancellations != nil { unsafe withUnsafeCurrentTask { unsafe $0?.cancel() } }
    }
    return try await withTaskCancellationHandler {
      try unsafe await withUnsafeThrowingContinuation { continuation in
        unsafe add(Waiter(id: id, continuation: continuation), timeout: timeout, request: request)
      }
    } onCancel: {
      if executor.checkAccess() { finish(id, with: .failure(CancellationError())) }
    }
  }

  private func add(_ waiter: Waiter, timeout: Duration?, request: (Message, NodeID)?) {
    remainingCancellations? -= 1
    if let remainingCancellations, remainingCancellations < 0 { return }
    guard remainingCancellations == nil, !Task.isCancelled else {
      return unsafe waiter.continuation.resume(throwing: CancellationError())
    }
    let index = waiters.firstIndex { $0 == nil } ?? waiters.count
    if index == waiters.count { waiters.append(waiter) } else { waiters[index] = waiter }
    if let (message, node) = request {
      io.send(AsyncNodeEnvelope(message: message, role: .request(id: waiter.id)), to: node)
    }
    // No trial lasts a year, and much longer delays would overflow.
    guard let timeout, timeout < .seconds(365 * 86_400) else { return }
    let (seconds, attoseconds) = max(timeout, .zero).components
    let nanoseconds = seconds * 1_000_000_000 + (attoseconds + 999_999_999) / 1_000_000_000
    io.setTimer(TimerKey(index), after: SimDuration(nanoseconds: nanoseconds))
  }

  private func finish(_ id: UInt64, with result: Result<Message?, any Error>) {
    guard let index = waiters.firstIndex(where: { $0?.id == id }) else { return }
    io.cancelTimer(TimerKey(index))
    resume(index, with: result)
  }

  private func resume(_ index: Int, with result: Result<Message?, any Error>) {
    unsafe waiters[index].take()?.continuation.resume(with: result)
  }
}
