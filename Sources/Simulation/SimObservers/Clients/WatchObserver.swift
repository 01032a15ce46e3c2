import FedsimFederation
import FedsimKeyValue
import FedsimPlans
import FedsimRaftHost
import FedsimResults
import FedsimSimClients
import FedsimSimEngine
import FedsimSimKernel
import FedsimStatistics

/// The loads and members that a change passed on its way from a writer to a watcher.
struct WriteToWatcherPath: Hashable, Comparable, Sendable {
  var watcher: LoadIndex
  var writer: LoadIndex
  /// The member that served the write, the leader, and the member that served the watch.
  var writeMember: MemberIndex
  var leader: MemberIndex
  var watchMember: MemberIndex

  static func < (a: WriteToWatcherPath, b: WriteToWatcherPath) -> Bool {
    (a.watcher, a.writer, a.writeMember, a.leader, a.watchMember)
      < (b.watcher, b.writer, b.writeMember, b.leader, b.watchMember)
  }
}

/// Measures the delay of watch events, and checks the watch invariants.
struct WatchObserver: Sendable {
  /// The measurements of the watchers that use one cluster from one region.
  private struct WatchMeasurements: Sendable {
    let cluster: ClusterID
    let region: Int
    /// The name of the load, if delays are recorded for each.
    let load: String?
    var events: Int64 = 0, relists: Int64 = 0, resumes: Int64 = 0, progress: Int64 = 0
    /// The number of events that had not been received when the run ended.
    var pending: Int64 = 0
    /// The delays since the write was due and since it was committed, by writing region and window.
    var delays: [[(total: Histogram, sinceCommit: Histogram)]]
    /// The delays since the write was due, by writing region.
    var delaysByPart: [ByRunPart<Histogram>]

    func labels(from writer: Int, _ plan: Plan) -> Labels {
      let place = plan.labels(cluster: cluster, from: writer, to: region)
      return load.map { place.adding(.load, $0) } ?? place
    }
  }

  /// A change whose delay counts from `start`. That of a copy starts with the commit at its source.
  private struct TimedChange: Sendable {
    let region: Int
    let start: SimTime
    let committed: SimTime
  }

  /// The number of events that took each route.
  private(set) var routes: [WriteToWatcherPath: Int64] = [:]
  private(set) var longestDelay: LongestDelays
  /// The watchers. The checker is nil until a watcher has started, and while it is lost.
  private var watchers: [(load: LoadIndex, range: KeyRange, tally: Int, checker: WatchChecker?)] =
    []
  /// The member that each watcher uses, and when it confirmed the watch.
  private var connections: [(member: MemberIndex, since: SimTime)] = []
  private var tallies: [WatchMeasurements] = []
  /// The changes of each cluster that has watchers.
  private var logs: IndexedTable<ClusterID, ChangeLog?>
  /// The changes of other clusters that each local revision has brought. Never iterated in order.
  private var copies: IndexedTable<ClusterID, [Revision: [(key: KeyID, change: TimedChange)]]>
  private let windows: Windows
  private let isByLoad: Bool

  init(_ context: ClientContext) {
    (windows, isByLoad) = (Windows(context.engine.plan), context.engine.plan.needsMetricsByLoad)
    longestDelay = LongestDelays(context.engine.plan)
    logs = IndexedTable(repeating: nil, count: context.engine.groups.count)
    copies = IndexedTable(repeating: [:], count: context.engine.groups.count)
    for load in context.loads where load.plan.mix.contains(where: { $0.operation == .watch }) {
      let group = context.engine.groups[load.cluster]
      let first = group.members.first { !group.joinsLater($0) } ?? group.firstMember
      logs[load.cluster] = ChangeLog(
        memberCount: group.members.count, of: context.engine.members[first].store)
      guard tallyIndex(of: load) == nil else { continue }
      let empty = windows.all.map { _ in (total: Histogram(), sinceCommit: Histogram()) }
      let delays = context.engine.plan.regions.map { _ in empty }
      tallies.append(
        WatchMeasurements(
          cluster: load.cluster, region: load.plan.region, load: isByLoad ? load.plan.name : nil,
          delays: delays,
          delaysByPart: delays.map { _ in ByRunPart() }))
    }
    tallies = tallies.ordered { $0.cluster < $1.cluster }
  }

