import FedsimKeyValue
import FedsimSimKernel

/// Marks silent nodes and their pods as not ready, and taints the nodes at the rate that their
/// zone's state allows (pkg/controller/nodelifecycle/node_lifecycle_controller.go).
struct NodeLifecycleController: Controller {
  private struct Health: Sendable {
    let zone: Int
    /// The revision of the node's Lease in the last pass; nil before the first, and while the
    /// Node does not exist.
    var leaseRevision: Revision?
    /// The last skipped renewal of the Lease in that pass, which stands for a new revision.
    var skippedRenewal: SimTime = .zero
    var heardAt: SimTime
    var isReady: Bool = true
    /// Whether the node waits for its taint, or a change of the taint is in flight.
    var isTaintPending: Bool = false
  }

  private struct Zone: Sendable {
    var waiting: FIFOQueue<Int> = FIFOQueue()
    /// The time between two taints; nil while the zone gets none.
    var interval: SimDuration?
    var nextTaint: SimTime = .zero
  }

  /// The pause between two passes over all nodes (--node-monitor-period), and the least time that a
  /// pass takes.
  private static let pause: SimDuration = .seconds(5) + .milliseconds(1)

  let caller: Caller = .nodeLifecycle
  private var nodes: [Health]
  private var zones: [Zone]
  private var restrictions: [TaintRestriction]?
  private var nextPass: SimTime
  /// The next node of the pass in progress; nil between passes.
  private var cursor: Int?
  /// The pods that each busy worker has yet to mark, by the worker's node. Never iterated.
  private var podsToMark: [Int: ArraySlice<ObjectID>] = [:]

  /// Creates a controller that counts every node as heard now. Its first pass is after `delay`.
  init(_ io: ControllerIO, delay: SimDuration) {
    let labels = io.layout.zoneOfEachNode(hasLabels: io.settings.hasZoneLabels)
    nodes = labels.map { Health(zone: $0, heardAt: io.now) }
    zones = Array(
      repeating: Zone(interval: io.settings.taintInterval), count: (labels.max() ?? -1) + 1)
    nextPass = io.now + delay
  }

  var nextDeadline: SimTime {
    zones.reduce(nextPass) { $1.waiting.isEmpty || $1.interval == nil ? $0 : min($0, $1.nextTaint) }
  }

  /// Adds or removes the NoSchedule taint of a node whose readiness has changed.
  func observe(_ id: ObjectID, old: APIObject?, new: APIObject?, _ io: inout ControllerIO) {
    guard let old = old?.node, let new = new?.node, old.isReady != new.isReady,
      let node = io.layout.node(of: id)
    else { return }
    editTaints(.noScheduleTaint, of: node, &io)
  }

  /// Changes a node's taints, which takes a get from the watch cache and a patch.
  private func editTaints(_ edit: ObjectEdit, of node: Int, _ io: inout ControllerIO) {
    io.call(.cachedRead, io.layout.nodeID(node), by: caller, key: node)
    io.call(.patch(edit), io.layout.nodeID(node), by: caller, key: node)
  }

  mutating func advance(_ io: inout ControllerIO, _ context: inout ClusterContext) {
    if io.now >= nextPass { (cursor, nextPass) = (0, .distantFuture) }
    while let node = cursor, node < nodes.count,
      podsToMark.count < io.settings.version.nodeWorkers
    {
      cursor = node + 1
      examine(node, skippedRenewal: context.quiet.lastRenewal(of: node, at: io.now), &io)
    }
    if cursor == nodes.count, podsToMark.isEmpty {
      (cursor, nextPass) = (nil, io.now + Self.pause)
      updateZones(&io, &context)
    }
    for zone in zones.indices {
      while let interval = zones[zone].interval, zones[zone].nextTaint <= io.now,
        let node = zones[zone].waiting.popFirst()
      {
        nodes[node].isTaintPending = !nodes[node].isReady
        if nodes[node].isReady { continue }
        zones[zone].nextTaint = io.now + interval
        editTaints(.taint(true), of: node, &io)
      }
    }
  }

