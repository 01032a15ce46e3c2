import FedsimSimKernel

/// A team's pipeline, which promotes a commit to the next stage of clusters once the earlier stage
/// runs it and is healthy. With one stage, every cluster gets each commit at once.
struct PromotionPipeline: Sendable {
  enum ClusterState: Sendable { case healthy, progressing, unreachable }

  private let stages: [[Int]]
  private let skipAfter: SimDuration?
  /// The commit that each stage may run. It never exceeds that of the stage before.
  private var revisions: [Int]
  /// The time since which the pipeline has waited for each unreachable cluster. Never iterated.
  private var waitingSince: [Int: SimTime] = [:]

  init(clusters: [Int], wave: Int?, skipAfter: SimDuration?) {
    let size = max(1, wave ?? clusters.count)
    stages = stride(from: 0, to: clusters.count, by: size).map {
      Array(clusters.dropFirst($0).prefix(size))
    }
    (self.skipAfter, revisions) = (skipAfter, stages.map { _ in 0 })
  }

  /// Whether a commit waits for a cluster that is unreachable.
  var isWaiting: Bool { !waitingSince.isEmpty }

  /// Returns the clusters that get another commit now. `head` is the newest commit, and `state`
  /// says how far a cluster has got with the one that it was given last.
  mutating func advance(head: Int, at now: SimTime, state: (Int) -> ClusterState)
    -> [(cluster: Int, revision: Int)]
  {
    var promoted: [(cluster: Int, revision: Int)] = []
    for stage in stages.indices.reversed() {
      let revision = stage == 0 ? head : revisions[stage - 1]
      guard revision > revisions[stage] else { continue }
      let earlier = stage == 0 ? [] : stages[stage - 1]
      guard earlier.filter({ holdsUp($0, state($0), at: now) }).isEmpty else { continue }
      for cluster in earlier { waitingSince[cluster] = nil }
      revisions[stage] = revision
      promoted += stages[stage].map { ($0, revision) }
    }
    return promoted
  }

  private mutating func holdsUp(_ cluster: Int, _ state: ClusterState, at now: SimTime) -> Bool {
    waitingSince[cluster] = state == .unreachable ? waitingSince[cluster] ?? now : nil
    guard let since = waitingSince[cluster], let skipAfter else { return state != .healthy }
    return now - since < skipAfter
  }
}