  private func tallyIndex(of load: Load) -> Int? {
    tallies.firstIndex {
      $0.cluster == load.cluster && $0.region == load.plan.region
        && $0.load ?? load.plan.name == load.plan.name
    }
  }

  /// Records a revision that `member` was the first to apply.
  mutating func recordNewRevision(
    _ origin: ChangeLog.Origin, at member: MemberIndex, _ engine: Engine
  ) {
    let (cluster, previous) = (engine.cluster(of: member), Revision(origin.revision.rawValue - 1))
    guard logs[cluster] != nil else { return }
    var events: [WatchEvent] = []
    if case .events(let found, _) = engine.members[member].store.events(after: previous, limit: 1) {
      events = found
    }
    logs[cluster]?.append(origin, events)
    guard let oldest = oldestNeededPosition(in: cluster) else { return }
    logs[cluster]?.forget(before: oldest)
    copies[cluster] = copies[cluster].filter {
      $0.key >= origin.revision || logs[cluster]?.origin(of: $0.key) != nil
    }
  }

  /// Records that a cluster serves a change of another one, or still lacks it when the run ends.
  /// Its watchers get it with the event of `revision`, or else at once.
  mutating func recordCopy(
    _ sample: LagSample, dueAt: SimTime, storedAt revision: Revision?, _ engine: Engine,
    into results: inout RunRecords
  ) {
    let cluster = ClusterID(Int(sample.replica.index))
    guard logs[cluster] != nil else { return }
    let source = engine.region(of: ClusterID(Int(sample.source.index)))
    let change = TimedChange(region: source, start: dueAt, committed: dueAt)
    if let revision { return copies[cluster][revision, default: []].append((sample.key, change)) }
    for (index, watcher) in watchers.enumerated() where tallies[watcher.tally].cluster == cluster {
      guard watcher.checker != nil, watcher.range.contains(sample.key) else { continue }
      if results.isClosing {
        recordPending(change, for: index, at: dueAt + sample.lag, engine, into: &results)
      } else {
        recordDelay(of: change, to: index, until: engine.now, engine)
      }
    }
  }

  /// Returns the measured changes that the event for `key` at `revision` of `cluster` delivers.
  private func changes(
    of key: KeyID, at revision: Revision, in cluster: ClusterID, _ engine: Engine
  )
    -> [TimedChange]
  {
    guard let origin = logs[cluster]?.origin(of: revision), let writer = origin.writer else {
      return copies[cluster][revision]?.filter { $0.key == key }.map(\.change) ?? []
    }
    guard origin.intended >= engine.measuredFrom else { return [] }
    let region = engine.plan.loads[writer.load].region
    return [TimedChange(region: region, start: origin.intended, committed: origin.commit.committed)]
  }

  /// Returns the oldest position in the cluster's change log that a watcher still needs. To save
  /// time, it returns nil except after every 4,096th change.
  private mutating func oldestNeededPosition(in cluster: ClusterID) -> Int? {
    guard let log = logs[cluster], (log.history.end - log.history.start) % 4_096 == 0 else {
      return nil
    }
    return watchers.indices.filter { tallies[watchers[$0].tally].cluster == cluster }
      .compactMap { watchers[$0].checker?.oldestNeededPosition(in: log) }
      .reduce(log.history.end, min)
  }

  mutating func recordApplied(
    _ revision: Revision, by member: MemberIndex, _ engine: Engine
  ) {
    logs[engine.cluster(of: member)]?.applied(
      revision, by: engine.position(of: member), at: engine.now)
  }

  mutating func recordCompaction(at member: MemberIndex, _ engine: Engine) {
    logs[engine.cluster(of: member)]?.compacted(
      upTo: engine.members[member].store.compactedRevision)
  }

  /// Replaces the log of a restored cluster with one that starts from the store of `member`.
  mutating func recordRestore(from member: MemberIndex, _ engine: Engine) {
    let cluster = engine.cluster(of: member)
    guard logs[cluster] != nil else { return }
    logs[cluster] = ChangeLog(
      memberCount: engine.groups[cluster].members.count, of: engine.members[member].store)
  }

