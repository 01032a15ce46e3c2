import Results
import Statistics
import Text

/// What a reader must know before trusting the numbers of one or more scenarios.
struct Caveats {
  /// A p99 of fewer samples is just their maximum.
  static let leastSamples: Int64 = 100

  private let facts: [ServiceFacts]

  /// `outcomes` hold the runs that the report shows.
  init(_ outcomes: [Outcome]) { facts = outcomes.map { ServiceFacts(outcome: $0) } }

  /// The sentence that opens the report of an interrupted command; nil for any other.
  static func interruption(of outcomes: [Outcome]) -> String? {
    let isCutShort = outcomes.contains { $0.complete.runs.isEmpty }
    let incomplete = outcomes.reduce(0) { $0 + $1.runs.count { !$0.isComplete } }
    let count = max(outcomes.map(\.unfinishedRuns).max() ?? 0, incomplete)
    guard count > 0 else { return nil }
    return "Interrupted: \(counted(count, "run")) did not finish. "
      + (isCutShort
        ? "The numbers cover only the time that was simulated."
        : "The numbers cover only the finished runs.")
  }

  var warnings: [String] {
    let capacity = facts.lazy.compactMap { Self.assumedCapacity(of: $0.outcome) }.first
    return [firstElectionWarning, capacity, sampleWarning].compactMap(\.self)
  }

  var firstElectionWarning: String? { warning(facts.map(firstElection)) }

  var sampleWarning: String? { warning(facts.map(fewSamples)) }

  /// Warns that a capacity figure depends on CPU times that were never measured. It applies if the
  /// CPU is overloaded, or if the caller `isTested` capacity.
  static func assumedCapacity(of outcome: Outcome, isTested: Bool = false) -> String? {
    let isCPUBound = Overload(ofRequestsIn: outcome)?.cause.setting == "groups.processing.request"
    guard isTested || isCPUBound, let preset = outcome.settings["groups.preset"],
      !["cloud", "etcd-3.5-small"].contains(preset)
    else { return nil }
    return "Warning: the capacity depends on assumed CPU times (`groups.processing`). The presets "
      + "cloud and etcd-3.5-small have measured ones."
  }

  /// Returns the first of the scenarios' `texts`, with the letters of all that have one.
  private func warning(_ texts: [String?]) -> String? {
    let letters = texts.indices.filter { texts[$0] != nil }.map(letter)
    let scope = letters.count < facts.count ? " for \(CompareAnswer.list(letters))" : ""
    return texts.compactMap(\.self).first.map { "Warning\(scope): \($0)" }
  }

  /// The lowest and highest value that any seed gives for each headline number.
  var spread: String? {
    guard let seeds = facts.map(\.outcome.runs.count).max(), seeds > 1 else { return nil }
    func part(_ title: String, _ values: (ServiceFacts) -> [Int64]) -> String? {
      let texts = facts.map { facts -> String? in
        let values = values(facts)
        guard values.count > 1, let low = values.min(), let high = values.max(), high > 0 else {
          return nil
        }
        return PlainNumber.range(low, high)
      }
      guard texts.contains(where: { $0 != nil }) else { return nil }
      return "\(title) \(facts.count == 1 ? texts[0] ?? "" : CompareAnswer.each(texts))"
    }
    let kinds = ServiceKind.allCases.filter { kind in facts.contains { $0.kinds.contains(kind) } }
    let region = facts.contains { $0.users.count > 1 } ? " in the slowest region" : ""
    let parts =
      kinds.prefix(1).map { kind in part("median \(kind.noun)\(region)") { $0.slowestMedians(kind) }
      } + [
        part("slowed-down median after the fault") { facts in
          guard let change = facts.latencyChange, change.phase == .after else { return [] }
          return facts.outcome.value(
            change.kind.metric, .p50, filter: change.users.labels, phase: .after
          ).present
        },
        part("downtime") { $0.gaps.first?.bySeed ?? [] },
        part("p99 replication lag") { facts in
          ReplicationFacts(facts.outcome)?.isPoor == true
            ? facts.outcome.value(.syncLag, .p99).present : []
        },
      ]
    let known = parts.compactMap(\.self)
    return known.isEmpty ? nil : "Range over \(seeds) seeds: \(known.joined(separator: "; "))."
  }

  private func firstElection(_ facts: ServiceFacts) -> String? {
    let outcome = facts.outcome
    let elections = outcome.runs.compactMap { run -> (elected: Int64, start: Int64)? in
      var clusters: Set<String> = []
      let first = run.timeline.filter {
        $0.kind == .leaderElected && clusters.insert($0.cluster).inserted
      }.last
      return first.map { ($0.time, run.measuredFrom ?? outcome.warmup) }
    }
    // Requests that queued up during a long election are still being served shortly after it.
    guard
      let (elected, start) = elections.max(by: { $0.elected - $0.start < $1.elected - $1.start }),
      elected > start || outcome.warmup > 0 && elected > start / 4 * 3
    else { return nil }
    let (position, needed) = (
      elected > start ? "inside" : "just before", elected / 1_000_000_000 + 3
    )
    return "the first election ends at \(PlainNumber.duration(elected)), \(position) the measured "
      + "time, and distorts the results. Set `warmup` to \(needed)s or more."
  }

  private func fewSamples(_ facts: ServiceFacts) -> String? {
    let users = facts.users
    let counts = facts.kinds.prefix(2).flatMap { kind in
      users.compactMap { users in
        facts.usual(kind, of: users).map { (kind, users, count: $0.count) }
      }
    }
    guard let (kind, users, count) = counts.min(by: { $0.count < $1.count }),
      count < Self.leastSamples
    else { return nil }
    return "a p99 needs \(Self.leastSamples) samples, but there \(count == 1 ? "is" : "are") only "
      + "\(counted(count, kind.noun))\(facts.origin(users))"
      + "\(facts.isBeforeFaults ? " before the fault" : ""). "
      + "Use more seeds or a longer run."
  }
}

extension ServiceFacts {
  /// Accounts for every request and change of all runs, a line each.
  var accounts: [String] {
    func line(_ noun: String, _ parts: [(Metric, String)]) -> String? {
      guard outcome.hasData(parts[3].0), count(parts[0].0) > 0 else { return nil }
      let terms = parts.map { "\(count($0).grouped) \($1)" }
      return "\(noun): \(terms[0]) = \(terms.dropFirst().joined(separator: " + ")) at the end."
    }
    let others = [
      (Metric.deletionsPending, "deletion"), (.leasesPending, "expired lease"),
      (.watchEventsPending, "watch event"),
    ].filter { count($0.0) > 0 }.map { counted(count($0), $1) }
    return [
      line(
        "Requests",
        [
          (.operationsOffered, "offered"), (.operationsSucceeded, "answered"),
          (.operationsFailed, "failed"), (.operationsPending, "pending"),
        ]),
      line(
        "Changes",
        [
          (.changesMade, "made"), (.changesDelivered, "delivered"), (.changesLost, "lost"),
          (.changesPending, "pending"),
        ]),
      others.isEmpty ? nil : "Also pending at the end: \(CompareAnswer.list(others)).",
    ].compactMap(\.self)
  }
}
