// Elections, from the side of the one who wants to be elected.

/// The reason why a member campaigns.
enum CampaignType: Sendable {
  /// To learn whether it would win (thesis §9.6).
  case preElection
  case election
  /// Because the leader asked it to (thesis §3.10).
  case transfer
}

extension Raft {
  /// Campaigns unless it must not (etcd raft.go, hup).
  mutating func hup(_ campaign: CampaignType) {
    if role == .leader { return journal.note(.election(.alreadyLeader)) }
    if !isPromotable { return journal.note(.election(.unpromotable)) }
    if boundTicks > 0, campaign != .transfer {
      return journal.note(.election(.heldBackByLease(remainingTicks: boundTicks)))
    }
    // Who would be voting is not settled before the change is applied.
    if hasUnappliedConfChange() { return journal.note(.election(.confChangePending(term))) }
    journal.note(.election(.started(term)))
    self.campaign(campaign)
  }

  private mutating func hasUnappliedConfChange() -> Bool {
    let (first, last) = (log.applied + 1, log.committed)
    if first > last { return false }
    do throws(StorageError) {
      return try log.hasConfChange(in: first..<last + 1)
    } catch {
      journal.fail(.unreadableLog(first: first, last: last, error))
      return true
    }
  }

  /// Asks all voters; its own vote counts when it is durable.
  private mutating func campaign(_ campaign: CampaignType) {
    if !isPromotable { journal.note(.election(.campaignedUnpromotable)) }
    let isPre = campaign == .preElection
    if isPre { becomePreCandidate() } else { becomeCandidate() }
    let asked = isPre ? term + 1 : term
    let last = log.last
    for voter in members.configuration.voters.all.members {
      if voter == id {
        send(Message(isPre ? .preVoteResponse : .voteResponse, to: id, term: asked))
        continue
      }
      let type: MessageType = isPre ? .preVote : .vote
      journal.note(.election(.voteRequested(last: last, type: type, to: voter, term: term)))
      send(
        Message(
          type, to: voter, term: asked, logTerm: last.term, index: last.index,
          context: campaign == .transfer ? .campaignTransfer : .none))
    }
  }

  /// Handles a message on a candidate or pre-candidate (etcd raft.go, stepCandidate).
  mutating func stepCandidate(_ message: Message) throws(StepError) {
    switch message.type {
    case .propose:
      try dropProposalWithoutLeader()
    case .append, .heartbeat, .snapshot:
      // Somebody else won this term.
      becomeFollower(message.term, lead: message.from)
      try stepFollower(message)
    case .voteResponse where role == .candidate, .preVoteResponse where role == .preCandidate:
      count(message)
    case .timeoutNow:
      journal.note(
        .election(.candidateIgnoredTimeoutNow(term: term, role: role, from: message.from)))
    default:
      break
    }
  }

  private mutating func count(_ answer: Message) {
    if answer.reject {
      journal.note(.election(.refusalReceived(type: answer.type, from: answer.from, term: term)))
    } else {
      journal.note(.election(.voteReceived(type: answer.type, from: answer.from, term: term)))
    }
    votes.record(!answer.reject, from: answer.from)
    if journal.isRecording {
      let (granted, refused) = votes.counts(among: members.progress)
      journal.note(.election(.votesCounted(granted: granted, type: answer.type, refused: refused)))
    }
    conclude(members.configuration.voters.result(of: votes))
  }

  /// Acts on the result of a count of votes.
  mutating func conclude(_ result: VoteResult) {
    switch result {
    case .won where role == .preCandidate:
      campaign(.election)
    case .won:
      becomeLeader()
      broadcastAppend()
    case .lost:
      // For a pre-candidate the term was never raised.
      becomeFollower(term, lead: .none)
    case .pending:
      break
    }
  }
}
