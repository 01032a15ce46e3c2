import FedsimJSON

/// An object that runs pods: a Deployment, a StatefulSet, the DaemonSet of an ingress controller,
/// or the resource of a database operator.
struct WorkloadObject {
  enum Kind: String, CaseIterable {
    case deployment = "Deployment"
    case statefulSet = "StatefulSet"
    case daemonSet = "DaemonSet"
    case database = "database"
  }

  let id: ObjectName
  let kind: Kind
  /// Nil if the object leaves the number to an autoscaler, or runs a pod on each node.
  var replicas: Int?
  let role: WorkloadRole
  /// The kind of store that it runs; nil unless its role is `database`.
  private(set) var store: StoreKind?
  /// Whether it mounts a PersistentVolumeClaim that the input does not show as ReadWriteMany.
  var hasExclusiveClaim: Bool = false
  /// The replicated database of which its pods are instances; nil if they are none.
  private(set) var database: ReplicatedDatabase?
  let configuration: PodConfiguration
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

  var name: String { id.name }
  var namespace: String { id.namespace }
  var isStateful: Bool { kind == .statefulSet || kind == .database }

  /// Fails for an object that runs no pods of an application.
  init?(_ object: JSONNode, _ id: ObjectName) {
    self.id = id
    if let (database, instances) = ReplicatedDatabase.read(resource: object, id) {
      kind = .database
      role = .database
      store = .primary
      labels = [:]
      configuration = PodConfiguration([:], namespace: id.namespace)
      replicas = instances
      self.database = database
      ignored = database.ignored
      return
    }
    // A Rollout of Argo Rollouts is a Deployment with other strategies.
    let word = object["kind"]?.string == "Rollout" ? "Deployment" : object["kind"]?.string ?? ""
    guard let kind = Kind(rawValue: word), kind != .database, let pod = object["spec"]?["template"]
    else { return nil }
    self.kind = kind
    labels = pod["metadata"]?["labels"] ?? [:]
    configuration = PodConfiguration(pod["spec"] ?? [:], namespace: id.namespace)
    database = kind == .statefulSet ? ReplicatedDatabase(id, labels: labels, configuration) : nil
    role =
      database == nil ? WorkloadRole(id, image: configuration.image, labels: labels) : .database
    if kind == .daemonSet, role != .proxy { return nil }
    if role == .database {
      store = database == nil ? StoreKind(name: id.name, configuration) : .primary
    }
    let count = object["spec"]?["replicas"]
    replicas = count?.wholeNumber
    if count != nil, replicas == nil {
      ignored.append("a spec.replicas that is not a whole number")
    }
    if kind != .daemonSet { readPlacement(pod["spec"]) }
  }

  private mutating func readPlacement(_ spec: JSONNode?) {
    let required = "requiredDuringSchedulingIgnoredDuringExecution"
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
    var selectors: [(key: String, isIn: Bool, values: [JSONNode])] = []
    for label in spec?["nodeSelector"]?.members ?? [] {
      selectors.append((label.key, true, [label.value]))
    }
    for expression in terms.flatMap({ $0["matchExpressions"]?.elements ?? [] }) {
      let key = expression["key"]?.text ?? ""
      let isIn = expression["operator"]?.text == "In"
      selectors.append((key, isIn, expression["values"]?.elements ?? []))
    }
    for (key, isIn, values) in selectors where !key.hasSuffix("/os") && !key.hasSuffix("/arch") {
      if key.hasSuffix("kubernetes.io/region"), isIn {
        regions += values.compactMap(\.text)
      } else {
        ignored.append("a selection of nodes by something other than their region")
      }
    }
    readTolerations(spec?["tolerations"]?.elements ?? [])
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
