import FedsimResults
import FedsimScenarioFormat

/// A setting of a real federation system, and the scenario key that stands for it.
package struct RealSetting: Sendable {
  package let key: Setting
  /// The value of the key that the setting gives; nil if it takes any.
  package let value: String?
  /// What to set in the real system; nil if the system leaves that to the operator.
  package let name: String?

  fileprivate init(_ key: Setting, is value: String? = nil, _ name: String? = nil) {
    (self.key, self.value, self.name) = (key, value, name)
  }
}

// The values that an operator of each real system can choose. Advice tries these.
extension FederationPreset {
  /// Of two entries for one value, the first applies. The result is nil without a real system.
  package var realSettings: [RealSetting]? {
    switch self {
    case .karmadaPush: Self.karmada + Self.karmadaPushing + [Self.karmadaFailover]
    case .karmadaPull: Self.karmada + Self.karmadaAgents + [Self.karmadaFailover]
    case .karmada111, .karmada111Operator:
      Self.karmada + Self.karmadaAgents + [Self.oldKarmadaFailover]
    case .ocm: Self.ocmSettings + Self.separateMesh
    case .clusternet: Self.clusternetSettings
    case .kubefed: Self.kubefedSettings + Self.separateMesh
    case .federationV1: [RealSetting(.hubWrites, "\(Upstream.kubeQPS) of its controller manager")]
    case .argocd: Self.argoCDSettings + Self.separateMesh
    case .fleet: Self.fleetSettings + Self.separateMesh
    case .lighthouse:
      [Self.keepalive, RealSetting(.nameTTL, "\(Upstream.pluginTTL) of the plugin lighthouse")]
    case .clustermesh: Self.ciliumSettings
    case .linkerd: [Self.keepalive, Self.clusterDNS]
    case .istio: Self.istioSettings
    case .consulPeering, .consulWAN: [RealSetting(.nameTTL, "Consul's \(Upstream.serviceTTL)")]
    case .nomad, .serf: []
    case .makeMirror: Self.mirrorSettings
    case .fedsim: nil
    }
  }

  private static let keepalive = RealSetting(
    .streamDeadAfter, "client-go's \(Upstream.readIdleTimeout) plus \(Upstream.pingTimeout)")
  private static let clusterDNS = RealSetting(
    .nameTTL, "\(Upstream.pluginTTL) in the Corefile of CoreDNS")

  /// A hub that discovers no services leaves these to a mesh of the operator's choice.
  private static let separateMesh: [RealSetting] = [
    RealSetting(.endpointChoice), RealSetting(.staleEndpoints), RealSetting(.nameTTL),
  ]

  private static let manager: String = "karmada-controller-manager"
  private static let karmada: [RealSetting] = [
    keepalive, clusterDNS,
    RealSetting(
      .hubWave,
      "PropagationPolicy \(Upstream.suspension), from which you remove one cluster at a time"),
    RealSetting(.evictAfter, is: "never", "\(manager) \(Upstream.featureGates)=Failover=false"),
  ]
  private static let karmadaFailover = RealSetting(.evictAfter, Upstream.karmadaFailover())
  private static let oldKarmadaFailover = RealSetting(
    .evictAfter,
    "\(Upstream.tolerationSeconds) in PropagationPolicy \(Upstream.clusterTolerations)")
  private static let karmadaPushing: [RealSetting] = [
    RealSetting(.hubWorkers, "\(manager) \(Upstream.workSyncs)"),
    RealSetting(.hubCalls, "\(manager) \(Upstream.clusterQPS)"),
    RealSetting(.hubWrites, "\(manager) \(Upstream.kubeQPS)"),
    RealSetting(.retryBackoff, "\(manager) \(Upstream.maxRetryDelay)"),
  ]
  private static let karmadaAgents: [RealSetting] = [
    RealSetting(.hubWorkers, "\(Upstream.workSyncs) of \(manager) and karmada-agent"),
    RealSetting(.hubCalls, "karmada-agent \(Upstream.kubeQPS)"),
    RealSetting(
      .hubWrites, "\(manager) \(Upstream.kubeQPS) and karmada-agent \(Upstream.clusterQPS)"),
    RealSetting(.agentWrites, "karmada-agent \(Upstream.clusterQPS)"),
    RealSetting(.retryBackoff, "\(Upstream.maxRetryDelay) of \(manager) and karmada-agent"),
    RealSetting(.electAtHub, "karmada-agent \(Upstream.leaderElection)"),
  ]

