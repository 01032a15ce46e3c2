import JSON
import Plans
import Results
import SimKernel

extension ResolvedPlan {
  func fault(_ fault: ScenarioFault) -> JSONNode {
    let head: JSONNode = [
      "text": .string(fault.text), "start": start(fault.start),
      "for": time(fault.duration, orElse: "the rest of the run"),
    ]
    return head + kind(fault.kind) + (fault.refuses ? ["refuse": .bool(true)] : [:])
  }

  func start(_ start: ScenarioFault.Start) -> JSONNode {
    switch start {
    case .at(let instant): ["at": time(instant)]
    case .leaderElected(let number, let group):
      ["leaderElected": .number(number), "group": groupName(group)]
    case .commitReached(let index, let group):
      ["commitReached": .number(index), "group": groupName(group)]
    case .afterFault(let number, let delay):
      ["afterFault": .string(plan.faults[number].text), "delay": time(delay)]
    case .afterStep(let number, let delay):
      ["afterStep": .string(plan.steps[number].text), "delay": time(delay)]
    }
  }

  private func groupName(_ number: Int?) -> JSONNode {
    number.map { .string(plan.groups[$0].name) } ?? "any"
  }

  private func kind(_ kind: ScenarioFault.Kind) -> JSONNode {
    switch kind {
    case .crash(let target): ["kind": "crash", "target": name(target)]
    case .regionLoss(let region):
      ["kind": "regionLoss", "region": .string(regionName(region))]
    case .partition(let from, let to, let bothWays):
      [
        "kind": "partition", "from": .array(from.map(name)), "to": .array(to.map(name)),
        "bothWays": .bool(bothWays),
      ]
    case .linkDelay(let from, let to, let oneWay, let bothWays):
      ["kind": "linkDelay"] + ends(from, to, bothWays) + ["oneWay": time(oneWay)]
    case .linkLoss(let from, let to, let share, let bothWays):
      ["kind": "linkLoss"] + ends(from, to, bothWays) + ["lossPpm": .number(share)]
    case .memberLoss(let from, let to, let share, let bothWays):
      [
        "kind": "linkLoss", "from": .array(from.map(name)), "to": .array(to.map(name)),
        "bothWays": .bool(bothWays), "lossPpm": .number(share),
      ]
    case .pause(let target): ["kind": "pause", "target": name(target)]
    case .slowDisk(let target, let extra):
      ["kind": "slowDisk", "target": name(target), "extra": time(extra)]
    case .transferLeader(let group, let member):
      ["kind": "transferLeader", "to": .string(memberName(group, member))]
    case .overreach(let group):
      ["kind": "overreach", "group": .string(plan.groups[group].name)]
    case .endpoints(let service, let group, let ready):
      [
        "kind": "endpoints",
        "service": .string(plan.federation?.services[service].name ?? ""),
        "group": .string(plan.groups[group].name), "ready": .number(ready),
      ]
    }
  }

  private func ends(_ from: Int, _ to: Int, _ bothWays: Bool) -> JSONNode {
    [
      "from": .string(regionName(from)), "to": .string(regionName(to)),
      "bothWays": .bool(bothWays),
    ]
  }

  func name(_ target: ScenarioFault.MemberTarget) -> JSONNode {
    switch target {
    case .member(let group, let member): .string(memberName(group, member))
    case .leader(let group): .string("leader of \(plan.groups[group].name)")
    case .region(let region): .string(regionName(region))
    }
  }

  private func name(_ endpoint: ScenarioFault.Endpoint) -> JSONNode {
    switch endpoint {
    case .region(let region): .string(regionName(region))
    case .member(let group, let member): .string(memberName(group, member))
    }
  }

  /// Limits are in the metric's own unit, which stands beside them.
  func rule(_ rule: ExpectRule) -> JSONNode {
    var members: JSONNode = [:]
    switch rule.subject {
    case .invariant(let name): members += ["invariant": .string(name)]
    case .metric(let metric, let statistic):
      let unit = rule.isRatio ? "ppm" : metric.entry.unit.rawValue
      members += [
        "metric": .string(metric.rawValue), "stat": .string(statistic.rawValue),
        rule.comparison.rawValue: .number(rule.limit), "unit": .string(unit),
        "minSamples": .number(rule.minSamples),
      ]
    }
    if !rule.filter.pairs.isEmpty {
      members += ["where": rule.filter.encoded]
    }
    if let window = rule.window {
      let ends = [window.from, window.to].map { SimDuration(nanoseconds: $0).compactText }
      members += ["during": .strings(ends)]
    }
    if let versus = rule.versus { members += ["versus": .string(versus)] }
    if let against = rule.against { members += ["against": against.encoded] }
    return members + ["level": .string(rule.level.rawValue), "hold": .string(rule.hold.text)]
  }
}
