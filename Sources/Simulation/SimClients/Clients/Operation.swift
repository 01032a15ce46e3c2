import FedsimFederation
import FedsimKeyValue
import FedsimPlans
import FedsimRaftHost
import FedsimSimEngine
import FedsimSimKernel

/// Identifies one client operation. It is not reused after the operation has ended.
public struct OperationID: Hashable, Sendable, BitwiseCopyable {
  public var slot: UInt32
  var generation: UInt32

  /// The ID under which members know the operation's requests.
  public var request: MemberRequestID { MemberRequestID(UInt64(generation) << 32 | UInt64(slot)) }
}

/// Identifies one attempt at an operation.
public struct AttemptID: Sendable, BitwiseCopyable {
  public let operation: OperationID
  /// The time at which its client sent it.
  let sent: SimTime
}

public enum OperationOutcome: Sendable {
  case succeeded, failed
  /// The client was lost with its region, so the operation counts as neither.
  case abandoned
}

/// One operation of a client, from the time at which it was due until its last response.
public struct Operation: Sendable {
  public var load: LoadIndex
  public var client: ClientIndex
  /// The kind of client that owns the operation; nil for a plain read or write of a load.
  public var owner: OwnerID?
  public var kind: LoadPlan.Operation
  public var key: KeyID
  public var value: Value
  /// The time at which the operation was due, from which its latency is measured.
  public var intended: SimTime
  /// The end of the call's context, from which on the request is neither sent nor proposed.
  public var deadline: SimTime
  /// Whether the operation was due in the measured period.
  public var isMeasured: Bool
  /// The number of requests of a chain that are still to follow the current one.
  public var requestsLeft: UInt16 = 0
  public var attempts: UInt8 = 1
  /// Whether this is a write that clientv3 repeats like a read, as it does the grant of a lease.
  public var isRepeatableWrite: Bool = false
  /// Whether the request waits in its client, because no connection is ready.
  public internal(set) var isWaitingForConnection: Bool = false
  /// Whether this is a write that a member serves after its client has given up.
  var isGivenUp: Bool = false

  /// The member that serves the current attempt.
  public var member: MemberIndex = MemberIndex(0)
  /// The member that forwarded the current attempt from the client's cluster to another.
  public var forwarder: MemberIndex?
  /// The member of the attempt before the current one, if there was one.
  package internal(set) var formerMember: MemberIndex = MemberIndex(0)
  /// Whether the member has produced a response or an error for the current attempt.
  public var isAnswered: Bool = false
  public var failure: RequestFailure?
  /// The size of a response that has not left the member yet; 0 if there is none.
  public var unsentBytes: Int = 0
  public var times: RequestTimes = RequestTimes()
  /// The store's revision in the response.
  public var revision: Revision = Revision(0)
  /// Whether the response says that the comparison of a write failed.
  public var isRejected: Bool = false
  /// The service whose endpoint was called, and for how long that endpoint had been dead, if it
  /// was.
  public var call: (service: ServiceID, deadFor: SimDuration?)?

  /// The number of the newest version of the object that the session had seen at this attempt.
  var sessionVersion: UInt32 = 0
  /// The number of the version that the operation read or wrote, if its load has a session.
  var observedVersion: UInt32 = 0
  /// Whether a member was found to have an older version than `sessionVersion`.
  var isBehindSession: Bool = false

  /// The member to which the client has sent the current attempt.
  public var contactedMember: MemberIndex { forwarder ?? member }
  public var subchannel: SubchannelID { SubchannelID(client, contactedMember) }
  /// Whether the current attempt has reached a member.
  public var hasArrived: Bool { times.arrived >= times.sent }

  /// Resets the state of the previous attempt, for a new one that leaves for `member` at `now`.
  public mutating func beginAttempt(at member: MemberIndex, _ now: SimTime) {
    (self.member, forwarder, isAnswered, failure, unsentBytes) = (member, nil, false, nil, 0)
    (times, isWaitingForConnection) = (RequestTimes(sent: now), false)
  }

