import FedsimPlans
import FedsimResults
import FedsimSimKernel

extension PlanBuilder {
  /// A short name for charts: "cut eu-west-1".
  func faultText(_ kind: ScenarioFault.Kind) -> String {
    switch kind {
    case .crash(let target): "crash \(text(of: target))"
    case .pause(let target): "pause \(text(of: target))"
    case .slowDisk(let target, _): "slow disk \(text(of: target))"
    case .regionLoss(let region): "lose \(regions[region].shortName)"
    case .partition(let from, let to, let bothWays):
      cutText(from, to) + (bothWays ? "" : " one way")
    case .linkDelay(let from, let to, let oneWay, let bothWays):
      "\(linkText(from, to, bothWays)) at \(durationText(oneWay.nanoseconds * (bothWays ? 2 : 1)))"
    case .linkLoss(let from, let to, let loss, let bothWays):
      "\(linkText(from, to, bothWays)) loses \(UnitTable.percentage.text(loss))"
    case .memberLoss(let from, let to, let loss, let bothWays):
      from.map(text(of:)).joined(separator: "+") + (bothWays ? " - " : " to ")
        + to.map(text(of:)).joined(separator: "+") + " loses \(UnitTable.percentage.text(loss))"
    case .transferLeader(let group, let member):
      "move leader to \(memberText(group, member))"
    case .endpoints(let service, _, let ready):
      "\(ready) endpoints of \(federation?.services[service].name ?? "")"
    case .overreach(let group): "unauthorized requests from \(groups[group].plan.name)"
    case .kubernetes(let fault):
      fault.words(
        region: { regions[$0].shortName }, zoneNames: { regions[$0].plan.zoneNames },
        cluster: { groups[$0].plan.name },
        service: { services[$0].name }, machine: text
      ).name
    }
  }

  private func cutText(_ from: [ScenarioFault.Endpoint], _ to: [ScenarioFault.Endpoint]) -> String {
    let names = from.map(text(of:)).joined(separator: "+")
    let isWhole = from.count + to.count >= regions.count
    return isWhole
      ? "cut \(names)" : "cut \(names) from \(to.map(text(of:)).joined(separator: "+"))"
  }

  private func linkText(_ from: Int, _ to: Int, _ bothWays: Bool) -> String {
    regions[from].shortName + (bothWays ? " - " : " to ") + regions[to].shortName
  }

  func text(of target: ScenarioFault.MemberTarget) -> String {
    switch target {
    case .member(let group, let member): memberText(group, member)
    case .leader(let group): groups.count == 1 ? "leader" : "\(groups[group].plan.name)/leader"
    case .region(let region, let group):
      (group.map { groups[$0].plan.name + "/" } ?? "") + regions[region].shortName
    }
  }

  func text(of endpoint: ScenarioFault.Endpoint) -> String {
    switch endpoint {
    case .region(let region): regions[region].shortName
    case .member(let group, let member): memberText(group, member)
    }
  }

  func memberText(_ group: Int, _ member: Int) -> String {
    let name = groups[group].plan.members[member].name
    return groups.count == 1 ? name : "\(groups[group].plan.name)/\(name)"
  }
}
