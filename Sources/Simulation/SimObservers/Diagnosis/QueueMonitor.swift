import FedsimFederation
import FedsimPlans
import FedsimRaftCore
import FedsimRaftHost
import FedsimResults
import FedsimSimClients
import FedsimSimEngine
import FedsimSimFederation
import FedsimSimKernel
import FedsimStatistics

/// Samples the queues of members and links, and detects clusters that cannot keep up.
struct QueueMonitor: Sendable {
  /// A queue of one kind: on a link, or at the members of a region if `from` equals `to`.
  private struct QueueLocation: Hashable, Comparable, Sendable {
    var kind: QueueKind
    var from: Int
    var to: Int

    static func < (a: QueueLocation, b: QueueLocation) -> Bool {
      (a.kind.rawValue, a.from, a.to) < (b.kind.rawValue, b.from, b.to)
    }
  }

  private typealias QueueWait = (queue: QueueLocation, wait: SimDuration)

  /// The waits in each queue.
  private var waits: [QueueLocation: ByRunPart<Histogram>] = [:]
  private var overloads: IndexedTable<ClusterID, OverloadMeter>
  /// The requests of each cluster, without those of loads that had no member to serve them.
  private var totals: IndexedTable<ClusterID, OverloadMeter.Totals>
  /// The cluster that executes the writes of each cluster's loads; nil before the first sample.
  private var owners: IndexedTable<ClusterID, ClusterID?>
  /// The bytes per second of each cluster's requests, smoothed over about ten samples.
  private var byteRates: IndexedTable<ClusterID, Double>
  /// The counts of each load at the last sample.
  private var sampled: IndexedTable<LoadIndex, (offered: Int64, completed: Int64)>
  /// An upper estimate of the bytes that one request of each load moves.
  private let requestSizes: IndexedTable<LoadIndex, Double>
  /// The loads of each cluster that has any.
  private let clients: [(cluster: ClusterID, loads: [LoadIndex])]

  /// `clusters` gives the cluster that each load uses.
  init(clusterCount: Int, clusters: IndexedTable<LoadIndex, ClusterID>, loads: [LoadPlan]) {
    requestSizes = IndexedTable(loads.map(Self.requestBytes))
    overloads = IndexedTable(repeating: OverloadMeter(), count: clusterCount)
    totals = IndexedTable(
      repeating: .init(time: .zero, offered: 0, completed: 0), count: clusterCount)
    owners = IndexedTable(repeating: nil, count: clusterCount)
    byteRates = IndexedTable(repeating: 0, count: clusterCount)
    sampled = IndexedTable(repeating: (0, 0), count: clusters.count)
    clients = Dictionary(grouping: clusters.indices) { clusters[$0] }.ordered { $0.key < $1.key }
      .map { ($0.key, $0.value) }
  }

  /// Records the longest queues of the clusters that have clients, and of all links. While
  /// `isUnderMaintenance`, a busy disk is the operator's doing and does not count as an overload.
  mutating func sample(
    _ context: ClientContext, _ metrics: ClientMetrics, isUnderMaintenance: Bool
  ) {
    let part = metrics.part(at: context.now)
    let links = Self.linkQueueWaits(context.engine)
    record(links + Self.addedDelays(context.engine), in: part)
    for (cluster, loads) in clients {
      let owner = owners[cluster] ?? Self.owner(ofWritesIn: cluster, by: loads, context.engine.plan)
      owners[cluster] = owner
      var queues = Self.memberQueueWaits(of: cluster, context)
      if owner != cluster { queues += Self.memberQueueWaits(of: owner, context) }
      record(queues, in: part)
      let absent = context.engine.groups[cluster].members.filter { !Self.isKeepingUp($0, context) }
      let elapsed = Double(max(1, (context.now - totals[cluster].time).nanoseconds)) / 1e9
      totals[cluster].time = context.now
      var bytes = 0.0
      for load in loads {
        let counts = metrics.loads[load].counts[0]
        defer { sampled[load] = (counts.offered, counts.completed) }
        bytes +=
          Double(counts.offered - sampled[load].offered)
          * requestSizes[load]
        guard
          absent.isEmpty
            || context.clients[load.client].endpoints.firstKnown(where: { !absent.contains($0) })
              != nil
        else { continue }
        totals[cluster].offered += counts.offered - sampled[load].offered
        totals[cluster].completed += counts.completed - sampled[load].completed
      }
      byteRates[cluster] += (bytes / elapsed - byteRates[cluster]) / 10
      queues += capacityQueues(among: links, of: cluster, absent: absent, context.engine)
      // Slow disks and packet loss delay requests at any rate, so they are not an overload.
      let longest = queues.filter {
        $0.wait >= OverloadMeter.saturatedWait && $0.queue.kind != .slowDisk
          && $0.queue.kind != .packetLoss
          && !(isUnderMaintenance && $0.queue.kind == .diskThroughput)
      }.max { $0.wait < $1.wait }
      overloads[cluster].sample(totals[cluster], bottleneck: longest?.queue.kind.rawValue)
    }
  }

