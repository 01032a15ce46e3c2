import FedsimResults
import FedsimText

// The sentences that say why things happen to a Kubernetes cluster, and which setting decides.
extension KubernetesFacts {
  /// One entry for each figure that needs an explanation.
  var causes: [String] {
    let all: [(String, String?)] = [
      ("Latency", latencyCause), ("Rollout", rolloutCause), ("API", downtimeCause),
      ("Managers", managerCause), ("NotReady", notReadyCause), ("Services", serviceCause),
      ("Replacement", replacementCause), ("Evictions", evictionCause), ("Lists", listCause),
    ]
    return all.compactMap { title, text in text.map { "\(title): \($0)" } }
  }

  /// Returns a key of `kubernetes` with its value and the flag that it stands for.
  private func setting(_ key: String, _ flag: String = "") -> String {
    let value = outcome.settings["kubernetes.\(key)"].flatMap { $0.isEmpty ? nil : " is \($0)" }
    let isManaged = outcome.settings["kubernetes.managed"] == "true" && flag.hasPrefix("--")
    let origin = isManaged ? ", set by the provider" : flag.isEmpty ? "" : "; \(flag)"
    return "(`\(key)`\(value ?? "")\(origin))"
  }

  private var callLimit: String { setting("calls", "--kube-api-qps") }
  private var grace: String { setting("nodeGrace", "--node-monitor-grace-period") }
  private var taintRate: String { setting("taintEvery", "--node-eviction-rate") }
  private var toleration: String { setting("toleration", "tolerationSeconds") }

  /// Returns the one of `kinds` for which a scalar is highest; nil if it is zero for all.
  private func mainKind(of metric: Metric, among kinds: [String], _ filter: Labels = .none)
    -> String?
  {
    let values = kinds.map { (range(metric, filter.with(kind: $0)).upperBound, $0) }
    return values.filter { $0.0 > 0 }.max { $0.0 < $1.0 }?.1
  }

  private var latencyCause: String? {
    let facts = ClientExperience(outcome: outcome)
    let diagnosis = LatencyDiagnosis(facts: facts)
    let calls = users.compactMap { latency(.apiWrite, of: $0, verb: "patch") }.max() ?? 0
    var sentences: [String?] = []
    if calls >= 20_000_000 {
      sentences =
        facts.baselineLatencyRange(of: .write)?.upperBound ?? 0 < calls / 2
        ? ["most of the slowest user's wait is the round trip to an API server (`controlPlane`)."]
        : [
          "a write is one etcd commit, and a delete a read and a commit.",
          diagnosis.baselineSentence,
        ]
    }
    if slowdown != nil {
      sentences.append(
        diagnosis.changeSentence
          ?? "During the fault, users reach an API server over a slower path.")
    }
    let text = sentences.compactMap(\.self).joined(separator: " ").uncapitalizedFirst
    return text.isEmpty
      ? nil
      : text.replacing("`groups.members", with: "`controlPlane").replacing(
        "`groups.", with: "`etcd.")
  }

  /// What holds up the slowest rollout.
  private var rolloutCause: String? {
    guard let (rollout, total) = slowestRollout else { return nil }
    let prefix = rollouts.count > 1 ? "for \"\(rollout.step)\", " : ""
    if isStuck(rollout) || occurs(.rolloutsUnfinished, rollout.filter.with(kind: "badVersion")) {
      let waves = waveKey.map { " Later waves wait for them (`\($0)`)." } ?? ""
      return prefix + "its new pods never become ready, so it stops with up to a quarter of a "
        + "cluster's pods unavailable.\(waves)"
    }
    if let cause = undeliveredCause(of: rollout) { return prefix + cause }
    if !occurs(.rolloutsUnfinished, rollout.filter),
      let cause = deliveryCause(of: rollout, total: total)
    {
      return prefix + cause
    }
    let reasons: KeyValuePairs<String, String> = [
      "lostNodes":
        "it waits for pods on nodes that are lost or cut off. New pods there are replaced only "
        + "after the grace period \(grace) and the toleration \(toleration), and deleted ones stay "
        + "until their kubelet is back.",
      "unscheduled":
        "pods stay Pending, because no ready node has room (`nodes`) or no scheduler is active.",
      "fault": "it runs into a fault, and needs the API and both managers to go on.",
      "runEnded": "it is still in progress when the run ends; set a longer `duration`.",
      "unconfirmed": "the hub waits for members that have not reported their pods as ready.",
      "superseded": "a later change of the Deployment replaces it.",
      "refused": "the Deployment does not exist then, or exists already.",
    ]
    let kinds = reasons.map(\.key)
    // A fault elsewhere, such as in a region without a cluster, holds nothing up.
    let isAffected =
      slowdown != nil
      || [
        Metric.deployPartlyBlocked, .apiDowntime, .apiFailed, .managerLeaderless, .nodesUnmanaged,
        .podsStopped,
      ].contains { occurs($0) }
    let isHeldUp = isAffected && total > 3 * (typical(.rolloutThrottled, .max, rollout.filter) ?? 0)
    if let kind = mainKind(of: .rolloutsUnfinished, among: kinds, rollout.filter)
      ?? (isHeldUp ? mainKind(of: .rolloutsDisturbed, among: kinds, rollout.filter) : nil)
    {
      return reasons.first { $0.key == kind }.map { prefix + $0.value }
    }
    let throttled = typical(.rolloutThrottled, .max, rollout.filter) ?? 0
    let limit =
      throttled * 10 < total
      ? "" : "calls wait \(PlainNumber.duration(throttled)) for their rate limit \(callLimit), and "
    let kubeletRate = outcome.settings["kubernetes.kubeletCalls"].flatMap { Double($0.dropLast(2)) }
    let isKubeletLimited = kubeletRate ?? 50 < 50
    let steps =
      typical(.rolloutStage, .max, rollout.filter.with(kind: "ready")) == nil
      ? "each step waits for etcd."
      : "new pods need their start \(setting("podStart")) and their kubelet's status calls, which "
        + "go one at a time\(isKubeletLimited ? " " + setting("kubeletCalls", "kubeAPIQPS") : "")."
    return prefix + limit + steps
  }

