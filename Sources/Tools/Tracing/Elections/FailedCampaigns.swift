import FedsimDocuments
import FedsimExperiments
import FedsimFederation
import FedsimPlans
import FedsimRaftCore
import FedsimRaftHost
import FedsimSimEngine
import FedsimSimKernel
import FedsimText

/// Says why each campaign for the leadership fails, at the moment at which it ends. Following
/// a cluster's Raft nodes is slow, so it does that only while one of them campaigns.
final class FailedCampaigns {
  /// A failure, which one member may repeat without any change.
  private struct Entry {
    let member: MemberIndex
    let time: SimTime
    let term: Term
    let clause: String
    var count: Int = 1
  }

  private static let keptEntries: Int = 200

  private let run: TracedRun
  private let noDisruptions: DisruptionLog
  /// The tracer of each cluster in which a member campaigns.
  private var tracers: [ClusterID: ElectionTracer] = [:]
  private var entries: [Entry] = []
  /// The members that have known no leader since their latest entry.
  private var repeaters: Set<MemberIndex> = []
  /// A number that grows with every new remark.
  private(set) var revision: Int = 0

  init(_ run: TracedRun) { (self.run, noDisruptions) = (run, DisruptionLog(run.engine.plan)) }

  var remarks: [RunCommentary.Remark] {
    entries.map { entry in
      let repeats = entry.count > 1 ? " (\(entry.count.grouped) times)" : ""
      return RunCommentary.Remark(entry.clause + repeats, at: entry.time, .other)
    }
  }

  func consume(_ event: RunEvent) {
    switch event {
    case .roleChanged(let member, .preCandidate), .roleChanged(let member, .candidate):
      startTracing(campaignOf: member)
    case .raft(let member, let activity):
      guard let tracer = tracers[run.engine.cluster(of: member)] else { return }
      let (campaign, before) = (tracer.currentCampaign(of: member), tracer.log.states[member])
      _ = tracer.consume(event)
      guard case .stepped(let note) = activity else { return }
      if let campaign, let before, campaign.isOver, !campaign.hasServed,
        let clause = clause(about: campaign, from: before, endedBy: note, in: tracer.log)
      {
        record(Entry(member: member, time: run.engine.now, term: before.term, clause: clause))
      }
      if note.state.lead != .none { repeaters.remove(member) }
      if tracer.campaigns.allSatisfy({ $0.isOver || $0.hasServed }) {
        tracers[tracer.log.cluster] = nil
        run.unfollow(tracer.log.cluster)
      }
    default: break
    }
  }

  private func startTracing(campaignOf member: MemberIndex) {
    let (cluster, now) = (run.engine.cluster(of: member), run.engine.now)
    // A member that is the only voter has already won.
    guard tracers[cluster] == nil, !run.engine.members[member].node.isLeader else { return }
    // The tracer goes on after a victory, because other members may still campaign.
    let endless = ElectionSurvey.Election(
      cluster: cluster, formerLeader: nil, start: .distantFuture, notBefore: now)
    let log = StepLog(run, of: cluster, from: now, noDisruptions)
    let tracer = ElectionTracer(
      ElectionSurvey.Choice(election: endless, start: now, cause: nil, others: []), log)
    tracer.beginCampaign(of: member, with: log.add(.campaign, "campaigns", .event(member.number)))
    tracers[cluster] = tracer
    run.follow(cluster)
  }

  private func record(_ entry: Entry) {
    let isRepeater = !repeaters.insert(entry.member).inserted
    if isRepeater, let index = entries.lastIndex(where: { $0.member == entry.member }),
      (entries[index].term, entries[index].clause) == (entry.term, entry.clause)
    {
      entries[index].count += 1
      return
    }
    if entries.count == Self.keptEntries { entries.removeFirst() }
    entries.append(entry)
    revision += 1
  }

  /// Returns the clause about a `campaign` whose member was in the state `before` until `ending`.
  /// Returns nil for a pre-vote that only gives way to another member's campaign or leadership.
  private func clause(
    about campaign: Candidacy, from before: CoreState, endedBy ending: CoreNote, in log: StepLog
  ) -> String? {
    let name = log.name(of: campaign.member)
    guard campaign.victory == nil else {
      return "\(name) has won term \(before.term), but is deposed before it commits anything"
    }
    let isPreVote = before.role == .preCandidate
    let opening = "\(name) loses \(isPreVote ? "a pre-vote" : "term \(before.term)"), because "
    if !isPreVote, let winner = winner(ofTerm: before.term, in: log) {
      return opening + "\(log.name(of: winner)) has won it"
    }
    if case .tick = ending.step {
      return opening + reason(forTimeoutOf: campaign, from: before, in: log)
    }
    // The member may have reached a majority since its campaign began.
    let obstacle = campaign.failures.filter { $0 != .noMajority }.min() ?? .overtaken
    return isPreVote && obstacle == .overtaken ? nil : opening + obstacle.reason
  }

  private func winner(ofTerm term: Term, in log: StepLog) -> MemberIndex? {
    log.members.first { log.states[$0]?.role == .leader && log.states[$0]?.term == term }
  }

  private func reason(forTimeoutOf campaign: Candidacy, from before: CoreState, in log: StepLog)
    -> String
  {
    let failure = campaign.failures.min() ?? .unanswered
    guard let roundTrip = log.roundTripToQuorum(from: campaign.member), failure != .noMajority
    else { return "it cannot reach a majority" }
    let timeout = log.group.heartbeat.nanoseconds * Int64(before.electionTimeout)
    if roundTrip > timeout {
      let (waited, needed) = (PlainNumber.duration(timeout), PlainNumber.duration(roundTrip))
      return "it waits \(waited) but votes take \(needed)"
    }
    let loss = highestLoss(from: campaign.member, in: log)
    guard failure == .unanswered, loss > 0 else { return failure.reason }
    return "\(failure.reason), over links that lose \(PlainNumber.share(loss)) of the packets"
  }

  /// Returns the highest packet loss between the regions of `member` and a voter, in parts per
  /// million.
  private func highestLoss(from member: MemberIndex, in log: StepLog) -> Int64 {
    let (network, own) = (run.engine.network, run.engine.region(of: member))
    let others = log.voters(knownTo: member).filter { $0 != member }.map(run.engine.region(of:))
    let links = others.flatMap { [own * network.regionCount + $0, $0 * network.regionCount + own] }
    return links.map { network.links[$0].lossPartsPerMillion }.max() ?? 0
  }
}
