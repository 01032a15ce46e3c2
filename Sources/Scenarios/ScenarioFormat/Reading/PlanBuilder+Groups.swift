import FedsimJSON
import FedsimPlans
import FedsimRegions
import FedsimResults
import FedsimSimKernel

extension PlanBuilder {
  /// Members of one group at most; more would be no etcd.
  private static let memberLimit = 51

  mutating func readGroups() {
    for view in root.views("groups") {
      if let each = view.node("perRegion") {
        readGroupsPerRegion(view, each)
      } else {
        readSingleGroup(view)
      }
    }
  }

  private mutating func readSingleGroup(_ view: ObjectView) {
    guard let name = view.text("name") else { return }
    guard let node = view.node("members") else {
      return requireAnyKey(
        of: ["members", "perRegion"], in: view,
        help: "use \"members\": { REGION: 3 } for one cluster, or \"perRegion\": 3 for a cluster "
          + "in each region")
    }
    for key in ["regions", "clusters"] { rejectIfSet(key, in: view, "requires \"perRegion\"") }
    let errorsBefore = findings.errorCount
    let voters = drafts(node)
    let learners = view.node("learners").map { drafts($0, areLearners: true) } ?? []
    if voters.isEmpty {
      if findings.errorCount == errorsBefore && node.members?.isEmpty == true {
        findings.add(.outOfRange, "the cluster has no members", at: node.caret)
      }
      return
    }
    addGroup(name, view, voters + learners, at: view.nameSpan)
  }

  private mutating func readGroupsPerRegion(_ view: ObjectView, _ each: JSONNode) {
    for key in ["members", "leader", "learners"] {
      guard let other = view.node(key) else { continue }
      findings.add(
        .conflictingKeys, "\"\(key)\" cannot be used with \"perRegion\"", at: other.caret,
        related: [(each.span, "\"perRegion\" is given here")])
    }
    guard let count = view.integer("perRegion") else { return }
    var chosen = Array(regions.indices)
    if view.node("regions") != nil {
      chosen = []
      for node in view.elements("regions") {
        if let index = region(node), !chosen.contains(index) { chosen.append(index) }
      }
    }
    for index in chosen {
      let drafts = Array(repeating: MemberDraft(region: index), count: count)
      guard let clusters = view.integer("clusters") else {
        addGroup(regions[index].name, view, drafts, at: view.nameSpan)
        continue
      }
      for number in 1...max(1, clusters) {
        let before = groups.count
        addGroup("\(regions[index].name)-\(number)", view, drafts, at: view.nameSpan)
        // The other clusters of this region would repeat the error.
        if groups.count == before { break }
      }
    }
  }

  /// Returns the members that an object of counts by region, or a list, declares.
  private mutating func drafts(_ node: JSONNode, areLearners: Bool = false) -> [MemberDraft] {
    var drafts: [MemberDraft] = []
    for (region, member) in byRegion(node.members ?? []) {
      let count = SchemaType.memberCount.baseUnitsAssumingUnit(member.value) ?? 1
      drafts += Array(
        repeating: MemberDraft(region: region, isLearner: areLearners), count: Int(count))
    }
    for element in node.elements ?? [] {
      let view =
        element.members == nil ? nil : ObjectView(element, ScenarioSchema.memberKeys.object)
      guard let index = region(view?.node("region") ?? element) else { continue }
      if let view, let zone = view.integer("zone"), zone >= regions[index].zones {
        findings.add(
          .outOfRange, "region \(quoted(regions[index].name)) has no zone \(zone)",
          at: view.caret("zone"), help: "its zones are 0 to \(regions[index].zones - 1)")
      }
      drafts.append(MemberDraft(region: index, isLearner: areLearners, view: view))
    }
    return drafts
  }

