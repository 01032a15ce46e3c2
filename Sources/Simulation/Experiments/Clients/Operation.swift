import KeyValue
import Plans
import RaftHost
import Results
import SimKernel

/// The component that starts an operation, keeps any further state for it, and receives its result.
enum OperationOwner: Sendable {
  /// A load, for a read or write that needs no further state.
  case load
  /// A read followed by compare-and-swap transactions.
  case guardedUpdate
  /// A lookup or call of a service.
  case service
  /// A client that grants or renews its lease, or attaches a key to it.
  case lease
  /// A watcher that relists after a compaction.
  case watch
}

/// One operation of a client, from its intended start until its answer.
struct Operation: Sendable {
  var load: LoadPlace
  var owner: OperationOwner = .load
  var kind: LoadPlan.Operation
  var key: KeyID
  var value: Value
  /// The time at which the client meant to start it.
  var intended: SimTime
  /// The member that serves this attempt.
  var member: MemberPlace
  var attempts: UInt8 = 1
  /// Requests that are to follow this one.
  var requestsLeft: UInt16 = 0
  /// The member of the client's own cluster that forwarded it to the one that owns the object.
  var forwarder: MemberPlace?
  /// Whether it may be counted: intended after the warm-up.
  var isMeasured: Bool
  /// The phase in which it was intended.
  var phase = RunPhase.normal
  var isAnswered = false
  var failure: RequestFailure?
  /// Bytes of an answer that has yet to leave the member; else 0.
  var unsent = 0
  var way = OperationWay()
  /// In a session: the place of the object's newest version that its clients had seen when this
  /// attempt left, and of the one that it shows or wrote.
  var seen: UInt32 = 0
  var shown: UInt32 = 0
  /// Whether it found less than they had seen.
  var isBehind = false

  /// Another attempt leaves for `member` at `now`.
  mutating func beginAttempt(at member: MemberPlace, _ now: SimTime) -> LoadPlan.Operation {
    self.member = member
    forwarder = nil
    isAnswered = false
    failure = nil
    unsent = 0
    way = OperationWay()
    way.sent = now
    return kind
  }
}

/// The times at which an operation passed its stations.
struct OperationWay: Sendable {
  /// The attempt that succeeded left the client.
  var sent = SimTime.zero
  var arrived = SimTime.zero
  /// The serving member's processor is done with the request.
  var processed = SimTime.zero
  /// The member answered.
  var answered = SimTime.zero
  var commit = CommitTrace()
  var read = ReadTrace()
  /// The write was proposed by the serving member (it knew a leader).
  var proposed = SimTime.zero
  /// The times at which the serving member, if it does not lead, passed the request on and learned
  /// the outcome.
  var passedOn = SimTime.zero
  var told = SimTime.zero
}
