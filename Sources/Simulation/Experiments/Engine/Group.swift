import KeyValue
import Plans
import RaftCore
import RaftHost
import SimKernel

/// The state of a Raft group beside its members.
struct Group: Sendable {
  let plan: GroupPlan
  let firstMember: MemberPlace
  let members: [MemberPlace]
  var books: GroupBooks
  var watch = LeaderWatch()
  var leadership = LeadershipMeter()
  var elections = ElectionTracker()
  /// Highest index any of its members applied: what was committed for all to see.
  var appliedHigh: LogIndex = 0
  /// Entries that some member applied, each counted once.
  var commits: Int64 = 0
  /// The highest term of a member, and the size of the largest database, at the end of the run.
  var highestTerm: Term = 0
  var databaseSize: Int64 = 0
  /// The last snapshot saved.
  var backup: StateSnapshot?
  var recovery = RecoveryMeter(isWatched: false)
  /// The processors that its members share, where they do.
  var pool: ProcessorPool?
  /// Store revision at the last compaction: what the next one forgets.
  var revisionAtCompaction = Revision(1)

  /// One of `count` groups of a run; where they are many, each remembers fewer entries.
  init(plan: GroupPlan, firstMember: MemberPlace, of count: Int) {
    self.plan = plan
    self.firstMember = firstMember
    members = plan.members.indices.map { MemberPlace(firstMember.number + $0) }
    pool = plan.sharedProcessors.map { ProcessorPool(count: $0) }
    books = count > 64 ? GroupBooks(capacity: 256) : GroupBooks()
  }

  /// The position of `member` in the group, from 0.
  func position(of member: MemberPlace) -> Int { member.number - firstMember.number }
  func member(at position: Int) -> MemberPlace { MemberPlace(firstMember.number + position) }
  func memberID(of member: MemberPlace) -> MemberID { MemberID(UInt64(position(of: member) + 1)) }
  func member(of id: MemberID) -> MemberPlace { member(at: Int(id.rawValue) - 1) }
  func joinsLater(_ member: MemberPlace) -> Bool { plan.members[position(of: member)].joinsLater }
}

/// The leader of a group, the time that each member led, and the number of changes.
struct LeaderWatch: Sendable {
  private(set) var leader: MemberPlace?
  private(set) var term: Term = 0
  private(set) var elected = 0
  private(set) var changes = 0
  private(set) var preVotes = 0
  private(set) var candidacies = 0
  private var lastLeader: MemberPlace?
  /// Time led by each member; the one that led longest is the usual leader.
  private(set) var ledFor: [MemberPlace: SimDuration] = [:]
  private var since = SimTime.zero

  /// A member became leader of `newTerm`; ignored for a term below the known leader's.
  mutating func elect(_ member: MemberPlace, term newTerm: Term, at now: SimTime) {
    elected += 1
    guard newTerm > term else { return }
    closeReign(at: now)
    if let lastLeader, lastLeader != member { changes += 1 }
    (leader, lastLeader, term, since) = (member, member, newTerm, now)
  }

  /// `member` does not lead any more.
  mutating func lose(_ member: MemberPlace, at now: SimTime) {
    guard leader == member else { return }
    closeReign(at: now)
    leader = nil
  }

  mutating func notePreVote() { preVotes += 1 }
  mutating func noteCandidacy() { candidacies += 1 }

  /// Adds the last leader's time at the end of the run.
  mutating func finish(at end: SimTime) {
    closeReign(at: end)
    since = end
  }

  private mutating func closeReign(at now: SimTime) {
    guard let leader else { return }
    ledFor[leader, default: .zero] += now - since
  }
}
