import FedsimFederation
import FedsimHostileWorld
import FedsimKeyValue
import FedsimSimKernel

/// Checks a hub's Works against the copies in its member clusters: replica counts add up (K2),
/// rollouts keep their wave size and soak time (K5), cursors are accurate (F21), and copies
/// converge to their Works even after manual edits (F1).
struct WorkInvariants: WorldObserver {
  /// The state of one object in one member cluster.
  private struct WorkAndCopyState {
    /// The values of the Work and of the copy; 0 if absent.
    var (work, copy): (Int64, Int64) = (0, 0)
    var isManuallyEdited = false
    /// The hub's revision of the Work, and the revision that the member cluster has reported.
    var (workRevision, reported): (UInt64, UInt64) = (0, 0)
    /// The time at which the hub stored the report for the current Work; nil before that.
    var doneAt: SimTime?
    var workWrittenAt = SimTime.zero
    /// Whether the object has been deleted since the copy last matched a Work.
    var mayBeOrphan = false
  }

  private(set) var finding: Finding?
  private let options: FederationOptions
  private let catalogue: ObjectCatalogue
  /// Indexed by object and cluster; empty without a hub.
  private var assignments: [[WorkAndCopyState]] = []
  /// For each object, the hub's revision that created it, and whether it is marked for deletion.
  private var templates: [(since: UInt64?, isMarked: Bool)] = []
  /// The replicas of each workload whose template carries them. Never iterated.
  private var totals: [Int: Int] = [:]
  /// The last revision that the hub has reported. A restarted hub repeats its reports.
  private var hubRevision: UInt64 = 0
  /// Whether objects may be moving between clusters, which rollout waves do not wait for.
  private var mayMove: Bool
  /// Whether each cluster has stopped its workloads.
  private var isFenced: [Bool]
  private var areClocksAccurate = true
  private var witnessed = (workloads: 0, waves: 0)

  init(_ trial: Trial, _ options: FederationOptions) {
    self.options = options.varied(by: trial)
    catalogue = options.content(of: trial.members).catalogue
    isFenced = Array(repeating: false, count: trial.members)
    mayMove = options.design.isKarmada
    guard options.design.strategy.hasHub else { return }
    assignments = Array(
      repeating: Array(repeating: WorkAndCopyState(), count: trial.members), count: options.objects)
    templates = Array(repeating: (nil, false), count: options.objects)
  }

  var witnesses: [Witness] {
    guard !assignments.isEmpty else { return [] }
    return [
      Witness("workloads whose pod counts were checked", witnessed.workloads),
      Witness("Work updates rolled out in waves", witnessed.waves),
    ]
  }

  mutating func stopped(_ node: NodeID, at time: SimTime) {
    // A restarted hub reschedules the objects whose Works it had not all created.
    if node.index == 0 { mayMove = true }
  }

  mutating func clockChanged(_ node: NodeID, _ clock: NodeClock, at time: SimTime) {
    areClocksAccurate = false
  }

  mutating func noted(_ note: NodeObservation, by node: NodeID, at time: SimTime) {
    guard !assignments.isEmpty else { return }
    switch note {
    case .told(ObserverReportKey.stopped, let isDown):
      isFenced[node.index] = isDown == 1
      if isDown == 0 { checkResumeAfterFencing(node, at: time) }
    case .told(ObserverReportKey.controllersStopped, _): stopped(node, at: time)
    case .told(0, let revision) where node.index > 0: checkCursor(revision, by: node, at: time)
    case .told(ObserverReportKey.manuallyDeleted, let object):
      assignments[Int(object)][node.index].copy = 0
      fallthrough
    case .told(ObserverReportKey.manuallyChanged, let object):
      assignments[Int(object)][node.index].isManuallyEdited = true
    default: if let change = ReportedStoreChange(note) { handleChange(change, by: node, at: time) }
    }
  }

  private mutating func handleChange(
    _ change: ReportedStoreChange, by node: NodeID, at time: SimTime
  ) {
    if node.index == 0 {
      guard change.revision >= hubRevision else { return }
      hubRevision = change.revision
      trackHubWriteAndCheckWaves(key: change.number, value: change.value, at: time)
    } else if change.number < assignments.count {
      var assignment = assignments[change.number][node.index]
      (assignment.copy, assignment.isManuallyEdited) = (change.value, false)
      if assignment.work != 0, assignment.copy == assignment.work,
        assignment.workRevision > templates[change.number].since ?? .max
      {
        assignment.mayBeOrphan = false
      }
      assignments[change.number][node.index] = assignment
    }
  }

