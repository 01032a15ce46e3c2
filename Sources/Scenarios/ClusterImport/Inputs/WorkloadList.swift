import FedsimJSON
import FedsimText

/// A Deployment or a StatefulSet.
struct WorkloadObject {
  let namespace: String
  let name: String
  /// Nil if the object leaves the number to an autoscaler.
  let replicas: Int?
  let isStateful: Bool
  /// The labels of its pods.
  let labels: JSONNode
  private(set) var hasHardSpread: Bool = false
  /// Whether its required spread leaves out the tainted nodes of a lost zone.
  private(set) var honorsTaints: Bool = false
  /// The seconds for which its pods stay on an unreachable node; nil for the cluster's default.
  private(set) var toleration: Int64?
  /// The keys of the taints that its pods tolerate, where an empty one stands for all.
  private var toleratedTaints: [String] = []
  /// The region labels of the nodes that the pods require; empty if any will do.
  private(set) var regions: [String] = []
  /// The settings that affect the placement, and that a scenario cannot express.
  private(set) var ignored: [String] = []

  fileprivate init(_ object: JSONNode, name: String, pod: JSONNode) {
    (self.name, namespace) = (name, object["metadata"]?["namespace"]?.text ?? "default")
    let count = object["spec"]?["replicas"]
    replicas = count?.text.flatMap(Double.init).flatMap { UInt32(exactly: $0) }.map { Int($0) }
    if count != nil, replicas == nil {
      ignored.append("a spec.replicas that is not a whole number")
    }
    isStateful = object["kind"]?.string == "StatefulSet"
    labels = pod["metadata"]?["labels"] ?? [:]
    let (spec, required) = (pod["spec"], "requiredDuringSchedulingIgnoredDuringExecution")
    let constraints = (spec?["topologySpreadConstraints"]?.elements ?? [])
      .filter { $0["whenUnsatisfiable"]?.text != "ScheduleAnyway" }
    for rule in constraints + (spec?["affinity"]?["podAntiAffinity"]?[required]?.elements ?? []) {
      if rule["topologyKey"]?.text?.hasSuffix("kubernetes.io/zone") == true {
        if rule["nodeTaintsPolicy"]?.text == "Honor" {
          honorsTaints = true
        } else {
          hasHardSpread = true
        }
        if rule["minDomains"]?.text ?? "1" != "1" { ignored.append("minDomains") }
        if rule["maxSkew"]?.text ?? "1" != "1" { ignored.append("a maxSkew above 1") }
      } else {
        ignored.append("a required spread over something other than zones")
      }
    }
    let terms = spec?["affinity"]?["nodeAffinity"]?[required]?["nodeSelectorTerms"]?.elements ?? []
    let selectors = (spec?["nodeSelector"]?.members ?? []).map { ($0.key, true, [$0.value]) }
    let expressions = terms.flatMap { $0["matchExpressions"]?.elements ?? [] }.map {
      ($0["key"]?.text ?? "", $0["operator"]?.text == "In", $0["values"]?.elements ?? [])
    }
    for (key, isIn, values) in selectors + expressions
    where !key.hasSuffix("/os") && !key.hasSuffix("/arch") {
      if key.hasSuffix("kubernetes.io/region"), isIn {
        regions += values.compactMap(\.text)
      } else {
        ignored.append("a selection of nodes by something other than their region")
      }
    }
    readTolerations(spec?["tolerations"]?.elements ?? [])
    if !isStateful,
      spec?["volumes"]?.elements?.contains(where: { $0["persistentVolumeClaim"] != nil }) == true
    {
      ignored.append("the PersistentVolumeClaim of a Deployment, which may bind it to a zone")
    }
  }

  private mutating func readTolerations(_ all: [JSONNode]) {
    toleratedTaints = all.map { $0["key"]?.text ?? "" }
    let own = all.first {
      ["node.kubernetes.io/unreachable", ""].contains($0["key"]?.text ?? "")
        && ["NoExecute", ""].contains($0["effect"]?.text ?? "")
    }
    guard let own else { return }
    // Without `tolerationSeconds`, the pods are never evicted. A scenario approximates that with
    // its longest toleration.
    toleration = min(
      3_600_000, max(0, own["tolerationSeconds"]?.text.flatMap { Int64($0) } ?? .max))
  }

  /// Whether it is in a namespace of Kubernetes itself or of a distribution.
  var isOfSystem: Bool { Self.isSystem(namespace) }

  static func isSystem(_ namespace: String) -> Bool {
    ["kube-", "openshift-", "gke-", "gmp-", "cattle-", "calico-", "tigera-"].contains(
      where: namespace.hasPrefix)
  }

  func tolerates(_ taints: [String]) -> Bool {
    toleratedTaints.contains("") || taints.allSatisfy(toleratedTaints.contains)
  }
}

/// A Service that selects pods.
struct ServiceObject {
  let namespace: String
  let name: String
  let selector: [JSONMember]
  /// Whether clients outside of the cluster can reach it.
  let isExposed: Bool
  /// The value of the scenario key `routing` and the field that gives it; nil for the default.
  let routing: (value: String, field: String)?
  let ignored: [String]