  private var downtimeCause: String? {
    guard occurs(.apiDowntime) else { return nil }
    if ClientExperience(outcome: outcome).mainError?.contains("database space exceeded") == true {
      return
        "etcd's database has reached its quota and rejects writes (`etcd.quota`; "
        + "--quota-backend-bytes)."
    }
    let killed =
      occurs(.apiRestarts)
      ? " API servers without etcd are killed \(setting("probes")) and restart with a "
        + "growing delay."
      : ""
    if let time = typical(.leaderless, .value), time * 4 >= typical(.apiDowntime, .value) ?? 0 {
      let isElection = range(.apiDowntime).upperBound < 12_000_000_000 && time < 5_000_000_000
      let control =
        isElection
        ? setting("etcd.electionTimeout", "--election-timeout")
        : "while it lacks a quorum (`controlPlane`)"
      return "etcd has no leader for \(PlainNumber.duration(time)) \(control).\(killed)"
    }
    return switch mainKind(of: .apiFailed, among: ["unreachable", "etcd", "rejected"]) {
    case "unreachable": "these users reach no running API server (`controlPlane`).\(killed)"
    case "etcd":
      "the API servers that these users reach get no answer from etcd, because their member is cut "
        + "off, down or too slow \(setting("etcdServers", "--etcd-servers")).\(killed)"
    case "rejected":
      "API servers have no free seats for these users "
        + "\(setting("seats", "--max-requests-inflight"))."
    default: "writes succeed, but so slowly that more than 5 s pass between two of them."
    }
  }

  private var managerCause: String? {
    guard occurs(.managerLeaderless) else { return nil }
    let exit =
      !occurs(.managerExits)
      ? ""
      : "a manager exits when it cannot renew its Lease "
        + "\(setting("election.renewDeadline", "--leader-elect-renew-deadline")). "
    let wait =
      "waits until the Lease expires "
      + "\(setting("election.leaseDuration", "--leader-elect-lease-duration"))."
    let isLong = range(.managerLeaderless).upperBound > 60_000_000_000
    let standby =
      isLong
      ? "nobody leads while no candidate runs and reaches etcd. After that, a candidate "
      : "a standby needs etcd, and "
    return exit + (exit.isEmpty ? standby : standby.capitalizedFirst) + wait
  }

  private var notReadyCause: String? {
    let hasNewManager = occurs(.managerLeaderless, Labels.none.with(kind: "controllerManager"))
    guard occurs(.nodesNotReady) else {
      guard occurs(.podsStopped) || occurs(.nodesUnmanaged) else { return nil }
      return hasNewManager
        ? "only an active controller manager marks nodes, after a grace period that a new one "
          + "starts again \(grace)."
        : "the nodes are back, or the run ends, within the grace period \(grace)."
    }
    let restart = hasNewManager ? " A new manager starts it again." : ""
    let healthy =
      !occurs(.nodesHealthyNotReady)
      ? ""
      : outcome.settings["kubernetes.localAPIServer"] == "true"
        ? " A healthy control-plane node is marked too while the API server on its machine is down "
          + "\(setting("localAPIServer")). Other kubelets leave a silent server "
          + "\(setting("connectionTimeout"))."
        : " Healthy nodes are marked too while their heartbeats do not reach etcd. A kubelet "
          + "leaves its API server only when that is silent \(setting("connectionTimeout")), not "
          + "when its etcd member is gone \(setting("etcdServers"))."
    return
      "a node is marked when it has been silent for the grace period \(grace).\(restart)\(healthy)"
  }

