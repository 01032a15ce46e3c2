/// A flag or field of a real system that fedsim tells people to set. Its raw value is the name that
/// is printed. Advice and the steps of a plan take every such name from here.
package enum Upstream: String, CaseIterable, CustomStringConvertible, Sendable {
  case unreachableToleration = "--default-unreachable-toleration-seconds"
  case etcdServers = "--etcd-servers"
  case evictionRate = "--node-eviction-rate"
  case nodeGrace = "--node-monitor-grace-period"
  case apiRate = "--kube-api-qps"
  case trafficDistribution = "spec.trafficDistribution"
  case replicas = "spec.replicas"
  case minReplicas = "spec.minReplicas"
  case maxReplicas = "spec.maxReplicas"
  case averageUtilization
  case nodeSelector
  case tolerationSeconds
  case whenUnsatisfiable
  case outOfService = "node.kubernetes.io/out-of-service"
  case regionLabel = "topology.kubernetes.io/region"
  case zoneLabel = "topology.kubernetes.io/zone"
  case readIdleTimeout = "HTTP2_READ_IDLE_TIMEOUT_SECONDS"
  case pingTimeout = "HTTP2_PING_TIMEOUT_SECONDS"

  case heartbeat = "--heartbeat-interval"
  case electionTimeout = "--election-timeout"
  case preVote = "--pre-vote"
  case quota = "--quota-backend-bytes"
  case dataDirectory = "--data-dir"
  case keepAliveTime = "DialKeepAliveTime"
  case keepAliveTimeout = "DialKeepAliveTimeout"

  case progressiveSyncs = "--enable-progressive-syncs"
  case syncStrategy = "spec.strategy.type"

  case featureGates = "--feature-gates"
  case taintEviction = "--enable-no-execute-taint-eviction"
  case workSyncs = "--concurrent-work-syncs"
  case clusterRate = "--cluster-api-qps"
  case maxDelay = "--rate-limiter-max-delay"
  case noExecutePolicy = "--allow-no-execute-taint-policy"
  case etcdReplicas = "--etcd-replicas"
  case etcdStorage = "--etcd-storage-mode"
  case storageClass = "--storage-classes-name"
  case serverReplicas = "--karmada-apiserver-replicas"
  case managerReplicas = "--karmada-controller-manager-replicas"
  case schedulerReplicas = "--karmada-scheduler-replicas"
  case webhookReplicas = "--karmada-webhook-replicas"
  case taintConditions = "spec.addOnConditions"
  case taintRemoval = "spec.removeOnConditions"
  case replicaScheduling = "spec.placement.replicaScheduling"
  case schedulingType = "replicaSchedulingType"
  case divisionPreference = "replicaDivisionPreference"
  case staticWeights = "weightPreference.staticWeightList"
  case clusterTolerations = "spec.placement.clusterTolerations"
  case suspension = "spec.suspension.dispatchingOnClusters"

  case failsafeMode = "failsafe_mode"

  case requestInterval = "RequestInterval"
  case failureThreshold = "FailureThreshold"

  package var description: String { rawValue }

  /// The release that has the setting, and the place in its source that defines it.
  package var source: (release: String, path: String) {
    switch self {
    case .unreachableToleration:
      ("Kubernetes 1.35", "plugin/pkg/admission/defaulttolerationseconds")
    case .etcdServers: ("Kubernetes 1.35", "staging/src/k8s.io/apiserver/pkg/server/options")
    case .evictionRate, .nodeGrace: ("Kubernetes 1.35", "cmd/kube-controller-manager/app/options")
    case .apiRate: ("Kubernetes 1.35", "staging/src/k8s.io/controller-manager/options")
    case .trafficDistribution, .nodeSelector, .tolerationSeconds, .whenUnsatisfiable:
      ("Kubernetes 1.35", "staging/src/k8s.io/api/core/v1/types.go")
    case .replicas: ("Kubernetes 1.35", "staging/src/k8s.io/api/apps/v1/types.go")
    case .minReplicas, .maxReplicas, .averageUtilization:
      ("Kubernetes 1.35", "staging/src/k8s.io/api/autoscaling/v2/types.go")
    case .outOfService, .regionLabel, .zoneLabel:
      ("Kubernetes 1.35", "staging/src/k8s.io/api/core/v1")
    case .readIdleTimeout, .pingTimeout:
      ("Kubernetes 1.35", "staging/src/k8s.io/apimachinery/pkg/util/net")
    case .heartbeat, .electionTimeout, .preVote, .quota, .dataDirectory:
      ("etcd 3.6", "server/embed/config.go")
    case .keepAliveTime, .keepAliveTimeout: ("etcd 3.6", "client/v3/config.go")
    case .progressiveSyncs: ("Argo CD 3.5", "cmd/argocd-applicationset-controller/commands")
    case .syncStrategy: ("Argo CD 3.5", "pkg/apis/application/v1alpha1")
    case .featureGates: ("Karmada 1.18", "pkg/features/features.go")
    case .taintEviction, .workSyncs, .clusterRate:
      ("Karmada 1.18", "cmd/controller-manager/app/options")
    case .maxDelay: ("Karmada 1.18", "pkg/sharedcli/ratelimiterflag")
    case .noExecutePolicy: ("Karmada 1.18", "cmd/webhook/app/options")
    case .etcdReplicas, .etcdStorage, .storageClass, .serverReplicas, .managerReplicas,
      .schedulerReplicas, .webhookReplicas:
      ("Karmada 1.18", "pkg/karmadactl/cmdinit")
    case .taintConditions, .taintRemoval, .replicaScheduling, .schedulingType, .divisionPreference,
      .staticWeights, .clusterTolerations, .suspension:
      ("Karmada 1.18", "pkg/apis/policy/v1alpha1")
    case .failsafeMode: ("Patroni 4.1", "docs/dynamic_configuration.rst")
    case .requestInterval, .failureThreshold: ("Route 53 API 2013-04-01", "HealthCheckConfig")
    }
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
