import FedsimResults
import FedsimSimKernel

/// What has happened to the writes of a database in a run.
struct DatabaseHistory: Sendable {
  private(set) var longestLoss: SimDuration = .zero
  private(set) var longestLag: SimDuration = .zero
  /// The numbers of lost writes and of promotions. Never iterated.
  private(set) var lostWrites: [WriteLoss: Int64] = [:]
  private(set) var promotions: [Promotion: Int64] = [:]
  private var writes: Int64 = 0
  private var totalWait: Int128 = 0

  /// The mean time for which a write has waited for replicas; nil without writes.
  var meanWait: SimDuration? {
    writes > 0 ? SimDuration(nanoseconds: Int64(totalWait / Int128(writes))) : nil
  }

  mutating func recordWrite(wait: SimDuration) {
    writes += 1
    totalWait += Int128(wait.nanoseconds)
  }

  mutating func recordPromotion(_ kind: Promotion, lag: SimDuration) {
    promotions[kind, default: 0] += 1
    longestLag = max(longestLag, lag)
  }

  mutating func record(_ lost: LostWrites) {
    longestLoss = max(longestLoss, lost.span)
    for cause in WriteLoss.allCases { lostWrites[cause, default: 0] += lost[cause] }
  }
}
