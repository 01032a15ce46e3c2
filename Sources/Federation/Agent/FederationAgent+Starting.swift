import FedsimControllers
import FedsimKeyValue
import FedsimSimKernel

// The start of an agent's controllers and servers.
extension FederationAgent {
  enum Start {
    /// The agent has been running since before the run, and all copies are current.
    case settled
    /// The whole cluster starts.
    case whole
    /// The controllers have won an election in a cluster whose API servers kept running.
    case takeover
  }

  mutating func start(_ epoch: UInt32, _ start: Start, _ context: inout AgentContext) {
    let isSettled = start == .settled
    isLeader = true
    if start != .takeover { writer.restart() }
    limits.restart()
    seen = context.store.revision
    hub?.start(epoch: epoch, isSettled: isSettled, &limits, &context)
    member?.start(epoch: epoch, start, &limits, &draws, &context)
    startPeers(isSettled: isSettled, &context)
    gossip?.start(isSettled: isSettled, &writer, &draws, &context)
    startDriftDetection(start, &context)
    if start != .takeover { startServers(isSettled: isSettled, &context) }
    for i in mirrors.indices {
      // A make-mirror beside its source does not start with its destination.
      if !isSettled, setup.watches.process?.isBesideSource == true,
        mirrors[i].reflector.phase == .stopped
      {
        continue
      }
      let cursor = context.store.record(of: context.catalogue.cursorKey(of: mirrors[i].origin))
      step(mirror: i, .started(cursor: cursor, epoch: epoch, isSettled: isSettled), &context)
      if isSettled { mirrors[i].beenRunning(at: context.now) }
    }
    correctDrift(&context)
  }

  mutating func stopControllers() {
    (isLeader, peers) = (false, nil)
    hub?.stop()
    member?.stop()
    gossip?.stop()
  }

  mutating func startServers(isSettled: Bool, _ context: inout AgentContext) {
    for i in servers.indices {
      step(server: i, .restarted, &context)
      servers[i].hasBeenRunning = isSettled
    }
  }

  /// Creates the rate limits of a hub or of its agent.
  mutating func setUpCalls() {
    guard cluster == setup.center else {
      limits = CallLimits(remote: setup.agents.limit, eventsTo: setup.center)
      guard let i = ordersMirror, let costs = setup.placement?.rules.hubCosts else { return }
      mirrors[i].budget.claimsNew = costs.new.before > 0
      mirrors[i].budget.claimsChanged = costs.changed.before > 0
      return
    }
    limits = hub?.makeLimits() ?? limits
    if hub?.paysForRelays == true { copies = nil }
  }
}

extension FederationAgent.Input {
  /// Whether the cluster's API servers handle this input, or it starts the controllers.
  var needsNoLeader: Bool {
    switch self {
    case .started, .controllersStarted, .serversStarted, .storeAdvanced: true
    case .message(.stream(let message), _): message.isForServer
    case .message(.write, _), .message(.renewal, _), .message(.probe, _), .wake(.server): true
    case .committed(let token, _), .rejected(let token), .outcomeUnknown(let token),
      .noSpace(let token):
      token.part == .writer
    case .message, .wake, .workloadChanged, .controllersStopped, .mirrorExited, .mirrorRestarted,
      .watchDataArrived, .watchConnectionFailed, .callConnectionFailed:
      false
    }
  }
}
