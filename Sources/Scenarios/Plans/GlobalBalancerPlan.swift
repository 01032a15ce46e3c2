import FedsimSimKernel

/// The timing of a load balancer's health check.
public struct HealthCheckPlan: Equatable, Sendable {
  public var interval: SimDuration
  public var timeout: SimDuration
  /// The number of consecutive failures after which a target counts as unhealthy.
  public var threshold: Int

  /// The checks of an AWS Network Load Balancer, and those under externalTrafficPolicy: Local
  /// (aws-load-balancer-controller 3.5.0, service/model_builder.go).
  public static let networkLoadBalancer: HealthCheckPlan = HealthCheckPlan(10, 10, threshold: 3)
  public static let localTraffic: HealthCheckPlan = HealthCheckPlan(10, 6, threshold: 2)

  /// Creates a check from its interval and timeout in seconds.
  init(_ interval: Int64, _ timeout: Int64, threshold: Int) {
    (self.interval, self.timeout) = (.seconds(interval), .seconds(timeout))
    self.threshold = threshold
  }
}

/// A global load balancer, which probes every site and sends users to the nearest healthy one.
public struct GlobalBalancerPlan: Equatable, Sendable {
  /// The products whose defaults are known.
  public enum Preset: String, CaseIterable, Hashable, Sendable {
    /// These two stand for `route53` and `google`.
    case dns, anycast
    case route53, trafficManager, google, k8gb

    /// The origin of the preset's defaults.
    package var source: String {
      switch self {
      case .dns, .route53: "Route 53 Developer Guide, April 2023"
      case .trafficManager: "Azure's documentation of endpoint monitoring, June 2023"
      case .anycast, .google: "`gcloud compute health-checks create http`"
      case .k8gb: "k8gb 0.20.0, `resolver/config.go`; the timeout is assumed"
      }
    }
  }

  public let preset: Preset
  public var check: HealthCheckPlan
  /// The time for which clients keep an answer; zero for a proxy, whose verdict applies at once.
  public var timeToLive: SimDuration
  /// Whether a probe fails if the application answers with an error, or lacks a dependency.
  public var seesErrors: Bool = false

  public init(_ preset: Preset) {
    switch preset {
    case .dns, .route53:
      (self.preset, check, timeToLive) = (.route53, .init(30, 4, threshold: 3), .seconds(60))
    case .trafficManager:
      (self.preset, check, timeToLive) = (preset, .init(30, 10, threshold: 4), .seconds(30))
    case .anycast, .google:
      (self.preset, check, timeToLive) = (.google, .init(5, 5, threshold: 2), .zero)
    case .k8gb:
      (self.preset, check, timeToLive) = (preset, .init(30, 2, threshold: 1), .seconds(30))
    }
  }

  /// Whether it forwards calls itself, so that clients have no address to keep.
  public var isProxy: Bool { preset == .google }
  /// The number of consecutive answered probes after which a failed site gets calls again.
  public var recoveryThreshold: Int {
    preset == .route53 || preset == .google ? check.threshold : 1
  }
  /// Whether the interval counts from the end of a probe, and not from its start.
  public var pausesBetweenProbes: Bool { preset == .route53 }
  /// Whether a site is healthy while its Service lists a pod, even one that is dead.
  public var trustsEndpoints: Bool { preset == .k8gb }
}
