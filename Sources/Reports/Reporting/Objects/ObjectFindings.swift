import FedsimDocuments
import FedsimFindings
import FedsimJSON
import FedsimResults
import FedsimSimKernel
import FedsimText

/// The sentences of a verdict about the steps that name objects or services.
struct ObjectFindings {
  let runs: [ObjectRun]

  /// A sentence for each of the scenarios' notable requests.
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
    let unharmed = runs.filter(\.isUnharmed)
    guard !unharmed.isEmpty else { return [] }
    let reads = unharmed.flatMap(\.requests).map(\.request.action).filter(\.isRead).distinct
    let fresh = ", and no \(reads.map(\.rawValue).joined(separator: " or ")) is stale"
    let scope = unharmed[0].name.isEmpty ? "" : "in \(unharmed.map(\.name).listed), "
    return ["\(scope)every step's request is answered\(reads.isEmpty ? "" : fresh)"]
  }
}

extension ObjectRun {
  fileprivate var clauses: [String] {
    notableRequests.map { object, request in
      let name = run.historiesOfSteps.count > 1 ? " of \(object)" : ""
      let time = request.sent.map { " at \($0.instantText)" } ?? ""
      return "the \(request.action.rawValue)\(name) from \(shortName(request.origin))\(time) "
        + predicate(of: request, on: object)
    }
  }

  private func predicate(of request: Request, on object: String) -> String {
    guard request.sent != nil else { return "is not sent before the run ends" }
    guard request.isAnswered else {
      let commit = lateCommit(of: request, on: object)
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
      let missed =
        isLookup
        ? change(missedByLookup: request, on: object) : change(missedBy: request, on: object)
      return "\(found), although \(missed)\(cause(of: request, on: object))"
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

  /// Returns the end of a sentence on the effect of a `write` without an answer; empty for none.
  private func lateCommit(of write: Request, on object: String) -> String {
    guard let (time, oldValue) = unansweredCommit(of: write, on: object) else { return "" }
    let effect = oldValue.map { " and \(write.value == nil ? "removes" : "replaces") \($0)" } ?? ""
    return ", but it still commits at \(PlainNumber.duration(time))\(effect)"
  }

  /// Returns a clause on the latest write that the stale `read` does not show.
  private func change(missedBy read: Request, on object: String) -> String {
    guard let write = missedWrite(of: read, on: object), let time = write.sent else {
      return "the object has changed"
    }
    return (write.value.map { "\($0) was put" } ?? "the object was deleted")
      + " at \(time.instantText)"
  }

  /// Returns a clause on the first cluster that the stale `lookup` wrongly lists or omits.
  private func change(missedByLookup lookup: Request, on service: String) -> String {
    guard let (cluster, isMissing, since) = missedExport(of: lookup, on: service) else {
      return "the exports differ"
    }
    guard let since else {
      return "\(cluster) \(isMissing ? "exports it" : "has no endpoint left")"
    }
    return "\(cluster) \(isMissing ? "exported" : "withdrew") it at \(since.instantText)"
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

  private func defeat(of put: Request, on object: String) -> String {
    let reason =
      isDefeatedByClock(put, on: object)
      ? "earlier, by a clock that is ahead (`federation.clocksAhead`)" : "concurrently"
    return "succeeds, but \(put.value ?? "") loses to \(put.winnerText ?? ""), which was written "
      + reason
  }
}
