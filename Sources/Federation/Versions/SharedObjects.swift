import FedsimKeyValue
import FedsimSimKernel

/// Objects that all clusters write, each at itself, and what becomes of their updates: a cluster
/// keeps the records that have reached it, and a policy says what shows there.
///
/// It stands beside the stores and counts exactly (invariant F3). Memory grows with the updates
/// that some cluster has not heard of.
public struct SharedObjects: Sendable {
  /// The outcome of the updates of one cluster's clients.
  public struct Counts: Equatable, Sendable {
    public var accepted = 0
    /// Not among the ancestors of what shows in the end, and nobody was told.
    public var lost = 0
    /// Met another that had not seen them, and were reported.
    public var conflicts = 0

    public init() {}

    public mutating func add(_ other: Counts) {
      accepted += other.accepted
      lost += other.lost
      conflicts += other.conflicts
    }
  }

  /// An update that a cluster has begun to serve, although the conflict rule may hide it.
  public struct Acceptance: Equatable, Sendable {
    public let identity: UInt64
    public let writer: ClusterID
  }

  /// An update on its way to the other clusters, with the state that its writer had after it.
  private struct Letter: Sendable {
    var identity: UInt64
    var writer: ClusterID
    /// The key that carries it. A cluster has one for each region whose clients it serves.
    var key: KeyID?
    var state: KeyState
    /// The writes that `state` includes.
    var context: VersionVector
    /// The clusters whose stores lack it.
    var readers: ClusterSet
    /// The clusters that do not serve it. A clock can defer an update that has arrived, and another
    /// cluster's update can include one that has not.
    var unserved: ClusterSet
  }

  private struct Object: Sendable {
    /// Creations, after the one that all begin with.
    var births: UInt32 = 0
    /// By cluster.
    var states: [KeyState]
    var letters: [Letter] = []
    /// The states that a cluster did not accept yet, because they were stamped too far ahead of its
    /// clock.
    var refused: [(reader: ClusterID, state: KeyState)] = []
    var ancestry = WriteAncestry()
    /// Looked up only.
    var names: [Stamp: WriteAncestry.WriteID] = [:]
    /// The writer of each write in the ancestry; nil for those that were counted before.
    var writers: [ClusterID?] = []
    /// Writes that conflicted; counted only.
    var conflicts: Set<Stamp> = []
  }

  let rule: ConflictRule
  private var clocks: [HybridClock]
  /// The time by which each cluster's clock is ahead of true time.
  private let offsets: [SimDuration]
  private var objects: ContiguousArray<Object?> = []
  /// Updates to come that take their objects away; looked up only.
  private var deletions: Set<UInt64> = []
  /// An object as all clusters have it at first.
  private let unborn: KeyState
  private var settled: [Counts]
  /// For each reader, the number of its deferred updates by their writer. Never iterated.
  private var deferredCounts: [[ClusterID: Int]]
  /// Times that a cluster took in what another knew, and how often another order, or doing it
  /// twice, would have given something else (invariant F18).
  public private(set) var mergeCount = 0
  public private(set) var unlawfulMerges = 0

  /// From so many updates of an object on it is looked at whether all clusters agree on them.
  private static let worthSettling = 64
  /// Fields of an object; an update sets one of them.
  private static let fields: UInt64 = 4

  /// `offsets` by cluster, at least 0.
  public init(_ rule: ConflictRule, offsets: [SimDuration]) {
    self.rule = rule
    self.offsets = offsets
    deferredCounts = offsets.map { _ in [:] }
    clocks = offsets.indices.map { HybridClock(cluster: ClusterID($0)) }
    settled = Array(repeating: Counts(), count: offsets.count)
    var (state, clock) = (KeyState(), HybridClock(cluster: ClusterID(0)))
    _ = state.write(
      .create(ObjectUID(origin: ClusterID(0), counter: 0), Fields()), under: rule, clock: &clock,
      at: .zero)
    for i in clocks.indices { _ = clocks[i].receive(clock.latest, at: .zero + offsets[i]) }
    unborn = state
  }

  /// The update `identity`, which is to come, takes its object away.
  public mutating func expectDeletion(_ identity: UInt64) { deletions.insert(identity) }

  /// Whether that update is to come, and takes its object away.
  public func isDeletion(_ identity: UInt64) -> Bool { deletions.contains(identity) }

