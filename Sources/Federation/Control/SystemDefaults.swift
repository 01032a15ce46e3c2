import Controllers
import SimKernel

// The rate limits and retry policies of the systems that presets model.
extension RateLimit {
  /// Karmada, hub and members: 40/s, burst 60.
  public static let karmada = RateLimit(perSecond: 40)
  /// KubeFed, each member: 20/s, burst 30 (pkg/controller/util/cluster_util.go); its own API
  /// server: 100/s, burst 200 (--rest-config-qps, -burst).
  public static let kubefed = RateLimit(perSecond: 20)
  public static let kubefedHost = RateLimit(perSecond: 100, burst: 200)
  /// Open Cluster Management, agent to hub: 50/s, burst 100.
  public static let ocm = RateLimit(perSecond: 50, burst: 100)
}

extension RetryPolicy {
  /// client-go's default limiter: 5 ms doubling to 1,000 s, never reset, and 10 keys a second with
  /// a burst of 100 in all (Karmada: pkg/sharedcli/ratelimiterflag).
  public static let karmada: RetryPolicy = {
    var rule = RetryPolicy(base: .milliseconds(5), longest: .seconds(1_000))
    rule.overall = RateLimit(perSecond: 10, burst: 100)
    return rule
  }()
  /// KubeFed v0.10.0: 5 s doubling to 60 s (pkg/controller/util/worker.go); all objects again 20 s
  /// after a member is back (core/v1beta1/defaults), and 3 s more (smallDelay of the sync
  /// controller).
  public static let kubefed: RetryPolicy = {
    var rule = RetryPolicy(base: .seconds(5), longest: .seconds(60), resetsOnReconnect: true)
    rule.reconnectAfter = .seconds(23)
    return rule
  }()
  /// 50 ms doubling to 30 s (admiral).
  public static let lighthouse = RetryPolicy(base: .milliseconds(50), longest: .seconds(30))
  /// Always 5 s.
  public static let clusternet = RetryPolicy(base: .seconds(5), longest: .seconds(5))
  /// Always 30 s.
  public static let nomad = RetryPolicy(base: .seconds(30), longest: .seconds(30))
  /// Tried again three times, then dropped (--event-requeue-limit of the service mirror); waits as
  /// client-go's.
  public static let linkerd = RetryPolicy(
    base: .milliseconds(5), longest: .seconds(1_000), giveUpAfter: 3)
  /// Ours: at most 30 s, forgotten when the member is back.
  public static let fedsim = RetryPolicy(
    base: .milliseconds(50), longest: .seconds(30), resetsOnReconnect: true)
}
