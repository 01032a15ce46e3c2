import FedsimControlPlane
import FedsimFederation
import FedsimKeyValue
import FedsimPlans
import FedsimRaftHost
import FedsimSimClients
import FedsimSimEngine
import FedsimSimFederation
import FedsimSimKernel

/// What a cluster needs in order to skip the Lease renewals of its quiet nodes.
struct RenewalSkipping: Sendable {
  /// The value that a renewal writes.
  static let lease: Value = Value(
    identity: 1, sizeInBytes: UInt32(APIObject.lease(holder: nil).size(nodeSize: 0)))

  /// The most that a resource may have been busy in the last second. Skipped renewals hide up to
  /// another tenth of it, which then causes no queue that matters.
  private static let mostBusy: SimDuration = .milliseconds(500)

  /// The most renewals that may be skipped in one second. Their number varies around its mean.
  let limit: Int
  /// etcd's leader, followed by the members that keep up with it; empty unless etcd is steady.
  var members: [MemberIndex] = []
  /// For each API server, the members that take its writes in turn; empty if one is not steady.
  var endpoints: [[MemberIndex]] = []
  /// The number of renewals that have been skipped, and of those that etcd has yet to store.
  var total: Int = 0
  var unstored: Int = 0
  /// `Engine.busyTimes` of a second ago.
  private var busyTimes: [SimDuration]

  /// Returns nil if `cluster` must simulate all renewals, or if they are a significant load.
  init?(_ cluster: KubernetesPlan, nodeCount: Int, _ engine: Engine) {
    guard engine.plan.maySkipRenewals(of: cluster) else { return nil }
    let rate = engine.skippableRate(of: Self.lease, in: ClusterID(cluster.group))
    let seconds = Int(KubernetesSettings.nodeLeaseInterval.nanoseconds / 1_000_000_000)
    guard nodeCount <= rate * seconds else { return nil }
    limit = 2 * rate
    busyTimes = engine.busyTimes(in: ClusterID(cluster.group))
  }

  /// Returns whether the load of the last second has left room for the renewals everywhere. It must
  /// be called once a second.
  mutating func hasRoom(in cluster: ClusterID, _ engine: Engine) -> Bool {
    let earlier = busyTimes
    busyTimes = engine.busyTimes(in: cluster)
    return zip(busyTimes, earlier).allSatisfy { $0 - $1 <= Self.mostBusy }
  }
}

extension HostedCluster {
  /// Charges the last second's skipped renewals, and chooses the quiet nodes of the next second.
  mutating func updateQuietNodes(_ context: inout ClientContext) {
    guard let hasRoom = skipping?.hasRoom(in: group, context.engine) else { return }
    guard hasRoom, blocker(context.engine) == nil,
      let members = context.engine.steadyMembers(of: group)
    else { return resumeRenewals(&context) }
    chargeSkippedRenewals(&context)
    let endpoints = loads.indices.map { steadyEndpoints(of: $0, among: members, context) }
    let (isClear, serverCount) = (paths.map(context.engine.isClear), loads.count)
    let rate = model.updateQuietNodes(limit: skipping?.limit ?? 0) { location, server in
      let path = 2 * (location * serverCount + server)
      return !endpoints[server].isEmpty && isClear[path] && isClear[path + 1]
    }
    skipping?.endpoints = endpoints
    setSkippedRate(rate, at: members, &context)
    if skipping?.unstored != 0 { schedule(.storeRenewals, at: context.now, &context) }
  }

  /// Simulates all renewals from now on, until the cluster has proven steady again.
  mutating func resumeRenewals(_ context: inout ClientContext) {
    guard skipping != nil else { return }
    chargeSkippedRenewals(&context)
    model.resumeAllRenewals(at: context.now)
    setSkippedRate(0, at: [], &context)
  }

  /// Adds the versions of the skipped renewals to etcd's database.
  mutating func storeSkippedRenewals(_ context: inout ClientContext) {
    guard let leader = skipping?.members.first, let count = skipping?.unstored else { return }
    let key = KeyID(UInt32(firstKey + KubernetesCluster.skippedRenewalsID))
    context.engine.storeSkipped(.put(key, RenewalSkipping.lease), count: count, at: leader)
    skipping?.unstored = 0
  }

