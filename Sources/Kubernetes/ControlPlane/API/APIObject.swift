import FedsimKeyValue

/// Identifies an object within its cluster. An owner always has a lower ID than its dependents.
public typealias ObjectID = Int

/// What is wrong with a bad version of an application.
public enum PodDefect: String, CaseIterable, Hashable, Sendable {
  /// Its pods never pass their readiness probe.
  case unready
  /// Its pods become ready, and answer every call with an error.
  case errors
}

/// The fields of a Kubernetes object that the model's controllers act on.
public enum APIObject: Hashable, Sendable {
  public struct Node: Hashable, Sendable {
    public var isReady: Bool = true
    /// Whether the node has the NoExecute taint, which starts the eviction of its pods.
    public var isTainted: Bool = false

    var isSchedulable: Bool { isReady && !isTainted }
  }

  public struct Pod: Hashable, Sendable {
    /// The pod's ReplicaSet, and that ReplicaSet's Deployment. For a pod of a StatefulSet, both are
    /// the Deployment object that stands for the set.
    public var owner: ObjectID
    public var deployment: ObjectID
    /// The node that the pod is bound to; nil until it is scheduled.
    public var node: Int?
    /// Whether a kubelet has ever reported the pod as ready.
    public var hasRun: Bool = false
    public var isReady: Bool = false
    /// Whether the pod is being evicted. From 1.26 on, its DisruptionTarget condition says so.
    public var isDisrupted: Bool = false
    public var isTerminating: Bool = false
    /// The ordinal and the template of a StatefulSet's pod; 0 for other pods.
    public internal(set) var ordinal: Int16 = 0
    var template: Int16 = 0
    public var defect: PodDefect?

    /// Whether the pod belongs in its Service's endpoints.
    public var isServing: Bool { isReady && !isTerminating }
  }

  public struct ReplicaSet: Hashable, Sendable {
    public struct Status: Hashable, Sendable {
      /// The value of `replicas` that the controller acted on; it stands for observedGeneration.
      var observed: Int = 0
      var replicas: Int = 0
      var ready: Int = 0
    }

    public var owner: ObjectID
    var template: Int
    var replicas: Int
    var status: Status = Status()
    var defect: PodDefect?
  }

  public struct Deployment: Hashable, Sendable {
    public struct Spec: Hashable, Sendable {
      public var replicas: Int
      /// The number of the pod template, which a rolling update raises.
      public var template: Int = 0
      public var defect: PodDefect?
      /// The number of the change in Git or at a hub that the spec comes from.
      public var revision: Int = 0

      /// The `revision` of a spec that somebody has edited in the cluster itself.
      static let edited: Int = -1

      public var isEdited: Bool { revision == Self.edited }

      public init(replicas: Int, template: Int = 0, defect: PodDefect? = nil, revision: Int = 0) {
        (self.replicas, self.template) = (replicas, template)
        (self.defect, self.revision) = (defect, revision)
      }
    }

    public struct Status: Hashable, Sendable {
      /// The spec that the controller acted on; it stands for observedGeneration.
      var observed: Spec?
      var replicas: Int = 0
      var updated: Int = 0
      var ready: Int = 0
      var unavailable: Int = 0
    }

    public var spec: Spec
    /// The replicas that a horizontal pod autoscaler has set. They are kept apart from the declared
    /// ones, because a manifest in Git leaves out the field that an autoscaler owns.
    var autoscaledReplicas: Int = 0
    /// The only region in which the pods may run; nil for any.
    var region: Int?
    var status: Status = Status()

    public var readyPods: Int { status.ready }
    /// The number of pods that it is to have. A Deployment without replicas is not autoscaled.
    public var replicas: Int { spec.replicas == 0 ? 0 : max(spec.replicas, autoscaledReplicas) }

    /// Whether `kubectl rollout status` would report success.
    public var isComplete: Bool {
      status.observed == spec
        && [status.replicas, status.updated, status.ready].allSatisfy { $0 == replicas }
    }
  }

  /// A Lease of a node or a manager. A released Lease has no holder.
  case lease(holder: Int?)
  case node(Node)
  case pod(Pod)
  case replicaSet(ReplicaSet)
  case deployment(Deployment)
  /// The EndpointSlice of a Deployment's Service, which reflects its pods up to revision `asOf`.
  case endpointSlice(deployment: ObjectID, ready: Int, asOf: Revision)
  case configMap
  case event
  /// An API server's identity Lease or endpoint record.
  case serverRecord