  mutating func consume(
    _ observation: WatchObservation, of watcher: Int, _ context: ClientContext,
    _ clients: inout ClientMetrics, into results: inout RunRecords
  ) {
    if case .created(let load, let range) = observation {
      let first = context.engine.groups[context.loads[load].cluster].firstMember
      connections.append((first, .zero))
      return watchers.append((load, range, tallyIndex(of: context.loads[load]) ?? 0, nil))
    }
    let (load, tally) = (watchers[watcher].load, watchers[watcher].tally)
    let (cluster, isMeasuring) = (tallies[tally].cluster, context.engine.isMeasuring)
    guard let log = logs[cluster] else { preconditionFailure("a watched cluster has no log") }
    var violations: [WatchChecker.Violation]?
    switch observation {
    case .created: break
    case .started(let revision):
      let wantsPrevious = context.loads[load].plan.shape.wantsPrevious
      watchers[watcher].checker = WatchChecker(
        watchers[watcher].range, from: revision, wantsPrevious: wantsPrevious, in: log)
    case .connected(let member):
      watchers[watcher].checker?.resume()
      connections[watcher] = (member, context.now)
    case .stopped: watchers[watcher].checker = nil
    case .resumed: tallies[tally].resumes += 1
    case .received(let events, let member, let sent):
      if isMeasuring { tallies[tally].events += Int64(events.count) }
      violations = watchers[watcher].checker?.check(events, in: log)
      for event in events {
        for change in changes(of: event.key, at: event.revision, in: cluster, context.engine) {
          recordDelay(of: change, to: watcher, until: context.now, context.engine)
        }
        connections[watcher].member = member
        recordStages(
          event.revision, in: log, of: watcher, sent: sent, until: context.now, context, &clients)
      }
    case .progress(let revision):
      if isMeasuring { tallies[tally].progress += 1 }
      violations = watchers[watcher].checker?.checkProgress(to: revision, in: log)
    case .compacted(let revision):
      tallies[tally].relists += 1
      violations = watchers[watcher].checker?.checkCompaction(to: revision)
    case .invalidated:
      tallies[tally].relists += 1
      watchers[watcher].checker = nil
    case .relisted(let duration):
      let labels = context.engine.plan.labels(cluster: cluster, region: tallies[tally].region)
      if isMeasuring { results.sample(.watchRelistTime, labels, duration.nanoseconds) }
    }
    for (invariant, text) in violations ?? [] {
      let name = context.loads[load].plan.name
      results.addViolation(of: invariant, at: context.now, "watcher \(watcher) of \(name): \(text)")
    }
  }

  /// Records the stages of the way from a local writer to `watcher`, for the change at `revision`.
  /// An event that the watcher has not received has no time at which it was `sent`.
  private mutating func recordStages(
    _ revision: Revision, in log: ChangeLog, of watcher: Int, sent: SimTime?, until end: SimTime,
    _ context: ClientContext, _ clients: inout ClientMetrics
  ) {
    guard let origin = log.origin(of: revision), let writer = origin.writer,
      origin.intended >= context.engine.measuredFrom
    else { return }
    let (load, commit) = (watchers[watcher].load, origin.commit)
    let (member, connectedAt) = connections[watcher]
    let applied =
      log.applied(revision, by: context.engine.position(of: member))
      ?? (sent == nil ? end : commit.committed)
    let parts = LatencySplit.parts(
      of: origin, applied: applied, sent: sent ?? end, server: context.engine.members[member].id,
      until: end)
    let event = ClientMetrics.WatchEventRecord(
      watcher: load, member: member, connectedAt: connectedAt, parts: parts, end: end)
    clients.record(event, of: origin, writer: writer, context)
    let route = WriteToWatcherPath(
      watcher: load, writer: writer.load, writeMember: writer.member,
      leader: context.engine.groups[context.engine.cluster(of: member)].member(of: commit.leader),
      watchMember: member)
    routes[route, default: 0] += 1
  }

