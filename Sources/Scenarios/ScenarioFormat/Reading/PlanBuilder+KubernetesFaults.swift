import FedsimControlPlane
import FedsimJSON
import FedsimPlans
import FedsimText

// The faults that hit the machines and processes of Kubernetes clusters.
extension PlanBuilder {
  /// Returns the fault of a `crash` or `pause` whose `process` is not etcd.
  mutating func componentFault(_ view: ObjectView, _ component: KubernetesFault.Component)
    -> KubernetesFault?
  {
    guard let target = target(view) else { return nil }
    if component == .agent { return agentFault(view, on: target) }
    let isOnMachine = plan.kubernetes.contains { cluster in
      let etcd = groups[cluster.group].plan
      let machines = cluster.machines(of: etcd)
      return switch target {
      case .leader(let group): group == cluster.group
      case .member(let group, let member):
        group == cluster.group
          && (machines.contains(member)
            || component == .machine && cluster.etcdOnly.contains(member))
      case .region(let region, let group):
        (group ?? cluster.group) == cluster.group
          && (machines + (component == .machine ? cluster.etcdOnly : [])).contains {
            etcd.members[$0].region == region
          }
      }
    }
    guard isOnMachine else {
      findings.add(
        .unknownMember, "the target is not a control-plane machine of a Kubernetes cluster",
        at: view.caret("target"), related: [(view.caret("process"), "needed for this")])
      return nil
    }
    if view.text("kind") == "crash" {
      return KubernetesFault(
        .component(component, on: target), component == .machine ? .powerLoss : .crash)
    }
    if component == .machine {
      findings.add(
        .conflictingKeys, "a whole machine cannot be paused", at: view.caret("process"),
        help: "use the kind \"crash\", after which the machine answers nothing")
    }
    return KubernetesFault(.component(component, on: target), .silence)
  }

  /// Returns the fault of the kinds `zoneLoss`, `nodeLoss` and `nodePartition`.
  mutating func placeFault(_ view: ObjectView) -> KubernetesFault? {
    let errors = findings.errorCount
    let (region, zone) = (region(view.node("region")), view.integer("zone"))
    if let region, let zone, zone >= regions[region].zones {
      findings.add(
        .outOfRange, "region \(quoted(regions[region].name)) has no zone \(zone)",
        at: view.caret("zone"), help: "its zones are 0 to \(regions[region].zones - 1)")
    }
    if view.text("kind") == "zoneLoss" {
      guard let region, let zone else { return nil }
      return KubernetesFault(.zone(region: region, zone: zone), .powerLoss)
    }
    let (group, count) = (group(view.node("group")), view.integer("count"))
    let available =
      plan.kubernetes.filter { group == nil || group == $0.group }.map { cluster in
        let layout = cluster.layout(of: groups[cluster.group].plan)
        return (count == nil ? 0..<layout.workers.upperBound : layout.workers).count {
          layout.location(ofNode: $0).matches(region: region, zone: zone)
        }
      }.max() ?? 0
    if available < count ?? 1, findings.errorCount == errors {
      findings.add(
        .outOfRange,
        "the fault matches \(counted(available, count == nil ? "node" : "worker node"))",
        at: view.caret(count == nil ? "kind" : "count"),
        help: plan.kubernetes.isEmpty
          ? "declare a cluster with \"kubernetes\"" : "compare it with the cluster's \"nodes\"")
    }
    return KubernetesFault(
      .nodes(group: group, region: region, zone: zone, count: count), effect(of: view))
  }

  /// Returns a fault that hits the pods of a service, or their nodes.
  mutating func podFault(_ view: ObjectView) -> KubernetesFault? {
    for key in view.text("kind") == "podCrash" ? [] : ["region", "zone"] {
      rejectIfSet(key, in: view, "cannot be used with \"service\"")
    }
    guard let service = service(view.node("service")) else { return nil }
    guard !plan.kubernetesServices.isEmpty else {
      rejectIfSet(
        "service", in: view, "needs the nodes and pods of \"kubernetes\"",
        help: "in a federation of \"groups\", use the fault \"endpoints\"")
      return nil
    }
    let (group, count) = (group(view.node("group")), view.integer("count") ?? 1)
    let own = services[service]
    guard !own.isManaged else {
      rejectIfSet(
        "service", in: view, "names a managed database, which has no pods",
        help: "use the fault \"zoneLoss\", \"regionLoss\" or \"partition\"")
      return nil
    }
    let replicas =
      own.replicas
      ?? own.backends.filter { $0.group == group ?? $0.group }.reduce(0) { $0 + $1.endpoints }
    if count > replicas {
      findings.add(
        .outOfRange, "\(quoted(own.name)) has only \(counted(replicas, "pod"))",
        at: view.caret(view.has("count") ? "count" : "service"))
    }
    return KubernetesFault(.pods(service: service, group: group, count: count), effect(of: view))
  }

  private func effect(of view: ObjectView) -> ProcessFault {
    switch view.text("kind") {
    case "podCrash": .crash
    case "nodeLoss": .powerLoss
    default: view.flag("kubeletsOnly") == true ? .kubeletSilence : .silence
    }
  }
}
