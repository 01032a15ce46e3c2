import FedsimExperiments
import FedsimFederation
import FedsimPlans
import FedsimRaftCore
import FedsimRaftHost
import FedsimSimEngine
import FedsimSimKernel
import FedsimText

/// Finds the elections of a run, and chooses the one to trace.
final class ElectionSurvey {
  /// A period without a leader that serves, or one in which a member challenges the leader in vain.
  struct Election {
    let cluster: ClusterID
    /// The member that led before; nil at the start of the run.
    let formerLeader: MemberIndex?
    /// When the leader was lost, or the challenge began.
    let start: SimTime
    /// The end of the cluster's previous election.
    let notBefore: SimTime
    /// When a leader was elected; nil if none was, and for a challenge.
    var end: SimTime?
    var isChallenge: Bool = false
    var hasCampaign: Bool = false
  }

  struct Choice {
    let election: Election
    /// The time from which to trace, and what faults or steps did then, as a clause, if any did.
    let start: SimTime
    let cause: String?
    /// The times at which other leaders that match the query are lost.
    let others: [SimTime]
  }

  private struct ClusterState {
    var elections: [Election]
    var leader: MemberIndex?
    /// The index that the latest winner of an election must commit to have served.
    var firstIndex: LogIndex = 0
  }

  /// The most elections that are kept of one cluster.
  private static let capacity: Int = 1_000

  private let plan: Plan
  private let query: TraceQuery
  private var clusters: [ClusterState]
  /// The region of each member that has led.
  private var regions: [MemberIndex: Int] = [:]

  init(_ plan: Plan, _ query: TraceQuery) {
    (self.plan, self.query) = (plan, query)
    clusters = plan.groups.indices.map {
      let first = Election(
        cluster: ClusterID($0), formerLeader: nil, start: .zero, notBefore: .zero)
      return ClusterState(elections: [first])
    }
  }

  /// Returns the time within which a campaign and the loss of a leader belong together.
  private func reach(in cluster: ClusterID) -> SimDuration {
    plan.groups[cluster].electionTimeout * 3
  }

  func consume(_ event: RunEvent, _ run: TracedRun) {
    switch event {
    case .roleChanged(let member, .preCandidate), .roleChanged(let member, .candidate):
      recordCampaign(in: run.engine.cluster(of: member), at: run.engine.now)
    case .leaderChanged(let cluster, let leader):
      if let former = clusters[cluster.number].leader {
        regions[former] = run.engine.region(of: former)
        recordLoss(of: former, in: cluster, run)
      }
      clusters[cluster.number].leader = leader
      if let leader { recordLeader(leader, of: cluster, run) }
    default: break
    }
  }

  private func recordCampaign(in cluster: ClusterID, at now: SimTime) {
    let state = clusters[cluster.number]
    guard let last = state.elections.last else { return }
    guard let leader = state.leader else {
      clusters[cluster.number].elections[state.elections.count - 1].hasCampaign = true
      return
    }
    let previous = last.end ?? last.start
    guard now > previous + reach(in: cluster) || last.formerLeader == nil && now > previous
    else { return }
    append(
      Election(
        cluster: cluster, formerLeader: leader, start: now, notBefore: previous, isChallenge: true))
  }

  private func recordLoss(of leader: MemberIndex, in cluster: ClusterID, _ run: TracedRun) {
    let (number, now) = (cluster.number, run.engine.now)
    let hasServed = run.engine.groups[cluster].highestApplied >= clusters[number].firstIndex
    while let last = clusters[number].elections.last, last.isChallenge,
      !hasServed || now < last.start + reach(in: cluster)
    {
      clusters[number].elections.removeLast()
    }
    guard hasServed else {
      clusters[number].elections[clusters[number].elections.count - 1].end = nil
      return
    }
    let previous = clusters[number].elections.last { !$0.isChallenge }?.end ?? .zero
    append(Election(cluster: cluster, formerLeader: leader, start: now, notBefore: previous))
  }

