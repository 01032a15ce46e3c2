import ScenarioFormat

/// A constant of a federated system, by the words of its card.
enum FederationConstant: String {
  case strategy, backoff, streamDeadAfter, watchLifetime, lists, listEvery, compareEvery
  case bookmarkEvery
  case backoffLasts = "waits begin anew"
  case listsAfter = "silence that costs a list"
  case pageSize = "page of a list"
  case callTimeout = "call fails after"
  case forgets = "services after a restart"
  case keepalive = "sign of life asked for after"
  case copyRetry = "copies tried again"
  case helpers = "others asked to probe"
  case suspicion = "suspected for"
  case gossip = "news told to"
  case exchange = "all compared each"
  case publishEvery = "shown each"
  case ownStatus = "lost API server told"
  case evictionLasts = "eviction ends unfinished"
  case probeEvery = "probe each"
  case probeTimeout = "probe fails after"
  case probeFailures = "failures until gone"
  case renewEvery = "sign of life each"
  case silence = "silence until gone"
  case lookEvery = "looked at each"
  case evictAfter, evictions, failbackAfter, fenceAfter, calls, writes, workers, retry
  case lastCopy = "last copy of a lost cluster"
  case retryOverall = "retries of all objects"
  case retryOnReturn = "retry on return"
  case reportEvery
  case probeSuccesses = "answers until back"
  case silenceFrom = "silence counts from"
  case evictUnreadyAfter = "evictAfter, if not ready"
  case moves = "evicted are"
  case replicaTies = "replica left over"
  case balance = "calls are shared"
  case drift = "drift corrected"
  case ties = "equal clusters"
  case division, deletion, endpointChoice, staleEndpoints
  case services = "services travel"
  case lookups = "lookups for other clusters"
  case nameTTL
}

extension FederationPreset {
  typealias Files = [FederationConstant: String]

  /// The system with the version that was read, and the files in its repository. What is in none of
  /// them is assumed.
  var sources: (system: String, files: Files) {
    switch self {
    case .karmadaPush: ("Karmada 1.19", Self.informers + Self.karmada + Self.karmadaProbes)
    case .karmadaPull: ("Karmada 1.19", Self.informers + Self.karmada)
    case .karmada111: ("Karmada 1.11", Self.informers + Self.oldKarmada)
    case .karmada111Operator:
      (
        "Karmada 1.11",
        Self.informers + Self.oldKarmada + [
          .evictAfter: Self.manifests, .evictUnreadyAfter: Self.manifests,
        ]
      )
    case .ocm: ("Open Cluster Management 1.3", Self.informers + Self.ocm)
    case .clusternet: ("Clusternet 0.18", Self.informers + Self.clusternet)
    case .kubefed: ("KubeFed 0.10", Self.informers + Self.kubefed)
    case .lighthouse: ("Submariner 0.19", Self.informers + Self.lighthouse)
    case .linkerd: ("Linkerd edge-26.8", Self.informers + Self.linkerd)
    case .istio:
      (
        "Istio 1.22",
        Self.informers + [
          .endpointChoice: "pilot/pkg/networking/core/loadbalancer/loadbalancer.go",
          .forgets: "pkg/kube/multicluster/secretcontroller.go",
        ]
      )
    case .clustermesh:
      (
        "Cilium 1.16",
        Self.dns + [
          .strategy: "pkg/clustermesh/common/remote_cluster.go",
          .lists: "pkg/clustermesh/common/remote_cluster.go",
          .listsAfter: "pkg/kvstore/etcd.go",
          .forgets: "the chart's clustermesh-apiserver (emptyDir)",
          .streamDeadAfter: "pkg/kvstore/etcd.go", .keepalive: "pkg/kvstore/etcd.go",
          .watchLifetime: "etcd server/etcdserver/api/v3rpc/watch.go",
          .writes: "the chart's clustermesh-apiserver (etcd.qps); pkg/kvstore/etcd.go",
          .endpointChoice: "pkg/clustermesh/service_merger.go",
          .staleEndpoints: "pkg/clustermesh/common/remote_cluster.go (onStop)",
        ]
      )
    case .serf: ("Serf 0.10", Self.members + [.strategy: "memberlist/config.go (DefaultWANConfig)"])
    case .makeMirror:
      (
        "etcd 3.6",
        [
          .strategy: "etcdctl/ctlv3/command/make_mirror_command.go",
          .lists: "etcdctl/ctlv3/command/make_mirror_command.go",
          .watchLifetime: "server/etcdserver/api/v3rpc/watch.go",
        ]
      )
    case .consulPeering:
      (
        "Consul 1.18",
        [
          .strategy: Self.peering, .keepalive: Self.peering, .lookups: Self.peering,
          .lists: "agent/grpc-external/services/peerstream/stream_resources.go",
          .watchLifetime: "agent/grpc-external/services/peerstream/stream_resources.go",
          .backoff: "agent/consul/leader_peering.go",
          .backoffLasts: "agent/consul/leader_peering.go",
          .streamDeadAfter: "agent/consul/leader_peering.go", .nameTTL: "agent/config/runtime.go",
        ]
      )
    case .consulWAN:
      (
        "Consul 1.18",
        Self.members + [
          .strategy: "agent/consul/replication.go", .listEvery: "agent/consul/config.go",
          .backoff: "agent/consul/replication.go", .lists: "agent/consul/replication.go",
          .writes: "agent/consul/config.go",
          .lookups: "agent/consul/rpc.go; agent/consul/prepared_query_endpoint.go",
          .nameTTL: "agent/config/runtime.go",
        ]
      )
    case .nomad:
      (
        "Nomad 1.5",
        Self.members + [
          .strategy: "nomad/leader.go", .lists: "nomad/leader.go", .listEvery: "nomad/leader.go",
          .backoff: "nomad/config.go",
          .lookups: "nomad/service_registration_endpoint.go; nomad/rpc.go",
        ]
      )
    case .federationV1:
      ("Kubernetes Federation v1", [.nameTTL: "dns.go of the federation's service controller"])
    case .fedsim: ("fedsim", [:])
    }
  }