  private var serviceCause: String? {
    guard let first = typical(.podsOutOfServiceAfter, .min),
      let last = typical(.podsOutOfServiceAfter, .max),
      last - first > 15_000_000_000
    else { return nil }
    return
      "the node controller marks pods one call at a time \(callLimit). Until then, Services send "
      + "traffic to them."
  }

  private var replacementCause: String? {
    let rest =
      range(.podsReplaced).upperBound < range(.podsEvicted).lowerBound
      ? "a new pod needs both managers and a ready node with room, and some have none before the "
        + "run ends."
      : nil
    // The parts of one cluster in one run add up, which medians and sums would not.
    let slowest = clusters.max {
      $0.facts.typical(.podsReplacedAfter, .max) ?? 0 < $1.facts.typical(.podsReplacedAfter, .max)
        ?? 0
    }
    let filter = Labels([.init(.cluster, slowest?.name ?? "")])
    let times = outcome.value(.podsReplacedAfter, .max, filter: filter)
    guard let median = times.present.upperMedian,
      let run = times.perSeed.firstIndex(where: { $0.value == median })
    else { return rest }
    let stages: KeyValuePairs<String, String> = [
      "takeover": "until a new manager runs", "grace": "of grace",
      "markingQueue": "behind other nodes' pods (`calls`)",
      "taintQueue": "waiting for the taint \(taintRate)", "restart": "lost to a new manager",
      "toleration": "of toleration \(toleration)",
      "evictionQueue": "behind other evictions \(callLimit)",
      "nodeDeletion": "until the Node and then its pods are deleted (`deleteLostNodesAfter`)",
      "startup": "until the new pod has a node and is ready",
    ]
    let parts = stages.compactMap { kind, text -> String? in
      let time =
        outcome.value(.replacementStage, .value, filter: filter.with(kind: kind)).perSeed[run].value
        ?? 0
      return time < 1_000_000_000 ? nil : "\(PlainNumber.duration(time)) \(text)"
    }
    return (clusters.count > 1 ? "in \(slowest?.name ?? ""), " : "")
      + "\(PlainNumber.duration(median)) = "
      + parts.joined(separator: " + ") + "." + (rest.map { " " + $0.capitalizedFirst } ?? "")
  }

  private var evictionCause: String? {
    guard occurs(.nodesNotReady),
      range(.podsEvicted).lowerBound < range(.podsOutOfService).lowerBound
    else { return nil }
    let rules: KeyValuePairs<String, String> = [
      "allZonesDown": "no node is tainted while all nodes of all zones are NotReady.",
      "smallZoneUnhealthy":
        "no node is tainted in a small zone while at least 55% of its nodes, but not all, are "
        + "NotReady \(setting("largeZoneAbove", "--large-cluster-size-threshold")).",
      "largeZoneUnhealthy":
        "only one node per 100 s is tainted in a zone of which at least 55% are NotReady "
        + "(--secondary-node-eviction-rate).",
    ]
    // Zones pass briefly through these states while their nodes are being marked.
    let silence = max(typical(.nodesUnmanagedFor, .max) ?? 0, typical(.podsStoppedFor, .max) ?? 0)
    for (kind, text) in rules
    where (typical(.nodesTaintsRestricted, .value, Labels.none.with(kind: kind)) ?? 0) * 2 > silence
    {
      return text
    }
    return
      "\(occurs(.podsEvicted) ? "the other" : "the") nodes return, or the run ends (`duration`), "
      + "before their turn for a taint \(taintRate) and the toleration \(toleration) have passed."
  }

  private var listCause: String? {
    guard let kind = mainKind(of: .apiRejected, among: ["seats", "cache"]),
      let time = longestText(.informerCatchUp), occurs(.informerLists)
    else { return nil }
    let bytes = Quantity(Metric.Unit.bytes).text(range(.informerListBytes).upperBound)
    let reason =
      kind == "seats"
      ? "for lack of seats \(setting("seats", "--max-requests-inflight"))"
      : "while a watch cache waits to be filled from etcd"
    return
      "\(countText(.informerLists)) lists move \(bytes), and a watch is down for up to \(time). "
      + "\(countText(.apiRejected)) calls get 429, mostly \(reason). Memory is not simulated."
  }
}
