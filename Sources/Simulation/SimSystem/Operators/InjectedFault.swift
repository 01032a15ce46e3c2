import FedsimControlPlane
import FedsimFederation
import FedsimPlans
import FedsimRaftCore
import FedsimRaftHost
import FedsimResults
import FedsimSimClients
import FedsimSimEngine
import FedsimSimFederation
import FedsimSimKernel

/// One fault of the plan, and the members that it has affected.
struct InjectedFault: Sendable {
  let index: Int
  let plan: ScenarioFault
  private(set) var hasBegun: Bool = false
  /// The members that the fault's target referred to when it began.
  private var members: [MemberIndex] = []
  /// The regions that it affected at that time.
  private var regions: [Int] = []

  init(index: Int, plan: ScenarioFault) { (self.index, self.plan) = (index, plan) }

  /// Begins or ends the fault.
  mutating func inject(begins: Bool, _ system: inout SimulatedSystem) {
    hasBegun = true
    system.notifyClients(of: .operatorActs)
    let affectsMembers = if case .endpoints = plan.kind { false } else { true }
    if begins { regions = affectedRegions(system.engine) }
    for region in regions {
      system.engine.recordRegionFault(in: region, begins: begins, affectsMembers: affectsMembers)
    }
    if begins {
      system.engine.beginDisruption(plan.kind.isInstant ? .instant : .temporary, by: .fault(index))
    } else {
      system.engine.endDisruption(by: .fault(index))
    }
    emit(begins ? .faultStarted : .faultEnded, &system.engine)
    system.context.federation?.attributeToNewestFault(system.context.engine)
    if begins { system.context.federation?.watchLeases(&system.context.engine) }
    apply(begins: begins, &system)
    system.notifyClients(of: .faultChanged)
    system.context.updateKeepAliveTimeouts()
    if plan.kind.isInstant { emit(.faultEnded, &system.engine) }
    if !begins {
      system.context.federation?.replication.recordRecovery(at: system.context.engine.now)
    }
  }

  private func emit(_ kind: TimelineEvent.Kind, _ engine: inout Engine) {
    let event = TimelineEvent(
      time: engine.now.nanoseconds, kind: kind, fault: index, text: plan.text)
    engine.emit(.timeline(event))
  }

  private mutating func apply(begins: Bool, _ system: inout SimulatedSystem) {
    switch plan.kind {
    case .crash(let target):
      for member in victims(target, begins: begins, system.engine) {
        system.setDown(member, begins, hostSurvives: true)
      }
    case .pause(let target):
      for member in victims(target, begins: begins, system.engine) {
        if begins { system.engine.pause(member) } else { system.engine.resume(member) }
      }
    case .slowDisk(let target, let delay):
      for member in victims(target, begins: begins, system.engine) {
        system.engine.withMember(member) { $0.disk.extra += begins ? delay : .zero - delay }
      }
    case .regionLoss(let region): system.setRegion(region, isLost: begins)
    case .linkDelay, .linkLoss, .memberLoss, .partition:
      system.engine.setNetworkFault(index, begins: begins)
      if begins, plan.refuses {
        system.context.federation?.transport.network.resetRefusedConnections(&system.context.engine)
      }
      for region in regions {
        system.context.federation?.trace(
          begins ? .cut : .joined, inRegion: region, system.context.engine)
      }
    case .transferLeader(let group, let position):
      guard begins, let leader = system.engine.groups[ClusterID(group)].leader else { return }
      system.engine.transferLeadership(from: leader, to: MemberID(position: position))
      system.dispatchPendingWork()
    case .overreach(let group):
      if begins {
        system.context.federation?.requestUnsharedObjects(
          by: ClusterID(group), &system.context.engine)
      }
    case .kubernetes(let fault): apply(fault, begins: begins, &system)
    case .endpoints(let service, let group, let ready):
      system.context.federation?.setEndpointFault(
        ready, of: ServiceID(service), in: ClusterID(group), begins: begins, &system.context.engine)
    }
  }

  private mutating func apply(
    _ fault: KubernetesFault, begins: Bool, _ system: inout SimulatedSystem
  ) {
    if begins { members = system.engine.members(matching: fault.target) }
    if case .component(.agent, let target) = fault.target {
      if begins {
        members =
          system.context.federation?.agentHosts(matching: target, system.context.engine) ?? members
      }
      system.context.federation?.crashAgents(
        beside: members, begins: begins, &system.context.engine)
    }
    system.notifyClients(of: .kubernetesFault(index, fault, members: members, begins: begins))
    for member in members where fault.effect == .powerLoss {
      system.engine.setMachine(of: member, isLost: begins)
      system.setDown(member, begins, hostSurvives: false)
    }
    for cluster in system.engine.groups.indices { system.engine.updateReachableLeader(of: cluster) }
  }

  /// Returns the members that `target` referred to when the fault began.
  private mutating func victims(
    _ target: ScenarioFault.MemberTarget, begins: Bool, _ engine: Engine
  )
    -> [MemberIndex]
  {
    if begins { members = engine.members(matching: target) }
    return members
  }

  /// Returns the regions in which the fault may stop something or cut it off.
  private func affectedRegions(_ engine: Engine) -> [Int] {
    switch plan.kind {
    case .regionLoss(let region): [region]
    case .partition(let sources, _, _):
      sources.map { endpoint in
        switch endpoint {
        case .region(let region): region
        case .member(let group, let position): engine.plan.groups[group].members[position].region
        }
      }
    case .crash(let target), .pause(let target):
      engine.members(matching: target).map { engine.region(of: $0) }
    case .endpoints(_, let group, _): [engine.region(of: ClusterID(group))]
    case .kubernetes(let fault):
      fault.effect == .powerLoss
        ? engine.members(matching: fault.target).map { engine.region(of: $0) } : []
    case .linkDelay, .linkLoss, .memberLoss, .slowDisk, .transferLeader, .overreach: []
    }
  }
}
