import FedsimControlPlane
import FedsimSimKernel

/// One Kubernetes cluster. Each initial member of its etcd cluster, apart from `etcdOnly`, shares a
/// control-plane machine with an API server and a candidate of each manager.
public struct KubernetesPlan: Equatable, Sendable {
  /// Which etcd members an API server knows.
  public enum EtcdServers: String, CaseIterable, Hashable, Sendable { case local, all }

  /// The index of the etcd cluster, whose name is also that of the Kubernetes cluster.
  public var group: Int = 0
  public var settings: KubernetesSettings = KubernetesSettings()
  public var pools: [KubernetesLayout.NodePool] = []
  /// The positions of the etcd members that have a machine to themselves.
  public var etcdOnly: [Int] = []
  /// The positions of the members that a restore adds. Each gets a control-plane machine, which is
  /// switched on by the restore and is not a node.
  public var restoredMachines: [Int] = []
  /// The region and the commands of each user. The first user also starts the rollouts.
  public var userRegions: [Int] = []
  public var scripts: [UserScript] = []
  /// The machine on which both managers lead at first.
  public var leaderMachine: Int = 0
  public var etcdServers: EtcdServers = .local
  /// Whether a rolling update is added to a scenario that changes no Deployment itself.
  public var hasDefaultRollout: Bool = true
  /// This cluster's share of each of `Plan.kubernetesServices`.
  public var services: [KubernetesLayout.ServiceWorkload] = []
  /// What a federation or a GitOps tool adds to the cluster; nil without either.
  public var addOns: AddOnSettings?

  public init() {}

  public var workerCount: Int { pools.reduce(0) { $0 + $1.count } }

  /// Returns the position in `etcd` of each initial control-plane machine's member.
  public func machines(of etcd: GroupPlan) -> [Int] {
    etcd.members.indices.filter { !etcd.members[$0].joinsLater && !etcdOnly.contains($0) }
  }

  /// Returns the number of nodes that run pods.
  public func podNodeCount(of etcd: GroupPlan) -> Int {
    workerCount + (settings.machineRole == .allRoles ? machines(of: etcd).count : 0)
  }

  /// Returns the number of Deployments that exist when the run begins, without the services.
  public func initialDeployments(of etcd: GroupPlan) -> Int {
    let pods = podNodeCount(of: etcd) * settings.podsPerNode
    return (pods + settings.podsPerDeployment - 1) / settings.podsPerDeployment
  }

  public func layout(of etcd: GroupPlan) -> KubernetesLayout {
    func locations(_ positions: [Int]) -> [KubernetesLayout.Location] {
      positions.map { .init(region: etcd.members[$0].region, zone: etcd.members[$0].zone) }
    }
    return KubernetesLayout(
      machines: locations(machines(of: etcd)), spares: locations(restoredMachines),
      role: settings.machineRole, pools: pools, userRegions: userRegions, services: services,
      autoscaler: settings.autoscaler, addOns: addOns)
  }

  /// Returns the etcd clients of the initial API servers, one load for each machine in order.
  public func serverLoads(of etcd: GroupPlan) -> [LoadPlan] {
    machines(of: etcd).map { serverLoad(beside: $0, of: etcd) }
  }

  /// Returns the etcd client of the API server on the machine of the member at `position`.
  public func serverLoad(beside position: Int, of etcd: GroupPlan) -> LoadPlan {
    let member = etcd.members[position]
    var load = LoadPlan(
      name: "\(etcd.name)/apiserver-\(member.name)", region: member.region, target: .group(group),
      arrivals: .closed(clients: 1, think: .zero),
      mix: [
        .init(operation: .compareAndSwap, weight: 1),
        .init(operation: .linearizableGet, weight: 1),
      ],
      keyCount: 1, keyChoice: .uniform, ownership: .own, valueSize: 0, timeout: .seconds(60),
      service: nil, member: etcdServers == .local ? position : nil)
    if etcdServers == .all { load.memberChoice = .inTurn }
    // The keepalive of kube-apiserver's etcd client (storagebackend/factory/etcd3.go).
    (load.keepAlive, load.isLostWithRegion) = (.seconds(40), true)
    load.apiServerZone = member.zone
    return load
  }
}

/// A fault that hits Kubernetes processes.
public struct KubernetesFault: Equatable, Sendable {
  /// What runs on a control-plane machine, or the whole machine.
  public enum Component: String, CaseIterable, Hashable, Sendable {
    case etcd, apiServer, controllerManager, scheduler, machine
    /// The agent or the controllers of a federation, or a GitOps controller.
    case agent

    public var manager: ManagerKind? { ManagerKind(rawValue: rawValue) }
  }

  public enum Target: Equatable, Sendable {
    /// The nodes that match all given filters. With a `count`, only so many workers among them.
    case nodes(group: Int?, region: Int?, zone: Int?, count: Int?)
    /// A component on the machines of these etcd members. For a manager, `leader` is the active
    /// one.
    case component(Component, on: ScenarioFault.MemberTarget)
    /// All machines in a zone, including the members of etcd clusters without Kubernetes.
    case zone(region: Int, zone: Int)
    /// Running pods of a service. A crash hits the pods, and any other fault their nodes.
    case pods(service: Int, group: Int?, count: Int)

    /// The only cluster that the target is in; nil if it is in all clusters.
    var group: Int? {
      switch self {
      case .nodes(let group, _, _, _), .pods(_, let group, _): group
      case .component(_, let target): target.group
      case .zone: nil
      }
    }
  }

  public var target: Target
  public var effect: ProcessFault

  public init(_ target: Target, _ effect: ProcessFault) {
    (self.target, self.effect) = (target, effect)
  }
}
