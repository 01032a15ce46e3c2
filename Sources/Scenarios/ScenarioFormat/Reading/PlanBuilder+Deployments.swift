import FedsimControlPlane
import FedsimFederation
import FedsimJSON
import FedsimPlans
import FedsimSimKernel
import FedsimText

// The steps that change Deployments.
extension PlanBuilder {
  mutating func deploymentStep(_ view: ObjectView, _ action: DeploymentChange.Action) -> StepPlan
    .Kind?
  {
    let name = deploymentName(view)
    if action == .create, !checkCreation(of: name, view) { return nil }
    if services.contains(where: { $0.name == name && $0.isManaged }) {
      rejectIfSet("name", in: view, "names a managed database, which has no Deployment")
      return nil
    }
    if let first = rollouts(view, action).first {
      return .deployment(group: first.group, name: name, first.change)
    }
    if route(of: view) != .direct {
      let known = services.map(\.name) + createdDeployments.keys.sorted()
      let hasApps = !plan.kubernetes.isEmpty && plan.gitOps != nil
      let names = NameTable("Deployment", .unknownReference, known + (hasApps ? ["app-1"] : []))
      if names.index[name] == nil {
        _ = names.find(name, at: view.caret("name"), &findings)
      } else {
        findings.add(
          .missingKey, "the Deployment \(quoted(name)) is not managed by a hub or by Git",
          at: view.caret("do"), help: "set \"group\" to the cluster that has it")
      }
      return nil
    }
    let named = group(view.node("group"))
    let candidates = plan.kubernetes.filter { view.node("group") == nil || named == $0.group }
    guard candidates.count == 1, let cluster = candidates.first else {
      findings.add(
        .missingKey, "the step needs exactly one Kubernetes cluster", at: view.caret("group"),
        help: plan.kubernetes.isEmpty
          ? "declare one with \"kubernetes\""
          : "set \"group\" to "
            + "\(alternatives(plan.kubernetes.map { quoted(groups[$0.group].plan.name) }))"
      )
      return nil
    }
    guard let number = deploymentNumber(name, in: cluster, at: view.caret("name")) else {
      return nil
    }
    var change = DeploymentChange(action, deployment: number)
    change.defect = defect(view)
    if view.has("replicas") { change.replicas = view.integer("replicas") ?? 0 }
    if view.has("region") { change.region = region(view.node("region")) }
    if let region = change.region, !runsPods(cluster, in: region) {
      findings.add(
        .unknownRegion, "the cluster has no workers in \(quoted(regions[region].name))",
        at: view.caret("region"))
    }
    return .deployment(group: cluster.group, name: name, change)
  }

  private func deploymentName(_ view: ObjectView) -> String {
    view.text("name") ?? services.first { !$0.isManaged }?.name ?? "app-1"
  }

  private func defect(_ view: ObjectView) -> PodDefect? {
    view.text("do") == "updateDeployment" ? view.choice("defect") : nil
  }

  /// Returns the way in which the change of a Deployment step reaches its clusters.
  func route(of view: ObjectView) -> StepPlan.Route {
    if plan.gitOps != nil { return view.node("group") == nil ? .git : .direct }
    guard let federation, federation.strategy.hasHub, !groups.isEmpty else { return .direct }
    let (hub, name) = (groups[federation.center].plan.name, deploymentName(view))
    let isLocal =
      services.contains { $0.name == name && $0.replicas == nil }
      || name.hasPrefix("app-") && !services.contains { $0.name == name }
        && view.text("do") != "createDeployment" && createdDeployments[name] == nil
    return view.text("group") ?? hub == hub && !isLocal ? .hub : .direct
  }

