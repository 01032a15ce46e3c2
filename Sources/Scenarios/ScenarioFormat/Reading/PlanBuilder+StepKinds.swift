import FedsimControlPlane
import FedsimJSON
import FedsimPlans
import FedsimText

extension PlanBuilder {
  /// The members that a step brings in, appended to their group; empty for most steps, nil after a
  /// report.
  mutating func newMembers(of view: ObjectView) -> (group: Int, members: [Int])? {
    switch view.text("do") {
    case "addLearner", "addMember":
      guard let region = region(view.node("region")), let group = stepGroup(view) else {
        return nil
      }
      return (group, [join(group, region)])
    case "replaceMember":
      guard let old = stepMember(view) else { return nil }
      let home = groups[old.group].plan.members[old.member].region
      let region = view.node("region") == nil ? home : region(view.node("region"))
      return region.map { (old.group, [join(old.group, $0)]) }
    case "restoreSnapshot":
      guard let group = stepGroup(view) else { return nil }
      var members: [Int] = []
      for (region, entry) in byRegion(view.entries("members")) {
        let count = SchemaType.memberCount.baseUnitsAssumingUnit(entry.value) ?? 1
        for _ in 0..<count { members.append(join(group, region)) }
      }
      return (group, members)
    default: return nil
    }
  }

  /// A member of `group` that joins in the course of the run.
  private mutating func join(_ group: Int, _ region: Int) -> Int {
    let number = groups[group].plan.members.count(where: { $0.region == region })
    var member = newMember(number, in: region, disk: groups[group].disks[region])
    member.joinsLater = true
    groups[group].plan.members.append(member)
    return groups[group].plan.members.count - 1
  }

  mutating func stepKind(
    _ view: ObjectView, _ new: (group: Int, members: [Int])?
  ) -> StepPlan.Kind? {
    let word = view.text("do") ?? ""
    switch word {
    case "addLearner", "addMember":
      guard let new, let member = new.members.first else { return nil }
      return .addMember(group: new.group, member: member, isLearner: word == "addLearner")
    case "replaceMember":
      // What is wrong with the target was said when its successor was declared.
      guard let new, let member = new.members.first, let name = view.text("target"),
        let old = position(named: name, in: new.group)
      else { return nil }
      return .replaceMember(group: new.group, old: old, new: member)
    case "promoteMember":
      return stepMember(view).map { .promoteMember(group: $0.group, member: $0.member) }
    case "removeMember": return stepTarget(view).map { .removeMember($0) }
    case "destroy": return target(view).map { .loseForever($0) }
    case "transferLeader":
      guard case .transferLeader(let group, let member)? = transfer(view) else { return nil }
      return .transferLeader(group: group, member: member)
    case "restart", "upgrade": return restart(view)
    case "defragment":
      return rolled(view).map {
        .defragment(
          group: $0.group, members: $0.members, takes: view.duration("takes"))
      }
    case "disarmAlarm": return stepGroup(view).map { .disarmAlarm(group: $0) }
    case "restoreSnapshot":
      guard let new else { return nil }
      return .restoreSnapshot(
        group: new.group, members: new.members,
        savedEvery: view.durationOrDefault("savedEvery"),
        takes: view.durationOrDefault("takes"))
    case "forceNewCluster":
      return stepMember(view).map {
        .forceNewCluster(
          group: $0.group, member: $0.member, takes: view.durationOrDefault("takes"))
      }
    case "saveSnapshot":
      return rolled(view).map { .saveSnapshot(group: $0.group, members: $0.members) }
    case "drainCluster": return hubMember(view).map { .drainCluster(group: $0) }
    case "uncordonCluster": return hubMember(view).map { .uncordonCluster(group: $0) }
    case "changePlacement": return newPlacement(view).map { .changePlacement($0) }
    default:
      let action = DeploymentChange.Action.allCases.first { word == "\($0.rawValue)Deployment" }
      return action.flatMap { deploymentStep(view, $0) }
    }
  }

  private func position(named text: String, in group: Int) -> Int? {
    let name = text.split(separator: "/").last.map(String.init) ?? text
    return groups[group].plan.members.firstIndex { $0.name == name }
  }

  private mutating func restart(_ view: ObjectView) -> StepPlan.Kind? {
    var change = StepPlan.MemberChange()
    if view.text("do") == "upgrade" {
      if let preset = view.text("preset").flatMap(GroupPreset.named) {
        change.version = preset.version
      }
      change.version = version(view) ?? change.version
      change.snapshotEvery = change.version?.snapshotEvery
      change.readRetryReusesContext = change.version?.readRetryReusesContext
      change.preVote = view.flag("preVote")
      if change == StepPlan.MemberChange(), view.node["version"] == nil {
        findings.add(
          .missingKey, "an upgrade needs \"version\", \"preset\" or \"preVote\"",
          at: view.node.span.opening,
          help: "to restart members without changing them, use \"restart\"")
        return nil
      }
    }
    let down = view.durationOrDefault("downFor")
    guard let (group, members) = rolled(view) else { return nil }
    if let version = change.version { warnOfJump(to: version, of: group, view) }
    return .restart(group: group, members: members, down: down, change)
  }

  /// etcd's members refuse to run beside others that are more than one minor version older, or
  /// newer at all (membership/cluster.go, mustDetectDowngrade).
  private mutating func warnOfJump(to version: EtcdVersion, of group: Int, _ view: ObjectView) {
    let before = versions[group] ?? groups[group].plan.version
    versions[group] = version
    guard !(0...1 ~= version.minor - before.minor) else { return }
    findings.add(
      .refusedByEtcd, "etcd can only be upgraded, and only by one minor version at a time",
      at: view.node.span.opening,
      label: "\(before) to \(version)")
  }

