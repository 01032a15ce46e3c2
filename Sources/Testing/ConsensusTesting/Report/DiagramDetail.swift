import FedsimHostileWorld
import FedsimSimKernel

/// Chooses the steps of a detailed diagram, for a protocol of which nothing is known.
///
/// The *decisions* are the steps at which the values in conflict were applied or answered. The
/// messages that a node received just before one have fields that identify the decision, such as
/// "slot=6" or the value itself. All messages with such a field led to it.
struct DiagramDetail {
  /// The records up to the violation, without the requests that were merely turned away.
  let records: [TraceRecord]
  let focus: ViolationFocus
  /// For each message that took unusually long, by the number of its record, when it was sent.
  let lateSends: [Int: SimTime]
  /// The numbers of the messages that only continue a series, such as most heartbeats.
  let routine: Set<Int>
  /// The numbers of the last file operations before each crash that interrupted or undid any.
  let interrupted: Set<Int>
  /// The numbers of the decisions' records, ascending.
  private let decisions: [Int]
  /// The numbers of the records that led to a decision.
  private let causes: Set<Int>
  private let firstCause: Int
  private let recentElections: [Int]

  /// The greatest number of messages that are followed by their fields.
  private static let mostFollowed: Int = 90
  /// The greatest number of lines for faults, which only a trial that was not shrunk exceeds.
  private static let mostFaultLines: Int = 200

  init(_ finding: Finding, in trace: [TraceRecord]) {
    let past = trace.filter {
      (finding.time == .zero || $0.time <= finding.time) && $0.kind != .violation
    }
    focus = ViolationFocus(finding, in: past)
    let involved = past.filter { record in finding.operations.contains { record.belongs(to: $0) } }
    let refused = Self.refusedRequests(in: past).subtracting(
      finding.operations.contains(where: \.wasRefused) ? involved.map(\.number) : [])
    records = past.filter { !refused.contains($0.number) }
    lateSends = Self.lateSends(in: past, of: trace)
    var decided = involved.filter { $0.kind == .answer && !$0.isRefusal }
    decided += Self.firstApplications(of: focus.indexes, in: past)
    // The present state of a `TestCluster` has no decision to explain.
    if decided.isEmpty, !finding.isMissedDeadline {
      decided = finding.nodes.compactMap { node in past.last { $0.node == node } }
    }
    decisions = Set(decided.map(\.number) + past.suffix(1).map(\.number)).sorted()
    let values = finding.operations.compactMap(\.command.written).map { Substring("\($0)") }
    let followed = Self.messages(leadingTo: decided, orWith: values, in: past)
    let twins = Set(past.filter { $0.kind == .duplicated }.map(\.cause))
    routine = MessageSeries.routine(in: past, following: followed.fields) { [focus, lateSends] in
      followed.last.contains($0.number) || focus.relevance(of: $0) > .low
        || lateSends[$0.number] != nil || twins.contains($0.cause)
    }
    interrupted = Self.interruptedOperations(in: past)
    causes = followed.all.union(involved.map(\.number)).union(decisions)
    firstCause = past.first { [causes] in causes.contains($0.number) }?.number ?? 0
    // The last elections before a decision say whose decision it was.
    let elections = past.filter { $0.kind == .role && $0.text.hasPrefix(NodeRole.leader.letter) }
    recentElections = decisions.flatMap { decision in
      elections.map(\.number).filter { $0 <= decision }.suffix(3)
    }
  }

  func relevance(of record: TraceRecord) -> Relevance {
    if causes.contains(record.number) || recentElections.contains(record.number) { return .cause }
    if interrupted.contains(record.number) { return .cause }
    // What happened before the first cause only sets the scene.
    let isRecent = record.number >= firstCause
    switch record.kind {
    case .crash, .halt, .start, .role, .pause, .resume:
      return isRecent ? max(.context, focus.relevance(of: record)) : .low
    case .faultBegin, .faultEnd: return isRecent ? .context : .low
    default: return focus.relevance(of: record)
    }
  }

  /// Returns the indexes of the rows to draw, ascending. The faults have lines of their own, and
  /// the other rows share `height`: the most relevant, among those the last few and the rarest,
  /// and then the nearest before a decision.
  func select(from rows: [DiagramRows.Row], height: Int) -> [Int] {
    let ranks = rows.enumerated().map { index, row in
      let isRecent = index >= rows.count - height / 4
      return (
        recentElections.contains(row.number) ? 1 : 0, row.relevance, isRecent ? .max : row.rarity,
        row.number - (decisions.first { $0 >= row.number } ?? row.number)
      )
    }
    func fitting(_ indexes: [Int], into height: Int) -> [Int] {
      var available = height
      return indexes.prefix {
        available -= rows[$0].lines.count
        return available >= 0
      }
    }
    let faults = rows.indices.filter { rows[$0].isOfFault }.reversed()
    let others = rows.indices.filter { !rows[$0].isOfFault }.sorted { ranks[$0] > ranks[$1] }
    return (fitting(Array(faults), into: Self.mostFaultLines) + fitting(others, into: height))
      .sorted()
  }

