import FedsimControllers
import FedsimFederation
import FedsimJSON
import FedsimPlans
import FedsimResults
import FedsimSimKernel

extension PlanBuilder {
  mutating func readFederation() {
    guard let view = root.view("federation") else { return }
    // A misspelled preset is read as the nearest one, which is too uncertain to warn about.
    let preset = view.text("preset")
      .flatMap { nearestName(to: $0, among: FederationPreset.allCases.map(\.rawValue)) }
      .flatMap(FederationPreset.init)
    let known = findings.all.count
    defer { if preset?.rawValue != view.text("preset") { findings.dropWarnings(from: known) } }
    requireAnyKey(
      of: ["strategy", "preset"], in: view, subject: "a federation",
      help: "\"strategy\": \"peerWatch\", or \"preset\": \"karmada-pull\"")
    // After an unknown preset, the other keys are still checked.
    let isUnknown = view.node("preset") != nil && view.node("strategy") == nil
    let strategy: FederationStrategy? =
      view.choice("strategy") ?? preset?.plan.strategy ?? (isUnknown ? .peerWatch : nil)
    if let own = view.node("services"), let shared = root.node("services") {
      findings.add(
        .conflictingKeys, "\"services\" is given at the top level and in \"federation\"",
        at: own.caret, related: [(shared.caret, "the other list")], help: "merge the two lists")
    }
    let serviceOwner = root.node("services") == nil ? view : root
    // The services of Kubernetes clusters join the federation once their pods have been placed.
    let hasKubernetes = root.node("kubernetes") != nil
    let services = hasKubernetes ? [] : readServices(serviceOwner)
    guard let strategy, view.text("strategy") != "none" else { return warnOfUnused(view) }
    var plan = read(ScenarioSchema.federationKeys, from: view, onto: base(preset, strategy, view))
    plan.services = services
    plan.headlessChoice = view.choice("endpointChoice") ?? plan.headlessChoice
    plan.watches.writes = plan.controllers.ownWrites
    readProcesses(view, into: &plan)
    plan.watches.costs.linkLimit = strategy.hasHub ? nil : plan.controllers.exports
    plan.watches.backoff = backoff(view.view("backoff"), default: plan.watches.backoff)
    if !strategy.has(.comparisons) { plan.watches.compareEvery = nil }
    var retry = plan.controllers.retry
    let delays = backoff(
      view.view("controllers")?.view("retry"), default: retry.base...retry.longest)
    (retry.base, retry.longest) = (delays.lowerBound, delays.upperBound)
    plan.controllers.retry = retry
    plan.clocksAhead = byGroup(view, "clocksAhead").sorted { $0.key < $1.key }.map {
      FederationPlan.ClockAhead(group: $0.key, by: SimDuration(nanoseconds: Int64($0.value)))
    }
    if let placement = view.view("placement") {
      readPlacement(placement, into: &plan.placement, hub: plan.center)
    }
    if preset != nil { plan.system.changes = Self.presetChanges(view) }
    federation = plan
    checkConflicts(plan, view)
    warnOfUnusedKeys(plan, view)
    checkFence(view, strategy)
    if !hasKubernetes { connectServices(of: serviceOwner, view, strategy) }
    warnOfLostEndpoints(view)
    if strategy.has(.makeMirror) { warnOfOlderMirror(view) }
    readShares(view)
    if groups.count == 1 {
      findings.add(
        .withoutEffect, "the federation has only one cluster, so nothing is replicated",
        at: view.caret("strategy"),
        help: "use \"perRegion\" in \"groups\" to create a cluster in each region")
    }
  }