  private mutating func addGroup(
    _ name: String, _ view: ObjectView, _ drafts: [MemberDraft], at span: SourceSpan
  ) {
    if let twin = groupSpans[name] {
      findings.add(
        .duplicateName, "cluster \(quoted(name)) is declared twice", at: span,
        related: [(twin, "first here")])
      return
    }
    let membersSpan = view.caret(view.node("members") == nil ? "perRegion" : "members")
    guard drafts.count <= Self.memberLimit else {
      findings.add(
        .outOfRange, "cluster \(quoted(name)) has \(drafts.count) members", at: membersSpan,
        label: "at most \(Self.memberLimit)")
      return
    }
    let preset = view.text("preset").flatMap(GroupPreset.named) ?? GroupPreset.all[0]
    let version = version(view) ?? preset.version
    warnOfRefusedLearners(drafts.count(where: \.isLearner), view, version: version)
    var group = read(ScenarioSchema.groupKeys, from: view, onto: preset.plan(version: version))
    let ticks = electionTicks(view, heartbeat: group.heartbeat, default: preset.electionTimeout)
    (group.name, group.electionTicks) = (name, ticks ?? 2)
    if view.duration("requestTimeout") == nil {
      group.requestTimeout = EtcdTiming.baseRequestTimeout + group.electionTimeout * 2
    }
    let disks = diskTable(view)
    group.members = members(drafts, view, disks: disks, heartbeat: group.heartbeat)
    let leader = view.text("leader")?.trimmingPrefix(name + "/")
    group.preferredLeader = group.members.firstIndex { $0.name == leader ?? "" && !$0.isLearner }
    group.preferredLeaderRegion =
      group.preferredLeader.map { group.members[$0].region } ?? leaderRegion(view, drafts)
    let hasOwnTimeout =
      view.node("electionTimeout") != nil
      || preset.electionTimeout != GroupPreset.all[0].electionTimeout
    if !hasOwnTimeout { applyFederationElectionTimeout(to: &group) }
    groupSpans[name] = span
    var draft = GroupDraft(
      plan: group, disks: disks, span: span, membersSpan: membersSpan,
      electionSpan: view.node("electionTimeout")?.caret ?? span,
      heartbeatSpan: view.node("heartbeat")?.caret ?? span,
      writesHeartbeat: view.node("heartbeat") != nil, hasDoubtfulTiming: ticks == nil)
    for label in view.entries("labels") { draft.labels[label.key] = label.value.string }
    groups.append(draft)
  }

  /// Gives `group` the election timeout of the federation's own servers, if it has any. The group
  /// keeps its request timeout, and starts with a leader because a first election would take long.
  private func applyFederationElectionTimeout(to group: inout GroupPlan) {
    let preset = root.view("federation")?.text("preset").flatMap(FederationPreset.init)
    guard let timeout = preset?.electionTimeout, root.node("kubernetes") == nil else { return }
    let ticks = Int(timeout.nanoseconds / group.heartbeat.nanoseconds)
    group.electionTicks = max(group.electionTicks, ticks)
    group.preferredLeaderRegion = group.preferredLeaderRegion ?? group.members.first?.region
  }

  private mutating func warnOfRefusedLearners(
    _ count: Int, _ view: ObjectView, version: EtcdVersion
  ) {
    guard count > 1, !version.allowsSeveralLearners else { return }
    findings.add(
      .refusedByEtcd, "etcd \(version) allows only one learner", at: view.caret("learners"),
      label: "\(count) learners",
      help: "keep one learner, or use etcd 3.6 or later with --max-learners=\(count)")
  }

  /// Returns the etcd release that a group or an upgrade names, and reports an unsupported one.
  mutating func version(_ view: ObjectView) -> EtcdVersion? {
    guard let text = view.text("version") else { return nil }
    if let version = EtcdVersion(text) {
      if version.nearestKnown != version {
        findings.add(
          .withoutEffect, "etcd \(text) is newer than this version of fedsim knows",
          at: view.caret("version"), label: "simulated as \(version.nearestKnown)")
      }
      return version
    }
    findings.add(
      .outOfRange, "unsupported etcd version \(quoted(text))",
      at: view.caret("version"),
      help: "use a release of etcd 3 from 3.4.0 on, or a minor version such as \"3.5\"")
    return nil
  }