  /// Returns the last ten file operations before each crash that met a busy disk or undid a change.
  /// They show which steps of an update have survived.
  private static func interruptedOperations(in records: [TraceRecord]) -> Set<Int> {
    var (found, recent, last): (Set<Int>, [NodeID: [Int]], [NodeID: TraceRecord]) = ([], [:], [:])
    for record in records {
      guard let node = record.node else { continue }
      if record.isFileOperation { recent[node] = (recent[node] ?? []).suffix(9) + [record.number] }
      if record.isFileOperation || record.kind == .disk { last[node] = record }
      guard record.kind == .crash, let previous = last[node],
        previous.isFileOperation || previous.time == record.time || !record.undoneChanges.isEmpty
      else { continue }
      found.formUnion(recent[node] ?? [])
    }
    return found
  }

  /// Returns the first note of each different entry that was applied at one of `indexes`.
  private static func firstApplications(of indexes: [UInt64], in records: [TraceRecord])
    -> [TraceRecord]
  {
    var seen: Set<NodeObservation> = []
    return records.filter { record in
      guard let note = record.observation, case .applied(let index, _, _, _) = note else {
        return false
      }
      return indexes.contains(index) && seen.insert(note).inserted
    }
  }

  /// Returns the messages that share a field with those just before `decisions`, or have one of
  /// `values`. Rare fields come first, so that a field which most messages share is not followed.
  /// Also returns the messages just before the decisions, and the fields that were followed.
  private static func messages(
    leadingTo decisions: [TraceRecord], orWith values: [Substring], in records: [TraceRecord]
  ) -> (all: Set<Int>, last: Set<Int>, fields: Set<Substring>) {
    let messages = records.filter { ($0.kind == .receive || $0.kind == .lost) && $0.peer != nil }
    var carriers: [Substring: [Int]] = [:]
    for message in messages {
      for field in message.fields { carriers[field, default: []].append(message.number) }
    }
    let last = decisions.flatMap { decision in
      messages.filter {
        $0.kind == .receive && $0.node == decision.node && $0.number <= decision.number
      }.suffix(2)
    }
    var chosen = Set(last.map(\.number))
    var followed: Set<Substring> = []
    let groups = (values + last.flatMap(\.fields)).map { (field: $0, numbers: carriers[$0] ?? []) }
    for (field, numbers) in groups.sorted(by: { $0.numbers.count < $1.numbers.count }) {
      let all = chosen.union(numbers)
      guard all.count <= mostFollowed else { continue }
      chosen = all
      followed.insert(field)
    }
    return (chosen, Set(last.map(\.number)), followed)
  }

  /// Returns the records of the requests that a node refused, and of its refusals.
  private static func refusedRequests(in records: [TraceRecord]) -> Set<Int> {
    var refused: Set<Int> = []
    var latest: [Int: TraceRecord] = [:]
    for record in records {
      guard let client = record.client else { continue }
      if record.kind == .receive { latest[client] = record }
      guard record.isRefusal else { continue }
      refused.insert(record.number)
      if let request = latest[client], request.node == record.node {
        refused.insert(request.number)
      }
    }
    return refused
  }

  /// Finds the messages that took over 5 ms, and four times as long as the quickest third.
  private static func lateSends(in records: [TraceRecord], of trace: [TraceRecord]) -> [Int:
    SimTime]
  {
    let transits = records.filter {
      ($0.kind == .receive || $0.kind == .lost) && $0.peer != nil && 1...trace.count ~= $0.cause
    }.map { (record: $0, sent: trace[$0.cause - 1].time) }
    let times = transits.filter { $0.record.kind == .receive && $0.record.peer != $0.record.node }
      .map { $0.record.time - $0.sent }.sorted()
    let limit = max(.milliseconds(5), (times.isEmpty ? .zero : times[times.count / 3]) * 4)
    return Dictionary(
      uniqueKeysWithValues: transits.filter { $0.record.time - $0.sent > limit }.map {
        ($0.record.number, $0.sent)
      })
  }
}

extension TraceRecord {
  /// The words of a message's detail that have a number, such as "slot=6" or "1000004". A
  /// negative number is most likely a sentinel.
  var fields: [Substring] {
    detail.split { " (),".contains($0) }.filter { word in
      word.last?.isNumber == true && !word.contains("-")
        && (word.contains("=") || word.allSatisfy(\.isNumber))
    }
  }

  /// Returns whether this is a step of the client's `operation`.
  fileprivate func belongs(to operation: OperationRecord) -> Bool {
    guard client == operation.client, time >= operation.calledAt else { return false }
    switch operation.ending {
    case .answered(_, let end), .refused(let end): return time <= end
    case .unknown: return text.hasPrefix(operation.command.description)
    }
  }
}

extension OperationRecord {
  fileprivate var wasRefused: Bool { if case .refused = ending { true } else { false } }
}
