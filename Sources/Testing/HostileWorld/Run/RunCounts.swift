/// The counts of what happened in a run: generator health. What subjects do counts only if they
/// note it.
public struct RunCounts: Hashable, Sendable, Codable {
  public var messagesSent = 0
  public var messagesDelivered = 0
  public var messagesLost = 0
  public var messagesDuplicated = 0
  public var crashes = 0
  /// The crashes that happened inside a handler, between two of its effects.
  public var crashesAtSteps: Int = 0
  /// The syncs that reported a write to a full disk.
  public var writesFailed: Int = 0
  /// The syncs that `Fault.syncFailure` failed.
  public var syncsFailed: Int = 0
  /// The disk reads that failed.
  public var readsFailed: Int = 0
  /// The faults that took effect. One that found no target, such as a leader, does not count.
  public var faultsBegun = 0
  /// The kinds of faults that took effect, each a bit by its place among all kinds.
  public private(set) var faultKinds: UInt64 = 0
  /// The number of notes that nodes made for the checks, and of runs in which some node showed a
  /// probe.
  public var notes = 0
  public var probedRuns = 0
  /// The kinds of notes that nodes made, a bit each: see `noted`.
  public var noteKinds: UInt64 = 0
  /// Times that a node became leader, the first included.
  public var leaderChanges = 0
  public var operationsCalled = 0
  /// Calls that were answered, refusals and "not the leader" aside.
  public var operationsAnswered = 0
  /// Calls that change something if they take effect, and those of them that were told they did.
  public var writesCalled = 0
  public var writesDone = 0
  /// Calls that were told that the subject has no such operation.
  public var operationsUnsupported = 0
  /// Operations of the subject's own that were answered.
  public var operationsCustom = 0
  /// Gets that found a value.
  public var valuesRead = 0
  /// Writes that a crash lost or tore.
  public var writesDamaged = 0
  /// Those of them that it tore, so that a file had a part of their data or something else.
  public var writesTorn: Int {
    get { tornWrites ?? 0 }
    set { tornWrites = newValue == 0 ? nil : newValue }
  }
  /// Times that a node dropped entries from the end of its log.
  public var truncations = 0
  public var snapshotsTaken = 0
  public var snapshotsInstalled = 0
  /// Configurations that some node came to act by, each index once; the first does not count.
  public var configurationChanges = 0
  public var readsServed = 0
  /// Reads served while links were cut, clogged or filtered.
  public var readsInPartition = 0
  /// Reads among them that were served by a node that believed to hold a lease.
  public var leaseReadsInPartition = 0
  /// The number of times that each point of the subject's code was reached, by its number up to
  /// 255.
  public var marks: [Int] = []
  var lastConfiguration: UInt64 = 0
  // These are optional, because the files of earlier releases lack them.
  private var tornWrites: Int?
  private var points: [String]?
  private var faultKindsInPartition: UInt64?

  public init() {}

  /// Whether a fault of this kind took effect.
  public func met(_ kind: FaultKind) -> Bool { faultKinds & Self.bit(of: kind) != 0 }

  /// Whether a fault of this kind overlapped with a partition.
  public func metPartition(_ kind: FaultKind) -> Bool {
    (faultKindsInPartition ?? 0) & Self.bit(of: kind) != 0
  }

  /// The names that nodes have passed to `io.reached`, in ascending order.
  public var reachedPoints: [String] { points ?? [] }

  mutating func meetPartition(_ kind: FaultKind) {
    faultKindsInPartition = (faultKindsInPartition ?? 0) | Self.bit(of: kind)
  }

  mutating func reach(_ point: String) {
    // A subject that puts numbers into its names must not fill the memory.
    guard !reachedPoints.contains(point), reachedPoints.count < 1_000 else { return }
    points = (reachedPoints + [point]).sorted()
  }

  private static func bit(of kind: FaultKind) -> UInt64 {
    FaultKind.allCases.firstIndex(of: kind).map { 1 << UInt64($0) } ?? 0
  }

  /// A fault begins.
  mutating func begin(_ kind: FaultKind) {
    faultsBegun += 1
    faultKinds |= Self.bit(of: kind)
  }

  /// A client calls.
  @usableFromInline mutating func call(_ command: ClientCommand) {
    operationsCalled += 1
    if command.written != nil { writesCalled += 1 }
  }

  /// A call was answered.
  @usableFromInline mutating func answer(_ reply: ClientReply, to command: ClientCommand) {
    operationsAnswered += 1
    switch reply {
    case .unsupported: operationsUnsupported += 1
    case .done, .swapped(true): if command.written != nil { writesDone += 1 }
    case .value(.some): valuesRead += 1
    case .custom: operationsCustom += 1
    default: break
    }
  }

  /// Adds what another run did.
  public mutating func add(_ other: RunCounts) {
    messagesSent += other.messagesSent
    messagesDelivered += other.messagesDelivered
    messagesLost += other.messagesLost
    messagesDuplicated += other.messagesDuplicated
    crashes += other.crashes
    crashesAtSteps += other.crashesAtSteps
    writesFailed += other.writesFailed
    syncsFailed += other.syncsFailed
    readsFailed += other.readsFailed
    faultsBegun += other.faultsBegun
    faultKinds |= other.faultKinds
    notes += other.notes
    probedRuns += other.probedRuns
    noteKinds |= other.noteKinds
    leaderChanges += other.leaderChanges
    operationsCalled += other.operationsCalled
    operationsAnswered += other.operationsAnswered
    writesCalled += other.writesCalled
    writesDone += other.writesDone
    operationsUnsupported += other.operationsUnsupported
    operationsCustom += other.operationsCustom
    valuesRead += other.valuesRead
    writesDamaged += other.writesDamaged
    writesTorn += other.writesTorn
    truncations += other.truncations
    snapshotsTaken += other.snapshotsTaken
    snapshotsInstalled += other.snapshotsInstalled
    configurationChanges += other.configurationChanges
    readsServed += other.readsServed
    readsInPartition += other.readsInPartition
    leaseReadsInPartition += other.leaseReadsInPartition
    for (number, count) in other.marks.enumerated() where count > 0 {
      mark(number, times: count)
    }
    for point in other.reachedPoints { reach(point) }
    if let kinds = other.faultKindsInPartition {
      faultKindsInPartition = (faultKindsInPartition ?? 0) | kinds
    }
    lastConfiguration = 0
  }

  /// Counts what a node noted; `probe` is what it showed before.
  mutating func count(
    _ note: NodeObservation, probe: ConsensusProbe?, isPartitioned: Bool
  ) {
    switch note {
    case .truncated: truncations += 1
    case .snapshotTaken: snapshotsTaken += 1
    case .snapshotInstalled: snapshotsInstalled += 1
    case .appliedConfiguration(let index, _) where index > lastConfiguration:
      if lastConfiguration > 0 || index > 1 { configurationChanges += 1 }
      lastConfiguration = index
    case .readServed:
      readsServed += 1
      guard isPartitioned else { return }
      readsInPartition += 1
      if probe?.leaseEnd != nil { leaseReadsInPartition += 1 }
    case .mark(let number): mark(number, times: 1)
    default: break
    }
  }

  private mutating func mark(_ number: Int, times: Int) {
    guard 0..<256 ~= number else { return }
    while marks.count <= number { marks.append(0) }
    marks[number] += times
  }
}
