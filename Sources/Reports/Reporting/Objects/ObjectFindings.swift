import FedsimDocuments
import FedsimJSON
import FedsimResults
import FedsimSimKernel
import FedsimText

/// The sentences of a verdict about the steps that name objects or services.
struct ObjectFindings {
  let runs: [ObjectRun]

  /// For each scenario, its first read with an unexpected result, and then a request without an
  /// answer (the last that commits, or else the first), one that fails after a cut, its first stale
  /// read and its first write that has lost a conflict. Each further cause of a stale lookup
  /// follows.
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
      let requests = source.outcome.runs.flatMap(\.historiesOfSteps).flatMap(\.requests)
      return source.clauses.isEmpty && requests.allSatisfy { $0.isAnswered && !$0.showsHarm }
    }
    guard !unharmed.isEmpty else { return [] }
    let reads = unharmed.flatMap(\.requests).map(\.request.action).filter(\.isRead).distinct
    let fresh = ", and no \(reads.map(\.rawValue).joined(separator: " or ")) is stale"
    let scope = unharmed[0].name.isEmpty ? "" : "in \(unharmed.map(\.name).listed), "
    return ["\(scope)every step's request is answered\(reads.isEmpty ? "" : fresh)"]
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
      { $0.sent != nil && !$0.isAnswered }, { $0.awaitsRetransmission == true && !$0.isAnswered },
      { $0.condition == .stale }, { $0.lostTo != nil },
    ]
    let all = requests
    var chosen: [(object: String, request: Request)] = []
    for isOfKind in kinds where !chosen.contains(where: { isOfKind($0.request) }) {
      chosen += all.filter { isOfKind($0.request) }.prefix(1)
    }
    for other in all where other.request.action == .resolve && other.request.cause != nil {
      if !chosen.contains(where: { $0.request.cause == other.request.cause }) {
        chosen.append(other)
      }
    }
    return chosen.map { object, request in
      let name = run.historiesOfSteps.count > 1 ? " of \(object)" : ""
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
    let isLookup = request.action == .resolve
    let found =
      request.value.map { "returns \(isLookup ? clusters(in: $0).listed : $0)" }
      ?? (isLookup ? "finds no endpoint" : "finds no object")
    let place = shortName(request.place)
    switch request.condition {
    case .stale:
      let change =
        isLookup ? missedExport(of: request, on: object) : missedWrite(of: request, on: object)
      return "\(found), although \(change)\(cause(of: request, on: object))"
    case .notShared where isLookup: return "\(found), because an export is not shared with \(place)"
    case .notShared: return "\(found), because it is not shared with \(place)"
    case .notPlaced: return "\(found), because the hub has not placed it in \(place)"
    default:
      let expected = expectations.compactMap(\.rule.answer).first { $0.step == request.step }
      let wanted = isLookup ? shortName(expected?.value ?? "") : expected?.value ?? ""
      return "\(found), which is up to date when it is answered at "
        + "\((request.ended ?? 0).instantText), but \(wanted) was expected"
    }
  }

  /// Returns the end of a sentence that says why `read` is stale; empty if no cause is recorded.
  private func cause(of read: Request, on object: String) -> String {
    guard let name = read.cause else { return "" }
    let cause = outcome.causeOfWrongAnswer(name, service: object)
    return ", \(Reason(cause, in: outcome).detailed)"
  }

  /// Returns a clause on the effect of a `write` that got no answer; nil if the strips show none
  /// that could not be that of another step.
  private func unansweredCommit(of write: Request, on object: String) -> String? {
    guard !write.action.isRead, !write.isAnswered, let sent = write.sent else { return nil }
    guard !write.action.isOfService else { return unansweredExport(write, of: object, sent: sent) }
    guard let history = run.objects.first(where: { $0.name == object }) else { return nil }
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
    case _ where request.awaitsRetransmission == true:
      "its member in \(place) still waits for TCP to retransmit after the cut"
    case .noQuorum: "its member in \(place) cannot reach a quorum"
    case .noLeader: "its member in \(place) has no leader"
    case .down where request.action == .resolve: "\(place) is down"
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

  /// Returns the short names of the clusters in the `value` of a service.
  private func clusters(in value: String?) -> [String] {
    shortName(value ?? "").split(separator: ObjectHistory.siblingSeparator).map(String.init)
  }

  private func periods(of service: String, in place: String) -> [ObjectHistory.Period] {
    run.services.first { $0.name == service }?.strips.first { $0.place == place }?.periods ?? []
  }

  /// Returns a clause on the first cluster that the stale `lookup` wrongly lists or omits.
  private func missedExport(of lookup: Request, on service: String) -> String {
    let period = periods(of: service, in: lookup.place).last { $0.start <= lookup.sent ?? 0 }
    guard let cluster = clusters(in: period?.affected).first else { return "the exports differ" }
    let isMissing = period?.condition == .missing
    let own: [Request] = requests.filter { $0.object == service }.map(\.request)
    let step = own.prefix { $0.step != lookup.step }.last {
      !$0.action.isRead && $0.isAnswered && shortName($0.place) == cluster
    }
    guard let time = step?.sent, step?.action == (isMissing ? .export : .withdraw) else {
      return "\(cluster) \(isMissing ? "exports it" : "has no endpoint left")"
    }
    return "\(cluster) \(isMissing ? "exported" : "withdrew") it at \(time.instantText)"
  }

  /// Returns a clause on the effect of an export or a withdrawal that got no answer; nil if the
  /// strip of its cluster shows none before the next such step.
  private func unansweredExport(_ write: Request, of service: String, sent: Int64) -> String? {
    let own: [Request] = requests.filter { $0.object == service }.map(\.request)
    let next = own.first {
      $0.action == write.action && $0.place == write.place && $0.sent ?? 0 > sent
    }
    let all = periods(of: service, in: write.place).filter { $0.condition != .down }
    func showsEffect(_ period: ObjectHistory.Period) -> Bool {
      clusters(in: period.value).contains(shortName(write.place)) == (write.action == .export)
    }
    let change = zip(all, all.dropFirst()).first { old, new in
      sent..<(next?.sent ?? .max) ~= new.start && showsEffect(new) && !showsEffect(old)
    }
    return change.map { "it still commits at \(PlainNumber.duration($0.1.start))" }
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
