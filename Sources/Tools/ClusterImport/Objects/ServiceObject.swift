import FedsimJSON

/// A Kubernetes Service.
struct ServiceObject {
  let id: ObjectName
  /// The host for which it is an alias; nil unless it has the type ExternalName.
  let externalName: String?
  let selector: [JSONMember]
  /// Whether clients outside of the cluster can reach it.
  let isExposed: Bool
  /// The value of the scenario key `routing` and the field that gives it; nil for the default.
  let routing: (value: String, field: String)?
  let ignored: [String]

  init(_ object: JSONNode, _ id: ObjectName, spec: JSONNode) {
    self.id = id
    externalName = spec["externalName"]?.text?.lowercased()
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

  /// The labels that a controller gives to running pods, so that no template has them.
  private static let runTimeLabels: Set<String> = [
    "statefulset.kubernetes.io/pod-name", "apps.kubernetes.io/pod-index", "pod-template-hash",
    "rollouts-pod-template-hash", "spilo-role", "postgres-operator.crunchydata.com/role",
  ]

  func selects(_ workload: WorkloadObject) -> Bool {
    let fixed = selector.filter {
      workload.labels[$0.key] != nil
        || !Self.runTimeLabels.contains($0.key) && !($0.key == "role" && workload.database != nil)
    }
    return id.namespace == workload.namespace && !fixed.isEmpty
      && fixed.allSatisfy { workload.labels[$0.key]?.text == $0.value.text }
  }
}
