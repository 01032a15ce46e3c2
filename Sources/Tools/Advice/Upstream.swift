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
  case maxTransactionSize = "--max-txn-ops"
  case keepaliveTime = "--keepalive-time"
  case keepaliveTimeout = "--keepalive-timeout"

  case progressiveSyncs = "--enable-progressive-syncs"
  case syncStrategy = "spec.strategy.type"
  case operationProcessors = "--operation-processors"
  case argoQPS = "ARGOCD_K8S_CLIENT_QPS"
  case syncBackoff = "spec.syncPolicy.retry.backoff.maxDuration"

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
  case workSyncs = "--concurrent-work-syncs"
  case clusterQPS = "--cluster-api-qps"
  case kubeQPS = "--kube-api-qps"
  case maxRetryDelay = "--rate-limiter-max-delay"
  case leaderElection = "--leader-elect"

  case klusterletHubQPS = "spec.workConfiguration.hubKubeAPIQPS"
  case klusterletQPS = "spec.workConfiguration.kubeAPIQPS"
  case statusSyncInterval = "--status-sync-interval"
  case placementTolerations = "spec.tolerations"
  case maxConcurrency = "rolloutStrategy.progressive.maxConcurrency"
  case minSuccessTime = "rolloutStrategy.progressive.minSuccessTime"
  case threadiness = "--threadiness"
  case kubefedQPS = "--rest-config-qps"
  case kubefedWorkers = "spec.syncController.maxConcurrentReconciles"
  case unavailableDelay = "spec.controllerDuration.unavailableDelay"
  case fleetWorkers = "controller.reconciler.workers.bundle"
  case fleetRollout = "rolloutStrategy.maxUnavailable"

  case readIdleTimeout = "HTTP2_READ_IDLE_TIMEOUT_SECONDS"
  case pingTimeout = "HTTP2_PING_TIMEOUT_SECONDS"
  case serviceAffinity = "service.cilium.io/affinity"
  case storeQPS = "--kvstore-opt=etcd.qps"
  case storeKeepalive = "--kvstore-opt=etcd.keepaliveHeartbeat"
  case storeKeepaliveTimeout = "etcd.keepaliveTimeout"
  case pluginTTL = "ttl"
  case serviceTTL = "dns_config.service_ttl"

  case ejectionLimit = "outlierDetection.maxEjectionPercent"
  case connectTimeout
  case localityFailover = "localityLbSetting.failover"
  case localityPriority = "localityLbSetting.failoverPriority"
  case localityEnabled = "localityLbSetting.enabled"
  case outlierDetection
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
    case .heartbeat, .electionTimeout, .maxTransactionSize:
      ("etcd 3.6", "server/embed/config.go")
    case .keepaliveTime, .keepaliveTimeout: ("etcd 3.6", "etcdctl/ctlv3/ctl.go")
    case .operationProcessors: ("Argo CD 3.5", "cmd/argocd-application-controller/commands")
    case .progressiveSyncs: ("Argo CD 3.5", "cmd/argocd-applicationset-controller/commands")
    case .syncStrategy, .argoQPS, .syncBackoff: ("Argo CD 3.5", "pkg/apis/application/v1alpha1")
    case .featureGates: ("Karmada 1.18", "pkg/features/features.go")
    case .taintEviction, .workSyncs, .clusterQPS, .kubeQPS, .leaderElection:
      ("Karmada 1.18", "cmd/controller-manager/app/options")
    case .noExecutePolicy: ("Karmada 1.18", "cmd/webhook/app/options")
    case .etcdReplicas, .etcdStorage, .storageClass, .serverReplicas, .managerReplicas,
      .schedulerReplicas, .webhookReplicas, .aggregatorReplicas, .kubeManagerReplicas:
      ("Karmada 1.18", "pkg/karmadactl/cmdinit")
    case .taintConditions, .taintRemoval, .replicaScheduling, .schedulingType, .divisionPreference,
      .staticWeights, .clusterTolerations, .suspension:
      ("Karmada 1.18", "pkg/apis/policy/v1alpha1")
    case .maxRetryDelay: ("Karmada 1.18", "pkg/sharedcli/ratelimiterflag")
    case .klusterletHubQPS, .klusterletQPS:
      ("Open Cluster Management 1.3", "api operator/v1/types_klusterlet.go")
    case .statusSyncInterval: ("Open Cluster Management 1.3", "pkg/work/spoke/options.go")
    case .placementTolerations, .maxConcurrency, .minSuccessTime:
      ("Open Cluster Management 1.3", "api cluster")
    case .threadiness: ("Clusternet 0.18", "pkg/controllermanager/options/options.go")
    case .kubefedQPS: ("KubeFed 0.10", "cmd/controller-manager/app/controller-manager.go")
    case .kubefedWorkers, .unavailableDelay: ("KubeFed 0.10", "pkg/apis/core/v1beta1")
    case .fleetWorkers: ("Rancher Fleet 0.16", "charts/fleet/values.yaml")
    case .fleetRollout: ("Rancher Fleet 0.16", "pkg/apis/fleet.cattle.io/v1alpha1")
    case .readIdleTimeout, .pingTimeout: ("Kubernetes 1.35", "apimachinery pkg/util/net/http.go")
    case .serviceAffinity: ("Cilium 1.16", "pkg/annotation/k8s.go")
    case .storeQPS, .storeKeepalive, .storeKeepaliveTimeout: ("Cilium 1.16", "pkg/kvstore/etcd.go")
    case .pluginTTL: ("CoreDNS 1.11", "plugin/kubernetes/setup.go")
    case .serviceTTL: ("Consul 1.18", "agent/config/config.go")
    case .ejectionLimit, .connectTimeout, .localityFailover, .localityPriority, .localityEnabled,
      .outlierDetection:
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

  /// What Argo CD needs to update one cluster after the other.
  static var rollingSync: String {
    "ApplicationSet \(syncStrategy): RollingSync, and \(progressiveSyncs) on its controller"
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

  /// What Karmada needs before it moves pods away from a cluster that is lost for `seconds`, or
  /// for a time that is given elsewhere.
  package static func karmadaFailover(after seconds: Int? = nil) -> String {
    let delay = seconds.map { ": \($0)" } ?? ""
    return "a ClusterTaintPolicy that adds a NoExecute taint while Ready is False or Unknown "
      + "(\(taintConditions) and \(taintRemoval)), a toleration of that taint with "
      + "\(tolerationSeconds)\(delay) in each PropagationPolicy (\(clusterTolerations)), "
      + "\(noExecutePolicy) on karmada-webhook, and \(taintEviction) with "
      + "\(featureGates)=Failover=true on karmada-controller-manager"
  }
}
