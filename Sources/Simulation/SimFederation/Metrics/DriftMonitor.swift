import FedsimFederation
import FedsimKeyValue
import FedsimRaftHost
import FedsimResults
import FedsimSimEngine
import FedsimSimKernel

/// Measures how long manually edited copies differ from the hub's desired state.
struct DriftMonitor: Sendable {
  private typealias Edit = (copy: KeyID, cluster: ClusterID, since: SimTime)

  /// The manual edits that no agent has overwritten yet, oldest first.
  private var edits: [Edit] = []

  /// Starts timing the copies that `entry` writes if it is a manual edit, and otherwise stops.
  mutating func recordWrites(
    _ entry: MemberOutput.AppliedEntry, in cluster: ClusterID, isManual: Bool, tracedObject: KeyID?,
    _ engine: Engine
  ) {
    for mutation in AppliedMutations(entry) {
      let (copy, now) = (mutation.key, engine.now)
      guard let owner = engine.keys.catalogue.owner(of: copy), owner != cluster else { continue }
      let index = edits.firstIndex { $0.copy == copy && $0.cluster == cluster }
      if isManual, index == nil {
        edits.append((copy, cluster, now))
        if tracedObject == copy { engine.trace(.drifted, in: cluster) }
      } else if !isManual, let index {
        let edit = edits.remove(at: index)
        emitDriftDuration(edit, until: now, engine)
        guard tracedObject == copy else { continue }
        engine.trace(.corrected(after: now - edit.since), in: cluster)
      }
    }
  }

  /// Records the edits that are still uncorrected at `end`.
  func finish(at end: SimTime, _ engine: Engine) {
    for edit in edits { emitDriftDuration(edit, until: end, engine) }
  }

  private func emitDriftDuration(_ edit: Edit, until end: SimTime, _ engine: Engine) {
    guard edit.since >= engine.measuredFrom else { return }
    let labels = engine.plan.labels(region: engine.region(of: edit.cluster))
    engine.emit(.sample(.drift, labels, (end - edit.since).nanoseconds))
  }
}
