import FedsimControllers
import FedsimKeyValue
import FedsimSimKernel

/// The writes that a cluster asks of others. A hub that pushes has its members' copies written; a
/// member's agent has its reports written at the hub.
struct RemoteCalls: Sendable {
  enum Purpose: Sendable { case copies, reports }

  /// The progress of one attempt, if it has `CopyCosts.SyncCalls`.
  private enum SyncStage: Equatable, Sendable {
    case idle, waitingForHubLimit, writing
    case reading(remaining: Int)

    /// Returns the stage in which `reads` are left before the write.
    static func before(reads: Int) -> Self { reads > 0 ? .reading(remaining: reads) : .writing }
  }

  /// One record that a target is to have. Its place is its number in the worklist.
  private struct Item: Sendable {
    var target: ClusterID
    var object: KeyID
    /// The call under way, 0 for none, and until when its answer is waited for.
    var call: UInt64 = 0
    var deadline = SimTime.distantFuture
    /// The stamp of that call.
    var stamp = Revision(0)
    /// The instant at which its worker may call; nil if it did not have to wait.
    var allowedAt: SimTime?
    var stage = SyncStage.idle
  }

  let purpose: Purpose
  private let settings: ControllerSettings
  private let sync: CopyCosts.SyncCalls?
  /// The limit on the calls that all syncs make to the hub's own API server; nil for no limit.
  private var hubLimit: TokenBucket?
  private var worklist: ControllerQueue
  private var items: ContiguousArray<Item> = []
  /// By target and object; looked up only.
  private var numbers: [UInt64: Int] = [:]
  /// By object, the items of all its targets; looked up only.
  private var siblings: [KeyID: ContiguousArray<Int>] = [:]
  /// By target; looked up only.
  private var limits: [ClusterID: TokenBucket] = [:]
  /// Items whose workers wait until they may call, as client-go's do.
  private var held: ContiguousArray<Int> = []
  /// Items with a call under way, in the order of their calls.
  private var underway: ContiguousArray<Int> = []
  private var calls: UInt64
  /// Targets that are known to be gone: calls to them would fail.
  private var gone = ClusterSet()

  /// Numbers of calls begin after those of earlier `epoch`s.
  init(
    _ purpose: Purpose, _ settings: ControllerSettings, sync: CopyCosts.SyncCalls? = nil,
    epoch: UInt32
  ) {
    self.purpose = purpose
    self.settings = settings
    self.sync = sync
    if sync != nil { hubLimit = (settings.ownWrites ?? settings.limit).map { TokenBucket($0) } }
    worklist = ControllerQueue(workers: settings.workers, retry: settings.retry)
    calls = UInt64(epoch) << 32
  }

  var waitingCount: Int { worklist.waitingCount + held.count }

  /// What holds up the waiting calls; nil if none is waiting.
  var blocker: ProgressBlocker? {
    if let first = held.first {
      let isOwnLimit = items[first].stage == .waitingForHubLimit && settings.ownWrites != nil
      return isOwnLimit ? .writeLimit : .callLimit
    }
    return worklist.isSaturated ? .workers : worklist.waitingCount > 0 ? .retryBackoff : nil
  }

  /// `target` may lack the newest state of `object`.
  mutating func add(_ object: KeyID, for target: ClusterID, at time: SimTime) {
    let name = UInt64(target.index) << 32 | UInt64(object.index)
    let number = numbers[name] ?? items.count
    if number == items.count {
      items.append(Item(target: target, object: object))
      numbers[name] = number
      if settings.callsTogether { siblings[object, default: []].append(number) }
    }
    worklist.add(number, at: time)
  }

  /// The record that a target is to have.
  enum Turn: Sendable {
    case write(RemoteWrite.Content, stamp: Revision)
    case nothing
    /// It is not known yet.
    case later
  }

  /// Begins what can begin now.
  mutating func begin(
    at now: SimTime, _ turn: (KeyID, ClusterID) -> Turn, send: (RemoteWrite, ClusterID) -> Void
  ) {
    while let place = held.firstIndex(where: { (items[$0].allowedAt ?? now) <= now }) {
      call(held.remove(at: place), at: now, turn, send)
    }
    while let number = worklist.take(at: now) {
      let others = siblings[items[number].object] ?? []
      let joined = others.filter { worklist.join($0, at: now) }
      for number in [number] + joined { call(number, at: now, turn, send) }
    }
  }

