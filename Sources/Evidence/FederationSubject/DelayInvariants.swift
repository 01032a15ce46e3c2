import ConsensusTesting
import Federation
import HostileWorld
import KeyValue
import SimKernel

/// How late copies are: soon there while nothing but light loss disturbs them (L8), and never later
/// than their mirror says (F8). Watches `FederatedCluster`.
struct DelayInvariants: WorldObserver {
  /// One object in one cluster: what it is to show, since when, and what it shows; 0 for nothing.
  private struct Copy {
    var (wanted, shown): (Int64, Int64) = (0, 0)
    var since = SimTime.zero
  }

  /// By then the first lists are done.
  private static let start = SimTime.zero + .seconds(3)

  private(set) var finding: Finding?
  private let catalogue: ObjectCatalogue
  private let options: FederationOptions
  /// By object and cluster.
  private var copies: [[Copy]]
  /// By cluster, the last revision that it told of. After a restart it tells all again.
  private var toldOf: [UInt64]
  /// Nil once something has disturbed the trial.
  private var limit: SimDuration?
  /// Whether the times that servers put on their frames are true.
  private var trustsStamps: Bool
  private var timed = 0

  init(_ trial: Trial, _ options: FederationOptions) {
    self.options = options.varied(by: trial)
    catalogue = options.content(of: trial.members).catalogue
    copies = Array(
      repeating: Array(repeating: Copy(), count: trial.members), count: options.objects)
    toldOf = Array(repeating: 0, count: trial.members)
    trustsStamps = self.options.variation[.lagMs] == nil
    let others = trial.options.filter { !Variation.narrowWindow.contains($0) }
    guard others.map(\.name) == [Variation.Word.lostMessages.rawValue] else { return }
    let (network, disk) = (trial.network, trial.disk)
    let way = network.oneWay.flatMap { $0 }.max() ?? .zero
    let step: SimDuration = way + network.jitter + disk.syncMinimum + disk.syncMean
    let tails = network.jitter * network.shape.longest + disk.syncMean * disk.shape.longest
    limit = options.strategy.waitsUnderLoss + step * 24 + tails * 2
  }

  var witnesses: [Witness] {
    [Witness("replication delays checked under light message loss", timed)]
  }

  mutating func faultBegan(_ fault: Fault, nodes: NodeSet, at time: SimTime) { limit = nil }

  mutating func clockChanged(_ node: NodeID, _ clock: NodeClock, at time: SimTime) {
    trustsStamps = false
  }

  mutating func noted(_ note: NodeObservation, by node: NodeID, at time: SimTime) {
    if case .told(let key, let stamp) = note, key <= Told.reflects, trustsStamps {
      return claimed(Told.reflects - key, SimTime(nanoseconds: Int64(stamp)), by: node, at: time)
    }
    if case .told(Told.overdue, let peer) = note, limit != nil {
      let text =
        "\(node) was late to resend a message that \(NodeID(Int(peer))) had not acknowledged"
      finding = finding ?? Finding("L8", "resent", text, node, time)
    }
    guard let change = ToldChange(note), change.revision >= toldOf[node.index] else { return }
    toldOf[node.index] = change.revision
    let meaning = catalogue.meaning(of: KeyID(UInt32(change.number + catalogue.clusterCount)))
    let object = Int(meaning.object.index) - catalogue.clusterCount
    guard copies.indices.contains(object) else { return }
    switch meaning.role {
    case .work(let member): want(change.value, of: object, in: Int(member.index), at: time)
    case .object where catalogue.owner(of: meaning.object) != ClusterID(node.index):
      judge(object, in: node.index, at: time)
      copies[object][node.index].shown = change.value
    case .object where !options.strategy.way.hasHub:
      for other in toldOf.indices
      where other != node.index && catalogue.isShared(meaning.object, with: ClusterID(other)) {
        want(change.value, of: object, in: other, at: time)
      }
    default: break
    }
  }

  private mutating func want(_ value: Int64, of object: Int, in cluster: Int, at time: SimTime) {
    judge(object, in: cluster, at: time)
    (copies[object][cluster].wanted, copies[object][cluster].since) = (value, time)
  }

  private mutating func judge(_ object: Int, in cluster: Int, at time: SimTime) {
    let copy = copies[object][cluster]
    guard let limit, copy.wanted != copy.shown, copy.since > Self.start,
      copy.wanted != 0 || options.strategy.deletion != .orphan
    else { return }
    timed += 1
    guard time - copy.since > limit else { return }
    finding =
      finding
      ?? Finding(
        "L8", "late",
        "a change to k\(object) did not reach \(NodeID(cluster)) for \((time - copy.since).text), "
          + "although only a few messages were lost",
        NodeID(cluster), time)
  }

  /// `node` says that it has all that `origin` had at `stamp`.
  private mutating func claimed(_ origin: Int, _ stamp: SimTime, by node: NodeID, at time: SimTime)
  {
    for object in copies.indices where catalogue.owner(ofObject: object) == ClusterID(origin) {
      let copy = copies[object][node.index]
      guard copy.wanted != copy.shown, copy.since < stamp else { continue }
      finding =
        finding
        ?? Finding(
          "F8", "fresher",
          "the copy of k\(object) on \(node) is \((stamp - copy.since).text) staler than \(node) "
            + "reports",
          node, time)
    }
  }
}

extension FederationOptions.Strategy {
  /// The timers that a change may wait for where a message is lost each way.
  fileprivate var waitsUnderLoss: SimDuration {
    switch way {
    case .gossip: .milliseconds(500)
    case .hubPush, .broker, .snapshotDiff: .seconds(2)
    default: .seconds(1)
    }
  }
}
