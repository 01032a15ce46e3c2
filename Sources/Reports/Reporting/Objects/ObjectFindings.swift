import FedsimJSON
import FedsimResults
import FedsimText

/// The sentences of a verdict about the steps `put`, `get` and `delete`.
struct ObjectFindings {
  let runs: [ObjectRun]

  /// For each scenario, its first read with an unexpected result, and then a request without an
  /// answer (the last that commits, or else the first), its first stale read and its first write
  /// that has lost a conflict.
  var harms: [VerdictLine] {
    runs.flatMap { source in
      source.clauses.map { clause in
        var line = VerdictLine(source.name.isEmpty ? clause : "in \(source.name), \(clause)")
        (line.need, line.isBeyondRows) = (.wanted, true)
        return line
      }
    }
  }

  /// A clause on the scenarios in which every request of every seed went well; empty if none.
  var calm: [String] {
    let unharmed = runs.filter { source in
      let requests = source.outcome.runs.flatMap(\.objects).flatMap(\.requests)
      return source.clauses.isEmpty && requests.allSatisfy { $0.isAnswered && !$0.showsHarm }
    }
    guard !unharmed.isEmpty else { return [] }
    let hasReads = unharmed.contains { $0.requests.contains { $0.request.action == .get } }
    let scope = unharmed[0].name.isEmpty ? "" : "in \(unharmed.map(\.name).listed), "
    return ["\(scope)every step's request is answered\(hasReads ? ", and no get is stale" : "")"]
  }
}

extension ObjectRun {
  private typealias Request = ObjectHistory.Request

  fileprivate var clauses: [String] {
    let unexpected = expectations.filter { $0.failedSeeds.contains(run.seed) }
      .compactMap(\.rule.answer?.step)
    let late = requests.filter { unansweredCommit(of: $0.request, on: $0.object) != nil }
    let kinds: [(Request) -> Bool] = [
      { unexpected.contains($0.step) }, { $0.step == late.last?.request.step },
      { $0.sent != nil && !$0.isAnswered },
      { $0.condition == .stale }, { $0.lostTo != nil },
    ]
    let all = requests
    var chosen: [(object: String, request: Request)] = []
    for isOfKind in kinds where !chosen.contains(where: { isOfKind($0.request) }) {
      chosen += all.filter { isOfKind($0.request) }.prefix(1)
    }
    return chosen.map { object, request in
      let name = run.objects.count > 1 ? " of \(object)" : ""
      let time = request.sent.map { " at \($0.instantText)" } ?? ""
      return "the \(request.action.rawValue)\(name) from \(shortName(request.origin))\(time) "
        + predicate(of: request, on: object)
    }
  }

  private func predicate(of request: Request, on object: String) -> String {
    guard request.sent != nil else { return "is not sent before the run ends" }
    guard request.isAnswered else {
      let commit = unansweredCommit(of: request, on: object).map { ", but \($0)" } ?? ""
      return "gets no answer, because \(obstacle(to: request))\(commit)"
    }
    if request.lostTo != nil { return defeat(of: request, on: object) }
    let found = request.value.map { "returns \($0)" } ?? "finds no object"
    let place = shortName(request.place)
    switch request.condition {
    case .stale:
      return "\(found), although \(missedWrite(of: request, on: object))\(cause(of: request))"
    case .notShared: return "\(found), because it is not shared with \(place)"
    case .notPlaced: return "\(found), because the hub has not placed it in \(place)"
    default:
      let expected = expectations.compactMap(\.rule.answer).first { $0.step == request.step }
      return "\(found), which is up to date when it is answered at "
        + "\((request.ended ?? 0).instantText), but \(expected?.value ?? "") was expected"
    }
  }

  /// Returns the end of a sentence that says why `read` is stale; empty for results before 0.8.
  private func cause(of read: Request) -> String {
    guard let name = read.cause else { return "" }
    let cause = LagCause(rawValue: name)?.cause(in: outcome) ?? .partition
    return ", \(Reason(cause, in: outcome).detailed)"
  }

  /// Returns a clause on the effect of a `write` that got no answer; nil if the strips show none
  /// that could not be that of another step.
  private func unansweredCommit(of write: Request, on object: String) -> String? {
    guard write.action != .get, !write.isAnswered, let sent = write.sent,
      let history = run.objects.first(where: { $0.name == object })
    else { return nil }
    let changes = history.strips.flatMap { zip($0.periods, $0.periods.dropFirst()) }
    let effects = changes.filter { old, new in
      new.value == write.value && old.value != write.value && new.condition != .notRecorded
    }
    guard let (old, new) = effects.min(by: { $0.1.start < $1.1.start }), new.start >= sent else {
      return nil
    }
    let authors = history.requests.filter {
      $0.action == write.action && $0.value == write.value && $0.sent ?? .max <= new.start
    }
    guard authors.count == 1 else { return nil }
    let effect = old.value.map { " and \(write.value == nil ? "removes" : "replaces") \($0)" } ?? ""
    return "it still commits at \(PlainNumber.duration(new.start))\(effect)"
  }

  private func obstacle(to request: Request) -> String {
    let place = shortName(request.place)
    return switch request.condition {
    case .noQuorum: "its member in \(place) cannot reach a quorum"
    case .noLeader: "its member in \(place) has no leader"
    case .down: "its member in \(place) is down"
    case .unreachable: "its client is cut off from \(place)"
    default: request.error.map { "it fails with \"\($0)\"" } ?? "the run ends first"
    }
  }

  /// Returns a clause on the latest write that the stale `read` does not show.
  private func missedWrite(of read: Request, on object: String) -> String {
    let own: [Request] = requests.filter { $0.object == object }.map(\.request)
    let earlier = own.prefix { $0.step != read.step }
    let winners = earlier.filter { $0.action != .get && $0.isAnswered && $0.lostTo == nil }
    let writes = winners.filter { $0.value != read.value }
    guard let write = writes.last, let time = write.sent else { return "the object has changed" }
    return (write.value.map { "\($0) was put" } ?? "the object was deleted")
      + " at \(time.instantText)"
  }

  private func defeat(of put: Request, on object: String) -> String {
    let winner = requests.last {
      $0.object == object && $0.request.action == .put && $0.request.value == put.lostTo
    }
    let hasSkew = outcome.parsedDocument?["federation"]?["clocksAhead"] != nil
    let isEarlier = winner?.request.sent ?? .max < put.sent ?? 0
    let reason =
      hasSkew && isEarlier
      ? "earlier, by a clock that is ahead (`federation.clocksAhead`)" : "concurrently"
    return "succeeds, but \(put.value ?? "") loses to \(put.winnerText ?? ""), which was written "
      + reason
  }
}
