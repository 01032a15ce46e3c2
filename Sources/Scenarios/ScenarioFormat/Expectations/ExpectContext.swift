import FedsimPlans
import FedsimResults
import FedsimSimKernel

/// The parts of a scenario that decide whether an expectation makes sense.
struct ExpectContext {
  /// The full names of the regions.
  var regions: [String]
  var groups: [String]
  var loads: [LoadPlan]
  var hasFederation: Bool
  var hasFault: Bool
  /// The length of the run in nanoseconds; nil when unknown.
  var duration: Int64?
  var steps: [StepPlan] = []
  /// The names of the services; nil when unknown.
  var services: [String]?
  /// Whether the calls of users reach a service with `replication`.
  var hasDatabase: Bool = true
  /// Whether every load could be read. Otherwise nothing is known about the metrics it produces.
  var isComplete: Bool = true

  /// Whether users call services in Kubernetes clusters.
  var hasEndUsers: Bool {
    loads.contains { $0.apiServerZone != nil }
      && loads.contains { $0.mix.contains { $0.operation == .call } }
  }

  /// Returns the names that `label` accepts as values, each with the full name that it stands for;
  /// nil if the label accepts any value.
  func knownValues(of label: LabelName) -> [(name: String, full: String)]? {
    let clusters = groups.map { ($0, $0) }
    let shortNames = regions.map { $0.split(separator: ":").last.map(String.init) ?? $0 }
    let unique = zip(shortNames, regions).filter { name, _ in shortNames.count { $0 == name } == 1 }
    let regionNames = regions.map { ($0, $0) } + unique
    var loadNames: [String] = []
    for load in loads where !loadNames.contains(load.name) { loadNames.append(load.name) }
    loadNames += steps.filter(\.isRollout).map(\.text)
    return switch label {
    case .region: regionNames
    case .cluster: clusters
    case .load: loadNames.map { ($0, $0) }
    case .from, .to: clusters + regionNames
    case .service: services?.map { ($0, $0) }
    case .operation, .kind: nil
    }
  }

  /// Returns the reason why nothing in the scenario produces `metric`; nil when something does.
  func obstacle(to metric: Metric) -> String? {
    isComplete ? metric.entry.prerequisites.map(check).first { !$0.isMet }?.failure : nil
  }

  /// Returns whether the scenario has `prerequisite`, and the message for when it does not.
  private func check(_ prerequisite: Metric.Prerequisite) -> (isMet: Bool, failure: String) {
    let operations = loads.flatMap(\.mix).map(\.operation)
    let hasLinearizableReads = operations.contains(where: \.isLinearizableRead)
    let hasSerializableReads = operations.contains(where: \.isSerializableRead)
    return switch prerequisite {
    case .load: (!loads.isEmpty, "there is no load")
    case .writes: (operations.contains(where: \.isWrite), "no load has write operations")
    case .linearizableReads: (hasLinearizableReads, "no load has linearizable reads")
    case .serializableReads: (hasSerializableReads, "no load has serializable reads")
    case .lookups: (operations.contains(.resolve), "no load uses \"resolve\"")
    case .calls: (operations.contains(.call), "no load uses \"call\"")
    case .updates: (operations.contains(.update), "no load uses \"update\"")
    case .leases: (operations.contains(.lease), "no load uses \"lease\"")
    case .watches: (operations.contains(.watch), "no load uses \"watch\"")
    case .sessions: (loads.contains { $0.session != nil }, "no load sets \"session\"")
    case .manualEdits:
      (
        loads.contains(where: \.isByHand) || steps.contains { $0.isRollout && $0.route == .direct },
        "no load sets \"manualEdit\", and no step edits a Deployment"
      )
    case .readsOrFederation:
      (
        hasLinearizableReads || hasSerializableReads || hasFederation,
        "no load has reads, and there is no federation"
      )
    case .federation: (hasFederation, "there is no federation")
    case .kubernetes:
      (
        loads.contains { $0.apiServerZone != nil } || steps.contains(where: \.isRollout),
        "there is no Kubernetes cluster"
      )
    case .endUsers: (hasEndUsers, "no load calls a service in a Kubernetes cluster")
    case .database: (hasDatabase, "no call reaches a service with \"replication\"")
    case .faults: (hasFault, "there is no fault to recover from")
    case .steps:
      (steps.contains { $0.request == nil }, "there are no steps other than single requests")
    case .recoveryStep:
      (steps.contains(where: \.isRecovery), "there is no restoreSnapshot or forceNewCluster step")
    }
  }
}

extension ExpectContext {
  /// Creates the context of a scenario that has been read without errors.
  init(_ plan: Plan) {
    self.init(
      regions: plan.regions.map(\.name), groups: plan.groups.map(\.name), loads: plan.loads,
      hasFederation: plan.federation != nil, hasFault: !plan.faults.isEmpty,
      duration: plan.duration.nanoseconds, steps: plan.steps, hasDatabase: plan.hasDatabase)
  }
}
