import FedsimFederation
import FedsimHostileWorld
import FedsimKeyValue
import FedsimSimKernel

/// What clusters show of the objects of others (F1, F2, F4, F9, F10 and F21), and for how long they
/// have these (F13); whether deletions end, and take no more than they should (F14 and F15); what a
/// hub writes in its books (K1, K2 and K4). Watches `FederationUnderTest`.
public struct ObjectInvariants: WorldObserver {
  /// A version of an object; nil for its deletion.
  private typealias Version = Int64?

  public private(set) var finding: Finding?
  /// Times that something was found as it should be: what a run provoked.
  public private(set) var witnessed = (
    deletions: 0, converged: 0, cursors: 0, finalized: 0, moved: 0
  )

  public var witnesses: [Witness] {
    var seen = [
      deletion == .foreground
        ? Witness("deletions that waited for all copies to be removed", witnessed.finalized)
        : Witness("deletions replicated to another cluster", witnessed.deletions),
      Witness("trials in which all clusters converged", witnessed.converged),
    ]
    if hasCursors { seen.append(Witness("replication cursors checked", witnessed.cursors)) }
    if slots != nil { seen.append(Witness("copies moved to another cluster", witnessed.moved)) }
    return seen
  }

  private let owners: [Int]
  private let options: FederationOptions
  private let catalogue: ObjectCatalogue
  /// Members that are to have each object, where a hub decides.
  private let slots: Int?
  /// By object, the members that the hub has a work for.
  private var works: [ClusterSet]
  /// By object, the hub's revision of its newest version, and of the one that its status speaks of.
  private var revisions: [(newest: UInt64, observed: UInt64)]
  /// By object, all versions in the order of its owner, the first being nothing.
  private var history: [[Version]]
  /// The same of the revisions of its owner's store.
  private var written: [[UInt64]]
  /// Whether the cursors of mirrors speak of the owners' stores.
  private let hasCursors: Bool
  private var contract = HubContract()
  private var hasOrders = false
  /// The instant at which a hub last wrote a record.
  private var lastBooked = SimTime.zero
  /// The latest reports that came without a pause.
  private var reporting = SimTime.zero...SimTime.zero
  /// The state of an object as a cluster shows it.
  private struct Sight {
    /// The newest version that it has shown, by place in the history.
    var place = 0
    /// Whether it has a copy.
    var isHeld = false
    /// Each time that the hub took its work away, the newest place in the history then, as far as
    /// the cluster may not know of it.
    var withdrawals: [Int] = []
    /// The hub's revision of the last work that the cluster was given.
    var ordered: UInt64 = 0
  }
  /// By cluster and object.
  private var shown: [[Sight]]
  private let deletion: DeletionPolicy
  /// Whether an object may leave a member though nobody else has it.
  private let mayBeNowhere: Bool
  /// Objects that are marked to go.
  private var isMarked: [Bool]
  /// By cluster, the last revision that it told of. After a restart it tells all again.
  private var lastRevisions: [UInt64]

  public init(_ trial: Trial, _ options: FederationOptions) {
    let catalogue = options.content(of: trial.members).catalogue
    self.catalogue = catalogue
    slots = options.slots(of: trial.members)
    let count = catalogue.keyCount - catalogue.clusterCount
    works = Array(repeating: ClusterSet(), count: count)
    revisions = Array(repeating: (0, 0), count: count)
    owners = (0..<count).map { number in Int(catalogue.owner(ofObject: number)?.index ?? 0) }
    history = Array(repeating: [nil], count: count)
    written = Array(repeating: [0], count: count)
    hasCursors = options.design.strategy.mirrorsPeers
    shown = Array(repeating: Array(repeating: Sight(), count: count), count: trial.members)
    self.options = options.varied(by: trial)
    deletion = options.design.deletion
    mayBeNowhere = options.design.isKarmada
    isMarked = Array(repeating: false, count: count)
    lastRevisions = Array(repeating: 0, count: trial.members)
  }

