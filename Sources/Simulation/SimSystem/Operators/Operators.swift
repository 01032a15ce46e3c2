import FedsimFederation
import FedsimPlans
import FedsimRaftHost
import FedsimResults
import FedsimSimClients
import FedsimSimEngine
import FedsimSimKernel

public enum OperatorEvent: EventPayload {
  /// The fault with this index in the plan begins or ends.
  case fault(Int, begins: Bool)
  /// The step with this index begins or continues, unless a later event has replaced `token`.
  case step(Int, token: UInt32)
  /// The periodic snapshot of a cluster is due.
  case backup(ClusterID)

  public var digestCode: UInt8 {
    switch self {
    case .fault: 1
    case .step: 26
    case .backup: 27
    }
  }
}

/// Something in the simulated system for which a fault or a step may be waiting.
public enum OperatorNotice: Sendable {
  /// An election was won or an index was committed.
  case reached(ScenarioFault.Start)
  /// A member responded to a step's change of the membership; the error is nil on success.
  case membershipResponse(step: Int, token: UInt32, MembershipError?)
}

/// Injects the faults of a plan and carries out its operators' steps, each at its start condition.
public struct Operators: Sendable {
  @Indirect private var plan: Plan
  private var faults: [InjectedFault]
  private var steps: [OperatorStep]
  /// The latest snapshot of each cluster that a step will restore. Never iterated.
  private var backups: [ClusterID: StateSnapshot] = [:]

  public var isAnyStepRunning: Bool {
    steps.contains { $0.phase == .running && $0.plan.isDisruption }
  }

  public init(plan: Plan) {
    self.plan = plan
    faults = plan.faults.enumerated().map { InjectedFault(index: $0, plan: $1) }
    steps = plan.steps.enumerated().map { OperatorStep(index: $0, plan: $1) }
  }

  public mutating func start(_ engine: inout Engine) {
    scheduleFaultsAndSteps(&engine) { if case .at(let offset) = $0 { offset } else { nil } }
    for cluster in engine.groups.indices { scheduleBackup(of: cluster, &engine) }
  }

  public mutating func handle(_ event: OperatorEvent, _ system: inout SimulatedSystem) {
    switch event {
    case .fault(let index, begins: true):
      guard !faults[index].hasBegun else { return }
      scheduleFaultsAndSteps(&system.engine) {
        if case .afterFault(index, let delay) = $0 { delay } else { nil }
      }
      // A fault that follows without a gap begins before this one ends.
      if let duration = plan.faults[index].duration {
        system.engine.scheduleFault(index, begins: false, after: duration)
      }
      faults[index].inject(begins: true, &system)
    case .fault(let index, begins: false): faults[index].inject(begins: false, &system)
    case .step(let index, let token):
      guard steps[index].token == token, steps[index].phase != .ended else { return }
      if plan.steps[index].isDisruption { system.notifyClients(of: .operatorActs) }
      let backup = plan.steps[index].group.flatMap { backups[ClusterID($0)] }
      steps[index].advance(latestBackup: backup, &system)
      scheduleDependentsIfEnded(index, &system.engine)
    case .backup(let cluster):
      scheduleBackup(of: cluster, &system.engine)
      let group = system.engine.groups[cluster]
      if let member = group.leader ?? group.members.first(where: { system.engine.isRunning($0) }) {
        backups[cluster] = system.engine.members[member].savedState
      }
    }
  }

  public mutating func handle(_ notice: OperatorNotice, _ system: inout SimulatedSystem) {
    switch notice {
    case .reached(let milestone):
      scheduleFaultsAndSteps(skipsBegunFaults: true, &system.engine) {
        $0.isMet(by: milestone) ? .zero : nil
      }
    case .membershipResponse(let index, let token, let error):
      guard steps[index].token == token, steps[index].isAwaitingResponse else { return }
      steps[index].handleMembershipResponse(error, &system.engine)
      scheduleDependentsIfEnded(index, &system.engine)
    }
  }

  public func countUnfinishedStepsAsFailed(_ engine: inout Engine) {
    for step in steps where step.phase != .ended && step.plan.request == nil {
      engine.emit(.count(.stepsFailed, plan.labels(of: step.plan), 1))
    }
  }

  /// Schedules every fault and waiting step for whose start condition `delay` returns a delay.
  private mutating func scheduleFaultsAndSteps(
    skipsBegunFaults: Bool = false, _ engine: inout Engine,
    delay: (ScenarioFault.Start) -> SimDuration?
  ) {
    for fault in faults where !(skipsBegunFaults && fault.hasBegun) {
      guard let delay = delay(fault.plan.start) else { continue }
      engine.scheduleFault(fault.index, begins: true, after: delay)
    }
    for index in steps.indices where steps[index].phase == .waiting {
      guard case .event(let condition) = plan.steps[index].start, let delay = delay(condition)
      else { continue }
      steps[index].scheduleAdvance(delay, &engine)
    }
  }

  /// Schedules the faults and steps that follow the step `index`, if it has just ended.
  private mutating func scheduleDependentsIfEnded(
    _ index: Int, _ engine: inout Engine
  ) {
    guard steps[index].phase == .ended else { return }
    scheduleFaultsAndSteps(&engine) {
      if case .afterStep(index, let delay) = $0 { delay } else { nil }
    }
    for other in steps.indices where steps[other].phase == .waiting {
      if case .afterStep(index, let delay) = plan.steps[other].start {
        steps[other].scheduleAdvance(delay, &engine)
      }
    }
  }

  /// Schedules the next snapshot of `cluster`, if a step restores one.
  private func scheduleBackup(of cluster: ClusterID, _ engine: inout Engine) {
    for case .restoreSnapshot(cluster.number, _, let period, _) in plan.steps.map(\.kind) {
      return engine.schedule(
        OperatorEvent.backup(cluster), at: engine.now + period, .control,
        actor: engine.operatorActor)
    }
  }
}

extension ScenarioFault.Start {
  /// Returns whether this start condition waits for the election or commit in `milestone`.
  fileprivate func isMet(by milestone: ScenarioFault.Start) -> Bool {
    switch (self, milestone) {
    case (.leaderElected(let wanted, let group), .leaderElected(let count, let actual)),
      (.commitReached(let wanted, let group), .commitReached(let count, let actual)):
      wanted == count && (group == nil || group == actual)
    default: false
    }
  }
}

extension Engine {
  fileprivate mutating func scheduleFault(
    _ index: Int, begins: Bool, after delay: SimDuration
  ) {
    schedule(
      OperatorEvent.fault(index, begins: begins), at: now + delay, .fault, actor: operatorActor)
  }

  /// Returns the members on the machines that `target` refers to at this moment.
  func members(matching target: KubernetesFault.Target) -> [MemberIndex] {
    switch target {
    case .nodes, .pods: []
    case .zone(let region, let zone):
      members(matching: .region(region)).filter { runtimes[$0].station.zone == zone }
    case .component(_, let target):
      members(matching: target).filter { member in
        plan.kubernetes.contains { $0.group == cluster(of: member).number }
      }
    }
  }
}

extension Plan {
  /// Returns the labels of the metrics of `step`: its kind, and its cluster, region or hub.
  func labels(of step: StepPlan) -> Labels {
    var subject = groups[step.group ?? federation?.center ?? 0].name
    if case .loseForever(.region(let region, group: nil)) = step.kind {
      subject = regions[region].name
    }
    return Labels([.init(.cluster, subject), .init(.kind, step.word)])
  }
}