  /// Tracks a change to the hub's store, and checks the size of rollout waves (K5).
  private mutating func trackHubWriteAndCheckWaves(key: Int, value: Int64, at time: SimTime) {
    let meaning = catalogue.meaning(of: KeyID(UInt32(key + catalogue.clusterCount)))
    let object = Int(meaning.object.index) - catalogue.clusterCount
    switch meaning.role {
    case .cluster: mayMove = true
    case .deletion: if value != 0 { templates[object].isMarked = true }
    case .object where templates.indices.contains(object):
      if options.design.tracksReadiness {
        totals[object] = Value(identity: UInt64(bitPattern: value), sizeInBytes: 0).totalReplicas
      }
      guard value != 0 else { return checkAndRecordDeletion(ofObject: object, at: time) }
      templates[object].since = templates[object].since ?? hubRevision
    case .report(let member):
      var assignment = assignments[object][Int(member.index)]
      assignment.reported = UInt64(bitPattern: value)
      if assignment.doneAt == nil, assignment.reported >= assignment.workRevision {
        assignment.doneAt = time
      }
      assignments[object][Int(member.index)] = assignment
    case .work(let member):
      var assignment = assignments[object][Int(member.index)]
      // A hub that waits for pods changes the replicas of a Work without waiting for a wave.
      let isResized = options.design.tracksReadiness && assignment.work >> 8 == value >> 8
      (assignment.work, assignment.workRevision) = (value, hubRevision)
      (assignment.doneAt, assignment.workWrittenAt) = (nil, time)
      assignments[object][Int(member.index)] = assignment
      guard value != 0, !isResized, let wave = options.variation[.wave] else { return }
      witnessed.waves += 1
      if wave == 1 { checkSoak(of: object, value, at: time) }
      let open = assignments[object].count { $0.work != 0 && $0.reported < $0.workRevision }
      guard open > wave, !mayMove else { return }
      recordViolation(
        "K5", "wave",
        "k\(object) is being updated on \(open) member clusters at once; the wave size is \(wave)",
        0, time)
    default: break
    }
  }

  /// Checks that the hub deletes an object only on request (F15), and records that its copies may
  /// now be orphans.
  private mutating func checkAndRecordDeletion(ofObject object: Int, at time: SimTime) {
    let (since, isMarked) = templates[object]
    if options.design.deletion == .foreground, since != nil, !isMarked {
      recordViolation(
        "F15", "unasked", "the hub deleted k\(object), although no client requested that", 0, time)
    }
    templates[object] = (nil, false)
    for member in assignments[object].indices { assignments[object][member].mayBeOrphan = true }
  }

  /// Checks that the previous wave has soaked before another cluster gets version `value` (K5).
  private mutating func checkSoak(of object: Int, _ value: Int64, at time: SimTime) {
    guard !mayMove, areClocksAccurate,
      let last = assignments[object].filter({ $0.work == value }).compactMap(\.doneAt).max(),
      time - last < TrialVariation.soak
    else { return }
    recordViolation(
      "K5", "soak",
      "the rollout of k\(object) continued after \((time - last).text); the soak time is "
        + "\(TrialVariation.soak.text)",
      0,
      time)
  }

  /// Checks that `node`, when it stops fencing itself, runs no object that the hub removed from it
  /// more than a fencing timeout ago (F12). It has reached the hub since, so it must know of the
  /// removal.
  private mutating func checkResumeAfterFencing(_ node: NodeID, at time: SimTime) {
    for object in assignments.indices where areClocksAccurate {
      let assignment = assignments[object][node.index]
      guard assignment.work == 0, assignment.copy != 0,
        time - assignment.workWrittenAt > HealthChecker.fence
      else {
        continue
      }
      let age = (time - assignment.workWrittenAt).text
      recordViolation(
        "F12", "taken off",
        "\(node) resumed running k\(object), which the hub removed from it \(age) ago",
        node.index, time)
    }
  }

  /// Checks that `node` has applied every Work up to its cursor's `revision` (F21).
  private mutating func checkCursor(_ revision: UInt64, by node: NodeID, at time: SimTime) {
    guard options.design.strategy.hasPullAgents, options.design.deletion != .orphan else { return }
    for object in assignments.indices {
      let assignment = assignments[object][node.index]
      guard assignment.workRevision > 0, assignment.workRevision <= revision,
        assignment.copy != assignment.work,
        !assignment.isManuallyEdited
      else {
        continue
      }
      recordViolation(
        "F21", "order",
        "the replication cursor of \(node) is past the Work for k\(object), but that Work has not "
          + "been applied",
        node.index, time)
    }
  }

  mutating func settled(at time: SimTime) {
    if let member = isFenced.firstIndex(of: true) {
      recordViolation(
        "F1", "stopped",
        "after all faults ended, \(NodeID(member)) is still fenced and runs no workloads", member,
        time)
    }
    for (object, members) in assignments.enumerated() {
      for (member, assignment) in members.enumerated() where assignment.work != 0 {
        guard assignment.isManuallyEdited || assignment.copy != assignment.work else { continue }
        recordViolation(
          "F1", assignment.isManuallyEdited ? "drifted" : "unlike",
          "after all faults ended, k\(object) on \(NodeID(member)) does not match its Work on the "
            + "hub",
          member, time)
      }
      // An orphaned copy needs no Work.
      let keepsOrphans = options.design.deletion == .orphan
      if let member = members.firstIndex(where: {
        $0.work == 0 && $0.copy != 0 && !(keepsOrphans && $0.mayBeOrphan)
      }) {
        recordViolation(
          "F1", "left", "\(NodeID(member)) still has k\(object), which is no longer placed on it",
          member, time)
      }
      let pods = members.filter { $0.work != 0 }.map { Int($0.work & 0xFF) }
      guard let workload = options.workload(object), !pods.isEmpty else { continue }
      witnessed.workloads += 1
      let total = totals[object] ?? workload.replicas
      let wanted = total * (workload.division == .duplicated ? pods.count : 1)
      guard pods.reduce(0, +) != wanted else { continue }
      recordViolation(
        "K2", "pods", "k\(object) has \(pods) pods per cluster; expected \(wanted) in total", 0,
        time)
    }
  }

  private mutating func recordViolation(
    _ invariant: String, _ site: String, _ message: String, _ node: Int, _ time: SimTime
  ) {
    finding = finding ?? options.enforced(Finding(invariant, site, message, NodeID(node), time))
  }
}