  /// A client of `cluster` changes what shows there, or creates it anew; `identity` names that.
  public mutating func update(
    _ number: Int, at cluster: ClusterID, identity: UInt64, key: KeyID? = nil, now: SimTime
  ) {
    while objects.count <= number { objects.append(nil) }
    var object = objects[number] ?? born()
    retry(&object, at: cluster, now)
    let i = Int(cluster.index)
    let change = change(identity, of: &object, at: cluster)
    let outcome = object.states[i].write(
      change, under: rule, clock: &clocks[i], at: now + offsets[i])
    if case .accepted(let stamp, let over) = outcome {
      // Who creates an object has seen the last one's end.
      let seen = over.isEmpty ? object.states[i].deletions : over
      object.names[stamp] = object.ancestry.acknowledge(over: seen.compactMap { object.names[$0] })
      object.writers.append(cluster)
    }
    // Even a write without an effect replaces the writer's earlier ones in the stores.
    let others = ClusterSet(offsets.indices.filter { $0 != i }.map { ClusterID($0) })
    object.letters.append(
      Letter(
        identity: identity, writer: cluster, key: key, state: object.states[i],
        context: object.states[i].context, readers: others, unserved: others))
    objects[number] = object
  }

  private mutating func change(
    _ identity: UInt64, of object: inout Object, at cluster: ClusterID
  ) -> LocalChange {
    if deletions.remove(identity) != nil { return .delete }
    let path = field(setBy: identity)
    let value = Int64(truncatingIfNeeded: identity)
    guard object.states[Int(cluster.index)].visible(under: rule) == nil else {
      return .update([FieldEdit(path, value)])
    }
    object.births += 1
    return .create(
      ObjectUID(origin: cluster, counter: object.births), Fields([.init(path: path, value: value)]))
  }

  /// Returns the field that the update `identity` sets.
  func field(setBy identity: UInt64) -> Symbol {
    Symbol(rule == .fieldMerge ? Int((identity >> 8) % Self.fields) : 0)
  }

  /// Returns what `cluster` knows of the object `number`; without one, what all know together.
  func state(of number: Int, in cluster: ClusterID?) -> KeyState {
    guard number < objects.count, let states = objects[number]?.states else { return unborn }
    if let cluster { return states[Int(cluster.index)] }
    return states.reduce(into: KeyState()) { $0.merge($1) }
  }

  /// Delivers the update `identity` of `writer` to the store of `reader`. Returns the time from
  /// which `acceptUpdates` accepts it there; nil if all clusters have had it before.
  public mutating func arrive(
    _ number: Int, identity: UInt64, from writer: ClusterID, at reader: ClusterID
  ) -> SimTime? {
    guard number < objects.count, var object = objects[number],
      let place = object.letters.lastIndex(where: {
        $0.identity == identity && $0.writer == writer
      })
    else { return nil }
    // It replaces the earlier updates of its key. Those of another key arrive by themselves.
    let key = object.letters[place].key
    for i in 0...place where object.letters[i].writer == writer && object.letters[i].key == key {
      guard object.letters[i].readers.contains(reader) else { continue }
      object.letters[i].readers.remove(reader)
      if object.letters[i].unserved.contains(reader) {
        deferredCounts[Int(reader.index)][writer, default: 0] += 1
      }
    }
    let state = object.letters[place].state
    object.refused.append((reader, state))
    objects[number] = object
    let timestamp = SimTime(nanoseconds: state.latest?.time.nanoseconds ?? 0)
    return timestamp - clocks[Int(reader.index)].maxOffset - offsets[Int(reader.index)]
  }

  /// Lets `reader` merge the arrived updates of the object `number` that its clock allows. Returns
  /// those that it serves from now on, oldest first.
  public mutating func acceptUpdates(of number: Int, in reader: ClusterID, now: SimTime)
    -> [Acceptance]
  {
    guard number < objects.count, var object = objects[number] else { return [] }
    retry(&object, at: reader, now)
    let known = object.states[Int(reader.index)].context
    var accepted: [Acceptance] = []
    for i in object.letters.indices where object.letters[i].unserved.contains(reader) {
      guard known.dominates(object.letters[i].context) else { continue }
      let writer = object.letters[i].writer
      object.letters[i].unserved.remove(reader)
      if !object.letters[i].readers.contains(reader) {
        deferredCounts[Int(reader.index)][writer]? -= 1
      }
      accepted.append(Acceptance(identity: object.letters[i].identity, writer: writer))
    }
    object.letters.removeAll { $0.readers.count == 0 && $0.unserved.count == 0 }
    if object.ancestry.count >= Self.worthSettling, object.letters.isEmpty, object.refused.isEmpty,
      object.states.allSatisfy({ $0 == object.states[0] })
    {
      settle(&object)
      // Everybody has heard of them.
      for i in object.states.indices { object.states[i].forgetDeletions() }
    }
    objects[number] = object
    return accepted
  }

