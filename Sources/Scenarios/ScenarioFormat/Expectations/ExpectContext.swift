import Plans
import Results
import SimKernel

/// The parts of a scenario that decide whether an expectation makes sense.
struct ExpectContext {
  /// Full names, and where they are unique short ones, with the full name each stands for.
  var regions: [(name: String, full: String)] = []
  var groups: [String] = []
  var loads: [String] = []
  var operations: [LoadPlan.Operation] = []
  var hasFederation = false
  var hasFault = false
  var hasHandEdits = false
  var hasSession = false
  var steps: [StepPlan] = []
  /// Nanoseconds; nil when unknown.
  var duration: Int64?
  /// False when the rule is read before its scenario.
  var isKnown = true

  init(knowingNothing: Void) { isKnown = false }

  init(
    regions: [String], groups: [String], loads: [LoadPlan], hasFederation: Bool, hasFault: Bool,
    duration: Int64?
  ) {
    self.groups = groups
    self.hasFederation = hasFederation
    self.hasFault = hasFault
    self.duration = duration
    hasHandEdits = loads.contains(where: \.isByHand)
    hasSession = loads.contains { $0.session != nil }
    for load in loads {
      if !self.loads.contains(load.name) { self.loads.append(load.name) }
      for share in load.mix where !operations.contains(share.operation) {
        operations.append(share.operation)
      }
    }
    for region in regions { self.regions.append((region, region)) }
    let tails = regions.map { $0.split(separator: ":").last.map(String.init) ?? $0 }
    for (region, tail) in zip(regions, tails) where tails.count(where: { $0 == tail }) == 1 {
      self.regions.append((tail, region))
    }
  }

  init(_ plan: Plan) {
    self.init(
      regions: plan.regions.map(\.name), groups: plan.groups.map(\.name), loads: plan.loads,
      hasFederation: plan.federation != nil, hasFault: !plan.faults.isEmpty,
      duration: plan.duration.nanoseconds)
    steps = plan.steps
  }

  /// Returns the reason why nothing in the scenario produces `metric`; nil when something does.
  func obstacle(to metric: Metric) -> String? {
    guard isKnown else { return nil }
    return metric.entry.prerequisites.map(check).first { !$0.isMet }?.failure
  }

  /// Returns whether the scenario has `prerequisite`, and the message for when it does not.
  private func check(_ prerequisite: Metric.Prerequisite) -> (isMet: Bool, failure: String) {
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
    case .sessions: (hasSession, "no load sets \"session\"")
    case .manualEdits: (hasHandEdits, "no load sets \"manualEdit\"")
    case .readsOrFederation:
      (
        hasLinearizableReads || hasSerializableReads || hasFederation,
        "no load has reads, and there is no federation"
      )
    case .federation: (hasFederation, "there is no federation")
    case .faults: (hasFault, "there is no fault to recover from")
    case .steps: (!steps.isEmpty, "there are no steps")
    case .recoveryStep:
      (steps.contains(where: \.isRecovery), "there is no restoreSnapshot or forceNewCluster step")
    }
  }
}
