import FedsimFederation
import FedsimPlans
import FedsimResults
import FedsimSimKernel

extension Plan {
  /// Returns `runs` together with the scenario's metadata that reports show.
  public func outcome(of runs: [SeedResult]) -> Outcome {
    var outcome = Outcome(name: name)
    outcome.title = title
    outcome.question = question
    outcome.summary = summary
    outcome.scenarioDigest = scenarioDigest
    outcome.document = document
    outcome.loadSignature = loadSignature
    outcome.demandSignature = demandSignature
    outcome.workload = workload.map(\.rawValue)
    outcome.faultSignature = faultSignature
    outcome.duration = duration.nanoseconds
    outcome.warmup = warmup.nanoseconds
    outcome.regions = regions.map(\.name)
    outcome.clusters = groups.map { group in
      Outcome.ClusterSummary(name: group.name, members: group.members.map(\.name))
    }
    outcome.roundTrips = roundTrips
    outcome.estimatedLinks = estimatedLinks
    outcome.sources = sources
    outcome.hasFederation = federation != nil
    outcome.faults = faults.map(summary)
    outcome.rules = rules
    outcome.hasStrictLimits = hasStrictLimits
    outcome.suppressedWarnings = suppressedWarnings
    outcome.runs = runs.sorted { $0.seed < $1.seed }
    outcome.warnings = warnings + lostClients.map { ScenarioWarning($0) } + outcome.runWarnings
    outcome.topology = topologyText
    outcome.clients = clientsText
    outcome.steps = steps.filter { $0.request == nil }.map(summary)
    outcome.published = published
    outcome.system = federation.map(summary)
    outcome.settings = settings
    if kubernetes.count == groups.count { outcome.machines = machines(of: kubernetes) }
    return outcome
  }

  /// Those of `Outcome.metricsOfWorkload` that the scenario produces. The single requests of steps
  /// are not measured.
  private var workload: [Metric] {
    var context = ExpectContext(self)
    context.loads.removeAll(where: \.isClientOfSteps)
    let writes = context.loads.flatMap(\.mix).map(\.operation).filter(\.isWrite)
    return Outcome.metricsOfWorkload.filter { metric in
      guard context.obstacle(to: metric) == nil else { return false }
      // An update has a latency of its own.
      if metric == .writeLatency { return writes.contains { $0 != .update } }
      return metric != .syncLag || kubernetes.isEmpty && !writes.isEmpty
    }
  }

  private var summary: String {
    let sizes = groups.map { $0.members.filter { !$0.isLearner && !$0.joinsLater }.count }
    let regions = Set(groups.flatMap { $0.members.map(\.region) }).count
    let over = regions == 1 ? "1 region" : "\(regions) regions"
    guard let size = sizes.first else { return "no cluster" }
    if groups.count == 1 {
      let voters = size == 1 ? "1 voter" : "\(size) voters"
      return regions == 1
        ? "1 cluster, \(voters) in 1 region" : "1 cluster, \(voters) over \(over)"
    }
    let each =
      sizes.allSatisfy { $0 == size }
      ? "of \(size) voters" : "of \(sizes.map(String.init).joined(separator: ", ")) voters"
    let sync = federation.map { ", \(presetDescription(for: $0))" } ?? ""
    return "\(groups.count) clusters \(each), \(over)\(sync)"
  }

  /// Returns a phrase that names the federation's preset or strategy, and the overridden settings.
  private func presetDescription(for federation: FederationPlan) -> String {
    let changes = federation.system.changes
    return "\(federation.system.name ?? federation.strategy.rawValue) federation"
      + (changes.isEmpty ? "" : " with \(changes.joined(separator: ", "))")
  }

