import FedsimHostileWorld
import FedsimRaftCore
import FedsimRaftHost

/// Points of interest of our Raft that a campaign should reach, so that it is seen what the
/// generator never makes.
public enum RaftMark: Int, CaseIterable, Sendable {
  /// An append took the place of entries that it contradicts.
  case conflictTruncated
  case snapshotSent, snapshotInstalled
  /// A snapshot that was sent never arrived.
  case snapshotGivenUp
  case ownSnapshotTaken, logCompacted
  case learnerPromoted, voterDemoted, voterRemoved, leaderRemoved
  case jointEntered, jointLeft
  /// A change of the members was refused, or had no effect.
  case changeRefused
  /// A leader heard from no quorum.
  case steppedDownByQuorumCheck
  case voteRefused, preVoteRefused
  /// A former leader had to learn of a new term.
  case leaderDeposed
  case proposalForwarded, readForwarded
  /// A copy of a forwarded request was dropped.
  case copyDropped
  case transferCompleted, transferAborted
  /// A read had no answer in time and was asked again.
  case readRetried
  /// A write met a log or a leader that would not take it.
  case proposalDropped
  /// A crash left half a record at the end of the log.
  case tornTailCut
  /// A member came back from a snapshot and the log behind it.
  case recoveredFromSnapshot
  /// An entry was committed that a former term had brought.
  case priorTermCommitted

  // Inner limits that were met.

  /// An append had no room for all that its receiver lacks.
  case appendCut
  /// As many appends were under way as may be.
  case windowFull
  /// Commit ran so far ahead of apply that requests were refused.
  case applyOverrun
  case applyStretchFull
  /// More leases ran out than are revoked at a time.
  case revocationsQueued
  case historyPieceFull
  /// Watchers were not given at once what they watch.
  case watcherBehind
  case watchStreamFull
  /// As many leases ran out as a lessor names at a time.
  case revocationBatchFull
  /// A new leader found more leases than are revoked in a second.
  case leasesSpread

  // Upkeep.

  /// The log did not take the revocation of a lease.
  case revocationRefused
  /// A lease was to be renewed that had run out.
  case renewalTooLate
  case defragmented

  /// The names, in the order of the numbers.
  public static var names: [String] { allCases.map { "\($0)" } }
}

extension NodeIO<RaftPayload> {
  mutating func mark(_ mark: RaftMark) { note(.mark(mark.rawValue)) }

  mutating func complain(_ matter: Misconduct.Matter, _ site: String, _ text: String) {
    note(.misconduct(Misconduct(matter, site: site, text)))
  }
}

extension RaftUnderTest {
  /// Marks the requests that the member has refused in this step.
  mutating func markRefusals(_ io: inout NodeIO<RaftPayload>) {
    for answer in output.membership where answer.problem != nil { io.mark(.changeRefused) }
    for refusal in output.refusals where refusal.reason == .proposalDropped {
      io.mark(.proposalDropped)
    }
    for refusal in output.refusals where refusal.reason == .tooManyRequests {
      io.mark(.applyOverrun)
    }
  }
}

/// Sees marks in how a member changes from one event to the next.
struct MarkWatch: Sendable {
  private var configuration: NodeConfiguration
  private var transferee = MemberID.none
  private var ledTerm: Term?
  private var snapshot: LogIndex
  private var last: LogIndex
  private var commit: LogIndex

  init(_ member: Member) {
    configuration = NodeConfiguration(member.node.configuration)
    snapshot = member.node.snapshotIndex
    last = member.node.lastIndex
    commit = member.node.commit
  }

  mutating func observe(
    _ member: inout Member, acting: NodeConfiguration, lastIndex: UInt64,
    _ io: inout NodeIO<RaftPayload>
  ) {
    if acting != configuration { compare(acting, &io) }
    watchLeader(&member, &io)
    if member.node.commit > commit {
      let term = member.node.term(at: member.node.commit)
      if member.isLeader, let first = member.node.term(at: commit + 1), let term, first < term {
        io.mark(.priorTermCommitted)
      }
      commit = member.node.commit
    }
    if member.node.snapshotIndex != snapshot {
      snapshot = member.node.snapshotIndex
      // After one of another member the log begins beyond its former end.
      if member.node.firstIndex > 1, member.node.firstIndex <= last + 1 { io.mark(.logCompacted) }
    }
    last = LogIndex(lastIndex)
  }

  private mutating func compare(_ acting: NodeConfiguration, _ io: inout NodeIO<RaftPayload>) {
    let (old, new) = (configuration, acting)
    configuration = acting
    if old.outgoing.isEmpty != new.outgoing.isEmpty {
      io.mark(new.outgoing.isEmpty ? .jointLeft : .jointEntered)
    }
    if old.learners.bits & new.voters.bits != 0 { io.mark(.learnerPromoted) }
    if (old.voters.bits | old.outgoing.bits) & new.learners.bits != 0 { io.mark(.voterDemoted) }
    let gone = old.voters.bits & ~(new.voters.bits | new.learners.bits)
    if gone != 0 { io.mark(.voterRemoved) }
    if ledTerm != nil, NodeSet(bits: gone).contains(io.id) { io.mark(.leaderRemoved) }
  }

  private mutating func watchLeader(_ member: inout Member, _ io: inout NodeIO<RaftPayload>) {
    guard member.node.isLeader else {
      if let term = ledTerm {
        let isNewTerm = member.node.term > term
        io.mark(isNewTerm ? .leaderDeposed : .steppedDownByQuorumCheck)
        if transferee != .none, isNewTerm { io.mark(.transferCompleted) }
      }
      ledTerm = nil
      transferee = .none
      return
    }
    if ledTerm == member.node.term, transferee != .none, member.node.leadTransferee == .none {
      io.mark(.transferAborted)
    }
    ledTerm = member.node.term
    transferee = member.node.leadTransferee
  }
}
