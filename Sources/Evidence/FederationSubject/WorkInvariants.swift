import ConsensusTesting
import Federation
import HostileWorld
import KeyValue
import SimKernel

/// What a hub orders of its members, and what they make of it: pods add up (K2), changes go out in
/// waves that soak (K5), an agent has what its cursor says (F21), and copies are what was ordered,
/// whoever changed them (F1). Watches `FederatedCluster`.
struct WorkInvariants: WorldObserver {
  /// One object in one member.
  private struct Place {
    /// The contents that are ordered, and those that it has; 0 for none.
    var (work, copy): (Int64, Int64) = (0, 0)
    var isChangedByHand = false
    /// The hub's revision of the work, and that which the member has reported.
    var (ordered, reported): (UInt64, UInt64) = (0, 0)
    /// The instant at which the hub first had the report of that work.
    var doneAt: SimTime?
    var orderedAt = SimTime.zero
    /// Whether the object was deleted since the member last had what was ordered.
    var mayBeOrphan = false
  }

  private(set) var finding: Finding?
  private let options: FederationOptions
  private let catalogue: ObjectCatalogue
  /// By object and cluster; empty without a hub.
  private var places: [[Place]] = []
  /// By object, the revision since which the hub has it, and whether a client has marked it for
  /// deletion.
  private var templates: [(since: UInt64?, isMarked: Bool)] = []
  /// The last revision that the hub told of. After a restart it tells all again.
  private var toldOf: UInt64 = 0
  /// Whether objects may be on their way off a member, which no wave waits for.
  private var mayMove: Bool
  /// By cluster, whether its fence is down.
  private var isStopped: [Bool]
  private var areClocksTrue = true
  private var witnessed = (workloads: 0, waves: 0)

  init(_ trial: Trial, _ options: FederationOptions) {
    self.options = options.varied(by: trial)
    catalogue = options.content(of: trial.members).catalogue
    isStopped = Array(repeating: false, count: trial.members)
    mayMove = options.strategy.isKarmada
    guard options.strategy.way.hasHub else { return }
    places = Array(
      repeating: Array(repeating: Place(), count: trial.members), count: options.objects)
    templates = Array(repeating: (nil, false), count: options.objects)
  }

  var witnesses: [Witness] {
    guard !places.isEmpty else { return [] }
    return [
      Witness("workloads whose pod counts were checked", witnessed.workloads),
      Witness("Work updates rolled out in waves", witnessed.waves),
    ]
  }

  mutating func stopped(_ node: NodeID, at time: SimTime) {
    // A hub that starts again places anew what it had not ordered everywhere.
    if node.index == 0 { mayMove = true }
  }

  mutating func clockChanged(_ node: NodeID, _ clock: NodeClock, at time: SimTime) {
    areClocksTrue = false
  }

  mutating func noted(_ note: NodeObservation, by node: NodeID, at time: SimTime) {
    guard !places.isEmpty else { return }
    switch note {
    case .told(Told.stopped, let isDown):
      isStopped[node.index] = isDown == 1
      if isDown == 0 { resumed(node, at: time) }
    case .told(0, let revision) where node.index > 0: reached(revision, by: node, at: time)
    case .told(Told.deletedByHand, let object):
      places[Int(object)][node.index].copy = 0
      fallthrough
    case .told(Told.changedByHand, let object):
      places[Int(object)][node.index].isChangedByHand = true
    default: if let change = ToldChange(note) { changed(change, by: node, at: time) }
    }
  }

  private mutating func changed(_ change: ToldChange, by node: NodeID, at time: SimTime) {
    if node.index == 0 {
      guard change.revision >= toldOf else { return }
      toldOf = change.revision
      booked(change.number, change.value, at: time)
    } else if change.number < places.count {
      var place = places[change.number][node.index]
      (place.copy, place.isChangedByHand) = (change.value, false)
      if place.work != 0, place.copy == place.work,
        place.ordered > templates[change.number].since ?? .max
      {
        place.mayBeOrphan = false
      }
      places[change.number][node.index] = place
    }
  }