  private mutating func call(
    _ number: Int, at now: SimTime, _ turn: (KeyID, ClusterID) -> Turn,
    _ send: (RemoteWrite, ClusterID) -> Void
  ) {
    let item = items[number]
    if gone.contains(item.target) { return giveBack(number) { $0.fail(number, at: now) } }
    var (content, stamp): (RemoteWrite.Content, Revision)
    switch turn(item.object, item.target) {
    case .write(let wanted, let version): (content, stamp) = (wanted, version)
    case .nothing: return giveBack(number) { $0.finish(number, at: now) }
    case .later: return giveBack(number) { $0.fail(number, at: now) }
    }
    guard admitSync(number, at: now) else { return held.append(number) }
    if items[number].allowedAt == nil, let limit = settings.limit {
      let time = limits[item.target, default: TokenBucket(limit)].reserve(at: now)
      if now < time {
        items[number].allowedAt = time
        held.append(number)
        return
      }
    }
    items[number].allowedAt = nil
    calls += 1
    items[number].call = calls
    items[number].deadline = now + settings.callTimeout
    items[number].stamp = stamp
    underway.append(number)
    // A report stands for a read: a member cluster has no Works, so it responds without a commit.
    if case .reading = items[number].stage { content = .report(item.object) }
    send(RemoteWrite(number: calls, content: content, stamp: stamp), item.target)
  }

  /// Charges a new sync for its calls to the hub, and returns whether it may call its target now.
  private mutating func admitSync(_ number: Int, at now: SimTime) -> Bool {
    guard let sync else { return true }
    switch items[number].stage {
    case .reading, .writing: return true
    case .waitingForHubLimit: break
    case .idle:
      let time = hubLimit?.reserve(at: now) ?? now
      hubLimit?.take(sync.hub - 1, at: now)
      if now < time {
        (items[number].stage, items[number].allowedAt) = (.waitingForHubLimit, time)
        return false
      }
    }
    (items[number].stage, items[number].allowedAt) = (.before(reads: sync.memberReads), nil)
    return true
  }

  private mutating func giveBack(_ number: Int, _ end: (inout ControllerQueue) -> Void) {
    (items[number].stage, items[number].allowedAt) = (.idle, nil)
    end(&worklist)
  }

  /// The answer to a call arrived: whose record holds what now. Nil if nobody waits for it,
  /// or if it was a read, after which `begin` makes the next call of its sync.
  mutating func answered(
    _ call: UInt64, at now: SimTime
  ) -> (target: ClusterID, object: KeyID, stamp: Revision)? {
    guard let place = underway.firstIndex(where: { items[$0].call == call }) else { return nil }
    let number = underway.remove(at: place)
    items[number].call = 0
    if case .reading(let remaining) = items[number].stage {
      items[number].stage = .before(reads: remaining - 1)
      held.append(number)
      return nil
    }
    giveBack(number) { $0.finish(number, at: now) }
    return (items[number].target, items[number].object, items[number].stamp)
  }

  /// A call was refused: it is made again after a wait.
  mutating func refused(_ call: UInt64, at now: SimTime) {
    guard let place = underway.firstIndex(where: { items[$0].call == call }) else { return }
    let number = underway.remove(at: place)
    items[number].call = 0
    giveBack(number) { $0.fail(number, at: now) }
  }

  /// Gives up calls that had no answer in time; they are tried again later.
  mutating func meetDeadlines(at now: SimTime) {
    while let number = underway.first, items[number].deadline <= now {
      underway.removeFirst()
      items[number].call = 0
      giveBack(number) { $0.fail(number, at: now) }
    }
  }

  /// Nobody is to wait for `target` any more, until it is back.
  mutating func leave(_ target: ClusterID) { gone.insert(target) }

  /// `target` answers again: what failed there is tried now, if the rule says so.
  mutating func reconnect(_ target: ClusterID, at now: SimTime) {
    gone.remove(target)
    worklist.reconnect(items.indices.filter { items[$0].target == target }, at: now)
  }

  mutating func nextDeadline() -> SimTime {
    let start = held.reduce(worklist.nextStart()) { min($0, items[$1].allowedAt ?? $0) }
    return min(start, underway.first.map { items[$0].deadline } ?? .distantFuture)
  }
}
