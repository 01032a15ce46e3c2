import FedsimFederation
import FedsimKeyValue
import FedsimPlans
import FedsimRaftCore
import FedsimRaftHost
import FedsimResults
import FedsimSimClients
import FedsimSimEngine
import FedsimSimKernel
import FedsimStatistics

/// Measures the leadership, disks and recoveries of each etcd cluster, and checks that no term has
/// two leaders (Raft paper §5.2).
struct ClusterMetrics: Sendable {
  private struct ClusterMeasurements: Sendable {
    var preVotes: Int64 = 0, candidacies: Int64 = 0, elections: Int64 = 0, leaderChanges: Int64 = 0
    var stepDowns: Int64 = 0
    /// The leader of each term. Never iterated.
    var leaders: [Term: MemberIndex] = [:]
    /// The current leader and the time of its election; nil while there is none.
    var current: (leader: MemberIndex, since: SimTime)?
    var lastLeader: MemberIndex?
    /// The measured time without a reachable leader, not counting the current period.
    var leaderless: SimDuration = .zero
    /// The start of the current period without a reachable leader; nil if there is a leader.
    var leaderlessSince: SimTime? = .zero
    /// Whether the current period counts. The wait for the very first leader counts only if it
    /// lasts into a measured period that waited for it, or until the end of the run.
    var countsLeaderless: Bool = false
    var election: ElectionTracker = ElectionTracker()
    var recovery: RecoveryMeter
    /// The durations of fsyncs and backend commits, by region. The fsyncs are those since the
    /// last call of `closePeriod`.
    var disks: [(syncs: Histogram, commits: Histogram)]
    /// The `totals` at that call.
    var closedTotals: [(metric: Metric, value: Int64)] = []

    func totals(at now: SimTime) -> [(metric: Metric, value: Int64)] {
      let ongoing = countsLeaderless ? now - (leaderlessSince ?? now) : .zero
      return [
        (.elections, max(0, elections - 1)), (.leaderChanges, leaderChanges),
        (.stepDowns, stepDowns), (.preVotes, preVotes), (.candidacies, candidacies),
        (.leaderless, (leaderless + ongoing).nanoseconds),
      ]
    }
  }

  private var clusters: IndexedTable<ClusterID, ClusterMeasurements>
  /// The time for which each member has led, not counting its current term of office.
  private var timeAsLeader: IndexedTable<MemberIndex, SimDuration>
  private var measuredFrom: SimTime

  init(_ engine: Engine) {
    let plan = engine.plan
    let disks = plan.regions.map { _ in (syncs: Histogram(), commits: Histogram()) }
    clusters = IndexedTable(
      plan.groups.indices.map { group in
        let isRebuilt = plan.steps.contains { $0.isRecovery && $0.group == group }
        return ClusterMeasurements(recovery: RecoveryMeter(isWatched: isRebuilt), disks: disks)
      })
    timeAsLeader = IndexedTable(repeating: .zero, count: engine.members.count)
    measuredFrom = engine.measuredFrom
  }

  /// The clusters that were without a leader, or had an election after their first.
  var withLeaderTrouble: [ClusterID] {
    clusters.indices.filter { clusters[$0].leaderless > .zero || clusters[$0].elections > 1 }
  }

  /// Returns what `cluster` is waiting for while it has a quorum but no leader.
  func electionStage(of cluster: ClusterID) -> DowntimeStage { clusters[cluster].election.stage }

  /// Returns whether the member to which the leader of `cluster` hands over is campaigning.
  func isTransferring(_ cluster: ClusterID) -> Bool { clusters[cluster].election.isTransferring }

  /// Returns the member of `group` that has led longest, or its first member.
  func longestServingLeader(of group: Group) -> MemberIndex {
    group.members.max { timeAsLeader[$0] < timeAsLeader[$1] } ?? group.firstMember
  }

