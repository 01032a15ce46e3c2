import FedsimControlPlane
import FedsimPlans
import FedsimResults
import FedsimSimKernel

// The words with which a report names the clusters of a plan, their faults and operators' steps.
extension Plan {
  /// "one cluster over three regions", "a cluster in each of three regions".
  var topologyText: String {
    let homes = groups.map { group in
      Set(group.members.filter { !$0.joinsLater }.map(\.region))
    }
    let all = Set(homes.joined())
    let places = all.count == 1 ? "one region" : "\(Self.word(all.count)) regions"
    if groups.count == 1 {
      guard all.count == 1, let home = all.first else { return "one cluster over \(places)" }
      return "one cluster in \(regions[home].name)"
    }
    let isEven = homes.allSatisfy { $0.count == 1 }
    if isEven, all.count == groups.count { return "a cluster in each of \(places)" }
    let count = "\(Self.word(groups.count)) clusters"
    return isEven ? "\(count) in \(places)" : "\(count) over \(places)"
  }

  /// "clients use the nearest member"; empty where loads differ in it, or nobody has a choice.
  var clientsText: String {
    guard groups.contains(where: { $0.members.count > 1 }) else { return "" }
    let measured = loads.filter { !$0.isClientOfSteps }
    let choices = Set(
      (measured.isEmpty ? loads : measured).map { $0.member == nil ? $0.memberChoice : nil })
    guard choices.count == 1, let choice = choices.first else { return "" }
    return switch choice {
    case .nearest: "clients use the nearest member"
    case .inTurn: "clients use all members in turn"
    case .own: "clients use only the nearest member"
    case .leader: "clients use the leader"
    case nil: ""
    }
  }

  private static func word(_ number: Int) -> String {
    let words = ["no", "one", "two", "three", "four", "five", "six", "seven", "eight", "nine"]
    return number < words.count ? words[number] : "\(number)"
  }

  /// "aws:eu-central-1 is lost", to stand behind "when".
  func clause(of kind: ScenarioFault.Kind) -> String {
    switch kind {
    case .crash(let target):
      if case .region = target { return "all members in \(name(of: target)) crash" }
      return "\(name(of: target)) crashes"
    case .pause(let target):
      if case .region = target { return "all members in \(name(of: target)) freeze" }
      return "\(name(of: target)) freezes"
    case .slowDisk(let target, _): return "the disk of \(name(of: target)) is slow"
    case .regionLoss(let region): return "\(regions[region].name) is lost"
    case .partition(let from, let to, let bothWays): return cut(from, to, bothWays: bothWays)
    case .linkDelay(let from, let to, let oneWay, let bothWays):
      let time = oneWay.nanoseconds * (bothWays ? 2 : 1) / 1_000_000
      let (one, other) = (regions[from].name, regions[to].name)
      return bothWays
        ? "the round-trip time between \(one) and \(other) is \(time) ms"
        : "the one-way delay from \(one) to \(other) is \(time) ms"
    case .linkLoss(let from, let to, let loss, let bothWays):
      return clause(
        of: .memberLoss(
          from: [.region(from)], to: [.region(to)], partsPerMillion: loss, bothWays: bothWays))
    case .memberLoss(let from, let to, let loss, _):
      let share = UnitTable.percentage.text(loss)
      return "\(share) of the packets between \(names(of: from)) and \(names(of: to)) are lost"
    case .transferLeader(let group, let member):
      return "leadership moves to \(label(of: groups[group].members[member]))"
    case .endpoints(let service, let group, let ready):
      let name = federation?.services[service].name ?? ""
      return
        "\(groups[group].name) is left with \(ready) \(ready == 1 ? "endpoint" : "endpoints") of "
        + "\(name)"
    case .overreach(let group):
      return "\(groups[group].name) requests objects that are not shared with it"
    case .kubernetes(let fault):
      return fault.words(
        region: { regions[$0].name }, zoneNames: { regions[$0].zoneNames },
        cluster: { groups[$0].name }, service: { services[$0].name },
        machine: name
      )
      .clause
    }
  }

  private func cut(
    _ from: [ScenarioFault.Endpoint], _ to: [ScenarioFault.Endpoint], bothWays: Bool
  ) -> String {
    let (one, other) = (names(of: from), names(of: to))
    if bothWays, from.count + to.count >= regions.count {
      return "\(one) \(from.count == 1 ? "is" : "are") cut off"
    }
    return bothWays ? "\(one) and \(other) cannot reach each other" : "\(one) cannot reach \(other)"
  }

  private func names(of side: [ScenarioFault.Endpoint]) -> String {
    side.map { endpoint in
      switch endpoint {
      case .region(let region): regions[region].name
      case .member(let group, let member): label(of: groups[group].members[member])
      }
    }.joined(separator: ", ")
  }

  private func name(of target: ScenarioFault.MemberTarget) -> String {
    switch target {
    case .member(let group, let member): label(of: groups[group].members[member])
    case .leader(let group):
      groups.count == 1 ? "the leader" : "the leader of \(groups[group].name)"
    case .region(let region, let group):
      regions[region].name + (group.map { " (cluster \(groups[$0].name))" } ?? "")
    }
  }

  /// The same for an operator's step.
  func clause(of step: StepPlan) -> String {
    switch step.kind {
    case .addMember(let group, let member, _): "\(label(of: groups[group].members[member])) joins"
    case .promoteMember(let group, let member):
      "\(label(of: groups[group].members[member])) is promoted to voter"
    case .removeMember(let target): "\(name(of: target)) is removed"
    case .replaceMember(let group, let old, let new):
      "\(label(of: groups[group].members[old])) is replaced by "
        + "\(label(of: groups[group].members[new]))"
    case .transferLeader(let group, let member):
      "leadership moves to \(label(of: groups[group].members[member]))"
    case .restart(let group, let members, _, _):
      clause(step.word == "upgrade" ? "upgraded" : "restarted", members: members, of: group)
    case .defragment(let group, let members, _):
      clause("defragmented", members: members, of: group)
    case .saveSnapshot(let group, let members):
      "a snapshot of "
        + (members.count == 1
          ? label(of: groups[group].members[members[0]])
          : members.isEmpty ? "the leader" : "each member of \(groups[group].name)") + " is saved"
    case .disarmAlarm(let group): "the alarms of \(groups[group].name) are disarmed"
    case .loseForever(let target): "\(name(of: target)) is permanently lost"
    case .restoreSnapshot(let group, _, _, _): "\(groups[group].name) is restored from a snapshot"
    case .forceNewCluster(let group, let member, _):
      "\(label(of: groups[group].members[member])) is restarted with --force-new-cluster"
    case .drainCluster(let group): "\(groups[group].name) is drained"
    case .uncordonCluster(let group): "\(groups[group].name) is uncordoned"
    case .changePlacement: "the placement policy changes"
    case .deployment(_, let name, let change):
      "the Deployment \(name) is \(change.action.rawValue)d"
    case .request(let request): "a client sends the request \(request.text)"
    }
  }

  /// Returns a clause such as "etcd is restarted member by member". No `members` means the leader.
  private func clause(_ participle: String, members: [Int], of group: Int) -> String {
    switch members.count {
    case 0: "the leader is \(participle)"
    case 1: "\(label(of: groups[group].members[members[0]])) is \(participle)"
    // Reports recognize a rolling operation by the last three words, also in saved results.
    default: "\(groups[group].name) is \(participle) member by member"
    }
  }
}
