import FedsimJSON
import FedsimText

/// The namespace and the name of a Kubernetes object.
struct ObjectName: Hashable, Comparable {
  /// The namespace of an object whose manifest leaves that to kubectl or Kustomize.
  static let unspecified: String = "default"

  let namespace: String
  let name: String

  init(_ name: String, in namespace: String) {
    self.name = name
    self.namespace = namespace
  }

  static func < (one: ObjectName, other: ObjectName) -> Bool {
    (one.namespace, one.name) < (other.namespace, other.name)
  }
}

/// The objects of an application, from any number of files. Secrets are not among them.
struct WorkloadList {
  private(set) var workloads: [WorkloadObject] = []
  private(set) var services: [ServiceObject] = []
  private(set) var autoscalers: [AutoscalerObject] = []
  private(set) var routes: [RouteObject] = []
  /// The data of each ConfigMap. Never iterated.
  private(set) var configMaps: [ObjectName: [JSONMember]] = [:]
  /// Whether each PersistentVolumeClaim has the access mode ReadWriteMany. Never iterated.
  private var sharedClaims: [ObjectName: Bool] = [:]

  /// The replicas of the Deployments whose pods a Rollout runs in their place. Never iterated.
  private(set) var adopted: [ObjectName: Int] = [:]
  /// The Deployment to which each of those Rollouts refers. Never iterated.
  private var rolloutTargets: [ObjectName: ObjectName] = [:]
  /// The Poolers of CloudNativePG, each with the host to which it passes calls on.
  private(set) var poolers: [(id: ObjectName, host: String)] = []

  var count: Int {
    workloads.count + services.count + autoscalers.count + routes.count + configMaps.count
      + adopted.count + poolers.count + sharedClaims.count
  }
  var isEmpty: Bool { count == 0 }

  var description: String {
    let kinds = workloads.map(\.kind)
    let counts =
      WorkloadObject.Kind.allCases.map { kind in (kinds.count { $0 == kind }, kind.rawValue) } + [
        (services.count, "Service"), (autoscalers.count, "HorizontalPodAutoscaler"),
        (adopted.count, "Rollout"), (poolers.count, "Pooler"), (routes.count, "route"),
        (configMaps.count, "ConfigMap"), (sharedClaims.count, "PersistentVolumeClaim"),
      ]
    return counts.filter { $0.0 > 0 }.map(counted).listed
  }

  /// Adds `object`, and returns whether it is a whole object of one of these kinds.
  mutating func add(_ object: JSONNode) throws(ImportError) -> Bool {
    guard let name = object["metadata"]?["name"]?.text, let kind = object["kind"]?.string else {
      return false
    }
    let id = ObjectName(name, in: object["metadata"]?["namespace"]?.text ?? ObjectName.unspecified)
    switch (kind, object["spec"]) {
    case ("ConfigMap", _): configMaps[id] = object["data"]?.members ?? []
    case (_, nil): return false
    case ("Service", let spec?): services.append(ServiceObject(object, id, spec: spec))
    case ("PersistentVolumeClaim", let spec?):
      sharedClaims[id] = (spec["accessModes"]?.elements ?? []).contains {
        $0.text == "ReadWriteMany"
      }
    case ("HorizontalPodAutoscaler", let spec?):
      autoscalers.append(AutoscalerObject(namespace: id.namespace, spec: spec))
    case ("Rollout", let spec?) where spec["workloadRef"] != nil:
      let target = ObjectName(spec["workloadRef"]?["name"]?.text ?? name, in: id.namespace)
      adopted[target] = spec["replicas"]?.wholeNumber ?? 1
      rolloutTargets[id] = target
    case ("Pooler", let spec?):
      guard let cluster = spec["cluster"]?["name"]?.text else { return false }
      poolers.append((id, cluster + "-rw"))
    default:
      if let workload = WorkloadObject(object, id) {
        workloads.append(workload)
      } else if let route = RouteObject(object, id) {
        routes.append(route)
      } else {
        return false
      }
    }
    try ImportLimit.workloads.check(count)
    return true
  }

  mutating func append(_ other: WorkloadList) {
    workloads += other.workloads
    services += other.services
    autoscalers += other.autoscalers
    routes += other.routes
    configMaps.merge(other.configMaps) { $1 }
    adopted.merge(other.adopted) { $1 }
    rolloutTargets.merge(other.rolloutTargets) { $1 }
    poolers += other.poolers
    sharedClaims.merge(other.sharedClaims) { $1 }
  }

  /// Returns the list with its objects in the order of their names, so that the order of the input
  /// has no effect. Objects with the same name keep their order.
  func sorted() -> WorkloadList {
    var list = self
    list.workloads.sort { ($0.id, $0.kind.rawValue) < ($1.id, $1.kind.rawValue) }
    list.services.sort { $0.id < $1.id }
    list.routes.sort { ($0.id, $0.kind) < ($1.id, $1.kind) }
    list.poolers.sort { $0.id < $1.id }
    return list
  }

  /// Returns whether `workload` mounts a claim that the list does not show as ReadWriteMany.
  func hasExclusiveClaim(_ workload: WorkloadObject) -> Bool {
    workload.configuration.claimNames.contains {
      !(sharedClaims[ObjectName($0, in: workload.namespace)]
        ?? sharedClaims[ObjectName($0, in: ObjectName.unspecified)] ?? false)
    }
  }

  /// Returns the workload whose pods `autoscaler` scales.
  func target(of autoscaler: AutoscalerObject) -> ObjectName {
    rolloutTargets[autoscaler.target] ?? autoscaler.target
  }

  static func isWorkload(_ object: JSONNode) -> Bool {
    ["Deployment", "StatefulSet"].contains(object["kind"]?.string)
  }
}

extension JSONNode {
  /// The value as a count, also if it is written as 3.0 or in quotes; nil if it is none.
  var wholeNumber: Int? {
    text.flatMap(Double.init).flatMap { UInt32(exactly: $0) }.map { Int($0) }
  }
}

extension String {
  /// The lowercase parts of a name, between its dashes, dots and the like.
  var words: [String] {
    lowercased().split { !$0.isLetter && !$0.isNumber }.map(String.init)
  }
}
