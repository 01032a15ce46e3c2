import FedsimFederation
import FedsimPlans
import FedsimRaftCore
import FedsimRaftHost
import FedsimResults
import FedsimSimClients
import FedsimSimEngine
import FedsimSimFederation
import FedsimSimKernel

/// The progress of one step that an operator takes, such as adding a member. Each call of `advance`
/// either ends the step or schedules the next call.
struct OperatorStep: Sendable {
  enum Phase: Sendable { case waiting, running, ended }

  /// The time that an operator waits for one response (etcdctl --command-timeout).
  static let commandTimeout: SimDuration = .seconds(5)
  /// The pause before an operator repeats a refused command (assumed).
  static let retryPause: SimDuration = .seconds(1)

  let index: Int
  let plan: StepPlan
  private(set) var phase: Phase = .waiting
  /// The number of the step's latest event. Earlier events and responses are ignored.
  private(set) var token: UInt32 = 0
  private(set) var isAwaitingResponse: Bool = false
  private var began: SimTime = .zero
  /// The snapshot that the step restores: the latest one when it began.
  private var backup: StateSnapshot?
  /// The number of the part of the step that is in progress, and the time at which it began.
  private(set) var stage: Int = 0
  private(set) var stageBegan: SimTime = .zero
  /// The members that the step has yet to finish with, in order; nil until they are chosen.
  var targets: [MemberIndex]?
  /// The leader's last index when the step proposed to disarm the alarms.
  var disarmedAfter: LogIndex = 0
  /// The reason why the last command was refused; nil if it succeeded.
  var lastError: MembershipError?

  init(index: Int, plan: StepPlan) { (self.index, self.plan) = (index, plan) }

  private mutating func begin(latestBackup: StateSnapshot?, _ system: inout SimulatedSystem) {
    let now = system.engine.now
    (phase, began, stageBegan) = (.running, now, now)
    if case .restoreSnapshot = plan.kind { backup = latestBackup }
    if plan.route == .hub {
      system.context.federation?.beginRollout(index, &system.context.engine)
    } else if plan.isRollout {
      system.notifyClients(of: .rolloutDue(index))
    } else {
      system.engine.beginDisruption(plan.isMishap ? .permanent : .temporary, by: .step(index))
      system.context.federation?.watchLeases(&system.context.engine)
      emit(.stepStarted, plan.text, &system.engine)
    }
  }

  /// Continues the step. `latestBackup` is the latest snapshot of its cluster, if there is one.
  mutating func advance(latestBackup: StateSnapshot?, _ system: inout SimulatedSystem) {
    if plan.request != nil { return advanceRequest(&system) }
    let now = system.engine.now
    if phase == .waiting { begin(latestBackup: latestBackup, &system) }
    if isAwaitingResponse { (isAwaitingResponse, lastError) = (false, .timedOut) }
    if now - began >= plan.patience {
      if case .restart(_, _, _, let change) = plan.kind { abortRestart(change, &system) }
      return fail(&system.engine)
    }
    let cluster = ClusterID(plan.group ?? 0)
    switch plan.kind {
    case .addMember(_, let position, let isLearner):
      if advanceAddMember(position, to: cluster, asLearner: isLearner, firstStage: 0, &system) {
        succeed(&system.engine)
      }
    case .promoteMember(_, let position):
      requestMembershipChange(
        .promote(MemberID(position: position)), in: cluster, lastStage: 0, &system)
    case .removeMember(let target): advanceRemoveMember(target, &system)
    case .replaceMember(_, let old, let new):
      advanceReplaceMember(old, with: new, in: cluster, &system)
    case .transferLeader(_, let position): transferLeader(of: cluster, to: position, &system)
    case .restart(_, let members, let down, let change):
      advanceRollingRestart(members, of: cluster, downFor: down, change, &system)
    case .defragment(_, let members, let duration):
      defragment(members, of: cluster, duration: duration, &system.engine)
    case .disarmAlarm: disarmAlarms(of: cluster, &system.engine)
    case .saveSnapshot(_, let members): saveSnapshots(members, of: cluster, &system.engine)
    case .loseForever(let target):
      if case .region(let region, group: nil) = target { system.setRegion(region, isLost: true) }
      if case .region(let region, let group?) = target {
        system.notifyClients(of: .siteDestroyed(ClusterID(group), region: region))
      }
      for member in system.engine.members(matching: target) {
        system.destroy(member)
      }
      succeed(&system.engine)
    case .restoreSnapshot(_, let members, _, let duration):
      if stage == 1, backup == nil { return fail("no snapshot had been saved yet", &system.engine) }
      rebuild(cluster, founders: members, from: backup, preparation: duration, &system)
    case .forceNewCluster(_, let position, let duration):
      rebuild(cluster, founders: [position], from: nil, preparation: duration, &system)
    case .drainCluster(let group), .uncordonCluster(let group):
      let isDrained = if case .drainCluster = plan.kind { true } else { false }
      writeHubRecordAndAwaitMoves(
        ClusterRecord(isDrained: isDrained).value, as: .cluster, of: ClusterID(group), &system)
    case .changePlacement:
      let number = system.engine.plan.steps[...index].count { $0.newPlacement != nil }
      writeHubRecordAndAwaitMoves(PolicyRecord(number: number).value, as: .policy, of: nil, &system)
    case .request: break
    case .deployment:
      let results =
        plan.route == .hub
        ? system.context.federation?.rollouts.results[index].map { [$0] }
        : system.context.rolloutResults[index]
      guard let results, results.count > plan.furtherRollouts.count else {
        return scheduleAdvance(.milliseconds(100), &system.engine)
      }
      end(failure: results.contains(false) ? "the rollout did not complete" : nil, &system.engine)
    }
  }

