import Results
import Statistics
import Text

/// The facts that a scenario's expectations ask for beyond service, and the costs of a federation,
/// a sentence each.
struct AskedFacts {
  let outcome: Outcome

  /// The metrics of the rules first, in their order, then the prices that nobody asked for.
  func sentences() -> [String] {
    var asked: [Metric] = []
    for rule in outcome.rules {
      guard case .metric(let metric, _) = rule.subject, !asked.contains(metric) else { continue }
      asked.append(metric)
    }
    // What befell those who hold leases or watch is told unasked.
    if outcome.value(.leasesLost, .value).merged ?? 0 > 0, !asked.contains(.leasesLost) {
      asked.append(.leasesLost)
    }
    if lateWatchers != nil, !asked.contains(.watchDelay) { asked.append(.watchDelay) }
    if outcome.hasFederation {
      asked += [.failover, .drift, .staleReadRatio, .syncLag].filter { !asked.contains($0) }
    }
    var found: [String] = []
    // What did not happen is said last.
    for happened in [true, false] {
      for metric in asked where didHappen(metric) == happened {
        guard let sentence = sentence(metric), !found.contains(sentence) else { continue }
        found.append(sentence)
      }
    }
    return found
  }

  /// What is told however much else there is to tell.
  var events: [String] {
    let isLagging = ReplicationFacts(outcome)?.isPoor == true
    return
      ([.failover, .drift] + (isLagging ? [.syncLag] : [])
      + (lateWatchers == nil ? [] : [.watchDelay]))
      .compactMap(sentence)
  }

  private func didHappen(_ metric: Metric) -> Bool {
    outcome.value(metric, .value).merged != 0
  }

  private func sentence(_ metric: Metric) -> String? {
    switch metric {
    case .staleness, .staleReadRatio: StaleReadSummary(outcome).map { "\($0.text)." }
    case .syncLag: ReplicationFacts(outcome)?.sentence
    case .failover: FailoverWords(outcome: outcome).text
    case .doubleRun:
      spread(.doubleRun).map { time in
        outcome.histogram(.doubleRun).max == 0
          ? "No object runs in two clusters at once."
          : "Objects run in two clusters at once for \(time)."
      }
    case .deletion:
      spread(.deletion).map { time in
        let isCutShort = outcome.value(.deletionsPending, .value).merged ?? 0 > 0
        return
          "A deletion takes "
          + "\(time)\(isCutShort ? "; some were unfinished when the run ended" : "")."
      }
    case .drift:
      spread(.drift).map { "A manual edit of a replicated object is reverted after \($0)." }
    case .convergence:
      time(.convergence).map { "The clusters converge \($0) after the last fault ends." }
    case .lostUpdates, .lostUpdateRatio:
      share(.lostUpdateRatio).map {
        "\($0) of all updates are silently overwritten.".capitalizedFirst
      }
    case .behindSession:
      count(.behindSession, "read returns", "reads return")
        .map { "\($0) an older version than the same clients had already seen." }
    case .exportConflicts:
      count(.exportConflicts, "service has", "services have").map { "\($0) conflicting exports." }
    case .refused:
      count(
        .refused, "unauthorized request for an object is", "unauthorized requests for objects are"
      )
      .map { "\($0) refused." }
    case .federationUnseen:
      count(.federationUnseen, "copy of a change is", "copies of changes are").map {
        "\($0) missing at the end."
      }
    case .federationResyncs:
      count(.federationResyncs, "full relist is", "full relists are").map { "\($0) needed." }
    case .callsToDead, .callsToDeadFor:
      time(.callsToDeadFor).map { "Clients keep calling dead endpoints for up to \($0)." }
    case .resolveWrong, .resolveWrongFor:
      time(.resolveWrongFor).map { "Lookups return dead endpoints for up to \($0)." }
    default: clusterSentence(metric)
    }
  }

  private func clusterSentence(_ metric: Metric) -> String? {
    switch metric {
    case .watchDelay, .watchCommitDelay:
      lateWatchers.map { "The slowest watch event takes \($0)." }
        ?? spread(.watchDelay).map { "A watch event arrives after \($0)." }
    case .watchRelists, .watchRelistTime:
      count(.watchRelists, "watcher has", "watchers have").map { "\($0) to relist." }
    case .watchResumes: count(.watchResumes, "watch is", "watches are").map { "\($0) resumed." }
    case .leasesLost, .leaseKeysExpired:
      count(.leasesLost, "lease expires", "leases expire").map { "\($0) while still in use." }
    case .conflicts:
      count(.conflicts, "update has", "updates have").map {
        "\($0) to be retried after a conflict."
      }
    case .elections, .leaderChanges:
      count(.elections, "leader election happens", "leader elections happen").map {
        "\($0) after start-up."
      }
    case .leaderless:
      time(.leaderless).map { "The time without a reachable leader is \($0)." }
    case .lostWrites, .lostSpan:
      count(.lostWrites, "acknowledged write is", "acknowledged writes are")
        .map { found in
          found + " lost"
            + (didHappen(.lostWrites)
              ? time(.lostSpan).map { ", spanning \($0) (RPO)." } ?? "." : ".")
        }
    case .downtime: time(.downtime).map { "Writes succeed again after \($0) (RTO)." }
    case .stepTime, .stepsFailed: steps
    default: nil
    }
  }

  /// The longest delay of an event, where it is beyond all others.
  private var lateWatchers: String? {
    let histogram = outcome.histogram(.watchDelay)
    guard let usual = histogram.value(of: .p50), histogram.max >= 1_000_000_000,
      histogram.max / 20 > usual || usual >= 1_000_000_000
    else { return nil }
    return PlainNumber.duration(histogram.max)
  }

  /// "46 ms (p99 125 ms)".
  private func spread(_ metric: Metric) -> String? {
    let histogram = outcome.histogram(metric)
    guard histogram.count > 0 else { return nil }
    let found = histogram.quantiles(partsPerMillion: [500_000, 990_000])
    let median = PlainNumber.duration(found[0])
    let slow = histogram.count < 100 ? histogram.max : found[1]
    guard slow * 10 > found[0] * 13 else { return median }
    return histogram.count < 100
      ? "\(median) (maximum \(PlainNumber.duration(slow)))"
      : "\(median) (p99 \(PlainNumber.duration(slow)))"
  }

  private func time(_ metric: Metric) -> String? {
    outcome.value(metric, .value).merged.map(PlainNumber.duration)
  }

  private func share(_ metric: Metric) -> String? {
    outcome.value(metric, .value).merged.map(PlainNumber.share)
  }

  /// "3 leaders are", "no leader is".
  private func count(_ metric: Metric, _ one: String, _ many: String) -> String? {
    guard let number = outcome.value(metric, .value).merged else { return nil }
    switch number {
    case 0: return "No \(one)"
    case 1: return "One \(one)"
    default: return "\(number.grouped) \(many)"
    }
  }

  private var steps: String? {
    if outcome.value(.stepsFailed, .value).merged ?? 0 > 0 {
      return count(.stepsFailed, "operator step fails", "operator steps fail")
        .map { "\($0)." }
    }
    let histogram = outcome.histogram(.stepTime)
    guard histogram.count > 0 else { return nil }
    return
      "The \(histogram.count > 1 ? "longest " : "")operator step takes "
      + "\(PlainNumber.duration(histogram.max))."
  }
}