  /// Counts the requests, responses, Raft messages and watch events of the renewals that have been
  /// skipped since the last call.
  mutating func chargeSkippedRenewals(_ context: inout ClientContext) {
    guard var state = skipping, !state.members.isEmpty else { return }
    let (request, size) = (Engine.requestBytes, Int(RenewalSkipping.lease.sizeInBytes))
    func charge(_ count: Int, _ bytes: Int, _ path: PathID) {
      context.engine.countSkipped(count, of: bytes, on: path, as: .client)
    }
    var (byServer, byMember) = (loads.map { _ in 0 }, state.members.map { _ in 0 })
    for (route, count) in model.takeSkippedRenewals(at: context.now).enumerated() where count > 0 {
      charge(count, request, paths[2 * route])
      charge(count, request + size, paths[2 * route + 1])
      byServer[route % loads.count] += count
    }
    let total = byServer.reduce(0, +)
    for (server, load) in loads.enumerated() where !state.endpoints[server].isEmpty {
      let endpoints = state.endpoints[server]
      for (index, member) in state.members.enumerated() {
        guard let turn = endpoints.firstIndex(of: member) else { continue }
        let count = (byServer[server] + (state.total + turn) % endpoints.count) / endpoints.count
        let path = context.clients[load.client][member].path
        charge(count, Engine.etcdRequestBytes + size, path.out)
        charge(count, Engine.etcdRequestBytes, path.back)
        byMember[index] += count
      }
      // The renewals take their turns, so that periodic calls do not keep meeting the same member.
      for _ in 0..<byServer[server] % endpoints.count {
        _ = context.nextReadyEndpoint(of: load.client)
      }
      let watch = context.clients[load.client][watches[server].member].path.back
      charge(total, Engine.frameBytes + size, watch)
      context.emit(.writesSkipped(load, count: byServer[server]))
    }
    context.engine.countRaftTraffic(of: RenewalSkipping.lease, counts: byMember, at: state.members)
    (state.total, state.unstored) = (state.total + total, state.unstored + total)
    skipping = state
  }

  /// Returns the members to which `server` sends its writes; none unless all are `steady`.
  private func steadyEndpoints(
    of server: Int, among steady: [MemberIndex], _ context: ClientContext
  ) -> [MemberIndex] {
    let load = loads[server]
    let used = context.clients[load.client].endpoints.knownMembers.filter {
      context.clients[load.client][$0].isReady
    }
    let areSteady = (used + [watches[server].member]).allSatisfy { member in
      let path = context.clients[load.client][member].path
      return steady.contains(member) && context.engine.isClear(path.out)
        && context.engine.isClear(path.back)
    }
    return areSteady ? used : []
  }

  /// Lets `perSecond` skipped renewals occupy the disks of `steady`, and none those of the others.
  /// The leader comes first. Its followers get the renewals of each of its fsyncs in one flush.
  private mutating func setSkippedRate(
    _ perSecond: Int, at steady: [MemberIndex], _ context: inout ClientContext
  ) {
    let now = context.now
    skipping?.members = steady
    let fsync = steady.first.map { context.engine.members[$0].disk.skipped.meanDuration } ?? .zero
    // The mean batch has the writes that arrive during an fsync, or one write if none does, whose
    // chance is exp(-writes). A series keeps libm out of the run.
    let writes = Double(perSecond) * Double(fsync.nanoseconds) / 1e9
    let batch = writes + 1 / (1 + writes * (1 + writes / 2 * (1 + writes / 3)))
    let flushes = Int((Double(perSecond) / batch).rounded())
    for member in context.engine.groups[group].members {
      let rate = member == steady.first ? perSecond : flushes
      context.engine.withMember(member) {
        $0.disk.skipped.setRate(steady.contains(member) ? rate : 0, at: now)
      }
    }
  }
}
