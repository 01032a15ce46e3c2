import FedsimControllers
import FedsimKeyValue
import FedsimSimKernel

/// The reason why a controller or an agent is not making progress on the work that it has.
public enum ProgressBlocker: Sendable {
  case writeLimit, callLimit, workers, retryBackoff, batchLimit, reconnectBackoff, listing, stopped
  /// The limit of the link from the source, and the few copies that are written at once.
  case exportLimit, copyWorkers
  /// The mirror waits for a pause in the changes.
  case debounce
  /// The agent waits for the calls to the hub that precede the write of a copy.
  case claims
  /// The watch stream has delivered nothing since this time.
  case silence(since: SimTime)
}

// Read-only views of an agent's state, for service lookups and observers.
extension FederationAgent {
  /// Returns the time up to which this cluster is known to have every change of `origin`. Returns
  /// nil if it has no mirror of `origin`, or if that mirror has not synchronized yet.
  public func lastSyncTime(with origin: ClusterID) -> SimTime? {
    mirror(of: origin).flatMap { mirrors[$0].reflectsAsOf }
  }

  /// Returns the clusters that this one considers unreachable: according to its failure detector,
  /// or without one, those whose watch streams have timed out.
  public func unreachableSources(at now: SimTime) -> ClusterSet {
    peers?.gone ?? ClusterSet(mirrors.filter { !$0.hears(at: now) }.map(\.origin))
  }

  /// Returns what holds up the longer of a hub's two queues: that of its controllers, or that of
  /// its calls to member clusters. Returns nil if nothing is queued, or if this is not a hub.
  public var hubBlocker: ProgressBlocker? { considerCallLimit(hub?.blocker) }

  /// What holds up the Works of a hub. Its calls to member clusters have a queue of their own.
  package var workBlocker: ProgressBlocker? { considerCallLimit(hub?.pipelineBlocker) }

  private func considerCallLimit(_ blocker: ProgressBlocker?) -> ProgressBlocker? {
    // Further workers would only wait for the same tokens.
    if case .workers = blocker, limits.isThrottled { return .callLimit }
    return blocker
  }

  /// Returns what holds up the mirror of `source`; nil if nothing does, or if there is no mirror.
  public func mirrorBlocker(of source: ClusterID) -> ProgressBlocker? {
    guard let i = mirror(of: source) else { return nil }
    if mirrors[i].pending?.retryAt != nil || mirrors[i].nextRetryTime < .distantFuture {
      return .retryBackoff
    }
    if let blocker = mirrors[i].budget.blocker {
      if case (.claims, .callLimit) = (blocker, member?.claimBlocker) { return .callLimit }
      return blocker
    }
    switch mirrors[i].reflector.phase {
    case .stopped: return .stopped
    case .backingOff: return .reconnectBackoff
    case .fetching where mirrors[i].settings.fetchesLists:
      return .silence(since: mirrors[i].reflector.lastActivity)
    case .fetching, .settling: return .listing
    case .opening, .watching:
      guard mirrors[i].inbox.first != nil else {
        return .silence(since: mirrors[i].reflector.lastActivity)
      }
      if mirrors[i].settings.costs.workers != nil, mirrors[i].pending != nil { return .copyWorkers }
      // A transaction holds the copies and the cursor.
      let copies = (mirrors[i].pending?.mutations.count ?? 0) - 1
      return copies * 2 > mirrors[i].settings.batchLimit ? .batchLimit : nil
    }
  }

  /// Returns the rate limit that holds up the next copies from `source` while those that it has
  /// admitted are written; nil if there is none.
  package func exhaustedLimit(of source: ClusterID) -> ProgressBlocker? {
    guard let i = mirror(of: source) else { return nil }
    // The write of a mirror beside its source includes the trips to this cluster and back.
    let isWriting = mirrors[i].pending != nil || mirrors[i].settings.isBesideSource
    return isWriting ? mirrors[i].budget.exhaustedLimit : nil
  }

  /// The time until which a rate limit keeps the hub or the agent from making another call.
  /// It is mutating only to avoid a copy of `self`.
  public var throttledUntil: SimTime {
    mutating get { max(periodicWorkEnd, limits.exhaustedUntil) }
  }

  /// Returns the calls that the hub or the agent has made by `now` while `countsCalls` was set.
  public func callCounts(at now: SimTime) -> CallCounts {
    var limits = limits
    limits.sendEvents(until: now)
    return limits.counts
  }

