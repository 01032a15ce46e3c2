import FedsimSimKernel

/// The settings of a GitOps controller. The defaults are those of Argo CD 3.5 and Flux 2.9.
public struct GitOpsSettings: Equatable, Sendable {
  public enum Tool: String, CaseIterable, Hashable, Sendable {
    /// One controller in a management cluster writes to all clusters.
    case argocd
    /// Each cluster has a controller of its own.
    case flux
  }

  public var tool: Tool = .argocd
  /// The time between two polls of Git; nil for the tool's default.
  public var interval: SimDuration?
  public var hasWebhook: Bool = false
  /// Whether Argo CD reverts manual edits.
  public var selfHeals: Bool = false
  /// Whether each cluster has an Argo CD of its own.
  public var isPerCluster: Bool = false
  /// The number of clusters in each stage of a rollout; nil for all at once. A central Argo CD
  /// stages it with a progressive sync, and otherwise a pipeline promotes each commit.
  public var wave: Int?
  /// The time after which the pipeline skips a cluster that cannot deploy; nil if it never does.
  public var skipAfter: SimDuration?
  /// The longest wait of a Flux worker for a Deployment to become healthy; nil if it does not wait.
  public var healthTimeout: SimDuration?
  /// The number of syncs that run at once. This default is that of
  /// cmd/argocd-application-controller.
  public var workers: Int = 10
  /// The interval of Flux's Kustomization, as `flux bootstrap` sets it (pkg/manifestgen/sync).
  public var applyInterval: SimDuration = .seconds(600)

  /// The default of `workers` for Flux (kustomize-controller, main.go).
  public static let fluxWorkers: Int = 4

  public init() {}

  /// Whether one controller writes to all clusters.
  public var isCentral: Bool { tool == .argocd && !isPerCluster }

  /// The shortest and the longest time between two polls. Argo CD adds up to 60 s to its interval,
  /// and Flux varies an interval by 5% (fluxcd/pkg, runtime/jitter).
  public var pollPauses: ClosedRange<SimDuration> {
    if tool == .flux { return Self.jittered(interval ?? .seconds(60)) }
    let least = interval ?? .seconds(120)
    return least...least + .seconds(60)
  }

  static func jittered(_ interval: SimDuration) -> ClosedRange<SimDuration> {
    interval - interval / 20...interval + interval / 20
  }

  /// The timers of the controller's election (fluxcd/pkg, runtime/leaderelection). Argo CD has no
  /// election, and is assumed to keep running without its API for as long as a manager does.
  public var election: KubernetesSettings.Election {
    tool == .flux ? .init(lease: 35, deadline: 30, retry: 5) : .init()
  }
}
