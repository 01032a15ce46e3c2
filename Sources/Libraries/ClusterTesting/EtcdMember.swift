import ConsensusTesting
import FedsimRaftSubject

/// A member of an etcd cluster, with the Raft and the store that fedsim's scenarios run.
///
///     try simulate(EtcdMember.self, options: .init(electionTimeout: .seconds(1))) {
///       $0.regions = ["us-east-1", "us-west-2", "eu-west-1"]
///     }
///
/// Every trial has the checks of `fedsim check`. The properties show the member's memory, which can
/// be ahead of its disk.
public struct EtcdMember: SimulatedNode {
  /// The messages between members. Their content is not part of the interface.
  public typealias Payload = RaftPayload

  /// The operator's commands that etcd supports, for the setting `commands`.
  public static var commands: [CommandChoice] {
    SwarmProfile.raft.commands.filter { !$0.effect.isJoint }
  }

  public let id: NodeID
  // The invariants get a copy of all members after every step. The member is too large for that,
  // and even reading one of its properties copies it, so the figures that they read most are kept
  // here.
  @CopyOnWrite private var member: RaftUnderTest
  private var state: ConsensusProbe

  public var role: NodeRole { state.role }
  /// Whether the member considers itself the leader. A deposed leader may not know it yet.
  public var isLeader: Bool { role == .leader }
  public var term: UInt64 { state.term }
  /// The highest log index that the member knows to be committed.
  public var commitIndex: UInt64 { state.commit }
  /// The highest log index that the member has applied to its store.
  public var appliedIndex: UInt64 { state.applied }
  /// The index of the last entry in the member's log.
  public var lastIndex: UInt64 { state.lastIndex }

  /// Returns the term of the log entry at `index`; nil if the log does not reach that far, or a
  /// snapshot has replaced the entry.
  public func term(at index: UInt64) -> UInt64? { member.term(at: index) }

  /// Returns the value that the member's store holds for a key of the load, which counts from 0.
  public func value(ofKey key: Int) -> Int64? { member.value(ofKey: key) }

  // MARK: The interface to the simulator

  public init(
    id: NodeID, peers: [NodeID], options: Options, image: DurableImage, io: inout NodeIO<Payload>
  ) {
    self.id = id
    var member = RaftUnderTest(
      id: id, peers: peers, options: options.resolved, image: image, io: &io)
    probe = member.show()
    state = probe ?? member.recoveredState
    self.member = member
  }

  public mutating func step(_ event: NodeEvent<Payload>, io: inout NodeIO<Payload>) {
    member.step(event, io: &io)
    probe = member.show()
    state = probe ?? state
  }

  public private(set) var probe: ConsensusProbe?

  public static var handlesDiskErrors: Bool { true }

  public static func set(_ option: String, to value: Int64, in options: inout Options) -> Bool {
    options.overrides.append(OptionWord(option, value))
    var resolved = RaftSubjectOptions()
    return RaftUnderTest.set(option, to: value, in: &resolved)
  }
}
