import FedsimControllers
import FedsimKeyValue
import FedsimSimKernel

/// A controller that writes to other clusters: a hub that pushes copies, or an agent that claims
/// its Works and reports their status. A worker makes the calls for one record in sequence.
struct RemoteCalls: Sendable {
  enum Purpose: Sendable { case copies, reports, claims }

  /// The calls of one attempt, beside the write itself.
  struct Script: Sendable {
    /// The calls to the own cluster before the write, and those after it.
    var localBefore: Int = 0
    var localAfter: Int = 0
    /// The calls to the target before the write. Each takes a round trip.
    var remoteBefore: Int = 0
    /// The calls that take a token but no time, because they overlap with another.
    var conflicts: Int = 0
    var events: Int = 0
    /// Whether the write takes a token.
    var isLimited: Bool = true
  }

  /// What a worker finds when it looks at a record.
  enum Turn: Sendable {
    case write(RemoteWrite.Content, stamp: Revision, Script = Script())
    case nothing
    /// The content is not known yet, so the attempt fails.
    case later
  }

  /// A write that its target has stored.
  struct Completion: Sendable {
    let target: ClusterID
    let write: RemoteWrite
    let sentAt: SimTime
  }

  /// The state of a worker.
  private struct Attempt: Sendable {
    /// The calls that are left.
    var script: Script
    let change: CopyChange?
    /// The write, whose number is that of the call in flight; nil once it has succeeded.
    var write: RemoteWrite?
    /// Whether the write keeps its content instead of taking the newest one.
    let isFixed: Bool
    var sentAt: SimTime = .zero
    /// The time from which the worker can continue, and the limit that it waits for.
    var allowedAt: SimTime = .zero
    var blocker: ProgressBlocker?
    var hasToken: Bool = false
  }

  /// One record that a target is to have. Its index is its key in the work queue.
  private struct Item: Sendable {
    let target: ClusterID
    let object: KeyID
    /// The change of the copy that no attempt has taken yet.
    var change: CopyChange?
  }

  let purpose: Purpose
  private let settings: ControllerSettings
  /// The time that a call to the own cluster takes.
  private let callTime: SimDuration
  private var queue: ControllerQueue
  private var items: ContiguousArray<Item> = []
  /// The items by target and object, and those of all targets by object. Never iterated.
  private var numbers: [UInt64: Int] = [:]
  private var siblings: [KeyID: ContiguousArray<Int>] = [:]
  /// The attempts that wait for a token or for a local call.
  private var held: ContiguousArray<(item: Int, attempt: Attempt)> = []
  /// The attempts that wait for an answer, oldest first.
  private var inFlight: ContiguousArray<(item: Int, attempt: Attempt)> = []
  private var lastCall: UInt64
  /// For each target, the items whose latest attempt has failed, if the policy gives items up.
  /// Never iterated.
  private var failed: [ClusterID: Set<Int>] = [:]
  /// The targets that are known to be down. Attempts for them fail at once.
  private var gone: ClusterSet = ClusterSet()

  /// Creates the controller. Its calls have other numbers than those of earlier `epoch`s.
  init(
    _ purpose: Purpose, _ settings: ControllerSettings, workers: Int? = nil,
    callTime: SimDuration = .zero, epoch: UInt32
  ) {
    (self.purpose, self.settings, self.callTime) = (purpose, settings, callTime)
    queue = ControllerQueue(workers: workers ?? settings.workers, retry: settings.retry)
    lastCall = UInt64(epoch) << 32 | (purpose == .claims ? 1 << 31 : 0)
  }

  var waitingCount: Int { queue.waitingCount + held.count { $0.attempt.blocker != nil } }

  /// What holds up the waiting calls; nil if none is waiting.
  var blocker: ProgressBlocker? {
    held.first { $0.attempt.blocker != nil }?.attempt.blocker
      ?? (queue.isSaturated ? .workers : queue.waitingCount > 0 ? .retryBackoff : nil)
  }

