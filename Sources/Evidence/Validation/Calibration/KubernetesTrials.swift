import FedsimControlPlane
import FedsimExperiments
import FedsimPlans
import FedsimResults
import FedsimScenarioFormat
import FedsimSimKernel
import FedsimStatistics

/// Repeats the trials of a Kubernetes measurement in the simulator.
public struct KubernetesTrials: Sendable {
  /// A group of simulations that can run on its own.
  public enum Batch: Sendable {
    case calls(UserAction)
    case watches
    case idle(KubernetesMeasurement.Idle)
    case chain(KubernetesMeasurement.Chain.Setup)
    case regionLoss(member: Int)
    case quorumLoss(KubernetesMeasurement.QuorumLoss)
  }

  /// Returns the result of a plan under a seed. Tests of the judging rules replace it.
  package var simulator: @Sendable (Plan, UInt64) throws(ExperimentError) -> SeedResult = {
    (plan, seed) throws(ExperimentError) in try Experiment(plan: plan).run(seed: seed)
  }
  private let cluster: MeasuredCluster
  let measured: KubernetesMeasurement
  var members: [String] { cluster.measurement.members }
  var leader: Int { cluster.measurement.leader }

  /// Returns nil for a measurement of etcd alone.
  public init?(_ cluster: MeasuredCluster) {
    guard let measured = cluster.measurement.kubernetes else { return nil }
    (self.cluster, self.measured) = (cluster, measured)
  }

  public var name: String { cluster.measurement.name }
  public var knownMisses: [KnownMiss] { cluster.measurement.knownMisses }

  public var batches: [Batch] {
    var batches = Self.distinct(measured.calls.map(\.action)).map(Batch.calls)
    if !measured.watches.isEmpty { batches.append(.watches) }
    batches += measured.idle.map(Batch.idle)
    batches += Self.distinct(measured.chains.map(\.setup)).map(Batch.chain)
    batches += Self.distinct(measured.regionLosses.map(\.member)).map(Batch.regionLoss)
    return batches + measured.quorumLosses.map(Batch.quorumLoss)
  }

  public func run(_ batch: Batch, seed: UInt64) throws(ExperimentError) -> [ComparisonRow] {
    switch batch {
    case .calls(let action): try calls(action, seed)
    case .watches: try watches(seed)
    case .idle(let measured): try idle(measured, seed)
    case .chain(let setup): try chain(setup, seed)
    case .regionLoss(let member): try regionLoss(of: member, seed)
    case .quorumLoss(let loss): try quorumLoss(loss, seed)
    }
  }

  private static func distinct<Element: Equatable>(_ all: [Element]) -> [Element] {
    all.reduce(into: []) { if !$0.contains($1) { $0.append($1) } }
  }

  /// Returns the network's share of an etcd request from `member`, in milliseconds: the round trip
  /// to the leader, and the leader's to its quorum.
  private func networkTime(from member: Int) -> Double {
    let trips = cluster.measurement.roundTrips[leader]
    return Double(trips.sorted()[trips.count / 2] + trips[member]) / 1e6
  }

  /// The time by which the cluster has a leader, and a time that covers one etcd request.
  var start: SimDuration { cluster.settling + .seconds(10) }
  private var slowest: SimDuration { cluster.longest * 2 + .milliseconds(20) }

  /// Simulates the cluster with fake kubelets, and returns the results of `runs` seeds.
  func simulate(
    nodes: Int, for duration: SimDuration, faults: [ScenarioFault] = [], runs: UInt64 = 1,
    _ seed: UInt64,
    configure: (inout KubernetesPlan, inout Plan) -> Void = { _, _ in }
  ) throws(ExperimentError) -> Outcome {
    var plan = cluster.plan(duration: duration, leader: leader, faults: faults)
    var kubernetes = KubernetesPlan()
    var settings = KubernetesSettings(version: measured.version)
    // The machines of the control plane were not nodes, and nothing probed their API servers.
    (settings.isManaged, settings.hasProbes, settings.hasFakeKubelets) = (true, false, true)
    (settings.podsPerNode, settings.podStart, settings.nodeSize) = (0, .zero, 1_500)
    settings.usesServiceAccounts = measured.usesServiceAccounts
    (kubernetes.settings, kubernetes.leaderMachine, plan.warmup) = (settings, leader, start)
    kubernetes.pools = members.indices.map {
      KubernetesLayout.NodePool(region: $0, count: (nodes + $0) / members.count, zones: 1)
    }
    (kubernetes.userRegions, kubernetes.scripts) = (
      [leader], [UserScript([], pace: .every(duration))]
    )
    configure(&kubernetes, &plan)
    (plan.kubernetes, plan.loads) = ([kubernetes], kubernetes.serverLoads(of: plan.groups[0]))
    var outcome = Outcome(name: plan.name)
    for run in 0..<runs {
      outcome.runs.append(try simulator(plan, mixed(seed) &+ run))
    }
    return outcome
  }

