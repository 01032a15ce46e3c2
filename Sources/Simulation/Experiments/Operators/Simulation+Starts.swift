import Federation
import Plans
import RaftCore
import RaftHost
import Results
import SimKernel
import SimNetwork
import Statistics

// How the process of a member starts.
extension Simulation {
  /// The process of member `m` starts, with other options if they are given. It takes part when its
  /// database is open.
  mutating func restart(_ m: MemberPlace, with options: MemberOptions? = nil) {
    guard !engine.members[m].isUp, !engine.runtimes[m].isGone, engine.runtimes[m].startsAt == nil
    else { return }
    let options = options ?? engine.runtimes[m].startsWith
    engine.runtimes[m].startsWith = options
    engine.runtimes[m].isAwaited = engine.runtimes[m].heldDown > 0
    if engine.runtimes[m].isAwaited { return }
    let ready = engine.now + engine.members[m].openingTime
    engine.runtimes[m].startsAt = ready
    engine.runtimes[m].launchedAt = engine.now
    if ready == engine.now { return takePart(m) }
    engine.agenda.schedule(.memberStarts(member: m), at: ready, .control, actor: ActorID(m))
  }

  mutating func takePart(_ m: MemberPlace) {
    guard engine.runtimes[m].startsAt == engine.now else { return }
    engine.runtimes[m].startsAt = nil
    engine.runtimes[m].isDraining = false
    do throws(OptionsError) {
      try engine.members[m].restart(
        with: engine.runtimes[m].startsWith, at: engine.now,
        books: &engine.groups[engine.runtimes[m].group].books, output: &engine.output)
    } catch {
      engine.recorder.violated(
        "raft.restart", at: engine.now, "\(engine.runtimes[m].name) could not restart: \(error)")
      return
    }
    engine.runtimes[m].startsWith = nil
    engine.note(.restart, m)
    engine.reviewLeadership(of: engine.runtimes[m].group)
    engine.runtimes[m].upSince = engine.now
    let startUp = engine.now - engine.runtimes[m].launchedAt
    engine.recorder.startUps[engine.runtimes[m].group][engine.runtimes[m].station.region].record(
      startUp.nanoseconds)
    engine.watchCatchUp(of: m, startUp: startUp)
    federation?.chooseReader(engine.runtimes[m].group, &engine)
    engine.runtimes[m].retryScheduled = nil
    drain(m)
    engine.scheduleTick(m, after: engine.groups[engine.runtimes[m].group].plan.heartbeat)
    advanceElection(m, engine.members[m].incarnation)
  }

  // MARK: The first election

  /// The interval at which a member that started looks for its peers, and for how long (etcd
  /// server.go, adjustTicks).
  private static let peerCheck = SimDuration.milliseconds(50)
  private static let peerPatience = SimDuration.seconds(5)

  /// A member that started skips most of its first election timeout: when it is alone at once, else
  /// when it is connected to two others.
  mutating func advanceElection(_ m: MemberPlace, _ incarnation: UInt32) {
    guard engine.members[m].isUp, engine.members[m].incarnation == incarnation else { return }
    let ticks = engine.groups[engine.runtimes[m].group].plan.electionTicks
    if engine.members[m].roster.members.count == 1 { return advanceTicks(m, by: ticks - 1) }
    let waited = engine.now - engine.runtimes[m].upSince
    let peers = engine.connections(of: m).count { $0 != nil } - 1
    if waited > .zero, peers > 1 { return advanceTicks(m, by: ticks - 2) }
    guard waited < Self.peerPatience else { return }
    engine.agenda.schedule(
      .peersCounted(member: m, incarnation: incarnation), at: engine.now + Self.peerCheck, .timer,
      actor: ActorID(m))
  }

  private mutating func advanceTicks(_ m: MemberPlace, by count: Int) {
    guard count > 0, !engine.runtimes[m].isPaused else { return }
    engine.members[m].advanceTicks(
      count, at: engine.now, books: &engine.groups[engine.runtimes[m].group].books,
      output: &engine.output)
    drain(m)
  }
}
