import FedsimKeyValue
import FedsimRaftCore
import FedsimSimKernel

/// The actions that a member requests after an input; the buffers are reused by whoever drives it.
public struct MemberOutput: Sendable {
  public struct Outgoing: Sendable {
    public var message: Message
    /// The way of the append that this answers, for an append response; zeros otherwise.
    public var way: AppendTrace
    /// The state that goes with a snapshot message.
    public var state: StateSnapshot?
  }
  public struct AppliedWrite: Sendable {
    public var request: MemberRequestID
    public var index: LogIndex
    public var result: Store.ApplyResult
  }
  public struct ServedRead: Sendable {
    public var request: MemberRequestID
    /// The index that it had to wait for.
    public var index: LogIndex
    public var trace: ReadTrace
  }
  public enum Refusal: Hashable, Sendable {
    /// Raft dropped the proposal: a leader transfer was under way, or the log is too far behind.
    case proposalDropped
    /// Commit runs too far ahead of apply ("etcdserver: too many requests").
    case tooManyRequests
    /// The leader changed under a linearizable read ("etcdserver: leader changed").
    case leaderChanged
    /// A read round had no answer in time ("etcdserver: request timed out").
    case timedOut
    /// The write would exceed the quota ("etcdserver: mvcc: database space exceeded").
    case noSpace
  }
  public enum RoleChange: Hashable, Sendable {
    case leader(Term)
    /// It led and does not any more.
    case steppedDown
    case preCandidate(Term)
    case candidate(Term)
  }

  public var messages: [Outgoing] = []
  /// Whether one of `messages` forwards proposals to the leader.
  public var forwardsProposals: Bool = false
  /// Writes of clients of this member that it applied.
  public var writes: [AppliedWrite] = []
  public var reads: [ServedRead] = []
  public var refusals: [(request: MemberRequestID, reason: Refusal)] = []
  /// Answers to operators' changes of the membership; nil when applied.
  public var membership: [(request: MemberRequestID, problem: MembershipError?)] = []
  /// Members that sent a message though they were removed; they are to be told.
  public var strangers: [MemberID] = []
  /// It applied its own removal and is to stop a second later (etcd server.go, stopWithDelay).
  public var isRemoved = false
  /// Whether it has applied a write beyond its quota, so that `noSpaceAlarm` must be proposed
  /// (etcd server.go, applyEntryNormal).
  public var isAlarmDue: Bool = false
  public var roleChanges: [RoleChange] = []
  /// With asynchronous storage: what is to be made durable, in order; `appendCompleted` must be
  /// called for each.
  public var appends: [Message] = []
  /// An fsync was begun; `syncCompleted` must be called after this long.
  public var sync: SimDuration?
  /// Whether `sync` is only the rest of an fsync of skipped writes.
  public var isSyncSkipped: Bool = false
  /// The loop waits for the processor; `resumeLoop` must be called at this time.
  public var resumeAt: SimTime?
  /// The backend began a commit, which takes this long.
  public var commit: SimDuration?
  /// Applying was begun; `applyCompleted` must be called after this long.
  public var apply: SimDuration?
  /// Entries applied, in order: (index, digest, mutation bytes present).
  public var applied: [AppliedEntry] = []
  /// The leases whose grant the member applied, with the TTL in seconds and the entry's index.
  public var granted: [(lease: KeyLeaseID, ttl: Int64, index: LogIndex)] = []
  /// Leases that it applied the end of, with how many keys went with each and the entry's index.
  public var revoked: [(lease: KeyLeaseID, keys: Int, index: LogIndex)] = []
  /// Leases whose revocation Raft dropped; the lessor names them again.
  public var unrevoked: [KeyLeaseID] = []
  /// Leases were granted or ended, or another member is to look after them.
  public var leasesChanged = false
  /// Its watches were told of something.
  public var hasWatchNews = false
  /// A linearizable read waits for the leader; `retryRead` is wanted at this instant.
  public var readRetry: SimTime?

  public struct AppliedEntry: Sendable {
    public var index: LogIndex
    public var digest: UInt64
    /// Encoded head and mutations; empty for the empty entry of a new term.
    public var data: [UInt8]
    /// False when nothing changed: a comparison failed, or what was deleted did not exist.
    public var changed: Bool
    /// The store's revision afterwards.
    public var revision: Revision
    /// The answer of the store; nil for the empty entry.
    public var result: Store.ApplyResult?
  }

  public init() {}

  public mutating func removeAll() {
    messages.empty()
    writes.empty()
    reads.empty()
    refusals.empty()
    membership.empty()
    strangers.empty()
    (isRemoved, forwardsProposals, isAlarmDue) = (false, false, false)
    roleChanges.empty()
    appends.empty()
    applied.empty()
    if leasesChanged {
      granted.empty()
      revoked.empty()
    }
    unrevoked.empty()
    leasesChanged = false
    hasWatchNews = false
    (sync, isSyncSkipped) = (nil, false)
    apply = nil
    resumeAt = nil
    commit = nil
    readRetry = nil
  }
}

/// The times at which a linearizable read passed its stages.
public struct ReadTrace: Equatable, Sendable {
  /// The member asked for a read index.
  public var roundStarted = SimTime.zero
  /// The leader took the question up, and had a quorum's word that it leads.
  public var atLeader = SimTime.zero
  public var confirmed = SimTime.zero
  /// The member learned the read index.
  public var indexKnown = SimTime.zero
  /// Whose answer confirmed the leader.
  public var decider: MemberID = .none
  public init() {}
}