  /// Reports a `createDeployment` step that cannot work, and returns whether it can.
  private mutating func checkCreation(of name: String, _ view: ObjectView) -> Bool {
    let isDelivered = route(of: view) != .direct
    if isDelivered {
      rejectIfSet(
        "region", in: view, "cannot be used for a Deployment of a hub or of Git",
        help: "set \"group\" to create it in one cluster")
    }
    let isTaken = !isDelivered && createdDeployments[name] ?? .max < deliveredDeploymentCount
    guard isTaken || services.contains(where: { $0.name == name }) else { return true }
    findings.add(
      .duplicateName,
      "\(quoted(name)) is the name of \(isTaken ? "another Deployment" : "a service")",
      at: view.caret("name"), help: "use \"scaleDeployment\" to change its replicas")
    return false
  }

  /// Returns the changes of a step that goes to a hub, or to all clusters that have its Deployment.
  /// It is empty for a step that concerns one cluster, and for an unknown Deployment.
  func rollouts(_ view: ObjectView, _ action: DeploymentChange.Action) -> [StepPlan.Rollout] {
    let (name, route) = (deploymentName(view), route(of: view))
    let total = action == .scale || action == .create ? view.integer("replicas") ?? 0 : 0
    func rollout(in group: Int, deployment: Int, replicas: Int) -> StepPlan.Rollout {
      var change = DeploymentChange(action, deployment: deployment, replicas: replicas)
      change.defect = defect(view)
      return .init(group: group, change: change)
    }
    let created = createdDeployments[name].flatMap { $0 < deliveredDeploymentCount ? $0 : nil }
    let index = services.firstIndex { $0.name == name } ?? created.map { services.count + $0 }
    if route == .hub {
      return index.map { [rollout(in: federation?.center ?? 0, deployment: $0, replicas: total)] }
        ?? []
    }
    guard view.node("group") == nil else { return [] }
    let initial = plan.kubernetes.map { $0.initialDeployments(of: groups[$0.group].plan) }
    guard let index else {
      guard route == .git, let number = Int(name.dropFirst(4)), name == "app-\(number)", number > 0
      else { return [] }
      return zip(plan.kubernetes, initial).filter { number <= $1 }.map { cluster, _ in
        rollout(in: cluster.group, deployment: number - 1, replicas: total)
      }
    }
    var service = ServicePlan.defaults
    service.replicas = 0
    if index < services.count { service = services[index] }
    let (replicas, most) = (shares(of: total, service), shares(of: mostReplicas(of: name), service))
    return plan.kubernetes.indices.filter { position in
      let atStart = index < services.count ? plan.kubernetes[position].services[index].replicas : 0
      return atStart + replicas[position] + (route == .git ? most[position] : 0) > 0
    }.map {
      rollout(
        in: plan.kubernetes[$0].group, deployment: initial[$0] + index, replicas: replicas[$0])
    }
  }

  /// Returns the highest number of replicas that a step gives the Deployment `name`.
  func mostReplicas(of name: String) -> Int {
    root.views("steps").filter { $0.has("replicas") && deploymentName($0) == name }
      .compactMap { $0.integer("replicas") }.max() ?? 0
  }

  func runsPods(_ cluster: KubernetesPlan, in region: Int) -> Bool {
    let etcd = groups[cluster.group].plan
    return cluster.pools.contains { $0.region == region }
      || cluster.settings.machineRole == .allRoles
        && cluster.machines(of: etcd).contains { etcd.members[$0].region == region }
  }

  /// Returns the number of the Deployment called `name`, or nil after reporting it as unknown.
  /// Those that exist at the start come first, and then those that steps create, in any order.
  private mutating func deploymentNumber(
    _ name: String, in cluster: KubernetesPlan, at span: SourceSpan
  ) -> Int? {
    let initial = cluster.initialDeployments(of: groups[cluster.group].plan)
    if let number = Int(name.dropFirst(4)), name == "app-\(number)", 1..<initial + 1 ~= number {
      return number - 1
    }
    let services = plan.kubernetesServices.map(\.name)
    if let index = services.firstIndex(of: name) { return initial + index }
    if let index = createdDeployments[name] { return initial + services.count + index }
    guard !findings.isFull else { return nil }
    let created = createdDeployments.sorted { $0.value < $1.value }.map(\.key)
    let known = services + (0..<min(initial, 20)).map { "app-\($0 + 1)" } + created.prefix(20)
    let near = NameTable("Deployment", .unknownReference, known).find(name, at: span, &findings)
    return near.flatMap { deploymentNumber(known[$0], in: cluster, at: span) }
  }

