import FedsimFederation
import FedsimPlans
import FedsimRaftHost
import FedsimResults
import FedsimSimClients
import FedsimSimEngine
import FedsimSimFederation
import FedsimSimKernel
import FedsimSimObservers
import FedsimSimSystem

/// A run that reports its events while it is simulated. Its history is that of an ordinary run with
/// the same seed.
package final class TracedRun {
  var simulation: Simulation
  private var hasStarted: Bool = false
  /// The followed request, and the time at which it is due.
  private var followed: (id: OperationID, due: SimTime)?
  /// The followed request as it was after the previous event; nil while it is not in flight.
  private var previous: Operation?
  private var isWaitingForReadRound: Bool = false
  private var pending: [RunEvent] = []

  /// With `tracesSystem`, the run also reports what happens above Raft.
  package init(plan: Plan, seed: UInt64, tracesSystem: Bool = false) throws(ExperimentError) {
    simulation = try Simulation(plan: plan, seed: seed)
    simulation.observers.traced = []
    simulation.observers.tracesSystem = tracesSystem
    simulation.system.engine.tracesSystem = tracesSystem
  }

  /// The engine, as the latest event has left it.
  package var engine: Engine { _read { yield simulation.system.engine } }

  /// Reports the Raft activity of `cluster`, and the stages of `request`, from now on. The
  /// request comes from an earlier run with the same seed.
  package func follow(_ cluster: ClusterID, request: EndedRequest? = nil) {
    simulation.follow(cluster)
    if let request, case .client(let id) = RequestOwner(request.id) { followed = (id, request.due) }
  }

  /// Stops reporting the Raft activity of `cluster`.
  package func unfollow(_ cluster: ClusterID) {
    simulation.system.engine.emitRaftActivity(of: cluster, isOn: false)
  }

  /// Simulates up to `limit`, and passes each event to `consume`, which returns whether to go on.
  /// `progress` is called now and then, and does the same. Returns false if `progress` stopped it.
  package func run(
    until limit: SimTime, progress: () -> Bool, consume: (RunEvent) -> Bool
  ) -> Bool {
    if !hasStarted { simulation.start() }
    hasStarted = true
    var handled = 0
    repeat {
      collectEvents()
      if !pending.isEmpty {
        var goesOn = true
        for event in pending where !consume(event) { goesOn = false }
        pending.removeAll(keepingCapacity: true)
        guard goesOn else { return true }
      }
      handled += 1
      if handled % 4_096 == 0, !progress() { return false }
    } while handleNextEvent(until: limit)
    return true
  }

  /// Ends a run that has been simulated to its end, and returns its result. `consume` gets what is
  /// reported only then, such as the copies that are still missing.
  package func finish(consume: (RunEvent) -> Void) -> SeedResult {
    let result = simulation.result(isComplete: true)
    for event in simulation.takeTracedEvents() { consume(event) }
    return result
  }

  private func handleNextEvent(until limit: SimTime) -> Bool {
    guard let delivery = simulation.system.engine.advance(until: limit) else { return false }
    if let operation = previous, case .owner(let event) = delivery,
      let event = event.payload(as: RequestEvent.self), event.operation == followed?.id
    {
      recordArrival(event, of: operation)
    }
    simulation.handle(delivery)
    return true
  }

  /// Records the arrival of a message of the followed request, before it is handled.
  private func recordArrival(_ event: RequestEvent, of operation: Operation) {
    switch event {
    case .requestArrived(let attempt)
    where simulation.system.context.operations.isCurrent(attempt)
      && !engine.runtimes[operation.member].isPaused:
      pending.append(.request(.arrived(at: operation.member)))
    case .forwardedResponseArrived: pending.append(.request(.relayed))
    case .responseArrived: pending.append(.request(.responseArrived(error: nil)))
    case .failureArrived:
      guard let failure = operation.failure else { return }
      pending.append(.request(.responseArrived(error: failure.text)))
    default: break
    }
  }

  /// Queues what the latest event has caused, with the followed request's stages around the steps
  /// of Raft that lie between them.
  private func collectEvents() {
    let events = simulation.takeTracedEvents()
    guard let (id, due) = followed, simulation.system.context.operations.contains(id, due: due)
    else {
      previous = nil
      if !events.isEmpty { pending += events }
      return
    }
    let operation = simulation.system.context.operations[id]
    if operation.isWaitingForConnection {
      pending += events + [.request(.waitsForConnection(to: operation.member))]
      previous = nil
      return
    }
    let isNewAttempt =
      previous?.times.sent != operation.times.sent || previous?.attempts != operation.attempts
    let before = isNewAttempt ? nil : previous
    if isNewAttempt {
      let subchannel = simulation.system.context.clients[operation.subchannel]
      let delay = engine.network.medianDelay(of: subchannel.path.out)
      pending.append(
        .request(.sent(to: operation.contactedMember, over: subchannel.connection, delay: delay)))
      isWaitingForReadRound = false
    }
    if operation.times.processed != before?.times.processed ?? .zero {
      pending.append(.request(.admitted))
      isWaitingForReadRound = operation.kind.isLinearizableRead && operation.failure == nil
    }
    if operation.forwarder != before?.forwarder {
      pending.append(.request(.forwarded(to: operation.member)))
    }
    if isWaitingForReadRound, !engine.members[operation.member].isWaitingForReadRound(id.request) {
      isWaitingForReadRound = false
      pending.append(.request(.joinedReadRound))
    }
    pending += events
    if operation.hasResponded, before?.hasResponded != true { pending.append(.request(.responded)) }
    previous = operation
  }
}

extension Operation {
  /// Whether the response or the error of the current attempt has left its member.
  fileprivate var hasResponded: Bool { isAnswered && unsentBytes == 0 }
}
