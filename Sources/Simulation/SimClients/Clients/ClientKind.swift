import FedsimFederation
import FedsimPlans
import FedsimSimEngine

/// A kind of client with a state and a protocol of its own, such as lease holders or watchers.
///
/// It owns the events that it schedules and the operations that it begins. To add a kind, write a
/// conforming type in a folder of its own and list it in `SimulatedSystem.clientKinds`. It reports
/// its metrics with `EngineObservation.count` and `sample`.
public protocol ClientKind: Sendable {
  associatedtype Event: EventPayload

  /// The operations of a load's mix that this kind owns. There are none by default.
  static var operations: [LoadPlan.Operation] { get }

  /// Returns whether `load` needs this kind: by default, if its mix has one of `operations`.
  static func isUsed(by load: LoadPlan) -> Bool

  /// Creates the kind's state. It is called only if a load of the plan uses the kind.
  init(_ context: inout ClientContext)

  /// Whether the kind needs to hear of every step of a member, as by default. Otherwise it may miss
  /// `memberResponded`, and the steps that neither apply an entry nor change a role.
  var followsEveryStep: Bool { get }

  /// Starts the `count` clients of a load that uses this kind; an open loop has 0. Returns true if
  /// the kind begins their operations itself, and false to leave that to the load's arrivals.
  mutating func claimClients(of load: LoadIndex, count: Int, _ context: inout ClientContext) -> Bool

  mutating func handle(_ event: Event, _ context: inout ClientContext)

  /// Unwraps `event`, which this kind must have scheduled, and handles it. No kind implements this;
  /// it is a requirement so that the compiler specializes it for each.
  mutating func handle(wrapped event: OwnerEvent, _ context: inout ClientContext)

  /// Acts on one of the kind's operations at `stage`. Returns true to replace the default behavior.
  mutating func intercept(
    _ id: OperationID, at stage: OperationStage, _ context: inout ClientContext
  ) -> Bool

  /// Receives one of the kind's operations when it has ended. It is called exactly once for each.
  mutating func complete(
    _ id: OperationID, _ operation: Operation, _ outcome: OperationOutcome,
    _ context: inout ClientContext)

  mutating func handle(_ change: SystemChange, _ context: inout ClientContext)
}

/// A point in the life of an operation at which its owner can replace the default behavior.
public enum OperationStage: Sendable {
  /// A load has begun the operation, or the connection for which it has waited is ready. By default
  /// it is sent to the next endpoint.
  case started
  /// The member is ready to serve the request. By default it executes the read or write.
  case admitted(MemberIndex)
  /// The client has received the response. By default the operation succeeds.
  case responded
  /// The operation is about to fail with a timeout. By default its member is checked for health.
  case timedOut
  /// That check is done. By default the operation fails, and otherwise it waits for another
  /// timeout.
  case givingUp
}

/// A change of the simulated system of which every kind of client is notified.
public enum SystemChange: Sendable {
  /// `Engine.output` holds the member's output, and nothing of it has been sent yet.
  case memberStepped(MemberIndex)
  /// The messages and responses in `Engine.output` have been sent.
  case memberResponded(MemberIndex)
  case memberCrashed(MemberIndex, hostSurvives: Bool)
  /// A connection of this client has ended with its streams, or has become ready.
  case connectionChanged(ClientIndex)
  /// A fault is about to begin or end, or a step other than a rollout is about to act.
  case operatorActs
  /// A fault has begun or ended.
  case faultChanged
  case regionChanged(Int, isLost: Bool)
  /// The fault with this index begins or ends. `members` are the etcd members that it names.
  case kubernetesFault(Int, KubernetesFault, members: [MemberIndex], begins: Bool)
  /// All machines that one cluster has in a region are permanently lost.
  case siteDestroyed(ClusterID, region: Int)
  /// These members, which are still down, have become a new cluster in place of the old one.
  case clusterRebuilt(ClusterID, founders: [MemberIndex])
  /// The step with this index, which changes a Deployment, begins.
  case rolloutDue(Int)
  /// The step with this index, which sends one request, begins. It ends with the step event that
  /// has this `token`.
  case requestDue(Int, token: UInt32)
  /// The federation has requests for its Kubernetes clusters.
  case clusterRequestsQueued
  /// No further event will be handled.
  case runEnded
}

extension ClientKind {
  public var followsEveryStep: Bool { true }

  public var id: OwnerID { OwnerID(Event.self) }

  public static var operations: [LoadPlan.Operation] { [] }

  public static func isUsed(by load: LoadPlan) -> Bool {
    load.mix.contains { operations.contains($0.operation) }
  }

  public mutating func handle(wrapped event: OwnerEvent, _ context: inout ClientContext) {
    guard let event = event.payload(as: Event.self) else {
      preconditionFailure("an event was passed to the wrong owner")
    }
    handle(event, &context)
  }

  public mutating func claimClients(of load: LoadIndex, count: Int, _ context: inout ClientContext)
    -> Bool
  { false }

  public mutating func intercept(
    _ id: OperationID, at stage: OperationStage, _ context: inout ClientContext
  ) -> Bool { false }

  public mutating func handle(_ change: SystemChange, _ context: inout ClientContext) {}
}

extension Dictionary where Key == OperationID {
  /// Removes and returns the state that an owner keeps for its operation `id`.
  public mutating func take(_ id: OperationID) -> Value {
    guard let state = removeValue(forKey: id) else {
      preconditionFailure("an owner does not know its operation")
    }
    return state
  }
}
