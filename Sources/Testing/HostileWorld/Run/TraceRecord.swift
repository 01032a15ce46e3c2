import FedsimSimKernel

/// One line of a run's story, recorded only on request. Records are numbered from 1 in the order
/// in which they happened; records of one node follow from each other, and `cause` adds the edge
/// from another one: the send of a receive, the begin of a fault's end.
public struct TraceRecord: Hashable, Sendable {
  public enum Kind: String, Hashable, Sendable, CaseIterable {
    case start, crash, halt
    case send, receive, lost, duplicated
    case timer, disk
    case role, commit
    case faultBegin, faultEnd
    case call, ask, answer, result
    case pause, resume
    case note, healed, violation
  }

  public var number: Int
  public var time: SimTime
  public var kind: Kind
  /// The node at which it happened; nil for what happens to the world.
  public var node: NodeID?
  /// The other end of a message.
  public var peer: NodeID?
  /// The client of a call.
  public var client: Int?
  /// The number of the record this follows from on another node; 0 for none.
  public var cause: Int
  /// Kind of message, name of a timer or fault, role and term, command and reply.
  public var text: String
  /// The `traceDetail` of a message that was received or lost, the moment for which a fault has
  /// waited, the file of a disk's result, or what a crash did to the disk, in phrases between
  /// semicolons; empty for other records.
  public var detail: String = ""
  /// The observation that a note reports; nil for other records.
  package var observation: NodeObservation?
  /// Whether it is an answer or a result which says that the request had no effect.
  package var isRefusal: Bool = false
  /// Whether it is a note of a write, a rename or the like, or of the start of a sync or a read.
  package var isFileOperation: Bool = false

  public init(
    number: Int, time: SimTime, kind: Kind, node: NodeID? = nil, peer: NodeID? = nil,
    client: Int? = nil, cause: Int = 0, text: String = ""
  ) {
    self.number = number
    self.time = time
    self.kind = kind
    self.node = node
    self.peer = peer
    self.client = client
    self.cause = cause
    self.text = text
  }
}

extension TraceRecord {
  /// The `text` of the timer that delivers an event which has waited for a blocking sync. The
  /// record's `detail` names that event.
  package static let queuedEvent: String = "queued"

  /// Whether the record delivers an event that has waited for a blocking sync.
  package var isQueuedEvent: Bool { kind == .timer && text == Self.queuedEvent }

  /// What a crash has undone, such as "lost a write to log"; empty for other records.
  package var undoneChanges: [String] {
    kind == .crash ? detail.split(separator: "; ").dropFirst().map(String.init) : []
  }

  /// Returns whether the records are equal, apart from the content of a message.
  package func isSameStep(as other: TraceRecord) -> Bool {
    var other = other
    other.detail = detail
    return self == other
  }
}

/// A message of a run's story as it arrived.
package struct Arrival: Hashable, Sendable {
  /// The number of its record.
  package var record: Int
  package var payload: RunDigest
}

/// Collects the story of a run.
public struct TraceRecorder: Sendable {
  /// Whether it records.
  public let isOn: Bool
  public private(set) var records: [TraceRecord] = []
  /// The messages that arrived: the number of the record, and a digest of the payload.
  var arrivals: [Arrival] = []
  /// The file of each sync and read in flight. Never iterated.
  var diskRequests: [NodeID: [DiskTicket: String]] = [:]
  /// Told of each record as it is made: a run that never ends leaves a story, too.
  private let listener: (@Sendable (TraceRecord) -> Void)?

  public init(isOn: Bool) { self.init(isOn: isOn, listener: nil) }

  init(isOn: Bool, listener: (@Sendable (TraceRecord) -> Void)?) {
    self.isOn = isOn
    self.listener = listener
  }

  /// Adds a record and returns its number.
  @usableFromInline @discardableResult mutating func add(
    _ kind: TraceRecord.Kind, at time: SimTime, node: NodeID? = nil, peer: NodeID? = nil,
    client: Int? = nil, cause: Int = 0, _ text: String = "", detail: String = "",
    observation: NodeObservation? = nil, isRefusal: Bool = false, isFileOperation: Bool = false
  ) -> Int {
    var record = TraceRecord(
      number: records.count + 1, time: time, kind: kind, node: node, peer: peer, client: client,
      cause: cause, text: text)
    (record.detail, record.observation) = (detail, observation)
    (record.isRefusal, record.isFileOperation) = (isRefusal, isFileOperation)
    records.append(record)
    listener?(record)
    return record.number
  }
}

extension TraceRecord: CustomStringConvertible {
  /// "1.204500 s  n2  receive  from n1 append".
  public var description: String {
    let peer = peer.map { kind == .send ? "to \($0) " : "from \($0) " } ?? ""
    let client = client.map { "c\($0) " } ?? ""
    return "\(time.text)  \(node.map { "\($0)" } ?? "-")  \(kind.rawValue)  \(peer)\(client)\(text)"
      + (detail.isEmpty ? "" : " \(detail)")
  }
}
