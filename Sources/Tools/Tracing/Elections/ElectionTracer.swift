import FedsimDocuments
import FedsimExperiments
import FedsimPlans
import FedsimRaftCore
import FedsimRaftHost
import FedsimResults
import FedsimSimEngine
import FedsimSimKernel

/// Turns the events of one cluster into steps, until a new leader has committed its first entry or
/// the challengers of the old one follow it again.
final class ElectionTracer {
  /// The most steps that are kept, and the campaigns of one member that can still get responses.
  private static let stepCapacity: Int = 4_000
  private static let campaignCapacity: Int = 64

  let choice: ElectionSurvey.Choice
  let log: StepLog
  /// The recent campaigns of all members, oldest first, and the failures of the older ones.
  private(set) var campaigns: [Candidacy] = []
  private(set) var earlierFailures: [Candidacy.Failure: Int] = [:]
  /// The requests that voters have recently received.
  var requests: [(step: TracedStep, message: Message, campaign: Candidacy?)] = []
  /// The campaign that gave the cluster a leader, and the step in which that began to serve.
  private(set) var outcome: (campaign: Candidacy, step: TracedStep)?
  private(set) var leaderless: Periods = Periods()
  /// The periods in which no running member can reach a majority of the voters.
  private(set) var withoutQuorum: Periods = Periods()
  /// The start of the first campaign that could reach a majority since there was one again.
  private(set) var firstViableStart: Int64?
  /// The start of the first campaign that only repeats what the diagram has already shown.
  private(set) var repetitionStart: Int64?
  /// Whether the former leader was waiting for its disk when the first follower timed out.
  private(set) var isLeaderStalled: Bool = false
  private(set) var hasDroppedSteps: Bool = false
  private(set) var isFinished: Bool = false
  private var departure: SimTime = .zero

  init(_ choice: ElectionSurvey.Choice, _ log: StepLog) {
    (self.choice, self.log) = (choice, log)
    leaderless.set(log.run.engine.groups[log.cluster].reachableLeader == nil, at: log.start)
    recordConnectivity(at: log.start)
  }

  /// Records `event`, and returns whether the election goes on.
  func consume(_ event: RunEvent) -> Bool {
    guard !isFinished else { return false }
    defer { log.record(event) }
    switch event {
    case .leaderChanged(log.cluster, let leader): leaderless.set(leader == nil, at: log.now)
    case .timeline(let event) where event.kind != .preVote: recordConnectivity(at: log.now)
    case .raft(_, .delivered(_, let sent)): departure = sent
    case .raft(let member, .crashed): currentCampaign(of: member)?.isOver = true
    case .raft(let member, .stepped(let note)):
      if let before = log.states[member] { consume(note, at: member, before: before) }
    case .raft(let member, let activity):
      if let undelivered = UndeliveredMessage(activity, at: log.now) {
        record(undelivered, to: member)
      }
    default: break
    }
    return !isFinished
  }

  private func recordConnectivity(at time: Int64) {
    let hasQuorum = log.members.contains { log.run.engine.reachesQuorum($0) }
    withoutQuorum.set(!hasQuorum, at: time)
    if !hasQuorum { firstViableStart = nil }
  }

  /// Returns the campaign that `member` was in at `time`, or else its latest.
  func campaign(of member: MemberIndex, at time: Int64 = .max) -> Candidacy? {
    campaigns.last { $0.member == member && $0.start <= time }
  }

  func currentCampaign(of member: MemberIndex) -> Candidacy? {
    campaign(of: member).flatMap { $0.isOver ? nil : $0 }
  }

  private func consume(_ note: CoreNote, at member: MemberIndex, before: CoreState) {
    let (after, lane) = (note.state, Diagram.Shape.event(member.number))
    let isCampaigning = after.role == .preCandidate || after.role == .candidate
    switch note.step {
    case .start: return
    case .tick where isCampaigning && after.electionElapsed == 0:
      if let expired = currentCampaign(of: member) { recordTimeout(of: expired) }
      beginCampaign(of: member, with: log.add(.timeout, timeoutLabel(before), lane))
    case .request(let message) where message.type == .hup && isCampaigning:
      beginCampaign(of: member, with: log.add(.campaign, "campaigns at once", lane))
    case .receive(let message) where message.type == .timeoutNow && after.role == .candidate:
      let step = log.add(.timeoutNow, "take over", message, sent: departure, after: nil)
      beginCampaign(of: member, with: step)
    case .receive(let message):
      recordMessage(message, sent: departure, before: before, after: after)
    default: break
    }
    if before.role == .leader, after.role != .leader {
      let reason = after.term > before.term ? "sees term \(after.term)" : "no quorum responds"
      let step = log.add(.stepDown, "steps down: \(reason)", lane)
      (step.step.importance, step.step.isHarm) = (.landmark, true)
    }
    if let campaign = currentCampaign(of: member) { advance(campaign, to: after) }
    guard choice.election.isChallenge, before.lead == .none, after.lead != .none,
      after.role == .follower, campaign(of: member) != nil
    else { return }
    log.add(.follow, "follows \(log.name(of: log.member(after.lead))) again", lane)
      .step.importance = .landmark
    isFinished = leaderless.all.isEmpty && campaigns.allSatisfy(\.isOver)
  }

