import Controllers
import Federation
import JSON
import Plans
import Results
import SimKernel

extension PlanBuilder {
  mutating func readFederation() {
    guard let view = root.view("federation", ScenarioSchema.federation) else { return }
    // A misspelt name is read as the one that was meant, of which nothing is sure enough to warn.
    let preset = view.text("preset")
      .flatMap { nearestName(to: $0, among: FederationPreset.allCases.map(\.rawValue)) }
      .flatMap(FederationPreset.init)
    let known = findings.all.count
    defer { if preset?.rawValue != view.text("preset") { findings.dropWarnings(from: known) } }
    if view.node("strategy") == nil, view.node("preset") == nil {
      findings.add(
        .missingKey, "a federation needs \"strategy\" or \"preset\"", at: view.node.span.opening,
        help: "\"strategy\": \"peerWatch\", or \"preset\": \"karmada-pull\"")
    }
    let given: FederationStrategy? = view.choice("strategy")
    let strategy =
      view.text("strategy") == "none"
      ? nil
      : given ?? preset?.strategy
        // What follows a mistake there is read as if it were not.
        ?? (view.node("preset") != nil && view.node("strategy") == nil ? .peerWatch : nil)
    let services = readServices(view)
    guard let strategy else {
      warnOfUnused(view)
      return
    }
    federation = FederationPlan(
      strategy: strategy,
      endpointChoice: view.choice("endpointChoice") ?? preset?.endpointChoice ?? .nearest,
      services: services)
    federation?.headlessChoice = view.choice("endpointChoice") ?? .all
    if let preset {
      federation?.system = preset.system
      let placement = view.node("placement")
      federation?.system.changes =
        Self.presetKeys.flatMap { Self.settings($0, view.node($0)) }
        + ["division", "deletion", "correctDrift"].flatMap { Self.settings($0, placement?[$0]) }
    }
    if let choice = federation?.endpointChoice, choice != .nearest,
      federation?.system.forwardsLookups == true
    {
      findings.add(
        .withoutEffect,
        "\"endpointChoice\" has no effect with the preset \(preset?.rawValue ?? "")",
        at: view.caret("endpointChoice"),
        help: "it queries clusters one at a time and uses the nearest that has endpoints")
    }
    readWatches(view, preset)
    federation?.nameTTL = view.duration("nameTTL") ?? preset?.nameTTL ?? .seconds(5)
    federation?.staleEndpoints = view.choice("staleEndpoints") ?? preset?.staleEndpoints ?? .keep
    readCenter(view, strategy, preset)
    readClocks(view, strategy)
    checkFence(view, strategy)
    readComparison(view, strategy, preset)
    connectServices(view, strategy)
    warnOfLostEndpoints(view)
    readShares(view)
    if groups.count == 1 {
      findings.add(
        .withoutEffect, "the federation has only one cluster, so nothing is replicated",
        at: view.caret("strategy"),
        help: "use \"perRegion\" in \"groups\" to create a cluster in each region")
    }
  }

  /// Keys of a federation that a preset has an answer to.
  private static let presetKeys = [
    "strategy", "controllers", "health", "evictAfter", "failbackAfter", "fenceAfter",
    "endpointChoice", "staleEndpoints", "nameTTL", "backoff", "streamDeadAfter", "listEvery",
    "compareEvery", "watchers", "batchLimit", "bookmarkEvery",
  ]

  /// "controllers.writes 100/s", for each value in `node`.
  private static func settings(_ path: String, _ node: JSONNode?) -> [String] {
    guard let node else { return [] }
    guard let members = node.members else {
      return ["\(path) \(node.string ?? node.text(.compact))"]
    }
    return members.filter { !$0.key.hasPrefix("x-") }.flatMap {
      settings("\(path).\($0.key)", $0.value)
    }
  }

