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
  /// The number of clusters in each step of Argo CD's progressive sync; nil for all at once.
  public var wave: Int?
  /// The number of syncs that Argo CD runs at once (cmd/argocd-application-controller).
  public var workers: Int = 10
  /// The interval of Flux's Kustomization, as `flux bootstrap` sets it (pkg/manifestgen/sync).
  public var applyInterval: SimDuration = .seconds(600)

  public init() {}

  /// The shortest and the longest time between two polls. Argo CD adds up to 60 s to its 120 s, and
  /// Flux varies an interval by 5% (fluxcd/pkg, runtime/jitter).
  public var pollPauses: ClosedRange<SimDuration> {
    guard tool == .flux else { return interval.map { $0...$0 } ?? .seconds(120) ... .seconds(180) }
    return Self.jittered(interval ?? .seconds(60))
  }

  static func jittered(_ interval: SimDuration) -> ClosedRange<SimDuration> {
    interval - interval / 20...interval + interval / 20
  }

  /// The timers of the controller's election (fluxcd/pkg, runtime/leaderelection). Argo CD has no
  /// election, and is assumed to be replaced as quickly as a controller manager.
  public var election: KubernetesSettings.Election {
    tool == .flux ? .init(lease: 35, deadline: 30, retry: 5) : .init()
  }
}