  // MARK: - Whom

  private mutating func stepGroup(_ view: ObjectView) -> Int? {
    if let node = view.node("group") { return group(node) }
    if groups.count == 1 { return 0 }
    if view.node["group"] == nil, !groups.isEmpty {
      findings.add(
        .missingKey, "the scenario has several clusters, so this step must name one",
        at: view.node.span.opening, help: "add \"group\"")
    }
    return nil
  }

  /// The members that a step takes one after the other; none for whoever leads then.
  private mutating func rolled(_ view: ObjectView) -> (group: Int, members: [Int])? {
    guard view.node("target") != nil else {
      return stepGroup(view).map { ($0, Array(groups[$0].plan.members.indices)) }
    }
    switch stepTarget(view) {
    case .member(let group, let member): return (group, [member])
    case .leader(let group): return (group, [])
    case .region, nil: return nil
    }
  }

  private mutating func stepMember(_ view: ObjectView) -> (group: Int, member: Int)? {
    guard let node = view.node("target"), let text = node.string else { return nil }
    let isMember = groups.map(\.plan).contains { group in
      group.members.contains { text == $0.name || text.hasSuffix("/" + $0.name) }
    }
    // The nearest name to that of a mistyped learner could be a voter's.
    let isUnknownLearner = !isMember && view.text("do") == "promoteMember"
    guard text == "leader" || namesSeveralMembers(text) || isUnknownLearner else {
      return namedMember(text, in: view.node("group"), at: node.span, orElse: [])
    }
    rejectTarget(text, of: view)
    return nil
  }

  /// Returns whether `text` is the name of a region or a cluster, and not that of a member.
  func namesSeveralMembers(_ text: String) -> Bool {
    (regionIndex[text] != nil || groups.contains { $0.plan.name == text })
      && !groups.contains { $0.plan.members.contains { $0.name == text } }
  }

  /// Reports that a step's target `text` is not a member's name. It lists the suitable members in
  /// that region or cluster, or all suitable members if there are none.
  private mutating func rejectTarget(_ text: String, of view: ObjectView) {
    let chosen = group(view.node("group"))
    let needsLearner = view.text("do") == "promoteMember"
    let added = zip(root.views("steps"), newcomers).filter { $0.0.text("do") == "addLearner" }
    var suitable: [String] = []
    var meant: [String] = []
    for (number, group) in groups.map(\.plan).enumerated() where chosen == nil || number == chosen {
      let learners = added.compactMap(\.1).filter { $0.group == number }.flatMap(\.members)
      for (position, member) in group.members.enumerated()
      where !needsLearner || member.isLearner || learners.contains(position) {
        let name = quoted("\(group.name)/\(member.name)")
        suitable.append(name)
        if member.region == regionIndex[text] || group.name == text { meant.append(name) }
      }
    }
    let names = meant.isEmpty ? suitable : meant
    findings.add(
      .unknownMember, "the target of this step must be a single member", at: view.caret("target"),
      label: "this step needs the name of a \(needsLearner ? "learner" : "member")",
      help: names.isEmpty
        ? "first add one with the step \"addLearner\"" : "choose from \(names.abbreviated(to: 9))")
  }

  private mutating func stepTarget(_ view: ObjectView) -> ScenarioFault.MemberTarget? {
    guard let text = view.text("target"), text != "leader",
      regionIndex[text] != nil || namesSeveralMembers(text)
    else { return target(view) }
    rejectTarget(text, of: view)
    return nil
  }

  // MARK: - Words

  /// A short name for charts: "replace us-east-1a".
  func stepText(_ step: StepPlan) -> String {
    switch step.kind {
    case .addMember(let group, let member, _): "add \(memberText(group, member))"
    case .promoteMember(let group, let member): "promote \(memberText(group, member))"
    case .removeMember(let target): "remove \(text(of: target))"
    case .replaceMember(let group, let old, let new):
      "replace \(memberText(group, old)) with \(groups[group].plan.members[new].name)"
    case .transferLeader(let group, let member): "move leader to \(memberText(group, member))"
    case .restart(let group, let members, _, _):
      "\(step.word) \(restartText(group, members))"
    case .defragment(let group, let members, _): "defragment \(restartText(group, members))"
    case .saveSnapshot(let group, let members): "snapshot of \(restartText(group, members))"
    case .disarmAlarm(let group): "disarm alarm in \(groups[group].plan.name)"
    case .loseForever(let target): "destroy \(text(of: target))"
    case .restoreSnapshot(let group, _, _, _): "restore \(groups[group].plan.name)"
    case .forceNewCluster(let group, let member, _):
      "force new cluster from \(memberText(group, member))"
    case .drainCluster(let group): "drain \(groups[group].plan.name)"
    case .uncordonCluster(let group): "uncordon \(groups[group].plan.name)"
    case .changePlacement: "change placement"
    case .request(let request): request.text
    case .deployment(let group, let name, let change):
      step.route == .direct && isDelivered(name)
        ? "edit \(groups[group].plan.name)/\(name)"
        : groups.count == 1 || !step.furtherRollouts.isEmpty || step.route != .direct
          ? "\(change.action.rawValue) \(name)"
          : "\(change.action.rawValue) \(groups[group].plan.name)/\(name)"
    }
  }

  private func restartText(_ group: Int, _ members: [Int]) -> String {
    if members.isEmpty { return text(of: .leader(group: group)) }
    return members.count == 1 ? memberText(group, members[0]) : groups[group].plan.name
  }
}
