import FedsimControlPlane

/// The tool that applies the Deployments in a Git repository to the Kubernetes clusters.
public struct GitOpsPlan: Equatable, Sendable {
  public var settings: GitOpsSettings = GitOpsSettings()
  /// The region of the repository; nil for a hosted service that no loss of a region affects.
  public var repository: Int?
  /// The cluster in which Argo CD runs; nil for the default.
  public var cluster: Int?

  public init() {}
}

extension Plan {
  /// The Kubernetes cluster in which Argo CD runs: by default the first one without pods, or else
  /// the first one. It is nil if each cluster has a controller of its own.
  public var managementCluster: Int? {
    guard let gitOps, gitOps.settings.isCentral else { return nil }
    let empty = kubernetes.first { $0.podNodeCount(of: groups[$0.group]) == 0 }
    return gitOps.cluster ?? (empty ?? kubernetes.first)?.group
  }

  /// The region in which the network reaches the Git repository; nil without GitOps.
  public var repositoryRegion: Int? {
    guard let gitOps, let first = kubernetes.first else { return nil }
    return gitOps.repository ?? groups[first.group].members[0].region
  }
}
