import FedsimKeyValue
import FedsimSimClients

/// Checks what one watcher receives against the changes that its cluster applied.
struct WatchChecker: Sendable {
  /// A violated invariant, by its name in the catalog, and what the watcher received.
  typealias Violation = (invariant: String, text: String)

  /// The first revision that the watcher has not received.
  private(set) var nextRevision: Revision
  private var contract: WatchContract

  /// Creates the checker of a watch on `range` that starts at `revision`.
  init(_ range: KeyRange, from revision: Revision, wantsPrevious: Bool, in log: ChangeLog) {
    nextRevision = revision
    contract = WatchContract(range, from: revision, in: log.history)
    contract.wantsPrevious = wantsPrevious
  }

  /// Records that the watch continues on a new connection.
  mutating func resume() { contract.resume(from: nextRevision) }

  /// Returns the position in `log` before which the checker needs no changes any more.
  mutating func oldestNeededPosition(in log: ChangeLog) -> Int {
    // A watcher that receives nothing has implicitly passed the changes outside of its range.
    if contract.position + 16_384 < log.history.end { _ = contract.next(in: log.history) }
    return contract.position
  }

  /// Checks the events of one complete response.
  mutating func check(_ events: [KeyEvent], in log: ChangeLog) -> [Violation] {
    var violations: [Violation] = []
    for event in events {
      switch contract.take(WatchHistory.Change(event), in: log.history) {
      case .success(let position):
        violations += contentViolations(event, with: log[position], log.history)
      case .failure(let breach): violations.append(violation(breach, event, log.history))
      }
    }
    guard let last = events.last?.revision else { return violations }
    nextRevision = last.next
    guard contract.rest(of: last, in: log.history) != nil else { return violations }
    let text = "received only some of the events of revision \(last.rawValue)"
    return violations + [("watch.atomic", text)]
  }

  /// Checks that everything up to the `revision` of a progress notification has been delivered.
  mutating func checkProgress(to revision: Revision, in log: ChangeLog) -> [Violation] {
    nextRevision = max(nextRevision, revision.next)
    guard let breach = contract.takeProgress(to: revision, in: log.history) else { return [] }
    let text = "received a progress notification for revision \(revision.rawValue)"
    guard case .gap(let missed) = breach else {
      return [("watch.not-from-the-future", "\(text), which does not exist yet")]
    }
    let skipped = log.history[missed].revision.rawValue
    return [("watch.bookmark", "\(text) before the event of revision \(skipped)")]
  }

  /// Checks that a watch that was canceled as compacted really needed a compacted revision.
  func checkCompaction(to revision: Revision) -> [Violation] {
    guard !contract.mayEnd(compactedTo: revision) else { return [] }
    let text =
      "the watch from revision \(contract.wanted.rawValue) was canceled as compacted, but the "
      + "compacted revision is only \(revision.rawValue)"
    return [("watch.resumable", text)]
  }

  private func contentViolations(
    _ event: KeyEvent, with change: ChangeLog.Content, _ history: WatchHistory
  ) -> [Violation] {
    var violations: [Violation] = []
    let value = event.isDelete ? nil : event.record.value
    if value != change.value || event.isCreate != (change.previous == nil && change.value != nil) {
      violations.append(("watch.content", "the event for \(event.name) does not match the write"))
    }
    let previous = event.previous?.value
    if !contract.allows(previous: previous, for: change.previous, at: event.revision, in: history) {
      violations.append(
        ("watch.previous", "the event for \(event.name) has the wrong previous value"))
    }
    return violations
  }

  private mutating func violation(
    _ breach: WatchContract.Breach, _ event: KeyEvent, _ history: WatchHistory
  ) -> Violation {
    var next = contract.next(in: history)
    if case .gap(let missed) = breach { next = missed }
    let expected = next.map { " when revision \(history[$0].revision.rawValue) was expected" }
    let text = event.name + (expected ?? "")
    return switch breach {
    case .unwanted:
      ("watch.filtered", "received key \(event.key.index), which is outside its range")
    case .future, .unknown:
      ("watch.not-from-the-future", "received \(event.name), which no member has applied")
    case .early, .again: ("watch.unique", "received a duplicate of \(text)")
    case .late: ("watch.ordered", "received \(text)")
    case .gap: ("watch.complete", "received \(text)")
    }
  }
}

extension KeyEvent {
  fileprivate var name: String { "key \(key.index) at revision \(revision.rawValue)" }
}
