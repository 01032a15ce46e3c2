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
    /// The time of the last one that involved a dead endpoint.
    var lastDead: SimTime?

    mutating func record(deadFor: SimDuration?, at now: SimTime) {
      count += 1
      guard let deadFor else { return }
      (dead, longestDead, lastDead) = (dead + 1, max(longestDead, deadFor), now)
    }

    /// Returns whether a dead endpoint was in use in the last second before `end`.
    func isStillDead(at end: SimTime) -> Bool {
      guard let lastDead else { return false }
      return end - lastDead < .seconds(1)
    }
  }

  /// The measurements of the clients in one region.
  private struct RegionReadMeasurements: Sendable {
    /// The age of reads by the object's region.
    var ages: [ByRunPart<Histogram>]
    /// The number of versions that reads lacked, by the object's region.
    var versions: [Histogram]
    var staleReads: Int64 = 0
    var lookups: DeadEndpointCounts = DeadEndpointCounts()
    /// The number of lookups that returned an endpoint in the clients' own region.
    var localLookups: Int64 = 0
    var calls: DeadEndpointCounts = DeadEndpointCounts()
  }

  private var regions: [RegionReadMeasurements]

  init(regionCount: Int) {
    let reader = RegionReadMeasurements(
      ages: Array(repeating: ByRunPart(), count: regionCount),
      versions: Array(repeating: Histogram(), count: regionCount))
    regions = Array(repeating: reader, count: regionCount)
  }

  mutating func recordRead(_ staleness: Staleness, from: Int, to: Int, in part: RunPart) {
    regions[to].ages[from][part].record(staleness.age.nanoseconds)
    regions[to].versions[from].record(Int64(staleness.versionsBehind))
    if staleness.age > .zero { regions[to].staleReads += 1 }
  }

  mutating func recordLookup(in region: Int, isLocal: Bool, deadFor: SimDuration?, at now: SimTime)
  {
    regions[region].lookups.record(deadFor: deadFor, at: now)
    if isLocal { regions[region].localLookups += 1 }
  }

  mutating func recordCall(in region: Int, deadFor: SimDuration?, at now: SimTime) {
    regions[region].calls.record(deadFor: deadFor, at: now)
  }

  func addMetrics(_ plan: Plan, at end: SimTime, to records: inout RunRecords) {
    for (to, reader) in regions.enumerated() {
      for (from, versions) in reader.versions.enumerated() where versions.count > 0 {
        let labels = plan.labels(from: from, to: to)
        records.addParts(.staleness, labels, reader.ages[from])
        records.add(.staleness, labels, reader.ages[from].whole)
        records.add(.versionsBehind, labels, versions)
      }
      let count = reader.versions.reduce(0) { $0 + $1.count }
      if count > 0 {
        records.add(plan.labels(to: to), [.staleReadRatio: reader.staleReads * 1_000_000 / count])
      }
      let (labels, calls, lookups) = (plan.labels(region: to), reader.calls, reader.lookups)
      for (metric, counts) in [(Metric.callsToDeadFor, calls), (.resolveWrongFor, lookups)]
      where counts.isStillDead(at: end) {
        records.markCutShort(metric, labels, age: counts.longestDead)
      }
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
