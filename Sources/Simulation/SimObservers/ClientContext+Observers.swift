import FedsimSimClients
import FedsimSimEngine
import FedsimSimKernel

extension ClientContext {
  /// Passes the observations of this event to `observers`, and discards them.
  public mutating func deliverObservations(to observers: inout Observers) {
    if !observations.isEmpty {
      var pending: [RunObservation] = []
      swap(&pending, &observations)
      let now = engine.now
      pending.drain {
        if observers.tracesSystem { traceObservation($0, to: &observers) }
        observers.consume($0, at: now, &self)
      }
      swap(&pending, &observations)
      endedOperations.empty()
    }
    guard engine.hasObservations else { return }
    for observation in engine.observations { observers.consume(observation, engine) }
    engine.clearObservations()
  }

  /// Lets `observers` sample the current state. It is mutating only to avoid a copy of `self`.
  @inline(never) public mutating func letObserversSample(
    to observers: inout Observers, isUnderMaintenance: Bool
  ) {
    observers.sample(self, isUnderMaintenance: isUnderMaintenance)
  }

  /// It is mutating only to avoid a copy of `self`.
  @inline(never) private mutating func traceObservation(
    _ observation: RunObservation, to observers: inout Observers
  ) { observers.recordForTrace(observation, self) }
}
