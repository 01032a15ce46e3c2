import FedsimPlans
import FedsimRaftCore
import FedsimRaftHost
import FedsimSimClients
import FedsimSimEngine
import FedsimSimKernel

/// Records the details that a comparison with measurements needs beyond a run's metrics: every
/// operation, every change of role, and when members applied entries and learned of leaders. It can
/// also end the run early. Members are identified by their index among all members.
public struct Probe: Sendable {
  /// An operation that has ended.
  public struct Finished: Hashable, Sendable {
    /// The index of the operation's load in the plan.
    public var load: Int
    public var intended: SimTime
    public var ended: SimTime
    public var succeeded: Bool
    /// The log index of a write; 0 for a read.
    public var index: UInt64
    public var latency: SimDuration { ended - intended }
  }
  /// A member's change to a new role.
  public struct Role: Hashable, Sendable {
    public enum Kind: Hashable, Sendable { case preCandidate, candidate, leader }
    public var time: SimTime
    public var member: Int
    public var kind: Kind
    public var term: UInt64
  }
  /// The application of one entry by one member.
  public struct Applied: Hashable, Sendable {
    public var member: Int
    public var index: UInt64
    public var time: SimTime
  }
  /// A change of the leader that a member knows; `leader` is nil when it knows none.
  public struct LeaderKnown: Hashable, Sendable {
    public var member: Int
    public var leader: Int?
    public var time: SimTime
  }

  /// The time at which all members had first applied an entry under the same leader; nil before.
  public private(set) var agreed: SimTime?
  public private(set) var finished: [Finished] = []
  public private(set) var roles: [Role] = []
  public private(set) var applied: [Applied] = []
  public private(set) var leaders: [LeaderKnown] = []
  var calls: [CallRecord] = []
  private let keepsApplied: Bool
  private let successSince: SimTime?
  private let agreementAndThen: SimDuration?
  /// The loads that have not had a success since `successSince`.
  private var waitingLoads: Set<Int>
  /// The leader that each member knows, and whether it has applied an entry since it learned of it.
  private var views: [(leader: MemberIndex?, hasApplied: Bool)] = []

  /// Creates a probe that fills `applied` only if it `keepsApplied`. It ends the run when each of
  /// `loadCount` loads has completed an operation that was due at `successSince` or later, or
  /// `agreementAndThen` after the time `agreed`.
  public init(
    loadCount: Int, keepsApplied: Bool = false, successSince: SimTime? = nil,
    agreementAndThen: SimDuration? = nil
  ) {
    (self.keepsApplied, self.successSince) = (keepsApplied, successSince)
    (self.agreementAndThen, waitingLoads) = (agreementAndThen, Set(0..<loadCount))
  }

  public func isDone(at now: SimTime) -> Bool {
    if successSince != nil, waitingLoads.isEmpty { return true }
    guard let agreementAndThen, let agreed else { return false }
    return now >= agreed + agreementAndThen
  }

  mutating func consume(_ observation: EngineObservation, _ engine: Engine) {
    let now = engine.now
    if views.isEmpty { views = Array(repeating: (nil, false), count: engine.members.count) }
    func addRole(_ kind: Role.Kind, _ member: MemberIndex, _ term: Term) {
      roles.append(Role(time: now, member: member.number, kind: kind, term: term.rawValue))
    }
    switch observation {
    case .roleChanged(let member, .leader(let term), _): addRole(.leader, member, term)
    case .roleChanged(let member, .candidate(let term), _): addRole(.candidate, member, term)
    case .roleChanged(let member, .preCandidate(let term), _): addRole(.preCandidate, member, term)
    case .knownLeaderChanged(let member, let leader):
      leaders.append(LeaderKnown(member: member.number, leader: leader?.number, time: now))
      views[member.number] = (leader, false)
    case .applied(let member, let index):
      if keepsApplied {
        applied.append(Applied(member: member.number, index: index.rawValue, time: now))
      }
      guard agreed == nil, let leader = views[member.number].leader else { return }
      views[member.number].hasApplied = true
      if views.allSatisfy({ $0 == (leader, true) }) { agreed = now }
    default: break
    }
  }

  mutating func recordEnd(of operation: Operation, succeeded: Bool, at now: SimTime) {
    finished.append(
      Finished(
        load: operation.load.number, intended: operation.intended, ended: now, succeeded: succeeded,
        index: operation.times.commit.index.rawValue))
    if succeeded, let successSince, operation.intended >= successSince {
      waitingLoads.remove(operation.load.number)
    }
  }
}
