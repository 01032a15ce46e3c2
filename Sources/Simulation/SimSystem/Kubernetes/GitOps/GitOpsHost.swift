import FedsimControlPlane
import FedsimFederation
import FedsimPlans
import FedsimResults
import FedsimSimClients
import FedsimSimEngine
import FedsimSimKernel

/// The Git repository of a run, and the connections of its controllers to it and to their clusters.
struct GitOpsHost: Sendable {
  enum Event: BitwiseCopyable {
    case wake, webhook
    case fetchEnded(application: Int16, epoch: UInt32, succeeded: Bool)
  }

  /// One application: the managed Deployments of a cluster, or one of them.
  private struct Target: Sendable {
    let cluster: Int
    /// The index of the controller's cluster, and the number of the application there.
    let home: Int
    let application: Int
    /// The numbers of the Deployments' names, and their IDs.
    let names: [Int]
    let deployments: [ObjectID]
    /// The commits that the cluster may not fetch yet, oldest first, and the one that it may.
    var waiting: [GitOpsController.Manifests] = []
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
    /// The path to the repository from each location at which it can run.
    let paths: [RoundTripPath]
    var pod: ControllerPod
    /// The location at which it runs; nil while it does not.
    var location: Int?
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
  private var pipeline: PromotionPipeline

  init(_ plan: GitOpsPlan, _ clusters: inout [HostedCluster], _ context: inout ClientContext) {
    let whole = context.engine.plan
    let settings = plan.settings
    (self.plan, role) = (plan, settings.isCentral ? .remote : .local)
    let manager = whole.kubernetes.firstIndex { $0.group == whole.managementCluster }
    let managed = clusters.filter { $0.layout.addOns?.managedDeployments.isEmpty == false }
    pipeline = PromotionPipeline(
      clusters: managed.map(\.index), wave: settings.isCentral ? nil : settings.wave,
      skipAfter: settings.skipAfter)
    for cluster in managed {
      let (all, home) = (cluster.layout.addOns?.managedDeployments ?? [], manager ?? cluster.index)
      for names in settings.healthTimeout == nil ? [all] : all.map({ [$0] }) {
        let ids = names.compactMap(cluster.model.deploymentID(named:))
        let specs = ids.compactMap { cluster.model.objects[$0]?.deployment?.spec }
        targets.append(
          Target(
            cluster: cluster.index, home: home, application: targets.count { $0.home == home },
            names: names, deployments: ids, pushed: .init(revision: 0, specs: specs),
            editedSince: ids.map { _ in nil }))
      }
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
      let pod = ControllerPod(settings, in: cluster)
      let places = cluster.layout.firstUserLocation
      let paths = cluster.layout.locations.prefix(own.isEmpty ? 0 : places).map {
        context.engine.openPaths(
          between: Station(region: $0.region, zone: $0.zone, key: key), and: repository)
      }
      let draws = Draws(seed: context.engine.seed, .kubernetes, key)
      let controller = GitOpsController(plan.settings, live: live, draws: draws)
      instances.append(
        own.isEmpty ? nil : Instance(controller: controller, targets: own, paths: paths, pod: pod))
    }
    for index in clusters.indices { follow(in: index, &clusters, &context) }
  }

  // MARK: The repository

  /// Commits the change of the plan's `step`.
  mutating func commit(
    _ step: Int, _ clusters: inout [HostedCluster], _ context: inout ClientContext
  ) {
    commitCount += 1
    context.engine.trace(.gitCommitted(revision: commitCount, step: step))
    var specs = targets.map { ($0.waiting.last ?? $0.pushed).specs }
    for rollout in context.engine.plan.steps[step].rollouts {
      let change = rollout.change
      guard
        let index = targets.firstIndex(where: {
          clusters[$0.cluster].group.number == rollout.group && $0.names.contains(change.deployment)
        }),
        let position = targets[index].names.firstIndex(of: change.deployment)
      else { preconditionFailure("a commit changed a Deployment that is not managed") }
      var spec = specs[index][position]
      let pods = change.action == .update ? spec.replicas : abs(change.replicas - spec.replicas)
      if change.action != .update { spec.replicas = change.replicas }
      if change.action == .update || change.action == .create {
        (spec.template, spec.defect) = (step + 1, change.defect)
      }
      spec.revision = commitCount
      specs[index][position] = spec
      clusters[targets[index].cluster].model.expect(
        change, pods: pods, revision: commitCount, number: step, at: context.now)
    }
    for index in targets.indices {
      targets[index].waiting.append(.init(revision: commitCount, specs: specs[index]))
    }
    push(&clusters, &context)
  }

  /// Pushes the commits that the pipeline releases if the repository is up, and sends its webhooks.
  mutating func push(_ clusters: inout [HostedCluster], _ context: inout ClientContext) {
    guard targets.last?.waiting.isEmpty == false,
      plan.repository.map({ context.engine.lostRegions[$0] }) != true
    else { return }
    var pipeline = pipeline
    let promoted = pipeline.advance(head: commitCount, at: context.now) {
      state(of: $0, clusters, context.engine)
    }
    self.pipeline = pipeline
    var isNotified = instances.map { _ in false }
    for (cluster, revision) in promoted {
      context.engine.trace(.gitReleased(revision: revision, to: clusters[cluster].group))
      for index in targets.indices where targets[index].cluster == cluster {
        while targets[index].pushed.revision < revision {
          targets[index].pushed = targets[index].waiting.removeFirst()
        }
        isNotified[targets[index].home] = plan.settings.hasWebhook
      }
    }
    for index in instances.indices where isNotified[index] {
      guard let path = repositoryPath(of: index, context.engine) else { continue }
      // The repository needs a connection of its own, with TCP and TLS.
      let delay = context.engine.network.medianDelay(of: path.back) * 5
      clusters[index].schedule(.gitOps(.webhook), at: context.now + delay, &context)
    }
  }