  mutating func consume(
    _ observation: EngineObservation, _ engine: Engine, into records: inout RunRecords
  ) {
    let now = engine.now
    switch observation {
    case .walSync(let member, let duration) where now >= measuredFrom:
      let (cluster, region) = (engine.cluster(of: member), engine.region(of: member))
      clusters[cluster].disks[region].syncs.record(duration.nanoseconds)
    case .backendCommit(let member, let duration) where now >= measuredFrom:
      let (cluster, region) = (engine.cluster(of: member), engine.region(of: member))
      clusters[cluster].disks[region].commits.record(duration.nanoseconds)
    case .measuringBegan:
      measuredFrom = now
      for cluster in clusters.indices {
        clusters[cluster].leaderless = .zero
        if clusters[cluster].leaderlessSince != nil { clusters[cluster].leaderlessSince = now }
        if now > .zero { clusters[cluster].countsLeaderless = true }
      }
    case .roleChanged(let member, let change, let leader):
      clusters[engine.cluster(of: member)].election.update(change, of: member, leader, engine)
      if case .steppedDown = change, leader == member,
        clusters[engine.cluster(of: member)].election.stage == .spuriousElection
      {
        clusters[engine.cluster(of: member)].stepDowns += 1
      }
      countRoleChange(change, of: member, engine, into: &records)
    case .leaderChanged(let cluster, let leader): setLeader(leader, of: cluster, at: now)
    case .reachableLeaderChanged(let cluster, let leader):
      endLeaderlessPeriod(of: cluster, at: now)
      clusters[cluster].leaderlessSince = leader == nil ? now : nil
      clusters[cluster].countsLeaderless = true
      // A leader that regains its majority ends the campaigns against it.
      if leader != nil { clusters[cluster].election.stage = .detection }
    case .clusterRebuilt(let cluster, let kept):
      clusters[cluster].recovery.recordRebuild(keepingUpTo: kept)
    default: break
    }
  }

  mutating func recordAcknowledged(_ write: Operation, _ engine: Engine) {
    let cluster = engine.cluster(of: write.member)
    clusters[cluster].recovery.recordAcknowledgedWrite(
      index: write.times.commit.index, at: engine.now)
  }

  private mutating func countRoleChange(
    _ change: MemberOutput.RoleChange, of member: MemberIndex, _ engine: Engine,
    into records: inout RunRecords
  ) {
    let cluster = engine.cluster(of: member)
    switch change {
    case .preCandidate: clusters[cluster].preVotes += 1
    case .candidate: clusters[cluster].candidacies += 1
    case .steppedDown: break
    case .leader(let term):
      clusters[cluster].elections += 1
      guard let other = clusters[cluster].leaders.updateValue(member, forKey: term), other != member
      else { return }
      records.addViolation(
        of: "raft.election-safety", at: engine.now,
        "members \(other.number) and \(member.number) were both elected leader in term "
          + "\(term.rawValue)")
    }
  }

  private mutating func setLeader(_ leader: MemberIndex?, of cluster: ClusterID, at now: SimTime) {
    if let (old, since) = clusters[cluster].current { timeAsLeader[old] += now - since }
    clusters[cluster].current = leader.map { ($0, now) }
    guard let leader else { return }
    if clusters[cluster].lastLeader ?? leader != leader { clusters[cluster].leaderChanges += 1 }
    clusters[cluster].lastLeader = leader
  }

  private mutating func endLeaderlessPeriod(of cluster: ClusterID, at now: SimTime) {
    guard let since = clusters[cluster].leaderlessSince, clusters[cluster].countsLeaderless else {
      return
    }
    clusters[cluster].leaderless += now - since
  }

  /// Records the elections and fsyncs since the last call as those of `period`, if there is one.
  mutating func closePeriod(
    _ period: Int?, at now: SimTime, _ plan: Plan, into records: inout RunRecords
  ) {
    for id in clusters.indices {
      let totals = clusters[id].totals(at: now)
      for (total, earlier) in zip(totals, clusters[id].closedTotals) {
        guard let period, total.value > earlier.value else { continue }
        records[period: period].count(
          total.metric, plan.labels(cluster: id), total.value - earlier.value)
      }
      clusters[id].closedTotals = totals
      for (region, disk) in clusters[id].disks.enumerated() where disk.syncs.count > 0 {
        let labels = plan.labels(cluster: id, region: region)
        records.merge(.walFsync, labels, disk.syncs)
        if let period { records[period: period].merge(.walFsync, labels, disk.syncs) }
        clusters[id].disks[region].syncs = Histogram()
      }
    }
  }