  private static let peering = "agent/grpc-external/services/peerstream/server.go"
  private static let reflector = "client-go tools/cache/reflector.go"
  private static let informers: Files =
    dns + [
      .backoff: reflector, .backoffLasts: reflector, .watchLifetime: reflector, .lists: reflector,
      .pageSize: "client-go tools/pager/pager.go",
      .bookmarkEvery: "apiserver pkg/storage/cacher/cacher.go",
      .streamDeadAfter: "apimachinery pkg/util/net/http.go",
      .keepalive: "apimachinery pkg/util/net/http.go",
    ]
  /// The names of a cluster's services.
  private static let dns: Files = [
    .nameTTL: "coredns plugin/kubernetes/kubernetes.go",
    .lookups: "coredns plugin/kubernetes/kubernetes.go",
  ]
  private static let members: Files = {
    let config = "memberlist/config.go (DefaultWANConfig)"
    return [
      .probeEvery: config, .probeTimeout: config, .helpers: config, .gossip: config,
      .exchange: config, .suspicion: "memberlist/suspicion.go",
    ]
  }()

  private static let karmada: Files = {
    let manager = "cmd/controller-manager/app/options/options.go"
    let slices = "pkg/controllers/multiclusterservice"
    return [
      .strategy: "pkg/controllers/execution/execution_controller.go",
      .renewEvery: "cmd/agent/app/options/options.go", .silence: manager, .lookEvery: manager,
      .evictAfter: "pkg/features/features.go; pkg/controllers/cluster",
      .evictUnreadyAfter: "pkg/controllers/cluster/cluster_controller.go",
      .silenceFrom: "pkg/controllers/cluster/cluster_controller.go",
      .moves: "pkg/controllers/cluster/taint_manager.go", .replicaTies: "pkg/util/helper",
      .probeSuccesses: "pkg/controllers/status/cluster_condition_cache.go",
      .evictions: "pkg/controllers/cluster/eviction_worker.go",
      .lastCopy: "pkg/controllers/gracefuleviction/evictiontask.go",
      .evictionLasts: "pkg/controllers/gracefuleviction/evictiontask.go",
      .failbackAfter: "pkg/scheduler/core/assignment.go",
      .reportEvery: "pkg/controllers/status/work_status_controller.go",
      .drift: "pkg/controllers/status/work_status_controller.go",
      .ownStatus: "pkg/controllers/status/cluster_status_controller.go", .calls: manager,
      .writes: manager, .workers: manager, .retry: "pkg/sharedcli/ratelimiterflag",
      .retryOverall: "pkg/sharedcli/ratelimiterflag",
      .retryOnReturn: "pkg/sharedcli/ratelimiterflag",
      .ties: "pkg/scheduler/core/spreadconstraint/util.go",
      .division: "pkg/apis/policy/v1alpha1/propagation_helper.go",
      .endpointChoice: "\(slices)/endpointslice_dispatch_controller.go",
      .staleEndpoints: "\(slices)/endpointslice_dispatch_controller.go",
      .services: "\(slices)/endpointslice_collect_controller.go",
    ]
  }()