  // MARK: - Members

  private mutating func members(
    _ drafts: [MemberDraft], _ view: ObjectView, disks: [DistributionPlan], heartbeat: SimDuration
  ) -> [MemberPlan] {
    var counts = Array(repeating: 0, count: regions.count)
    return drafts.map { draft in
      var member = newMember(counts[draft.region], in: draft.region, disk: disks[draft.region])
      counts[draft.region] += 1
      member.isLearner = draft.isLearner
      member.zone = min(draft.view?.integer("zone") ?? member.zone, regions[draft.region].zones - 1)
      member.diskThroughput =
        view.baseUnits("diskThroughput") ?? DiskProfile.named(member.disk.name)?.throughput
        ?? member.diskThroughput
      member.hasLogDisk = view.flag("dedicatedWalDisk") ?? member.hasLogDisk
      member.electionTicks = draft.view?.baseUnits("electionTimeout").map {
        max(2, Int($0 / max(1, heartbeat.nanoseconds)))
      }
      return read(ScenarioSchema.memberKeys, from: draft.view, onto: member)
    }
  }

  /// Returns a voter that follows `count` other members of its group in `region`.
  func newMember(_ count: Int, in region: Int, disk: DistributionPlan) -> MemberPlan {
    MemberPlan(
      name: memberName(regions[region].shortName, count), region: region,
      zone: count % regions[region].zones, isLearner: false, disk: disk)
  }

  /// "us-east-1a"; a region that ends with a letter gets a hyphen between: "lab-a".
  private func memberName(_ region: String, _ number: Int) -> String {
    let letters = "abcdefghijklmnopqrstuvwxyz".map(String.init)
    let suffix = number < 26 ? letters[number] : letters[number / 26 - 1] + letters[number % 26]
    return region + (region.last?.isNumber == true ? "" : "-") + suffix
  }

  private mutating func leaderRegion(_ view: ObjectView, _ drafts: [MemberDraft]) -> Int? {
    // A local group starts out led by its first member, beside the clients of its region.
    if view.node("perRegion") != nil { return drafts.first?.region }
    guard let node = view.node("leader") else { return nil }
    guard let index = region(node) else { return nil }
    if drafts.contains(where: { $0.region == index && !$0.isLearner }) { return index }
    findings.add(
      .unknownMember,
      "the leader cannot be in \(quoted(regions[index].name)), where the cluster has no voter",
      at: node.span, related: [(view.caret("members"), "its members")])
    return nil
  }

  /// Returns the election timeout in heartbeat intervals, or nil after reporting it as too short.
  private mutating func electionTicks(
    _ view: ObjectView, heartbeat: SimDuration, default timeout: SimDuration
  ) -> Int? {
    let heartbeat = heartbeat.nanoseconds
    let election = view.baseUnits("electionTimeout") ?? timeout.nanoseconds
    let ticks = election / heartbeat
    let span = (view.node("electionTimeout") ?? view.node("heartbeat"))?.caret ?? view.nameSpan
    if ticks < 2 {
      findings.add(
        .impossibleTiming, "the election timeout is shorter than two heartbeats", at: span,
        label: "\(durationText(election)), with a heartbeat of \(durationText(heartbeat))",
        help: "etcd requires at least 5 heartbeats")
      return nil
    }
    if election % heartbeat != 0 {
      findings.add(
        .withoutEffect, "electionTimeout is not a multiple of heartbeat", at: span,
        label: "rounded down to \(durationText(ticks * heartbeat)) (\(ticks) ticks)",
        note: "etcd measures the election timeout in whole heartbeat intervals")
    }
    return Int(ticks)
  }
}