  /// Simulates a user in each region who repeats `command`.
  private func repeating(_ command: [UserAction], idleReads: Double? = nil, _ seed: UInt64)
    throws(ExperimentError) -> Outcome
  {
    try simulate(nodes: 0, for: start + slowest * 600, seed) { kubernetes, _ in
      // In its first minute an API server does not count objects yet, so fewer reads collide.
      if let idleReads, idleReads < 0.7 {
        kubernetes.settings.idleReadInterval = .milliseconds(Int64(1_000 / max(0.01, idleReads)))
      }
      kubernetes.userRegions = Array(members.indices)
      kubernetes.scripts = members.map { _ in
        UserScript([command], pace: .pause(.milliseconds(5)...(.milliseconds(25))))
      }
    }
  }

  private func calls(_ action: UserAction, _ seed: UInt64) throws(ExperimentError)
    -> [ComparisonRow]
  {
    let idleReads = measured.calls.filter { $0.action == action }.compactMap(\.idleReads)
    let outcome = try repeating(
      [.create, .delete].contains(action) ? [.create, .delete] : [action],
      idleReads: Quantile.three(of: idleReads)?.p50, seed)
    var rows: [ComparisonRow] = []
    for call in measured.calls where call.action == action {
      let title = "\(call.name) in \(members[call.member])"
      func simulated(_ statistic: Statistic) -> Double? {
        outcome.number(
          action.isWrite ? .apiWrite : .apiRead, statistic,
          [.region: "r\(call.member)", .operation: action.rawValue], per: 1e6)
      }
      if action.isWrite, action != .delete {
        rows.append(
          ComparisonRow(
            section: "write latency, p50 in ms", title: title, measured: call.p50,
            simulated: simulated(.p50), tolerance: max(10, call.p50 / 10),
            exemption: call.exemption))
      } else {
        // A read waits for one or two rounds of ReadIndex, so its median is not stable.
        for (statistic, time) in [(Statistic.mean, call.mean), (.p90, call.p90)] {
          rows.append(
            ComparisonRow(
              section: "latency of calls that read, \(statistic.rawValue) in ms", title: title,
              measured: time, simulated: simulated(statistic), tolerance: time / 4,
              exemption: call.exemption))
        }
      }
      for (kind, count) in zip(["read", "write"], call.requests ?? []) {
        let simulated = outcome.number(
          .apiEtcdRequests, .p50, [.operation: action.rawValue, .kind: kind])
        let row = ComparisonRow(
          section: "etcd \(kind)s per call", title: call.name, measured: Double(count),
          simulated: simulated, tolerance: 0, exemption: call.exemption?.forCounts)
        if !rows.contains(row) { rows.append(row) }
      }
    }
    return rows
  }

  private func watches(_ seed: UInt64) throws(ExperimentError) -> [ComparisonRow] {
    let outcome = try repeating([.create, .delete], seed)
    return measured.watches.map {
      ComparisonRow(
        section: "watch latency, p50 in ms",
        title: "create in \(members[$0.source]), seen in \(members[$0.watcher])",
        measured: $0.p50,
        simulated: outcome.number(
          .apiWatch, .p50, [.from: "r\($0.source)", .to: "r\($0.watcher)"], per: 1e6),
        tolerance: max(10, $0.p50 / 10), exemption: $0.exemption)
    }
  }

