import Results
import Statistics

/// The facts about service in an outcome: how fast it was, and who went without.
struct ServiceFacts {
  struct Latency {
    var median: Int64
    var p99: Int64
    /// The number of samples.
    var count: Int64
    /// From p40 to p60. Where answers come from two distances, the median may be of either.
    var middle: ClosedRange<Int64>
  }

  /// Clients of a region; of one cluster alone where those of the region use several.
  struct Users: Hashable {
    var region: String
    var cluster: String?

    var labels: Labels {
      Labels([.init(.region, region)] + (cluster.map { [.init(.cluster, $0)] } ?? []))
    }
    var name: String { region + (cluster.map { " (cluster \($0))" } ?? "") }
  }

  /// Clients that were without service, or could not write, or not read, for much longer.
  struct Gap {
    enum Missing {
      case everything, writes, reads

      /// The `operation` label of its records.
      var operation: String? { self == .everything ? nil : self == .writes ? "write" : "read" }
    }

    var users: Users
    var missing = Missing.everything
    /// Nanoseconds; the median over the runs in which there was any.
    var time: Int64
    /// The index of the run that `time` is taken from.
    var run: Int
    /// The time in each run, including the runs without any.
    var bySeed: [Int64]
    /// The longest of the stretches that `time` is the sum of; nil where it is one.
    var stretch: Int64?
    /// The time of the run that their share of failed requests comes to.
    var failing: Int64 = 0

    /// The number of runs in which there was any.
    var runs: Int { bySeed.count { $0 > 0 } }
    var longest: Int64 { min(time, stretch ?? time) }
    /// Whether service came and went, so that the sum tells of no outage.
    var isScattered: Bool { longest * 4 < time || time < failing / 10 }
    /// "121 s", "43 s in total".
    var text: String { PlainNumber.duration(time) + (longest * 10 < time * 8 ? " in total" : "") }
    /// `text`, followed by " (writes)" or " (reads)" if only those failed.
    var textWithOperation: String { text + (missing.operation.map { " (\($0)s)" } ?? "") }
  }

  let outcome: Outcome
  let kinds: [ServiceKind]
  /// In the order of the scenario's regions.
  let users: [Users]
  /// Whether any request was answered before the first fault.
  let hasNormalDay: Bool

  init(outcome: Outcome) {
    self.outcome = outcome
    kinds = ServiceKind.allCases.filter { outcome.hasData($0.metric) }
    users = Self.users(of: outcome)
    hasNormalDay = kinds.contains { outcome.histogram($0.metric, phase: .normal).count > 0 }
  }

  private static func users(of outcome: Outcome) -> [Users] {
    let present = Set(outcome.labelValues(.region, of: .operationsOffered))
    // One pass, as there may be a thousand clusters.
    var served: [String?: Set<String>] = [:]
    for record in outcome.wholeRunRecords(.unserved) {
      if let cluster = record.labels[.cluster] {
        served[record.labels[.region], default: []].insert(cluster)
      }
    }
    return outcome.regions.filter(present.contains).flatMap { region -> [Users] in
      let clusters = outcome.clusters.map(\.name).filter { served[region]?.contains($0) ?? false }
      guard clusters.count > 1 else { return [Users(region: region)] }
      return clusters.map { Users(region: region, cluster: $0) }
    }
  }

  /// Whether faults struck, and the result does not tell their time from other time.
  var isOlder: Bool { !outcome.faults.isEmpty && outcome.topology.isEmpty }

  /// Whether there was normal time beside that of faults.
  var hasFaults: Bool { outcome.isDisturbed }

  /// Whether requests were offered faster than the clusters answered them.
  var isOverloaded: Bool { Overload(ofRequestsIn: outcome) != nil }

  /// The median traffic between regions in bytes per second; nil without data.
  var trafficPerSecond: Int64? { Measure.traffic.values(of: outcome).interval?.median }

  /// Whether `usual` latencies are those before the first fault.
  var isBeforeFaults: Bool { hasFaults && hasNormalDay }

  /// Returns the name of `users` without the provider that all regions have in common.
  func name(of users: Users) -> String { outcome.withoutProvider(users.name) }

  /// Returns " from" and the region of `users`, or nothing if there are no other clients.
  func origin(_ users: Users) -> String { self.users.count > 1 ? " from \(name(of: users))" : "" }

  /// Returns the lowest and the highest `usual` value of any region; nil without data.
  func range(of kind: ServiceKind, _ value: (Latency) -> Int64 = \.median) -> ClosedRange<Int64>? {
    usualByUsers(kind).map { value($0.latency) }.range ?? usual(kind).map { value($0)...value($0) }
  }

  /// Returns the `usual` latency of each client region that has one.
  func usualByUsers(_ kind: ServiceKind) -> [(users: Users, latency: Latency)] {
    users.compactMap { users in usual(kind, of: users).map { (users, $0) } }
  }

