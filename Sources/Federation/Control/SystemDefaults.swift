import FedsimControllers
import FedsimSimKernel

// The rate limits and retry policies of the systems that presets model.
extension RateLimit {
  /// Karmada, hub and members: 40/s, burst 60.
  public static let karmada = RateLimit(perSecond: 40)
  /// KubeFed, each member: 20/s, burst 30 (pkg/controller/util/cluster_util.go); its own API
  /// server: 100/s, burst 200 (--rest-config-qps, -burst).
  public static let kubefed = RateLimit(perSecond: 20)
  public static let kubefedHost = RateLimit(perSecond: 100, burst: 200)
  /// client-go without settings (rest/config.go).
  public static let clientDefault = RateLimit(perSecond: 5, burst: 10)
  /// Clusternet, in the hub and in a member (pkg/utils/options.go).
  public static let clusternet = RateLimit(perSecond: 50, burst: 100)
  /// Open Cluster Management, agent to hub: 50/s, burst 100.
  public static let ocm = RateLimit(perSecond: 50, burst: 100)
  /// Each of Argo CD's clients (ARGOCD_K8S_CLIENT_QPS in cluster_constants.go).
  public static let argoCD = RateLimit(perSecond: 50, burst: 100)
}

extension RetryPolicy {
  /// client-go's default limiter: 5 ms doubling to 1,000 s, not reset on reconnection, and an
  /// overall limit of 10 keys per second with a burst of 100 (Karmada:
  /// pkg/sharedcli/ratelimiterflag).
  public static let karmada: RetryPolicy = {
    var rule = RetryPolicy(base: .milliseconds(5), longest: .seconds(1_000))
    rule.overall = RateLimit(perSecond: 10, burst: 100)
    return rule
  }()
  /// KubeFed v0.10.0: 5 s doubling to 60 s (pkg/controller/util/worker.go). All objects are retried
  /// 20 s (core/v1beta1/defaults) plus 3 s (smallDelay of the sync controller) after a cluster
  /// recovers.
  public static let kubefed: RetryPolicy = {
    var rule = RetryPolicy(base: .seconds(5), longest: .seconds(60), resetsOnReconnect: true)
    rule.reconnectAfter = .seconds(23)
    return rule
  }()
  /// Submariner Lighthouse: 50 ms doubling to 30 s (admiral).
  public static let lighthouse = RetryPolicy(base: .milliseconds(50), longest: .seconds(30))
  /// Clusternet: a constant 5 s.
  public static let clusternet = RetryPolicy(base: .seconds(5), longest: .seconds(5))
  /// Nomad: a constant 30 s.
  public static let nomad = RetryPolicy(base: .seconds(30), longest: .seconds(30))
  /// Linkerd: client-go's backoff, and the key is dropped after three retries
  /// (--event-requeue-limit of the service mirror).
  public static let linkerd = RetryPolicy(
    base: .milliseconds(5), longest: .seconds(1_000), giveUpAfter: 3)
  /// Argo CD retries an automatic sync five times (autoSync in controller/appcontroller.go). The
  /// delay is 5 s times 2 to the power of the retry's number, which starts at 1 (NextRetryAt).
  public static let argoCD = RetryPolicy(
    base: .seconds(10), longest: .seconds(180), giveUpAfter: 5)
  /// Fleet keeps the default of controller-runtime 0.24, which has no overall limit.
  public static let fleet = RetryPolicy(base: .milliseconds(5), longest: .seconds(1_000))
  /// The default: 50 ms doubling to 30 s, and reset when the member cluster reconnects.
  public static let fedsim = RetryPolicy(
    base: .milliseconds(50), longest: .seconds(30), resetsOnReconnect: true)
}