  /// Returns whether a write to `target` has failed, and no retry is queued.
  func hasGivenUp(on target: ClusterID) -> Bool {
    queue.waitingCount == 0 && failed[target]?.isEmpty == false
  }

  /// Returns whether attempts for `target` fail at once, because it is known to be down.
  func hasLeft(_ target: ClusterID) -> Bool { gone.contains(target) }

  /// The target of each call that waits for an answer.
  var targetsInFlight: [ClusterID] { inFlight.map { items[$0.item].target } }

  func hasCallInFlight(to target: ClusterID, sentBefore time: SimTime) -> Bool {
    inFlight.prefix { $0.attempt.sentAt < time }.contains { items[$0.0].target == target }
  }

  /// Queues the record of `object` in `target`, which may be out of date.
  mutating func add(
    _ object: KeyID, for target: ClusterID, after change: CopyChange? = nil, at time: SimTime
  ) {
    let name = UInt64(target.index) << 32 | UInt64(object.index)
    let number = numbers[name] ?? items.count
    if number == items.count {
      items.append(Item(target: target, object: object))
      numbers[name] = number
      if settings.callsTogether { siblings[object, default: []].append(number) }
    }
    if let change { items[number].change = change.following(items[number].change) }
    queue.add(number, at: time)
  }

  /// Makes the calls that can be made now. `turn` returns what a target is to have.
  mutating func begin(
    at now: SimTime, _ limits: inout CallLimits, _ turn: (KeyID, ClusterID, CopyChange?) -> Turn,
    send: (RemoteWrite, ClusterID) -> Void
  ) {
    while let index = held.firstIndex(where: { $0.attempt.allowedAt <= now }) {
      let (number, attempt) = held.remove(at: index)
      advance(number, attempt, at: now, &limits, turn, send)
    }
    while let number = queue.take(at: now) {
      let others = siblings[items[number].object] ?? []
      for number in [number] + others.filter({ queue.join($0, at: now) }) {
        advance(number, nil, at: now, &limits, turn, send)
      }
    }
  }

  /// Begins an attempt at the item `number`, or makes the next call of the `current` one.
  private mutating func advance(
    _ number: Int, _ current: Attempt?, at now: SimTime, _ limits: inout CallLimits,
    _ turn: (KeyID, ClusterID, CopyChange?) -> Turn, _ send: (RemoteWrite, ClusterID) -> Void
  ) {
    if !failed.isEmpty { failed[items[number].target]?.remove(number) }
    guard var attempt = refreshed(current, of: number, at: now, turn) else { return }
    let target = items[number].target
    attempt.blocker = nil
    if attempt.script.localBefore > 0 || attempt.write == nil && attempt.script.localAfter > 0 {
      if attempt.write == nil {
        attempt.script.localAfter -= 1
      } else {
        attempt.script.localBefore -= 1
      }
      let time = limits.reserve(at: now)
      if now < time { attempt.blocker = settings.ownWrites == nil ? .callLimit : .writeLimit }
      attempt.allowedAt = time + callTime
      return held.append((number, attempt))
    }
    guard var write = attempt.write else { return queue.finish(number, at: now) }
    if attempt.script.isLimited, !attempt.hasToken {
      attempt.allowedAt = limits.reserve(for: target, at: now)
      for _ in 0..<attempt.script.conflicts { _ = limits.reserve(for: target, at: now) }
      attempt.script.conflicts = 0
      if now < attempt.allowedAt {
        (attempt.hasToken, attempt.blocker) = (true, .callLimit)
        return held.append((number, attempt))
      }
    }
    lastCall += 1
    (write.number, write.isLimited) = (lastCall, attempt.script.isLimited)
    (attempt.write, attempt.sentAt, attempt.hasToken) = (write, now, false)
    inFlight.append((number, attempt))
    if attempt.script.remoteBefore > 0 {
      write.content = purpose == .reports ? .condition(write.object) : .claim(write.object)
    }
    send(write, target)
  }

