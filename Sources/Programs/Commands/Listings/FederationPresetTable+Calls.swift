import FedsimControllers
import FedsimFederation
import FedsimPlans
import FedsimScenarioFormat
import FedsimSimKernel

// The rows of a preset's card that count its API calls, and that say what fedsim leaves out.
extension FederationPresetTable {
  var callRows: [(FederationConstant, String?)] {
    let (costs, hasHub) = (plan.watches.costs, plan.strategy.hasHub)
    guard plan.strategy.carrier != .gossip else { return [] }
    let place = hasHub ? "within each member" : "to import"
    func calls(_ own: Int, exporter: Int?) -> String {
      let export = preset == .linkerd ? nil : exporter.map { "\($0) to export, " }
      return (export ?? "") + "\(own) \(place)"
    }
    let order = costs.writesWorksInSequence ? "one after the other" : "all at once"
    let changed = costs.changed + (plan.system.hubCosts?.memberReads ?? 0)
    return [
      (
        .changedCalls,
        preset == .fleet
          ? "\(changed) from each agent to the hub"
          : calls(changed, exporter: costs.linkCalls?.changed)
      ),
      (.unchangedCalls, calls(costs.unchanged, exporter: costs.linkCalls?.unchanged)),
      (.restartCalls, restartCalls),
    ] + hubCallRows + mirrorRows + [
      (.linkLimit, plan.controllers.exports.map { rateLimitText($0) }),
      (.copyWorkers, plan.strategy.carrier == .push ? nil : costs.workers.map(String.init)),
      (.singleAgentReports, preset == .ocm ? "60s" : nil),
      (.works, hasHub ? order : nil),
      (.repair, costs.repairEvery.map { "1 per service every \(timeText($0))" }),
      (.debounce, costs.debounce.map(rangeText)),
      (
        .apiTime,
        costs.writeTime > .zero
          ? "write \(timeText(costs.writeTime)), read \(timeText(costs.readTime))" : nil
      ),
      (
        .proxy,
        plan.system.proxy.map {
          "\($0.retries); connect timeout \(timeText($0.connectTimeout))"
        }
      ),
    ]
  }
}

extension FederationPresetTable {
  private var restartCalls: String {
    if plan.strategy.carrier == .push { return "a list, and no write" }
    let events = plan.system.hubCosts?.restartEvents ?? 0
    return events > 0 ? "a list, and \(events) Events each" : "a list, then as unchanged"
  }

  /// The calls to the hub's API server. Those for each member come from its agent, if it has one.
  private var hubCallRows: [(FederationConstant, String?)] {
    guard let costs = plan.system.hubCosts else { return [] }
    func text(_ steps: [HubCosts.Step], _ delivery: HubCosts.Delivery) -> String {
      let own = steps.reduce(0) { $0 + $1.calls + $1.otherCalls }
      let each = costs.work.calls + costs.work.otherCalls + delivery.total
      return "\(own), and \(each) for each member"
    }
    let isPull = plan.strategy.hasPullAgents
    let claims = costs.claimWorkers.map { ", by \($0) worker" } ?? ""
    return [
      (.newWork, text([costs.newBinding, costs.scheduling, costs.status], costs.new)),
      (.hubCalls, text([costs.changedBinding, costs.status], costs.changed)),
      (.deletionCalls, text([costs.deletion], costs.removed)),
      (
        .workloadStatus,
        costs.aggregation.map { "\($0.ofObject.calls); \($0.ofWorkload.calls) for a workload" }
      ),
      (.events, costs.new.events == 0 ? nil : "\(costs.new.events) for each member"),
      (.relayCalls, costs.relay.map { "\($0.calls), and 1 per importer" }),
      (.claims, isPull ? "\(costs.new.before)\(claims)" : nil),
      (.election, isPull ? plan.controllers.electsAtHub ? "at the hub" : "in its cluster" : nil),
    ]
  }

  private var mirrorRows: [(FederationConstant, String?)] {
    guard plan.watches.process != nil else { return [] }
    return [
      (.mirrorBeside, "destination"), (.restartAfter, "never"),
      (.mirrorExit, "a failed write or a compaction"),
      (.mirrorWriteTimeout, timeText(MirrorProcess.writeTimeout)),
    ]
  }
}

