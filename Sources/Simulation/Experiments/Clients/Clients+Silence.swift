import Plans
import SimKernel
import SimNetwork
import Workloads

// Clients that ping their members give up a connection on which nothing comes.
extension Clients {
  /// A fault began or ended: clients with `keepAlive` will find out which members are silent now.
  mutating func reviewSilence(_ engine: inout Engine) {
    for l in loads.indices {
      guard let patience = loads[l].plan.keepAlive else { continue }
      for (position, m) in loads[l].members.enumerated() {
        let isSilent =
          engine.runtimes[m].isPaused || engine.network.isCut(loads[l].toMember[position])
          || engine.network.isCut(loads[l].fromMember[position])
        guard isSilent else {
          loads[l].silentSince[m] = nil
          continue
        }
        guard loads[l].silentSince[m] == nil else { continue }
        loads[l].silentSince[m] = engine.now
        engine.agenda.schedule(
          .connectionSilent(load: l, member: m), at: engine.now + patience, .client,
          actor: engine.actors.clients(of: l))
      }
    }
  }

  /// Whether clients of load `l` still wait for a sign of member `m`, which is silent.
  mutating func isHoldingOn(to m: MemberPlace, _ l: LoadPlace, _ engine: inout Engine) -> Bool {
    guard let patience = loads[l].plan.keepAlive,
      let since = loads[l].silentSince[m]
    else { return false }
    return engine.now - since < patience
  }

  /// The requests of load `l` that wait for member `m`, oldest first.
  mutating func waiting(for m: MemberPlace, _ l: LoadPlace) -> [OperationID] {
    loads[l].open.all.filter { id in
      servingMember(of: id) == m && operations[id.slot]?.kind.namesService == false
    }
  }
}

extension Simulation {
  /// Clients of load `l` close their connection to member `m` if it has been silent all the time.
  mutating func loseConnection(of l: LoadPlace, to m: MemberPlace) {
    guard clients.loads[l].silentSince[m] != nil,
      !clients.isHoldingOn(to: m, l, &engine)
    else { return }
    clients.loads[l].endpoints.failed(m, at: engine.now)
    for id in clients.waiting(for: m, l) {
      clients.operations[id.slot]?.isAnswered = true
      clients.operations[id.slot]?.unsent = 0
      clients.operations[id.slot]?.failure = .silent
      receiveFailure(id)
    }
  }
}
