import FedsimControlPlane
import FedsimFederation
import FedsimPlans
import FedsimResults
import FedsimSimEngine
import FedsimSimKernel

/// The Git repository of a run, and the connections of its controllers to it and to their clusters.
struct GitOpsHost: Sendable {
  enum Event: BitwiseCopyable {
    case wake, webhook
    case fetchEnded(application: Int16, epoch: UInt32, succeeded: Bool)
  }

  /// One cluster that has managed Deployments.
  private struct Target: Sendable {
    let cluster: Int
    /// The index of the controller's cluster, and the number of the application there.
    let home: Int
    let application: Int
    /// The numbers of the Deployments' names, and their IDs.
    let names: [Int]
    let deployments: [ObjectID]
    /// What users have committed, and what of that the repository has.
    var committed: GitOpsController.Manifests
    var pushed: GitOpsController.Manifests
    /// The applies in flight of the running controller, and of those that have stopped.
    var applies: Int = 0
    var staleApplies: Int = 0
    /// The time since which each Deployment has had a manual edit.
    var editedSince: [SimTime?]
  }

  /// The controller in one cluster.
  private struct Instance: Sendable {
    var controller: GitOpsController
    /// The indexes in `targets` of its applications.
    let targets: [Int]
    /// The path to the repository from each machine on which it can run.
    let paths: [RoundTripPath]
    /// The machine on which it runs; nil while it does not.
    var machine: Int?
    var epoch: UInt32 = 0
    var wakesAt: SimTime = .distantFuture
  }

  /// The round trips of a fetch over HTTPS: TCP, TLS, the list of references and the objects.
  private static let fetchRoundTrips: Int64 = 4
  /// The timeout of Flux's Git operations, which is assumed for Argo CD too.
  private static let fetchTimeout: SimDuration = .seconds(60)

  private let plan: GitOpsPlan
  private let role: ApplierRole
  private var targets: [Target] = []
  /// The controller of each Kubernetes cluster that has one.
  private var instances: [Instance?] = []
  private var commitCount: Int = 0

  init(_ plan: GitOpsPlan, _ clusters: inout [HostedCluster], _ context: inout ClientContext) {
    let whole = context.engine.plan
    (self.plan, role) = (plan, plan.settings.tool == .flux ? .local : .remote)
    let manager = whole.kubernetes.firstIndex { $0.group == whole.managementCluster }
    for cluster in clusters {
      let names = cluster.layout.addOns?.managedDeployments ?? []
      let ids = names.compactMap(cluster.model.deploymentID(named:))
      guard !ids.isEmpty else { continue }
      let specs = ids.compactMap { cluster.model.objects[$0]?.deployment?.spec }
      let manifests = GitOpsController.Manifests(revision: 0, specs: specs)
      targets.append(
        Target(
          cluster: cluster.index, home: manager ?? cluster.index,
          application: manager == nil ? 0 : targets.count, names: names, deployments: ids,
          committed: manifests, pushed: manifests, editedSince: ids.map { _ in nil }))
      for kind in ["retried", "abandoned"] {
        context.engine.emit(
          .count(.failedSyncs, whole.labels(cluster: cluster.group, kind: kind), 0))
      }
    }
    let repository = Station(
      region: whole.repositoryRegion ?? 0, zone: 0, key: randomStreamKey("git"))
    if plan.repository == nil { context.survivingStations.insert(repository.key) }
    for cluster in clusters {
      let own = targets.indices.filter { targets[$0].home == cluster.index }
      let live = own.map { index in
        let objects = clusters[targets[index].cluster].model.objects
        return targets[index].deployments.compactMap { objects[$0]?.deployment }
      }
      let key = randomStreamKey("gitops", whole.groups[cluster.group].name)
      let paths = cluster.layout.locations.prefix(own.isEmpty ? 0 : cluster.machines.count).map {
        context.engine.openPaths(
          between: Station(region: $0.region, zone: $0.zone, key: key), and: repository)
      }
      let draws = Draws(seed: context.engine.seed, .kubernetes, key)
      let controller = GitOpsController(plan.settings, live: live, draws: draws)
      instances.append(
        own.isEmpty ? nil : Instance(controller: controller, targets: own, paths: paths))
    }
    for index in clusters.indices { followLeader(in: index, &clusters, &context) }
  }