  private mutating func recordDelay(
    of change: TimedChange, to watcher: Int, until end: SimTime, _ engine: Engine
  ) {
    let (tally, region, delay) = (watchers[watcher].tally, change.region, end - change.start)
    let part = engine.disruptions.part(ofRequestFrom: change.start)
    tallies[tally].delaysByPart[region][part].record(delay.nanoseconds)
    longestDelay.record(delay, to: tallies[tally].region, madeAt: change.start)
    let sinceCommit = end - min(change.committed, end)
    for window in windows.all.indices where windows.contain(change.start, window) {
      tallies[tally].delays[region][window].total.record(delay.nanoseconds)
      tallies[tally].delays[region][window].sinceCommit.record(sinceCommit.nanoseconds)
    }
  }

  /// Counts each event that has not been received by `end` with its delay so far, so that a watcher
  /// that has fallen behind does not look fast.
  private mutating func recordPendingEvents(
    at end: SimTime, _ context: ClientContext, _ clients: inout ClientMetrics,
    into results: inout RunRecords
  ) {
    let engine = context.engine
    for (index, watcher) in watchers.enumerated() {
      let cluster = tallies[watcher.tally].cluster
      guard let next = watcher.checker?.nextRevision, let log = logs[cluster] else { continue }
      for position in (log.history.start..<log.history.end).reversed() {
        let (key, revision) = (
          KeyID(UInt32(log.history[position].key)), log.history[position].revision
        )
        if revision < next { break }
        guard watcher.range.contains(key) else { continue }
        for change in changes(of: key, at: revision, in: cluster, engine) {
          recordPending(change, for: index, at: end, engine, into: &results)
          guard end - change.start >= OutageMeter.shortestOutage else { continue }
          recordStages(revision, in: log, of: index, sent: nil, until: end, context, &clients)
        }
      }
    }
  }

  private mutating func recordPending(
    _ change: TimedChange, for watcher: Int, at end: SimTime, _ engine: Engine,
    into results: inout RunRecords
  ) {
    let (tally, age) = (watchers[watcher].tally, end - change.start)
    tallies[tally].pending += 1
    // An event that has only just left says nothing about the delay yet.
    guard age >= OutageMeter.shortestOutage else { return }
    recordDelay(of: change, to: watcher, until: end, engine)
    if let period = engine.disruptions.part(ofRequestFrom: change.start).position.period {
      results[period: period].markUnrecovered(.watchDelay, .none, age: age)
    }
    results.markUnrecovered(.watchDelay, engine.plan.labels(to: tallies[tally].region), age: age)
    let labels = tallies[tally].labels(from: change.region, engine.plan)
    let sinceCommit = end - min(change.committed, end)
    for (index, window) in windows.all.enumerated() where windows.contain(change.start, index) {
      results.markCutShort(.watchDelay, labels, age: age, window: window)
      results.markCutShort(.watchCommitDelay, labels, age: sinceCommit, window: window)
    }
  }

  /// Adds the watch metrics.
  mutating func finish(
    at end: SimTime, _ context: ClientContext, _ clients: inout ClientMetrics,
    into results: inout RunRecords
  ) {
    let engine = context.engine
    recordPendingEvents(at: end, context, &clients, into: &results)
    for region in Set(tallies.map(\.region)).ordered() {
      func sum(_ count: (WatchMeasurements) -> Int64) -> Int64 {
        tallies.filter { $0.region == region }.reduce(0) { $0 + count($1) }
      }
      results.add(
        engine.plan.labels(region: region),
        [
          .watchEvents: sum(\.events), .watchRelists: sum(\.relists), .watchResumes: sum(\.resumes),
          .watchProgress: sum(\.progress), .watchEventsPending: sum(\.pending),
        ])
    }
    for tally in tallies {
      for (from, delays) in tally.delays.enumerated() {
        let labels = tally.labels(from: from, engine.plan)
        results.addParts(.watchDelay, labels, tally.delaysByPart[from])
        for (window, delay) in zip(windows.all, delays) {
          results.add(.watchDelay, labels, delay.total, window: window)
          results.add(.watchCommitDelay, labels, delay.sinceCommit, window: window)
        }
      }
    }
  }
}
