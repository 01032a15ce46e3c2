import FedsimDocuments
import FedsimExperiments
import FedsimPlans
import FedsimRaftCore
import FedsimRaftHost
import FedsimSimEngine
import FedsimSimKernel

// The messages of an election: requests for votes, their responses, and the winner's first append.
extension ElectionTracer {
  /// Records a message that left at `sent`, and changed its receiver from `before` to `after`.
  func recordMessage(_ message: Message, sent: SimTime, before: CoreState, after: CoreState) {
    switch message.type {
    case .preVote, .vote: recordRequest(message, sent: sent, before: before, after: after)
    case .preVoteResponse, .voteResponse: recordResponse(message, sent: sent, before: before)
    case .append, .appendResponse: recordReplication(message, sent: sent)
    default: break
    }
  }

  /// Returns the kind and the label of the step of a request for a vote, or of its response.
  private func words(for message: Message) -> (kind: StepKind, label: String)? {
    switch message.type {
    case .preVote: (.preVote, "pre-vote")
    case .vote: (.vote, "vote, term \(message.term)")
    case .preVoteResponse, .voteResponse:
      message.reject ? (.refusal, "refused") : (.grant, "granted")
    default: nil
    }
  }

  func record(_ undelivered: UndeliveredMessage, to member: MemberIndex) {
    let (message, sent) = (undelivered.message, undelivered.sent)
    let from = log.member(message.from)
    if message.type == .append, let winner = currentCampaign(of: from), winner.victory != nil,
      !winner.lostAppends.contains(member), log.run.engine.reaches(member, from: from)
    {
      winner.lostAppends.append(member)
      log.add(.append, "append", undelivered, from: from)
    }
    guard let (kind, label) = words(for: message) else { return }
    let step = log.add(kind, label, undelivered, from: from)
    if message.reject { step.step.importance = .minor }
    let candidate = message.type.isResponse ? member : from
    guard let campaign = campaign(of: candidate, at: sent) else { return }
    if log.run.engine.reaches(member, from: from) {
      campaign.failures.append(log.plan.losesPackets ? .lostMessages : .reconnecting)
    } else if !campaign.failures.contains(.noMajority), !log.run.engine.isRunning(member) {
      // The dotted lane already shows that this member cannot vote.
      step.step.importance = .minor
    }
  }

  private func recordRequest(
    _ message: Message, sent: SimTime, before: CoreState, after: CoreState
  ) {
    guard let (kind, label) = words(for: message) else { return }
    let campaign = campaign(of: log.member(message.from), at: sent.nanoseconds)
    let cause = message.type == .vote ? campaign?.votingStart : campaign?.opening
    let step = log.add(kind, label, message, sent: sent, after: cause)
    // A request that TCP has held beyond its campaign does not explain why that failed.
    if step.wasHeld, campaign?.isOver == true { return requests.append((step, message, nil)) }
    requests.append((step, message, campaign))
    guard let (failure, reason) = objection(to: message, before: before, after: after) else {
      return
    }
    campaign?.failures.append(failure)
    log.add(.objection, reason, .event(log.member(message.to).number))
  }

  /// Returns why the receiver of `request` does not grant it (etcd raft.go, Step); nil if it does.
  private func objection(to request: Message, before: CoreState, after: CoreState)
    -> (Candidacy.Failure, String)?
  {
    let node = log.run.engine.members[log.member(request.to)].node
    func name(_ id: MemberID) -> String {
      id == request.to ? "itself" : log.name(of: log.member(id))
    }
    if request.term > before.term, node.options.checkQuorum, before.lead != .none,
      before.electionElapsed < node.options.electionTick, request.context != .campaignTransfer
    {
      let state = before.role == .leader ? "still leads" : "still follows \(name(before.lead))"
      return (.leaderStickiness, "ignores it: \(state)")
    }
    let isPreVote = request.type == .preVote
    if request.term < before.term
      || isPreVote && request.term == before.term && after.vote != request.from
        && (after.vote != .none || after.lead != .none)
    {
      return (.overtaken, "refuses: already in term \(before.term)")
    }
    if !isPreVote, after.vote != request.from, after.vote != .none || after.lead != .none {
      return after.lead == .none
        ? (.splitVote, "refuses: voted for \(name(after.vote))")
        : (.overtaken, "refuses: the term has a leader")
    }
    let isUpToDate = (request.logTerm, request.index) >= (node.last.term, node.last.index)
    return isUpToDate ? nil : (.staleLog, "refuses: its log is newer")
  }

  private func recordResponse(_ message: Message, sent: SimTime, before: CoreState) {
    guard let (kind, label) = words(for: message) else { return }
    let isPreVote = message.type == .preVoteResponse
    let request = requests.last {
      $0.message.from == message.to && $0.message.to == message.from
        && ($0.message.type == .preVote) == isPreVote && $0.step.end <= sent.nanoseconds
        && (message.reject || $0.message.term == message.term)
    }
    let step = log.add(kind, label, message, sent: sent, after: request?.step)
    // The step at the voter has already said why it refuses.
    guard !message.reject else {
      step.step.importance = .minor
      return
    }
    let counts =
      isPreVote
      ? before.role == .preCandidate && message.term == before.term + 1
      : before.role == .candidate && message.term == before.term
    let current = currentCampaign(of: log.member(message.to))
    if counts, let current {
      current.latest = step
      let voter = log.member(message.from)
      if !current.grants.contains(voter) { current.grants.append(voter) }
    }
    if !counts, let asked = request?.campaign, asked === current {
      // The candidate already had enough votes.
      for surplus in [step, request?.step] { surplus?.step.importance = .minor }
    }
    guard let asked = request?.campaign, asked.isOver, asked.victory == nil, !step.wasHeld else {
      return
    }
    // A candidate that has given way to another did not fail for want of this vote.
    if current != nil || before.lead == .none && before.term == message.term {
      asked.failures.append(.lateVotes)
    }
    if !counts { step.step.label += " too late" }
  }

  /// Records the first append of a winner to a follower, and what it takes until that has it.
  private func recordReplication(_ message: Message, sent: SimTime) {
    let isAppend = message.type == .append
    let (leader, follower) =
      isAppend
      ? (log.member(message.from), log.member(message.to))
      : (log.member(message.to), log.member(message.from))
    guard let campaign = campaign(of: leader, at: isAppend ? sent.nanoseconds : .max),
      let victory = campaign.victory
    else { return }
    let previous = campaign.replication[follower] ?? victory.step
    let isAcknowledgment = !isAppend && !message.reject && message.index >= victory.firstIndex
    guard previous.end <= sent.nanoseconds, previous.step.kind != .ack,
      isAppend
        ? previous.step.kind != .append
        : isAcknowledgment || message.reject && previous.step.kind == .append
    else { return }
    let (kind, label) =
      isAppend
      ? (StepKind.append, "append") : message.reject ? (.reject, "log differs") : (.ack, "ack")
    let step = log.add(
      kind, label, message, sent: sent, after: previous,
      wait: isAppend ? "waits to send the append again" : "waits")
    campaign.replication[follower] = step
    if isAcknowledgment { campaign.latest = step }
  }
}