  private mutating func booked(_ key: Int, _ value: Int64, at time: SimTime) {
    let meaning = catalogue.meaning(of: KeyID(UInt32(key + catalogue.clusterCount)))
    let object = Int(meaning.object.index) - catalogue.clusterCount
    switch meaning.role {
    case .cluster: mayMove = true
    case .deletion: if value != 0 { templates[object].isMarked = true }
    case .object where templates.indices.contains(object):
      guard value != 0 else { return deleted(object, at: time) }
      templates[object].since = templates[object].since ?? toldOf
    case .report(let member):
      var place = places[object][Int(member.index)]
      place.reported = UInt64(bitPattern: value)
      if place.doneAt == nil, place.reported >= place.ordered { place.doneAt = time }
      places[object][Int(member.index)] = place
    case .work(let member):
      places[object][Int(member.index)].work = value
      places[object][Int(member.index)].ordered = toldOf
      places[object][Int(member.index)].doneAt = nil
      places[object][Int(member.index)].orderedAt = time
      guard value != 0, let wave = options.variation[.wave] else { return }
      witnessed.waves += 1
      if wave == 1 { checkSoak(of: object, value, at: time) }
      let open = places[object].count { $0.work != 0 && $0.reported < $0.ordered }
      guard open > wave, !mayMove else { return }
      report(
        "K5", "wave",
        "k\(object) is being updated on \(open) member clusters at once; the wave size is \(wave)",
        0, time)
    default: break
    }
  }

  private mutating func deleted(_ object: Int, at time: SimTime) {
    let (since, isMarked) = templates[object]
    if options.strategy.deletion == .foreground, since != nil, !isMarked {
      report(
        "F15", "unasked", "the hub deleted k\(object), although no client requested that", 0, time)
    }
    templates[object] = (nil, false)
    for member in places[object].indices { places[object][member].mayBeOrphan = true }
  }

  /// Another member gets the version `value`.
  private mutating func checkSoak(of object: Int, _ value: Int64, at time: SimTime) {
    guard !mayMove, areClocksTrue,
      let last = places[object].filter({ $0.work == value }).compactMap(\.doneAt).max(),
      time - last < Variation.soak
    else { return }
    report(
      "K5", "soak",
      "the rollout of k\(object) continued after \((time - last).text); the soak time is "
        + "\(Variation.soak.text)",
      0,
      time)
  }

  /// A fence goes up by a word of the hub that is younger than the fence, so the member can know of
  /// all that was ordered before.
  private mutating func resumed(_ node: NodeID, at time: SimTime) {
    for object in places.indices where areClocksTrue {
      let place = places[object][node.index]
      guard place.work == 0, place.copy != 0, time - place.orderedAt > SilenceWatch.fence else {
        continue
      }
      let age = (time - place.orderedAt).text
      report(
        "F12", "taken off",
        "\(node) resumed running k\(object), which the hub removed from it \(age) ago",
        node.index, time)
    }
  }

  /// The cursor of an agent has come to `revision` of its hub.
  private mutating func reached(_ revision: UInt64, by node: NodeID, at time: SimTime) {
    guard options.strategy.way == .hubPull, options.strategy.deletion != .orphan else { return }
    for object in places.indices {
      let place = places[object][node.index]
      guard place.ordered > 0, place.ordered <= revision, place.copy != place.work,
        !place.isChangedByHand
      else {
        continue
      }
      report(
        "F21", "order",
        "the replication cursor of \(node) is past the Work for k\(object), but that Work has not "
          + "been applied",
        node.index, time)
    }
  }

  mutating func settled(at time: SimTime) {
    if let member = isStopped.firstIndex(of: true) {
      report(
        "F1", "stopped",
        "after all faults ended, \(NodeID(member)) is still fenced and runs no workloads", member,
        time)
    }
    for (object, members) in places.enumerated() {
      for (member, place) in members.enumerated() where place.work != 0 {
        guard place.isChangedByHand || place.copy != place.work else { continue }
        report(
          "F1", place.isChangedByHand ? "drifted" : "unlike",
          "after all faults ended, k\(object) on \(NodeID(member)) does not match its Work on the "
            + "hub",
          member, time)
      }
      // Orphans are nobody's any more.
      let keepsOrphans = options.strategy.deletion == .orphan
      if let member = members.firstIndex(where: {
        $0.work == 0 && $0.copy != 0 && !(keepsOrphans && $0.mayBeOrphan)
      }) {
        report(
          "F1", "left", "\(NodeID(member)) still has k\(object), which is no longer placed on it",
          member, time)
      }
      let pods = members.filter { $0.work != 0 }.map { Int($0.work & 0xFF) }
      guard let workload = options.workload(object), !pods.isEmpty else { continue }
      witnessed.workloads += 1
      let wanted = workload.replicas * (workload.division == .duplicated ? pods.count : 1)
      guard pods.reduce(0, +) != wanted else { continue }
      report(
        "K2", "pods", "k\(object) has \(pods) pods per cluster; expected \(wanted) in total", 0,
        time)
    }
  }

  private mutating func report(
    _ invariant: String, _ site: String, _ message: String, _ node: Int, _ time: SimTime
  ) {
    finding = finding ?? Finding(invariant, site, message, NodeID(node), time)
  }
}
