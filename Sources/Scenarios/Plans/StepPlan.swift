import FedsimControlPlane
import FedsimResults
import FedsimSimKernel

/// One thing that an operator does to a group: when, and what. An operator stands beside the member
/// that is asked, asks again when a request is refused for now, and gives up after `patience`.
public struct StepPlan: Equatable, Sendable {
  public enum Start: Equatable, Sendable {
    /// At an instant, or with the events that faults begin with.
    case event(ScenarioFault.Start)
    /// This long after another step ended (index in the plan).
    case afterStep(Int, delay: SimDuration)
  }

  public enum Kind: Equatable, Sendable {
    /// `member` of the plan, which joins later, is added and started (etcdctl member add).
    case addMember(group: Int, member: Int, isLearner: Bool)
    /// A learner gets a vote, as soon as it has caught up (etcdctl member promote).
    case promoteMember(group: Int, member: Int)
    case removeMember(ScenarioFault.MemberTarget)
    /// Removes one member, adds another as a learner, and promotes that when it has caught up.
    case replaceMember(group: Int, old: Int, new: Int)
    /// Leadership is handed over (etcdctl move-leader).
    case transferLeader(group: Int, member: Int)
    /// One member after the other is stopped, started again after `down`, with the changes if any,
    /// and waited for until it is healthy.
    case restart(group: Int, members: [Int], down: SimDuration, MemberChange)
    /// One member after the other copies its database into a new file without the space of what
    /// it has forgotten, which `takes` so long at each (etcdctl defrag).
    case defragment(group: Int, members: [Int], takes: SimDuration?)
    /// The alarms of a group over its quota are taken back (etcdctl alarm disarm).
    case disarmAlarm(group: Int)
    /// Members copy their databases to their disks, one after the other; none for the leader's
    /// alone.
    case saveSnapshot(group: Int, members: [Int])
    /// Members that are lost with their disks.
    case loseForever(ScenarioFault.MemberTarget)
    /// A new cluster of `members` begins with the last snapshot saved, which takes `takes`. One is
    /// saved every `savedEvery` from the start of the run (etcdctl snapshot save and restore).
    case restoreSnapshot(
      group: Int, members: [Int], savedEvery: SimDuration, takes: SimDuration)
    /// One member goes on alone with what it has (etcd --force-new-cluster).
    case forceNewCluster(group: Int, member: Int, takes: SimDuration)
    /// A hub's objects go from this member to others (karmadactl taint, NoExecute), or it is taken
    /// for them again.
    case drainCluster(group: Int)
    case uncordonCluster(group: Int)
    /// A hub's objects go where this says from then on.
    case changePlacement(FederationPlan.Placement)
    /// A user changes a Deployment of a Kubernetes cluster, and waits for the rollout.
    case deployment(group: Int, name: String, DeploymentChange)
    /// A client writes or reads a named object, or exports, withdraws or resolves a service.
    case request(ObjectRequest)
  }

  /// The member options that an upgrade changes; nil for what stays.
  public struct MemberChange: Equatable, Sendable {
    public var preVote: Bool?
    public var snapshotEvery: Int?
    public var readRetryReusesContext: Bool?
    public var version: EtcdVersion?
    public init() {}
  }

  /// A change of a Deployment in one cluster.
  public struct Rollout: Equatable, Sendable {
    public var group: Int
    public var change: DeploymentChange

    public init(group: Int, change: DeploymentChange) {
      (self.group, self.change) = (group, change)
    }
  }

  /// The way in which a change of a Deployment reaches its clusters.
  public enum Route: String, Sendable {
    /// A user sends it to each cluster.
    case direct
    /// A user sends it to the hub. The change then names a service of the federation by its index.
    case hub
    case git
  }

  public var kind: Kind
  public var route: Route = .direct
  /// What a `deployment` step changes at the same time in the other clusters of a service.
  public var furtherRollouts: [Rollout] = []
  public var start: Start
  /// The time from the change of the membership until the process of a new member starts.
  public var startsAfter = SimDuration.zero
  /// The time after its beginning at which the step is given up.
  public var patience: SimDuration
  /// Short name for charts and tables: "replace us-east-1a".
  public var text: String

