import FedsimControllers
import FedsimKeyValue
import FedsimSimKernel

/// The work queue of a pull agent for the copies that its cluster has refused. Each object backs
/// off by itself, as in client-go, while the changes of other objects go ahead.
///
/// The copies then reflect no single revision of the hub. The stored cursor says so until the last
/// of them is written, so an agent that restarts in the meantime lists again.
struct RefusedCopies: Sendable {
  private var queue: ControllerQueue
  /// The newest copy of each queued object. Never iterated.
  private var copies: [KeyID: Mutation] = [:]
  /// The objects of the transaction in flight.
  private var inFlight: [KeyID] = []
  /// The cursor that applies once all copies are written.
  private var cursor: MirrorCursor
  /// The time of the next retry; the distant future if nothing waits.
  private(set) var nextRetry: SimTime = .distantFuture

  /// Creates the queue with `commit` in flight.
  init(_ policy: RetryPolicy, _ commit: PendingCommit, at now: SimTime) {
    var endless = policy
    endless.giveUpAfter = nil
    queue = ControllerQueue(workers: .max, retry: endless)
    cursor = commit.cursor
    // The last mutation of a transaction is its cursor.
    add(commit.mutations.dropLast(), upTo: commit.cursor, at: now)
    _ = nextCommit(limit: .max, at: now)
  }

  var isEmpty: Bool { copies.isEmpty }

  /// Queues new `changes`, which do not wait for the backoff of their objects.
  mutating func add(_ changes: some Sequence<Mutation>, upTo cursor: MirrorCursor, at now: SimTime)
  {
    precondition(inFlight.isEmpty, "a copy is replaced while it is being written")
    precondition(cursor.floor >= self.cursor.floor, "the cursor moves backward")
    self.cursor = cursor
    for copy in changes {
      copies[copy.key] = copy
      queue.add(Int(copy.key.index), at: now)
    }
    nextRetry = queue.nextStart()
  }

  /// Returns the transaction for at most `limit` copies that are due; nil if none is.
  mutating func nextCommit(limit: Int, at now: SimTime) -> PendingCommit? {
    precondition(inFlight.isEmpty, "two transactions are in flight")
    while inFlight.count < limit, let number = queue.take(at: now) {
      inFlight.append(KeyID(UInt32(number)))
    }
    guard !inFlight.isEmpty else { return nil }
    let isLast = inFlight.count == copies.count
    return PendingCommit(
      copies: inFlight.compactMap { copies[$0] }, cursor: isLast ? cursor : .listing(cursor.floor))
  }

  /// Ends the transaction in flight. After a failure, each of its objects backs off further.
  mutating func endCommit(succeeded: Bool, at now: SimTime) {
    for key in inFlight {
      if succeeded {
        copies[key] = nil
        queue.finish(Int(key.index), at: now)
      } else {
        queue.fail(Int(key.index), at: now)
      }
    }
    (inFlight, nextRetry) = ([], queue.nextStart())
  }
}
