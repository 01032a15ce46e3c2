import Results
import Statistics
import Text

/// The largest cause of a bad number, and the setting that controls it.
struct Cause: Equatable {
  /// A noun phrase, such as "the round trip to the leader".
  var text: String
  /// The path of the setting as `--set` accepts it; nil if no setting controls the cause.
  var setting: String?

  init(_ text: String, _ setting: String?) { (self.text, self.setting) = (text, setting) }

  /// Returns the text followed by the setting, with its value if the outcome has one.
  func described(in outcome: Outcome) -> String {
    guard let setting else { return text }
    let value = outcome.settings[setting].flatMap { $0.isEmpty ? nil : " is \($0)" }
    return "\(text) (`\(setting)`\(value ?? ""))"
  }
}

/// The explanations that the first screen gives for one scenario.
struct Diagnosis {
  let facts: ServiceFacts
  /// Whether to name only the longest stage of the downtime.
  var isBrief: Bool = false

  /// One sentence for each number that is bad, the most serious first.
  var sentences: [String] {
    let outcome = facts.outcome
    let latency = LatencyCause(facts: facts)
    let isOverloaded = Overload(ofRequestsIn: outcome) != nil
    let service: [String?] =
      isOverloaded && !facts.hasFaults
      ? []
      : [
        DowntimeSplit(worstOf: facts)?.sentence(isBrief: isBrief) ?? failures,
        latency.usualSentence,
        latency.changeSentence,
      ]
    return
      (service + [ReplicationFacts(outcome)?.causeSentence, leases, latency.watchSentence, startUp])
      .compactMap(\.self)
  }

  /// Explains failed requests that did not add up to any downtime.
  private var failures: String? {
    let failed = facts.count(.operationsFailed)
    guard failed > 0 else { return nil }
    let cause: Cause
    if facts.count(.callsToDead) > failed / 2 {
      cause = DowntimeStage.deadEndpoints.cause(in: facts, members: [])
    } else if let error = facts.mainError {
      let isTimeout = ["timed out", "deadline exceeded", "unanswered"].contains(
        where: error.contains)
      let queue = isTimeout ? Bottleneck(in: facts.outcome, waitingAtLeast: 100_000_000) : nil
      if let queue {
        cause = queue.cause
      } else if isTimeout, facts.outcome.settings["steps.takes"] != nil {
        cause = DowntimeStage.backendBlocked.cause(in: facts, members: [])
      } else if isTimeout, facts.count(.leaderless) > 0 {
        cause = Cause("the time without a leader", "groups.electionTimeout")
      } else if error == "context deadline exceeded" {
        cause = Cause("requests that get no answer within the clients' timeout", "load.timeout")
      } else {
        cause = facts.cause(ofError: error)
      }
    } else {
      return nil
    }
    return "Most failures are caused by \(cause.described(in: facts.outcome))."
  }

  /// Explains leases that were lost, or that outlived their TTL by more than two seconds.
  private var leases: String? {
    let outcome = facts.outcome
    if facts.count(.leasesLost) > 0 {
      let cause = Cause("keepalives that did not get through within the TTL", "load.lease.ttl")
      return "Leases were lost because of \(cause.described(in: outcome))."
    }
    let delays = LeaseDelay.allCases.map { delay in
      (delay: delay, times: outcome.histogram(.leaseOverdue, filter: .kind(delay.rawValue)))
    }
    guard let (delay, times) = delays.max(by: { $0.times.max < $1.times.max }),
      times.max > 2_000_000_000
    else { return nil }
    let count = Int(times.count) / outcome.runs.count
    let cause =
      delay == .leaderChange
      ? Cause("a leader change, because a new leader restarts every TTL", "load.lease.ttl")
      : Cause(
        "the revocation queue: etcd revokes 16 leases per commit and at most 1,000 per second, so "
          + "it depends on the disk (`groups.disk`) and on the number of leases",
        "load.clients")
    let pending = outcome.value(.leasesPending, .value).merged ?? 0
    return "\(counted(count, "lease")) outlived the TTL by up to \(PlainNumber.duration(times.max))"
      + (pending > 0 ? ", and \(pending.grouped) still existed at the end" : "")
      + ". The cause is \(cause.described(in: outcome))."
  }

  /// Mentions a slow restart that the downtime, if there is any, does not already explain.
  private var startUp: String? {
    let longest = facts.outcome.histogram(.startUp).max
    guard longest >= 1_000_000_000, DowntimeSplit(worstOf: facts)?.time(of: .startUp) ?? 0 == 0
    else { return nil }
    return "A restarted member needs \(PlainNumber.duration(longest)) to open its database, which "
      + "grows with the number of keys and revisions (`load.keys.count`)."
  }
}

extension ServiceFacts {
  /// Returns the cause behind an error that etcd or its client returned.
  func cause(ofError error: String) -> Cause {
    if error.contains("database space exceeded") { return Cause("a full database", "groups.quota") }
    if error.contains("too large") || error.contains("larger than max") {
      return Cause("requests that exceed etcd's size limit", "load.valueSize")
    }
    if error.hasPrefix("connection re") { return Cause("requests to processes that are down", nil) }
    return Cause("the error \"\(error)\"", nil)
  }
}

extension Labels {
  static func kind(_ kind: String) -> Labels { Labels([.init(.kind, kind)]) }
}

/// Returns a count with its noun: "1 lease", "2,000 leases".
func counted(_ count: some BinaryInteger, _ noun: String) -> String {
  "\(Int64(count).grouped) \(noun)\(count == 1 ? "" : "s")"
}
