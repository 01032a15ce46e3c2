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
    // The closure gets only small tables, because it would copy the context for every event.
    let regions = engine.runtimes.map(\.station.region)
    let requests = RequestsInFlight(
      operations: context.operations, memberRegions: regions,
      loadRegions: engine.plan.loads.map(\.region))
    var found: [MessageInFlight] = []
    var federationEvents: [(event: FederationEvent, arrival: SimTime)] = []
    PendingDelivery.forEach(in: engine) { delivery, arrival in
      switch delivery {
      case .raft(let message, let sender, let target, let sent):
        let (from, to) = (regions[sender.number], regions[target.number])
        found.append(
          MessageInFlight(content: .raft(message), from: from, to: to, sent: sent, arrival: arrival)
        )
      case .owner(let event):
        if let event = event.payload(as: FederationEvent.self), case .messageArrived = event {
          federationEvents.append((event, arrival))
        } else if let event = event.payload(as: RequestEvent.self),
          let message = requests.message(deliveredBy: event, at: arrival)
        {
          found.append(message)
        }
      }
    }
    return (found + agentMessages(deliveredBy: federationEvents)).filter { $0.from != $0.to }
  }

  private func agentMessages(deliveredBy events: [(event: FederationEvent, arrival: SimTime)])
    -> [MessageInFlight]
  {
    guard let federation = context.federation else { return [] }
    var found: [MessageInFlight] = []
    for (event, arrival) in events {
      guard let (message, from, to) = federation.message(deliveredBy: event) else { continue }
      found.append(
        MessageInFlight(content: .agent(message), from: from, to: to, sent: nil, arrival: arrival))
    }
    return found
  }
}

/// Finds the messages for which the events of clients' requests stand.
private struct RequestsInFlight {
  let operations: OperationTable
  let memberRegions: [Int]
  let loadRegions: [Int]

  /// Returns nil if `event` is not the arrival of a request or a response.
  func message(deliveredBy event: RequestEvent, at arrival: SimTime) -> MessageInFlight? {
    switch event {
    case .requestArrived(let attempt) where operations.isCurrent(attempt):
      let operation = operations[attempt.operation]
      let forwarder = operation.forwarder.map { memberRegions[$0.number] }
      return MessageInFlight(
        content: .request(operation.kind), from: forwarder ?? loadRegions[operation.load.number],
        to: memberRegions[operation.member.number], sent: operation.times.sent, arrival: arrival)
    case .responseArrived(let id) where operations.contains(id):
      let operation = operations[id]
      return MessageInFlight(
        content: .response, from: memberRegions[operation.contactedMember.number],
        to: loadRegions[operation.load.number], sent: nil, arrival: arrival)
    default: return nil
    }
  }
}