  public mutating func noted(_ note: NodeObservation, by node: NodeID, at time: SimTime) {
    guard finding == nil else { return }
    if case .misconduct(let misconduct) = note {
      finding = options.enforced(Finding(misconduct, node, time))
      return
    }
    if hasCursors, case .told(let origin, let revision) = note, origin >= 0 {
      return reached(origin, revision, at: node, time)
    }
    guard let change = ReportedStoreChange(note), change.revision >= lastRevisions[node.index]
    else {
      return
    }
    let (object, revision) = (change.number, change.revision)
    let isRepeated = revision == lastRevisions[node.index]
    lastRevisions[node.index] = revision
    let version = change.written.map { options.workload(object) == nil ? $0 : $0 >> 8 }
    guard object < owners.count else {
      return handleHubRecord(object, version, at: node, revision, time)
    }
    if owners[object] == node.index {
      revisions[object].newest = revision
      if isRepeated, history[object].last == .some(version) { return }
      history[object].append(version)
      written[object].append(revision)
      if version == nil { finished(object, at: node, time) }
    } else {
      copied(object, version, at: node, time)
    }
  }

  /// A hub wrote something about an object, under the number `key`.
  private mutating func handleHubRecord(
    _ key: Int, _ version: Version, at node: NodeID, _ revision: UInt64, _ time: SimTime
  ) {
    let meaning = catalogue.meaning(of: KeyID(UInt32(key + catalogue.clusterCount)))
    noteUnrest(meaning.role, at: time)
    let object = Int(meaning.object.index) - catalogue.clusterCount
    switch meaning.role {
    case .work(let member):
      if version ?? 0 == 0 {
        // Whose work just ends keeps an orphan.
        if works[object].contains(member), deletion != .orphan || version != nil {
          shown[Int(member.index)][object].withdrawals.append(history[object].count - 1)
        }
        if works[object].contains(member), history[object].last != .some(nil), !isMarked[object] {
          witnessed.moved += 1
        }
        if works[object].contains(member) { moved(object, from: member, at: node, time) }
        works[object].remove(member)
      } else {
        works[object].insert(member)
        shown[Int(member.index)][object].ordered = revision
      }
    case .report(let member):
      // It has come to the newest work, and so past every one that was taken away before.
      let own = Int(member.index)
      if works[object].contains(member),
        UInt64(bitPattern: version ?? 0) >= shown[own][object].ordered
      {
        shown[own][object].withdrawals.removeAll()
      }
    case .deletion: isMarked[object] = version != nil
    case .status:
      revisions[object].observed = UInt64(bitPattern: version ?? 0)
      if HubContract.isStatusAhead(revisions[object].observed, of: Revision(Int64(revision))) {
        report(
          "K1", "ahead", "the status of k\(object) refers to a future revision", node, time)
      }
      if version != nil { checkStatus(of: object, at: node, time) }
    case .cluster:
      let member = ClusterID(Int(meaning.object.index))
      if contract.recordClusterState(version.map(UInt64.init(bitPattern:)), of: member) {
        hasOrders = true
      }
    case .object, .binding, .stamp, .lease, .policy, .readiness, .rolledOut, .foreign: break
    }
  }

  /// Signs of life are noted for ever, and an agent that has to list reports once more.
  private mutating func noteUnrest(_ role: ObjectRole, at time: SimTime) {
    if case .report = role {
      reporting = (time - reporting.upperBound > .seconds(2) ? time : reporting.lowerBound)...time
      if time - reporting.lowerBound < .seconds(8) { return }
    }
    if role != .lease { lastBooked = time }
  }

  /// K1: as many members as are to have `object` have the version that its status speaks of. A hub
  /// may not have followed an operator's order yet.
  private mutating func checkStatus(of object: Int, at node: NodeID, _ time: SimTime) {
    guard let slots, !mayBeNowhere, !hasOrders,
      let place = written[object].lastIndex(of: revisions[object].observed)
    else { return }
    let count = works[object].members.count { shown[Int($0.index)][object].place >= place }
    guard count < min(slots, contract.availableCount(of: eligible(for: object))) else { return }
    report(
      "K1", "early",
      "the status of k\(object) reports it as applied everywhere, but only \(count) member "
        + "clusters have applied it",
      node, time
    )
  }

