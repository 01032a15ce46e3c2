import KeyValue
import Plans
import RaftCore
import RaftHost
import Results
import SimKernel

extension Watches {
  /// Measures how long a change took from the client that wrote it to a client that watches.
  mutating func measure(
    _ event: KeyEvent, _ c: Int, sent: SimTime, _ clients: inout Clients, _ engine: inout Engine
  ) {
    let l = watchers[c].load
    let g = clients.loads[l].group
    guard let position = position(c, &clients, &engine), let m = watchers[c].member,
      let origin = changes[g]?.origin(of: event.revision), let author = origin.load,
      let server = origin.server, origin.intended >= engine.measuredFrom
    else { return }
    let now = engine.now
    let writer = clients.loads[author].plan.region
    let applied =
      changes[g]?.applied(event.revision, by: position) ?? origin.commit.committed
    let parts = LatencySplit.parts(
      of: origin, applied: applied, sent: sent, at: engine.groups[g].memberID(of: m).rawValue,
      finished: now)
    engine.recorder.watches.delivered(
      l, writer: writer, intended: origin.intended, delay: now - origin.intended,
      sinceCommit: now - min(origin.commit.committed, now), windows: engine.recorder.windows)
    let o = 4
    let p = engine.recorder.service.phase.index
    engine.recorder.ways[p][l][o].parts.record(parts, latency: (now - origin.intended).nanoseconds)
    engine.recorder.ways[p][l][o].deciders[origin.commit.decider, default: 0] += 1
    engine.recorder.ways[p][l][o].leaders[origin.commit.leader, default: 0] += 1
    let route = WatchRoute(
      load: l, writer: author, server: server,
      leader: engine.groups[g].member(of: origin.commit.leader), member: m)
    engine.recorder.watches.routes[route, default: 0] += 1
  }

  /// Counts the events that watchers have not received when the run ends. Each one adds its delay
  /// so far, so that a watcher that has fallen behind does not look fast.
  mutating func close(at end: SimTime, _ clients: inout Clients, _ engine: inout Engine) {
    for watcher in watchers
    where watcher.next > Revision(0) && !clients.areGone(watcher.load, &engine) {
      guard let log = changes[clients.loads[watcher.load].group] else { continue }
      for position in (log.history.start..<log.history.end).reversed() {
        let change = log.history[position]
        if change.revision < watcher.next { break }
        guard watcher.range.contains(KeyID(UInt32(change.key))),
          let origin = log.origin(of: change.revision), let author = origin.load,
          origin.intended >= engine.measuredFrom
        else { continue }
        engine.recorder.watches.pending[watcher.load] += 1
        // An event that has only just left says nothing about the delay yet.
        guard end - origin.intended >= OutageMeter.least else { continue }
        engine.recorder.watches.delivered(
          watcher.load, writer: clients.loads[author].plan.region, intended: origin.intended,
          delay: end - origin.intended, sinceCommit: end - min(origin.commit.committed, end),
          windows: engine.recorder.windows)
      }
    }
  }
}
