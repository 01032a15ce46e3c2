import FedsimResults
import FedsimSimKernel

/// One fault: what, to whom, when, for how long. The run never decides to inject one by itself.
public struct ScenarioFault: Equatable, Sendable {
  public enum Start: Equatable, Sendable {
    case at(SimDuration)
    /// The election of the n-th leader of a group (the first is 1); any group when nil.
    case leaderElected(Int, group: Int?)
    /// The commit of this log index by a group's leader.
    case commitReached(Int, group: Int?)
    /// This long after another fault began (index in the plan).
    case afterFault(Int, delay: SimDuration)
    /// This long after an operator's step ended (index in the plan).
    case afterStep(Int, delay: SimDuration)
  }
  public enum MemberTarget: Equatable, Sendable {
    case member(group: Int, member: Int)
    /// Whoever leads the group when the fault strikes.
    case leader(group: Int)
    /// The members in a region: those of one cluster, or those of all clusters if `group` is nil.
    case region(Int, group: Int? = nil)

    /// The only cluster that the target is in; nil if it is in all clusters of a region.
    public var group: Int? {
      switch self {
      case .member(let group, _), .leader(let group): group
      case .region(_, let group): group
      }
    }
  }
  public enum Kind: Equatable, Sendable {
    /// The process dies; unsynced writes are lost; restarts when the fault ends.
    case crash(MemberTarget)
    /// All of the region's members and clients' access are gone until the fault ends.
    case regionLoss(region: Int)
    /// No packet passes from the sources to the targets; with `bothWays` nor back.
    case partition(from: [Endpoint], to: [Endpoint], bothWays: Bool)
    /// The link's median one-way delay becomes this (each way when both).
    case linkDelay(from: Int, to: Int, oneWay: SimDuration, bothWays: Bool)
    case linkLoss(from: Int, to: Int, partsPerMillion: Int64, bothWays: Bool)
    /// The same between two sides, of which some are single members.
    case memberLoss(from: [Endpoint], to: [Endpoint], partsPerMillion: Int64, bothWays: Bool)
    /// The process stops handling events; timers and mail pile up, then burst.
    case pause(MemberTarget)
    /// Each fsync takes this much longer.
    case slowDisk(MemberTarget, extra: SimDuration)
    /// Leadership is handed to the named member (an operator's `move-leader`); instantaneous.
    case transferLeader(group: Int, member: Int)
    /// A service's endpoints in one group go to `ready` and come back when the fault ends.
    case endpoints(service: Int, group: Int, ready: Int)
    /// A group's control plane asks all others for what is not shared with it; instantaneous.
    case overreach(group: Int)
    case kubernetes(KubernetesFault)

    /// The only cluster that the fault acts on; nil if it acts on a place or on the network.
    public var group: Int? {
      switch self {
      case .crash(let target), .pause(let target), .slowDisk(let target, _): target.group
      case .transferLeader(let group, _), .endpoints(_, let group, _), .overreach(let group): group
      case .kubernetes(let fault): fault.target.group
      case .regionLoss, .partition, .linkDelay, .linkLoss, .memberLoss: nil
      }
    }

    /// Whether nothing of it is in force afterwards.
    public var isInstant: Bool {
      switch self {
      case .transferLeader, .overreach: true
      case .crash, .regionLoss, .partition, .linkDelay, .linkLoss, .memberLoss, .pause, .slowDisk,
        .endpoints, .kubernetes:
        false
      }
    }
  }
  /// One side of a partition.
  public enum Endpoint: Equatable, Sendable {
    /// Everything in a region.
    case region(Int)
    case member(group: Int, member: Int)
  }

  public var kind: Kind
  public var start: Start
  /// nil: until the end of the run.
  public var duration: SimDuration?
  /// Whether a partition turns connections of control planes away, instead of swallowing all.
  public var refuses = false
  /// Whether a partition cuts its first side off from the world, and not only from the other side.
  public var isolates: Bool = false
  /// Short name for charts: "cut eu-west-1".
  public var text: String

  public init(kind: Kind, start: Start, duration: SimDuration?, text: String) {
    self.kind = kind
    self.start = start
    self.duration = duration
    self.text = text
  }
}

extension ScenarioFault.Kind {
  /// The setting that says how much a slow fault slows things down; nil for any other fault.
  package var slowdown: Setting? {
    switch self {
    case .linkLoss, .memberLoss: .faultLoss
    case .linkDelay: .faultRTT
    case .slowDisk: .faultDiskDelay
    case .crash, .regionLoss, .partition, .pause, .transferLeader, .endpoints, .overreach,
      .kubernetes:
      nil
    }
  }
}
