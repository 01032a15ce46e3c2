import FedsimSimKernel

/// The result of a run.
public struct RunResult: Sendable {
  public var verdict: RunVerdict
  /// Digest of everything that was delivered: two runs went the same if theirs are equal.
  public var digest: RunDigest
  /// Events delivered.
  public var events: UInt64
  public var endedAt: SimTime
  /// Every call of a client, in the order of the calls.
  public var history: [OperationRecord]
  public var recovery: Recovery
  /// Raised whenever the same trial of the same subject goes another way than it did.
  public static let traceFormat = 1
  /// The reason why no progress was possible in phase 2, if the checks know.
  public var unavailability: String?
  public var counts: RunCounts
  /// What the run was mostly busy with when it had used up its events; nil if it had not.
  public var mostFrequentEvents: String?
  /// Whether the run was stopped because of a message storm.
  package var endedInStorm: Bool = false
  /// The events that the observer saw and that its promises are about.
  public var witnesses: [Witness] = []
  /// Present if recording was asked for.
  public var trace: [TraceRecord]
  /// The messages of the trace that arrived.
  package var arrivals: [Arrival] = []
  /// The clients that gave up a call of phase 2 whose answer came afterwards.
  package var answeredLate: Set<Int> = []
  /// For each client that was not served after the faults, the nodes that it asked, in words.
  package var askedNodes: [Int: String] = [:]
  /// The IDs of the faults that took effect on their intended target.
  package var effectiveFaults: [Int] = []
  /// The name of each `EventualCheck`, with the count 1 if it has passed and 0 otherwise.
  package var eventualChecks: [Witness] = []
  /// The last probe of each node; nil for one that is down or shows nothing.
  public var probes: [ConsensusProbe?]
  /// The last configuration of voters that each node reported; nil for none.
  public var configurations: [NodeConfiguration?] = []

  public init(
    verdict: RunVerdict, digest: RunDigest, events: UInt64, endedAt: SimTime,
    history: [OperationRecord], recovery: Recovery, counts: RunCounts, trace: [TraceRecord],
    probes: [ConsensusProbe?] = []
  ) {
    self.verdict = verdict
    self.digest = digest
    self.events = events
    self.endedAt = endedAt
    self.history = history
    self.recovery = recovery
    self.counts = counts
    self.trace = trace
    self.probes = probes
  }
}

/// The outcome of phase 2.
public enum Recovery: Hashable, Sendable {
  /// The trial has none, or the run ended before.
  case notTried
  /// Every client got an answer, this long after healing.
  case recovered(after: SimDuration)
  /// These clients did not within the limit.
  case stalled(clients: [Int])
}

/// One call of a client.
public struct OperationRecord: Hashable, Sendable {
  /// The end of a call.
  public enum Ending: Hashable, Sendable {
    case answered(ClientReply, at: SimTime)
    /// It certainly had no effect.
    case refused(at: SimTime)
    /// It may have taken effect, or may still.
    case unknown
  }

  /// The client process: one client is several, one after the other, when outcomes stay unknown.
  public var id: RequestID
  /// The script's ID; `OperationRecord.operatorClient` for the operator.
  public var client: Int
  public var command: ClientCommand
  public var calledAt: SimTime
  public var ending: Ending = .unknown
  /// The node that answered.
  public var node: NodeID?
  /// The place in the subject's own order, if it told.
  public var logIndex: UInt64?
  /// Whether the client stays with its node; see `ClientScript.isSticky`.
  @usableFromInline package var isSticky: Bool = false
  /// The nodes to which the client has sent this request.
  @usableFromInline package var askedNodes: NodeSet = NodeSet()

  public init(id: RequestID, client: Int, command: ClientCommand, calledAt: SimTime) {
    self.id = id
    self.client = client
    self.command = command
    self.calledAt = calledAt
  }

  /// The client that carries out the `admin` faults of a plan.
  public static var operatorClient: Int { ClientScript.limit }
}
