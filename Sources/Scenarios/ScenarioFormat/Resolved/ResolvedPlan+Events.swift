import FedsimControlPlane
import FedsimJSON
import FedsimPlans
import FedsimSimKernel

// These return the starts and kinds of faults and steps as the resolved scenario shows them.
extension ResolvedPlan {
  func write(_ start: ScenarioFault.Start) -> JSONNode {
    switch start {
    case .at(let instant): ["at": .duration(instant)]
    case .leaderElected(let count, let group):
      ["leaderElected": .number(count), "group": group.map(cluster) ?? "any"]
    case .commitReached(let index, let group):
      ["commitReached": .number(index), "group": group.map(cluster) ?? "any"]
    case .afterFault(let index, let delay):
      ["afterFault": .string(plan.faults[index].text), "delay": .duration(delay)]
    case .afterStep(let index, let delay):
      ["afterStep": .string(plan.steps[index].text), "delay": .duration(delay)]
    }
  }

  func write(_ kind: ScenarioFault.Kind) -> JSONNode {
    func linkFaultJSON(_ kind: String, _ from: JSONNode, _ to: JSONNode, _ bothWays: Bool)
      -> JSONNode
    {
      ["kind": .string(kind), "from": from, "to": to, "bothWays": .bool(bothWays)]
    }
    return switch kind {
    case .crash(let target): ["kind": "crash", "target": targetName(target)]
    case .regionLoss(let index): ["kind": "regionLoss", "region": region(index)]
    case .partition(let from, let to, let bothWays):
      linkFaultJSON("partition", endpointNames(from), endpointNames(to), bothWays)
    case .linkDelay(let from, let to, let oneWay, let bothWays):
      linkFaultJSON("linkDelay", region(from), region(to), bothWays) + ["oneWay": .duration(oneWay)]
    case .linkLoss(let from, let to, let loss, let bothWays):
      linkFaultJSON("linkLoss", region(from), region(to), bothWays) + ["lossPpm": .number(loss)]
    case .memberLoss(let from, let to, let loss, let bothWays):
      linkFaultJSON("linkLoss", endpointNames(from), endpointNames(to), bothWays) + [
        "lossPpm": .number(loss)
      ]
    case .pause(let target): ["kind": "pause", "target": targetName(target)]
    case .slowDisk(let target, let extra):
      ["kind": "slowDisk", "target": targetName(target), "extra": .duration(extra)]
    case .transferLeader(let group, let index):
      ["kind": "transferLeader", "to": member(group, index)]
    case .overreach(let group): ["kind": "overreach", "group": cluster(group)]
    case .endpoints(let index, let group, let ready):
      [
        "kind": "endpoints", "service": service(index), "group": cluster(group),
        "ready": .number(ready),
      ]
    case .kubernetes(let fault): write(fault.target) + ["effect": .string(fault.effect.rawValue)]
    }
  }

  func write(_ kind: StepPlan.Kind) -> JSONNode {
    func memberNamesJSON(_ group: Int, _ indexes: [Int]) -> JSONNode {
      ["members": .array(indexes.map { member(group, $0) })]
    }
    return switch kind {
    case .addMember(let group, let new, _): ["member": member(group, new)]
    case .promoteMember(let group, let target), .transferLeader(let group, let target):
      ["target": member(group, target)]
    case .removeMember(let target), .loseForever(let target): ["target": targetName(target)]
    case .replaceMember(let group, let old, let new):
      ["target": member(group, old), "by": member(group, new)]
    case .restart(let group, let indexes, let down, let change):
      memberNamesJSON(group, indexes) + [
        "downFor": .duration(down), "version": .string(change.version?.description),
        "preVote": .bool(change.preVote), "snapshotEvery": .number(change.snapshotEvery),
        "readRetryReusesContext": .bool(change.readRetryReusesContext),
      ]
    case .defragment(let group, let indexes, let takes):
      memberNamesJSON(group, indexes) + ["takes": .string(takes?.compactText)]
    case .saveSnapshot(let group, let indexes): memberNamesJSON(group, indexes)
    case .restoreSnapshot(let group, let indexes, let every, let takes):
      memberNamesJSON(group, indexes) + ["savedEvery": .duration(every), "takes": .duration(takes)]
    case .forceNewCluster(let group, let target, let takes):
      ["target": member(group, target), "takes": .duration(takes)]
    case .drainCluster(let group), .uncordonCluster(let group), .disarmAlarm(let group):
      ["group": cluster(group)]
    case .changePlacement(let new): ["placement": write(ScenarioSchema.placementKeys, new)]
    case .deployment(let group, let name, let change):
      [
        "group": cluster(group), "name": .string(name), "replicas": .number(change.replicas),
        "region": change.region.map(region) ?? .null,
      ]
    case .request(let request) where request.service != nil:
      [
        "service": request.service.map(service) ?? .null, "from": .string(request.origin),
        "region": region(request.region), "group": cluster(request.group),
        "endpoints": .number(request.endpoints), "timeout": .string(request.timeout?.compactText),
      ]
    case .request(let request):
      [
        "object": .string(request.object.text), "from": .string(request.origin),
        "region": region(request.region), "group": cluster(request.group),
        "value": .string(request.value), "timeout": .string(request.timeout?.compactText),
      ]
    }
  }

  private func write(_ target: KubernetesFault.Target) -> JSONNode {
    switch target {
    case .zone(let index, let zone):
      ["kind": "zoneLoss", "region": region(index), "zone": .number(zone)]
    case .component(let component, let target):
      ["kind": "process", "process": .string(component.rawValue), "target": targetName(target)]
    case .pods(let index, let group, let count):
      [
        "kind": "pods", "service": service(index), "group": group.map(cluster) ?? .null,
        "count": .number(count),
      ]
    case .nodes(let group, let index, let zone, let count):
      [
        "kind": "nodes", "group": group.map(cluster) ?? .null, "region": index.map(region) ?? .null,
        "zone": .number(zone), "count": .number(count),
      ]
    }
  }

  private func targetName(_ target: ScenarioFault.MemberTarget) -> JSONNode {
    switch target {
    case .member(let group, let index): member(group, index)
    case .leader(let group): .string("leader of \(plan.groups[group].name)")
    case .region(let index, let group):
      .string(plan.regions[index].name + (group.map { " of \(plan.groups[$0].name)" } ?? ""))
    }
  }

  private func endpointNames(_ endpoints: [ScenarioFault.Endpoint]) -> JSONNode {
    .array(
      endpoints.map { endpoint in
        switch endpoint {
        case .region(let index): region(index)
        case .member(let group, let index): member(group, index)
        }
      })
  }
}