  /// Returns the cluster that executes the writes of `loads`. In a federation with one owner, that
  /// is the owner's.
  private static func owner(ofWritesIn cluster: ClusterID, by loads: [LoadIndex], _ plan: Plan)
    -> ClusterID
  {
    let isLocal = loads.allSatisfy { plan.loads[$0].apiServerZone != nil }
    return isLocal ? cluster : plan.federation?.owner ?? cluster
  }

  private mutating func record(_ queues: [QueueWait], in part: RunPart) {
    for (queue, wait) in queues {
      waits[queue, default: ByRunPart()][part].record(wait.nanoseconds)
    }
  }

  /// Returns those of `links` that can show a lack of capacity in `cluster`.
  ///
  /// Slow start delays a burst at any rate. A link also queues the entries that new leaders send
  /// again, and the traffic of members that are `absent` or catch up. It therefore counts only if
  /// the load alone could fill it.
  private func capacityQueues(
    among links: [QueueWait], of cluster: ClusterID, absent: [MemberIndex],
    _ engine: Engine
  ) -> [QueueWait] {
    guard !links.isEmpty, engine.groups[cluster].reachableLeader != nil else { return [] }
    let members = engine.groups[cluster].members
    let regions = members.map { engine.region(of: $0) }
    let served = zip(members, regions).filter { !absent.contains($0.0) }.map(\.1)
    let watchers = engine.plan.loads.reduce(0) { count, load in
      guard case .closed(let clients, _) = load.arrivals,
        load.mix.contains(where: { $0.operation == .watch })
      else { return count }
      return count + clients
    }
    return links.filter { queue, _ in
      // At most, a value crosses a link once for its request, and once for each member at the
      // link's end and each watcher.
      let crossings = 1 + regions.count { $0 == queue.to } + watchers
      let mostBytes = byteRates[cluster] * Double(crossings)
      let ends = [queue.from, queue.to].filter(regions.contains)
      let link = queue.from * engine.network.regionCount + queue.to
      // The load does not limit what a federation sends between its clusters.
      let leavesCluster =
        engine.plan.federation != nil && (ends.count == 1 || queue.from == queue.to)
      return !ends.isEmpty && ends.allSatisfy(served.contains)
        && (leavesCluster || mostBytes >= Self.capacity(ofLink: link, engine))
        && queue.kind != .slowStart
    }
  }

  /// Returns an upper estimate of the bytes that one request of `load` moves.
  private static func requestBytes(of load: LoadPlan) -> Double {
    // An API server's objects have about 2 kB.
    let size = Double(
      Engine.etcdRequestBytes + (load.apiServerZone == nil ? Int(load.valueSize) : 2_000))
    let manyKeys: [LoadPlan.Operation] = [.linearizableRange, .serializableRange, .txn]
    return load.mix.contains { manyKeys.contains($0.operation) }
      ? size * Double(load.keyCount) : size
  }

