import FedsimSimKernel

/// Something that a test does to a running cluster.
package enum ClusterAction: Sendable {
  /// Cuts all links between these nodes and the others.
  case isolate([NodeID])
  /// Restores all links.
  case heal
  /// Cuts the power of a node, unless it is down.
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
  /// Whether a client still waits for a response.
  var isRequestInFlight: Bool { get }

  /// Returns the response to the latest request that was sent to `node`; nil if none came in time.
  func lastReply(from node: NodeID) -> ClientReply?
  /// Handles the next event, and returns false if none is due by `time`.
  func handleNextEvent(by time: SimTime) -> Bool
  /// Moves the clock to `time`. No event may be due before it.
  func skip(to time: SimTime)
  /// Carries out `action` now. The nodes that it names must exist.
  func perform(_ action: ClusterAction)
  /// Returns the result. The run cannot continue afterward.
  func conclude() -> RunResult
}

/// A world whose faults and requests come from its caller. Its trial must have neither, and no
/// healing.
@usableFromInline package final class SteppedWorld<Node: SimulatedNode, Observer: WorldObserver> {
  private var world: World<Node, Observer>

  @usableFromInline package init(_ world: consuming World<Node, Observer>) { self.world = world }
}

extension SteppedWorld: SteppedRun {
  package var trial: Trial { world.trial }
  package var nodes: ContiguousArray<Node?> { world.nodes }
  package var now: SimTime { world.now }
  package var events: UInt64 { world.eventCount }
  package var digest: RunDigest { world.digest }
  package var history: [OperationRecord] { world.history }
  package var isRequestInFlight: Bool { world.clients.contains { $0.call != nil } }

  package var hasEnded: Bool {
    world.isOver || world.hasObserverFinding || events >= world.trial.eventLimit
  }

  package func lastReply(from node: NodeID) -> ClientReply? {
    world.clients.first { $0.script.first == node }?.lastReply
  }

  package func handleNextEvent(by time: SimTime) -> Bool { world.handleNextEvent(by: time) }
  package func skip(to time: SimTime) { world.present = time }
  package func conclude() -> RunResult { world.conclude() }

  package func perform(_ action: ClusterAction) {
    switch action {
    case .isolate(let group): isolate(group)
    case .heal: heal()
    case .crash(let node): if world.nodes[node.index] != nil { inject(.crash, .nodes([node])) }
    case .start(let node): if world.nodes[node.index] == nil { start(node) }
    case .send(let command, let node, let timeout): send(command, to: node, timeout: timeout)
    }
  }

  private func isolate(_ group: [NodeID]) {
    let others = world.nodes.indices.map { NodeID($0) }.filter { !group.contains($0) }
    inject(.cut, group.count == 1 ? .nodes(group) : .groups([group, others]))
  }

  private func inject(_ kind: FaultKind, _ target: FaultTarget) {
    let index = world.trial.faults.faults.count
    let fault = Fault(id: index + 1, kind, target, at: .at(now))
    world.trial.faults.faults.append(fault)
    world.faults.begun.append(false)
    world.begin(index, trigger: nil)
  }

  private func heal() {
    for index in recordEndOfFaults(where: { $0.kind == .cut }) { world.end(index) }
  }

  private func start(_ node: NodeID) {
    recordEndOfFaults { $0.kind == .crash && $0.target == .nodes([node]) }
    world.startIfDown(node, world.machines[node.index].starts)
  }

  /// Gives the matching faults that have no end yet their duration, and returns their indexes.
  @discardableResult private func recordEndOfFaults(where matches: (Fault) -> Bool) -> [Int] {
    var ended: [Int] = []
    let now = now
    for (index, fault) in world.trial.faults.faults.enumerated() {
      guard fault.duration == nil, matches(fault), case .at(let start) = fault.start else {
        continue
      }
      world.trial.faults.faults[index].duration = now - start
      ended.append(index)
    }
    return ended
  }

  private func send(_ command: ClientCommand, to node: NodeID, timeout: SimDuration) {
    let slot = world.clients.firstIndex { $0.script.first == node } ?? addClient(beside: node)
    let operation = PlannedOperation(command, .at(now))
    world.trial.clients[slot].operations.append(operation)
    world.clients[slot].script.timeout = timeout
    world.clients[slot].node = node
    world.clients[slot].lastReply = nil
    world.clients[slot].extra = [command]
    world.call(slot)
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