  /// Ends the current attempt on the client's side, so that the member no longer responds to it.
  public mutating func abort(_ failure: RequestFailure) {
    (isAnswered, unsentBytes, self.failure) = (true, 0, failure)
  }
}

/// The times at which one request passed each stage; zero for a stage that it did not pass.
public struct RequestTimes: Sendable {
  public var sent: SimTime = .zero
  var arrived: SimTime = .zero
  /// The request left the queue of the member's processor.
  public var processed: SimTime = .zero
  /// The member proposed the write while it knew a leader.
  public var proposed: SimTime = .zero
  /// A follower forwarded the request to its leader.
  package var forwardedToLeader: SimTime = .zero
  /// That follower learned that the write was committed or the read was confirmed.
  var leaderReplied: SimTime = .zero
  var responded: SimTime = .zero
  /// The member began to read and encode the response, which it sent at `responded`.
  var executed: SimTime = .zero

  /// The time that the member needed to build its response.
  public var responseWork: SimDuration { responded - executed }
  public var commit: CommitTrace = CommitTrace()
  public var read: ReadTrace = ReadTrace()
  /// Whether the member was applying a change of many keys after the leader had replied.
  var waitedForManyKeys: Bool = false
  /// The times for which the serving member's Raft loop waited for the processor before it
  /// forwarded the request, and before it passed on the result.
  var forwardingWait: SimDuration = .zero
  var resultWait: SimDuration = .zero
}

/// The operations in flight.
public struct OperationTable: Sendable {
  /// The operations by slot. A free slot keeps its last operation, so that none is optional.
  @usableFromInline var operations: ContiguousArray<Operation> = []
  private var slots: Slab<Void> = Slab()

  @inline(__always) public func contains(_ id: OperationID) -> Bool {
    slots.generation(of: id.slot) == id.generation
  }

  /// Returns whether the operation `id`, which begins at `due`, is in flight.
  public func contains(_ id: OperationID, due: SimTime) -> Bool {
    id.slot < operations.count && contains(id) && self[id].intended == due
  }

  /// Returns the current attempt at `id`, which must be in flight.
  func attempt(at id: OperationID) -> AttemptID {
    AttemptID(operation: id, sent: self[id].times.sent)
  }

  /// Returns whether `attempt` is the latest at an operation that is in flight.
  public func isCurrent(_ attempt: AttemptID) -> Bool {
    contains(attempt.operation) && self[attempt.operation].times.sent == attempt.sent
  }

  /// Accesses the operation `id`, which must be in flight.
  public subscript(id: OperationID) -> Operation {
    @_transparent _read {
      precondition(contains(id), "the operation has ended")
      // `Table` explains this condition.
      #if os(macOS) && !compiler(>=6.2.1)
        yield operations[Int(id.slot)]
      #else
        yield operations.span[Int(id.slot)]
      #endif
    }
    @_transparent _modify {
      precondition(contains(id), "the operation has ended")
      yield &operations[Int(id.slot)]
    }
  }

  mutating func insert(_ operation: Operation) -> OperationID {
    let slot = slots.insert(())
    if slot < operations.count {
      operations[Int(slot)] = operation
    } else {
      operations.append(operation)
    }
    return OperationID(slot: slot, generation: slots.generation(of: slot))
  }

  mutating func remove(_ id: OperationID) -> Operation {
    defer { _ = slots.remove(id.slot) }
    return self[id]
  }

  /// Calls `visit` for each operation in flight.
  package func forEachInFlight(_ visit: (Operation) -> Void) {
    for slot in operations.indices where slots[UInt32(slot)] != nil { visit(operations[slot]) }
  }

  /// Returns the member that serves the current attempt of `id`; nil if the operation has ended.
  public func member(serving id: OperationID) -> MemberIndex? {
    contains(id) ? self[id].member : nil
  }

  /// Returns whether `id` is in flight and still waits for the response of `member`.
  public func isWaiting(_ id: OperationID, at member: MemberIndex) -> Bool {
    self.member(serving: id) == member && !self[id].isAnswered
  }
}
