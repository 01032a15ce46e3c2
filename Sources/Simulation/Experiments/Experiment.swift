import FedsimPlans
import FedsimResults
import FedsimSimEngine
import FedsimSimKernel
import FedsimSimObservers
import FedsimSimSystem

public typealias ExperimentError = SetupError

/// A plan that can be run under any seed. A run is a pure function of plan and seed.
public struct Experiment: Sendable {
  /// The version of the event history. Digests can be compared only within one version.
  public static let traceFormat: Int = Release.traceFormat

  @Indirect public private(set) var plan: Plan

  public init(plan: Plan) { self.plan = plan }

  /// Simulates the plan under `seed`. If `control` stops the run, the result covers what was
  /// simulated until then.
  public func run(
    seed: UInt64, control: RunControl = RunControl()
  ) throws(ExperimentError) -> SeedResult {
    var simulation = try Simulation(plan: plan, seed: seed)
    simulation.start()
    let isComplete = simulation.run(control: control)
    return simulation.result(isComplete: isComplete)
  }
}

extension Experiment {
  /// Simulates the plan under `seed`, and returns `probe` with what it has recorded.
  public func watch(seed: UInt64, with probe: Probe) throws(ExperimentError)
    -> Probe
  {
    var simulation = try Simulation(plan: plan, seed: seed)
    simulation.observers.probe = probe
    simulation.system.engine.emitDetails()
    simulation.start()
    while simulation.observers.probe?.isDone(at: simulation.system.engine.now) == false,
      simulation.handleNextEvent(until: .zero + plan.duration)
    {}
    return simulation.observers.probe ?? probe
  }
}