  /// Returns the preset's federation, without the defaults that `strategy` or the keys of `view`
  /// rule out.
  private func base(_ preset: FederationPreset?, _ strategy: FederationStrategy, _ view: ObjectView)
    -> FederationPlan
  {
    var plan = preset?.plan ?? .defaults
    plan.strategy = strategy
    if !strategy.has(.primary) { plan.hub = nil }
    if root.node("kubernetes") != nil {
      // The replicas of a service are a total, as in every other design with Kubernetes clusters.
      plan.placement.division = .divided
      // Open Cluster Management cannot divide them, so each cluster has a number of its own.
      plan.placement.hasFixedShares = preset == .ocm
      plan.writesThroughAPIServer = preset?.writesThroughAPIServer ?? true
    }
    if !strategy.hasHub { plan.health = FederationPlan.defaults.health }
    if view.text("health") != nil { plan.health.preset = .none }
    if !strategy.hasPullAgents || view.has("health") || view.duration("failbackAfter") != nil {
      plan.health.fenceAfter = nil
    }
    // An agent that has exited could not fence its cluster.
    if view.duration("fenceAfter") != nil || !strategy.hasPullAgents {
      plan.controllers.electsAtHub = false
    }
    if !strategy.has(.makeMirror) { plan.watches.process = nil }
    if view.duration("fenceAfter") != nil { plan.health.failbackAfter = nil }
    if view.has("evictAfter") { plan.health.evictUnreadyAfter = nil }
    if view.has("streamDeadAfter") {
      plan.watches.keepalive = nil
      plan.watches.dialTimeout = plan.watches.dialTimeout.map {
        min($0, plan.watches.streamDeadAfter)
      }
    }
    if groups.allSatisfy({ $0.plan.members.count == 1 }) { plan.watches.pollLag = nil }
    // OCM's operator polls less often where it runs a single agent, which it does in a cluster with
    // one control-plane node (pkg/operator/helpers/helpers.go, DetermineReplica).
    if preset == .ocm, groups.count(where: { $0.voters.count > 1 }) <= 1 {
      plan.controllers.reportEvery = .seconds(60)
    }
    // Nodes that open their own watches do not go through KVStoreMesh.
    if preset == .clustermesh, view.integer("watchers") ?? plan.watchers > 1 {
      plan.controllers.ownWrites = nil
    }
    return plan
  }

  /// Reads the keys of agents and of make-mirror that no table stores.
  private mutating func readProcesses(_ view: ObjectView, into plan: inout FederationPlan) {
    if plan.strategy.hasPullAgents, let controllers = view.view("controllers"),
      controllers.has("agentWrites")
    {
      plan.watches.writes = rateLimit(controllers, "agentWrites")
    }
    guard plan.strategy.has(.makeMirror), view.has("mirrorBeside") || view.has("restartAfter")
    else {
      return
    }
    var process = MirrorProcess()
    process.isBesideSource = view.text("mirrorBeside") == "source"
    process.restartAfter = view.duration("restartAfter")
    plan.watches.process = process
  }

  /// Returns the preset's settings that the scenario overrides, such as "controllers.writes 100/s".
  private static func presetChanges(_ view: ObjectView) -> [String] {
    let leading = [
      "strategy", "controllers", "health", "evictAfter", "failbackAfter", "fenceAfter",
      "endpointChoice", "staleEndpoints", "nameTTL", "backoff", "streamDeadAfter", "listEvery",
      "compareEvery", "watchers", "batchLimit", "bookmarkEvery", "mirrorBeside", "restartAfter",
    ]
    let others = view.object.fields.filter {
      $0.fallback.contains(ScenarioSchema.defaultTextUnlessPreset(""))
    }
    let keys = leading + others.map(\.key).filter { !leading.contains($0) }
    let placement = view.node("placement")
    var settings = keys.flatMap { view.node($0)?.leaves(at: $0) ?? [] }
    for key in ["division", "deletion", "correctDrift", "wave", "soak"] {
      settings += placement?[key]?.leaves(at: key) ?? []
    }
    return settings.map { "\($0.path) \($0.text)" }
  }

  /// Returns the `min` and `max` delays of an exponential backoff.
  private mutating func backoff(_ view: ObjectView?, default delays: ClosedRange<SimDuration>)
    -> ClosedRange<SimDuration>
  {
    let least = view?.duration("min") ?? delays.lowerBound
    let most = view?.duration("max") ?? max(delays.upperBound, least)
    if most < least, let view {
      findings.add(
        .conflictingKeys, "the backoff's \"max\" is less than its \"min\"", at: view.caret("max"),
        label: "\(durationText(most.nanoseconds)) is less than \(durationText(least.nanoseconds))")
    }
    return least...max(least, most)
  }

