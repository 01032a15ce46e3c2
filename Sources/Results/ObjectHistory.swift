/// What a step does with a named object or a service.
public enum ObjectAction: String, CaseIterable, Sendable {
  case put, get, delete
  case export, withdraw, resolve

  public var isRead: Bool { self == .get || self == .resolve }
  public var isOfService: Bool { self == .export || self == .withdraw || self == .resolve }
}

/// What the stores held of one named object during a run, and what its steps' requests met. The
/// history of a service has the same form: its values are the clusters whose endpoints are listed.
public struct ObjectHistory: Equatable, Sendable {
  /// The word that stands for the value of an object that does not exist.
  public static let absent: String = "absent"
  /// The text between the values of concurrent versions, which the rule `keepBoth` shows together.
  public static let siblingSeparator: String = " + "

  /// The state of a place with regard to the object.
  public enum Condition: String, CaseIterable, Sendable {
    /// It holds the newest value that has been committed anywhere.
    case current
    /// A cluster holds an outdated value, which its reads return.
    case stale
    /// A member has not applied the newest value yet, so its linearizable reads wait.
    case behind
    /// The federation does not copy the object to this cluster, or the hub has not placed it here.
    case notShared, notPlaced
    case noLeader, noQuorum, down
    /// A partition separates the client from the place. On the strip of a service, it separates
    /// the place from listed endpoints.
    case unreachable
    /// The strip has changed too often, and is not recorded any further.
    case notRecorded
    /// A listed cluster no longer has an endpoint of the service, or listed pods no longer answer.
    case gone, podsGone
    /// A listed cluster has ready pods that are not listed.
    case podsUnknown
    /// A cluster that exports the service is not listed. Only services that steps name have it.
    case missing
  }

  /// The time from one change of a place until the next.
  public struct Period: Equatable, Sendable {
    /// The start in nanoseconds.
    public var start: Int64
    /// The value that the place holds; nil if the object is absent.
    public var value: String?
    public var condition: Condition
    /// For a service, the listed clusters that the condition concerns; otherwise nil.
    public var affected: String?

    public init(start: Int64, value: String?, condition: Condition) {
      (self.start, self.value, self.condition) = (start, value, condition)
    }
  }

  /// The history of a place, which is a cluster or the members that a cluster has in one region.
  public struct Strip: Equatable, Sendable {
    /// The role of a cluster from which the service of the strip is called.
    public static let callerRole: String = "caller"

    public var place: String
    /// Why the place is shown, such as "owner" or "typical"; empty if there is no special reason.
    public var role: String = ""
    /// The periods in ascending order. The first starts at 0.
    public var periods: [Period] = []

    public init(place: String) { self.place = place }
  }

  /// The request of one step.
  public struct Request: Equatable, Sendable {
    /// The index of the step in the scenario.
    public var step: Int
    public var action: ObjectAction
    /// The region or cluster that the step names.
    public var origin: String
    /// The value that a put writes or a read has returned; otherwise nil, as for an absent object.
    public var value: String?
    /// The place to which it was sent, and the condition that it met there.
    public var place: String = ""
    public var condition: Condition = .current
    /// The times in nanoseconds; nil if the step has not begun, or if the request has not ended.
    public var sent: Int64?
    public var ended: Int64?
    /// The error that the client got; nil if it got none.
    public var error: String?
    /// The value that wins if a put has lost a conflict, which is `absent` for a deletion.
    public var lostTo: String?
    /// Why the answer is stale, as the name of a `LagCause` or a `Blocker`; nil if it is not.
    public var cause: String?
    /// Whether its member still waited for TCP to retransmit after a cut when it was sent.
    package var awaitsRetransmission: Bool?

    public init(step: Int, action: ObjectAction, origin: String, value: String?) {
      (self.step, self.action, self.origin, self.value) = (step, action, origin, value)
    }

    /// Discards what a member has read for a client that has not received it.
    public mutating func forgetAnswer() { (value, condition, cause) = (nil, .current, nil) }

    public var isAnswered: Bool { ended != nil && error == nil }
    /// The value that a get has returned, or `absent`; nil if there was no answer.
    public var answer: String? { isAnswered ? value ?? ObjectHistory.absent : nil }
  }

  public var name: String
  public var strips: [Strip] = []
  /// The number of all places, of which `strips` has only some if they are many.
  public var placeCount: Int = 0
  /// The requests in the order of their steps.
  public var requests: [Request] = []

  public init(name: String) { self.name = name }
}

extension ObjectHistory.Strip {
  /// Starts the period `next` if it differs from the current one. A strip that reaches `limit`
  /// periods ends as `notRecorded`.
  public mutating func record(_ next: ObjectHistory.Period, limit: Int) {
    guard periods.last?.condition != .notRecorded else { return }
    if periods.last?.start == next.start { periods.removeLast() }
    var continued = periods.last
    continued?.start = next.start
    guard continued != next else { return }
    let end = ObjectHistory.Period(start: next.start, value: nil, condition: .notRecorded)
    periods.append(periods.count == limit - 1 ? end : next)
  }

  /// Returns each period with the time at which it ends, in a run that ends at `end`.
  public func spans(until end: Int64) -> [(period: ObjectHistory.Period, end: Int64)] {
    Array(zip(periods, periods.dropFirst().map(\.start) + [end]))
  }
}

extension SeedResult {
  /// The histories of the objects and services that steps name.
  public var historiesOfSteps: [ObjectHistory] {
    objects + services.filter { !$0.requests.isEmpty }
  }

  /// Returns the request of the step with the index `step`; nil if that step makes none.
  public func request(ofStep step: Int) -> ObjectHistory.Request? {
    historiesOfSteps.lazy.flatMap(\.requests).first { $0.step == step }
  }
}
