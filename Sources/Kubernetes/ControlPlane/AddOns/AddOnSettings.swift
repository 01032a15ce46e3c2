import FedsimKeyValue

/// The controllers that manage a cluster's Deployments, and are not part of Kubernetes itself.
public struct AddOnSettings: Equatable, Sendable {
  /// The kinds of workload that a GitOps controller can be. Each has one replica.
  public enum Workload: String, Sendable { case deployment, statefulSet }

  /// The workload of a GitOps controller that runs on the workers; nil if there is none.
  public var workload: Workload?
  /// The timers with which an add-on in the cluster elects its leader; nil if there is none.
  public var election: KubernetesSettings.Election?
  /// Whether the add-on holds that election. If not, each replica works as soon as it has started.
  public var needsLease: Bool = true
  /// The regions from which a controller outside of the cluster may call it.
  public var remoteRegions: [Int] = []
  /// The Deployments that the controllers apply, by the number of their name.
  public var managedDeployments: [Int] = []
  /// The number of Deployments after those of the services that exist without replicas at first.
  /// A managed Deployment without replicas stands for one that does not exist.
  public var reservedDeployments: Int = 0

  public init() {}
}

/// One of the two connections through which controllers read and write a cluster.
public enum ApplierRole: Int, Sendable {
  /// That of an add-on, to the API server on one machine.
  case local
  /// That of a controller in another cluster, through the load balancer.
  case remote
}

/// Something that the controllers outside of Kubernetes learn from a cluster.
public enum AddOnEvent: Sendable {
  /// The add-on on this machine has won its election, or has stopped leading.
  case leading(machine: Int, Bool)
  /// A watch or a response has shown a new version of a Deployment.
  case observed(ApplierRole, ObjectID, APIObject.Deployment, Revision)
  /// The local watch has shown that the EndpointSlice of a Deployment lists this many pods, which
  /// were ready at the revision `asOf`.
  case listed(deployment: ObjectID, ready: Int, asOf: Revision)
  case applyEnded(ApplierRole, ObjectID, succeeded: Bool)
  /// The transaction with this key has ended. If it has failed, it may still take effect.
  case transactionEnded(key: Int, EtcdRequest.Outcome)
}
