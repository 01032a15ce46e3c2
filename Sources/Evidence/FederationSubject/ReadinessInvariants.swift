import FedsimFederation
import FedsimHostileWorld
import FedsimKeyValue
import FedsimSimKernel

/// Checks what a hub stores and decides about pods against the pods of its member clusters: its
/// status is accurate (K1), ready pods add up (K2), and waves wait for ready pods (K5).
struct ReadinessInvariants: WorldObserver {
  /// The state of one workload in one member cluster.
  private struct MemberState {
    /// The identities of the hub's records; 0 if absent.
    var (work, readiness, rolledOut): (UInt64, UInt64, UInt64) = (0, 0, 0)
    /// Every status that the pods have had, oldest first, as the hub would store it.
    var history: [(readiness: UInt64, rolledOut: UInt64)] = []
    /// Whether the hub has chosen the cluster. One that is no longer chosen may still have a Work.
    var isTarget: Bool = false
  }

  private(set) var finding: Finding?
  private let options: FederationOptions
  private let catalogue: ObjectCatalogue
  /// Indexed by object and cluster; empty unless the design tracks readiness.
  private var states: [[MemberState]]
  /// The copy that was last reported as rolled out, which belongs to the next readiness report.
  private var lastRolledOut: UInt64 = 0
  /// The last revision that the hub has reported. A restarted hub repeats its reports.
  private var hubRevision: UInt64 = 0
  /// The first revision that the hub had not reported when it last crashed.
  private var firstNewRevision: UInt64 = 0
  private var witnessed: (statuses: Int, waves: Int) = (0, 0)

  init(_ trial: Trial, _ options: FederationOptions) {
    self.options = options.varied(by: trial)
    catalogue = options.content(of: trial.members).catalogue
    states = Array(
      repeating: Array(repeating: MemberState(), count: trial.members),
      count: options.design.tracksReadiness ? options.objects : 0)
  }

  var witnesses: [Witness] {
    guard !states.isEmpty else { return [] }
    return [
      Witness("complete statuses checked against pods", witnessed.statuses),
      Witness("later waves checked against pods", witnessed.waves),
    ]
  }

  mutating func stopped(_ node: NodeID, at time: SimTime) {
    if node.index == 0 { firstNewRevision = hubRevision + 1 }
  }

  mutating func noted(_ note: NodeObservation, by node: NodeID, at time: SimTime) {
    guard !states.isEmpty else { return }
    switch note {
    case .told(ObserverReportKey.rolledOut, let copy): lastRolledOut = copy
    case .told(ObserverReportKey.readiness, let word):
      states[Int(word & 0xFF)][node.index].history.append((word >> 8, lastRolledOut))
    case .told(ObserverReportKey.targets, let word):
      for member in 0..<catalogue.clusterCount {
        states[Int(word & 0xFF)][member].isTarget = word >> (8 + member) & 1 == 1
      }
    default:
      guard node.index == 0, let change = ReportedStoreChange(note),
        change.revision >= firstNewRevision
      else { return }
      hubRevision = change.revision
      handleHubWrite(change, at: time)
    }
  }

  private mutating func handleHubWrite(_ change: ReportedStoreChange, at time: SimTime) {
    let meaning = catalogue.meaning(of: KeyID(UInt32(change.number + catalogue.clusterCount)))
    let object = Int(meaning.object.index) - catalogue.clusterCount
    let value = UInt64(bitPattern: change.value)
    guard object >= 0, options.workload(object) != nil else { return }
    switch meaning.role {
    case .work(let member):
      let before = states[object][Int(member.index)].work
      states[object][Int(member.index)].work = value
      if value != 0, template(of: before) != template(of: value) {
        checkWave(of: object, template(of: value), at: time)
      }
    case .rolledOut(let member): states[object][Int(member.index)].rolledOut = value
    case .readiness(let member):
      if value != 0 { checkReadiness(value, of: object, in: Int(member.index), at: time) }
      states[object][Int(member.index)].readiness = value
    case .status where value != 0: checkCompleteStatus(of: object, at: time)
    default: break
    }
  }

  private func template(of copy: UInt64) -> Value { Value(identity: copy, sizeInBytes: 0).template }

  /// Checks that at most one wave of clusters has yet to roll out `version` (K5).
  private mutating func checkWave(of object: Int, _ version: Value, at time: SimTime) {
    guard let wave = options.variation[.wave] else { return }
    let updated = states[object].filter { $0.isTarget && template(of: $0.work) == version }
    if updated.count > wave { witnessed.waves += 1 }
    let unready = updated.count { !$0.history.contains { template(of: $0.rolledOut) == version } }
    guard unready > wave else { return }
    report("K5", "unready", "a wave of k\(object) began before the earlier pods were ready", time)
  }

  /// Checks that the hub stores a status that `member` has had, and never an older one (K1).
  private mutating func checkReadiness(
    _ readiness: UInt64, of object: Int, in member: Int, at time: SimTime
  ) {
    let state = states[object][member]
    let subject = "the pods of k\(object) on \(NodeID(member))"
    if !state.history.contains(where: { $0 == (readiness, state.rolledOut) }) {
      report("K1", "invented", "the hub stored a status that \(subject) never had", time)
    } else if readiness < state.readiness {
      report("K1", "reverted", "the hub replaced the status of \(subject) with an older one", time)
    }
  }

  /// Checks that every target of `object` has rolled out its Work (K1).
  private mutating func checkCompleteStatus(of object: Int, at time: SimTime) {
    witnessed.statuses += 1
    for (member, state) in states[object].enumerated()
    where state.isTarget && !state.history.contains(where: { $0.rolledOut == state.work }) {
      report(
        "K1", "unready",
        "the status of k\(object) is complete, but its pods on \(NodeID(member)) were never ready",
        time)
    }
  }

  /// Checks the hub's ready pods against the members' (K1), and those against the Works (K2).
  /// `WorkInvariants` checks that the replicas of the Works add up to the total.
  mutating func settled(at time: SimTime) {
    for (object, members) in states.enumerated() where options.workload(object) != nil {
      for (member, state) in members.enumerated() {
        let stored = WorkloadStatus.readyPods(inRecord: state.readiness)
        let ready = WorkloadStatus.readyPods(inRecord: state.history.last?.readiness ?? 0)
        let wanted = Value(identity: state.work, sizeInBytes: 0).replicas
        let text = "after all faults ended, \(NodeID(member)) has \(ready) ready pods of k\(object)"
        if stored != ready { report("K1", "pods", "\(text), but the hub counts \(stored)", time) }
        if ready != wanted { report("K2", "ready", "\(text); expected \(wanted)", time) }
      }
    }
  }

  private mutating func report(
    _ invariant: String, _ site: String, _ message: String, _ time: SimTime
  ) {
    finding = finding ?? options.enforced(Finding(invariant, site, message, NodeID(0), time))
  }
}