  /// Closes the periods that last until `end`, and adds the metrics of all clusters.
  mutating func finish(
    at end: SimTime, _ engine: Engine, into records: inout RunRecords
  ) {
    let plan = engine.plan
    closePeriod(engine.disruptions.periods.latest, at: end, plan, into: &records)
    for id in clusters.indices {
      setLeader(nil, of: id, at: end)
      if !clusters[id].countsLeaderless {
        (clusters[id].leaderlessSince, clusters[id].countsLeaderless) = (measuredFrom, true)
      }
      endLeaderlessPeriod(of: id, at: end)
      if let since = clusters[id].leaderlessSince {
        records.markCutShort(.leaderless, plan.labels(cluster: id), age: end - since)
      }
      if let age = clusters[id].recovery.finish(at: end) {
        records.markCutShort(.downtime, plan.labels(cluster: id), age: age)
      }
      let (cluster, members) = (clusters[id], engine.groups[id].members)
      records.add(
        plan.labels(cluster: id),
        [
          .commits: engine.groups[id].commitCount, .elections: max(0, cluster.elections - 1),
          .leaderChanges: cluster.leaderChanges, .stepDowns: cluster.stepDowns,
          .leaderless: cluster.leaderless.nanoseconds,
          .preVotes: cluster.preVotes, .candidacies: cluster.candidacies,
          .term: members.map { Int64(clamping: engine.members[$0].node.term.rawValue) }.max(),
          .databaseSize: members.map { engine.members[$0].store.backendSize }.max(),
          .alarms: engine.groups[id].alarmCount,
        ])
      for member in members {
        let labels = plan.labels(cluster: id, region: engine.region(of: member))
        records.count(.led, labels, timeAsLeader[member].nanoseconds)
      }
      for (region, disk) in cluster.disks.enumerated() {
        records.add(.backendCommit, plan.labels(cluster: id, region: region), disk.commits)
      }
      guard cluster.recovery.happened else { continue }
      records.add(
        plan.labels(cluster: id),
        [
          .lostWrites: Int64(cluster.recovery.lostWrites),
          .lostSpan: cluster.recovery.lostSpan.nanoseconds,
          .downtime: cluster.recovery.downtime.nanoseconds,
        ])
    }
  }
}

/// Tracks why a cluster is electing a leader, and how far the election has come.
private struct ElectionTracker: Sendable {
  /// The stage that applies while the cluster has a quorum but no leader.
  var stage: DowntimeStage = .firstElection
  /// Whether a member without pre-vote has raised its term while a fault separated it from the
  /// leader. Its next message deposes the leader.
  var hasDisruptiveMember: Bool = false
  /// Whether the leader has asked another member to take over.
  var isTransferring: Bool = false

  /// Updates the stage after `member` changed its role while `leader` was the reachable leader.
  mutating func update(
    _ change: MemberOutput.RoleChange, of member: MemberIndex, _ leader: MemberIndex?,
    _ engine: Engine
  ) {
    switch (change, leader) {
    case (.leader, _): self = ElectionTracker(stage: .detection)
    case (.steppedDown, _):
      guard leader == member, !isTransferring else { return }
      stage = hasDisruptiveMember ? .forcedElection : .spuriousElection
    case (_, let leader?):
      if engine.members[leader].node.leadTransferee == engine.members[member].id {
        isTransferring = true
      } else if !engine.members[member].options.preVote,
        engine.disruptions.activeCount > 0 || !engine.reaches(member, from: leader)
      {
        hasDisruptiveMember = true
      }
    case (_, nil):
      guard stage == .detection || stage == .oldLog, engine.reachesQuorum(member) else { return }
      stage = engine.isElectable(member) ? .election : .oldLog
    }
  }
}