  private static let oldKarmada: Files =
    karmada + [
      .evictions: "pkg/controllers/cluster/taint_manager.go",
      .evictAfter: "pkg/controllers/cluster; cmd/webhook/app/options/options.go",
    ]
  private static let manifests = "operator/pkg/controlplane: manifests.go, webhook/mainfests.go"

  private static let karmadaProbes: Files = [
    .probeEvery: "pkg/controllers/status/cluster_status_controller.go",
    .probeTimeout: "pkg/util/membercluster_client.go",
    .probeFailures: "pkg/controllers/status/cluster_condition_cache.go",
  ]

  private static let ocm: Files = [
    .strategy: "pkg/work/spoke/spokeagent.go", .reportEvery: "pkg/work/spoke/options.go",
    .division: "pkg/work/hub/controllers/manifestworkreplicasetcontroller",
    .ties: "pkg/placement/plugins/balance/balance.go",
    .deletion: "pkg/work/spoke/controllers/finalizercontroller",
    .renewEvery: "pkg/registration/spoke/lease",
    .silence: "pkg/registration/hub/lease/controller.go",
    .ownStatus: "pkg/registration/spoke/managedcluster/available_reconcile.go",
    .silenceFrom: "pkg/registration/hub/lease/controller.go",
    .moves: "pkg/work/hub/controllers/manifestworkreplicasetcontroller",
    .lastCopy: "pkg/work/hub/controllers/manifestworkreplicasetcontroller",
    .evictionLasts: "pkg/work/hub/controllers/manifestworkreplicasetcontroller",
    .workers: "pkg/work/hub/manager.go",
    .evictAfter: "pkg/registration/hub/taint/controller.go", .calls: "pkg/common/options/agent.go",
    .writes: "pkg/common/options/options.go",
    .drift: "pkg/work/spoke/controllers/manifestcontroller",
  ]

  private static let clusternet: Files = [
    .renewEvery: "pkg/agent/options/cluster_reg_options.go", .workers: "pkg/known/constant.go",
    .retry: "pkg/known/constant.go",
    .silence: "pkg/controllers/clusters/clusterlifecycle/clusterlifecycle_controller.go",
    .silenceFrom: "pkg/controllers/clusters/clusterlifecycle/clusterlifecycle_controller.go",
    .evictAfter: "pkg/controllers/clusters/clusterlifecycle/clusterlifecycle_controller.go",
    .services: "pkg/controllers/mcs/serviceexport_controller.go",
  ]

  private static let kubefed: Files = {
    let defaults = "pkg/apis/core/v1beta1/defaults/defaults.go"
    return [
      .strategy: "pkg/controller/sync/controller.go", .probeEvery: defaults,
      .probeTimeout: defaults, .probeFailures: "pkg/controller/kubefedcluster/controller.go",
      .evictAfter: defaults, .failbackAfter: defaults,
      .moves: "pkg/controller/sync/controller.go",
      .calls: "pkg/controller/util/cluster_util.go",
      .writes: "cmd/controller-manager/app/controller-manager.go",
      .workers: defaults, .retry: "pkg/controller/util/worker.go", .retryOnReturn: defaults,
      .deletion: "pkg/controller/sync/controller.go",
      .division: "pkg/controller/sync/controller.go", .drift: "pkg/controller/util/worker.go",
      .callTimeout: "pkg/controller/sync/dispatch/operation.go",
    ]
  }()

  private static let lighthouse: Files = [
    .writes: "lighthouse pkg/agent/main.go; client-go rest/config.go",
    .balance: "lighthouse coredns/resolver/service_info.go",
    .endpointChoice: "lighthouse coredns/resolver/resolver.go",
    .staleEndpoints: "lighthouse coredns/resolver/resolver.go",
    .probeEvery: "pkg/pinger/pinger.go", .probeTimeout: "pkg/pinger/pinger.go",
    .probeFailures: "pkg/pinger/pinger.go", .publishEvery: "pkg/cableengine/syncer",
  ]

  private static let linkerd: Files = [
    .strategy: "multicluster/service-mirror/cluster_watcher.go",
    .probeEvery: "multicluster/service-mirror/probe_worker.go",
    .probeTimeout: "multicluster/service-mirror/probe_worker.go",
    .probeFailures: "multicluster/service-mirror/probe_worker.go",
    .copyRetry: "multicluster/cmd/service-mirror/main.go",
    .compareEvery: "controller/k8s",
    .staleEndpoints: "multicluster/service-mirror/cluster_watcher.go",
  ]
}

/// Both; of what stands in both, the second.
private func + (a: FederationPreset.Files, b: FederationPreset.Files) -> FederationPreset.Files {
  a.merging(b) { _, second in second }
}