  /// F13: a hub takes `object` off `member`. Somebody else must have it. Of what was deleted once,
  /// that may be the reason.
  private mutating func moved(
    _ object: Int, from member: ClusterID, at node: NodeID, _ time: SimTime
  ) {
    guard !mayBeNowhere, !isMarked[object], !history[object].dropFirst().contains(nil),
      !shown.contains(where: { $0[object].isHeld && $0[object].withdrawals.isEmpty })
    else { return }
    report(
      "F13", "nowhere",
      "the hub removed k\(object) from \(NodeID(Int(member.index))) before another cluster had a "
        + "copy",
      node, time)
  }

  /// F14: the finalizer of an object holds it until its copies are gone.
  private mutating func finished(_ object: Int, at node: NodeID, _ time: SimTime) {
    guard deletion == .foreground else { return }
    guard let member = shown.firstIndex(where: { $0[object].isHeld }) else {
      witnessed.finalized += 1
      return
    }
    report(
      "F14", "early",
      "the deletion of k\(object) completed while \(NodeID(member)) still had a copy", node, time)
  }

  /// F21, K3: the copies of `origin`'s objects are at least as new as the cursor says.
  private mutating func reached(
    _ origin: Int, _ revision: UInt64, at node: NodeID, _ time: SimTime
  ) {
    witnessed.cursors += 1
    for object in owners.indices where owners[object] == origin && isShared(object, with: node) {
      let place = written[object].lastIndex { $0 <= revision } ?? 0
      let has = shown[node.index][object]
      // An absence may be that of a later deletion than the first that it was taken for.
      if has.place >= place || !has.isHeld && history[object][place] == nil { continue }
      return report(
        "F21", "ahead",
        "cluster \(node) recorded that it has replicated cluster \(NodeID(origin)) up to revision "
          + "\(revision), but "
          + "its copy of k\(object) is older than that revision",
        node, time)
    }
  }

  private func isShared(_ object: Int, with node: NodeID) -> Bool {
    catalogue.isShared(
      KeyID(UInt32(object + catalogue.clusterCount)), with: ClusterID(node.index))
  }

  private mutating func copied(
    _ object: Int, _ version: Version, at node: NodeID, _ time: SimTime
  ) {
    if version != nil, !isShared(object, with: node) {
      return report(
        "F9", "stored", "\(node) stores the secret k\(object), which is not shared with it", node,
        time)
    }
    let (known, sight) = (history[object], shown[node.index][object])
    let last = sight.place
    guard let version else { return dropped(object, at: node, time) }
    guard let place = known.lastIndex(of: version) else {
      return report(
        "F10", "unknown", "\(node) has k\(object) = \(version), which its owner never wrote", node,
        time)
    }
    guard place < last else {
      shown[node.index][object].place = place
      shown[node.index][object].isHeld = true
      shown[node.index][object].withdrawals.removeAll { $0 < place }
      return
    }
    if known[last] == nil {
      report(
        "F2", "resurrected", "k\(object) = \(version) reappeared on \(node) after its deletion",
        node, time)
    } else {
      report(
        "F4", "older",
        "k\(object) on \(node) reverted from the value \(known[last] ?? 0) to the older value "
          + "\(version)",
        node, time)
    }
  }