extension FederationPreset {
  /// Whether the preset has been compared with a running system, and with which release.
  var evidence: (kind: String, source: String) {
    func measured(_ release: String) -> String { "\(release); see the manual's page Validation" }
    return switch self {
    case .karmadaPush, .karmadaPull: ("measured", measured("Karmada 1.18.2"))
    case .ocm: ("measured (agent only)", measured("Work agent 1.3.1; the hub is read from source"))
    case .consulWAN: ("measured", measured("Consul 1.7.3"))
    case .makeMirror: ("measured", measured("etcdctl 3.5.16"))
    case .fedsim: ("no real system", "not measured")
    default: ("only read from source", "not measured")
    }
  }

  /// The files in which the calls were counted.
  var callSources: String? {
    switch self {
    case .karmadaPush, .karmadaPull, .karmada111, .karmada111Operator:
      "pkg/controllers/binding/common.go; pkg/util/objectwatcher"
    case .ocm: "pkg/work/spoke/apply/update_apply.go; pkg/work/hub/controllers"
    case .clusternet: "pkg/utils/deployer.go; pkg/agent/deployer"
    case .argocd: "gitops-engine/pkg/sync/sync_context.go; kubectl pkg/cmd/apply"
    case .fleet: "internal/cmd/agent/deployer/deployer.go; internal/manifest/lookup.go"
    case .kubefed: "pkg/controller/sync/controller.go"
    case .federationV1: "pkg/federation-controller/sync/controller.go"
    case .lighthouse: "admiral pkg/util/create_or_update.go; lighthouse pkg/agent/controller"
    case .clustermesh: "pkg/kvstore/store/syncstore.go; the chart's clustermesh-apiserver"
    case .linkerd: "multicluster/service-mirror/cluster_watcher.go"
    case .istio: "pilot/pkg/xds/discovery.go; pilot/pkg/features/tuning.go"
    case .consulPeering: "agent/grpc-external/services/peerstream/replication.go"
    case .consulWAN: "agent/consul/config_replication.go"
    case .nomad: "nomad/leader.go"
    case .makeMirror: "etcdctl/ctlv3/command/make_mirror_command.go"
    case .serf, .fedsim: nil
    }
  }

  /// What the real system does and fedsim does not.
  var omissions: String {
    switch self {
    case .karmadaPush, .karmadaPull:
      "the scheduler's own limit and its single worker; standby agents; that a change can overtake "
        + "a new Work whose agent is calling the hub; overrides; webhooks"
    case .karmada111, .karmada111Operator:
      "a separate hub limit for each kind; Work updates after a restart; overrides; webhooks"
    case .ocm:
      "status polls, which also spend the agent's limit; that a change can overtake a new Work "
        + "that waits for its finalizer; rollout strategies"
    case .clusternet:
      "Dual mode, in which the hub pushes; several objects per Description"
    case .argocd:
      "the status patch of each periodic refresh and each change of health, which also spend the "
        + "limit; the time to render and compare manifests; discovery calls; status processors; "
        + "shards; hooks and sync waves; several objects per Application; that pruning is optional"
    case .fleet:
      "the time that Helm takes to render and apply a release; "
        + "repeated status patches; rollout partitions; that a pass creates at most 50 "
        + "BundleDeployments; several objects per Bundle; the limit of 20/s on the hub up to 0.12"
    case .kubefed:
      "a worker for each type; replica preferences as a separate controller; the webhook"
    case .federationV1: "its health check every 40 s; the DNS provider's delay; Ingress"
    case .lighthouse:
      "exports, which also spend the importer's limit; ServiceImport conflicts; Globalnet"
    case .clustermesh:
      "the CiliumEndpoints and identities that also spend the exporter's limit; the higher limit "
        + "of the first sync; the hop to each node; pod addresses in light clusters"
    case .linkerd:
      "the status of the Link, which has a limit of its own; repairs when the gateway's health "
        + "changes; flat networks; the gateway hop"
    case .istio:
      "calls on open connections, which hang; TCP, which is not retried; one debounce for all "
        + "clusters; outlier detection, unless endpointChoice is ambassador"
    case .consulPeering: "messages that grow with the instances; mesh gateways"
    case .consulWAN:
      "rewriting all entries after an error; ACLs; the agent's cache; blocking queries for "
        + "services; more than one client agent in a region"
    case .nomad:
      "the second call of each round; a loop for each kind; blocking queries for services; more "
        + "than one client agent in a region"
    case .serf: "the limits on the size and number of user events"
    case .makeMirror:
      "the memory of a backlog beside the source, where a compaction ends it instead; leases; "
        + "that etcdctl before 3.6 exits at a revision with more than 128 changes"
    case .fedsim: "API servers"
    }
  }
}
