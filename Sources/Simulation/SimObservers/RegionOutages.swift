import FedsimPlans
import FedsimResults
import FedsimSimClients
import FedsimSimEngine
import FedsimSimKernel

/// The outages of one region's clients at one cluster.
struct RegionOutages: Sendable {
  /// The meters of `Metric.unserved` for reads, writes and all operations, followed by one for each
  /// of `RequestClass.allCases`.
  var meters: [OutageMeter]

  static let firstMeterOfKinds: Int = 3
  /// For each pooled meter, the indices of the meters of the kinds that it counts.
  private static let kindsOfPools: [[Int]] = [[4, 5, 6], [3], [3, 4, 5, 6, 7]]

  var reads: OutageMeter { meters[0] }
  var writes: OutageMeter { meters[1] }
  var all: OutageMeter { meters[2] }

  /// The meters of reads and of writes. Without any writes, keepalives take their place.
  var directions: [OutageMeter] { [reads, writes.newest == nil ? all : writes] }

  /// The meters of the kinds of request that were sent.
  var kinds: [(kind: RequestClass, meter: OutageMeter)] {
    zip(RequestClass.allCases, meters[Self.firstMeterOfKinds...]).filter { $1.newest != nil }.map {
      ($0, $1)
    }
  }

  init(from start: SimTime) {
    meters = Array(repeating: OutageMeter(from: start), count: 3)
    meters += RequestClass.allCases.map { _ in OutageMeter(from: start, isOfOneKind: true) }
  }

  /// Returns the index of the meter for the class of `kind`; nil for calls, which have their own.
  static func meterIndex(of kind: LoadPlan.Operation) -> Int? {
    switch kind {
    case .put, .delete, .compareAndSwap, .txn, .deleteRange, .update: 3
    case .linearizableGet, .linearizableRange, .watch: 4
    case .serializableGet, .serializableRange: 5
    case .resolve: 6
    case .lease: 7
    case .call: nil
    }
  }

  /// Returns the longest ordinary wait for a request of `kind`, which may be slower than most.
  func ordinaryWait(for kind: LoadPlan.Operation) -> SimDuration {
    max(all.ordinaryWait, Self.meterIndex(of: kind).map { meters[$0].ordinaryWait } ?? .zero)
  }

  /// Applies `change` to the meters of `Metric.unserved` that count requests of `kind`.
  @inline(__always) mutating func updatePooled(
    _ kind: LoadPlan.Operation, _ change: (inout OutageMeter) -> Void
  ) {
    switch kind {
    case .lease: break
    default: change(&meters[kind.isRead ? 0 : 1])
    }
    change(&meters[2])
  }

  @inline(__always) mutating func update(meter index: Int, _ change: (inout OutageMeter) -> Void) {
    change(&meters[index])
  }

  /// Ends the gaps in which the clients of `load` wait, because those clients are lost.
  mutating func endGaps(of load: LoadIndex, at time: SimTime) {
    for i in meters.indices where meters[i].newest?.load == load { meters[i].endGap(at: time) }
  }

  /// Keeps each pooled meter from counting its current gap until one of the kinds that it waits for
  /// is overdue. Its own typical latency can be that of a much faster kind.
  mutating func allowForSlowKinds(at now: SimTime, isOver: Bool = false) {
    for (pool, kinds) in Self.kindsOfPools.enumerated() {
      // A gap that began with a call is not covered by the meter of any kind.
      guard let start = meters[pool].gapStart,
        kinds.contains(where: { meters[$0].gapStart ?? .distantFuture <= start })
      else { continue }
      let times = kinds.compactMap { meters[$0].timeOfOutage(now: now, isOver: isOver) }
      meters[pool].earliestOutage = times.min() ?? .zero
    }
  }

  mutating func finish(at end: SimTime) {
    allowForSlowKinds(at: end, isOver: true)
    for i in meters.indices { meters[i].finish(at: end) }
  }
}
