import FedsimJSON
import FedsimPlans
import FedsimSimKernel

/// A plan as a JSON document, with all defaults and delays filled in and with names for indexes.
public struct ResolvedPlan {
  @Indirect var plan: Plan
  /// Whether stored keys are left out while they have their defaults, so that declaring a new key
  /// does not change the digests of existing scenarios.
  var omitsDefaults = false

  var document: JSONNode { write(ScenarioSchema.rootKeys, plan) }
  public var text: String { document.text(.fitted) + "\n" }

  /// The top-level values that are not stored keys.
  var sections: JSONNode {
    let faults = plan.faults.map { fault in
      // Only a database's operators act on which side is isolated.
      let side: JSONNode = fault.isolates && plan.hasDatabase ? ["isolates": .bool(true)] : [:]
      let object = write(ScenarioSchema.faultKeys, fault) + side
      return fault.refuses ? object : object.without("refuse")
    }
    let sections: JSONNode = [
      "name": .string(plan.name),
      "published": plan.published.map { write(ScenarioSchema.publishedKeys, $0) } ?? .null,
      "regions": list(ScenarioSchema.regionKeys, plan.regions), "links": .array(links),
      "groups": list(ScenarioSchema.groupKeys, plan.groups),
      "load": list(ScenarioSchema.loadKeys, plan.loads),
      "federation": plan.federation.map { write(ScenarioSchema.federationKeys, $0) } ?? .null,
      "faults": .array(faults), "steps": list(ScenarioSchema.stepKeys, plan.steps),
      "expect": list(ScenarioSchema.expectationKeys, plan.rules),
    ]
    let clusters = list(ScenarioSchema.kubernetesKeys, plan.kubernetes)
    let services = list(ScenarioSchema.serviceKeys, plan.kubernetesServices)
    return sections + (plan.kubernetes.isEmpty ? [:] : ["kubernetes": clusters])
      + (plan.kubernetesServices.isEmpty ? [:] : ["services": services])
      + (plan.gitOps.map { ["gitops": write(ScenarioSchema.gitOpsKeys, $0)] } ?? [:])
      + (plan.measuresOnceServing ? ["warmup": "until the clusters serve"] : [:])
  }

  /// The links between regions, with one entry for both directions if they are equal.
  private var links: [JSONNode] {
    let count = plan.regions.count
    var entries: [JSONNode] = []
    for from in 0..<count {
      for to in 0..<count where from != to {
        let (link, reverse) = (plan.links[from * count + to], plan.links[to * count + from])
        if link == reverse, from > to { continue }
        let ends: JSONNode =
          link == reverse
          ? ["between": .array([region(from), region(to)])]
          : ["from": region(from), "to": region(to)]
        entries.append(ends + write(ScenarioSchema.linkKeys, link))
      }
    }
    return entries
  }

  // These return the name of the item at an index.
  func region(_ index: Int) -> JSONNode { .string(plan.regions[index].name) }
  func cluster(_ index: Int) -> JSONNode { .string(plan.groups[index].name) }
  func service(_ index: Int) -> JSONNode { .string(plan.services[index].name) }
  func member(_ group: Int, _ index: Int) -> JSONNode {
    .string("\(plan.groups[group].name)/\(plan.groups[group].members[index].name)")
  }

  /// Returns an object with a member for each cluster in `values`, in the order of the clusters.
  func objectKeyedByCluster<Value>(_ values: [Int: Value], _ write: (Value) -> JSONNode) -> JSONNode
  {
    .object(values.sorted { $0.key < $1.key }.map { (plan.groups[$0.key].name, write($0.value)) })
  }
}

extension ResolvedPlan {
  public init(plan: Plan) { self.plan = plan }
}

extension JSONNode {
  static func duration(_ duration: SimDuration) -> JSONNode { .string(duration.compactText) }

  static func durations(_ first: SimDuration, _ second: SimDuration) -> JSONNode {
    .array([.duration(first), .duration(second)])
  }
}

extension DistributionPlan {
  /// The points of a distribution that is not a named profile, or else null. Probabilities and
  /// multipliers are in parts per million, and durations in nanoseconds.
  var customPoints: JSONNode {
    guard [Self.customName, "measured"].contains(name) else { return .null }
    return .array(points.map { .numbers([$0.partsPerMillion, $0.value]) })
  }
}
