import Results
import Statistics

/// Finds the main cause of high latency, from the components that `--chart why` shows.
struct LatencyCause {
  /// The median in nanoseconds from which latency counts as high. A healthy cluster in one region
  /// stays below it.
  static let highMedian: Int64 = 20_000_000
  /// The p99 in nanoseconds from which the tail counts as high even though the median is not.
  static let highTail: Int64 = 500_000_000

  let facts: ServiceFacts

  private typealias Slowest = (
    kind: ServiceKind, users: ServiceFacts.Users, latency: ServiceFacts.Latency
  )

  /// The kind of request and the region with the highest median, or else the highest p99, if that
  /// is high. An earlier kind is preferred unless a later one is twice as slow.
  private var slowest: (found: Slowest, isTail: Bool)? {
    for (isTail, threshold) in [(false, Self.highMedian), (true, Self.highTail)] {
      func time(_ found: Slowest) -> Int64 { isTail ? found.latency.p99 : found.latency.median }
      let worst = facts.kinds.compactMap { kind -> Slowest? in
        facts.usualByUsers(kind).map { (kind, $0, $1) }.max { time($0) < time($1) }
      }
      let least = max(threshold, (worst.map(time).max() ?? 0) / 2)
      if let found = worst.first(where: { time($0) >= least }) { return (found, isTail) }
    }
    return nil
  }

  /// The cause of the latency before any fault; nil if that is not high.
  var baselineCause: Cause? { slowest.flatMap { cause(of: $0.found, isTail: $0.isTail)?.cause } }

  /// A sentence with the main cause of the latency before any fault; nil if that is not high.
  var baselineSentence: String? {
    guard let (found, isTail) = slowest, let (cause, percent) = cause(of: found, isTail: isTail)
    else { return nil }
    let subject =
      (isTail ? "the slowest \(found.kind.noun)s" : "a \(found.kind.noun)")
      + facts.origin(found.users)
    let part = percent.map { "\($0)% of the latency of" } ?? "Most of the latency of"
    return "\(part) \(subject) is \(cause.described(in: facts.outcome))."
  }

  /// A sentence with the cause of the slowdown during or after a fault; nil if there is none.
  var changeSentence: String? {
    guard let change = facts.latencyChange, change.now >= Self.highMedian / 2,
      change.now > change.before,
      let before = split(change.kind, change.users, .normal),
      let now = split(change.kind, change.users, change.phase)
    else { return nil }
    let added = zip(now.mean, before.mean).map { $0 - $1 }
    guard var (cause, _) = cause(of: added, in: now, duringFault: change.phase == .fault) else {
      return nil
    }
    if now.floor.leader != before.floor.leader,
      ["groups.leader", "groups.members"].contains(cause.setting),
      now.floor.clientRoundTrip <= before.floor.clientRoundTrip + 2_000_000
    {
      let remedy =
        change.phase == .after
        ? "; etcd does not move it back, but a `transferLeader` step does" : ""
      cause = Cause(
        "the leader having moved from \(before.floor.leader) to \(now.floor.leader)\(remedy)", nil)
    }
    let time = change.phase == .after ? "after" : "during"
    return "The slowdown \(time) the fault is caused by \(cause.described(in: facts.outcome))."
  }

  /// A sentence with the cause of the watch delay; nil if its median is under a second.
  var watchSentence: String? {
    guard facts.outcome.histogram(.watchDelay).value(of: .p50) ?? 0 >= 1_000_000_000,
      let split = WhySplit.whole(of: facts.outcome, .watch),
      var (cause, _) = cause(of: split.mean, in: split)
    else { return nil }
    if cause.setting == "groups.processing" { cause = Self.slowWatchers }
    let events = facts.outcome.histogram(.watchDelay).count
    let pending = facts.count(.watchEventsPending)
    let time =
      Int128(facts.outcome.duration - facts.outcome.warmup) * Int128(facts.outcome.runs.count)
    let rates = [events, events - pending].map {
      Overload.rate(Int64(clamping: Int128($0) * 1_000_000_000_000 / max(1, time)))
    }
    let overload =
      "The watches are overloaded: \(rates[0]) events per second are due and \(rates[1]) are "
      + "delivered. "
    return (cause == Self.slowWatchers && pending > events / 10 ? overload : "")
      + "The largest part of the watch delay is \(cause.described(in: facts.outcome))."
  }