  /// Returns the number of updates from `writer` that `reader` has stored but not accepted.
  public func deferredCount(from writer: ClusterID, in reader: ClusterID) -> Int {
    deferredCounts[Int(reader.index)][writer] ?? 0
  }

  /// Returns whether `reader` has stored such an update of the object `number`.
  public func defersUpdate(of number: Int, from writer: ClusterID, in reader: ClusterID) -> Bool {
    hasLetter(of: number, from: writer) {
      !$0.readers.contains(reader) && $0.unserved.contains(reader)
    }
  }

  /// Returns whether `reader` serves an update of `writer` that it has only from a third cluster.
  public func servesUnstoredUpdate(of number: Int, from writer: ClusterID, in reader: ClusterID)
    -> Bool
  {
    hasLetter(of: number, from: writer) {
      $0.readers.contains(reader) && !$0.unserved.contains(reader)
    }
  }

  private func hasLetter(of number: Int, from writer: ClusterID, where matches: (Letter) -> Bool)
    -> Bool
  {
    guard number < objects.count, let letters = objects[number]?.letters else { return false }
    return letters.contains { $0.writer == writer && matches($0) }
  }

  /// The counts by cluster if all that is on its way arrives. O(updates not everywhere known).
  public var counts: [Counts] {
    var whole = self
    for case var object? in objects { whole.settle(&object) }
    return whole.settled
  }

  private func born() -> Object {
    var object = Object(states: Array(repeating: unborn, count: offsets.count))
    carry(unborn.visible(under: rule)?.writes ?? [], into: &object)
    return object
  }

  private func carry(_ writes: [Stamp], into object: inout Object) {
    (object.ancestry, object.names, object.conflicts) = (WriteAncestry(), [:], [])
    for write in writes { object.names[write] = object.ancestry.acknowledge(over: []) }
    object.writers = writes.map { _ in nil }
  }

  /// `reader` takes in what it has been told of, as far as its clock allows.
  private mutating func retry(_ object: inout Object, at reader: ClusterID, _ now: SimTime) {
    let i = Int(reader.index)
    var left: [(reader: ClusterID, state: KeyState)] = []
    for letter in object.refused {
      guard letter.reader == reader else {
        left.append(letter)
        continue
      }
      let before = object.states[i]
      let outcome = object.states[i].merge(letter.state, clock: &clocks[i], at: now + offsets[i])
      if case .refusedAhead = outcome {
        left.append(letter)
      } else {
        mergeCount += 1
        if !object.states[i].isMerge(of: before, letter.state) { unlawfulMerges += 1 }
      }
    }
    object.refused = left
    guard rule != .lastWriter else { return }
    for conflict in object.states[i].visible(under: rule)?.conflicts ?? [] {
      switch conflict {
      case .siblings(let writes): object.conflicts.formUnion(writes)
      case .field(_, let lost): object.conflicts.insert(lost.stamp)
      case .concurrentCreation(let hidden, _):
        let record = object.states[i].records.first { $0.uid == hidden }
        if let record { object.conflicts.insert(record.birthStamp) }
      case .superseded: break
      }
    }
  }

  /// Counts what became of all updates of `object` so far, and forgets them.
  private mutating func settle(_ object: inout Object) {
    var whole = KeyState()
    for state in object.states { whole.merge(state) }
    let shown = (whole.visible(under: rule)?.writes ?? []) + whole.deletions
    for case let writer? in object.writers { settled[Int(writer.index)].accepted += 1 }
    for write in object.ancestry.lost(finals: shown.compactMap { object.names[$0] }) {
      if let writer = object.writers[write.index] { settled[Int(writer.index)].lost += 1 }
    }
    for write in object.conflicts { settled[Int(write.cluster.index)].conflicts += 1 }
    carry(shown, into: &object)
  }
}
