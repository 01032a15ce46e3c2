/// The labels of `Metric.idleLoad`, which marks a load that has no measured request.
package enum IdleLoad {
  /// Why the load has sent nothing. These are the `kind` labels.
  package enum Cause: String, CaseIterable, Sendable {
    /// The load ends before its first request is due in any seed. The reader warns of that.
    case neverDue
    case rareArrivals, thinkTime, leaseTiming, clientsDown
    /// The load has sent requests, but only in the warm-up. It may be meant to fill the store, so
    /// it leaves no limit undecided.
    case warmupOnly
  }

  /// The kinds of request that the load would have sent. These are the `operation` labels.
  package enum Request: String, Sendable {
    case write, update, read, serializableRead, lookup, call, keepAlive, watch
  }

  /// Returns the words that say that the load `name` has sent nothing.
  package static func clause(for name: String) -> String { "the load \"\(name)\" sent nothing" }
}

extension IdleLoad.Cause {
  /// The reason and the remedy, as the end of a warning; nil if the reader has given both.
  fileprivate var explanation: String? {
    switch self {
    case .neverDue: nil
    case .rareArrivals:
      "no arrival fell into the time in which it is active; raise its rate in \"arrivals\", or "
        + "lengthen \"during\" or \"duration\""
    case .thinkTime:
      "each client starts at a random point of its think time, and the load ended first; shorten "
        + "\"think\", or lengthen \"during\" or \"duration\""
    case .leaseTiming:
      "each client asks for its lease in the first third of the TTL, and the load ended first; "
        + "shorten \"lease.ttl\", or let the load last longer"
    case .clientsDown:
      "its clients were down whenever a request was due; let the load start before the fault, or "
        + "run it from another region"
    case .warmupOnly:
      "all of its requests fell into the warm-up; let it send later, or shorten \"warmup\""
    }
  }
}

extension IdleLoad.Request {
  /// The metrics that follow each write to other clusters or to watchers.
  private static let metricsOfChanges: [Metric] = [
    .syncLag, .changesLost, .watchDelay, .watchCommitDelay,
  ]

  /// Returns whether `subject` would have measured requests of this kind.
  fileprivate func isMeasured(by subject: ExpectRule.Operand) -> Bool {
    if [.write, .update].contains(self), Self.metricsOfChanges.contains(subject.metric) {
      return true
    }
    let needs = subject.metric.entry.prerequisites
    guard needs.contains(.load) else { return needs.contains(where: prerequisites.contains) }
    // The downtime of reads includes serializable reads and lookups.
    return subject.filter[.operation].map(operationLabels.contains) ?? true
  }

  private var prerequisites: [Metric.Prerequisite] {
    switch self {
    case .write: [.writes]
    case .update: [.updates]
    case .read: [.linearizableReads, .readsOrFederation]
    case .serializableRead: [.serializableReads, .readsOrFederation]
    case .lookup: [.lookups]
    case .call: [.calls, .endUsers]
    case .keepAlive: [.leases]
    case .watch: [.watches]
    }
  }

  private var operationLabels: [String] {
    switch self {
    case .update: [Self.write.rawValue]
    case .serializableRead, .lookup: [rawValue, Self.read.rawValue]
    case .write, .read, .call, .keepAlive, .watch: [rawValue]
    }
  }
}

extension SeedResult {
  /// Returns the name of a load that has sent nothing, although `subject` covers its requests.
  func idleLoad(coveredBy subject: ExpectRule.Operand) -> String? {
    let clients = Labels(
      subject.filter.pairs.filter { [.cluster, .region, .load].contains($0.name) })
    let idle = records(of: .idleLoad).first { record in
      let request = record.labels[.operation].flatMap(IdleLoad.Request.init)
      guard record.labels[.kind] != IdleLoad.Cause.warmupOnly.rawValue else { return false }
      return record.labels.matches(clients) && request?.isMeasured(by: subject) == true
    }
    return idle?.labels[.load]
  }
}

extension Outcome {
  /// A warning for each load without a measured request in some run, apart from the reader's.
  var idleLoadWarnings: [ScenarioWarning] {
    guard !suppressedWarnings.contains(ScenarioWarning.idleLoad) else { return [] }
    let marks = runs.map { $0.records(of: .idleLoad).map(\.labels) }
    let names = Set(marks.joined().compactMap { $0[.load] }).sorted()
    return names.flatMap { name in
      let causes = marks.compactMap { labels in labels.first { $0[.load] == name }?[.kind] }
      return IdleLoad.Cause.allCases.compactMap { cause -> ScenarioWarning? in
        let count = causes.count { $0 == cause.rawValue }
        guard count > 0, let explanation = cause.explanation else { return nil }
        let clause = IdleLoad.clause(for: name) + (cause == .warmupOnly ? " that is measured" : "")
        let seeds = count < runs.count ? " in \(count) of \(runs.count) seeds" : ""
        return ScenarioWarning(
          "\(clause)\(seeds), because \(explanation)", code: ScenarioWarning.idleLoad)
      }
    }
  }
}