  private static let session = Cause(
    "waiting for a version that the same clients have already seen", "load.session")
  private static let slowWatchers = Cause(
    "watchers that read events too slowly", "load.watch.processing")

  /// Returns the latency components of one kind of request from `users`; nil if none were recorded.
  private func split(_ kind: ServiceKind, _ users: ServiceFacts.Users, _ phase: RunPhase)
    -> WhySplit?
  {
    guard let operation = kind.attributed else { return nil }
    return WhySplit.all(of: facts.outcome, operation, phase).first {
      $0.region == users.region && (users.cluster ?? $0.cluster) == $0.cluster
    }
  }

  /// Returns the main cause of the median or the tail, with its percentage if the latency is split
  /// into components.
  private func cause(of found: Slowest, isTail: Bool) -> (cause: Cause, percent: Int?)? {
    guard let split = split(found.kind, found.users, .normal) else {
      // These requests involve one member or endpoint only, so they either queue or travel.
      let time = isTail ? found.latency.p99 : found.latency.median
      let distance: Cause =
        switch found.kind {
        case .call:
          Cause("the round trip to the service's endpoints", "federation.services.endpoints")
        case .lookup: Cause("the round trip to the cluster that answers it", "rtt")
        case _ where facts.outcome.settings["load.session"] != nil: Self.session
        default: Cause("the round trip to the nearest member", "groups.members")
        }
      let queue = Bottleneck(in: facts.outcome, waitingAtLeast: time / 5) { $0 != .slowDisk }
      return queue == nil && isTail ? nil : (queue?.cause ?? distance, nil)
    }
    let parts = isTail ? split.p99 : split.mean
    return cause(of: parts, in: split).map {
      ($0, Int(Int128($1) * 100 / Int128(max(1, parts.reduce(0, +)))))
    }
  }

  /// Returns the cause of the largest share of `parts`, and its time in nanoseconds.
  private func cause(of parts: [Int64], in split: WhySplit, duringFault: Bool = false) -> (
    Cause, Int64
  )? {
    // Waiting for the previous ReadIndex round takes as long as a round, so it has the same cause.
    let times = WhyCause.allCases.filter { $0 != .readBatch }.map { ($0, time: $0.time(in: parts)) }
    guard let (cause, time) = times.max(by: { $0.time < $1.time }), time > 0 else { return nil }
    let isDistance = [.replication, .leaderTrip, .clientTrip].contains(cause)
    let isQueued = !isDistance || split.isHeldUp(cause, time)
    let queue = Bottleneck(in: facts.outcome, waitingAtLeast: time / 5) {
      duringFault || $0 != .slowDisk
    }
    if isQueued, let queue, cause != .noLeader, cause != .clientWait { return (queue.cause, time) }
    let hub = facts.outcome.settings["federation.hub"]
    let found: Cause =
      switch cause {
      case .clientTrip where hub != nil && hub != split.cluster:
        Cause("the round trip to the cluster that owns the objects", "federation.hub")
      case _ where isDistance && duringFault && facts.outcome.settings["faults.rtt"] != nil:
        Cause("the delay that the fault adds to a link", "faults.rtt")
      // No path takes longer than two round trips, so the rest is not distance.
      case _
      where isDistance && time > 2 * (facts.outcome.roundTrips.joined().max() ?? 0) + 1_000_000:
        Cause("the time that members need to handle messages", "groups.processing")
      case .apply where facts.outcome.settings["load.session"] != nil: Self.session
      case .replication, .readBatch:
        Cause(
          "the round trip from the leader, \(split.floor.leader), to a quorum", "groups.members")
      case .leaderTrip:
        Cause("the round trip to the leader, \(split.floor.leader)", "groups.leader")
      case .clientTrip: Cause("the round trip to the nearest member", "groups.members")
      case .leaderDisk: Cause("the WAL fsync on the leader", "groups.disk")
      case .followerDisk: Cause("the WAL fsync on the followers", "groups.disk")
      case .memberDisk: Cause("the WAL fsync on the member that the clients use", "groups.disk")
      case .noLeader: Cause("waiting for a leader", "groups.electionTimeout")
      case .clientWait: Cause("earlier attempts and retries", nil)
      case .serving: QueueKind.processor.cause(at: "")
      case .apply: QueueKind.apply.cause(at: "")
      case .fanOut: Self.slowWatchers
      }
    return (found, time)
  }
}
