import FedsimControlPlane
import FedsimExperiments
import FedsimFederation
import FedsimPlans
import FedsimResults
import FedsimScenarioFormat
import FedsimSimKernel

/// The faults and operators' steps that have begun in a run.
struct DisruptionLog {
  struct Disruption {
    /// What happens, such as "us-east-1 is lost", and its short name, such as "lose us-east-1".
    var clause: String
    let name: String
    /// The index of the fault in the plan; -1 for a step.
    let fault: Int
    /// The index of the only cluster that it acts on; nil if it can affect any.
    let group: Int?
    let canAffectEtcd: Bool
    let start: SimTime
    /// The time at which it ended; nil if it has not.
    var end: SimTime?

    /// The clause that says that it ends.
    var ending: String
  }

  private let plan: Plan
  private let outcome: Outcome
  private(set) var all: [Disruption] = []

  init(_ plan: Plan) { (self.plan, outcome) = (plan, plan.outcome(of: [])) }

  mutating func consume(_ event: RunEvent) {
    guard case .timeline(let event) = event else { return }
    let time = SimTime(nanoseconds: event.time)
    switch event.kind {
    case .faultStarted:
      add(outcome.faults[event.fault], event.fault, plan.faults[event.fault].kind.group, at: time)
    case .stepStarted:
      let steps = plan.steps.filter { $0.request == nil }
      guard let index = steps.firstIndex(where: { $0.text == event.text && $0.isDisruption })
      else { return }
      add(outcome.steps[index], -1, steps[index].group, at: time)
      switch steps[index].kind {
      case .addMember, .promoteMember, .removeMember, .replaceMember:
        // etcd can refuse these, so their result is stated only when they end.
        let last = all.count - 1
        (all[last].clause, all[last].ending) = ("\(step(event.text)) begins", all[last].clause)
      default: break
      }
    case .faultEnded, .stepEnded:
      let index = all.firstIndex {
        $0.end == nil && $0.fault == event.fault
          && (event.text == $0.name || event.text.hasPrefix($0.name + ": "))
      }
      guard let index else { return }
      all[index].end = time
      // The event of a failed step has a colon and the reason after the step's name.
      let name = all[index].name
      if event.text != name {
        all[index].ending = "\(step(name)) fails\(event.text.dropFirst(name.count))"
        // A trace shows only the beginning of a step that takes no time.
        if time == all[index].start { all[index].clause = all[index].ending }
      }
    default: break
    }
  }

  private func step(_ name: String) -> String { "the step \"\(outcome.withoutProvider(name))\"" }

  private mutating func add(
    _ summary: Outcome.FaultSummary, _ fault: Int, _ group: Int?, at time: SimTime
  ) {
    var ending =
      "the \(fault < 0 ? "step" : "fault") \"\(outcome.withoutProvider(summary.text))\" ends"
    if fault >= 0, case .regionLoss(let region) = plan.faults[fault].kind {
      ending = "\(plan.shortName(ofRegion: region)) is back"
    } else if summary.kind == .partition,
      outcome.faults.count(where: { $0.kind == .partition }) == 1
    {
      ending = "the partition heals"
    }
    all.append(
      Disruption(
        clause: outcome.withoutProvider(summary.clause), name: summary.text, fault: fault,
        group: group, canAffectEtcd: fault < 0 || plan.faults[fault].kind.canAffectEtcd,
        start: time, ending: ending))
  }

  /// Returns those that can affect the etcd of `cluster`, in the order in which they began.
  func affecting(_ cluster: ClusterID) -> [Disruption] {
    all.filter { $0.canAffectEtcd && ($0.group == nil || $0.group == Int(cluster.index)) }
  }
}

extension ScenarioFault.Kind {
  fileprivate var canAffectEtcd: Bool {
    switch self {
    case .endpoints, .overreach: return false
    case .kubernetes(let fault):
      switch fault.target {
      case .nodes, .pods: return false
      case .zone: return true
      case .component(let component, _): return component == .etcd || component == .machine
      }
    default: return true
    }
  }
}