  private static let ocmSettings: [RealSetting] = [
    keepalive,
    RealSetting(.hubCalls, "Klusterlet \(Upstream.klusterletHubQPS)"),
    RealSetting(
      .hubWrites,
      "\(Upstream.kubeQPS) of the hub's controllers, and Klusterlet \(Upstream.klusterletQPS)"),
    RealSetting(.agentWrites, "Klusterlet \(Upstream.klusterletQPS)"),
    RealSetting(.reportEvery, "the work agent's \(Upstream.statusSyncInterval)"),
    RealSetting(
      .evictAfter, is: "never",
      "Placement \(Upstream.placementTolerations) without \(Upstream.tolerationSeconds)"),
    RealSetting(
      .evictAfter, "\(Upstream.tolerationSeconds) in Placement \(Upstream.placementTolerations)"),
    RealSetting(.hubWave, "ManifestWorkReplicaSet \(Upstream.maxConcurrency)"),
    RealSetting(.soak, "ManifestWorkReplicaSet \(Upstream.minSuccessTime)"),
  ]

  private static let clusternetSettings: [RealSetting] = [
    keepalive, clusterDNS,
    RealSetting(.hubWorkers, "clusternet-controller-manager \(Upstream.threadiness)"),
    RealSetting(
      .hubWrites, "\(Upstream.kubeQPS) of clusternet-controller-manager and clusternet-agent"),
    RealSetting(.agentWrites, "clusternet-agent \(Upstream.kubeQPS)"),
  ]

  private static let kubefedSettings: [RealSetting] = [
    keepalive, RealSetting(.hubWorkers, "KubeFedConfig \(Upstream.kubefedWorkers)"),
    RealSetting(.hubWrites, "\(Upstream.kubefedQPS) of its controller manager"),
    RealSetting(.evictAfter, "KubeFedConfig \(Upstream.unavailableDelay)"),
  ]

  private static let argoCDSettings: [RealSetting] = [
    keepalive,
    RealSetting(.hubWorkers, "argocd-application-controller \(Upstream.operationProcessors)"),
    RealSetting(.hubCalls, "\(Upstream.argoQPS) of argocd-application-controller"),
    RealSetting(.hubWrites, "\(Upstream.argoQPS) of argocd-application-controller"),
    RealSetting(.retryBackoff, "Application \(Upstream.syncBackoff)"),
    RealSetting(.hubWave, Upstream.rollingSync),
  ]

  private static let fleetSettings: [RealSetting] = [
    keepalive, RealSetting(.hubWorkers, "the chart's \(Upstream.fleetWorkers)"),
    RealSetting(.hubWave, "\(Upstream.fleetRollout) in fleet.yaml"),
  ]

  /// A service's affinity cannot prefer the nearest of several remote clusters.
  private static let ciliumSettings: [RealSetting] = [
    RealSetting(
      .endpointChoice, is: "localFirst", "the annotation \(Upstream.serviceAffinity): local"),
    RealSetting(.endpointChoice, is: "all", "the annotation \(Upstream.serviceAffinity): none"),
    RealSetting(.exports, "clustermesh-apiserver \(Upstream.storeQPS)"),
    RealSetting(.hubWrites, "kvstoremesh \(Upstream.storeQPS)"),
    RealSetting(
      .streamDeadAfter,
      "kvstoremesh \(Upstream.storeKeepalive) plus \(Upstream.storeKeepaliveTimeout)"),
    clusterDNS,
  ]

  /// Istio prefers near endpoints only with outlier detection.
  private static let istioSettings: [RealSetting] = [
    RealSetting(
      .endpointChoice, is: "locality",
      "a DestinationRule with \(Upstream.outlierDetection), and \(Upstream.localityFailover) to "
        + "the nearest region"),
    RealSetting(
      .endpointChoice, is: "localFirst",
      "a DestinationRule with \(Upstream.outlierDetection), and \(Upstream.localityPriority): "
        + "[topology.istio.io/cluster]"),
    RealSetting(
      .endpointChoice, is: "all", "a DestinationRule with \(Upstream.localityEnabled): false"),
    RealSetting(.endpointChoice, is: "ambassador", Upstream.istioFailover),
    keepalive, clusterDNS,
  ]

  private static let mirrorSettings: [RealSetting] = [
    RealSetting(.batchLimit, "\(Upstream.maxTransactionSize) of etcd and make-mirror"),
    RealSetting(
      .streamDeadAfter, "etcdctl \(Upstream.keepaliveTime) plus \(Upstream.keepaliveTimeout)"),
    RealSetting(.mirrorBeside), RealSetting(.restartAfter),
  ]
}
