import FedsimRaftHost
import FedsimSimClients
import FedsimSimEngine
import FedsimSimFederation
import FedsimSimKernel

// Failures and restarts that affect the engine, the clients and the federation together.
extension SimulatedSystem {
  /// Kills the process of `member`. If the host survives, it resets the clients' connections;
  /// otherwise they get no response.
  mutating func crash(_ member: MemberIndex, hostSurvives: Bool) {
    guard engine.crash(member, hostSurvives: hostSurvives) else { return }
    context.servers[member].copying.reset()
    notifyClients(of: .memberCrashed(member, hostSurvives: hostSurvives))
    context.dropRequests(at: member, resetsConnections: hostSurvives)
    context.closeConnections(at: member, hostSurvives: hostSurvives)
    context.federation?.handleCrash(of: member, &context.engine)
  }

  /// Starts the process of `member`, with new `options` if there are any.
  mutating func restart(_ member: MemberIndex, with options: MemberOptions? = nil) {
    if engine.launch(member, with: options) { handleStart(of: member) }
  }

  /// Handles the start of `member`, whose first output is waiting to be dispatched.
  public mutating func handleStart(of member: MemberIndex) {
    let cluster = engine.cluster(of: member)
    context.federation?.reconnectAgent(of: cluster, &context.engine)
    dispatchPendingWork()
    engine.shortenFirstElection(of: member)
    dispatchPendingWork()
  }

  /// Crashes `member` and keeps it down, or ends one such fault and restarts it.
  mutating func setDown(_ member: MemberIndex, _ isDown: Bool, hostSurvives: Bool) {
    if isDown {
      engine.blockStart(member)
      crash(member, hostSurvives: hostSurvives)
    } else if engine.release(member) {
      restart(member)
    }
  }

  /// Stops `member` permanently, and removes it from the clients' endpoints.
  public mutating func retire(_ member: MemberIndex) {
    crash(member, hostSurvives: true)
    engine.setRetired(member, true)
    context.setEndpoint(member, isListed: false)
  }

  /// Destroys the host of `member`. Its clients are not told.
  mutating func destroy(_ member: MemberIndex) {
    engine.setDestroyed(member, true)
    crash(member, hostSurvives: false)
    engine.setRetired(member, true)
  }

  /// Starts a new or restored member, and adds it to the clients' endpoints.
  mutating func startAndAddToEndpoints(_ member: MemberIndex) {
    engine.setRetired(member, false)
    engine.setDestroyed(member, false)
    restart(member)
    context.setEndpoint(member, isListed: true)
  }

  /// Takes down `region` with its members, pods and clients, or ends one such loss. It comes back
  /// when the last has ended.
  mutating func setRegion(_ region: Int, isLost: Bool) {
    regionLosses[region, default: 0] += isLost ? 1 : -1
    guard regionLosses[region] == (isLost ? 1 : 0) else { return }
    if isLost { context.federation?.prepareForLoss(of: region, context.engine) }
    context.engine.setRegion(region, isLost: isLost, survivors: context.survivingStations)
    for load in context.loads.indices where context.loads[load].isLost(with: region) {
      if isLost { abandonOperations(of: load) } else { context.emit(.clientsReturned(load)) }
    }
    for member in engine.members.indices where engine.region(of: member) == region {
      setDown(member, isLost, hostSurvives: false)
    }
    for client in context.clients.indices
    where !isLost && context.loads[context.clients[client].load].isLost(with: region) {
      context.restart(client)
    }
    context.federation?.setRegion(region, isLost: isLost, &context.engine)
    notifyClients(of: .regionChanged(region, isLost: isLost))
    for cluster in engine.groups.indices { engine.updateReachableLeader(of: cluster) }
  }
}
