import FedsimFederation
import FedsimHostileWorld
import FedsimKeyValue
import FedsimSimKernel

/// Checks that changes replicate within a bounded delay under light message loss (L8), and that
/// copies are never staler than their mirror reports (F8).
struct DelayInvariants: WorldObserver {
  /// One cluster's copy of an object: the expected value, the actual value, and the time since
  /// which the value is expected. The value 0 means absent.
  private struct ObjectCopyState {
    var (wanted, shown): (Int64, Int64) = (0, 0)
    var since = SimTime.zero
  }

  /// The time by which the initial lists are complete.
  private static let start = SimTime.zero + .seconds(3)

  private(set) var finding: Finding?
  private let catalogue: ObjectCatalogue
  private let options: FederationOptions
  /// The state of each copy, indexed by object and then by cluster.
  private var copies: [[ObjectCopyState]]
  /// The last revision that each cluster has reported. A restarted cluster repeats its reports.
  private var lastRevisions: [UInt64]
  /// The longest allowed delay; nil if the trial has any fault besides light loss.
  private var limit: SimDuration?
  /// Whether the timestamps on frames are accurate, which clock faults and lagging stores rule out.
  private var areTimestampsAccurate: Bool
  private var checkedDelays = 0

  init(_ trial: Trial, _ options: FederationOptions) {
    self.options = options.varied(by: trial)
    catalogue = options.content(of: trial.members).catalogue
    copies = Array(
      repeating: Array(repeating: ObjectCopyState(), count: trial.members), count: options.objects)
    lastRevisions = Array(repeating: 0, count: trial.members)
    areTimestampsAccurate = self.options.variation[.lagMs] == nil
    let others = trial.options.filter { !TrialVariation.narrowWindow.contains($0) }
    guard others.map(\.name) == [TrialVariation.Option.lostMessages.rawValue] else { return }
    let (network, disk) = (trial.network, trial.disk)
    let oneWay = network.oneWay.flatMap { $0 }.max() ?? .zero
    let step: SimDuration = oneWay + network.jitter + disk.syncMinimum + disk.syncMean
    let tails = network.jitter * network.shape.longest + disk.syncMean * disk.shape.longest
    limit = options.design.timeoutsUnderLoss + step * 24 + tails * 2
  }

  var witnesses: [Witness] {
    [Witness("replication delays checked under light message loss", checkedDelays)]
  }

  mutating func faultBegan(_ fault: Fault, nodes: NodeSet, at time: SimTime) { limit = nil }

  mutating func clockChanged(_ node: NodeID, _ clock: NodeClock, at time: SimTime) {
    areTimestampsAccurate = false
  }

  mutating func noted(_ note: NodeObservation, by node: NodeID, at time: SimTime) {
    if case .told(let key, let stamp) = note, key <= ObserverReportKey.reflects,
      areTimestampsAccurate
    {
      return checkReportedStaleness(
        ObserverReportKey.reflects - key, SimTime(nanoseconds: Int64(stamp)), by: node, at: time)
    }
    if case .told(ObserverReportKey.overdue, let peer) = note, limit != nil {
      let text =
        "\(node) was late to resend a message that \(NodeID(Int(peer))) had not acknowledged"
      report(Finding("L8", "resent", text, node, time))
    }
    guard let change = ReportedStoreChange(note), change.revision >= lastRevisions[node.index]
    else {
      return
    }
    lastRevisions[node.index] = change.revision
    let meaning = catalogue.meaning(of: KeyID(UInt32(change.number + catalogue.clusterCount)))
    let object = Int(meaning.object.index) - catalogue.clusterCount
    guard copies.indices.contains(object) else { return }
    switch meaning.role {
    case .work(let member):
      checkDelayThenExpect(change.value, of: object, in: Int(member.index), at: time)
    case .object where catalogue.owner(of: meaning.object) != ClusterID(node.index):
      checkDelay(ofObject: object, in: node.index, at: time)
      copies[object][node.index].shown = change.value
    case .object where !options.design.strategy.hasHub:
      for other in lastRevisions.indices
      where other != node.index && catalogue.isShared(meaning.object, with: ClusterID(other)) {
        checkDelayThenExpect(change.value, of: object, in: other, at: time)
      }
    default: break
    }
  }

  /// Checks the previous change, and expects `cluster` to have `value` from `time` on.
  private mutating func checkDelayThenExpect(
    _ value: Int64, of object: Int, in cluster: Int, at time: SimTime
  ) {
    checkDelay(ofObject: object, in: cluster, at: time)
    (copies[object][cluster].wanted, copies[object][cluster].since) = (value, time)
  }

  /// Checks that `cluster` has not lacked the expected value of `object` for longer than `limit`.
  private mutating func checkDelay(ofObject object: Int, in cluster: Int, at time: SimTime) {
    let copy = copies[object][cluster]
    guard let limit, copy.wanted != copy.shown, copy.since > Self.start,
      copy.wanted != 0 || options.design.deletion != .orphan
    else { return }
    checkedDelays += 1
    guard time - copy.since > limit else { return }
    report(
      Finding(
        "L8", "late",
        "a change to k\(object) did not reach \(NodeID(cluster)) for \((time - copy.since).text), "
          + "although only a few messages were lost",
        NodeID(cluster), time))
  }

  /// Checks the claim of `node` that it has every change that `origin` had made by `stamp`.
  private mutating func checkReportedStaleness(
    _ origin: Int, _ stamp: SimTime, by node: NodeID, at time: SimTime
  ) {
    for object in copies.indices where catalogue.owner(ofObject: object) == ClusterID(origin) {
      let copy = copies[object][node.index]
      let excess = FederationContract.unreportedStaleness(syncedAt: stamp, missingSince: copy.since)
      guard copy.wanted != copy.shown, excess > .zero else { continue }
      report(
        Finding(
          "F8", "fresher",
          "the copy of k\(object) on \(node) is \(excess.text) staler than \(node) "
            + "reports",
          node, time))
    }
  }

  private mutating func report(_ violation: Finding) {
    finding = finding ?? options.enforced(violation)
  }
}

extension FederationDesign {
  /// The total of the timeouts that can delay a change if one message is lost in each direction.
  fileprivate var timeoutsUnderLoss: SimDuration {
    switch strategy {
    case .gossip: .milliseconds(500)
    case .hubPush, .broker, .snapshotDiff: .seconds(2)
    case .peerWatch, .naiveMirror, .hubPull: .seconds(1)
    }
  }
}
