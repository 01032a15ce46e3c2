import FedsimDocuments
import FedsimFindings
import FedsimResults
import FedsimSimKernel
import FedsimText

/// Warnings and ranges that a reader needs in order to trust the numbers of the scenarios.
struct ReportCaveats {
  let facts: [ClientExperience]

  /// Returns the sentence that opens the report of an interrupted command; nil if all runs
  /// finished.
  static func interruptionNotice(of outcomes: [Outcome]) -> String? {
    guard let (count, isCutShort) = outcomes.interruption else { return nil }
    return "Interrupted: \(counted(count, "run")) did not finish. "
      + (isCutShort
        ? "The numbers cover only the time that was simulated."
        : "The numbers cover only the finished runs.")
  }

  /// Returns a warning if a fault is in force for less than half of its period, whose figures then
  /// understate its harm; nil if none is.
  static func dilutionWarning(of outcome: Outcome) -> String? {
    guard let (name, time, period) = outcome.dilutedFault else { return nil }
    return "Warning: \"\(outcome.withoutProvider(name))\" lasts \(PlainNumber.duration(time)) "
      + "of a shared period of \(PlainNumber.duration(period.length)), so the medians and "
      + "shares in the fault can hide its harm. Also run it alone."
  }

  var warnings: [String] {
    let capacity = facts.lazy.compactMap { Self.capacityWarning(of: $0.outcome) }.first
    return [firstElectionWarning, capacity, sampleWarning, compactionNote].compactMap(\.self)
  }

  /// A note that the default compaction ran, although plain etcd has none; nil if it did not.
  private var compactionNote: String? {
    guard facts.contains(where: { $0.outcome.configuration.has(.compactEvery) }) else { return nil }
    return "etcd is compacted every 5 min here, as under Kubernetes. Plain etcd never is, and "
      + "fills up (`groups.compactEvery`)."
  }

  /// A warning that the first election distorts the measurement; nil if it does not.
  var firstElectionWarning: String? { combinedWarning(facts.map(firstElectionWarningText)) }

  /// A warning that there are too few samples for a p99; nil if there are enough.
  var sampleWarning: String? { combinedWarning(facts.map(fewSamplesWarningText)) }

  /// Returns a warning if the capacity matters but depends on CPU times that were never measured.
  /// It matters if the CPU is overloaded, or if a sweep `variesLoad`.
  static func capacityWarning(of outcome: Outcome, variesLoad: Bool = false) -> String? {
    guard outcome.dependsOnAssumedCPUTimes(variesLoad: variesLoad) else { return nil }
    return "Warning: etcd's capacity depends on assumed CPU times (`groups.processing`). The "
      + "presets cloud and etcd-3.5-small have measured ones."
  }

  /// Returns the first warning in `texts`, which has an entry for each scenario. It names the
  /// affected scenarios unless all are affected.
  private func combinedWarning(_ texts: [String?]) -> String? {
    let names = zip(texts, facts.map(\.outcome).shortNames).filter { $0.0 != nil }.map(\.1)
    let scope = names.count < facts.count ? " for \(names.listed)" : ""
    return texts.compactMap(\.self).first.map { "Warning\(scope): \($0)" }
  }

  private func firstElectionWarningText(_ facts: ClientExperience) -> String? {
    guard let (elected, isInside) = facts.outcome.lateFirstElection else { return nil }
    let position = isInside ? "inside" : "just before"
    let needed = elected / 1_000_000_000 + 3
    return "the first election ends at \(PlainNumber.duration(elected)), \(position) the measured "
      + "time, and distorts the results. Set `warmup` to \(needed)s or more."
  }

  private func fewSamplesWarningText(_ facts: ClientExperience) -> String? {
    guard let (kind, users, count) = facts.tooFewSamples else { return nil }
    return
      "a p99 needs \(ClientExperience.minSamples) samples, but there "
      + "\(count == 1 ? "is" : "are") only \(counted(count, kind.noun))\(facts.regionSuffix(users))"
      + "\(facts.isBeforeFaults ? " before the fault" : ""). "
      + "Use more seeds or a longer run."
  }
}

extension ClientExperience {
  /// Returns " from" and the region of `users`, or nothing if there are no other clients.
  fileprivate func regionSuffix(_ users: ClientGroup) -> String {
    let name = users.region + (users.cluster.map { " (cluster \($0))" } ?? "")
    return self.users.count > 1 ? " from \(outcome.withoutProvider(name))" : ""
  }

  /// Sentences that count all requests and changes by how they ended, over all runs.
  var totalsByResult: [String] {
    func totalsSentence(_ noun: String, _ parts: [(Metric, String)]) -> String? {
      guard outcome.hasData(parts[3].0), count(parts[0].0) > 0 else { return nil }
      let terms = parts.map { "\(count($0).grouped) \($1)" }
      return "\(noun): \(terms[0]) = \(terms.dropFirst().joined(separator: " + ")) at the end."
    }
    let others = [
      (Metric.deletionsPending, "deletion"), (.leasesPending, "expired lease"),
      (.watchEventsPending, "watch event"),
    ].filter { count($0.0) > 0 }.map { counted(count($0), $1) }
    let requests: [(Metric, String)] = [
      (.operationsOffered, "offered"), (.operationsSucceeded, "answered"),
      (.operationsFailed, "failed"), (.operationsPending, "pending"),
    ]
    let changes: [(Metric, String)] = [
      (.changesMade, "made"), (.changesDelivered, "delivered"), (.changesLost, "not copied"),
      (.changesPending, "pending"),
    ]
    let pending = others.isEmpty ? nil : "Also pending at the end: \(others.listed)."
    return [totalsSentence("Requests", requests), totalsSentence("Changes", changes), pending]
      .compactMap(\.self)
  }
}