  // MARK: The repository

  /// Commits the change of the plan's `step`.
  mutating func commit(
    _ step: Int, _ clusters: inout [HostedCluster], _ context: inout ClientContext
  ) {
    commitCount += 1
    for rollout in context.engine.plan.steps[step].rollouts {
      let change = rollout.change
      guard
        let index = targets.firstIndex(where: { clusters[$0.cluster].group.number == rollout.group }
        ),
        let position = targets[index].names.firstIndex(of: change.deployment)
      else { preconditionFailure("a commit changed a Deployment that is not managed") }
      var spec = targets[index].committed.specs[position]
      let pods = change.action == .update ? spec.replicas : abs(change.replicas - spec.replicas)
      if change.action != .update { spec.replicas = change.replicas }
      if change.action == .update || change.action == .create {
        (spec.template, spec.defect) = (step + 1, change.defect)
      }
      spec.revision = commitCount
      targets[index].committed.specs[position] = spec
      clusters[targets[index].cluster].model.expect(
        change, pods: pods, revision: commitCount, number: step, at: context.now)
    }
    for index in targets.indices { targets[index].committed.revision = commitCount }
    push(&clusters, &context)
  }

  /// Pushes the new commits if the repository is up, and sends its webhooks.
  mutating func push(_ clusters: inout [HostedCluster], _ context: inout ClientContext) {
    guard targets.first?.pushed.revision ?? commitCount < commitCount,
      plan.repository.map({ context.engine.lostRegions[$0] }) != true
    else { return }
    for index in targets.indices { targets[index].pushed = targets[index].committed }
    for index in instances.indices where plan.settings.hasWebhook {
      guard let path = repositoryPath(of: index, context.engine) else { continue }
      // The repository needs a connection of its own, with TCP and TLS.
      let delay = context.engine.network.medianDelay(of: path.back) * 5
      clusters[index].schedule(.gitOps(.webhook), at: context.now + delay, &context)
    }
  }

  /// Returns the path from the controller in `cluster` to Git; nil if it is down or cut off.
  private func repositoryPath(of cluster: Int, _ engine: Engine) -> RoundTripPath? {
    guard let instance = instances[cluster], let machine = instance.machine else { return nil }
    return engine.isCut(instance.paths[machine]) ? nil : instance.paths[machine]
  }

  /// Returns what would keep a new commit from the cluster with this index; nil if nothing would.
  func deliveryBlocker(of index: Int, _ clusters: [HostedCluster], _ engine: Engine) -> Blocker? {
    guard let target = targets.first(where: { $0.cluster == index }) else { return nil }
    guard instances[target.home]?.machine != nil else { return .gitOpsController }
    guard repositoryPath(of: target.home, engine) != nil else { return .repository }
    guard let location = remoteLocation(of: target, clusters) else { return nil }
    return clusters[index].isReachable(from: location, engine) ? nil : .partition
  }

  // MARK: The controllers

  mutating func handle(
    _ event: Event, in home: Int, _ clusters: inout [HostedCluster], _ context: inout ClientContext
  ) {
    switch event {
    case .wake:
      guard instances[home]?.wakesAt == context.now else { return }
      instances[home]?.wakesAt = .distantFuture
      step(.wake, in: home, &clusters, &context)
    case .webhook: step(.webhook, in: home, &clusters, &context)
    case .fetchEnded(let application, let epoch, let succeeded):
      guard let instance = instances[home], instance.epoch == epoch else { return }
      let target = targets[instance.targets[Int(application)]]
      if succeeded {
        clusters[target.cluster].model.recordFetch(upTo: target.pushed.revision, at: context.now)
      }
      step(
        .fetched(application: Int(application), succeeded ? target.pushed : nil), in: home,
        &clusters, &context)
    }
  }

