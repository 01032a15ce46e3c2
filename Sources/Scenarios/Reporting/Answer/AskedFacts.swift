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
  var events: [String] { [.failover, .drift].compactMap(sentence) }

  private func didHappen(_ metric: Metric) -> Bool {
    outcome.value(metric, .value).merged != 0
  }

  private func sentence(_ metric: Metric) -> String? {
    switch metric {
    case .staleness, .staleReadRatio: Staleness(outcome).map { "\($0.text)." }
    case .syncLag:
      spread(.syncLag).map { "Other clusters show a change after \($0)." }
    case .failover: FailoverWords(outcome: outcome).text
    case .doubleRun:
      spread(.doubleRun).map { time in
        outcome.histogram(.doubleRun).max == 0
          ? "No two clusters run the same objects."
          : "Two clusters run the same objects for \(time)."
      }
    case .deletion: spread(.deletion).map { "A deletion takes \($0)." }
    case .drift: spread(.drift).map { "What is changed by hand stays so for \($0)." }
    case .convergence:
      time(.convergence).map { "What was held up is everywhere \($0) after the last fault." }
    case .lostUpdates, .lostUpdateRatio:
      share(.lostUpdateRatio).map { "\($0) of all updates are lost without a word." }
    case .behindSession:
      count(.behindSession, "read shows", "reads show")
        .map { "\($0) less than the same clients had seen." }
    case .exportConflicts:
      count(.exportConflicts, "service is", "services are")
        .map { "\($0) exported in ways that contradict each other." }
    case .refused:
      count(.refused, "object is", "objects are")
        .map { "\($0) asked for in vain by a cluster that may not have them." }
    case .federationUnseen:
      count(.federationUnseen, "update is", "updates are").map {
        $0.hasPrefix("No ")
          ? "Every update is everywhere at the end."
          : "\($0) not everywhere at the end."
      }
    case .federationResyncs:
      count(.federationResyncs, "whole list has", "whole lists have")
        .map { "\($0) to be fetched anew." }
    case .callsToDead, .callsToDeadFor:
      time(.callsToDeadFor).map { "Clients go on calling endpoints that are gone for up to \($0)." }
    case .resolveWrong, .resolveWrongFor:
      time(.resolveWrongFor).map { "Lookups name endpoints that are gone for up to \($0)." }
    default: clusterSentence(metric)
    }
  }

  private func clusterSentence(_ metric: Metric) -> String? {
    switch metric {
    case .watchDelay, .watchCommitDelay:
      lateWatchers.map { "Some watcher hears of a change only after \($0)." }
        ?? spread(.watchDelay).map { "A watcher hears of a change after \($0)." }
    case .watchRelists, .watchRelistTime:
      count(.watchRelists, "watcher has", "watchers have").map { "\($0) to list anew." }
    case .watchResumes:
      count(.watchResumes, "watch is", "watches are").map { "\($0) taken up again." }
    case .leasesLost, .leaseKeysExpired:
      count(.leasesLost, "lease ends", "leases end").map { "\($0) while clients hold them." }
    case .conflicts:
      count(.conflicts, "update finds", "updates find").map { "\($0) the key changed meanwhile." }
    case .elections, .leaderChanges:
      count(.elections, "leader is", "leaders are").map { "\($0) elected after the first." }
    case .leaderless:
      time(.leaderless).map { "For \($0) no majority reaches a leader." }
    case .lostWrites, .lostSpan:
      count(.lostWrites, "acknowledged write is", "acknowledged writes are")
        .map { found in "\(found) lost" + (time(.lostSpan).map { ", of the last \($0)." } ?? ".") }
    case .downtime: time(.downtime).map { "Writes are back after \($0)." }
    case .stepTime, .stepsFailed: steps
    default: nil
    }
  }

  /// The longest delay of an event, where it is beyond all others.
  private var lateWatchers: String? {
    let histogram = outcome.histogram(.watchDelay)
    guard let usual = histogram.value(of: .p50), histogram.max >= 1_000_000_000,
      histogram.max / 20 > usual
    else { return nil }
    return PlainNumber.duration(histogram.max)
  }

  /// "46 ms (1 in 100 after 125 ms)".
  private func spread(_ metric: Metric) -> String? {
    let histogram = outcome.histogram(metric)
    guard histogram.count > 0 else { return nil }
    let found = histogram.quantiles(partsPerMillion: [500_000, 990_000])
    let median = PlainNumber.duration(found[0])
    let slow = histogram.count < 100 ? histogram.max : found[1]
    guard slow * 10 > found[0] * 13 else { return median }
    return histogram.count < 100
      ? "\(median), at most \(PlainNumber.duration(slow))"
      : "\(median), 1 in 100 only after \(PlainNumber.duration(slow))"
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
      return count(.stepsFailed, "thing that operators do fails", "things that operators do fail")
        .map { "\($0)." }
    }
    let histogram = outcome.histogram(.stepTime)
    guard histogram.count > 0 else { return nil }
    return "What operators do takes \(PlainNumber.duration(histogram.max))"
      + (histogram.count > 1 ? " at most." : ".")
  }
}
