import Plans
import Results
import SimKernel

/// A plan that can be run under any seed. A run is a pure function of plan and seed.
public struct Experiment: Sendable {
  /// Version of the history that a plan and a seed give; a digest can only be compared within one.
  public static let traceFormat: Int = Release.traceFormat

  public let plan: Plan

  public init(plan: Plan) { self.plan = plan }

  /// Simulates the plan under `seed`.
  ///
  /// `control` may stop it between two events; the result then covers what was simulated.
  public func run(
    seed: UInt64, control: RunControl = RunControl()
  ) throws(ExperimentError) -> SeedResult {
    var world = try Simulation(plan: plan, seed: seed)
    world.start()
    var countdown = 4_096
    var isComplete = true
    while let event = world.engine.agenda.next(by: world.engine.end) {
      world.handle(event)
      countdown -= 1
      if countdown == 0 {
        countdown = 4_096
        control.report(
          simulatedNanoseconds: world.engine.now.nanoseconds, events: world.engine.agenda.delivered)
        if control.isStopped {
          isComplete = false
          break
        }
      }
    }
    control.report(
      simulatedNanoseconds: isComplete
        ? world.engine.end.nanoseconds : world.engine.now.nanoseconds,
      events: world.engine.agenda.delivered)
    return world.result(isComplete: isComplete)
  }
}
