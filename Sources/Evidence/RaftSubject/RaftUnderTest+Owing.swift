import HostileWorld
import RaftCore
import RaftHost
import SimKernel

// What a member is asked and shown by others, and when it has done all that comes of it.

extension RaftUnderTest {
  mutating func tellRequest(
    forVote message: Message, from sender: NodeID, _ io: inout NodeIO<RaftPayload>
  ) {
    guard !member.roster.isRemoved(message.from) else { return }
    isOwing = true
    io.note(
      .askedForVote(
        VoteRequestNote(
          candidate: sender, term: message.term.rawValue, lastIndex: message.index.rawValue,
          lastTerm: message.logTerm.rawValue, isPreVote: message.type == .preVote,
          isTransfer: message.context == .campaignTransfer)))
  }

  /// The member has met an append, before which it knew of commits up to `commit`.
  mutating func tellShown(
    by payload: RaftPayload, since commit: LogIndex, _ io: inout NodeIO<RaftPayload>
  ) {
    guard member.node.commit > commit, !member.node.isLeader else { return }
    io.note(.shown(index: payload.message.index.rawValue + UInt64(payload.message.entries.count)))
  }

  mutating func tellIdle(_ io: inout NodeIO<RaftPayload>) {
    guard member.isIdle else { return }
    isOwing = false
    io.note(.idle(durable: member.node.firstUnstable.rawValue - 1))
  }
}
