import FedsimScenarioFormat

/// A setting of a federation preset. The raw value is its label in `fedsim list federations`.
enum FederationConstant: String {
  case strategy, backoff, streamDeadAfter, listEvery, compareEvery, bookmarkEvery
  case watchLifetime = "watch lifetime"
  case lists = "relists"
  case backoffLasts = "backoff resets"
  case listsAfter = "relist after no contact for"
  case pageSize = "list page size"
  case callTimeout = "call timeout"
  case forgets = "remote services after restart"
  case keepalive = "keepalive ping after"
  case copyRetry = "retries of a failed copy"
  case helpers = "indirect probes"
  case suspicion = "suspicion timeout"
  case gossip = "gossip fan-out"
  case exchange = "full state sync interval"
  case publishEvery = "health publishing interval"
  case ownStatus = "API server failure reported"
  case evictionLasts = "graceful eviction timeout"
  case probeEvery = "probe interval"
  case probeTimeout = "probe timeout"
  case probeFailures = "marked unhealthy after"
  case renewEvery = "lease renewal interval"
  case silence = "lease grace period"
  case lookEvery = "lease check interval"
  case evictAfter, failbackAfter, fenceAfter, workers
  case evictions = "eviction rate"
  case calls = "rate limit per member cluster"
  case writes = "rate limit on local writes"
  case retry = "retry backoff"
  case lastCopy = "last copy in a lost cluster"
  case retryOverall = "rate limit on all retries"
  case retryOnReturn = "retry when a cluster returns"
  case reportEvery
  case probeSuccesses = "marked healthy after"
  case silenceFrom = "grace period starts at"
  case evictUnreadyAfter = "evictAfter if API server down"
  case moves = "eviction applies to"
  case replicaTies = "tie-break for extra replica"
  case balance = "load balancing"
  case drift = "manual edits reverted"
  case ties = "tie-break between clusters"
  case division, deletion, endpointChoice, staleEndpoints
  case services = "endpoints are replicated"
  case lookups = "lookups of remote services"
  case nameTTL, electionTimeout
  case leaderHold = "wait for a leader"
  case remoteServer = "server in a remote cluster"
  case dialTimeout = "dial timeout"
  case followerLag = "commit lag of a follower"
  case changedCalls = "calls for a changed object"
  case unchangedCalls = "calls for an unchanged object"
  case restartCalls = "calls for a restart"
  case hubCalls = "hub calls for a changed object"
  case singleAgentReports = "reportEvery on a single node"
  case linkLimit = "rate limit on exports"
  case copyWorkers = "copies written at once"
  case works = "Works of an object are written"
  case newWork = "hub calls for a new object"
  case deletionCalls = "hub calls for a deletion"
  case workloadStatus = "hub calls to aggregate a status"
  case events = "Events for a new object"
  case relayCalls = "hub calls for changed endpoints"
  case claims = "round trips before a new copy"
  case election = "Lease of the agent"
  case mirrorBeside, restartAfter
  case mirrorExit = "exits after"
  case mirrorWriteTimeout = "a write fails after"
  case evidence
  case repair = "calls to repair endpoints"
  case debounce = "changes wait for"
  case apiTime = "time in the API server"
  case proxy = "retries by the proxy"
  case checkIn = "agent check-in interval"
  case git = "Git"
  case callsKey = "controllers.calls"
  case writesKey = "controllers.writes"
  case workersKey = "controllers.workers"
  case driftKey = "placement.correctDrift"
  case copies
  case omissions = "not modeled"
}

extension FederationPreset {
  typealias SourceFileBySetting = [FederationConstant: String]