  /// Returns the rate limit under `key`, or nil if it is unusable.
  mutating func rateLimit(_ view: ObjectView, _ key: String) -> RateLimit? {
    guard let rate = view.baseUnits(key) else { return nil }
    // Rates are in thousandths per hour.
    if rate >= 1_000 { return RateLimit(rate: rate) }
    findings.add(
      .outOfRange, "\"\(key)\" must be at least 1/h", at: view.caret(key),
      help: "use \"unlimited\" to remove the limit")
    return nil
  }

  private mutating func checkConflicts(_ plan: FederationPlan, _ view: ObjectView) {
    if view.duration("fenceAfter") != nil, plan.health.failbackAfter != nil {
      findings.add(
        .conflictingKeys,
        "\"failbackAfter\" cannot be used with \"fenceAfter\": failback briefly runs a workload in "
          + "two clusters",
        at: view.caret("failbackAfter"),
        related: [(view.caret("fenceAfter"), "fencing forbids that")])
    }
    if plan.owner != nil {
      rejectIfSet(
        "conflicts", in: view, "cannot be used with a hub or primary, which is the only writer")
    }
  }

  private mutating func warnOfUnusedKeys(_ plan: FederationPlan, _ view: ObjectView) {
    let strategy = plan.strategy
    let reason = "with the strategy \(strategy.rawValue)"
    if plan.endpointChoice != .nearest, plan.system.forwardsLookups {
      warnIfSet(
        "endpointChoice", in: view, "with the preset \(plan.system.name ?? "")",
        help: "it queries clusters one at a time and uses the nearest that has endpoints")
    }
    let applies: KeyValuePairs<String, Bool> = [
      "hub": strategy.hasCenter || strategy.has(.primary), "placement": strategy.hasHub,
      "controllers": strategy.carrier != .gossip, "health": strategy.hasHub,
      "watchers": strategy.has(.watchers), "mirrorBeside": strategy.has(.makeMirror),
      "restartAfter": strategy.has(.makeMirror), "listEvery": strategy.carrier == .list,
      "compareEvery": strategy.has(.comparisons),
    ]
    for (key, isUsed) in applies where !isUsed { warnIfSet(key, in: view, reason) }
    // An invalid `health` counts as set, so that one error does not cause further warnings.
    let hasHealth = view.text("health") != nil || plan.health.preset != .none
    for key in ["evictAfter", "fenceAfter", "failbackAfter"] where !strategy.hasHub || !hasHealth {
      warnIfSet(key, in: view, strategy.hasHub ? "without \"health\"" : reason)
    }
    for entry in view.entries("controllers")
    where !strategy.hasHub && strategy.carrier != .gossip
      && !["writes", "exports"].contains(entry.key)
    {
      findings.add(.withoutEffect, "\"\(entry.key)\" has no effect \(reason)", at: entry.keySpan)
    }
    if strategy.hasHub, let controllers = view.view("controllers") {
      warnIfSet("exports", in: controllers, reason)
    }
    if strategy.carrier == .push, let controllers = view.view("controllers") {
      for key in ["reportEvery", "agentWrites", "electAtHub"] {
        warnIfSet(key, in: controllers, "\(reason), which has no agents")
      }
    }
    if plan.conflicts == nil, !hasHealth, plan.services.allSatisfy(\.ports.isEmpty) {
      warnIfSet(
        "clocksAhead", in: view, "without \"conflicts\", \"health\" or a service with \"ports\"")
    }
  }

  /// Warns that the mirror lacks a flaw of the clusters' etcd release (etcd pull request 14340).
  private mutating func warnOfOlderMirror(_ view: ObjectView) {
    guard let older = groups.first(where: { $0.plan.version.minor < 6 })?.plan else { return }
    findings.add(
      .olderMirror,
      "make-mirror is simulated as in etcdctl 3.6, although \(quoted(older.name)) runs etcd "
        + "\(older.version)",
      at: view.caret(view.has("strategy") ? "strategy" : "preset"),
      note: "an older etcdctl exits at a revision that changes more than 128 keys",
      help: "mirror with etcdctl 3.6 or later, and add \"W220\" to \"suppressWarnings\"")
  }

