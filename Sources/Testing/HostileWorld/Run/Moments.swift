import FedsimSimKernel

/// What a node does at a moment. Together with a name, it makes a kind of moment.
@usableFromInline enum MomentAction: UInt64, Sendable {
  case receiving, sending, noting, syncing, becoming, reaching

  var verb: String {
    switch self {
    case .receiving: "received"
    case .sending: "sent"
    case .noting: "noted"
    case .syncing: "synced"
    case .becoming: "became"
    case .reaching: "reached"
    }
  }
}

extension Fault {
  /// Returns this fault so that, from its start, it waits until some node reaches a rare moment: a
  /// message, a note, a sync or a change of role that makes up at most a fortieth of the run so
  /// far, or any point of `io.reached`. The target `.trigger` is that node.
  ///
  /// - Parameter selector: Chooses the quarter of the kinds of moments to which the fault responds.
  public func waitingForRareMoment(selector: UInt16) -> Fault {
    var fault = self
    fault.numbers[.moment] = Int64(selector) + 1
    return fault
  }

  /// Returns this fault so that, from its start, it waits until a node calls `io.reached(point)`.
  public func waiting(for point: String) -> Fault {
    var fault = self
    fault.numbers[.moment] = MomentLog.selector(ofPoint: fnv1a(bytes: point.utf8))
    return fault
  }

  /// Returns this fault so that, from its start, it waits until a node serves a client's request.
  /// The target `.trigger` is that node. A cut also drops the messages that are already in flight,
  /// so the node may be the only one to know the outcome.
  public func waitingForResponse() -> Fault {
    var fault = self
    fault.numbers[.moment] = MomentLog.response
    return fault
  }
}

/// The kinds of moments that a run has had, and the faults that wait for one.
struct MomentLog: Sendable {
  private var counts: [(kind: UInt64, count: Int)] = []
  private var total: Int = 0
  private var waiting: [(fault: Int, selector: Int64)] = []
  /// The faults whose moment has come, each with that moment in words if the run is traced.
  var released: [(fault: Int, words: String)] = []

  /// Whether only one message in four counts, because reflection must find its name; nil before
  /// the first message.
  var samplesMessages: Bool?

  /// The selectors from this one on name a single point.
  static let firstPoint: Int64 = 1 << 32

  /// The selector of a response to a client, which is beyond those of all points.
  static let response: Int64 = 1 << 33

  static func selector(ofPoint name: UInt64) -> Int64 { firstPoint + Int64(name & 0xFFFF_FFFF) }

  /// Returns whether a fault whose start has come must wait for a moment.
  mutating func holdsBack(_ fault: Int, selector: Int64) -> Bool {
    guard selector != 0, !released.contains(where: { $0.fault == fault }) else { return false }
    if !waiting.contains(where: { $0.fault == fault }) { waiting.append((fault, selector)) }
    return true
  }

  /// Returns the faults that have waited for a response.
  mutating func recordResponse() -> [Int] {
    guard !waiting.isEmpty else { return [] }
    let due = waiting.filter { $0.selector == Self.response }.map(\.fault)
    waiting.removeAll { $0.selector == Self.response }
    return due
  }

  /// Counts a moment, and returns the faults that have waited for it. Each responds to only some
  /// kinds, so that the commonest of the rare kinds does not use up all faults.
  mutating func record(_ action: MomentAction, _ name: UInt64) -> [Int] {
    let kind = mixed(name) &+ action.rawValue
    let place = counts.firstIndex { $0.kind == kind } ?? counts.count
    if place == counts.count { counts.append((kind, 0)) }
    counts[place].count += 1
    total += 1
    guard !waiting.isEmpty, action == .reaching || counts[place].count * 40 <= total else {
      return []
    }
    let due = waiting.filter { _, selector in
      selector >= Self.firstPoint
        ? action == .reaching && selector == Self.selector(ofPoint: name)
        : mixed(mixed(UInt64(selector)) ^ kind) % 4 == 0
    }.map(\.fault)
    waiting.removeAll { due.contains($0.fault) }
    return due
  }
}

extension World {
  @usableFromInline mutating func reach(_ action: MomentAction, message: Payload, on node: NodeID) {
    guard trial.revision >= 2 else {
      return reach(action, MessageKind.declaredName(of: message), on: node)
    }
    if faults.moments.samplesMessages == nil {
      faults.moments.samplesMessages = MessageKind.declaredName(of: message) == MessageKind.unknown
    }
    let number = UInt64(counts.messagesSent + counts.messagesDelivered)
    guard faults.moments.samplesMessages == false || mixed(number) % 4 == 0 else { return }
    reach(action, message.kindName, on: node)
  }

  @usableFromInline mutating func reach(_ action: MomentAction, _ name: String, on node: NodeID) {
    reach(action, key: fnv1a(bytes: name.utf8), on: node) { name }
  }

  @usableFromInline mutating func reach(_ note: NoteKind, on node: NodeID) {
    reach(.noting, key: UInt64(note.rawValue), on: node) { "\(note)" }
  }

  @usableFromInline mutating func reach(_ role: NodeRole, on node: NodeID) {
    reach(.becoming, key: fnv1a(bytes: role.letter.utf8), on: node) { "\(role)" }
  }

  @usableFromInline mutating func reach(point name: String, on node: NodeID) {
    counts.reach(name)
    if recorder.isOn { tell("reached \(name)", of: node.index) }
    if watchesMoments { reach(.reaching, name, on: node) }
  }

  @usableFromInline mutating func reachResponse(on node: NodeID) {
    release(faults.moments.recordResponse(), by: node) { "answered a client" }
  }

  private mutating func reach(
    _ action: MomentAction, key: UInt64, on node: NodeID, name: () -> String
  ) {
    release(faults.moments.record(action, key), by: node) { "\(action.verb) \(name())" }
  }

  /// Begins the faults that have waited for this moment. A crash at a step is armed at once, so
  /// that it can strike between two writes of the present handler.
  private mutating func release(_ due: [Int], by node: NodeID, moment: () -> String) {
    for index in due {
      faults.moments.released.append((index, recorder.isOn ? "when \(node) \(moment())" : ""))
      if trial.faults.faults[index].kind == .crashAtStep {
        begin(index, trigger: node)
      } else {
        scheduleBegin(index, at: now, trigger: node)
      }
    }
  }
}
