import Plans
import SimKernel

extension Clients {
  /// The client has its answer: its session goes on from there.
  mutating func continueSession(
    _ operation: Operation, _ rule: LoadPlan.Session, _ engine: inout Engine
  ) {
    let l = operation.load
    loads[l].session.saw(operation.shown, of: operation.key)
    if operation.kind.isRead, operation.shown < operation.seen, rule != .accept {
      let region = engine.plan.regions[loads[l].plan.region].name
      engine.recorder.violated(
        "client.session", at: engine.now,
        "a client in \(region) saw version \(operation.seen) of "
          + "\(engine.keys.name(of: operation.key, in: engine.plan)), then read the older version "
          + "\(operation.shown)"
      )
    }
  }
}
