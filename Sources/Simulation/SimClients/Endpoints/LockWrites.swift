import FedsimControlPlane
import FedsimSimKernel

/// What has become of the API writes that one Patroni makes in its loops.
public struct LockWrites: Equatable, Sendable {
  /// The time at which etcd last committed one; nil if it has not.
  public private(set) var lastStored: SimTime?
  /// Whether the last loop has given up after `retryTimeout`.
  public private(set) var isFailing: Bool = false
  /// Whether etcd has committed a write since the loops began to fail. Such writes keep the lock
  /// from expiring, although its holder has stopped.
  public private(set) var areLate: Bool = false

  public init() {}

  mutating func record(_ progress: LockClient.Progress, at now: SimTime) {
    switch progress {
    case .stored: (lastStored, areLate) = (now, isFailing)
    case .acknowledged: (isFailing, areLate) = (false, false)
    case .abandoned: isFailing = true
    }
  }
}
