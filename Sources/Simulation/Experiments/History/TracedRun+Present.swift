import FedsimFederation
import FedsimPlans
import FedsimRaftCore
import FedsimResults
import FedsimSimClients
import FedsimSimEngine
import FedsimSimFederation
import FedsimSimKernel
import FedsimSimObservers
import FedsimSimSystem

/// A message on its way from one region to another. Regions are indexes into the plan's.
package struct MessageInFlight {
  package enum Content {
    case raft(Message)
    case agent(AgentMessage)
    case request(LoadPlan.Operation)
    case response
  }

  package let content: Content
  package let from: Int
  package let to: Int
  /// The time at which it left; nil if the run does not keep that.
  package let sent: SimTime?
  package let arrival: SimTime
}

// The state of a run between two events. Reading it adds nothing to the path of an event.
extension TracedRun {
  package var context: ClientContext { _read { yield simulation.system.context } }
  package var objects: NamedObjectObserver? { _read { yield simulation.observers.objects } }
  package var discovery: DiscoveryObserver? { _read { yield simulation.observers.discovery } }
  package var violations: [SafetyViolation] { simulation.observers.records.violations }

  /// The messages of Raft, of the federation and of etcd's clients that are between two regions.
  package var messagesInFlight: [MessageInFlight] {
    let context = context
    var found: [MessageInFlight] = []
    PendingDelivery.forEach(in: context.engine) { delivery, arrival in
      guard let message = MessageInFlight(delivery, arrival: arrival, context),
        message.from != message.to
      else { return }
      found.append(message)
    }
    return found
  }
}

extension MessageInFlight {
  /// Returns nil if `delivery` is not the arrival of a message.
  fileprivate init?(_ delivery: PendingDelivery, arrival: SimTime, _ context: ClientContext) {
    self.arrival = arrival
    switch delivery {
    case .raft(let message, let sender, let target, let time):
      (content, sent) = (.raft(message), time)
      (from, to) = (context.engine.region(of: sender), context.engine.region(of: target))
    case .owner(let event):
      if let event = event.payload(as: FederationEvent.self) {
        guard let found = context.federation?.message(deliveredBy: event) else { return nil }
        (content, sent, from, to) = (.agent(found.0), nil, found.from, found.to)
        return
      }
      switch event.payload(as: RequestEvent.self) {
      case .requestArrived(let attempt)? where context.operations.isCurrent(attempt):
        let operation = context.operations[attempt.operation]
        (content, sent) = (.request(operation.kind), operation.times.sent)
        from = operation.forwarder.map(context.engine.region) ?? context.region(of: operation)
        to = context.engine.region(of: operation.member)
      case .responseArrived(let id)? where context.operations.contains(id):
        let operation = context.operations[id]
        (content, sent) = (.response, nil)
        from = context.engine.region(of: operation.contactedMember)
        to = context.region(of: operation)
      default: return nil
      }
    }
  }
}

extension ClientContext {
  /// Returns the region of the client of `operation`.
  package func region(of operation: Operation) -> Int { loads[operation.load].plan.region }
}
