/// A percentile of the latencies in a `SimulationSummary`.
public enum LatencyPercentile: Int, CaseIterable, Sendable {
  case p50 = 50
  case p90 = 90
  case p99 = 99
  case max = 100
}

/// The latencies of the answered requests of calm trials, by the region of their client.
///
/// They depend on where the leader is, and a percentile over several placements would jump between
/// them. Only the trials count whose leader is in the earliest region that ever had one.
struct RegionLatencies: Hashable, Sendable {
  /// The position of the leader's region among the regions of each trial that counts.
  private var leaderPosition: Int
  /// The names that this region has had; empty if the protocol has no leader.
  private var leaderRegions: Set<String> = []
  private var writes: [String: [SimDuration]] = [:]
  private var reads: [String: [SimDuration]] = [:]

  init(leaderPosition: Int = .max) { self.leaderPosition = leaderPosition }

  /// Adds the requests of a calm trial, except those with which its clients find the leader.
  mutating func add(_ result: RunResult, of trial: Trial) {
    guard let names = trial.network.regionNames else { return }
    let leader = result.probes.firstIndex { $0?.role == .leader }
    let position = leader.map { trial.network.region(of: NodeID($0)) } ?? names.count
    if position < leaderPosition { self = RegionLatencies(leaderPosition: position) }
    guard position == leaderPosition else { return }
    if leader != nil { leaderRegions.insert(names[position]) }
    for client in trial.clients {
      let requests = result.history.filter { $0.client == client.id && $0.command != .openSession }
      for request in requests.dropFirst(CalmTrials.warmUpCount(of: client)) {
        guard case .answered(let reply, let end) = request.ending, reply != .unsupported else {
          continue
        }
        let (region, latency) = (names[client.region], end - request.calledAt)
        if request.command.written != nil { writes[region, default: []].append(latency) }
        if case .get = request.command { reads[region, default: []].append(latency) }
      }
    }
  }

  /// Returns a percentile of the reads or writes from `region`; nil if there were none.
  func latency(_ percentile: LatencyPercentile, from region: String, ofReads: Bool) -> SimDuration?
  {
    guard let sorted = (ofReads ? reads : writes)[region]?.sorted() else { return nil }
    let rank = (sorted.count * percentile.rawValue + 99) / 100
    return sorted[rank - 1]
  }

  /// Lists the median write latency from each region, or only its range if the regions are many or
  /// differ between trials; empty if no write was measured.
  var lines: [String] {
    let medians = writes.keys.sorted().compactMap { region in
      latency(.p50, from: region, ofReads: false).map { (region: region, time: $0) }
    }
    guard let least = medians.map(\.time).min(), let most = medians.map(\.time).max() else {
      return []
    }
    let title = "median write latency without faults"
    guard leaderRegions.count <= 1, medians.count <= 5 else {
      return ["\(title): \(least.roundedText) to \(most.roundedText), in \(medians.count) regions"]
    }
    let leader = leaderRegions.sorted().first.map { ", with the leader in \($0)" } ?? ""
    let list = medians.map { "\($0.time.roundedText) from \($0.region)" }
    return Fold.list(title + leader, list)
  }
}
