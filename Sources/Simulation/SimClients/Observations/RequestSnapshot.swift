import FedsimFederation
import FedsimPlans
import FedsimSimEngine
import FedsimSimKernel

/// The state of a request, kept so that it can still be examined after the request has failed.
public struct RequestSnapshot: Sendable {
  public let id: OperationID
  public let load: LoadIndex
  public let client: ClientIndex
  public let isWaitingForConnection: Bool
  public let kind: LoadPlan.Operation
  public let member: MemberIndex
  public let forwarder: MemberIndex?
  public let sent: SimTime
  public let failure: RequestFailure?
  public let call: (service: ServiceID, deadFor: SimDuration?)?

  public init(_ id: OperationID, _ operation: Operation) {
    (self.id, load, kind, member) = (id, operation.load, operation.kind, operation.member)
    (forwarder, sent) = (operation.forwarder, operation.times.sent)
    (client, isWaitingForConnection) = (operation.client, operation.isWaitingForConnection)
    (failure, call) = (operation.failure, operation.call)
  }
}