  public init(kind: Kind, start: Start, patience: SimDuration = .seconds(300), text: String) {
    self.kind = kind
    self.start = start
    self.patience = patience
    self.text = text
  }

  /// The name of the step in a scenario file.
  public var word: String {
    switch kind {
    case .addMember(_, _, let isLearner): isLearner ? "addLearner" : "addMember"
    case .promoteMember: "promoteMember"
    case .removeMember: "removeMember"
    case .replaceMember: "replaceMember"
    case .transferLeader: "transferLeader"
    case .restart(_, _, _, let change): change == MemberChange() ? "restart" : "upgrade"
    case .defragment: "defragment"
    case .disarmAlarm: "disarmAlarm"
    case .saveSnapshot: "saveSnapshot"
    case .loseForever: "loseForever"
    case .restoreSnapshot: "restoreSnapshot"
    case .forceNewCluster: "forceNewCluster"
    case .drainCluster: "drainCluster"
    case .uncordonCluster: "uncordonCluster"
    case .changePlacement: "changePlacement"
    case .deployment(_, _, let change): "\(change.action.rawValue)Deployment"
    case .request(let request): request.action.rawValue
    }
  }

  /// The group that it is about; nil for a whole lost region and a placement.
  public var group: Int? {
    switch kind {
    case .addMember(let group, _, _), .promoteMember(let group, _),
      .replaceMember(let group, _, _), .transferLeader(let group, _),
      .restart(let group, _, _, _), .defragment(let group, _, _), .disarmAlarm(let group),
      .saveSnapshot(let group, _), .restoreSnapshot(let group, _, _, _),
      .forceNewCluster(let group, _, _),
      .drainCluster(let group), .uncordonCluster(let group), .deployment(let group, _, _):
      group
    case .request(let request): request.group
    case .changePlacement: nil
    case .removeMember(let target), .loseForever(let target): target.group
    }
  }

  /// Whether it happens to the operator rather than being done by one.
  public var isMishap: Bool {
    if case .loseForever = kind { true } else { false }
  }

  /// Whether it changes a Deployment, which is ordinary work and does not count as a disruption.
  public var isRollout: Bool {
    if case .deployment = kind { true } else { false }
  }

  /// The request of a step that names an object or a service; nil for other steps.
  public var request: ObjectRequest? {
    if case .request(let request) = kind { request } else { nil }
  }

  /// Whether it is maintenance or a mishap, as opposed to the ordinary work of users.
  public var isDisruption: Bool { !isRollout && request == nil }

  /// The step's changes of Deployments, one for each cluster.
  public var rollouts: [Rollout] {
    guard case .deployment(let group, _, let change) = kind else { return [] }
    return [Rollout(group: group, change: change)] + furtherRollouts
  }

  /// The time that passes before a recovery starts its new cluster; zero for other steps.
  public var preparation: SimDuration {
    switch kind {
    case .restoreSnapshot(_, _, _, let takes), .forceNewCluster(_, _, let takes): takes
    default: .zero
    }
  }

  /// Whether it begins a new cluster, which may lack what the old one acknowledged.
  public var isRecovery: Bool {
    switch kind {
    case .restoreSnapshot, .forceNewCluster: true
    default: false
    }
  }
}

extension Plan {
  /// Returns whether `group` is independent of the others, and every fault and step names another.
  public func spares(_ group: Int) -> Bool {
    let named =
      faults.map(\.kind.group) + steps.map(\.group) + steps.flatMap(\.furtherRollouts).map(\.group)
    return federation == nil && gitOps == nil && named.allSatisfy { $0 != nil && $0 != group }
  }

  /// Returns the positions of the members with which steps found a new cluster in place of `group`.
  public func founders(of group: Int) -> [Int] {
    let named = steps.flatMap { step -> [Int] in
      switch step.kind {
      case .restoreSnapshot(group, let members, _, _): members
      case .forceNewCluster(group, let member, _): [member]
      default: []
      }
    }
    return Set(named).sorted()
  }
}
