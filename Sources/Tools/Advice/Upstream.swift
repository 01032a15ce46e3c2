/// A flag or field of a real system that fedsim tells people to set. Its raw value is the name that
/// is printed. The steps of a plan take every such name from here, and advice those that no
/// scenario key declares.
package enum Upstream: String, CaseIterable, CustomStringConvertible, Sendable {
  case trafficDistribution = "spec.trafficDistribution"
  case externalTrafficPolicy = "spec.externalTrafficPolicy"
  case replicas = "spec.replicas"
  case minReplicas = "spec.minReplicas"
  case maxReplicas = "spec.maxReplicas"
  case nodeSelector
  case tolerationSeconds
  case regionLabel = "topology.kubernetes.io/region"
  case zoneLabel = "topology.kubernetes.io/zone"

  case heartbeat = "--heartbeat-interval"
  case electionTimeout = "--election-timeout"

  case progressiveSyncs = "--enable-progressive-syncs"
  case syncStrategy = "spec.strategy.type"

  case featureGates = "--feature-gates"
  case taintEviction = "--enable-no-execute-taint-eviction"
  case noExecutePolicy = "--allow-no-execute-taint-policy"
  case etcdReplicas = "--etcd-replicas"
  case etcdStorage = "--etcd-storage-mode"
  case storageClass = "--storage-classes-name"
  case serverReplicas = "--karmada-apiserver-replicas"
  case managerReplicas = "--karmada-controller-manager-replicas"
  case schedulerReplicas = "--karmada-scheduler-replicas"
  case webhookReplicas = "--karmada-webhook-replicas"
  case aggregatorReplicas = "--karmada-aggregated-apiserver-replicas"
  case kubeManagerReplicas = "--karmada-kube-controller-manager-replicas"
  case taintConditions = "spec.addOnConditions"
  case taintRemoval = "spec.removeOnConditions"
  case replicaScheduling = "spec.placement.replicaScheduling"
  case schedulingType = "replicaSchedulingType"
  case divisionPreference = "replicaDivisionPreference"
  case staticWeights = "weightPreference.staticWeightList"
  case clusterTolerations = "spec.placement.clusterTolerations"
  case suspension = "spec.suspension.dispatchingOnClusters"

  case ejectionLimit = "outlierDetection.maxEjectionPercent"
  case connectTimeout
  case localityFailover = "localityLbSetting.failover"
  case attempts, retryOn, retryRemoteLocalities, perTryTimeout

  case syncConstraint = "syncReplicaElectionConstraint"
  case antiAffinityLabels = "nodeLabelsAntiAffinity"
  case minSyncReplicas, maxSyncReplicas
  case standbyNames = "standbyNamesPre"
  case localStandbyLimit = "maxStandbyNamesFromCluster"
  case noSync = "nosync"

  case requestInterval = "RequestInterval"
  case failureThreshold = "FailureThreshold"

  package var description: String { rawValue }

  /// The release that has the setting, and the place in its source that defines it.
  package var source: (release: String, path: String) {
    switch self {
    case .trafficDistribution, .externalTrafficPolicy, .nodeSelector, .tolerationSeconds:
      ("Kubernetes 1.35", "staging/src/k8s.io/api/core/v1/types.go")
    case .replicas: ("Kubernetes 1.35", "staging/src/k8s.io/api/apps/v1/types.go")
    case .minReplicas, .maxReplicas:
      ("Kubernetes 1.35", "staging/src/k8s.io/api/autoscaling/v2/types.go")
    case .regionLabel, .zoneLabel:
      ("Kubernetes 1.35", "staging/src/k8s.io/api/core/v1")
    case .heartbeat, .electionTimeout:
      ("etcd 3.6", "server/embed/config.go")
    case .progressiveSyncs: ("Argo CD 3.5", "cmd/argocd-applicationset-controller/commands")
    case .syncStrategy: ("Argo CD 3.5", "pkg/apis/application/v1alpha1")
    case .featureGates: ("Karmada 1.18", "pkg/features/features.go")
    case .taintEviction:
      ("Karmada 1.18", "cmd/controller-manager/app/options")
    case .noExecutePolicy: ("Karmada 1.18", "cmd/webhook/app/options")
    case .etcdReplicas, .etcdStorage, .storageClass, .serverReplicas, .managerReplicas,
      .schedulerReplicas, .webhookReplicas, .aggregatorReplicas, .kubeManagerReplicas:
      ("Karmada 1.18", "pkg/karmadactl/cmdinit")
    case .taintConditions, .taintRemoval, .replicaScheduling, .schedulingType, .divisionPreference,
      .staticWeights, .clusterTolerations, .suspension:
      ("Karmada 1.18", "pkg/apis/policy/v1alpha1")
    case .ejectionLimit, .connectTimeout, .localityFailover:
      ("Istio 1.24", "istio/api networking/v1alpha3/destination_rule.proto")
    case .attempts, .retryOn, .retryRemoteLocalities, .perTryTimeout:
      ("Istio 1.24", "istio/api networking/v1alpha3/virtual_service.proto")
    case .syncConstraint, .antiAffinityLabels, .minSyncReplicas, .maxSyncReplicas, .standbyNames,
      .localStandbyLimit:
      ("CloudNativePG 1.24", "api/v1/cluster_types.go")
    case .noSync: ("Patroni 4.0", "patroni/tags.py")
    case .requestInterval, .failureThreshold: ("Route 53 API 2013-04-01", "HealthCheckConfig")
    }
  }

  /// What Istio needs to behave as `endpointChoice: ambassador` does. Its retries change the
  /// locality after every second try, and the caller's zone and region are two localities.
  package static var istioFailover: String {
    "a DestinationRule with \(ejectionLimit): 100, \(connectTimeout): 1s and "
      + "\(localityFailover) to the nearest region, and a VirtualService whose retries have "
      + "\(attempts): 4, \(retryRemoteLocalities): true, \(retryOn): connect-failure,reset,503 "
      + "and a \(perTryTimeout) of 1s plus the server's time. Istio tries each locality twice, so "
      + "callers need a timeout above 4s, which is longer than is simulated here"
  }

  /// What Karmada needs before it moves pods away from a cluster that is lost for `seconds`.
  package static func karmadaFailover(after seconds: Int) -> String {
    "a ClusterTaintPolicy that adds a NoExecute taint while Ready is False or Unknown "
      + "(\(taintConditions) and \(taintRemoval)), a toleration of that taint with "
      + "\(tolerationSeconds): \(seconds) in each PropagationPolicy (\(clusterTolerations)), "
      + "\(noExecutePolicy) on karmada-webhook, and \(taintEviction) with "
      + "\(featureGates)=Failover=true on karmada-controller-manager"
  }
}
