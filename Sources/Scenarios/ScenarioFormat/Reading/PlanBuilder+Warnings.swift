import FedsimJSON
import FedsimPlans
import FedsimResults
import FedsimSimKernel

extension PlanBuilder {
  /// Advice on what is allowed and probably not meant.
  mutating func warn() {
    for number in groups.indices {
      warnOfEvenVoters(groups[number])
      warnOfTiming(number)
    }
    warnOfTimes()
    checkHubKeyLimit()
    var used = loads.map(\.namespace) + (federation?.services.map(\.namespace) ?? [])
    if steps.contains(where: { $0.plan.request != nil }) { used.append(LoadPlan.defaultNamespace) }
    for shared in sharedNamespaces where !used.contains(shared.name) {
      findings.add(
        .withoutEffect, "no load or service uses the namespace \(quoted(shared.name))",
        at: shared.span,
        help: nearestName(to: shared.name, among: used).map { "did you mean \(quoted($0))?" } ?? "")
    }
    warnOfLostQuorums()
    warnOfOverload()
    warnOfQuietWatches()
    warnOfUnusedSettings()
  }

  /// Warns of keys that apply to an operation or a fault that the scenario does not have.
  private mutating func warnOfUnusedSettings() {
    let losesRegion =
      faults.contains { if case .regionLoss = $0.plan.kind { true } else { false } }
      || steps.contains { $0.plan.isMishap && $0.plan.group == nil }
    for view in root.views("load") where !losesRegion {
      warnIfSet("lostWithRegion", in: view, "because no region is lost")
    }
    if let placement = root.view("federation")?.view("placement"),
      !root.views("load").contains(where: { $0.flag("manualEdit") == true }),
      !steps.contains(where: { $0.plan.isRollout && $0.plan.route == .direct })
    {
      warnIfSet("correctDrift", in: placement, "because no load has \"manualEdit\"")
    }
    guard federation == nil else { return }
    let operations = Set(loads.flatMap { $0.mix.map(\.operation) })
    for view in root.views("groups").compactMap({ $0.view("processing") }) {
      if operations.isDisjoint(with: [.linearizableRange, .serializableRange]) {
        warnIfSet("keyRead", in: view, "because no load reads ranges")
      }
      for key in ["watchEvent", "watchMegabyte"] where !operations.contains(.watch) {
        warnIfSet(key, in: view, "because no load watches")
      }
    }
  }

  /// Clients watch the objects of their own region, unless they are told otherwise.
  private mutating func warnOfQuietWatches() {
    let writers = loads.filter { $0.mix.contains { $0.operation.isWrite } }
    guard federation == nil, writers.allSatisfy({ $0.ownership == .own }) else { return }
    for load in loads where load.ownership == .own {
      guard load.mix.contains(where: { $0.operation == .watch }),
        !writers.contains(where: { $0.region == load.region })
      else { continue }
      findings.addOnce(
        .withoutEffect,
        "these watches receive no events, because no load writes the objects of their region",
        at: root.caret("load"), label: "\(load.name) in \(regions[load.region].name)",
        help: "use \"objects\": \"any\" to watch the objects of all regions")
    }
  }

  private mutating func warnOfEvenVoters(_ group: GroupDraft) {
    let count = group.voters.count
    guard count > 0 && count % 2 == 0 else { return }
    let survived = count - group.quorum
    findings.addOnce(
      .evenVoters, "the cluster has an even number of voters", at: group.membersSpan,
      label: "\(count) voters tolerate \(counted(survived, "failure")), the same as \(count - 1)")
  }

  // MARK: - Times

  /// The slowest round trip between two voters of a group; 0 for one voter.
  private func slowestRoundTrip(_ group: GroupDraft) -> Int64 {
    var slowest: Int64 = 0
    let voters = group.voters
    for (position, one) in voters.enumerated() {
      for other in voters[(position + 1)...] {
        slowest = max(slowest, roundTrip(one, other))
      }
    }
    return slowest
  }

  private func roundTrip(_ one: MemberPlan, _ other: MemberPlan) -> Int64 {
    if one.region != other.region { return roundTrip(one.region, other.region) }
    let region = regions[one.region].plan
    return (one.zone == other.zone ? region.intraZone : region.interZone).nanoseconds
  }

  private func roundTrip(_ one: Int, _ other: Int) -> Int64 {
    guard one != other else { return regions[one].plan.intraZone.nanoseconds }
    let count = regions.count
    return links[one * count + other].oneWay.nanoseconds
      + links[other * count + one].oneWay.nanoseconds
  }

