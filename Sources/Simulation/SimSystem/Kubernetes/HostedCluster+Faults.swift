import FedsimControlPlane
import FedsimFederation
import FedsimPlans
import FedsimSimClients
import FedsimSimEngine
import FedsimSimKernel

extension HostedCluster {
  mutating func handle(_ change: SystemChange, _ context: inout ClientContext) {
    switch change {

    case .regionChanged(let region, let isLost):
      setPower(in: region, isLost: isLost, at: context.now)
    case .siteDestroyed(group, let region): setPower(in: region, isLost: true, at: context.now)
    case .kubernetesFault(let index, let fault, let members, let begins):
      if case .pods(let service, let wanted, let count) = fault.target {
        let pods = context.endpoints.victims(
          ofFault: index, service: service, group: wanted, count: count, in: self.index)
        return inject(fault.effect, into: pods, begins: begins, at: context.now)
      }
      if begins {
        let positions = members.filter { context.engine.cluster(of: $0) == group }
          .map { context.engine.position(of: $0) }
        victims[index] = processes(
          hitBy: fault.target, machines: positions.compactMap(machines.firstIndex(of:)))
        if case .component(.agent, let target) = fault.target,
          target == .leader(group: group.number) || !positions.isEmpty
        {
          agentFaults.insert(index)
        }
      }
      for process in victims[index] ?? [] {
        model.inject(fault.effect, into: process, begins: begins, at: context.now)
      }
      guard !begins else { return }
      victims[index] = nil
      agentFaults.remove(index)
    case .clusterRebuilt(group, let founders): restore(on: founders, &context)
    case .rolloutDue(let step) where context.engine.plan.steps[step].route == .direct:
      for rollout in context.engine.plan.steps[step].rollouts where rollout.group == group.number {
        model.begin(rollout.change, number: step, at: context.now)
      }
    default: break
    }
  }

  private mutating func inject(
    _ effect: ProcessFault, into pods: [(id: ObjectID, node: Int)], begins: Bool, at now: SimTime
  ) {
    for pod in pods {
      if effect == .crash {
        podCrashes[pod.id, default: 0] += begins ? 1 : -1
        guard podCrashes[pod.id] == (begins ? 1 : 0) else { continue }
        model.setCrashed(begins, pod: pod.id, at: now)
      } else {
        model.inject(effect, into: model.kubelet(of: pod.node), begins: begins, at: now)
      }
    }
  }

  private mutating func setPower(in region: Int, isLost: Bool, at now: SimTime) {
    let locations = layout.locations
    for process in model.processes(at: { locations[$0].region == region }) {
      model.inject(.powerLoss, into: process, begins: isLost, at: now)
    }
  }

  /// Returns the processes that `target` refers to now. `machines` are those of the etcd members
  /// that it names.
  private func processes(hitBy target: KubernetesFault.Target, machines: [Int]) -> [ProcessID] {
    switch target {
    case .zone(let region, let zone):
      return model.processes { layout.locations[$0].matches(region: region, zone: zone) }
    case .nodes(let wanted, let region, let zone, let count):
      guard wanted == nil || wanted == group.number else { return [] }
      let kubelets = (count == nil ? layout.nodes.indices : layout.podNodes).filter(
        model.hasMachine
      )
      .filter { layout.location(ofNode: $0).matches(region: region, zone: zone) }.map(
        model.kubelet)
      let ranked = kubelets.filter { !model.isFaulty($0) } + kubelets.filter(model.isFaulty)
      return count.map { Array(ranked.prefix($0)) } ?? kubelets
    case .pods: preconditionFailure("pods are not processes")
    case .component(.machine, _): return model.processes(at: machines.contains)
    case .component(.agent, let target):
      guard layout.addOns?.election != nil, target.group ?? group.number == group.number else {
        return []
      }
      let active = addOnLeader.map { [$0] } ?? []
      return (target == .leader(group: group.number) ? active : machines).map(model.addOn)
    case .component(let component, let target):
      guard let kind = component.manager else { return machines.map(model.server) }
      let active = model.leaderMachine(of: kind).map { [$0] } ?? []
      return (target == .leader(group: group.number) ? active : machines).map {
        model.manager(kind, on: $0)
      }
    }
  }
}
