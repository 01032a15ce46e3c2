import SimKernel

/// The rate at which one cluster may call another (client-go's QPS and burst).
public struct CallLimit: Hashable, Sendable {
  /// Thousandths of a call an hour, as scenarios count rates.
  public var rate: Int64
  /// Calls at once, after a pause; at least 1.
  public var burst: Int

  public init(perSecond: Int, burst: Int) {
    rate = Int64(perSecond) * Self.oneASecond
    self.burst = burst
  }

  /// One and a half times as many at once, as Karmada and KubeFed have it.
  public init(rate: Int64) {
    self.rate = rate
    burst = max(1, Int(rate * 3 / 2 / Self.oneASecond))
  }

  public init(perSecond: Int) { self.init(rate: Int64(perSecond) * Self.oneASecond) }

  private static let oneASecond: Int64 = 3_600_000

  /// The time for one call, rounded up to whole nanoseconds.
  public var interval: SimDuration {
    SimDuration(nanoseconds: (Self.oneASecond * 1_000_000_000 + rate - 1) / rate)
  }

  /// Calls a second: "40", "1.9".
  public var perSecondText: String {
    rate % Self.oneASecond == 0
      ? "\(rate / Self.oneASecond)" : "\(Double(rate) / Double(Self.oneASecond))"
  }

  /// Karmada, hub and members: 40/s, burst 60.
  public static let karmada = CallLimit(perSecond: 40)
  /// KubeFed, each member: 20/s, burst 30 (pkg/controller/util/cluster_util.go); its own API
  /// server: 100/s, burst 200 (--rest-config-qps, -burst).
  public static let kubefed = CallLimit(perSecond: 20)
  public static let kubefedHost = CallLimit(perSecond: 100, burst: 200)
  /// Open Cluster Management, agent to hub: 50/s, burst 100.
  public static let ocm = CallLimit(perSecond: 50, burst: 100)
}
