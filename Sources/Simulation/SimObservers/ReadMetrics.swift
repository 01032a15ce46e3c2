import FedsimFederation
import FedsimPlans
import FedsimResults
import FedsimSimEngine
import FedsimSimKernel
import FedsimStatistics

/// Measures how out of date the answers to clients are: stale reads, and dead service endpoints.
struct ReadMetrics: Sendable {
  /// The lookups or the calls of one region.
  private struct DeadEndpointCounts: Sendable {
    var count: Int64 = 0
    /// The number that involved a dead endpoint, and the longest time for which one had been dead.
    var dead: Int64 = 0
    var longestDead: SimDuration = .zero

    mutating func record(deadFor: SimDuration?) {
      count += 1
      if let deadFor { (dead, longestDead) = (dead + 1, max(longestDead, deadFor)) }
    }
  }

  /// The measurements of the clients in one region.
  private struct RegionReadMeasurements: Sendable {
    /// The age of reads and the number of versions that they lacked, by the object's region.
    var reads: [(age: Histogram, versions: Histogram)]
    var staleReads: Int64 = 0
    var lookups: DeadEndpointCounts = DeadEndpointCounts()
    /// The number of lookups that returned an endpoint in the clients' own region.
    var localLookups: Int64 = 0
    var calls: DeadEndpointCounts = DeadEndpointCounts()
  }

  private var regions: [RegionReadMeasurements]

  init(regionCount: Int) {
    let reader = RegionReadMeasurements(
      reads: Array(repeating: (Histogram(), Histogram()), count: regionCount))
    regions = Array(repeating: reader, count: regionCount)
  }

  mutating func recordRead(_ staleness: Staleness, from: Int, to: Int) {
    regions[to].reads[from].age.record(staleness.age.nanoseconds)
    regions[to].reads[from].versions.record(Int64(staleness.versionsBehind))
    if staleness.age > .zero { regions[to].staleReads += 1 }
  }

  mutating func recordLookup(in region: Int, isLocal: Bool, deadFor: SimDuration?) {
    regions[region].lookups.record(deadFor: deadFor)
    if isLocal { regions[region].localLookups += 1 }
  }

  mutating func recordCall(in region: Int, deadFor: SimDuration?) {
    regions[region].calls.record(deadFor: deadFor)
  }

  /// Adds the staleness of the reads so far as that of `phase`, or of the whole run if that is nil.
  func addStaleness(_ plan: Plan, as phase: RunPhase?, to records: inout RunRecords) {
    for (to, reader) in regions.enumerated() {
      for (from, reads) in reader.reads.enumerated() {
        records.add(.staleness, plan.labels(from: from, to: to), reads.age, phase: phase)
      }
    }
  }

  func addMetrics(_ plan: Plan, to records: inout RunRecords) {
    addStaleness(plan, as: nil, to: &records)
    for (to, reader) in regions.enumerated() {
      for (from, reads) in reader.reads.enumerated() {
        records.add(.versionsBehind, plan.labels(from: from, to: to), reads.versions)
      }
      let count = reader.reads.reduce(0) { $0 + $1.age.count }
      if count > 0 {
        records.add(plan.labels(to: to), [.staleReadRatio: reader.staleReads * 1_000_000 / count])
      }
      let (labels, calls, lookups) = (plan.labels(region: to), reader.calls, reader.lookups)
      if calls.count > 0 {
        records.add(
          labels, [.callsToDead: calls.dead, .callsToDeadFor: calls.longestDead.nanoseconds])
      }
      guard lookups.count > 0 else { continue }
      records.add(
        labels,
        [
          .resolveWrong: lookups.dead, .resolveWrongFor: lookups.longestDead.nanoseconds,
          .resolveLocalRatio: reader.localLookups * 1_000_000 / lookups.count,
        ])
    }
  }
}