  /// Warns if pods fail over while clients keep calling the endpoints of the failed cluster.
  mutating func warnOfLostEndpoints(_ view: ObjectView) {
    guard let federation, federation.health.evictAfter != nil, federation.staleEndpoints == .keep,
      federation.services.contains(where: {
        $0.replicas != nil && !$0.hasVolumes && $0.globalBalancer == nil && $0.isExported
      }),
      view.node("staleEndpoints") == nil
    else { return }
    findings.add(
      .withoutEffect,
      "clients will keep calling the pods of a failed cluster, even after a failover",
      at: view.caret("services"),
      help: federation.relaysServices
        ? "the real system does this too; set \"staleEndpoints\" to \"keep\" to confirm it, or to "
          + "\"withdraw\" to model a service mesh that bypasses the hub"
        : "set \"staleEndpoints\": \"withdraw\" to remove their endpoints")
  }

  /// Checks that a member cluster can renew its lease before it fences itself, and that it fences
  /// itself before the hub fails over.
  private mutating func checkFence(_ view: ObjectView, _ strategy: FederationStrategy) {
    guard strategy.hasHub, let rule = federation?.health, let fence = rule.fenceAfter,
      rule.preset != .none
    else { return }
    let name = rule.preset.rawValue
    guard let period = rule.preset.renewals?.longest, let least = rule.preset.leastSilence,
      strategy.hasPullAgents
    else {
      findings.add(
        .conflictingKeys,
        strategy.hasPullAgents
          ? "\"fenceAfter\" needs a lease-based health check, but \"\(name)\" uses probes"
          : "\"fenceAfter\" needs an agent in each member cluster, and hubPush has none",
        at: view.caret("fenceAfter"),
        help: "use \"strategy\": \"hubPull\" with \"health\": \"karmadaPull\"")
      return
    }
    if fence <= period {
      findings.add(
        .impossibleTiming,
        "\"fenceAfter\" must be longer than the lease renewal interval of \"\(name)\", which is "
          + "\(durationText(period.nanoseconds))",
        at: view.caret("fenceAfter"))
    }
    let skew = federation?.clocksAhead.map(\.by).max() ?? .zero
    guard let evictAfter = rule.evictAfter, fence >= least + evictAfter - skew else {
      return
    }
    findings.add(
      .impossibleTiming,
      "the hub could fail over before the member cluster has stopped its workloads",
      at: view.caret("fenceAfter"),
      label: "must be less than \(durationText(max(0, (least + evictAfter - skew).nanoseconds)))",
      help:
        "\"\(name)\" can mark a cluster NotReady after \(durationText(least.nanoseconds)), and "
        + "failover starts \"evictAfter\" later"
    )
  }

  private mutating func readShares(_ view: ObjectView) {
    for share in view.views("share") {
      requireAnyKey(
        of: ["resource", "namespace"], in: share,
        help: "without either, the rule would restrict every object")
      var rule = read(ScenarioSchema.shareKeys, from: share)
      rule.groups = share.elements("with").flatMap { groups(selectedBy: $0) }
      if federation?.strategy.topology == .broker, !rule.groups.contains(federation?.center ?? 0) {
        findings.add(
          .withoutEffect,
          "the broker is not listed, so it cannot relay these objects to any cluster",
          at: share.caret("with"))
      }
      if let name = rule.namespace { sharedNamespaces.append((name, share.caret("namespace"))) }
      federation?.shares.append(rule)
    }
  }

  private mutating func warnOfUnused(_ view: ObjectView) {
    guard view.text("strategy") == "none" else { return }
    if root.node("kubernetes") == nil { warnIfSet("services", in: root, "without a federation") }
    let keys = view.object.fields.map(\.key).filter { $0 != "strategy" && view.node[$0] != nil }
    guard let first = keys.first else { return }
    findings.add(
      .withoutEffect, "\"\(first)\" has no effect without a federation", at: view.caret(first),
      related: [(view.caret("strategy"), "no federation")])
  }
}

extension JSONNode {
  /// Returns the values in this node that are not objects, each with its dotted path below `path`.
  func leaves(at path: String) -> [(path: String, text: String)] {
    guard let members else { return [(path, string ?? text(.compact))] }
    return members.filter { !$0.key.hasPrefix("x-") }.flatMap {
      $0.value.leaves(at: "\(path).\($0.key)")
    }
  }
}
