import FedsimControllers
import FedsimFederation
import FedsimSimEngine
import FedsimSimKernel

/// The clock for liveness deadlines. It pauses while a rate limit or a worker pool is saturated, so
/// that a stalled backlog counts as a violation but a throttled one does not.
struct UnsaturatedClock: Sendable {
  /// A resource of a cluster that can be saturated.
  enum Resource: Int, CaseIterable, Sendable { case writes, workers, callers }

  private typealias Interval = (from: SimTime, to: SimTime)

  /// For each cluster and resource, the latest interval of uninterrupted use.
  private var busy: [Interval]
  /// The intervals in which the clock was paused, ascending and disjoint.
  private var pauses: [Interval] = []

  init(clusterCount: Int) {
    busy = Array(repeating: (.zero, .zero), count: clusterCount * Resource.allCases.count)
  }

  /// Records that `resource` is used for `time`. A utilization of 80% for more than a second counts
  /// as saturation.
  mutating func recordUse(
    _ resource: Resource, of cluster: ClusterID, for time: SimDuration, at now: SimTime
  ) {
    let i = cluster.number * Resource.allCases.count + resource.rawValue
    if busy[i].to < now { busy[i] = (now, now) }
    busy[i].to = min(busy[i].to, now + .seconds(1)) + time + time / 4
    if busy[i].to - busy[i].from > .seconds(1) { pause(from: busy[i].from, to: busy[i].to) }
  }

  /// Records the worker time and the rate limit budget that a finished transaction has used.
  mutating func recordCommit(
    _ commit: FederationTransport.Commit, _ setup: FederationSetup, at now: SimTime
  ) {
    let (limit, workers): (RateLimit?, Int)
    switch commit.token.part {
    case .hub: (limit, workers) = (setup.agents.ownWrites, setup.agents.workers)
    case .mirror where commit.writes > 0: (limit, workers) = (setup.watches.writes, 1)
    default: return
    }
    recordUse(
      .workers, of: commit.cluster, for: (now - commit.proposedAt) / Int64(workers), at: now)
    let costs = setup.watches.costs

    let calls = commit.token.part == .hub ? 1 : costs.changed
    let link = commit.token.part == .hub ? nil : costs.linkLimit
    let time = max(
      (limit?.interval ?? .zero) * Int64(calls),
      (link?.interval ?? .zero) * Int64(costs.limitedLinkCalls.changed))
    if time > .zero {
      recordUse(.writes, of: commit.cluster, for: time * Int64(commit.writes), at: now)
    }
  }

  /// Records a call to another cluster, which occupies a worker for a round trip and a commit.
  mutating func recordCall(
    _ write: RemoteWrite, from cluster: ClusterID, oneWay: SimDuration, _ setup: FederationSetup,
    at now: SimTime
  ) {
    var workers = setup.agents.workers
    if case .claim = write.content {
      workers = setup.placement?.rules.hubCosts?.claimWorkers ?? workers
    }
    recordUse(
      .callers, of: cluster, for: (oneWay * 2 + .milliseconds(20)) / Int64(workers), at: now)
  }

  /// Pauses the clock from `start` to `end`, merging that interval with those that it overlaps.
  mutating func pause(from start: SimTime, to end: SimTime) {
    var new: Interval = (start, end)
    while let last = pauses.last, new.from <= last.to {
      new = (min(last.from, new.from), max(last.to, new.to))
      pauses.removeLast()
    }
    pauses.append(new)
  }

  /// Returns the simulated time before `now` in which this clock has advanced by `time`.
  func simulatedTimeNeeded(toAdvance time: SimDuration, until now: SimTime) -> SimDuration {
    var elapsed = time
    for pause in pauses.reversed() {
      guard now - pause.to < elapsed else { break }
      elapsed += min(pause.to, now) - pause.from
    }
    return elapsed
  }
}
