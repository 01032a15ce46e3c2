import FedsimKeyValue
import FedsimRaftCore
import FedsimRaftHost
import FedsimSimKernel

/// The options of a node of our Raft.
public struct RaftSubjectOptions: Sendable {
  /// One tick, and the time between heartbeats.
  public var heartbeat = SimDuration.milliseconds(30)
  /// Ticks without a leader before an election.
  public var electionTicks = 10
  public var preVote = true
  public var checkQuorum = true
  public var stepDownOnRemoval = true
  /// Entries applied between two snapshots, and kept behind one.
  public var snapshotEvery = 50
  public var snapshotKeep = 10
  /// Bytes of entries in one append; one entry always goes.
  public var maxSizePerMessage: UInt64 = 1 << 20
  /// Bytes of entries handed out for applying at a time; one entry always goes.
  public var maxCommittedSizePerReady: UInt64 = 1 << 20
  public var maxInflightMessages = 256
  /// Bytes of uncommitted entries from which a leader refuses more; 0 for no limit.
  public var maxUncommittedSize: UInt64 = 0
  /// Time that applying one entry takes.
  public var applyCost = SimDuration.zero
  /// Time between two writes of the state machine's own file (etcd's backend: 100 ms).
  public var backendInterval = SimDuration.milliseconds(50)
  /// Whether reads that are asked again keep their context, as in etcd 3.5: not linearizable.
  public var readRetryReusesContext = false
  /// Whether leaders hold leases and answer reads under them, and how far clocks may be off then,
  /// in parts per million.
  public var leaseReads = false
  public var leaseClockBound: Int64 = 200_000
  /// Replicated time after which the session of a silent client ends.
  public var sessionTimeout = SimDuration.seconds(10)
  /// Inner limits of members and stores, which real ones seldom come to: see `MemberOptions`,
  /// `KeyLessor.Options` and `StoreOptions`.
  public var applyGapLimit = Member.applyGapLimit
  public var applyStretch = 64
  public var readRetryAfter = SimDuration.milliseconds(500)
  public var pendingRevokes = 16
  public var revokeRate = 1_000
  public var historyPiecePower = 11
  /// Bytes of the backend from which puts are refused, until an operator has made room; 0: never.
  public var quotaInBytes: Int64 = 0
  /// Whether several writes may be under way at once, and Raft goes on meanwhile.
  public var asyncStorage = false
  /// Whether a plain Raft beside it judges every step (D1 to D3), which takes half as long again.
  public var isJudged = true
  /// Faults planted in the core, the host and the store, to see whether checks find them.
  public var coreMutations = CoreMutations()
  public var hostMutations = HostMutations()
  public var storeMutations = StoreMutations()

  /// Whether a `TestCluster` drives the member. Its operator then gets etcd's own answers: a
  /// transfer ends once its target leads, and a removed member exits.
  package var isScripted: Bool = false

  public init() {}

  /// The time after which a silent leader is suspected, at least.
  public var electionTimeout: SimDuration { heartbeat * Int64(electionTicks) }

  var leaderLease: LeaderLeaseOptions? {
    leaseReads ? LeaderLeaseOptions(heartbeat: heartbeat, clockBound: leaseClockBound) : nil
  }

  /// Changes one option by its word; false for a word that there is not.
  mutating func set(_ word: String, to value: Int64) -> Bool {
    let count = Int(clamping: max(0, value))
    switch word {
    case "tickNs": heartbeat = SimDuration(nanoseconds: max(1_000, value))
    case "electionTicks": electionTicks = max(2, count)
    case "preVote": preVote = value != 0
    case "checkQuorum": checkQuorum = value != 0
    case "stepDownOnRemoval": stepDownOnRemoval = value != 0
    case "snapshotEvery": snapshotEvery = max(1, count)
    case "snapshotKeep": snapshotKeep = count
    case "maxSizePerMessage": maxSizePerMessage = UInt64(count)
    case "maxCommittedSizePerReady": maxCommittedSizePerReady = UInt64(max(1, count))
    case "maxInflight": maxInflightMessages = max(1, count)
    case "maxUncommittedSize": maxUncommittedSize = UInt64(count)
    case "applyCostNs": applyCost = SimDuration(nanoseconds: max(0, value))
    case "backendNs": backendInterval = SimDuration(nanoseconds: max(1_000, value))
    case "asyncStorage": asyncStorage = value != 0
    case "sessionNs": sessionTimeout = SimDuration(nanoseconds: max(1, value))
    case "applyGap": applyGapLimit = UInt64(max(1, count))
    case "applyStretch": applyStretch = max(1, count)
    case "readRetryNs": readRetryAfter = SimDuration(nanoseconds: max(1_000, value))
    case "pendingRevokes": pendingRevokes = max(1, count)
    case "revokeRate": revokeRate = max(2, count)
    case "historyPower": historyPiecePower = min(20, max(1, count))
    case "quotaBytes": quotaInBytes = Int64(count)
    case "leaseReads": leaseReads = value != 0
    case "readRetryReusesContext": readRetryReusesContext = value != 0
    default: return false
    }
    return true
  }
}