  public var countsCalls: Bool {
    get { limits.isCounting }
    set { limits.isCounting = newValue }
  }

  /// Returns when the watch of `source` times out if it stays silent; nil without such a watch.
  package func watchDeadline(of source: ClusterID) -> SimTime? {
    guard let i = mirror(of: source), mirrors[i].reflector.isListening else { return nil }
    return mirrors[i].reflector.nextDeadline
  }

  /// Returns the stream on which the mirror of `source` listens, and the last revision that it has
  /// received if that is a running watch; nil if it listens on none.
  package func stream(from source: ClusterID) -> (id: StreamID, received: Revision?)? {
    guard let i = mirror(of: source), mirrors[i].reflector.isListening else { return nil }
    let isWatching = mirrors[i].reflector.phase == .watching
    return (mirrors[i].stream, isWatching ? mirrors[i].inbox.received : nil)
  }

  /// Returns the watch that this cluster serves to `importer`; nil if there is none.
  package func watch(of importer: ClusterID) -> StreamID? {
    server(for: importer).flatMap { servers[$0].isWatching ? servers[$0].stream : nil }
  }

  /// Returns whether this hub has used up the retries of a write to `target`.
  package func hasGivenUp(on target: ClusterID) -> Bool {
    hub?.pushes?.hasGivenUp(on: target) ?? false
  }

  /// Returns whether this hub pushes nothing to `target`, because that is NotReady.
  package func withholdsPushes(from target: ClusterID) -> Bool {
    hub?.pushes?.hasLeft(target) ?? false
  }

  /// Returns whether a call that this hub sent to `target` before `time` is still unanswered.
  package func awaitsCall(to target: ClusterID, sentBefore time: SimTime) -> Bool {
    hub?.pushes?.hasCallInFlight(to: target, sentBefore: time) ?? false
  }

  /// Returns the number of unanswered calls of this hub to `target`.
  package func callCount(to target: ClusterID) -> Int {
    hub?.pushes?.targetsInFlight.count { $0 == target } ?? 0
  }

  /// Returns whether most unanswered calls of this hub are to targets that `isIncluded` picks.
  package func mostlyAwaitsCalls(to isIncluded: (ClusterID) -> Bool) -> Bool {
    let targets = hub?.pushes?.targetsInFlight ?? []
    return targets.count(where: isIncluded) * 2 > targets.count
  }

  /// Returns whether the mirror of `source` has a connection that has not failed.
  public func hasConnection(to source: ClusterID) -> Bool {
    mirror(of: source).map { mirrors[$0].hasConnection } ?? false
  }

  /// Returns whether the mirror of `source` will never deliver the change at `revision`, which is
  /// still missing: the mirror has stopped, or has already passed that revision.
  public func hasDropped(_ revision: Revision, of source: ClusterID) -> Bool {
    guard let i = mirror(of: source) else { return false }
    return mirrors[i].reflector.phase == .stopped
      || mirrors[i].cursor.reflected.map { $0 >= revision } == true
  }

  /// The number of objects that wait for a worker or for a call to a member cluster; nil if this is
  /// not a hub.
  public var backlog: Int? { hub?.backlog }

  /// Returns whether this hub has yet to move objects as the records in its `store` demand.
  public func isMoving(_ store: Store, _ catalogue: ObjectCatalogue) -> Bool {
    hub?.pipeline.scheduler.isMoving(store, catalogue) ?? false
  }

  /// Returns the member clusters that this hub has chosen for `object`, or would choose now.
  public func intendedClusters(of object: KeyID, _ catalogue: ObjectCatalogue) -> [ClusterID] {
    guard let chosen = hub?.pipeline.scheduler.targets[object] else { return [] }
    return chosen.isEmpty
      ? hub?.pipeline.scheduler.choice(for: object, current: [], catalogue) ?? [] : chosen
  }

  /// Returns when this hub's eviction queue has reached `object`; nil unless it is being evicted.
  package func evictionStart(of object: KeyID) -> SimTime? {
    hub?.pipeline.scheduler.evictionStart(of: object)
  }

  /// Returns the member clusters of a hub's `object`, in the order in which waves reach them.
  public func rolloutOrder(of object: KeyID) -> [ClusterID] {
    hub?.pipeline.scheduler.targets[object] ?? []
  }
}
