import FedsimControllers
import FedsimSimKernel

/// The flags and assumptions of one Kubernetes cluster. The defaults are those of kubeadm.
public struct KubernetesSettings: Equatable, Sendable {
  /// The time between two renewals of a node's Lease.
  public static let nodeLeaseInterval: SimDuration = .seconds(10)

  /// How a new connection finds an API server.
  public enum Balancing: String, CaseIterable, Hashable, Sendable {
    /// The nearest server that passes its health checks.
    case nearest
    /// A random server among those that pass their health checks.
    case any
    /// A random server, without health checks, as with round-robin DNS.
    case dns
  }

  /// The timers of leader election (client-go, tools/leaderelection).
  public struct Election: Equatable, Sendable {
    public var leaseDuration: SimDuration = .seconds(15)
    public var renewDeadline: SimDuration = .seconds(10)
    public var retryPeriod: SimDuration = .seconds(2)

    public init() {}

    /// Creates the timers from their values in seconds.
    init(lease: Int64, deadline: Int64, retry: Int64) {
      (leaseDuration, renewDeadline) = (.seconds(lease), .seconds(deadline))
      retryPeriod = .seconds(retry)
    }
  }

  /// The settings of Cluster Autoscaler, which has one node group in each zone with workers.
  public struct Autoscaling: Equatable, Sendable {
    public var scanInterval: SimDuration = .seconds(10)
    /// The time from ordering a machine until its kubelet starts. The autoscaler's FAQ gives three
    /// to four minutes on Google Cloud.
    public var nodeStart: SimDuration = .seconds(210)
    /// The size to which a zone's node group can grow; nil for twice its initial size.
    public var maxNodesPerZone: Int?

    public init() {}

    /// Returns the number of nodes that can be added to a group that begins with `count`.
    public func growth(from count: Int) -> Int { max(0, (maxNodesPerZone ?? 2 * count) - count) }
  }

  /// What restarts an API server or a manager that has exited.
  public enum Supervisor: Sendable {
    /// Each is a static pod.
    case kubelet
    /// They are one process on each machine, which waits for etcd when it starts, as in k3s.
    case systemd
  }

  public var version: KubernetesVersion
  public var distribution: Distribution = .kubeadm
  public var supervisor: Supervisor = .kubelet
  /// Whether the control-plane machines run pods as workers do.
  public var hasPodsOnControlPlane: Bool = false
  /// Whether the kubelet of a control-plane machine uses only the API server on that machine.
  public var usesLocalAPIServer: Bool = false
  /// Whether a provider runs the control plane, on machines that are not nodes of the cluster.
  public var isManaged: Bool = false
  public var podsPerNode: Int = 30
  /// The number of pods that fit on a node (kubelet --max-pods).
  public var maxPods: Int = 110
  public var autoscaler: Autoscaling?
  /// The time without power after which the cloud reports a machine as deleted; nil for never.
  public var deletesLostNodesAfter: SimDuration?
  /// The time without power after which a node gets the out-of-service taint; nil for never.
  public var outOfServiceAfter: SimDuration?
  /// The replicas of each Deployment that exists when the run begins.
  public var podsPerDeployment: Int = 100
  /// The time from a kubelet's first sight of a pod until the pod is ready.
  public var podStart: SimDuration = .seconds(2)
  public var hasZoneLabels: Bool = true
  public var balancing: Balancing = .nearest
  public var nodeGrace: SimDuration
  /// The time for which a pod tolerates the NoExecute taint of its node.
  public var toleration: SimDuration = .seconds(300)
  /// The time between two taints in a healthy zone.
  public var taintInterval: SimDuration = .seconds(10)
  /// The number of nodes above which a mostly unready zone still gets taints, at a lower rate.
  public var largeZoneThreshold: Int = 50
  public var election: Election = Election()
  /// The scheduler's timers; nil if they are those of `election`.
  public var schedulerElection: Election?
  /// The client-side limit of a kubelet's calls for its pods.
  public var kubeletCallLimit: RateLimit
  /// The client-side limit of each controller of the controller manager.
  public var callLimit: RateLimit = RateLimit(perSecond: 20)
  public var connectionTimeout: SimDuration
  /// The number of requests that one API server executes at once, over all priority levels.
  public var seats: Int = 600
  public var writesEvents: Bool = true
  /// Whether each API server has a readiness and a liveness probe that read from etcd.
  public var hasProbes: Bool = true
  /// The number of probes without etcd, 10 s apart, after which the kubelet kills an API server
  /// (kubeadm, phases/controlplane/manifests.go); nil if liveness does not depend on etcd.
  public var livenessThreshold: Int? = 8
  /// Whether each controller fetches a service account of its own when its manager starts.
  public var usesServiceAccounts: Bool = true
  /// Whether kubelets are fakes, which report each pod ready with one patch and in parallel, and
  /// send heartbeats without jitter.
  public var hasFakeKubelets: Bool = false
  /// The measured mean time between an idle API server's reads of etcd, most of which count
  /// objects.
  public var idleReadInterval: SimDuration = .milliseconds(700)
  public var nodeStatusPeriod: SimDuration = .seconds(300)
  /// The size of a Node object in bytes, with its managed fields (KEP-589).
  public var nodeSize: Int = 30_000

  public init(version: KubernetesVersion = .measured) {
    (self.version, nodeGrace) = (version, version.nodeGrace)
    (connectionTimeout, kubeletCallLimit) = (version.connectionTimeout, version.kubeletCallLimit)
  }

  public var machineRole: KubernetesLayout.MachineRole {
    isManaged ? .hidden : hasPodsOnControlPlane ? .allRoles : .controlPlane
  }

  /// Returns the election timers of the manager `kind`.
  public func election(of kind: ManagerKind) -> Election {
    kind == .scheduler ? schedulerElection ?? election : election
  }
}

/// The processing times of an API server. `Benchmarks/measurements` says how they were measured.
public enum APIServerCosts {
  /// The mean time that a server adds to a write and to a read, beside that of etcd.
  public static var write: SimDuration { request + admission + writeResponse }
  public static var read: SimDuration { request }
  /// The time to authenticate and decode a request.
  static let request: SimDuration = .microseconds(2_000)
  /// The additional time of a change before it goes to etcd, and the mean time before it is
  /// answered.
  static let admission: SimDuration = .microseconds(2_000)
  static let writeResponse: SimDuration = .microseconds(3_000)
  /// The time to encode a watch event and to deliver it to its handler.
  static let watchEvent: SimDuration = .microseconds(1_500)
  /// The time from the start of the process until it accepts connections.
  static let start: SimDuration = .seconds(2)
  /// The CPU time per megabyte to fill the watch cache, and to serve a list from it.
  static let fillPerMegabyte: SimDuration = .milliseconds(34)
  static let listPerMegabyte: SimDuration = .milliseconds(12)
  /// The CPU cores that serve lists (assumed).
  static let processors: Int = 8
}