  /// The modeled system and version, and the file in its repository that defines each setting. A
  /// setting without a file is an assumption.
  var sources: (system: String, files: SourceFileBySetting) {
    var (system, files) = settingSources
    let counted: [FederationConstant] = [
      .changedCalls, .unchangedCalls, .restartCalls, .linkLimit, .copyWorkers, .works, .newWork,
      .debounce, .hubCalls, .workloadStatus, .repair, .deletionCalls, .events, .relayCalls, .claims,
      .election, .mirrorExit,
    ]
    for constant in counted where files[constant] == nil { files[constant] = callSources }
    files[.singleAgentReports] = self == .ocm ? files[.reportEvery] : nil
    if self != .fedsim { files[.apiTime] = "measured; see Benchmarks/measurements/kubernetes" }
    return (system, files)
  }

  private var settingSources: (system: String, files: SourceFileBySetting) {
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
    case .argocd: ("Argo CD 3.5", Self.informers + Self.argoCDSources)
    case .fleet: ("Rancher Fleet 0.16", Self.informers + Self.fleetSources)
    case .lighthouse: ("Submariner 0.19", Self.informers + Self.lighthouse)
    case .linkerd: ("Linkerd edge-26.8", Self.informers + Self.linkerd)
    case .istio:
      (
        "Istio 1.22",
        Self.informers + [
          .endpointChoice: "pilot/pkg/networking/core/loadbalancer/loadbalancer.go",
          .forgets: "pkg/kube/multicluster/secretcontroller.go",
          .proxy: "pkg/config/mesh/mesh.go; pilot/pkg/networking/core/route/retry/retry.go",
        ]
      )
    case .clustermesh:
      (
        "Cilium 1.16",
        Self.dns + [
          .strategy: "pkg/clustermesh/common/remote_cluster.go",
          .lists: "pkg/clustermesh/common/remote_cluster.go",
          .listsAfter: "pkg/kvstore/etcd.go", .pageSize: "pkg/kvstore/etcd.go",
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
          .pageSize: "client/v3/mirror/syncer.go", .mirrorWriteTimeout: "etcdctl/ctlv3/ctl.go",
          .keepalive: "grpc-go internal/internal.go", .streamDeadAfter: "etcdctl/ctlv3/ctl.go",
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
          .electionTimeout: "agent/consul/config.go",
          .streamDeadAfter: "agent/consul/leader_peering.go", .nameTTL: "agent/config/runtime.go",
        ]
      )
    case .consulWAN:
      (
        "Consul 1.18",
        Self.members + Self.consulLookupSources + [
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
        Self.members + Self.nomadLookupSources + [
          .strategy: "nomad/leader.go", .lists: "nomad/leader.go", .listEvery: "nomad/leader.go",
          .backoff: "nomad/config.go",
          .lookups: "nomad/service_registration_endpoint.go; nomad/rpc.go",
        ]
      )
    case .federationV1:
      (
        "Kubernetes Federation v1",
        [
          .nameTTL: "dns.go in the federation service controller",
          .calls: "pkg/federation-controller/util/federated_informer.go",
          .writes: "cmd/federation-controller-manager/app/options/options.go",
          .workers: "pkg/federation-controller/sync/controller.go",
        ]
      )
    case .fedsim: ("fedsim", [:])
    }
  }

  private static let peering = "agent/grpc-external/services/peerstream/server.go"
  private static let reflector = "client-go tools/cache/reflector.go"
  private static let informers: SourceFileBySetting =
    dns + [
      .backoff: reflector, .backoffLasts: reflector, .watchLifetime: reflector, .lists: reflector,
      .pageSize: "client-go tools/pager/pager.go",
      .bookmarkEvery: "apiserver pkg/storage/cacher/cacher.go",
      .streamDeadAfter: "apimachinery pkg/util/net/http.go",
      .keepalive: "apimachinery pkg/util/net/http.go",
    ]
  /// The CoreDNS source files that define the settings for cross-cluster service lookups.
  private static let dns: SourceFileBySetting = [
    .nameTTL: "coredns plugin/kubernetes/kubernetes.go",
    .lookups: "coredns plugin/kubernetes/kubernetes.go",
  ]
  private static let members: SourceFileBySetting = {
    let config = "memberlist/config.go (DefaultWANConfig)"
    return [
      .probeEvery: config, .probeTimeout: config, .helpers: config, .gossip: config,
      .exchange: config, .suspicion: "memberlist/suspicion.go",
    ]
  }()