  private func summary(of federation: FederationPlan) -> FederationSummary {
    let (strategy, health, changes) = (
      federation.strategy, federation.health, federation.system.changes
    )
    let moves = health.preset != .none && health.evictAfter != nil
    var notes =
      changes.isEmpty ? " with default settings" : " with " + changes.joined(separator: ", ")
    if strategy.hasHub, !moves, !faults.isEmpty {
      notes +=
        "; failover is off because "
        + (health.preset == .none ? "the hub checks no health" : "evictAfter is \"never\"")
    }
    if strategy.hasHub, federation.services.contains(where: \.isExported),
      !federation.relaysServices
    {
      notes += "; service discovery is assumed to bypass the hub"
    }
    if federation.preset?.electionTimeout != nil {
      notes += "; etcd stands in for its servers"
    }
    let writers = loads.filter {
      $0.apiServerZone == nil && $0.mix.contains(where: \.operation.isWrite)
    }
    let differences = writers.compactMap {
      federation.differenceFromRealSystem(for: $0.resource, in: $0.namespace)
    }
    if let difference = differences.first { notes += "; \(difference)" }
    let center =
      strategy.hasCenter ? federation.center : strategy.has(.primary) ? federation.hub : nil
    return FederationSummary(
      preset: federation.system.name.map { "Preset \($0)\(notes)." } ?? "",
      center: center.flatMap { groups[$0].members.first }.map { regions[$0.region].name } ?? "",
      failover: !strategy.hasHub ? .noHub : moves ? .on : .off)
  }

  private var roundTrips: [[Int64]] {
    regions.indices.map { a in regions.indices.map { roundTrip(a, $0).nanoseconds } }
  }

  private var estimatedLinks: [String] {
    let n = regions.count
    return (0..<n).flatMap { a in
      (a + 1..<n).compactMap { b in
        links[a * n + b].isEstimated || links[b * n + a].isEstimated
          ? "\(regions[a].name) to \(regions[b].name)" : nil
      }
    }
  }

  /// The citations for the round trips between regions, each once, in order of first use.
  private var sources: [String] {
    let n = regions.count
    var seen: Set<String> = []
    return links.enumerated().compactMap { i, link in
      i / n != i % n && !link.source.isEmpty && seen.insert(link.source).inserted
        ? link.source : nil
    }
  }

  /// Warnings that clients in a lost region send no requests, so none of theirs count as failed.
  private var lostClients: [String] {
    faults.compactMap { fault in
      guard case .regionLoss(let region) = fault.kind,
        loads.contains(where: {
          $0.region == region && $0.isLostWithRegion && $0.apiServerZone == nil
        })
      else { return nil }
      return
        "clients in \(regions[region].name) go down with their region: they send no requests "
        + "during the outage, so none count as failed"
    }
  }

  private func summary(of fault: ScenarioFault) -> Outcome.FaultSummary {
    var summary = Outcome.FaultSummary(
      text: fault.text, start: nil, end: nil, clause: clause(of: fault.kind))
    if case .at(let start) = fault.start {
      summary.start = start.nanoseconds
      summary.end =
        fault.kind.isInstant ? start.nanoseconds : fault.duration.map { (start + $0).nanoseconds }
    }
    switch fault.kind {
    case .partition(let from, let to, let bothWays):
      summary.kind = .partition
      summary.isolatedMembers = bothWays ? isolatedMembers(between: from, and: to) : []
    case .linkLoss, .memberLoss: summary.kind = .packetLoss
    case .regionLoss(let region): summary.lostRegion = regions[region].name
    case .crash, .linkDelay, .pause, .slowDisk, .transferLeader, .endpoints,
      .overreach, .kubernetes:
      break
    }
    return summary
  }

  /// Returns the names of the members on the smaller side of a partition, if it has every member
  /// on one of its sides.
  private func isolatedMembers(
    between one: [ScenarioFault.Endpoint], and other: [ScenarioFault.Endpoint]
  ) -> [String] {
    let sides = [one, other].map { side in
      groups.enumerated().flatMap { group, plan in
        plan.members.enumerated().filter { index, member in
          side.contains(.region(member.region))
            || side.contains(.member(group: group, member: index))
        }.map(\.element.name)
      }
    }
    guard sides[0].count + sides[1].count >= groups.reduce(0, { $0 + $1.members.count }) else {
      return []
    }
    return one.count == 1 || sides[0].count <= sides[1].count ? sides[0] : sides[1]
  }

  private func summary(of step: StepPlan) -> Outcome.FaultSummary {
    var start: Int64?
    if case .event(.at(let time)) = step.start { start = time.nanoseconds }
    return Outcome.FaultSummary(
      text: step.text, start: start, end: nil, clause: clause(of: step))
  }
}
