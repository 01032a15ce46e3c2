import FedsimSimKernel

/// The time in which a fault or a disruptive step is in force. Those that overlap share a period,
/// and so do the repetitions of one.
package struct FaultPeriod: Hashable, Sendable {
  /// The indexes in `Outcome.faults` and `Outcome.steps`, in the order in which they began.
  package var faults: [Int] = []
  package var steps: [Int] = []
  /// The times in which any of them is in force, in ascending order.
  package var windows: [ExpectRule.Window] = []

  package init() {}

  package var start: Int64 { windows.first?.from ?? 0 }
  package var end: Int64 { windows.last?.to ?? 0 }
  package var length: Int64 { windows.totalLength }

  /// Returns whether the periods have a fault or a step in common. That identifies a period in
  /// another seed or design, where its times can differ.
  package func corresponds(to other: FaultPeriod) -> Bool {
    Self.intersect(faults, other.faults) || Self.intersect(steps, other.steps)
  }

  /// Returns whether two lists share an index. A repeated fault has one for each repetition.
  private static func intersect(_ one: [Int], _ other: [Int]) -> Bool {
    guard !one.isEmpty, !other.isEmpty else { return false }
    return one[0] == other[0] || !Set(one).isDisjoint(with: other)
  }
}

/// What one run has measured from the start of a period until the start of another.
package struct PeriodResult: Sendable {
  /// The metrics that a run records for each period: its figures, and the evidence for its causes.
  package static let metrics: [Metric] = [
    .syncLag, .lagWithOutage, .lagBeyondOutage, .lagBy, .lagWait, .watchDelay,
    .kindDowntimeStage, .slowRequestWait, .failedBy,
    .errors, .queueWait, .addedDelay, .walFsync, .elections, .leaderChanges, .stepDowns, .preVotes,
    .candidacies, .leaderless, .outOfContact, .retransmissionWait, .disconnected,
    .keepAliveTimeouts, .leasesLostBy, .leasesGivenUpBy, .apiRootCauses, .clusterDown,
  ]

  package var period: FaultPeriod = FaultPeriod()
  /// A record of the phase `fault` covers the period, one of the phase `after` the time that
  /// follows it, and one without a phase both.
  package var records: [MetricRecord] = []
  package var attributions: [Attribution] = []
  /// The outages that began in that time, however long they lasted.
  package var downtimes: [Downtime] = []
  /// The keys in `Outcome.settings` that can only be those of other periods.
  package var foreignSettings: [String] = []

  package init() {}
}

extension ExpectRule.Window {
  package var length: Int64 { to &- from }

  /// Returns the nanoseconds that lie in both windows.
  package func overlap(with other: Self) -> Int64 {
    max(0, min(to, other.to) &- max(from, other.from))
  }
}

extension [ExpectRule.Window] {
  package var totalLength: Int64 { reduce(0) { $0 &+ $1.length } }

  /// Returns the nanoseconds of these windows that lie in `other`. They must ascend, and must not
  /// overlap each other.
  package func overlap(with other: ExpectRule.Window) -> Int64 {
    let later = self[partitionIndex { $0.to > other.from }...]
    return later.prefix { $0.from < other.to }.reduce(0) { $0 &+ $1.overlap(with: other) }
  }

  /// Returns whether `time` lies in one of these windows, which must be as for `overlap(with:)`.
  package func covers(_ time: Int64) -> Bool {
    let index = partitionIndex { $0.to > time }
    return index < count && self[index].contains(time)
  }
}