  /// Sends the step's request, or ends the step because that request has ended.
  private mutating func advanceRequest(_ system: inout SimulatedSystem) {
    if phase == .waiting {
      (phase, token) = (.running, token + 1)
      system.notifyClients(of: .requestDue(index, token: token))
    } else {
      phase = .ended
    }
  }

  /// Schedules the next call of `advance`, and cancels the one that was scheduled before.
  mutating func scheduleAdvance(_ delay: SimDuration, _ engine: inout Engine) {
    token += 1
    let event = OperatorEvent.step(index, token: token)
    engine.schedule(event, at: engine.now + delay, .control, actor: engine.operatorActor)
  }

  /// Enters `stage`. With a `delay`, it also schedules the next call of `advance`.
  mutating func enter(_ stage: Int, wait delay: SimDuration? = nil, _ engine: inout Engine) {
    (self.stage, stageBegan) = (stage, engine.now)
    if let delay { scheduleAdvance(delay, &engine) }
  }

  mutating func succeed(_ engine: inout Engine) { end(failure: nil, &engine) }

  /// Ends the step as failed, for `reason` or else for the last error that it received.
  mutating func fail(_ reason: String? = nil, _ engine: inout Engine) {
    end(failure: reason ?? lastError?.rawValue ?? "timed out", &engine)
  }

  mutating func fail(_ engine: inout Engine) { fail(nil, &engine) }

  private mutating func end(failure: String?, _ engine: inout Engine) {
    phase = .ended
    if !plan.isMishap, !plan.isRollout { engine.endDisruption(by: .step(index)) }
    if let group = plan.group { engine.updateReachableLeader(of: ClusterID(group)) }
    let labels = engine.plan.labels(of: plan)
    engine.emit(.count(.stepsFailed, labels, failure == nil ? 0 : 1))
    if failure == nil, !plan.isMishap {
      engine.emit(.sample(.stepTime, labels, (engine.now - began).nanoseconds))
    }
    guard !plan.isRollout else { return }
    emit(.stepEnded, failure.map { "\(plan.text): \($0)" } ?? plan.text, &engine)
  }

  private func emit(
    _ kind: TimelineEvent.Kind, _ text: String, _ engine: inout Engine
  ) {
    let cluster = plan.group.map { engine.plan.groups[$0].name } ?? ""
    let event = TimelineEvent(
      time: engine.now.nanoseconds, kind: kind, cluster: cluster, text: text)
    engine.emit(.timeline(event))
  }

