import SimKernel

/// Turns many deadlines into few wakes: asks for one only if none is due by then.
struct Alarm: Sendable {
  private var planned = SimTime.distantFuture

  /// Makes sure that `part` is woken by `deadline`.
  mutating func plan(
    _ part: AgentComponent, at deadline: SimTime, now: SimTime, into effects: inout [AgentEffect]
  ) {
    guard deadline < planned else { return }
    planned = deadline
    effects.append(.wake(part, at: max(deadline, now)))
  }

  /// A wake came.
  mutating func rang(at now: SimTime) {
    if planned <= now { planned = .distantFuture }
  }
}
