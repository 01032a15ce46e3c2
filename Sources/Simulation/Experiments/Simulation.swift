import FedsimFederation
import FedsimPlans
import FedsimResults
import FedsimSimEngine
import FedsimSimKernel
import FedsimSimObservers
import FedsimSimSystem

/// One run of a plan: the simulated system, the operators that act on it, and its observers.
struct Simulation {
  var system: SimulatedSystem
  var operators: Operators
  var observers: Observers

  /// Builds the run. Nothing is scheduled until `start` is called.
  init(plan: Plan, seed: UInt64) throws(ExperimentError) {
    system = try SimulatedSystem(plan: plan, seed: seed)
    operators = Operators(plan: plan)
    observers = Observers(system.context)
  }

  /// Schedules the first events, and starts the elections of the preferred leaders.
  mutating func start() {
    system.startMembersAndClients()
    operators.start(&system.engine)
    system.startLeadersAndFederation()
    finishEvent()
  }

  /// Handles the next event. Returns false if none is due by `limit`.
  mutating func handleNextEvent(until limit: SimTime) -> Bool {
    guard let delivery = system.engine.advance(until: limit) else { return false }
    handle(delivery)
    return true
  }

  /// Passes an event that the engine has just taken from its queue to its owner.
  mutating func handle(_ delivery: Delivery) {
    switch delivery {
    case .memberEvent: break
    case .memberStarted(let member): system.handleStart(of: member)
    case .memberRemoved(let member): system.retire(member)
    case .owner(let event):
      if let event = event.payload(as: OperatorEvent.self) {
        operators.handle(event, &system)
      } else {
        system.handle(event)
      }
    }
    finishEvent()
    guard observers.isSampleDue(at: system.engine.now) else { return }
    system.context.letObserversSample(
      to: &observers, isUnderMaintenance: operators.isAnyStepRunning)
  }

  /// Handles all events up to `limit`, or up to the end of the plan, and reports the progress to
  /// `control`. Returns false if `control` stopped the run.
  @discardableResult mutating func run(
    until limit: SimTime? = nil, control: RunControl = RunControl()
  ) -> Bool {
    let limit = limit ?? system.engine.end
    var handled = 0
    while handleNextEvent(until: limit) {
      handled += 1
      guard handled % 4_096 == 0 else { continue }
      control.report(
        simulatedNanoseconds: system.engine.now.nanoseconds, events: system.engine.eventCount)
      if control.isStopped { return false }
    }
    control.report(simulatedNanoseconds: limit.nanoseconds, events: system.engine.eventCount)
    return true
  }

  /// Ends the run and returns its result. An incomplete run ends at its last event.
  mutating func result(isComplete: Bool) -> SeedResult {
    let end = isComplete ? system.engine.end : system.engine.now
    operators.countUnfinishedStepsAsFailed(&system.engine)
    if isComplete { system.context.markIdleLoads() }
    observers.isClosing = true
    system.finish(at: end)
    finishEvent()
    return observers.result(of: system.context, at: end, isComplete: isComplete)
  }

  /// Dispatches what the current event has left pending, and passes its observations on.
  private mutating func finishEvent() {
    system.dispatchPendingWork()
    if !system.notices.isEmpty {
      for notice in system.notices { operators.handle(notice, &system) }
      system.notices.removeAll(keepingCapacity: true)
    }
    system.context.deliverObservations(to: &observers)
  }
}
