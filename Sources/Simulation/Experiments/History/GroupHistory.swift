import FedsimFederation
import FedsimPlans
import FedsimRaftCore
import FedsimRaftHost
import FedsimSimEngine
import FedsimSimKernel
import FedsimSimSystem

/// The history of one Raft group in a run, step by step: `while let step = history.next()`.
///
/// The steps contain every input of its Raft nodes and the fate of every message. Recording them
/// does not change the run.
public final class GroupHistory {
  private var simulation: Simulation
  private let cluster: ClusterID
  private let members: [MemberIndex]
  private let until: SimTime
  /// The steps that have been simulated but not yet returned.
  private var pending: ArraySlice<GroupStep> = []

  /// Starts the history of `plan.groups[group]` under `seed`, up to `until` or the end of the plan.
  public init(
    of plan: Plan, group: Int, seed: UInt64, until: SimDuration? = nil
  ) throws(ExperimentError) {
    var simulation = try Simulation(plan: plan, seed: seed)
    simulation.follow(ClusterID(group))
    simulation.start()
    cluster = ClusterID(group)
    members = simulation.system.engine.groups[cluster].members
    self.until = .zero + min(plan.duration, until ?? plan.duration)
    self.simulation = simulation
  }

  /// The configuration with which all members start.
  public var confState: ConfState { simulation.system.engine.members[members[0]].options.confState }

  /// The options of the first member's Raft node. The others differ only in ID and election
  /// timeout.
  public var raftOptions: RaftOptions { simulation.system.engine.members[members[0]].node.options }

  /// The entries that are on each member's disk now, by position.
  public var logs: [[Entry]] {
    members.map { simulation.system.engine.members[$0].node.storage.entries }
  }

  /// Simulates up to the next step and returns it; nil when there is none before the end.
  public func next() -> GroupStep? {
    while pending.isEmpty {
      let events = simulation.takeTracedEvents()
      pending = events.compactMap { GroupStep($0, of: cluster, simulation.system.engine) }[...]
      if pending.isEmpty, !simulation.handleNextEvent(until: until) { return nil }
    }
    return pending.popFirst()
  }
}