  mutating func handle(
    _ event: AddOnEvent, from cluster: Int, _ clusters: inout [HostedCluster],
    _ context: inout ClientContext
  ) {
    if case .leading = event { return followLeader(in: cluster, &clusters, &context) }
    guard let index = targets.firstIndex(where: { $0.cluster == cluster }) else { return }
    let (home, application) = (targets[index].home, targets[index].application)
    switch event {
    case .observed(role, let id, let deployment, _):
      guard let position = targets[index].deployments.firstIndex(of: id) else { return }
      if deployment.spec.isEdited {
        targets[index].editedSince[position] = targets[index].editedSince[position] ?? context.now
      } else if let since = targets[index].editedSince[position].take() {
        recordDrift(in: cluster, since: since, context.engine)
      }
      step(
        .observed(application: application, deployment: position, deployment), in: home, &clusters,
        &context)
    case .applyEnded(role, _, _) where targets[index].staleApplies > 0:
      targets[index].staleApplies -= 1
    case .applyEnded(role, _, let succeeded):
      targets[index].applies -= 1
      step(
        .applyEnded(application: application, succeeded: succeeded), in: home, &clusters, &context)
    default: break
    }
  }

  /// Starts or stops the controller in the cluster `home`, according to its election.
  private mutating func followLeader(
    in home: Int, _ clusters: inout [HostedCluster], _ context: inout ClientContext
  ) {
    let leader = clusters[home].addOnLeader
    guard let instance = instances[home], instance.machine != leader else { return }
    instances[home]?.machine = leader
    instances[home]?.epoch += 1
    for index in instance.targets {
      (targets[index].staleApplies, targets[index].applies) = (
        targets[index].staleApplies + targets[index].applies, 0
      )
      guard role == .remote else { continue }
      let location = remoteLocation(of: targets[index], clusters)
      clusters[targets[index].cluster].model.connect(.remote, from: location, at: context.now)
    }
    step(context.now == .zero ? .wake : .restarted, in: home, &clusters, &context)
  }

  /// Returns the location from which Argo CD calls `target`; nil while it is down, and for Flux.
  private func remoteLocation(of target: Target, _ clusters: [HostedCluster]) -> Int? {
    instances[target.home]?.machine.flatMap {
      clusters[target.cluster].layout.remoteLocation(
        in: clusters[target.home].layout.locations[$0].region)
    }
  }

  private mutating func step(
    _ input: GitOpsController.Input, in home: Int, _ clusters: inout [HostedCluster],
    _ context: inout ClientContext
  ) {
    guard var instance = instances[home], instance.machine != nil else { return }
    var effects: [GitOpsController.Effect] = []
    let now = context.now
    let next = instance.controller.step(input, at: now, into: &effects)
    if next < instance.wakesAt {
      instance.wakesAt = next
      clusters[home].schedule(.gitOps(.wake), at: next, &context)
    }
    instances[home] = instance
    for effect in effects {
      switch effect {
      case .fetch(let application):
        let delay = repositoryPath(of: home, context.engine).map {
          context.engine.network.medianDelay(of: $0.out)
            + context.engine.network.medianDelay(of: $0.back)
        }
        let end = Event.fetchEnded(
          application: Int16(application), epoch: instance.epoch, succeeded: delay != nil)
        let time = delay.map { $0 * Self.fetchRoundTrips } ?? Self.fetchTimeout
        clusters[home].schedule(.gitOps(end), at: now + time, &context)
      case .apply(let application, let specs):
        let index = instance.targets[application]
        targets[index].applies = specs.count
        for (id, spec) in zip(targets[index].deployments, specs) {
          clusters[targets[index].cluster].model.apply(
            spec, to: id, reads: GitOpsController.readsPerApply, by: role, at: now)
        }
      case .syncFailed(let application, let isFinal):
        let cluster = clusters[targets[instance.targets[application]].cluster].group
        let labels = context.engine.plan.labels(
          cluster: cluster, kind: isFinal ? "abandoned" : "retried")
        context.engine.emit(.count(.failedSyncs, labels, 1))
      }
    }
  }

  private func recordDrift(in cluster: Int, since: SimTime, _ engine: Engine) {
    let region = engine.region(of: ClusterID(engine.plan.kubernetes[cluster].group))
    let time = engine.now - since
    engine.emit(.sample(.drift, engine.plan.labels(region: region), time.nanoseconds))
  }

  /// Records the manual edits that are still in place at the end of the run.
  func finish(_ engine: Engine) {
    for target in targets {
      for case let since? in target.editedSince {
        recordDrift(in: target.cluster, since: since, engine)
      }
    }
  }
}
