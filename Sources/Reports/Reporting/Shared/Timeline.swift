import FedsimResults

/// A period in which a cluster has one leader, or none. Times are in nanoseconds.
struct LeaderInterval {
  var start: Int64
  var end: Int64
  /// The name of the leader; nil while there is none.
  var leader: String?
  var term: UInt64
}

extension SeedResult {
  /// Returns the leaders of `cluster` in order, starting with the time before its first election.
  /// The last interval lasts until `end`.
  func leaders(of cluster: String, until end: Int64) -> [LeaderInterval] {
    var intervals = [LeaderInterval(start: 0, end: end, leader: nil, term: 0)]
    for event in timeline where event.cluster == cluster {
      var next = intervals[intervals.count - 1]
      switch event.kind {
      case .leaderElected where event.term >= next.term, .leaderRegained where next.leader == nil:
        (next.leader, next.term) = (event.subject, event.term)
      case .leaderLost where next.leader == event.subject: next.leader = nil
      default: continue
      }
      (intervals[intervals.count - 1].end, next.start) = (event.time, event.time)
      intervals.append(next)
    }
    return intervals
  }

  /// Returns when the fault or step that begins with `start` ends; nil if it does not.
  func endTime(of start: TimelineEvent) -> Int64? {
    timeline.first { $0.time >= start.time && $0.ends(start) }?.time
  }

  /// Returns the periods in which one of `faults` has cut `member` off from all others. A partition
  /// that never heals lasts until `end`.
  func partitions(of member: String, by faults: [Outcome.FaultSummary], until end: Int64)
    -> [(start: Int64, end: Int64)]
  {
    timeline.filter {
      $0.kind == .faultStarted && faults.indices.contains($0.fault)
        && faults[$0.fault].isolatedMembers.contains(member)
    }.map { ($0.time, endTime(of: $0) ?? end) }
  }
}

extension TimelineEvent {
  /// Whether this is the start of a fault or of an operator step.
  var startsDisruption: Bool { kind == .faultStarted || kind == .stepStarted }

  /// Returns whether this event is an end of the fault or step that begins with `start`.
  func ends(_ start: TimelineEvent) -> Bool {
    start.kind == .faultStarted
      ? kind == .faultEnded && fault == start.fault
      : kind == .stepEnded && text.hasPrefix(start.text)
  }
}
