import Controllers
import Federation
import SimKernel

/// The clock of promises: it stands while a limit is used to the full, so that a backlog which is
/// worked off is never late, and one that nobody works on is.
struct SpareTime: Sendable {
  /// What a cluster has only so much of.
  enum Means: Int, CaseIterable, Sendable { case writes, workers, callers }

  private typealias Stretch = (from: SimTime, to: SimTime)

  /// By cluster and means, the last stretch in which it was used without a pause.
  private var uses: [Stretch]
  /// When the clock stood; ascending and apart.
  private var stops: [Stretch] = []

  init(clusterCount: Int) {
    uses = Array(repeating: (.zero, .zero), count: clusterCount * Means.allCases.count)
  }

  /// Work takes up `means` for `time`. Four fifths, over seconds, count as full use.
  mutating func use(_ means: Means, of cluster: ClusterID, for time: SimDuration, at now: SimTime) {
    let i = cluster.number * Means.allCases.count + means.rawValue
    if uses[i].to < now { uses[i] = (now, now) }
    uses[i].to = min(uses[i].to, now + .seconds(1)) + time + time / 4
    if uses[i].to - uses[i].from > .seconds(1) { stop(from: uses[i].from, to: uses[i].to) }
  }

  mutating func stop(from start: SimTime, to end: SimTime) {
    var new: Stretch = (start, end)
    while let last = stops.last, new.from <= last.to {
      new = (min(last.from, new.from), max(last.to, new.to))
      stops.removeLast()
    }
    stops.append(new)
  }

  /// The time up to `now` in which this clock has advanced by `time`.
  func span(of time: SimDuration, until now: SimTime) -> SimDuration {
    var span = time
    for stop in stops.reversed() {
      guard now - stop.to < span else { break }
      span += min(stop.to, now) - stop.from
    }
    return span
  }
}

extension FederationState {
  /// A transaction of a control plane is applied.
  mutating func noteWork(_ commit: Commit, at now: SimTime) {
    let (limit, workers): (RateLimit?, Int)
    switch commit.token.part {
    case .hub: (limit, workers) = (setup.agents.ownWrites, setup.agents.workers)
    case .mirror where commit.writes > 0: (limit, workers) = (setup.watches.writes, 1)
    default: return
    }
    spare.use(.workers, of: commit.cluster, for: (now - commit.since) / Int64(workers), at: now)
    guard let limit else { return }
    spare.use(.writes, of: commit.cluster, for: limit.interval * Int64(commit.writes), at: now)
  }

  /// A worker waits for a round trip, and for a commit at the other end.
  mutating func noteCall(from cluster: ClusterID, oneWay: SimDuration, at now: SimTime) {
    let time = (oneWay * 2 + .milliseconds(20)) / Int64(setup.agents.workers)
    spare.use(.callers, of: cluster, for: time, at: now)
  }
}