  private func timeoutLabel(_ before: CoreState) -> String {
    let time = PlainNumber.duration(log.group.heartbeat.nanoseconds * Int64(before.electionTimeout))
    guard before.role == .follower else { return "timeout: no majority in \(time)" }
    return before.lead == .none ? "timeout: still no leader" : "timeout: no heartbeat for \(time)"
  }

  /// Gives a reason to a campaign that has timed out, unless a voter has refused or ignored it.
  private func recordTimeout(of campaign: Candidacy) {
    guard campaign.failures.isEmpty else { return }
    // Only real votes are written to the disk.
    let voting = (campaign.votingStart?.end ?? log.now)..<log.now
    let voters = log.voters(knownTo: campaign.member)
    let ready = voters.filter {
      log.run.engine.isRunning($0) && log.timeInFsync($0, in: voting) * 2 <= voting.count
    }
    let isStalled = !ready.contains(campaign.member) || ready.count <= voters.count / 2
    campaign.failures.append(!voting.isEmpty && isStalled ? .slowDisk : .unanswered)
  }

  func beginCampaign(of member: MemberIndex, with opening: TracedStep) {
    currentCampaign(of: member)?.isOver = true
    let campaign = Candidacy(of: member, opening: opening)
    let isViable = log.run.engine.reachesQuorum(member)
    if isViable {
      firstViableStart = firstViableStart ?? log.now
    } else {
      campaign.failures = [.noMajority]
    }
    if repetitionStart == nil, campaigns.count(where: { $0.member == member }) >= (isViable ? 2 : 1)
    {
      repetitionStart = log.now
    }
    if campaigns.isEmpty, let leader = choice.election.formerLeader, leader != member {
      let length = log.group.electionTimeout.nanoseconds / 2
      isLeaderStalled = log.timeInFsync(leader, in: log.now - length..<log.now) == length
    }
    campaigns.append(campaign)
    forgetOldSteps()
  }

  /// Bounds the memory of an election that goes on for long.
  private func forgetOldSteps() {
    if campaigns.count > Self.campaignCapacity * log.members.count,
      let index = campaigns.firstIndex(where: \.isOver),
      let failure = campaigns.remove(at: index).failure
    {
      earlierFailures[failure, default: 0] += 1
    }
    requests = requests.suffix(Self.campaignCapacity * log.members.count)
    log.forgetWaits(before: campaigns[0].start)
    guard log.steps.count > Self.stepCapacity else { return }
    log.steps.removeSubrange(Self.stepCapacity / 4..<Self.stepCapacity / 2)
    hasDroppedSteps = true
  }

  /// Records what the new `state` of its member means for `campaign`.
  private func advance(_ campaign: Candidacy, to state: CoreState) {
    let (member, lane) = (campaign.member, Diagram.Shape.event(campaign.member.number))
    switch state.role {
    case .follower: campaign.isOver = true
    case .preCandidate: break
    case .candidate where campaign.votingStart == nil:
      (campaign.votingStart, campaign.grants) = (campaign.latest, [])
    case .candidate: break
    case .leader:
      if campaign.victory == nil {
        let votes = "\(campaign.grants.count + 1) of \(log.voters(knownTo: member).count)"
        let label = "leader of term \(state.term), \(votes) votes"
        campaign.latest = log.add(.elected, label, lane, after: campaign.latest)
        campaign.victory = (campaign.latest, state.lastIndex)
      }
      guard let victory = campaign.victory, state.commit >= victory.firstIndex, !campaign.hasServed
      else { return }
      campaign.hasServed = true
      let step = log.add(.serve, "commits, and serves", lane, after: campaign.latest)
      guard log.now >= choice.election.start.nanoseconds else { return }
      (outcome, isFinished) = ((campaign, step), true)
    }
  }
}