  private static let karmada: SourceFileBySetting = {
    let manager = "cmd/controller-manager/app/options/options.go"
    let slices = "pkg/controllers/multiclusterservice"
    return [
      .strategy: "pkg/controllers/execution/execution_controller.go",
      .renewEvery: "cmd/agent/app/options/options.go", .election: "cmd/agent/app/agent.go",
      .claims: "pkg/controllers/execution/execution_controller.go",
      .workloadStatus: "pkg/util/helper/workstatus.go", .events: "client-go tools/record/event.go",
      .relayCalls: "pkg/controllers/mcs", .silence: manager, .lookEvery: manager,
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

  private static let oldKarmada: SourceFileBySetting =
    karmada + [
      .evictions: "pkg/controllers/cluster/taint_manager.go",
      .evictAfter: "pkg/controllers/cluster; cmd/webhook/app/options/options.go",
    ]
  private static let manifests = "operator/pkg/controlplane: manifests.go, webhook/mainfests.go"

  private static let karmadaProbes: SourceFileBySetting = [
    .probeEvery: "pkg/controllers/status/cluster_status_controller.go",
    .probeTimeout: "pkg/util/membercluster_client.go",
    .probeFailures: "pkg/controllers/status/cluster_condition_cache.go",
  ]

  private static let ocm: SourceFileBySetting = [
    .strategy: "pkg/work/spoke/spokeagent.go", .claims: "pkg/work/spoke/spokeagent.go",
    .election: "pkg/cmd/spoke/work.go",
    .reportEvery: "pkg/work/spoke/options.go; manifests/klusterlet/management",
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

  private static let clusternet: SourceFileBySetting = [
    .renewEvery: "pkg/agent/options/cluster_reg_options.go", .election: "pkg/agent/agent.go",
    .workers: "pkg/known/constant.go",
    .retry: "pkg/known/constant.go", .calls: "pkg/agent/agent.go", .writes: "pkg/utils/options.go",
    .silence: "pkg/controllers/clusters/clusterlifecycle/clusterlifecycle_controller.go",
    .silenceFrom: "pkg/controllers/clusters/clusterlifecycle/clusterlifecycle_controller.go",
    .evictAfter: "pkg/controllers/clusters/clusterlifecycle/clusterlifecycle_controller.go",
    .services: "pkg/controllers/mcs/serviceexport_controller.go",
  ]

  private static let kubefed: SourceFileBySetting = {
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

  private static let lighthouse: SourceFileBySetting = [
    .writes: "lighthouse pkg/agent/main.go; client-go rest/config.go",
    .balance: "lighthouse coredns/resolver/service_info.go",
    .endpointChoice: "lighthouse coredns/resolver/resolver.go",
    .staleEndpoints: "lighthouse coredns/resolver/resolver.go",
    .probeEvery: "pkg/pinger/pinger.go", .probeTimeout: "pkg/pinger/pinger.go",
    .probeFailures: "pkg/pinger/pinger.go", .publishEvery: "pkg/cableengine/syncer",
  ]

  private static let linkerd: SourceFileBySetting = [
    .strategy: "multicluster/service-mirror/cluster_watcher.go",
    .probeEvery: "multicluster/service-mirror/probe_worker.go",
    .probeTimeout: "multicluster/service-mirror/probe_worker.go",
    .probeFailures: "multicluster/service-mirror/probe_worker.go",
    .copyRetry: "multicluster/cmd/service-mirror/main.go",
    .compareEvery: "controller/k8s",
    .staleEndpoints: "multicluster/service-mirror/cluster_watcher.go",
  ]
}

/// Merges two tables of sources. For a key in both, the second table wins.
private func + (a: FederationPreset.SourceFileBySetting, b: FederationPreset.SourceFileBySetting)
  -> FederationPreset.SourceFileBySetting
{
  a.merging(b) { _, second in second }
}