  /// Warns of what etcd would refuse, with one piece of advice: the first mends most of the others.
  private mutating func warnOfTiming(_ number: Int) {
    let group = groups[number]
    guard !group.hasDoubtfulTiming else { return }
    warnOfRefusal(group)
    let roundTrip = slowestRoundTrip(group)
    let heartbeat = group.plan.heartbeat.nanoseconds
    let label = "slowest voter RTT is \(milliseconds(roundTrip)) ms"
    if group.plan.electionTimeout.nanoseconds < EtcdTiming.advisedRoundTrips * roundTrip {
      findings.addOnce(
        .shortElectionTimeout,
        "electionTimeout is shorter than 10 times the slowest round trip",
        at: group.electionSpan, label: label,
        note: "etcd recommends at least 10 x RTT, which is \(milliseconds(10 * roundTrip))ms here")
      return
    }
    let advice = "etcd recommends 0.5 to 1.5 x RTT, which is \(milliseconds(roundTrip / 2)) to "
    // etcd's guide gives that rule for slow networks, and the default for all others.
    let standard = GroupPreset.all[0].heartbeat
    let note =
      3 * roundTrip < 2 * standard.nanoseconds && 2 * heartbeat >= roundTrip
      ? "etcd's default of \(standard.text) suits this network"
      : advice + "\(milliseconds(roundTrip * 3 / 2))ms here"
    if 2 * heartbeat < roundTrip {
      findings.addOnce(
        .heartbeatAgainstRoundTrip, "heartbeat is shorter than half the slowest round trip",
        at: group.heartbeatSpan, label: label, note: note)
    } else if group.writesHeartbeat && heartbeat > GroupPreset.all[0].heartbeat.nanoseconds
      && 2 * heartbeat > 3 * roundTrip && group.voters.count > 1
    {
      findings.addOnce(
        .heartbeatAgainstRoundTrip, "heartbeat is longer than 1.5 times the slowest round trip",
        at: group.heartbeatSpan, label: label, note: note)
    }
  }

  /// etcd's own limits (server/embed/config.go, Validate).
  private mutating func warnOfRefusal(_ group: GroupDraft) {
    let isShort = group.plan.electionTicks < EtcdTiming.minimumElectionTicks
    guard isShort || group.plan.electionTimeout > EtcdTiming.maximumElectionTimeout else { return }
    findings.addOnce(
      .refusedByEtcd, "etcd would not start with this election timeout", at: group.electionSpan,
      label: isShort ? "under 5 heartbeats" : "over 50s")
  }

  /// "190.4", to the microsecond.
  private func milliseconds(_ nanoseconds: Int64) -> String {
    decimalText(nanoseconds / 1_000 * 1_000)
  }

  // MARK: - Bandwidth

  /// Holds the values that open loops write against the bandwidth of the links that they must
  /// cross: to the serving member, to a declared leader, and from there to the other members.
  private mutating func warnOfOverload() {
    let count = regions.count
    guard links.contains(where: { $0.bytesPerSecond != nil }) else { return }
    var needed = Array(repeating: Int64(0), count: count * count)
    for load in loads { addTraffic(of: load, to: &needed) }
    for index in needed.indices {
      guard let limit = links[index].bytesPerSecond, needed[index] > limit,
        let span = bandwidthSpans[index]
      else { continue }
      let (from, to) = (regions[index / count].name, regions[index % count].name)
      // Between arrivals lie whole nanoseconds, so that their rates are a little off.
      let rate = needed[index]
      let shown = rate < 1_000_000 ? rate : Int64(clamping: (Int128(rate) + 500) / 1_000 * 1_000)
      findings.addOnce(
        .linkOverload, "the load exceeds the bandwidth of a link", at: span,
        label: "\(UnitTable.bandwidth.text(shown)) from \(from) to \(to)",
        note: "this estimate counts only written values, without headers")
    }
  }

  private func addTraffic(of load: LoadPlan, to needed: inout [Int64]) {
    let gap: Int64
    switch load.arrivals {
    case .poisson(let mean): gap = mean.nanoseconds
    case .fixed(let equal): gap = equal.nanoseconds
    case .closed: return
    }
    let weights = load.mix.reduce(0) { $0 + $1.weight }
    let writes = load.mix.filter(\.operation.writesValue).reduce(0) { $0 + $1.weight }
    guard gap > 0, weights > 0, let group = servingGroup(load) else { return }
    let bytes = Int128(load.valueSize) * 1_000_000_000 * Int128(writes)
    let rate = Int64(clamping: bytes / (Int128(gap) * Int128(weights)))
    func add(_ from: Int, _ to: Int) {
      guard from != to else { return }
      let sum = needed[from * regions.count + to].addingReportingOverflow(rate)
      needed[from * regions.count + to] = sum.overflow ? .max : sum.partialValue
    }
    let serving = group.plan.members.map(\.region).min { a, b in
      roundTrip(load.region, a) < roundTrip(load.region, b)
    }
    guard let serving else { return }
    add(load.region, serving)
    guard let leader = group.plan.preferredLeaderRegion else { return }
    add(serving, leader)
    for member in group.plan.members { add(leader, member.region) }
  }

  private func servingGroup(_ load: LoadPlan) -> GroupDraft? {
    if let number = load.group { return groups[number] }
    return groups.min { a, b in
      distance(from: load.region, to: a) < distance(from: load.region, to: b)
    }
  }

  private func distance(from region: Int, to group: GroupDraft) -> Int64 {
    group.plan.members.map { roundTrip(region, $0.region) }.min() ?? .max
  }
}