  /// Returns the median of the region with the highest `usual` one, for each seed.
  func slowestMedians(_ kind: ServiceKind) -> [Int64] {
    let labels =
      usualByUsers(kind).max { $0.latency.median < $1.latency.median }?.users.labels ?? .none
    let values = outcome.value(kind.metric, .p50, filter: labels, phase: usualPhase).present
    return values.isEmpty ? outcome.value(kind.metric, .p50, filter: labels).present : values
  }

  private var usualPhase: RunPhase { hasNormalDay ? .normal : .after }

  /// Of the time before faults; without any, of that after them, or of the whole run.
  func usual(_ kind: ServiceKind, of users: Users? = nil) -> Latency? {
    latency(kind, usualPhase, of: users) ?? latency(kind, nil, of: users)
  }

  /// Whether most of what is asked for during faults fails.
  var mostFailDuringFaults: Bool {
    outcome.total(.operationsFailed, phase: .fault) * 2
      > outcome.total(.operationsOffered, phase: .fault)
  }

  /// Whether one fault lasted a while, and requests fail only once it is over.
  var failsOnlyAfterwards: Bool {
    guard outcome.faults.count == 1, outcome.steps.isEmpty, let start = outcome.faults[0].start,
      let end = outcome.faults[0].end, start < end, end < outcome.duration
    else { return false }
    func failures(_ phase: RunPhase) -> Int64 { outcome.total(.operationsFailed, phase: phase) }
    return failures(.after) > 0 && failures(.fault) == 0 && failures(.normal) == 0
  }

  /// Whether a cluster had no leader in all the time that was measured, of any run.
  var hasClusterWithoutLeader: Bool {
    outcome.runs.contains { run in
      let time = run.endTime - outcome.measurementStart(of: run)
      return time > 0 && run.wholeRunRecords(.leaderless).contains { $0.scalar >= time }
    }
  }

  /// The error that most failed requests are answered with, in etcd's words.
  var mainError: String? {
    var counts: [String: Int64] = [:]
    for record in outcome.wholeRunRecords(.errors) {
      if let error = record.labels[.kind] { counts[error, default: 0] += record.scalar }
    }
    let all = counts.values.reduce(0, +)
    // Only one can be more than half.
    return counts.sorted { $0.key < $1.key }.first { 2 * $0.value > all }?.key
  }

  func latency(_ kind: ServiceKind, _ phase: RunPhase?, of users: Users? = nil) -> Latency? {
    let histogram = outcome.histogram(kind.metric, filter: users?.labels ?? .none, phase: phase)
    guard histogram.count > 0 else { return nil }
    let found = histogram.quantiles(partsPerMillion: [400_000, 500_000, 600_000, 990_000])
    return Latency(
      median: found[1], p99: found[3], count: histogram.count, middle: found[0]...found[2])
  }

  /// The longest first.
  var gaps: [Gap] { users.compactMap(gap).sorted { $0.time > $1.time } }

  private func gap(of users: Users) -> Gap? {
    func found(_ metric: Metric, _ labels: Labels, _ missing: Gap.Missing) -> Gap? {
      let bySeed = outcome.value(metric, .value, filter: labels).perSeed.map { $0.value ?? 0 }
      let times = bySeed.filter { $0 > 0 }
      guard let middle = times.upperMedian, let run = bySeed.firstIndex(of: middle) else {
        return nil
      }
      let failing =
        Int128(outcome.duration) * Int128(count(.operationsFailed, of: users))
        / Int128(max(1, count(.operationsOffered, of: users)))
      let stretches = outcome.value(.outage, .value, filter: users.labels).present.sorted()
      return Gap(
        users: users, missing: missing, time: middle, run: run, bySeed: bySeed,
        stretch: stretches.suffix(times.count).dropFirst(times.count / 2).first,
        failing: Int64(clamping: failing))
    }
    // Results of older versions know the longest stretch alone.
    guard outcome.hasData(.unserved) else {
      return found(.outage, users.labels, .everything).flatMap {
        $0.time < 1_000_000_000 ? nil : $0
      }
    }
    let whole = found(.unserved, users.labels, .everything)
    let parts = [("write", Gap.Missing.writes), ("read", .reads)].compactMap { word, missing in
      found(.unserved, Labels(users.labels.pairs + [.init(.operation, word)]), missing)
    }
    guard let longest = parts.max(by: { $0.time < $1.time }) else { return whole }
    return longest.time > (whole?.time ?? 0) * 5 / 4 + 500_000_000 ? longest : whole
  }

  /// Of all runs.
  func count(_ metric: Metric, of users: Users? = nil) -> Int64 {
    outcome.total(metric, filter: users?.labels ?? .none)
  }

  /// Returns the share of requests that failed, such as "2.2%" or "none"; nil without requests.
  func failureRate(of users: Users? = nil) -> String? {
    let failed = count(.operationsFailed, of: users)
    let offered = count(.operationsOffered, of: users)
    guard offered > 0 else { return nil }
    return failed == 0 ? "none" : PlainNumber.share(partsPerMillion(failed, of: offered))
  }
}

extension [ServiceFacts] {
  /// The kinds of request that any of the scenarios has.
  var kinds: [ServiceKind] {
    ServiceKind.allCases.filter { kind in contains { $0.kinds.contains(kind) } }
  }
}
