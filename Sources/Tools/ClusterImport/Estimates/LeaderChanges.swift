import FedsimText

/// The leader changes that the members have counted, and what the scrapes say about their cause.
struct LeaderChanges {
  enum Cause: Equatable {
    /// There are so few that starts, restarts and upgrades explain them.
    case maintenance
    /// This many WAL fsyncs have outlasted the election timeout.
    case disk(slowFsyncs: Double)
    /// Nothing in the scrapes explains them, so stalls of the network are assumed.
    case unexplained
  }

  /// The changes that any cluster may have seen, including its first leader.
  private static let usualCount: Double = 4
  /// The seconds in which maintenance may cause one further change.
  private static let maintenanceInterval: Double = 7 * 86_400

  /// The highest counter of any member.
  let count: Double
  /// The seconds for which that member has run; nil if its scrape does not show them.
  let seconds: Double?
  let cause: Cause
  /// The seconds that a stall lasts, if the scrapes show any.
  private(set) var stallLength: Double?

  /// Fails unless a member has seen a third leader. `electionTimeout` is in seconds.
  init?(_ scrapes: [MetricsScrape], electionTimeout: Double) {
    func counter(_ scrape: MetricsScrape) -> Double {
      scrape.total(MetricsScrape.leaderChangeCount) ?? 0
    }
    guard let witness = scrapes.max(by: { counter($0) < counter($1) }), counter(witness) > 2 else {
      return nil
    }
    count = min(counter(witness), 1e9)
    seconds = witness.estimatedSeconds

    let restarts = scrapes.count { $0.hasRestarted(since: witness) }
    let usual = Self.usualCount + Double(restarts) + (seconds ?? 0) / Self.maintenanceInterval
    let slowFsyncs = scrapes.compactMap { $0.histogram(MetricsScrape.fsync) }
      .flatMap { $0.samples(from: electionTimeout * 0.9) }
    let slowCount = slowFsyncs.reduce(0) { $0 + $1.count }
    if count <= usual {
      cause = .maintenance
    } else if slowCount >= count / 2 {
      cause = .disk(slowFsyncs: slowCount)
      // The buckets double, so this is the middle of one.
      stallLength = Self.longest(slowCount / 2, of: slowFsyncs).map { $0 * 1.5 }
    } else {
      cause = .unexplained
      stallLength = Self.lengthOfNetworkStalls(in: scrapes, changes: count)
    }
  }

  /// A prober reports a moving average, in which a probe has the weight of an eighth. Only some
  /// reports follow a stall closely, so the highest ones count, but not a single outlier.
  private static func lengthOfNetworkStalls(in scrapes: [MetricsScrape], changes: Double) -> Double?
  {
    let spikes = scrapes.flatMap(\.peers).compactMap(\.roundTrips).flatMap { histogram in
      // A probe on a new connection takes up to four round trips without any stall.
      RoundTripEstimate(histogram).map { histogram.samples(from: 4 * $0.value) } ?? []
    }
    // Each scrape must have one such report for every twelve changes, on average.
    return longest(changes / 12 * Double(scrapes.count), of: spikes).map { $0 * 8 }
  }

  /// Returns the time that `count` of the `samples` reach; nil if there are fewer.
  private static func longest(_ count: Double, of samples: [BucketHistogram.Samples]) -> Double? {
    var remaining = count
    for group in samples.sorted(by: { $0.atLeast > $1.atLeast }) {
      remaining -= group.count
      if remaining <= 0 { return group.atLeast }
    }
    return nil
  }

  /// The count and its period, such as "16 leader changes in 8 minutes".
  var text: String {
    let period = seconds.map { "in " + $0.periodText } ?? "since it started"
    return "\(Int(count).grouped) leader changes \(period)"
  }
}

extension MetricsScrape {
  /// Returns whether this member has started while `other` was running, and not together with it.
  fileprivate func hasRestarted(since other: MetricsScrape) -> Bool {
    let starts = [self, other].compactMap { $0.total("process_start_time_seconds") }
    return starts.count == 2 && starts[0] > starts[1] + 10
  }
}

extension Double {
  /// This number of seconds in minutes, hours or days.
  var periodText: String {
    if self >= 86_400 { return "\((Swift.min(self, 1e12) / 86_400).fixed(1)) days" }
    if self >= 7_200 { return "\((self / 3_600).fixed(1)) hours" }
    return counted(Swift.max(1, Int((self / 60).rounded())), "minute")
  }
}