  /// Returns `current` with the newest content, or else a new attempt. Returns nil after releasing
  /// the worker if there is nothing that it can write.
  private mutating func refreshed(
    _ current: Attempt?, of number: Int, at now: SimTime,
    _ turn: (KeyID, ClusterID, CopyChange?) -> Turn
  ) -> Attempt? {
    if let current, current.write == nil || current.isFixed { return current }
    let item = items[number]
    switch gone.contains(item.target) ? .later : turn(item.object, item.target, item.change) {
    case .write(let content, let stamp, let script):
      let isFixed = purpose == .reports && script.remoteBefore > 0
      var attempt = current ?? Attempt(script: script, change: item.change, isFixed: isFixed)
      if current == nil { items[number].change = nil }
      attempt.write = RemoteWrite(number: 0, content: content, stamp: stamp)
      return attempt
    case .nothing:
      items[number].change = nil
      queue.finish(number, at: now)
    case .later: fail(number, current, at: now)
    }
    return nil
  }

  private mutating func fail(_ number: Int, _ attempt: Attempt?, at now: SimTime) {
    items[number].change = items[number].change?.following(attempt?.change) ?? attempt?.change
    queue.fail(number, at: now)
    if settings.retry.giveUpAfter != nil {
      failed[items[number].target, default: []].insert(number)
    }
  }

  /// Handles the answer to `call`. Returns nil unless that was the write of an attempt.
  mutating func answered(_ call: UInt64, at now: SimTime, _ limits: inout CallLimits)
    -> Completion?
  {
    guard let index = inFlight.firstIndex(where: { $0.attempt.write?.number == call }),
      let write = inFlight[index].attempt.write
    else { return nil }
    var (number, attempt) = inFlight.remove(at: index)
    // An agent's Events take as long as its other calls to the hub.
    if purpose != .copies { limits.eventTime = now - attempt.sentAt }
    guard attempt.script.remoteBefore == 0 else {
      attempt.script.remoteBefore -= 1
      held.append((number, attempt))
      return nil
    }
    limits.record(events: attempt.script.events, at: now)
    attempt.write = nil
    if attempt.script.localAfter > 0 {
      held.append((number, attempt))
    } else {
      queue.finish(number, at: now)
    }
    return Completion(target: items[number].target, write: write, sentAt: attempt.sentAt)
  }

  /// Fails the attempt whose `call` was refused.
  mutating func refused(_ call: UInt64, at now: SimTime) {
    guard let index = inFlight.firstIndex(where: { $0.attempt.write?.number == call }) else {
      return
    }
    let (number, attempt) = inFlight.remove(at: index)
    fail(number, attempt, at: now)
  }

  /// Fails the attempts that wait for an answer from `target`, whose connection has failed.
  mutating func failCalls(to target: ClusterID, at now: SimTime) {
    for (number, attempt) in inFlight where items[number].target == target {
      if let call = attempt.write?.number { refused(call, at: now) }
    }
  }

  /// Fails the attempts whose call has timed out. Such a call can still reach its target.
  mutating func meetDeadlines(at now: SimTime) {
    while let (number, attempt) = inFlight.first, attempt.sentAt + settings.callTimeout <= now {
      inFlight.removeFirst()
      fail(number, attempt, at: now)
    }
  }

  /// Makes attempts for `target` fail at once until it is back.
  mutating func leave(_ target: ClusterID) { gone.insert(target) }

  /// Allows calls to `target` again, and retries the failed ones if the policy says so.
  mutating func reconnect(_ target: ClusterID, at now: SimTime) {
    gone.remove(target)
    queue.reconnect(items.indices.filter { items[$0].target == target }, at: now)
  }

  mutating func nextDeadline() -> SimTime {
    let start = held.reduce(queue.nextStart()) { min($0, $1.attempt.allowedAt) }
    return min(start, inFlight.first.map { $0.attempt.sentAt + settings.callTimeout } ?? start)
  }
}