  /// The copy at `node` is gone.
  private mutating func dropped(_ object: Int, at node: NodeID, _ time: SimTime) {
    let (known, sight) = (history[object], shown[node.index][object])
    guard sight.isHeld else { return }
    // An absence does not say which deletion it is: the first that it can be, if it is one at all
    // and not the end of a work.
    let last = sight.withdrawals.first ?? known.count - 1
    let deletion = known.indices.first {
      sight.place <= $0 && $0 <= last && known[$0] == nil
    }
    guard deletion != nil || !sight.withdrawals.isEmpty else {
      return report(
        "F4", "dropped", "\(node) deleted k\(object), which still exists", node, time)
    }
    if self.deletion == .orphan, sight.withdrawals.isEmpty {
      return report(
        "F15", "dropped", "\(node) deleted k\(object) despite the orphan policy", node, time)
    }
    if let deletion, deletion > sight.place { witnessed.deletions += 1 }
    shown[node.index][object].place = deletion ?? sight.place
    shown[node.index][object].isHeld = false
    if !sight.withdrawals.isEmpty { shown[node.index][object].withdrawals.removeFirst() }
  }

  /// Whether a hub owns the object and places it, if there is one: not the services of its members.
  private func isHubs(_ object: Int) -> Bool { object < options.objects }

  /// Whether the hub wants `node` to have the object.
  private func isOrdered(_ object: Int, of node: NodeID) -> Bool {
    works[object].contains(ClusterID(node.index))
  }

  public mutating func settled(at time: SimTime) {
    for object in history.indices {
      judgeBooks(of: object, at: time)
      for node in shown.indices where node != owners[object] {
        judge(object, at: NodeID(node), time)
      }
      if finding != nil { return }
    }
    if time - lastBooked < .seconds(1), slots != nil {
      return report(
        "K4", "restless", "the hub keeps writing although the desired state has been reached",
        NodeID(0), time)
    }
    witnessed.converged += 1
  }

  /// Judges the records of a hub about `object` when all is at rest.
  private mutating func judgeBooks(of object: Int, at time: SimTime) {
    guard let slots, isHubs(object) else { return }
    let (hub, isGone) = (NodeID(owners[object]), history[object].last == .some(nil))
    if isMarked[object] {
      return report("F14", "stuck", "the deletion of k\(object) never completed", hub, time)
    }
    let (count, wanted, eligible) = (works[object].count, isGone ? 0 : slots, eligible(for: object))
    if !contract.isPlacementComplete(works: count, wanted: wanted, eligible: eligible) {
      return report(
        "K2", "slots", "the hub has \(count) Work objects for k\(object); expected \(wanted)", hub,
        time)
    }
    if contract.availableCount(of: eligible) >= slots,
      works[object].members.contains(where: contract.drained.contains)
    {
      return report("K2", "drained", "k\(object) is still on a drained cluster", hub, time)
    }
    let (newest, observed) = revisions[object]
    if HubContract.isStatusBehind(observed, Revision(Int64(newest)), works: count) {
      report(
        "K1", "behind", "the status of k\(object) on the hub never reached the latest version", hub,
        time)
    }
  }

  /// Returns the member clusters with which `object` is shared.
  private func eligible(for object: Int) -> [ClusterID] {
    shown.indices.filter { $0 != owners[object] && isShared(object, with: NodeID($0)) }.map {
      ClusterID($0)
    }
  }

  /// F1: what `node` shows of another's `object` when all is at rest.
  private mutating func judge(_ object: Int, at node: NodeID, _ time: SimTime) {
    let sight = shown[node.index][object]
    guard isShared(object, with: node) else { return }
    let has = sight.isHeld ? history[object][sight.place] : nil
    let newest = history[object][history[object].count - 1]
    // What is left where it is not ordered, `WorkInvariants` finds.
    if slots != nil, isHubs(object), !isOrdered(object, of: node) { return }
    guard has != newest else { return }
    report(
      "F1", has == nil ? "missing" : "stale",
      "after all faults ended, \(node) has \(has.map { "\($0)" } ?? "no value") for k\(object); "
        + "expected \(newest.map { "\($0)" } ?? "no value")",
      node, time)
  }

  private mutating func report(
    _ invariant: String, _ site: String, _ message: String, _ node: NodeID, _ time: SimTime
  ) {
    finding = finding ?? options.enforced(Finding(invariant, site, message, node, time))
  }
}