  private func idle(_ idle: KubernetesMeasurement.Idle, _ seed: UInt64) throws(ExperimentError)
    -> [ComparisonRow]
  {
    let outcome = try simulate(nodes: idle.nodes, for: start + .seconds(300), seed)
    return [
      ComparisonRow(
        section: "idle writes per second", title: "\(idle.nodes) nodes",
        measured: idle.writesPerSecond,
        simulated: outcome.number(.objectWriteRate, .value, per: 1_000),
        tolerance: idle.writesPerSecond / 20, exemption: idle.exemption)
    ]
  }

  private func chain(_ setup: KubernetesMeasurement.Chain.Setup, _ seed: UInt64)
    throws(ExperimentError) -> [ComparisonRow]
  {
    let trials = measured.chains.filter { $0.setup == setup }
    guard let time = ComparisonRow.median(ofTrials: trials.map { ($0.time, $0.exemption) })
    else { return [] }
    let allowance =
      .seconds(10) + slowest * 60 + SimDuration.milliseconds(150)
      * Int64(max(setup.replicas, setup.replicasBefore))
    let outcome = try simulate(nodes: measured.nodes, for: start + allowance * 2, runs: 5, seed) {
      kubernetes, plan in
      (kubernetes.leaderMachine, plan.warmup) = (setup.managers, start + allowance)
      let before = DeploymentChange(
        .create, deployment: 0, replicas: setup.replicasBefore, region: setup.podRegion)
      let replicas = setup.action == .delete ? 0 : setup.replicas
      let change = DeploymentChange(
        setup.action, deployment: 0, replicas: replicas, region: setup.podRegion)
      plan.steps = [(before, start), (change, plan.warmup)].suffix(setup.action == .create ? 1 : 2)
        .map {
          StepPlan(
            kind: .deployment(group: 0, name: "", $0), start: .event(.at($1)),
            patience: plan.duration, text: "")
        }
    }
    let addsPods = setup.replicas > setup.replicasBefore
    let simulated =
      addsPods
      ? outcome.number(
        .rolloutStage, .p50, [.operation: setup.action.rawValue, .kind: "ready"], per: 1e6)
      : outcome.number(.rolloutTime, .p50, [.operation: setup.action.rawValue], per: 1e6)
    // One pod may wait for an extra read in admission, which takes up to two rounds.
    let write = networkTime(from: setup.managers)
    let isOnePod = setup.action == .create && setup.replicas == 1
    let tolerance =
      isOnePod ? 0.15 * time.value + write : time.value * (setup.replicas >= 50 ? 0.4 : 0.3)
    let size =
      setup.action == .scale ? "\(setup.replicasBefore) to \(setup.replicas)" : "\(setup.replicas)"
    let name = "\(setup.action.rawValue) \(size)"
    var rows = [
      ComparisonRow(
        section: "rollouts, median in ms",
        title: name + (setup.podRegion.map { " in \(members[$0])" } ?? "")
          + ", managers in \(members[setup.managers])",
        measured: time.value, simulated: simulated, tolerance: tolerance,
        exemption: time.exemption)
    ]
    let counts = trials.compactMap { trial in
      trial.podWrites.map { (Double($0), trial.exemption?.forCounts) }
    }
    if let writes = ComparisonRow.median(ofTrials: counts) {
      rows.append(
        ComparisonRow(
          section: "writes of pods", title: name, measured: writes.value,
          simulated: outcome.number(.objectWrites, .value, [.kind: "Pod"]), tolerance: 0,
          exemption: writes.exemption))
    }
    return rows
  }
}

extension Outcome {
  /// Returns the median of a statistic over all seeds, divided by `unit`. A run without the value
  /// counts as the slowest, so the result is nil unless more than half of the runs have it.
  func number(
    _ metric: Metric, _ statistic: Statistic, _ labels: KeyValuePairs<LabelName, String> = [:],
    per unit: Double = 1
  ) -> Double? {
    let values = value(metric, statistic, filter: Labels(labels.map { .init($0, $1) })).present
      .sorted()
    return runs.count / 2 < values.count ? Double(values[runs.count / 2]) / unit : nil
  }
}