  /// Returns the bytes per second that one connection can carry on the link with this index.
  private static func capacity(ofLink index: Int, _ engine: Engine) -> Double {
    let (link, oneWay) = (engine.plan.links[index], engine.network.links[index].oneWay)
    let byWindow = link.window.map {
      Double($0) * 1e9 / Double(max(1, 2 * oneWay.nanoseconds))
    }
    return min(link.bytesPerSecond.map { Double($0) } ?? .infinity, byWindow ?? .infinity)
  }

  /// Returns false if a fault or a step has stopped `member`, or has left it without a leader or
  /// behind the others.
  private static func isKeepingUp(_ member: MemberIndex, _ context: ClientContext) -> Bool {
    guard context.engine.disruptions.hasOccurred else { return true }
    return context.engine.isRunning(member) && context.engine.members[member].knownLeader != .none
      && context.engine.runtimes[member].catchUp == nil
  }

  /// Returns the queues of a millisecond or more at the running members of `cluster`.
  private static func memberQueueWaits(
    of cluster: ClusterID, _ context: ClientContext
  ) -> [QueueWait] {
    var queues: [QueueWait] = []
    let (now, applyCost) = (context.now, context.engine.plan.groups[cluster].machine.apply)
    for member in context.engine.groups[cluster].members where context.engine.members[member].isUp {
      let region = context.engine.region(of: member)
      func add(_ kind: QueueKind, _ wait: SimDuration) {
        if wait >= .milliseconds(1) {
          queues.append((QueueLocation(kind: kind, from: region, to: region), wait))
        }
      }
      add(.processor, context.engine.runtimes[member].processor.backlog(at: now))
      add(.largeValues, context.servers[member].copying.backlog(at: now))
      add(.diskThroughput, context.engine.members[member].disk.backlog(at: now))
      add(.slowDisk, context.engine.members[member].disk.extra)
      let unapplied =
        Int64(context.engine.members[member].committedIndex.rawValue)
        - Int64(context.engine.members[member].appliedIndex.rawValue)
      add(.apply, applyCost * unapplied)
    }
    return queues
  }

  /// Returns the queues of a millisecond or more on all links.
  private static func linkQueueWaits(_ engine: Engine) -> [QueueWait] {
    let (now, count) = (engine.now, engine.network.regionCount)
    guard now < engine.network.congestion.end else { return [] }
    var queues: [QueueWait] = []
    for link in 0..<count * count {
      for cause in Congestion.DelayCause.allCases {
        let wait = engine.network.congestion.backlog(by: cause, on: link, at: now)
        guard wait >= .milliseconds(1) else { continue }
        let location = QueueLocation(kind: cause.queue, from: link / count, to: link % count)
        queues.append((location, wait))
      }
    }
    return queues
  }

  /// Returns the links that a fault slows down by a millisecond or more.
  private static func addedDelays(_ engine: Engine) -> [QueueWait] {
    guard !engine.activeLinkFaults.isEmpty else { return [] }
    let count = engine.network.regionCount
    var delays: [QueueWait] = []
    for link in 0..<count * count where engine.addedDelay(onLink: link) >= .milliseconds(1) {
      let location = QueueLocation(kind: .linkDelay, from: link / count, to: link % count)
      delays.append((location, engine.addedDelay(onLink: link)))
    }
    return delays
  }

  func addMetrics(_ plan: Plan, to records: inout RunRecords) {
    for (queue, parts) in waits.ordered(by: { $0.key < $1.key }) {
      let labels = plan.labels(from: queue.from, to: queue.to, kind: queue.kind.rawValue)
      let metric: Metric = queue.kind == .linkDelay ? .addedDelay : .queueWait
      records.add(metric, labels, parts.whole)
      records.addParts(metric, labels, parts)
    }
    for (cluster, _) in clients {
      overloads[cluster].addMetrics(cluster: plan.groups[cluster].name, to: &records)
    }
  }
}
