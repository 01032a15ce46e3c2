import Federation
import KeyValue
import Plans
import RaftHost
import SimKernel

extension Watches {
  /// Begins to log the changes of group `g`, before anything happens there.
  mutating func keepLog(of g: ClusterID, _ engine: Engine) {
    guard changes[g] == nil else { return }
    let group = engine.groups[g]
    let first = group.members.first { !group.joinsLater($0) } ?? group.firstMember
    changes[g] = ChangeLog(memberCount: group.members.count, of: engine.members[first].store)
  }

  /// Notes what member `m` applied.
  mutating func noteChange(
    _ entry: MemberOutput.AppliedEntry, _ m: MemberPlace, isFirst: Bool, _ clients: inout Clients,
    _ engine: inout Engine
  ) {
    let g = engine.runtimes[m].group
    guard !watchers.isEmpty, changes[g] != nil else { return }
    if case .compacted? = entry.result?.effect {
      changes[g]?.compacted(upTo: engine.members[m].store.compactedRevision)
    }
    guard entry.changed else { return }
    if isFirst { appendChange(entry, m, &clients, &engine) }
    let (now, position) = (engine.now, engine.groups[g].position(of: m))
    changes[g]?.applied(entry.revision, by: position, at: now)
  }

  private mutating func appendChange(
    _ entry: MemberOutput.AppliedEntry, _ m: MemberPlace, _ clients: inout Clients,
    _ engine: inout Engine
  ) {
    let g = engine.runtimes[m].group
    let before = Revision(entry.revision.rawValue - 1)
    var events: [WatchEvent] = []
    if case .events(let found, _) = engine.members[m].store.events(after: before, limit: 1) {
      events = found
    }
    var origin = ChangeLog.Origin(revision: entry.revision)
    origin.commit = engine.groups[g].books.commits.trace(of: entry.index) ?? CommitTrace()
    let request = MemberRequestID(CommandCoding.word(entry.data, 0, 8))
    let id = OperationID(word: request.rawValue)
    if request.commitNumber == nil, let server = clients.servingMember(of: id),
      engine.runtimes[server].group == g, let operation = clients.operations[id.slot]
    {
      origin.load = operation.load
      origin.server = server
      origin.intended = clients.updates[id]?.since ?? operation.intended
      origin.way = operation.way
      // It waited for a leader to be known.
      if origin.way.proposed == .zero { origin.way.proposed = origin.commit.proposed }
    }
    changes[g]?.append(origin, events)
    forgetChanges(g, &clients, &engine)
  }

  /// Forgets, now and then, the changes that every watcher has received.
  private mutating func forgetChanges(
    _ g: ClusterID, _ clients: inout Clients, _ engine: inout Engine
  ) {
    guard let history = changes[g]?.history, (history.end - history.start) % 4_096 == 0 else {
      return
    }
    var least = history.end
    for c in watchers.indices
    where clients.loads[watchers[c].load].group == g && watchers[c].next.rawValue > 0 {
      // Whoever hears nothing has passed by what does not concern it.
      if watchers[c].contract.position + 16_384 < history.end {
        _ = watchers[c].contract.next(in: history)
      }
      least = min(least, watchers[c].contract.position)
    }
    changes[g]?.forget(before: least)
  }

  /// A watch begins with the first revision that its client has not read.
  mutating func beginContract(_ c: Int, _ clients: inout Clients) {
    let l = watchers[c].load
    var contract = WatchContract(
      watchers[c].range, from: watchers[c].next,
      in: changes[clients.loads[l].group]?.history ?? WatchHistory())
    contract.wantsPrevious = clients.loads[l].plan.shape.wantsPrevious
    watchers[c].contract = contract
  }

