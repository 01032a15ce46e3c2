import ConsensusTesting
import FedsimRaftSubject

extension EtcdMember {
  /// The settings of every member. The defaults are etcd's.
  public struct Options: Sendable {
    /// The shortest time without a leader after which a member campaigns. Each member draws a time
    /// between this and twice as much.
    public var electionTimeout: SimDuration
    /// The time between a leader's heartbeats; nil for a tenth of `electionTimeout`.
    public var heartbeatInterval: SimDuration?
    /// Whether a member asks for support before it increases its term.
    public var preVote: Bool
    /// Whether a leader steps down when it no longer hears from a quorum.
    public var checkQuorum: Bool
    /// The most bytes of entries in one append, which always has at least one entry. With 0, a
    /// follower receives entries one by one.
    public var maxSizePerMessage: Int = 1 << 20
    /// Whether a `TestCluster` drives the members.
    var isScripted: Bool = false
    /// The known bugs with which fedsim's own tests check that the trials find them.
    package var mutants: [Mutant] = []
    /// The internal limits that a trial has changed.
    var overrides: [OptionWord] = []

    public init(
      electionTimeout: SimDuration = .seconds(1), heartbeatInterval: SimDuration? = nil,
      preVote: Bool = true, checkQuorum: Bool = true
    ) {
      self.electionTimeout = electionTimeout
      self.heartbeatInterval = heartbeatInterval
      self.preVote = preVote
      self.checkQuorum = checkQuorum
    }

    private var heartbeat: SimDuration { heartbeatInterval ?? electionTimeout / 10 }

    /// The reason why etcd would not start with these settings; nil if it would.
    var problem: String? {
      guard .milliseconds(5) ... .seconds(50) ~= electionTimeout else {
        return "electionTimeout is \(electionTimeout.text), must be 5 ms to 50 s"
      }
      guard maxSizePerMessage >= 0 else {
        return "maxSizePerMessage is \(maxSizePerMessage), must be 0 or more"
      }
      let allowed = min(.milliseconds(1), electionTimeout / 10)...electionTimeout / 5
      guard !allowed.contains(heartbeat) else { return nil }
      return "heartbeatInterval is \(heartbeat.text), must be \(allowed.lowerBound.text) to "
        + "\(allowed.upperBound.text), which is a fifth of electionTimeout"
    }

    /// The options of the internal member. There must be no `problem`.
    var resolved: RaftSubjectOptions {
      var options = RaftCheck().planting(mutants).options
      options.heartbeat = heartbeat
      options.electionTicks = Int(electionTimeout.nanoseconds / heartbeat.nanoseconds)
      options.preVote = preVote
      options.checkQuorum = checkQuorum
      options.maxSizePerMessage = UInt64(maxSizePerMessage)
      options.isScripted = isScripted
      for word in overrides { _ = RaftUnderTest.set(word.name, to: word.value, in: &options) }
      return options
    }
  }
}