  public var node: Node? { if case .node(let node) = self { node } else { nil } }
  public var pod: Pod? { if case .pod(let pod) = self { pod } else { nil } }
  var replicaSet: ReplicaSet? { if case .replicaSet(let set) = self { set } else { nil } }
  public var deployment: Deployment? { if case .deployment(let it) = self { it } else { nil } }

  var isWatchedByAddOns: Bool {
    switch self {
    case .deployment, .endpointSlice: true
    default: false
    }
  }

  /// The object whose deletion makes the garbage collector delete this one.
  var owner: ObjectID? { pod?.owner ?? replicaSet?.owner }

  /// The names of the kinds of object, by `kindIndex`.
  public static let kindNames: [String] = [
    "Lease", "Node", "Pod", "ReplicaSet", "Deployment", "EndpointSlice", "ConfigMap", "Event",
  ]

  public var kindIndex: Int {
    switch self {
    case .lease, .serverRecord: 0
    case .node: 1
    case .pod: 2
    case .replicaSet: 3
    case .deployment: 4
    case .endpointSlice: 5
    case .configMap: 6
    case .event: 7
    }
  }

  /// Returns the size of the object in etcd in bytes. All sizes but a Node's were measured.
  public func size(nodeSize: Int) -> Int {
    switch self {
    case .node: nodeSize
    case .pod, .replicaSet, .deployment: Self.podSize
    case .endpointSlice(_, let ready, _): 800 + Self.endpointSize * min(ready, 100)
    case .lease, .serverRecord, .configMap, .event: 500
    }
  }

  static let podSize: Int = 1_900
  static let endpointSize: Int = 150
}

/// One version of an object.
public struct StoredObject: Equatable, Sendable {
  /// The object; nil if it was deleted or never existed.
  public var object: APIObject?
  /// The revision of the last change or of the deletion; 0 if the object never existed.
  public var revision: Revision = Revision(0)
}

/// The event of a watch: the new version of one object.
public struct ObjectChange: Sendable {
  public var id: ObjectID
  public var version: StoredObject
}

/// A change that an update or patch makes to the current version of an object.
enum ObjectEdit: Sendable {
  case replace(APIObject)
  /// Replaces the object and a timestamp in it, so that the write is never a no-op.
  case renew(APIObject)
  case bind(node: Int)
  case podStatus(isReady: Bool)
  /// A kubelet's report that the pod's containers are starting or have stopped.
  case containerStatus
  case markDisrupted
  case terminate
  case nodeStatus(isReady: Bool)
  case taint(Bool)
  /// The NoSchedule taint, which follows a Node's readiness and has no effect of its own here.
  case noScheduleTaint
  case deploymentSpec(APIObject.Deployment.Spec)
  case autoscale(replicas: Int)

  /// Whether the edit changes a field that `APIObject` leaves out.
  var alwaysWrites: Bool {
    switch self {
    case .renew, .nodeStatus, .containerStatus, .noScheduleTaint: true
    default: false
    }
  }

  /// Returns the edited object, or nil if the edit conflicts with `object`.
  func applied(to object: APIObject) -> APIObject? {
    switch (self, object) {
    case (.replace(let new), _), (.renew(let new), _): return new
    case (.bind(let node), .pod(var pod)):
      guard pod.node == nil, !pod.isTerminating else { return nil }
      pod.node = node
      return .pod(pod)
    case (.podStatus(let isReady), .pod(var pod)):
      (pod.isReady, pod.hasRun) = (isReady, pod.hasRun || isReady)
      return .pod(pod)
    case (.containerStatus, .pod(var pod)):
      pod.isReady = false
      return .pod(pod)
    case (.markDisrupted, .pod(var pod)):
      pod.isDisrupted = true
      return .pod(pod)
    case (.terminate, .pod(var pod)):
      pod.isTerminating = true
      return .pod(pod)
    case (.nodeStatus(let isReady), .node(var node)):
      node.isReady = isReady
      return .node(node)
    case (.taint(let isTainted), .node(var node)):
      node.isTainted = isTainted
      return .node(node)
    case (.noScheduleTaint, .node): return object
    case (.deploymentSpec(let spec), .deployment(var deployment)):
      deployment.spec = spec
      return .deployment(deployment)
    case (.autoscale(let replicas), .deployment(var deployment)):
      deployment.autoscaledReplicas = replicas
      return .deployment(deployment)
    default: preconditionFailure("an edit does not match the kind of its object")
    }
  }
}
