import FedsimControlPlane
import FedsimJSON
import FedsimPlans
import FedsimResults
import FedsimScenarioFormat
import FedsimScorecards
import FedsimSimKernel

/// One scenario that a design is tried against. A trial begins with a short run, and is repeated
/// with a longer one only if it has not become steady.
package struct DesignTrial: Sendable {
  package enum Kind: Sendable {
    case normal, badRollout, outage
    /// The loss of a cluster's whole control plane, or of all its pods.
    case clusterFault
  }

  package let kind: Kind
  /// The name of its file without the extension, such as "lose-us-east-1".
  package let name: String
  /// A phrase such as "the loss of us-east-1".
  package let title: String
  /// The sites that lose all their machines.
  package let lostSites: [Site]
  /// The sites whose users do not count, because no design could serve them.
  package let excusedSites: [Site]
  /// Whether any pod is left with which the users could be served again.
  let canRecover: Bool
  /// The runs from the shortest to the whole trial, each with the time for which it follows the
  /// fault.
  let runs: [(plan: Plan, length: SimDuration)]
  /// The index of the run that counts.
  var stage: Int = 0

  package var plan: Plan { runs[stage].plan }
  package var length: SimDuration { runs[stage].length }
  var isWhole: Bool { stage == runs.count - 1 }

  private static let start: SimDuration = .seconds(15)

  private struct Event {
    var kind: Kind = .outage
    let name: String
    let title: String
    var faults: [JSONNode] = []
    var steps: [JSONNode] = []
    var lost: [Site] = []
    var isolated: [Site] = []
    /// The sites whose pods stop, or lose the users of other sites; nil if no user has to move.
    var failing: [Site]?
    var canRecover: Bool = true
  }

  /// Returns the trials of `design`, normal operation first.
  static func all(of design: Design, _ request: KubernetesRequest) throws(PlanningError)
    -> [DesignTrial]
  {
    let writer = DesignWriter(design, request)
    let update: JSONNode = [
      "at": "5s", "do": "updateDeployment", "name": .string(writer.application.updated.name),
    ]
    let normal = try DesignTrial(
      Event(kind: .normal, name: "normal", title: "normal operation", steps: [update]), writer)
    let bad = Event(
      kind: .badRollout, name: "bad-rollout", title: "a bad rollout",
      steps: [update + ["defect": "unready"]])
    let events = [bad] + outages(of: design, request) + clusterFaults(in: normal.plan, request)
    return try [normal]
      + events.map { event throws(PlanningError) in try DesignTrial(event, writer) }
  }

  /// Returns the times for which the runs of a trial last, or follow its fault.
  private static func lengths(of event: Event, _ design: Design, _ request: KubernetesRequest)
    -> [SimDuration]
  {
    // Today's GitOps tool may poll for a commit, where the other designs get a webhook.
    let isPolling =
      design.kind == .current && request.base.current?.gitOps?.settings.hasWebhook == false
    let poll: SimDuration = isPolling ? .seconds(200) : .zero
    switch event.kind {
    case .normal:
      let stages =
        design.kind.hasSeveralClusters || design.kind == .current ? design.workers.count : 0
      let usual = poll + .seconds(70 + 15 * Int64(stages))
      return [usual, usual * 4]
    case .badRollout: return [poll + .seconds(30)]
    case .outage, .clusterFault:
      let grows = design.kind == .standby && event.failing != nil
      return (grows ? [540] : [180, 360]).map { .seconds($0) }.filter { $0 < request.outage } + [
        request.outage
      ]
    }
  }

  private init(_ event: Event, _ writer: DesignWriter) throws(PlanningError) {
    (kind, name, title) = (event.kind, event.name, event.title)
    (lostSites, canRecover) = (event.lost, event.canRecover)
    let (design, request) = (writer.design, writer.request)
    // Users in an isolated site can reach neither another site nor a majority of a database.
    let excused =
      (request.base.excusesLostUsers ? event.lost : [])
      + (writer.application.hasDatabase && request.base.users.count > 1 ? event.isolated : [])
    excusedSites = excused
    let growth =
      design.kind == .standby && request.outage > DesignWriter.reactionTime
      ? event.failing.map { writer.growthSteps(from: Self.start, lost: $0) } ?? [] : []
    let times: JSONNode = ["at": .time(Self.start), "for": .time(request.outage)]
    var keys = writer.keys(isFull: !growth.isEmpty)
    if !(event.steps + growth).isEmpty { keys += ["steps": .array(event.steps + growth)] }
    if !event.faults.isEmpty { keys += ["faults": .array(event.faults.map { times + $0 })] }
    runs = try Self.lengths(of: event, design, request).map { length throws(PlanningError) in
      let after: SimDuration = length == request.outage ? .seconds(15) : .zero
      let head: JSONNode = [
        "format": .string(ScenarioSchema.format), "x-tool": ResultFile.tool,
        "title": .string("The design \(design.kind.rawValue) under \(event.title)"),
        "duration": .time(event.faults.isEmpty ? length : Self.start + length + after),
      ]
      let root =
        head + keys + [
          "expect": .array(
            Self.expectations(of: event.kind, request, excused: excused, length: length)),
          "suppressWarnings": .strings(["W202", "W208"]),
        ]
      let result = ScenarioReader.read(
        bytes: Array(root.text(.document).utf8), name: "\(event.name).json")
      guard var plan = result.plan else {
        let reason =
          result.diagnostics.first { $0.severity == .error }?.message ?? "it is not a scenario"
        throw PlanningError(
          message: "The design '\(design.kind.rawValue)' cannot be simulated: \(reason).")
      }
      plan.name = "\(design.kind.rawValue)/\(event.name)"
      return (plan, length)
    }
  }

  /// Returns the faults of the cluster with the most replicas: the loss of its API servers, and a
  /// change that stops all its pods, as a broken network plugin does.
  private static func clusterFaults(in plan: Plan, _ request: KubernetesRequest) -> [Event] {
    func replicas(_ cluster: KubernetesPlan) -> Int {
      cluster.services.reduce(0) { $0 + $1.replicas }
    }
    func load(_ cluster: KubernetesPlan) -> Int {
      cluster.pools.reduce(0) { sum, pool in
        sum
          + request.base.users.filter { $0.site == plan.sites[pool.region] }.reduce(0) {
            $0 + $1.weight
          }
      }
    }
    let serving = plan.kubernetes.filter { replicas($0) > 0 }
    guard let cluster = serving.max(by: { (load($0), replicas($0)) < (load($1), replicas($1)) })
    else { return [] }
    let etcd = plan.groups[cluster.group]
    let group: JSONNode = ["group": .string(etcd.name)]
    let crashes = Set(cluster.machines(of: etcd).map { etcd.members[$0].region }).sorted().map {
      ["kind": "crash", "process": "apiServer", "target": .string(plan.sites[$0].name)] + group
    }
    return [
      Event(
        kind: .clusterFault, name: "break-cluster",
        title: "a change that stops all pods of a cluster",
        faults: [["kind": "nodeLoss"] + group],
        failing: cluster.pools.map { plan.sites[$0.region] },
        canRecover: serving.count > 1),
      Event(
        kind: .clusterFault, name: "lose-control-plane", title: "the loss of a control plane",
        faults: crashes),
    ]
  }

  /// Returns the loss of each failure domain, the loss of the hub, and a partition.
  private static func outages(of design: Design, _ request: KubernetesRequest) -> [Event] {
    let base = request.base
    func fileName(_ text: String) -> String {
      String(text.lowercased().map { $0.isLetter || $0.isNumber ? $0 : "-" })
    }
    var events: [Event] = []
    for site in design.sites {
      let outage = Outage(at: site, base)
      let name =
        "lose-"
        + fileName(base.survives == .zone ? "zone-of-\(base.shortName(site))" : outage.title)
      guard !events.contains(where: { $0.name == name }) else { continue }
      let lost = design.sites.filter(outage.destroys)
      // The first zone has the first leader of each control plane.
      let faults: [JSONNode] =
        base.survives == .zone
        ? [["kind": "zoneLoss", "region": .string(site.name), "zone": .number(0)]]
        : lost.map { ["kind": "regionLoss", "region": .string($0.name)] }
      events.append(
        Event(
          name: name, title: "the loss of \(outage.title)", faults: faults, lost: lost,
          failing: lost,
          canRecover: !design.workers.allSatisfy { lost.contains($0.site) }))
    }
    guard design.sites.count > 1 else { return events }
    let center =
      design.controlSites.first ?? request.mostCentral(of: design.sites) ?? design.sites[0]
    if design.kind.hasHub, !request.isManaged, design.workers.contains(where: { $0.site == center })
    {
      let fault: JSONNode = [
        "kind": "crash", "process": "machine", "group": .string(DesignWriter.hub),
        "target": .string(center.name),
      ]
      events.append(Event(name: "lose-hub", title: "the loss of the hub", faults: [fault]))
    }
    // Every design loses contact with workers. Only Karmada acts on members that it cannot reach,
    // so only its hub is worth a partition of its own.
    let workers = design.workers.map(\.site)
    let cut = workers.contains(center) ? center : request.mostCentral(of: workers) ?? workers[0]
    let cutsHub = cut != center && [.karmadaPush, .karmadaPull].contains(design.kind)
    return events
      + ([("partition", cut)] + (cutsHub ? [("partition-hub", center)] : [])).map { name, site in
        Event(
          name: name, title: "the isolation of \(base.shortName(site))",
          faults: [["kind": "partition", "isolate": .string(site.name)]], isolated: [site],
          failing: [site])
      }
  }

  /// Returns the expectations with which a saved scenario guards the requirements.
  private static func expectations(
    of kind: Kind, _ request: KubernetesRequest, excused: [Site], length: SimDuration
  )
    -> [JSONNode]
  {
    func limit(_ row: ScoreRow) -> DesignLimit? { request.limits.first { $0.row == row } }
    func rule(_ metric: Metric, _ limit: DesignLimit?, _ more: JSONNode = [:]) -> [JSONNode] {
      limit.map {
        [["metric": .string(metric.rawValue)] + more + ["atMost": .string($0.valueText)]]
      } ?? []
    }
    func recovery(_ row: ScoreRow) -> DesignLimit {
      DesignLimit(row, min(limit(row)?.value ?? .max, longestRecovery(in: length)))
    }
    func inEachRegion(_ rules: (JSONNode) -> [JSONNode]) -> [JSONNode] {
      request.base.users.filter { !excused.contains($0.site) }
        .flatMap { rules(["where": ["region": .string($0.site.name)]]) }
    }
    return switch kind {
    case .normal:
      inEachRegion { rule(.callLatency, limit(.callTail), ["stat": "p99"] + $0) }
        + rule(.rolloutTime, limit(.rollout), ["stat": "max"])
    case .badRollout: rule(.blastRadius, limit(.badVersion), ["where": ["kind": "rollout"]])
    case .outage:
      inEachRegion { rule(.callDowntime, recovery(.callDowntime), $0) }
        + rule(.deployBlocked, limit(.deployBlocked).map { recovery($0.row) })
    case .clusterFault: rule(.callDowntime, limit(.clusterFaultDowntime).map { recovery($0.row) })
    }
  }

  /// Returns the longest downtime that counts as a recovery during an outage of this `length`.
  static func longestRecovery(in length: SimDuration) -> Int64 { length.nanoseconds / 10 * 9 }
}
