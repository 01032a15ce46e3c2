import SimKernel

/// The keys that a controller has to process, its pool of workers, which take one key each, and the
/// waits after failures.
struct Worklist: Sendable {
  private var queue: ReconcileQueue
  private var backoff: RetryBackoff
  private var idle: Int

  init(workers: Int, retry: RetryRule, prefersFresh: Bool = false) {
    queue = ReconcileQueue(prefersFresh: prefersFresh)
    backoff = RetryBackoff(retry)
    idle = workers
  }

  /// Keys that wait for a worker.
  var waitingCount: Int { queue.waitingCount }

  /// Whether keys are waiting while every worker is busy.
  var isSaturated: Bool { idle <= 0 && waitingCount > 0 }

  mutating func add(_ key: Int, at time: SimTime, _ urgency: ReconcileQueue.Urgency = .fresh) {
    queue.add(key, at: time, urgency)
  }

  /// The next key for an idle worker. Give it back by `finish`, `fail` or `postpone`.
  mutating func take(at now: SimTime) -> Int? {
    guard idle > 0, let key = queue.next(at: now) else { return nil }
    idle -= 1
    return key
  }

  /// Whether the worker that has just taken a key takes `key` with it, and is idle again only when
  /// both are given back.
  mutating func join(_ key: Int, at now: SimTime) -> Bool {
    guard queue.take(key, at: now) else { return false }
    idle -= 1
    return true
  }

  /// The work on `key` succeeded; `again` if more is to be done at once.
  mutating func finish(_ key: Int, again: Bool = false, at now: SimTime) {
    backoff.succeed(key)
    release(key, again ? now : nil, now)
  }

  /// It failed, and comes back after a wait; not at all once it is given up.
  mutating func fail(_ key: Int, at now: SimTime) {
    release(key, backoff.fail(key, at: now).map { now + $0 }, now)
  }

  /// It could not be tried before `time`.
  mutating func postpone(_ key: Int, until time: SimTime, at now: SimTime) {
    release(key, time, now)
  }

  private mutating func release(_ key: Int, _ next: SimTime?, _ now: SimTime) {
    if let next { queue.add(key, at: next) }
    queue.finish(key, at: now)
    idle += 1
  }

  /// A member is back: those of its `keys` that wait for another try have it soon, if the rule says
  /// so.
  mutating func reconnect(_ keys: [Int], at now: SimTime) {
    let time = now + backoff.rule.reconnectAfter
    for key in backoff.reconnect(keys) { queue.add(key, at: time) }
  }

  /// Returns the instant at which a worker can next take a key; never while all are busy or nothing
  /// waits.
  mutating func nextStart() -> SimTime {
    idle > 0 ? queue.earliest() ?? .distantFuture : .distantFuture
  }
}
