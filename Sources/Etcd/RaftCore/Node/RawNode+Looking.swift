// What can be seen of a member from outside.

extension RawNode {
  /// The data that the member stored: the host writes it when its disk is done, the core reads it.
  public var storage: MemoryStorage {
    get { unsafe box.core.raft.log.storage }
    _modify {
      own()
      yield unsafe &box.core.raft.log.storage
    }
  }

  public var options: RaftOptions { unsafe box.core.raft.options }

  /// The fault that stopped the member, if one did.
  public var fault: CoreFault? { unsafe box.core.raft.journal.fault }
  /// Whether `fault` is set, which is cheaper to ask.
  public var hasFault: Bool { unsafe box.core.raft.journal.isFailed }

  public var id: MemberID { unsafe box.core.raft.id }

  public var term: Term { unsafe box.core.raft.term }

  public var vote: MemberID { unsafe box.core.raft.vote }

  /// The leader that the member follows, or itself; `none` if unknown.
  public var lead: MemberID { unsafe box.core.raft.lead }

  public var role: Role { unsafe box.core.raft.role }

  public var isLeader: Bool { unsafe box.core.raft.role == .leader }

  /// Whether its own configuration says that it is a learner.
  public var isLearner: Bool { unsafe box.core.raft.isLearner }

  /// Highest index known to be committed.
  public var commit: LogIndex { unsafe box.core.raft.log.committed }

  /// Highest index reported as applied.
  public var applied: LogIndex { unsafe box.core.raft.log.applied }

  /// First index of the log.
  public var firstIndex: LogIndex { unsafe box.core.raft.log.firstIndex }

  /// Last index of the log, durable or not.
  public var lastIndex: LogIndex {
    // Without a copy of the log, in most cases.
    guard unsafe box.core.raft.log.unstable.entries.count == 0,
      unsafe box.core.raft.log.unstable.snapshot == nil
    else { return unsafe box.core.raft.log.lastIndex }
    let count = unsafe box.core.raft.log.storage.entries.count
    return unsafe box.core.raft.log.storage.base.index + UInt64(count)
  }

  /// The last entry of the log, durable or not; 0/0 in an empty log.
  public var last: EntryID {
    // Without a copy of the log, in most cases.
    let count = unsafe box.core.raft.log.unstable.entries.count
    if count > 0 { return unsafe box.core.raft.log.unstable.entries[count - 1].id }
    if unsafe box.core.raft.log.unstable.snapshot == nil { return lastDurable }
    return unsafe box.core.raft.log.last
  }

  /// The last entry that is durable; that of the snapshot if none follows it.
  public var lastDurable: EntryID {
    let count = unsafe box.core.raft.log.storage.entries.count
    guard count > 0 else { return unsafe box.core.raft.log.storage.base }
    return unsafe box.core.raft.log.storage.entries[count - 1].id
  }

  /// The hard state that is durable.
  public var durableState: HardState { unsafe box.core.raft.log.storage.hardState }

  /// Index of the snapshot that is durable.
  public var snapshotIndex: LogIndex { unsafe box.core.raft.log.storage.snapshot.index }

  /// The term of the entry at `index`, durable or not; nil if it is compacted or does not exist.
  public func term(at index: LogIndex) -> Term? {
    // Without a copy of the log, in most cases.
    let last = last
    return index == last.index ? last.term : unsafe box.core.raft.log.term(at: index)
  }

  /// The entry at `index`, durable or not; nil if it is compacted or does not exist.
  public func entry(at index: LogIndex) -> Entry? { unsafe box.core.raft.log.entry(at: index) }

  /// The member that leadership is being handed to, or `none`.
  public var leadTransferee: MemberID { unsafe box.core.raft.leadTransferee }

  /// The round that this leader's heartbeats belong to; a new one begins with the heartbeats of a
  /// tick.
  public var leaseRound: UInt32 { unsafe box.core.raft.leaseRounds.newest }

  /// The newest round that a quorum of the present voters has answered with a promise; see
  /// `RaftOptions.leaderLeases`. 0 for none.
  public var promisedRound: UInt32 {
    let voters = unsafe box.core.raft.members.configuration.voters
    let round = unsafe voters.committedIndex(box.core.raft.leaseRounds).rawValue
    return UInt32(min(round, UInt64(leaseRound)))
  }

  public var configuration: Configuration { unsafe box.core.raft.members.configuration }

  /// The number of times that a configuration came into force: as long as it stays, so does
  /// `configuration`.
  public var configurationChanges: UInt32 { unsafe box.core.raft.configurationChanges }

  /// Ticks without a leader after which the member campaigns.
  public var electionTimeout: Int { unsafe box.core.raft.electionTimeout }

  /// Ticks since the leader was heard or, on a leader, since the last quorum check.
  public var electionElapsed: Int { unsafe box.core.raft.electionElapsed }

  /// The votes or pre-votes that a candidate has counted. Its own vote counts once it is durable.
  package var grantedVoteCount: Int {
    unsafe box.core.raft.votes.counts(among: box.core.raft.members.progress).granted
  }

  /// No configuration change is proposed before this index is applied.
  public var pendingConfIndex: LogIndex { unsafe box.core.raft.pendingConfIndex }

  /// Payload in bytes that the leader has appended and that is not known to be applied.
  public var uncommittedSize: UInt64 { unsafe box.core.raft.uncommittedSize }

  /// First index of the log that is not known to be durable, or where the next entry will be.
  public var firstUnstable: LogIndex { unsafe box.core.raft.log.unstable.offset }

  /// The context that a leader's heartbeats carry for the newest read that waits for a quorum.
  public var readContext: MessageContext { unsafe box.core.raft.readContext }

  /// The number of reads that wait for a quorum.
  package var unconfirmedReadCount: Int {
    unsafe box.core.raft.reads.unconfirmed.count + box.core.raft.contextReads.count
  }

  /// A look at everything. Allocates.
  public var status: Status {
    Status(
      id: id, hardState: HardState(term: term, vote: vote, commit: commit),
      softState: SoftState(lead: lead, role: role), applied: applied,
      leadTransferee: leadTransferee, configuration: configuration,
      progress: isLeader ? unsafe box.core.raft.members.progress.statuses : [])
  }

  /// Returns what the leader knows of `member`; nil on others, or if there is no such member.
  public func progress(of member: MemberID) -> ProgressStatus? {
    guard isLeader, let slot = unsafe box.core.raft.members.progress.slot(of: member) else {
      return nil
    }
    return unsafe box.core.raft.members.progress[slot].status
  }

  /// The events since the last call; empty unless `options.recordsEvents`.
  public mutating func takeEvents() -> [CoreEvent] {
    own()
    return unsafe box.core.raft.journal.takeEvents()
  }
}
