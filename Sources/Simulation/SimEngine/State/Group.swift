import FedsimKeyValue
import FedsimPlans
import FedsimRaftCore
import FedsimRaftHost
import FedsimSimKernel

/// The state of one etcd cluster that belongs to none of its members.
public struct Group: Sendable {
  public let plan: GroupPlan
  public let firstMember: MemberIndex
  public let members: [MemberIndex]
  /// The times at which recent entries and reads passed each stage of Raft.
  public internal(set) var traces: GroupBooks
  /// The member that won the election of the highest term; nil once it has stepped down or crashed.
  public internal(set) var leader: MemberIndex?
  /// `leader`, as long as it is running and connected to a majority of the voters.
  public internal(set) var reachableLeader: MemberIndex?
  /// The number of elections that have been won, including the first.
  public internal(set) var electionCount: Int = 0
  /// The highest index that any member has applied.
  public internal(set) var highestApplied: LogIndex = 0
  /// The number of distinct entries that have been applied.
  public internal(set) var commitCount: Int64 = 0
  /// Whether the NOSPACE alarm is raised, and how often it has been.
  public internal(set) var isOutOfSpace: Bool = false
  public internal(set) var alarmCount: Int64 = 0
  /// The highest term in which a leader was elected.
  var term: Term = 0
  /// The processors that all members share; nil if each has its own.
  var sharedProcessors: ProcessorPool?
  var idleState: IdleState = .never
  /// Whether the Raft steps of its members are emitted.
  var isTraced: Bool = false
  var revisionAtLastCompaction: Revision?

  /// Creates the state of a cluster. In a run with many clusters, each keeps fewer traces.
  init(plan: GroupPlan, firstMember: MemberIndex, clusterCount: Int) {
    (self.plan, self.firstMember) = (plan, firstMember)
    members = plan.members.indices.map { MemberIndex(firstMember.number + $0) }
    sharedProcessors = plan.sharedProcessors.map { ProcessorPool(count: $0) }
    traces = clusterCount > 64 ? GroupBooks(capacity: 256) : GroupBooks()
  }

  @inlinable public func member(at position: Int) -> MemberIndex {
    MemberIndex(firstMember.number + position)
  }

  @inlinable public func member(of id: MemberID) -> MemberIndex { member(at: id.position) }

  /// Returns the configuration of `member` in the scenario.
  public func plan(of member: MemberIndex) -> MemberPlan {
    plan.members[member.number - firstMember.number]
  }

  /// Returns whether `member` is absent at the start, until an operator adds it.
  public func joinsLater(_ member: MemberIndex) -> Bool { plan(of: member).joinsLater }
}

extension MemberID {
  /// Creates the Raft ID of the member at `position` of its cluster. IDs count from 1.
  @inlinable public init(position: Int) { self.init(UInt64(position + 1)) }

  /// The position of the member in its cluster, from 0.
  @inlinable public var position: Int { Int(rawValue) - 1 }
}