  fileprivate init(_ object: JSONNode, name: String, spec: JSONNode) {
    (self.name, namespace) = (name, object["metadata"]?["namespace"]?.text ?? "default")
    selector = spec["selector"]?.members ?? []
    isExposed = ["LoadBalancer", "NodePort"].contains(spec["type"]?.text)
    let hasHints = ["topology-mode", "topology-aware-hints"].contains {
      object["metadata"]?["annotations"]?["service.kubernetes.io/" + $0]?.text?.lowercased()
        == "auto"
    }
    let distribution = spec["trafficDistribution"]?.text.flatMap {
      $0.hasPrefix("Prefer") ? $0 : nil
    }
    routing =
      spec["externalTrafficPolicy"]?.text == "Local"
      ? ("local", "externalTrafficPolicy")
      : hasHints
        ? ("zone", "topology-aware routing")
        : distribution.map { _ in ("zone", "trafficDistribution") }
    let others: KeyValuePairs<String, String> = [
      "internalTrafficPolicy": "Local", "sessionAffinity": "ClientIP",
      "trafficDistribution": "PreferSameNode",
    ]
    let known: KeyValuePairs<String, [String]> = [
      "type": ["ClusterIP", "NodePort", "LoadBalancer", "ExternalName"],
      "externalTrafficPolicy": ["Cluster", "Local"],
      "trafficDistribution": ["PreferClose", "PreferSameZone", "PreferSameNode"],
    ]
    ignored =
      others.filter { spec[$0.key]?.text == $0.value }.map { "\($0.key): \($0.value)" }
      + known.filter { spec[$0.key]?.text.map($0.value.contains) == false }
      .map { "an unknown value of \($0.key)" }
  }

  func selects(_ workload: WorkloadObject) -> Bool {
    namespace == workload.namespace && !selector.isEmpty
      && selector.allSatisfy { workload.labels[$0.key]?.text == $0.value.text }
  }
}

/// A HorizontalPodAutoscaler.
struct AutoscalerObject {
  /// The namespace and the name of its workload.
  let target: [String]
  let minReplicas: Int
  /// Nil if the object has no valid limit.
  let maxReplicas: Int?
  /// The utilization of CPU that it aims at, in percent; nil if it follows another metric.
  let utilization: Int?

  fileprivate init(namespace: String, spec: JSONNode) {
    func number(_ node: JSONNode?, upTo limit: Int) -> Int? {
      node?.text.flatMap { Int($0) }.flatMap { 1...limit ~= $0 ? $0 : nil }
    }
    target = [namespace, spec["scaleTargetRef"]?["name"]?.text ?? ""]
    minReplicas = number(spec["minReplicas"], upTo: 10_000) ?? 1
    maxReplicas = number(spec["maxReplicas"], upTo: 10_000)
    let cpu = spec["metrics"]?.elements?.first { $0["resource"]?["name"]?.text == "cpu" }
    utilization = number(
      spec["targetCPUUtilizationPercentage"] ?? cpu?["resource"]?["target"]?["averageUtilization"],
      upTo: 99)
  }
}

/// The objects of an application, as `kubectl get deployments,statefulsets,services` lists them.
struct WorkloadList {
  private(set) var workloads: [WorkloadObject] = []
  private(set) var services: [ServiceObject] = []
  private(set) var autoscalers: [AutoscalerObject] = []
  /// For each Ingress or route of a Gateway, the namespaces and names of the Services behind it.
  private(set) var routes: [[[String]]] = []

  var count: Int { workloads.count + services.count + autoscalers.count + routes.count }
  var isEmpty: Bool { count == 0 }

  var description: String {
    let stateful = workloads.count(where: \.isStateful)
    let counts = [
      (workloads.count - stateful, "Deployment"), (stateful, "StatefulSet"),
      (services.count, "Service"), (autoscalers.count, "HorizontalPodAutoscaler"),
      (routes.count, "route"),
    ]
    return counts.filter { $0.0 > 0 }.map(counted).listed
  }

  /// The Services whose selector has a label that no workload of their namespace has.
  var servicesWithoutPods: [ServiceObject] {
    let labels = Set(
      workloads.flatMap { workload in
        (workload.labels.members ?? []).map { [workload.namespace, $0.key, $0.value.text] }
      })
    return services.filter { service in
      service.selector.contains { !labels.contains([service.namespace, $0.key, $0.value.text]) }
    }
  }

  /// Adds `object`, and returns whether it is a whole object of one of these kinds.
  mutating func add(_ object: JSONNode) throws(ImportError) -> Bool {
    guard let name = object["metadata"]?["name"]?.text, let spec = object["spec"] else {
      return false
    }
    let namespace = object["metadata"]?["namespace"]?.text ?? "default"
    switch object["kind"]?.string {
    case "Deployment", "StatefulSet":
      guard let pod = spec["template"] else { return false }
      workloads.append(WorkloadObject(object, name: name, pod: pod))
    case "Service": services.append(ServiceObject(object, name: name, spec: spec))
    case "HorizontalPodAutoscaler":
      autoscalers.append(AutoscalerObject(namespace: namespace, spec: spec))
    case "Ingress", "HTTPRoute", "GRPCRoute": routes.append(Self.backends(of: spec, in: namespace))
    default: return false
    }
    try ImportLimit.workloads.check(count)
    return true
  }

  private static func backends(of spec: JSONNode, in namespace: String) -> [[String]] {
    let rules = spec["rules"]?.elements ?? []
    let paths = rules.flatMap { $0["http"]?["paths"]?.elements ?? [] }.map { $0["backend"] }
    let ofIngress = (paths + [spec["defaultBackend"], spec["backend"]]).compactMap {
      ($0?["service"]?["name"] ?? $0?["serviceName"])?.text.map { [namespace, $0] }
    }
    return ofIngress
      + rules.flatMap { $0["backendRefs"]?.elements ?? [] }.compactMap { reference in
        reference["name"]?.text.map { [reference["namespace"]?.text ?? namespace, $0] }
      }
  }

  mutating func add(_ other: WorkloadList) throws(ImportError) {
    workloads += other.workloads
    services += other.services
    autoscalers += other.autoscalers
    routes += other.routes
    try ImportLimit.workloads.check(count)
  }

  static func isWorkload(_ object: JSONNode) -> Bool {
    ["Deployment", "StatefulSet"].contains(object["kind"]?.string)
  }
}
