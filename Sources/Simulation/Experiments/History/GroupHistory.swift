import Federation
import Plans
import RaftCore
import RaftHost
import SimKernel

/// The history of one Raft group in a run, step by step: `while let step = history.next()`.
///
/// The steps contain every input of its cores, and the fate of every message. Watching changes
/// nothing in the run.
public struct GroupHistory: Sendable {
  private var world: Simulation
  private let group: ClusterID
  private let until: SimTime
  private var steps: [GroupStep] = []
  private var position = 0

  /// The history of `plan.groups[group]` under `seed`, up to `until` and the plan's end.
  public init(
    of plan: Plan, group: Int, seed: UInt64, until: SimDuration? = nil
  ) throws(ExperimentError) {
    world = try Simulation(plan: plan, seed: seed)
    self.group = ClusterID(group)
    self.until = min(world.engine.end, until.map { .zero + $0 } ?? world.engine.end)
    world.engine.follow(group: self.group)
    world.start()
    steps = world.engine.follower?.take() ?? []
  }

  /// The configuration with which the members start. All members are alike but for their ids and
  /// election timeouts.
  public var confState: ConfState { first.options.confState }

  /// The options of the members' cores; the id is that of the first.
  public var raftOptions: RaftOptions { first.node.options }

  private var first: Member { world.engine.members[world.engine.groups[group].firstMember] }

  /// The entries on each member's disk at present, by position.
  public var logs: [[Entry]] {
    world.engine.groups[group].members.map { world.engine.members[$0].node.storage.entries }
  }

  /// Simulates up to the next step; nil when there is none before the end.
  public mutating func next() -> GroupStep? {
    while position == steps.count {
      guard let event = world.engine.agenda.next(by: until) else { return nil }
      world.handle(event)
      position = 0
      steps = world.engine.follower?.take() ?? []
    }
    position += 1
    return steps[position - 1]
  }
}
