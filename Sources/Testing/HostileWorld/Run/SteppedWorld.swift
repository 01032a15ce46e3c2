import FedsimSimKernel

/// Something that a test does to a running cluster.
package enum ClusterAction: Sendable {
  /// Cuts all links between these nodes and the others.
  case isolate([NodeID])
  /// Begins a fault. Its ID and its times are replaced.
  case inject(Fault)
  /// Ends all faults, but starts no node.
  case heal
  /// Cuts the power of a node if it is running, and keeps it down.
  case crash(NodeID)
  /// Starts a node, unless it is running.
  case start(NodeID)
  /// Lets a client beside a node send it one request.
  case send(ClientCommand, to: NodeID, timeout: SimDuration)
}

/// A run that its caller advances event by event. The protocol hides the type of the observer.
package protocol SteppedRun<Node>: AnyObject {
  associatedtype Node: SimulatedNode

  /// The trial, with the faults and requests so far.
  var trial: Trial { get }
  /// The nodes by index. One that is down is nil.
  var nodes: ContiguousArray<Node?> { get }
  var now: SimTime { get }
  /// The number of events so far.
  var events: UInt64 { get }
  /// The digest of those events.
  var digest: RunDigest { get }
  var history: [OperationRecord] { get }
  /// Whether a violation or a limit has ended the run.
  var hasEnded: Bool { get }
  /// The nodes that have halted themselves, and that their supervisor will start again.
  var haltedNodes: [NodeID] { get }
  /// The faults that have had no effect so far.
  var ineffectiveFaults: [Fault] { get }

  /// Returns whether the client beside `node` still waits for a response.
  func awaitsReply(from node: NodeID) -> Bool
  /// Returns the response to the latest request that was sent to `node`; nil if none came in time.
  func lastReply(from node: NodeID) -> ClientReply?
  /// Handles the next event, and returns false if none is due by `time`.
  func handleNextEvent(by time: SimTime) -> Bool
  /// Moves the clock to `time`. No event may be due before it.
  func skip(to time: SimTime)
  /// Returns the reason why `fault` cannot begin now, or would do nothing; nil if there is none.
  func problem(with fault: Fault) -> String?
  /// Carries out `action` now. Its nodes must exist, and a fault must have no problem.
  func perform(_ action: ClusterAction)
  /// Returns the result. The run cannot continue afterward.
  func conclude() -> RunResult
}

/// A world whose faults and requests come from its caller. Its trial must have neither, and no
/// healing.
@usableFromInline package final class SteppedWorld<Node: SimulatedNode, Observer: WorldObserver> {
  var world: World<Node, Observer>

  @usableFromInline package init(_ world: consuming World<Node, Observer>) { self.world = world }
}

extension SteppedWorld: SteppedRun {
  package var trial: Trial { world.trial }
  package var nodes: ContiguousArray<Node?> { world.nodes }
  package var now: SimTime { world.now }
  package var events: UInt64 { world.eventCount }
  package var digest: RunDigest { world.digest }
  package var history: [OperationRecord] { world.history }
  package var haltedNodes: [NodeID] { world.halted.nodes }

  package var hasEnded: Bool {
    world.isOver || world.hasObserverFinding || events >= world.trial.eventLimit
  }

  package func awaitsReply(from node: NodeID) -> Bool {
    slot(beside: node).map { world.clients[$0].call != nil } ?? false
  }

  package func lastReply(from node: NodeID) -> ClientReply? {
    slot(beside: node).flatMap { world.clients[$0].lastReply }
  }

  package func handleNextEvent(by time: SimTime) -> Bool { world.handleNextEvent(by: time) }
  package func skip(to time: SimTime) { world.present = time }
  package func conclude() -> RunResult { world.conclude() }

  package func perform(_ action: ClusterAction) {
    switch action {
    case .isolate(let group): isolate(group)
    case .inject(let fault): inject(fault)
    case .heal: heal()
    case .crash(let node): crash(node)
    case .start(let node): if world.nodes[node.index] == nil { start(node) }
    case .send(let command, let node, let timeout): send(command, to: node, timeout: timeout)
    }
  }

  private func send(_ command: ClientCommand, to node: NodeID, timeout: SimDuration) {
    let slot = slot(beside: node) ?? addClient(beside: node)
    let operation = PlannedOperation(command, .at(now))
    for index in trial.clients.indices where trial.clients[index].first == node {
      world.trial.clients[index].operations.append(operation)
    }
    world.clients[slot].script.timeout = timeout
    world.clients[slot].node = node
    world.clients[slot].lastReply = nil
    world.clients[slot].extra = [command]
    world.call(slot)
  }

  /// Returns the index of the client beside `node`; nil if it has sent no request yet.
  private func slot(beside node: NodeID) -> Int? {
    world.clients.firstIndex { $0.script.id == node.index + 1 }
  }

  /// Adds a client with the number of `node`, such as c2 for n2, and returns its index.
  private func addClient(beside node: NodeID) -> Int {
    let region = world.trial.network.region(of: node)
    let script = ClientScript(id: node.index + 1, region: region, first: node)
    var client = ClientState(script)
    client.retries = false
    world.trial.clients.append(script)
    world.clients.append(client)
    return world.clients.count - 1
  }
}
