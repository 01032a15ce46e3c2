import FedsimScenarioFormat

// The parts of the cards that are particular to Argo CD and Fleet.
extension FederationPreset {
  static let argoCDSources: SourceFileBySetting = {
    let controller = "controller/appcontroller.go"
    let client = "pkg/apis/application/v1alpha1/cluster_constants.go"
    let types = "pkg/apis/application/v1alpha1/types.go"
    return [
      .strategy: "controller/sync.go", .calls: client, .writes: client, .callTimeout: client,
      .workers: "cmd/argocd-application-controller/commands",
      .hubCalls: "\(controller); controller/state.go; util/argo/argo.go", .newWork: controller,
      .deletionCalls: controller,
      .unchangedCalls: controller, .restartCalls: controller, .works: controller,
      .copyRetry: controller, .retryOnReturn: controller, .drift: controller, .retry: types,
      .evictAfter: types, .division: types,
    ]
  }()

  static let fleetSources: SourceFileBySetting = {
    let chart = "charts/fleet/values.yaml"
    let bundles = "internal/cmd/controller/reconciler/bundle_controller.go"
    let agent = "internal/cmd/agent/controller/bundledeployment_controller.go"
    let client = "internal/cmd/agent/operator.go; client-go rest/config.go"
    let retry = "controller-runtime pkg/controller/controller.go"
    return [
      .strategy: agent, .reportEvery: agent, .calls: client, .writes: client, .workers: chart,
      .copyWorkers: chart, .checkIn: chart, .hubCalls: bundles, .newWork: bundles,
      .deletionCalls: bundles, .election: "internal/cmd/agent/root.go", .works: bundles,
      .evictAfter: bundles, .division: bundles, .retry: retry, .retryOverall: retry,
      .retryOnReturn: retry, .drift: "internal/cmd/agent/controller/drift_controller.go",
    ]
  }()

  /// The rows that relate the parts of a scenario to the real system; empty for most presets.
  var usageNotes: [(FederationConstant, String)] {
    let git =
      "A client's write to the hub stands for a new revision that has been fetched. Git polling "
      + "is modeled by the separate scenario key gitops."
    switch self {
    case .argocd:
      return [
        (.git, git),
        (
          .callsKey,
          "This is ARGOCD_K8S_CLIENT_QPS. Each object in each member cluster is one Application, "
            + "and the hub calls of all Applications share this limit. Events do not spend it."
        ),
        (
          .writesKey,
          "Argo CD has no separate setting. A rate given here replaces controllers.calls for the "
            + "hub calls."
        ),
        (.workersKey, "This is --operation-processors, which all member clusters share."),
        (.driftKey, "This is syncPolicy.automated.selfHeal, which is off by default."),
      ]
    case .fleet:
      return [
        (.git, git),
        (.callsKey, "This limits each agent's status patches. Fleet has no setting for it."),
        (
          .writesKey,
          "This limits each agent's deployments, since each reads a Content from the hub. Fleet "
            + "has no setting for it. The hub handles 250 BundleDeployments per second, a rate "
            + "that is fitted to two reports of 280 and 210."
        ),
        (.workersKey, "This is the chart's controller.reconciler.workers.bundle."),
        (.driftKey, "This is correctDrift.enabled, which is off by default."),
      ]
    default: return []
    }
  }
}