  /// Gives each change of a Deployment a name of its own, and reports those that come when their
  /// Deployment is missing or exists already. The order of steps with triggers is not known.
  mutating func checkDeploymentSteps() {
    typealias Change = (time: SimDuration?, step: Int, name: String, change: DeploymentChange)
    // The changes by cluster and Deployment, and their count by action too.
    var changes: [[Int]: [Change]] = [:]
    var counts: [String: Int] = [:]
    for (index, draft) in steps.enumerated() {
      guard case .deployment(let group, let name, let change) = draft.plan.kind else { continue }
      let key = "\(group) \(change.action) \(name)"
      let count = (counts[key] ?? 0) + 1
      counts[key] = count
      if count > 1, draft.id == nil { steps[index].plan.text += " #\(count)" }
      let time: SimDuration? =
        if case .event(.at(let time)) = draft.plan.start { time } else { nil }
      if draft.plan.route == .direct, isDelivered(name) { continue }
      for rollout in draft.plan.rollouts {
        let owner = draft.plan.route == .hub ? -1 : rollout.group
        changes[[owner, rollout.change.deployment], default: []].append((time, index, name, change))
      }
    }
    for (key, related) in changes.sorted(by: { $0.key.lexicographicallyPrecedes($1.key) })
    where related.allSatisfy({ $0.time != nil }) {
      let cluster = plan.kubernetes.first { $0.group == key[0] }
      let initial = cluster?.initialDeployments(of: groups[key[0]].plan) ?? 0
      var exists = key[1] < initial + services.count
      for own in related.sorted(by: { ($0.time ?? .zero, $0.step) < ($1.time ?? .zero, $1.step) }) {
        if exists == (own.change.action == .create) {
          findings.add(
            .conflictingKeys,
            "the Deployment \(quoted(own.name)) \(exists ? "exists already" : "does not exist") at "
              + "this time",
            at: steps[own.step].startSpan)
        }
        if [.create, .delete].contains(own.change.action) { exists = own.change.action == .create }
      }
    }
  }

  /// Returns whether a hub or Git manages the Deployment `name`.
  func isDelivered(_ name: String) -> Bool {
    if let created = createdDeployments[name] { return created < deliveredDeploymentCount }
    return plan.gitOps != nil
      || federation?.strategy.hasHub == true
        && services.contains { $0.name == name && $0.replicas != nil }
  }

  /// The rolling updates of the clusters whose Deployments no step changes.
  var defaultRollouts: [StepPlan] {
    let start = SimDuration.seconds(5)
    let all: [StepPlan] = plan.kubernetes.filter { cluster in
      cluster.hasDefaultRollout && cluster.initialDeployments(of: groups[cluster.group].plan) > 0
        && plan.duration > start && cluster.services.isEmpty
        && !steps.contains {
          $0.plan.isRollout && ($0.plan.group == cluster.group || $0.plan.route != .direct)
        }
    }.map { cluster in
      let change = DeploymentChange(.update, deployment: 0)
      var step = StepPlan(
        kind: .deployment(group: cluster.group, name: "app-1", change), start: .event(.at(start)),
        patience: plan.duration, text: "")
      step.text = stepText(step)
      return step
    }
    guard plan.gitOps != nil, var commit = all.first else { return all }
    (commit.route, commit.furtherRollouts) = (.git, all.dropFirst().flatMap(\.rollouts))
    commit.text = stepText(commit)
    return [commit]
  }
}
