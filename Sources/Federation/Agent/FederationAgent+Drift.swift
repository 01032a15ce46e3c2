import FedsimKeyValue
import FedsimSimKernel

// A member cluster reverts manual edits to its copies of the hub's objects.
extension FederationAgent {
  /// Starts detecting manual edits to copies. Unless the start is settled, it also scans the
  /// store's uncompacted history for edits made while the agent was down.
  mutating func startDriftDetection(_ start: Start, _ context: inout AgentContext) {
    guard let placement = setup.placement, let hub = setup.authority, hub != cluster,
      placement.correctsDrift, placement.deletion != .orphan
    else { return }
    // A new leader would compare every copy with its Work. The edits that were recorded before the
    // election stand for the result, because their history may have been compacted.
    if start != .takeover || drift == nil { drift = DriftWatch() }
    drift?.alarm = WakeTimer()
    guard start != .settled,
      case .events(let events, _) = context.store.events(after: context.store.compactedRevision)
    else { return }
    scheduleDriftCorrections(events, &context)
  }

  mutating func scheduleDriftCorrections(_ events: [WatchEvent], _ context: inout AgentContext) {
    guard let hub = setup.authority,
      drift?.learn(from: events, copiesOf: hub, context.store, context.catalogue) == true
    else { return }
    let rules = setup.placement?.rules ?? SystemRules()
    var draws = draws
    drift?.plan(at: context.now) { rules.driftCorrectionDelay(draws: &draws) }
    self.draws = draws
  }

  /// Discards pending drift corrections and relists the hub's Works. After a gap in the local
  /// store's history, the remembered desired values may be stale.
  mutating func discardDriftAndRelist(_ context: inout AgentContext) {
    guard drift?.drifts.isEmpty == false, let i = ordersMirror else { return }
    drift?.forget { _ in true }
    guard isLeader else { return }
    mirrors[i].listAgain(&context)
    step(mirror: i, .wake, &context)
  }

  var ordersMirror: Int? { mirrors.firstIndex(where: \.view.scope.hasWorks) }

  /// Gives the mirror of the hub's Works the manually deleted copies that are due to be restored.
  mutating func passDeletedCopies(toMirror i: Int, _ context: AgentContext) {
    // The end of a copy that was overwritten shows in the store.
    if let withdrawn = mirrors[i].withdrawn {
      drift?.forget { $0.isDeleted && withdrawn.contains($0.copy) }
    }
    guard seen == context.store.revision, let drifts = drift?.drifts else { return }
    mirrors[i].missing = drifts.filter { $0.isDeleted && $0.dueAt ?? .zero <= context.now }
      .map { .put($0.copy, $0.ordered) }
  }

  /// Reverts the manual edits whose correction is due. In pull mode the agent restores the desired
  /// values itself; in push mode it asks the hub to write them again.
  mutating func correctDrift(_ context: inout AgentContext) {
    guard isLeader, drift?.drifts.isEmpty == false, let hub = setup.authority else { return }
    let now = context.now
    let retry = now + setup.agents.callTimeout
    let drifts = drift?.takeDue(at: now, retry: retry) ?? []
    let next = drift?.drifts.lazy.map(\.nextTry).min() ?? .distantFuture
    drift?.alarm.scheduleWake(.drift, at: next, now: now, into: &context.effects)
    guard !drifts.isEmpty else { return }
    if setup.placement?.pushes == true {
      context.effects.append(.send(.wanted(drifts.map(\.copy)), to: hub, .status))
    } else {
      if drifts.contains(where: \.isDeleted), let i = ordersMirror {
        step(mirror: i, .wake, &context)
      }
      for drift in drifts where !drift.isDeleted {
        let stamp = Value(
          identity: UInt64(bitPattern: drift.changedAt.rawValue),
          sizeInBytes: MirrorCursor.sizeInBytes)
        context.effects.append(
          .commit(
            CommitToken(part: .drift, number: UInt64(drift.copy.index)),
            [
              .put(context.catalogue.key(.stamp, of: drift.copy), stamp),
              .compareAndSwap(drift.copy, expected: drift.changedAt, drift.ordered),
            ], after: setup.agents.processing))
      }
    }
  }
}
