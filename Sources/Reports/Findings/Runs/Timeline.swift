import FedsimResults
import FedsimSimKernel

/// A period in which a cluster has one leader, or none. Times are in nanoseconds.
package struct LeaderInterval {
  package var start: Int64
  package var end: Int64
  /// The name of the leader; nil while there is none.
  package var leader: String?
  package var term: UInt64
}

/// A fault or an operator step, as one run has recorded it.
package struct Disruption {
  package var start: TimelineEvent
  /// The time at which it ended, in nanoseconds; nil if it did not.
  package var end: Int64?

  package var isFault: Bool { start.kind == .faultStarted }

  /// Returns its description among the `faults` of the scenario; nil for a step.
  package func fault(among faults: [Outcome.FaultSummary]) -> Outcome.FaultSummary? {
    isFault && faults.indices.contains(start.fault) ? faults[start.fault] : nil
  }
}

extension SeedResult {
  /// Returns the leaders of `cluster` in order, starting with the time before its first election.
  /// The last interval lasts until `end`.
  package func leaders(of cluster: String, until end: Int64) -> [LeaderInterval] {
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

  /// The faults and operator steps of the run, in the order in which they began.
  package var disruptions: [Disruption] {
    let faultEnds = timeline.filter { $0.kind == .faultEnded }.map { ($0.fault, $0.time) }
    // Never iterated.
    let endOfFault = Dictionary(faultEnds) { first, _ in first }
    let stepEnds = timeline.filter { $0.kind == .stepEnded }
    return timeline.filter(\.startsDisruption).map { start in
      guard start.kind == .stepStarted else {
        return Disruption(start: start, end: endOfFault[start.fault])
      }
      // A timeline identifies a step by its text, to which the reason for a failure is added.
      let later = stepEnds[stepEnds.partitionIndex { $0.time >= start.time }...]
      return Disruption(start: start, end: later.first { $0.text.hasPrefix(start.text) }?.time)
    }
  }

  /// Returns the periods in which a partition of `outcome` has separated `member` from the majority
  /// of its own cluster. A cluster that lies on one side of a partition keeps all of its members.
  package func partitions(of member: String, in outcome: Outcome) -> [(start: Int64, end: Int64)] {
    let peers = outcome.clusters.first { $0.members.contains(member) }?.members ?? [member]
    return disruptions.filter { disruption in
      guard let isolated = disruption.fault(among: outcome.faults)?.isolatedMembers else {
        return false
      }
      let hasMajority = peers.count(where: isolated.contains) * 2 > peers.count
      return isolated.contains(member) != hasMajority
    }.map { ($0.start.time, $0.end ?? outcome.duration) }
  }
}

extension TimelineEvent {
  /// Whether this is the start of a fault or of an operator step.
  package var startsDisruption: Bool { kind == .faultStarted || kind == .stepStarted }
}
