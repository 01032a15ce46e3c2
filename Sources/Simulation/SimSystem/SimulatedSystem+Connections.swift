import FedsimSimClients
import FedsimSimEngine

// What the start and the end of a client's connection do to its operations and streams.
extension SimulatedSystem {
  mutating func handle(_ event: ConnectionEvent) {
    switch event {
    case .dialTimer(let id): if context.fireDialTimer(of: id) { useNewConnection(of: id) }
    case .goAway(let id, let generation):
      if context.clients.isCurrent(id, generation: generation) { context.redial(id) }
    case .closed(let id, let generation):
      guard context.clients.isCurrent(id, generation: generation) else { return }
      context.redial(id)
      endConnection(of: id, with: .reset, losesResponses: false)
    case .reset(let id):
      context.redial(id)
      endConnection(of: id, with: .reset)
    case .keepAliveTimeout(let id):
      guard context.fireKeepAliveTimeout(of: id) else { return }
      context.redial(id)
      endConnection(of: id, with: .silent)
    }
  }

  /// Replaces a dead connection. The requests on it get no error, and wait for their own timeouts.
  mutating func abandonConnection(of subchannel: SubchannelID) {
    context.redial(subchannel)
    context.closeConnection(of: subchannel)
    notifyClients(of: .connectionChanged(subchannel.client))
  }

  private mutating func useNewConnection(of subchannel: SubchannelID) {
    // The connection on which a GOAWAY came can outlast its member, if a cut holds the FIN.
    if context.hasBrokenConnection(subchannel) { endConnection(of: subchannel, with: .reset) }
    let waiting = context.useNewConnection(of: subchannel)
    notifyClients(of: .connectionChanged(subchannel.client))
    for id in waiting where !intercept(id, at: .started) { context.send(id) }
  }

  private mutating func endConnection(
    of subchannel: SubchannelID, with failure: RequestFailure, losesResponses: Bool = true
  ) {
    for id in context.closeConnection(of: subchannel)
    where losesResponses || !context.operations[id].isAnswered {
      context.operations[id].abort(failure)
      if !context.retryAfterFailure(id) { complete(id, .failed) }
    }
    notifyClients(of: .connectionChanged(subchannel.client))
  }
}
