import FedsimFederation
import FedsimPlans
import FedsimRaftCore
import FedsimRaftHost
import FedsimResults
import FedsimSimClients
import FedsimSimEngine
import FedsimSimKernel
import FedsimStatistics

// Divides each latency into its parts and its waits.
extension ClientMetrics {
  /// The latency parts of some operations, and how often each member led or completed the quorum.
  struct LatencyBreakdown: Sendable {
    var parts: PartHistogram = PartHistogram()
    var deciders: MemberTally = MemberTally()
    var leaders: MemberTally = MemberTally()
    /// The members that took the requests.
    var servers: MemberTally = MemberTally()

    fileprivate mutating func record(
      _ parts: PartTimes, _ labeled: TimeByCause<Relabeling>, total latency: SimDuration,
      server: MemberID, leader: MemberID, quorumCompletedBy decider: MemberID
    ) {
      self.parts.record(parts, labeled, latency: latency.nanoseconds)
      deciders.add(decider)
      leaders.add(leader)
      servers.add(server)
    }
  }

  /// An event that a watcher has received, or still lacks when the run ends.
  struct WatchEventRecord {
    let watcher: LoadIndex
    /// The member that serves the watch, and when it confirmed the watch's current connection.
    let member: MemberIndex
    let connectedAt: SimTime
    let parts: PartTimes
    let end: SimTime
  }

  /// Records the parts and the waits of an `operation` that has just succeeded.
  mutating func recordParts(
    of operation: Operation, _ update: GuardedUpdate?, in part: RunPart, breakdown: Int,
    _ context: ClientContext
  ) {
    let (server, now) = (context.engine.members[operation.member].id, context.now)
    var (leader, decider) = (operation.times.commit.leader, operation.times.commit.decider)
    if !operation.kind.changesObjects {
      let current = context.engine.groups[context.engine.cluster(of: operation.member)].leader
      leader = current.map { context.engine.members[$0].id } ?? .none
      decider = operation.times.read.decider
    }
    let start = update?.since ?? operation.intended
    var parts = LatencySplit.parts(of: operation, from: start, server: server, until: now)
    let path = RequestPath(
      from: loads[operation.load].region, through: operation.contactedMember, to: operation.member,
      leader: leader, decider: decider, context.engine)
    var labeled = TimeByCause<Relabeling>()
    if let labeler = LatencyLabeler(parts, since: start, path, context.engine) {
      labeled = waits(of: operation, labeler, context)
    }
    if let earlier = update?.latency, !earlier.isEmpty {
      for (part, time) in zip(LatencyPart.allCases, earlier) where time > 0 {
        parts[part.rawValue] += time
        let conflict = Relabeling(part: part, wait: RequestWait(.conflicts))
        labeled.add(SimDuration(nanoseconds: time), to: conflict)
      }
    }
    loads[operation.load].parts[part].breakdowns[breakdown].record(
      parts, labeled, total: now - operation.intended, server: server, leader: leader,
      quorumCompletedBy: decider)
  }

  /// Records the round trip of a serializable read that has left its region.
  @inline(__always) mutating func recordTripIfRemote(
    of operation: Operation, in part: RunPart, _ context: ClientContext
  ) {
    guard operation.kind.isSerializableRead else { return }
    let (home, served) = (loads[operation.load].region, context.engine.region(of: operation.member))
    guard home != served else { return }
    let count = context.engine.network.regionCount
    let trip = plan.links[home * count + served].oneWay + plan.links[served * count + home].oneWay
    loads[operation.load].parts[part].remoteReadTrips.record(trip.nanoseconds)
  }

  @inline(never) private func waits(
    of operation: Operation, _ labeler: LatencyLabeler, _ context: ClientContext
  ) -> TimeByCause<Relabeling> {
    var labeler = labeler
    let latency = context.now - operation.intended
    if operation.attempts > 1 {
      let (start, retried) = (operation.intended, operation.times.sent)
      for (stage, time) in failures.troubles(of: operation.formerMember, from: start, to: retried)
        .parts
      {
        labeler.assign(time, of: .clientWait, to: RequestWait(.stage(stage)))
      }
    }
    labeler.assignTroubles(failures, context.engine)
    if operation.kind == .linearizableRange {
      labeler.assign(operation.times.responseWork, of: .serving, to: RequestWait(.range))
    }
    if operation.attempts == 1 {
      labeler.assign(latency, of: .clientWait, to: RequestWait(.noConnection))
    }
    if operation.kind == .lease,
      let obstacle = delays.obstacle(toRenewalsOf: operation.load, since: operation.intended)
    {
      labeler.assign(latency, to: obstacle)
    }
    if operation.kind == .lease {
      let handshake = operation.times.forwardedToLeader - operation.times.read.roundStarted
      labeler.assign(handshake, of: .forwarding, to: RequestWait(.newConnection))
    }
    labeler.assignDelays(delays, context)
    return labeler.labeled
  }

  /// Records the parts and the waits of a watch `event`, for a change of a local `writer`.
  mutating func record(
    _ event: WatchEventRecord, of origin: ChangeLog.Origin,
    writer: (load: LoadIndex, member: MemberIndex), _ context: ClientContext
  ) {
    let (start, commit) = (origin.intended, origin.commit)
    var path = RequestPath(
      from: loads[writer.load].region, through: writer.member, to: writer.member,
      leader: commit.leader, decider: commit.decider, context.engine)
    (path.responder, path.recipient) = (event.member, loads[event.watcher].region)
    var labeler = LatencyLabeler(event.parts, since: start, path, context.engine)
    if labeler != nil {
      labeler?.assignTroubles(failures, context.engine)
      labeler?.assign(max(.zero, event.connectedAt - start), to: RequestWait(.noConnection))
      if context.engine.isCut(context.clients[event.watcher.client][event.member].path) {
        labeler?.assign(event.end - start, to: RequestWait(.stage(.clientCutOff)))
      }
      labeler?.assignDelays(delays, context)
    }
    loads[event.watcher].parts[part(at: start)].breakdowns[Attribution.Operation.watch.index]
      .record(
        event.parts, labeler?.labeled ?? TimeByCause(), total: event.end - start, server: .none,
        leader: commit.leader, quorumCompletedBy: commit.decider)
  }
}
