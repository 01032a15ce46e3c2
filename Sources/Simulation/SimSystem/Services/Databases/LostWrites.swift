import FedsimResults
import FedsimSimKernel

/// Acknowledged writes that a replica lacks, and that are lost if it is promoted.
struct LostWrites: Sendable {
  private(set) var count: Int64 = 0
  /// Their number for each cause. Never iterated.
  private var counts: [WriteLoss: Int64] = [:]
  private var oldest: SimTime = .distantFuture
  private var newest: SimTime = .zero
  /// The time at which the replica stopped receiving.
  let brokeAt: SimTime

  init(since brokeAt: SimTime) { self.brokeAt = brokeAt }

  subscript(cause: WriteLoss) -> Int64 { counts[cause] ?? 0 }

  /// The time from the oldest write to the newest, or to the break if that came later. A single
  /// write after the break counts from the break.
  var span: SimDuration {
    guard count > 0 else { return .zero }
    let end = max(newest, brokeAt)
    return end > oldest ? end - oldest : end - brokeAt
  }

  mutating func add(_ time: SimTime, because cause: WriteLoss) {
    count += 1
    counts[cause, default: 0] += 1
    oldest = min(oldest, time)
    newest = max(newest, time)
  }

  /// Forgets the writes of `lost`, which are the newest of these and now exist at no primary.
  mutating func remove(_ lost: LostWrites) {
    count = max(0, count - lost.count)
    counts = [.replicaDown: count]
    oldest = count > 0 ? oldest : .distantFuture
    newest = count > 0 ? min(newest, lost.oldest) : .zero
  }
}
