import Federation
import KeyValue
import Plans
import RaftHost
import SimKernel

// The orders of operators to a hub, about its members and its placement.
extension Simulation {
  /// Step `s` has cluster `g` emptied, or takes that back, and waits until objects are where they
  /// are to be then.
  mutating func setDrained(_ s: Int, _ g: ClusterID, _ isDrained: Bool) {
    write(s, ClusterRecord(isDrained: isDrained).value, under: .cluster, of: g)
  }

  /// Step `s` puts its placement in the place of the one before.
  mutating func changePlacement(_ s: Int) {
    guard let hub = federation?.setup.authority else { return fail(step: s) }
    write(s, PolicyRecord(number: engine.plan.policy(of: s)).value, under: .policy, of: hub)
  }

  private mutating func write(
    _ s: Int, _ value: Value, under role: ObjectRole, of cluster: ClusterID
  ) {
    guard let hub = federation?.setup.authority else {
      return fail(step: s)
    }
    let key = engine.keys.catalogue.key(role, of: engine.keys.catalogue.cursorKey(of: cluster))
    guard let store = federation?.localStore(hub, &engine) else { return }
    wake(s, after: Self.askAgainAfter)
    guard store.record(of: key)?.value == value else {
      return engine.proposeAside(
        .mutations([.put(key, value)]), request: .none,
        at: federation?.readsFrom[hub] ?? MemberPlace(0))
    }
    if operators.steps[s].stage == 0 { return operators.steps[s].enter(1, at: engine.now) }
    guard federation?.planes[hub].isMoving(store, engine.keys.catalogue) != true else { return }
    let left =
      value != ClusterRecord(isDrained: true).value
      ? 0
      : engine.keys.catalogue.keys(ownedBy: hub).count {
        store.hasWork(on: $0, for: cluster, engine.keys.catalogue)
      }
    if left == 0 { return succeed(step: s) }
    fail(step: s, "\(left) \(left == 1 ? "object fits" : "objects fit") in no other cluster")
  }
}

extension Plan {
  /// The number of the placement policy that step `s` puts in force.
  func policy(of s: Int) -> Int {
    steps[...s].count { step in
      if case .changePlacement = step.kind { true } else { false }
    }
  }

  /// The placements that steps put in force, in their order.
  var laterPlacements: [FederationPlan.Placement] {
    steps.compactMap { step in
      if case .changePlacement(let placement) = step.kind { placement } else { nil }
    }
  }
}