  /// Whether the pipeline holds back a commit for a cluster that cannot deploy.
  var isCommitWaiting: Bool { pipeline.isWaiting }

  /// Returns what the pipeline sees of the cluster with this index.
  private func state(of index: Int, _ clusters: [HostedCluster], _ engine: Engine)
    -> PromotionPipeline.ClusterState
  {
    let blocker = clusters[index].blocker(engine) ?? deliveryBlocker(of: index, clusters, engine)
    guard blocker == nil || blocker == .healthChecks else { return .unreachable }
    let objects = clusters[index].model.objects
    let isHealthy = targets.filter { $0.cluster == index }.allSatisfy { target in
      zip(target.deployments, target.pushed.specs).allSatisfy {
        objects[$0]?.deployment?.spec == $1 && objects[$0]?.deployment?.isComplete == true
      }
    }
    return isHealthy ? .healthy : .progressing
  }

  /// Returns the path from the controller in `cluster` to Git; nil if it is down or cut off.
  private func repositoryPath(of cluster: Int, _ engine: Engine) -> RoundTripPath? {
    guard let instance = instances[cluster], let location = instance.location else { return nil }
    return engine.isCut(instance.paths[location]) ? nil : instance.paths[location]
  }

  /// Returns what would keep a new commit from the cluster with this index; nil if nothing would.
  func deliveryBlocker(of index: Int, _ clusters: [HostedCluster], _ engine: Engine) -> Blocker? {
    guard let target = targets.first(where: { $0.cluster == index }),
      let instance = instances[target.home]
    else { return nil }
    guard instance.location != nil else {
      let canBeReplaced =
        instance.pod.isLost && clusters[target.home].blocker(engine) == nil
      return canBeReplaced ? .gitOpsPod : .gitOpsController
    }
    if instance.controller.isHeldByHealthChecks { return .healthChecks }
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
      let isShared = succeeded && plan.settings.tool == .flux
      for index in isShared ? instance.targets : [instance.targets[Int(application)]] {
        let target = targets[index]
        if succeeded {
          clusters[target.cluster].model.recordFetch(upTo: target.pushed.revision, at: context.now)
        }
        step(
          .fetched(application: target.application, succeeded ? target.pushed : nil), in: home,
          &clusters, &context)
      }
    }
  }

  mutating func handle(
    _ event: AddOnEvent, from cluster: Int, _ clusters: inout [HostedCluster],
    _ context: inout ClientContext
  ) {
    func target(of id: ObjectID) -> Int? {
      targets.firstIndex { $0.cluster == cluster && $0.deployments.contains(id) }
    }
    switch event {
    case .observed(role, let id, let deployment, _):
      guard let index = target(of: id), let position = targets[index].deployments.firstIndex(of: id)
      else { return }
      if deployment.spec.isEdited {
        targets[index].editedSince[position] = targets[index].editedSince[position] ?? context.now
      } else if let since = targets[index].editedSince[position].take() {
        recordDrift(in: cluster, since: since, context.engine)
      }
      step(
        .observed(application: targets[index].application, deployment: position, deployment),
        in: targets[index].home, &clusters, &context)
    case .applyEnded(role, let id, let succeeded):
      guard let index = target(of: id) else { return }
      guard targets[index].staleApplies == 0 else {
        targets[index].staleApplies -= 1
        return
      }
      targets[index].applies -= 1
      step(
        .applyEnded(application: targets[index].application, succeeded: succeeded),
        in: targets[index].home, &clusters, &context)
    default: break
    }
  }

  /// Starts or stops the controller in the cluster `home`, according to its pod.
  /// Returns whether it has done either.
  @discardableResult
  mutating func follow(
    in home: Int, _ clusters: inout [HostedCluster], _ context: inout ClientContext
  ) -> Bool {
    guard let instance = instances[home] else { return false }
    let location = instances[home]?.pod.update(in: clusters[home], context)
    guard instance.location != location else { return false }
    if role == .local, instance.location != nil {
      // The calls of a process end with it.
      let server = clusters[home].agentMachine
      clusters[home].model.connect(.local, from: server, at: context.now)
    }
    instances[home]?.location = location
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
    return true
  }

  /// Returns the location from which Argo CD calls `target`; nil while it is down, or is not
  /// central.
  private func remoteLocation(of target: Target, _ clusters: [HostedCluster]) -> Int? {
    instances[target.home]?.location.flatMap {
      clusters[target.cluster].layout.remoteLocation(
        in: clusters[target.home].layout.locations[$0].region)
    }
  }

  private mutating func step(
    _ input: GitOpsController.Input, in home: Int, _ clusters: inout [HostedCluster],
    _ context: inout ClientContext
  ) {
    guard var instance = instances[home], instance.location != nil else { return }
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
        let cluster = clusters[targets[instance.targets[application]].cluster].group
        context.engine.trace(.gitFetch(for: cluster, endsAt: delay == nil ? nil : now + time))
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
