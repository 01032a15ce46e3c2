import FedsimJSON
import FedsimResults

// What has gone wrong with the requests of the steps that name objects or services.
extension ObjectRun {
  package typealias Request = ObjectHistory.Request
  /// The time at which a write without an answer has committed, and the value that it has replaced.
  package typealias LateCommit = (time: Int64, oldValue: String?)
  /// A cluster that a lookup wrongly omits or lists, and the time of the step that has changed it.
  package typealias MissedExport = (cluster: String, isMissing: Bool, since: Int64?)

  /// The first read with an unexpected result, and then a request without an answer (the last that
  /// commits, or else the first), one that fails after a cut, the first write that has lost a
  /// conflict and the first stale read. Each further cause of a stale lookup follows.
  package var notableRequests: [(object: String, request: Request)] {
    let unexpected = expectations.filter { $0.failedSeeds.contains(run.seed) }
      .compactMap(\.rule.answer?.step)
    let late = requests.filter { unansweredCommit(of: $0.request, on: $0.object) != nil }
    let kinds: [(Request) -> Bool] = [
      { unexpected.contains($0.step) }, { $0.step == late.last?.request.step },
      { $0.sent != nil && !$0.isAnswered }, { $0.awaitsRetransmission == true && !$0.isAnswered },
      { $0.lostTo != nil }, { $0.condition == .stale },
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
    return chosen
  }

  /// Whether every request of every seed went well.
  package var isUnharmed: Bool {
    let requests = outcome.runs.flatMap(\.historiesOfSteps).flatMap(\.requests)
    return notableRequests.isEmpty && requests.allSatisfy { $0.isAnswered && !$0.showsHarm }
  }

  /// Returns the effect of a `write` that got no answer; nil if the strips show none
  /// that could not be that of another step.
  package func unansweredCommit(of write: Request, on object: String) -> LateCommit? {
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
    return (new.start, old.value)
  }

  /// Returns the effect of an export or a withdrawal that got no answer; nil if the
  /// strip of its cluster shows none before the next such step.
  private func unansweredExport(_ write: Request, of service: String, sent: Int64) -> LateCommit? {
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
    return change.map { ($0.1.start, nil) }
  }

  /// Returns the latest write that the stale `read` does not show.
  package func missedWrite(of read: Request, on object: String) -> Request? {
    let own: [Request] = requests.filter { $0.object == object }.map(\.request)
    let earlier = own.prefix { $0.step != read.step }
    let winners = earlier.filter { $0.action != .get && $0.isAnswered && $0.lostTo == nil }
    return winners.last { $0.value != read.value }
  }

  /// Returns the first cluster that the stale `lookup` wrongly lists or omits.
  package func missedExport(of lookup: Request, on service: String) -> MissedExport? {
    let period = periods(of: service, in: lookup.place).last { $0.start <= lookup.sent ?? 0 }
    guard let cluster = clusters(in: period?.affected).first else { return nil }
    let isMissing = period?.condition == .missing
    let own: [Request] = requests.filter { $0.object == service }.map(\.request)
    let step = own.prefix { $0.step != lookup.step }.last {
      !$0.action.isRead && $0.isAnswered && shortName($0.place) == cluster
    }
    let isCause = step?.action == (isMissing ? .export : .withdraw)
    return (cluster, isMissing, isCause ? step?.sent : nil)
  }

  /// Returns whether `put` has lost to an earlier write, whose cluster has a clock that is ahead.
  package func isDefeatedByClock(_ put: Request, on object: String) -> Bool {
    let winner = requests.last {
      $0.object == object && $0.request.action == .put && $0.request.value == put.lostTo
    }
    let hasSkew = outcome.parsedDocument?["federation"]?["clocksAhead"] != nil
    return hasSkew && winner?.request.sent ?? .max < put.sent ?? 0
  }

  /// Returns the short names of the clusters in the `value` of a service.
  package func clusters(in value: String?) -> [String] {
    shortName(value ?? "").split(separator: ObjectHistory.siblingSeparator).map(String.init)
  }

  private func periods(of service: String, in place: String) -> [ObjectHistory.Period] {
    run.services.first { $0.name == service }?.strips.first { $0.place == place }?.periods ?? []
  }
}

extension ObjectHistory.Request {
  package var showsHarm: Bool { error != nil || condition == .stale || lostTo != nil }
}
