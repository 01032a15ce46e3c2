import FedsimFederation
import FedsimResults
import FedsimSimKernel

/// Remembers why and when a hub has assigned an object to another cluster, until it arrives.
struct MoveLog: Sendable {
  /// The waits that precede a move, each with its end.
  private typealias Stages = [(cause: LagCause, end: SimTime)]

  /// The stages of the latest event that made the hub choose other clusters.
  private var latest: Stages = []
  /// When the hub last marked each cluster NotReady. Never iterated.
  private var detections: [ClusterID: SimTime] = [:]
  /// The latest time for which each cluster was evicted. Never iterated.
  private var evictions: [ReplicaID: (from: SimTime, to: SimTime)] = [:]
  /// Never iterated.
  private var moves: [ReplicationMonitor.Copy: Stages] = [:]

  mutating func recordDetection(of member: ClusterID, at now: SimTime) { detections[member] = now }

  mutating func recordEviction(of member: ClusterID, at now: SimTime) {
    latest = [(.healthCheck, detections[member] ?? now), (.toleration, now)]
    evictions[ReplicaID(member)] = (now, .distantFuture)
  }

  mutating func recordReadmission(of member: ClusterID, at now: SimTime) {
    recordReassignment(at: now)
    let replica = ReplicaID(member)
    if evictions[replica]?.to == .distantFuture { evictions[replica]?.to = now }
  }

  /// Records a drain, a new placement policy or a readmission.
  mutating func recordReassignment(at now: SimTime) { latest = [(.reassignment, now)] }

  /// Records that the latest of these events has ordered `copy`. `time` is when its object left the
  /// eviction queue, if it has been there.
  mutating func recordMove(of copy: ReplicationMonitor.Copy, queuedUntil time: SimTime?) {
    moves[copy] = latest + (time.map { [(.evictionQueue, $0)] } ?? [])
  }

  mutating func forget(_ copy: ReplicationMonitor.Copy) {
    if !moves.isEmpty { moves[copy] = nil }
  }

  /// Returns how long the change of `sample`, which arrives at `end`, waited for its object to be
  /// moved, or for its evicted cluster to be readmitted; nil if it did neither.
  func unassignedTime(of sample: LagSample, arrivingAt end: SimTime) -> UnassignedTime? {
    guard !moves.isEmpty || !evictions.isEmpty else { return nil }
    var start = end - sample.lag
    guard let stages = moves[.init(object: sample.key, cluster: sample.replica)] else {
      // A hub does not update the Works of a cluster from which it is evicting objects.
      guard let eviction = evictions[sample.replica], eviction.from <= start, start < eviction.to
      else { return nil }
      return UnassignedTime(waits: [(.notReady, min(end, eviction.to) - start)])
    }
    var waits: [(cause: LagCause, length: SimDuration)] = []
    for stage in stages where stage.end > start {
      waits.append((stage.cause, stage.end - start))
      start = stage.end
    }
    return UnassignedTime(waits: waits)
  }
}