  private mutating func examine(_ node: Int, skippedRenewal: SimTime, _ io: inout ControllerIO) {
    let (id, lease) = (
      io.layout.nodeID(node), io.cache.version(of: io.layout.leaseID(ofNode: node))
    )
    guard let object = io.cache[id]?.node else {
      (nodes[node].leaseRevision, nodes[node].isReady) = (nil, true)
      return
    }
    let isFirstPass = nodes[node].leaseRevision == nil
    // A kubelet that has reported its Node as ready again has been heard too.
    if lease.revision != nodes[node].leaseRevision || skippedRenewal != nodes[node].skippedRenewal
      || object.isReady && !nodes[node].isReady
    {
      (nodes[node].leaseRevision, nodes[node].heardAt) = (lease.revision, io.now)
      nodes[node].skippedRenewal = skippedRenewal
    }
    let isSilent = io.now - nodes[node].heardAt > io.settings.nodeGrace
    nodes[node].isReady = object.isReady
    if !object.isReady {
      queueTaint(of: node, io)
      if isSilent || isFirstPass { markPods(on: node, &io) }
    } else if isSilent {
      podsToMark[node] = []
      let expected = io.cache.version(of: id).revision
      io.call(.write(.nodeStatus(isReady: false), expected: expected), id, by: caller, key: node)
    } else if object.isTainted {
      removeTaint(of: node, &io)
    }
  }

  private mutating func queueTaint(of node: Int, _ io: ControllerIO) {
    guard !nodes[node].isTaintPending, io.cache[io.layout.nodeID(node)]?.node?.isTainted == false
    else { return }
    nodes[node].isTaintPending = true
    zones[nodes[node].zone].waiting.append(node)
  }

  private mutating func removeTaint(of node: Int, _ io: inout ControllerIO) {
    guard !nodes[node].isTaintPending else { return }
    nodes[node].isTaintPending = true
    editTaints(.taint(false), of: node, &io)
  }

  private mutating func markPods(on node: Int, _ io: inout ControllerIO) {
    podsToMark[node] = io.cache.pods(on: node).filter { io.cache[$0]?.pod?.isReady == true }[...]
    markNextPod(on: node, &io)
  }

  private mutating func markNextPod(on node: Int, _ io: inout ControllerIO) {
    guard let pod = podsToMark[node]?.popFirst() else {
      podsToMark[node] = nil
      return
    }
    let expected = io.cache.version(of: pod).revision
    io.call(.write(.podStatus(isReady: false), expected: expected), pod, by: caller, key: node)
  }

  /// Continues a worker's node. What has failed is tried again in the next pass.
  mutating func complete(_ request: APIRequest, _ response: APIResponse, _ io: inout ControllerIO) {
    let node = request.key
    switch request.verb {
    case .write(.taint, _): nodes[node].isTaintPending = false
    case .write(.nodeStatus, _) where response.isOK:
      nodes[node].isReady = false
      io.newEvents += 1
      if io.settings.version.taintsInSamePass { queueTaint(of: node, io) }
      markPods(on: node, &io)
    case .cachedRead, .write(.noScheduleTaint, _): break
    default:
      if response.isOK { io.newEvents += 1 }
      markNextPod(on: node, &io)
    }
  }

  /// Gives each zone the rate of taints that its share of ready nodes allows.
  private mutating func updateZones(_ io: inout ControllerIO, _ context: inout ClusterContext) {
    var counts = zones.map { _ in (all: 0, down: 0) }
    for node in nodes where node.leaseRevision != nil {
      counts[node.zone].all += 1
      if !node.isReady { counts[node.zone].down += 1 }
    }
    let isAllDown = counts.allSatisfy { $0.down == $0.all }
    var found: Set<TaintRestriction> = isAllDown ? [.allZonesDown] : []
    for (zone, (all, down)) in counts.enumerated() {
      var interval = isAllDown ? nil : Optional(io.settings.taintInterval)
      if down < all, down > 2, down * 100 >= all * 55 {
        let isLarge = all > io.settings.largeZoneThreshold
        found.insert(isLarge ? .largeZoneUnhealthy : .smallZoneUnhealthy)
        interval = isLarge ? .seconds(100) : nil
      }
      guard interval != zones[zone].interval else { continue }
      // A new limiter starts empty if the old one had no token.
      let hadToken = zones[zone].interval != nil && zones[zone].nextTaint <= io.now
      zones[zone].nextTaint = hadToken ? io.now : io.now + (interval ?? .zero)
      zones[zone].interval = interval
    }
    for node in nodes.indices {
      if isAllDown, io.cache[io.layout.nodeID(node)]?.node?.isTainted == true {
        removeTaint(of: node, &io)
      }
      if !isAllDown, restrictions == [.allZonesDown] { nodes[node].heardAt = io.now }
    }
    let current = TaintRestriction.allCases.filter(found.contains)
    if current != restrictions { context.report(.taintsRestricted(current)) }
    restrictions = current
  }
}