  /// Holds the events of one response against what was applied.
  mutating func check(
    _ events: [KeyEvent], _ c: Int, _ clients: inout Clients, _ engine: inout Engine
  ) {
    guard let log = changes[clients.loads[watchers[c].load].group] else { return }
    for event in events {
      switch watchers[c].contract.take(WatchHistory.Change(event), in: log.history) {
      case .success(let position): compare(event, log, position, c, &clients, &engine)
      case .failure(let breach): report(breach, event, log.history, c, &clients, &engine)
      }
    }
    if let last = events.last?.revision,
      watchers[c].contract.rest(of: last, in: log.history) != nil
    {
      broken(
        "watch.atomic", c, "received only some of the events of revision \(last.rawValue)",
        &clients, &engine)
    }
  }

  private mutating func report(
    _ breach: WatchContract.Breach, _ event: KeyEvent, _ history: WatchHistory, _ c: Int,
    _ clients: inout Clients, _ engine: inout Engine
  ) {
    var next = watchers[c].contract.next(in: history)
    if case .gap(let missed) = breach { next = missed }
    let name = Self.name(event)
    let text =
      next.map { "\(name) when revision \(history[$0].revision.rawValue) was expected" } ?? name
    let (invariant, problem) =
      switch breach {
      case .unwanted:
        ("watch.filtered", "received key \(event.key.index), which is outside its range")
      case .future, .unknown:
        ("watch.not-from-the-future", "received \(name), which no member has applied")
      case .early, .again: ("watch.unique", "received a duplicate of \(text)")
      case .late: ("watch.ordered", "received \(text)")
      case .gap: ("watch.complete", "received \(text)")
      }
    broken(invariant, c, problem, &clients, &engine)
  }

  private mutating func compare(
    _ event: KeyEvent, _ log: ChangeLog, _ position: Int, _ c: Int, _ clients: inout Clients,
    _ engine: inout Engine
  ) {
    let change = log[position]
    let value = event.isDelete ? nil : event.record.value
    if value != change.value || event.isCreate != (change.previous == nil && change.value != nil) {
      broken(
        "watch.content", c, "the event for \(Self.name(event)) does not match the write", &clients,
        &engine)
    }
    let isRight = watchers[c].contract.allows(
      previous: event.previous?.value, for: change.previous, at: event.revision, in: log.history)
    if !isRight {
      broken(
        "watch.previous", c, "the event for \(Self.name(event)) has the wrong previous value",
        &clients, &engine)
    }
  }

  /// Counts a progress notice, and checks that everything up to its revision was delivered.
  mutating func noteProgress(
    _ response: WatchResponse, _ c: Int, _ clients: inout Clients, _ engine: inout Engine
  ) {
    let l = watchers[c].load
    engine.recorder.watches.progress[l] += engine.now >= engine.measuredFrom ? 1 : 0
    if let history = changes[clients.loads[l].group]?.history,
      let breach = watchers[c].contract.takeProgress(to: response.revision, in: history)
    {
      let text = "received a progress notification for revision \(response.revision.rawValue)"
      if case .gap(let missed) = breach {
        let revision = history[missed].revision.rawValue
        broken(
          "watch.bookmark", c, "\(text) before the event of revision \(revision)", &clients, &engine
        )
      } else {
        broken(
          "watch.not-from-the-future", c, "\(text), which does not exist yet", &clients, &engine)
      }
    }
    watchers[c].next = max(watchers[c].next, response.revision.next)
  }

  /// A watch ends as compacted only if its next revision is.
  mutating func checkCompaction(
    _ response: WatchResponse, _ c: Int, _ clients: inout Clients, _ engine: inout Engine
  ) {
    let contract = watchers[c].contract
    guard !contract.mayEnd(compactedTo: response.compactRevision) else { return }
    broken(
      "watch.resumable", c,
      "the watch from revision \(contract.wanted.rawValue) was canceled as compacted, but the "
        + "compacted revision is only \(response.compactRevision.rawValue)",
      &clients, &engine)
  }

  private mutating func broken(
    _ invariant: String, _ c: Int, _ text: String, _ clients: inout Clients, _ engine: inout Engine
  ) {
    engine.recorder.violated(
      invariant, at: engine.now, "watcher \(c) of \(clients.loads[watchers[c].load].name): \(text)")
  }

  private static func name(_ event: KeyEvent) -> String {
    "key \(event.key.index) at revision \(event.revision.rawValue)"
  }
}
