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
  // Invariants copy the members that they read, so the large parts are on the heap.
  @CopyOnWrite private var member: RaftUnderTest
  private(set) var view: MemberView

  public var role: NodeRole { view.state.role }
  /// Whether the member considers itself the leader. A deposed leader may not know it yet.
  public var isLeader: Bool { role == .leader }
  public var term: UInt64 { view.state.term }
  /// The highest log index that the member knows to be committed.
  public var commitIndex: UInt64 { view.state.commit }
  /// The highest log index that the member has applied to its store.
  public var appliedIndex: UInt64 { view.state.applied }
  /// The index of the last entry in the member's log.
  public var lastIndex: UInt64 { view.state.lastIndex }

  /// The members that vote, in the configuration that this member has applied. A learner and a
  /// spare that waits to be added are not among them.
  public var voters: [NodeID] { view.voters.nodes }

  /// Returns the term of the log entry at `index`; nil if the log does not reach that far, or a
  /// snapshot has replaced the entry.
  public func term(at index: UInt64) -> UInt64? { view.term(at: index) }

  /// Returns the value that the member's store holds for a key of the load, which counts from 0.
  public func value(ofKey key: Int) -> Int64? { view.value(ofKey: key) }

  // MARK: The interface to the simulator

  public init(
    id: NodeID, peers: [NodeID], options: Options, image: DurableImage, io: inout NodeIO<Payload>
  ) {
    self.id = id
    var member = RaftUnderTest(
      id: id, peers: peers, options: options.resolved, image: image, io: &io)
    view = MemberView(of: &member)
    self.member = member
  }

  public mutating func step(_ event: NodeEvent<Payload>, io: inout NodeIO<Payload>) {
    view.prepareForStep()
    member.step(event, io: &io)
    view.update(from: &_member.wrappedValue)
  }

  public var probe: ConsensusProbe? { view.probe }

  public static var handlesDiskErrors: Bool { true }

  public static func set(_ option: String, to value: Int64, in options: inout Options) -> Bool {
    options.overrides.append(OptionWord(option, value))
    var resolved = RaftSubjectOptions()
    return RaftUnderTest.set(option, to: value, in: &resolved)
  }
}