  // MARK: Changes of the membership

  /// Adds the member at `position` in `firstStage`, and starts it in the next. Returns true once it
  /// has been started.
  private mutating func advanceAddMember(
    _ position: Int, to cluster: ClusterID, asLearner: Bool, firstStage: Int,
    _ system: inout SimulatedSystem
  ) -> Bool {
    let id = MemberID(position: position)
    if stage == firstStage {
      requestMembershipChange(asLearner ? .addLearner(id) : .addVoter(id), in: cluster, &system)
    } else if system.engine.now - stageBegan < plan.startsAfter {
      scheduleAdvance(plan.startsAfter, &system.engine)
    } else {
      system.startAndAddToEndpoints(system.engine.groups[cluster].member(at: position))
      return true
    }
    return false
  }

  private mutating func advanceRemoveMember(
    _ target: ScenarioFault.MemberTarget, _ system: inout SimulatedSystem
  ) {
    if stage > 0 { return succeed(&system.engine) }
    if case .region = target { return fail(&system.engine) }
    guard let member = system.engine.members(matching: target).first else {
      return scheduleAdvance(Self.retryPause, &system.engine)
    }
    let id = system.engine.members[member].id
    requestMembershipChange(.remove(id), in: system.engine.cluster(of: member), &system)
  }

  /// Removes one member, adds another as a learner, and promotes it.
  private mutating func advanceReplaceMember(
    _ old: Int, with new: Int, in cluster: ClusterID, _ system: inout SimulatedSystem
  ) {
    switch stage {
    case 0: requestMembershipChange(.remove(MemberID(position: old)), in: cluster, &system)
    case 1, 2:
      if advanceAddMember(new, to: cluster, asLearner: true, firstStage: 1, &system) {
        enter(3, wait: Self.retryPause, &system.engine)
      }
    default:
      requestMembershipChange(.promote(MemberID(position: new)), in: cluster, lastStage: 3, &system)
    }
  }

  /// Requests `change`, and moves to the next stage when it has been made. The step succeeds once
  /// it is past `lastStage`.
  private mutating func requestMembershipChange(
    _ change: MembershipChange, in cluster: ClusterID, lastStage: Int = .max,
    _ system: inout SimulatedSystem
  ) {
    if stage > lastStage { return succeed(&system.engine) }
    guard let member = system.engine.memberToContact(forChangeOf: change.member, in: cluster) else {
      return scheduleAdvance(Self.retryPause, &system.engine)
    }
    if system.engine.members[member].roster.reflects(change) {
      // Unless an earlier attempt has promoted it, the member was a voter before the step.
      if case .promoteMember = plan.kind, lastError == nil {
        return handleMembershipResponse(.notLearner, &system.engine)
      }
      return enter(stage + 1, wait: .zero, &system.engine)
    }
    isAwaitingResponse = true
    scheduleAdvance(Self.commandTimeout, &system.engine)
    let request = RequestOwner.operatorStep(index, token: token).request
    system.engine.propose(change, request: request, at: member)
  }

  mutating func handleMembershipResponse(
    _ error: MembershipError?, _ engine: inout Engine
  ) {
    (isAwaitingResponse, lastError) = (false, error)
    switch error {
    case nil: enter(stage + 1, wait: .zero, &engine)
    case .memberNotFound, .memberExists, .notLearner: fail(&engine)
    default: scheduleAdvance(Self.retryPause, &engine)
    }
  }
}

extension Engine {
  /// Returns the member to which an operator sends a change that concerns the member `id`: the
  /// leader, or else a running voter that knows a leader, preferably not `id` itself.
  fileprivate func memberToContact(forChangeOf id: MemberID, in cluster: ClusterID)
    -> MemberIndex?
  {
    if let leader = groups[cluster].leader, isRunning(leader) { return leader }
    let voters = groups[cluster].members.filter {
      isRunning($0) && !members[$0].node.isLearner && members[$0].knownLeader != .none
    }
    return voters.first { members[$0].id != id } ?? voters.first
  }
}