  private func recordLeader(_ leader: MemberIndex, of cluster: ClusterID, _ run: TracedRun) {
    let number = cluster.number
    guard var election = clusters[number].elections.popLast() else { return }
    // A leader that is back before anybody campaigns was not replaced.
    guard election.hasCampaign || election.formerLeader != leader else { return }
    (election.end, election.hasCampaign) = (run.engine.now, true)
    clusters[number].elections.append(election)
    clusters[number].firstIndex = run.engine.members[leader].node.lastIndex
  }

  /// Appends `election`. Beyond the capacity, it replaces one that is unlikely to be chosen.
  private func append(_ election: Election) {
    let number = election.cluster.number
    if clusters[number].elections.count >= Self.capacity {
      let isPast = clusters[number].elections[1].start < query.time ?? .zero
      clusters[number].elections.remove(at: isPast ? 0 : Self.capacity - 2)
    }
    clusters[number].elections.append(election)
  }

  /// Returns whether `election` is more than the usual one at the start of a run.
  private func isNotable(_ election: Election) -> Bool {
    election.formerLeader != nil
      || election.end ?? .zero + plan.duration > .zero + reach(in: election.cluster)
  }

  var hasElection: Bool { clusters.contains { $0.elections.contains(where: isNotable) } }

  /// Returns the election to trace: the one at the query's time or else the next, or without a time
  /// the first in which a fault or step costs a cluster its leader. Returns nil if none matches.
  func choice(_ disruptions: DisruptionLog) -> Choice? {
    let all = clusters.flatMap(\.elections).filter { election in
      election.cluster.number == query.group ?? election.cluster.number
        && (query.region == nil || election.formerLeader.flatMap { regions[$0] } == query.region)
    }.sorted { ($0.start, $0.cluster) < ($1.start, $1.cluster) }
    let causes = all.map { cause(of: $0, disruptions) }
    let notable = all.indices.filter { isNotable(all[$0]) }
    let losses = notable.filter { !all[$0].isChallenge }
    var chosen = losses.first { causes[$0] != nil } ?? losses.first ?? notable.first
    if let time = query.time {
      let current = all.indices.filter { index in
        let challengeEnd = causes[index].map { $0.end ?? .distantFuture } ?? all[index].start
        return (all[index].isChallenge ? challengeEnd : all[index].end ?? .distantFuture) >= time
      }
      chosen = current.first { !all[$0].isChallenge && all[$0].start <= time } ?? current.first
    }
    guard let chosen else { return nil }
    let election = all[chosen]
    let earliest = max(
      election.notBefore + SimDuration(nanoseconds: 1), election.start - reach(in: election.cluster)
    )
    return Choice(
      election: election, start: causes[chosen]?.start ?? min(earliest, election.start),
      cause: causes[chosen]?.clause, others: losses.filter { $0 != chosen }.map { all[$0].start })
  }

  /// Returns the latest faults or steps that began shortly before `election`, or else one that
  /// ended then; nil if none did. `end` is when they end.
  private func cause(of election: Election, _ log: DisruptionLog)
    -> (clause: String, start: SimTime, end: SimTime?)?
  {
    let (all, reach) = (log.affecting(election.cluster), reach(in: election.cluster))
    let recent = max(election.notBefore, election.start - reach * 4)...election.start
    let begun = all.filter {
      recent.contains($0.start) && election.start <= ($0.end ?? election.start) + reach
    }
    if let last = begun.last {
      let clauses = begun.filter { $0.start == last.start }.map(\.clause).distinct
      let clause = clauses.count > 2 ? "\(clauses.count) faults begin" : clauses.listed
      return (clause, last.start, last.end)
    }
    guard let ended = all.last(where: { $0.end.map(recent.contains) == true }), let end = ended.end
    else { return nil }
    return (ended.ending, end, election.start)
  }
}