  private mutating func readWatches(_ view: ObjectView, _ preset: FederationPreset?) {
    var watches = PeerWatchSettings()
    watches.backoff = waits(
      view.view("backoff", ScenarioSchema.backoff),
      usual: preset?.backoff ?? PeerWatchSettings.informerBackoff)
    watches.batchLimit = view.integer("batchLimit") ?? watches.batchLimit
    watches.streamDeadAfter =
      view.duration("streamDeadAfter") ?? preset?.streamDeadAfter ?? watches.streamDeadAfter
    watches.bookmarkEvery = view.duration("bookmarkEvery") ?? watches.bookmarkEvery
    watches.listEvery = view.duration("listEvery") ?? preset?.listEvery ?? watches.listEvery
    preset?.shape(&watches)
    watches.copyRetry = preset?.copyRetry
    if view.node("streamDeadAfter") == nil { watches.keepalive = preset?.keepalive }
    federation?.watches = watches
    federation?.watchers = view.integer("watchers") ?? 1
  }

  /// Pods that move do not help clients who are still sent to the lost ones.
  private mutating func warnOfLostEndpoints(_ view: ObjectView) {
    guard let federation, federation.health.evictAfter != nil, federation.staleEndpoints == .keep,
      federation.services.contains(where: { $0.replicas != nil && !$0.hasVolumes }),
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

  /// A member must be able to hear of its hub before it takes it for lost, and must have stopped
  /// before the hub has others take over.
  private mutating func checkFence(_ view: ObjectView, _ strategy: FederationStrategy) {
    guard strategy.hasHub, let rule = federation?.health, let fence = rule.fenceAfter,
      rule.preset != .none
    else { return }
    let name = rule.preset.rawValue
    guard let period = rule.preset.renewals?.longest, let least = rule.preset.leastSilence,
      strategy == .hubPull
    else {
      findings.add(
        .conflictingKeys,
        strategy == .hubPull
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

  /// Reads the settings that only strategies with a hub or a broker have.
  private mutating func readCenter(
    _ view: ObjectView, _ strategy: FederationStrategy, _ preset: FederationPreset?
  ) {
    let hub = group(view.node("hub"))
    let hasPrimary = strategy == .snapshotDiff && preset?.hasPrimary == true
    federation?.hub = hub ?? (hasPrimary ? 0 : nil)
    federation?.placement.deletion = preset?.deletion ?? .background
    federation?.placement.division = preset?.division ?? .divided
    if let placement = view.view("placement", ScenarioSchema.placement) {
      readPlacement(placement, hub: hub ?? 0)
    }
    readControllers(view.view("controllers", ScenarioSchema.controllers), preset)
    readHealth(view, strategy, preset)
    let watches = strategy.hasHub && hasHealth(view)
    let needs = [
      ("hub", strategy.hasCenter || strategy == .snapshotDiff), ("placement", strategy.hasHub),
      ("controllers", strategy != .gossip), ("health", strategy.hasHub),
      ("evictAfter", watches), ("fenceAfter", watches), ("failbackAfter", watches),
    ]
    for entry in view.entries("controllers")
    where !strategy.hasHub && strategy != .gossip && entry.key != "writes" {
      findings.add(
        .withoutEffect, "\"\(entry.key)\" has no effect with the strategy \(strategy.rawValue)",
        at: entry.keySpan)
    }
    for (key, isUsed) in needs where !isUsed && view.node(key) != nil {
      findings.add(
        .withoutEffect,
        key.hasSuffix("After") && strategy.hasHub
          ? "\"\(key)\" has no effect without \"health\""
          : "\"\(key)\" has no effect with the strategy \(strategy.rawValue)",
        at: view.caret(key))
    }
  }

  private mutating func readHealth(
    _ view: ObjectView, _ strategy: FederationStrategy, _ preset: FederationPreset?
  ) {
    let usual = strategy.hasHub ? preset : nil
    func wait(_ key: String, usual: SimDuration?) -> SimDuration? {
      view.text(key) == "never" ? nil : view.duration(key) ?? usual
    }
    var rule = HealthRule(
      view.text("health") == nil ? usual?.health ?? .none : view.choice("health") ?? .none,
      evictAfter: wait("evictAfter", usual: usual?.evictAfter))
    if view.node("evictAfter") == nil { rule.evictUnreadyAfter = usual?.evictUnreadyAfter }
    let usualFence =
      strategy == .hubPull && view.duration("failbackAfter") == nil && view.node("health") == nil
      ? preset?.fenceAfter : nil
    rule.fenceAfter = wait("fenceAfter", usual: usualFence)
    let isFenced = view.duration("fenceAfter") != nil
    rule.failbackAfter = wait("failbackAfter", usual: isFenced ? nil : usual?.failbackAfter)
    federation?.health = rule
    if isFenced, rule.failbackAfter != nil, let node = view.node("failbackAfter") {
      findings.add(
        .conflictingKeys,
        "\"failbackAfter\" cannot be used with \"fenceAfter\": failback briefly runs a workload in "
          + "two clusters",
        at: node.caret,
        related: [(view.caret("fenceAfter"), "fencing forbids that")])
    }
  }

  /// Whether the hub looks after its members, by whatever rule: what a mistake there makes useless
  /// is not told.
  private func hasHealth(_ view: ObjectView) -> Bool {
    view.text("health") != nil || federation?.health.preset != HealthPreset.none
  }

  /// The first and the longest of waits that double; `usual` where nothing is said.
  private mutating func waits(
    _ view: ObjectView?, usual: ClosedRange<SimDuration>
  ) -> ClosedRange<SimDuration> {
    let least = view?.duration("min") ?? usual.lowerBound
    let most = view?.duration("max") ?? max(usual.upperBound, least)
    if most < least, let view {
      findings.add(
        .conflictingKeys, "the backoff's \"max\" is less than its \"min\"", at: view.caret("max"),
        label: "\(durationText(most.nanoseconds)) is less than \(durationText(least.nanoseconds))")
    }
    return least...max(least, most)
  }

  private mutating func limit(_ view: ObjectView?, _ key: String, usual: RateLimit?) -> RateLimit? {
    if view?.text(key) == "unlimited" { return nil }
    guard let view, let rate = view.grains(key) else { return usual }
    // Rates are in thousandths an hour.
    if rate >= 1_000 { return RateLimit(rate: rate) }
    findings.add(
      .outOfRange, "\"\(key)\" must be at least 1/h", at: view.caret(key),
      help: "use \"unlimited\" to remove the limit")
    return usual
  }

  private mutating func readControllers(_ view: ObjectView?, _ preset: FederationPreset?) {
    var controllers = ControllerSettings()
    controllers.workers = view?.integer("workers") ?? preset?.workers ?? controllers.workers
    controllers.callsTogether = preset == .kubefed
    controllers.limit = limit(view, "calls", usual: preset?.calls ?? .karmada)
    // Nodes that watch by themselves have no KVStoreMesh between.
    let isDirect = preset == .clustermesh && federation?.watchers != 1
    controllers.ownWrites = limit(view, "writes", usual: isDirect ? nil : preset?.ownWrites)
    federation?.watches.writes = controllers.ownWrites
    controllers.reportEvery = view?.duration("reportEvery") ?? preset?.reportEvery
    let usual = preset?.retry ?? .fedsim
    let retry = waits(
      view?.view("retry", ScenarioSchema.retry), usual: usual.base...usual.longest)
    controllers.retry = usual
    (controllers.retry.base, controllers.retry.longest) = (retry.lowerBound, retry.upperBound)
    controllers.retry.resetsOnReconnect =
      view?.flag("resetBackoffOnReconnect") ?? usual.resetsOnReconnect
    federation?.controllers = controllers
    guard let view, view.node("reportEvery") != nil, federation?.strategy == .hubPush else {
      return
    }
    findings.add(
      .withoutEffect,
      "\"reportEvery\" has no effect with the strategy hubPush, which has no agents",
      at: view.caret("reportEvery"))
  }

  /// Clocks, and what they decide.
  private mutating func readClocks(_ view: ObjectView, _ strategy: FederationStrategy) {
    federation?.conflicts = view.choice("conflicts")
    let isPrimary = strategy == .snapshotDiff && federation?.hub != nil
    if strategy.hasHub || isPrimary, let node = view.node("conflicts") {
      findings.add(
        .conflictingKeys,
        "\"conflicts\" cannot be used with a hub or primary, which is the only writer",
        at: node.caret)
    }
    let ahead = byGroup(view, "clocksAhead", .duration(DurationRange.instant))
    federation?.clocksAhead = ahead.sorted { $0.key < $1.key }.map {
      FederationPlan.ClockAhead(group: $0.key, by: SimDuration(nanoseconds: Int64($0.value)))
    }
    let areCompared = federation?.services.contains { !$0.ports.isEmpty } == true
    if federation?.conflicts == nil, !hasHealth(view), !areCompared,
      let node = view.node("clocksAhead")
    {
      findings.add(
        .withoutEffect,
        "\"clocksAhead\" has no effect without \"conflicts\", \"health\" or a service with "
          + "\"ports\"",
        at: node.caret)
    }
  }

  /// Reads how often copies are compared.
  private mutating func readComparison(
    _ view: ObjectView, _ strategy: FederationStrategy, _ preset: FederationPreset?
  ) {
    let isPossible = strategy == .peerWatch || strategy == .broker
    let isNever = view.text("compareEvery") == "never"
    if isPossible, !isNever {
      federation?.watches.compareEvery =
        view.duration("compareEvery") ?? preset?.compareEvery ?? .seconds(300)
    }
    if strategy != .peerWatch, view.node("watchers") != nil {
      findings.add(
        .withoutEffect, "\"watchers\" has no effect with the strategy \(strategy.rawValue)",
        at: view.caret("watchers"))
    }
    if strategy != .snapshotDiff, view.node("listEvery") != nil {
      findings.add(
        .withoutEffect, "\"listEvery\" has no effect with the strategy \(strategy.rawValue)",
        at: view.caret("listEvery"))
    }
    if !isPossible, view.node("compareEvery") != nil {
      findings.add(
        .withoutEffect, "\"compareEvery\" has no effect with the strategy \(strategy.rawValue)",
        at: view.caret("compareEvery"))
    }
  }

  private mutating func readShares(_ view: ObjectView) {
    for share in view.views("share", ScenarioSchema.share) {
      let kind: ResourceKind? = share.choice("resource")
      let namespace = share.text("namespace")
      if share.node["resource"] == nil, share.node["namespace"] == nil {
        findings.add(
          .missingKey, "a sharing rule needs \"resource\" or \"namespace\"",
          at: share.node.span.opening,
          help: "without either, the rule would restrict every object")
      }
      let groups = share.elements("with").flatMap { self.groups(selectedBy: $0) }
      if federation?.strategy == .broker, !groups.contains(federation?.hub ?? 0) {
        findings.add(
          .withoutEffect,
          "the broker is not listed, so it cannot relay these objects to any cluster",
          at: share.caret("with"))
      }
      if let namespace { sharedNamespaces.append((namespace, share.caret("namespace"))) }
      federation?.shares.append(
        FederationPlan.Share(resource: kind, namespace: namespace, groups: groups))
    }
  }

  private mutating func warnOfUnused(_ view: ObjectView) {
    guard view.text("strategy") == "none" else { return }
    let keys = view.object.fields.map(\.key).filter { $0 != "strategy" && view.node[$0] != nil }
    guard let first = keys.first else { return }
    findings.add(
      .withoutEffect, "\"\(first)\" has no effect without a federation", at: view.caret(first),
      related: [(view.caret("strategy"), "no federation")])
  }
}
