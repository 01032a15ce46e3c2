import FedsimFederation
import FedsimKeyValue
import FedsimPlans
import FedsimRaftCore
import FedsimRaftHost
import FedsimSimKernel

extension Engine {
  mutating func schedule(
    _ event: MemberEvent, for member: MemberIndex, at time: SimTime, _ eventClass: EventClass
  ) {
    agenda.schedule(.member(member, event), at: time, eventClass, actor: ActorID(member))
  }

  /// Schedules `timer` for the current incarnation of `member`.
  mutating func schedule(
    timer: MemberTimer, for member: MemberIndex, at time: SimTime, _ eventClass: EventClass
  ) {
    let event = MemberEvent.timer(timer, incarnation: members[member].incarnation)
    schedule(event, for: member, at: time, eventClass)
  }

  mutating func schedule(tickOf member: MemberIndex, after delay: SimDuration) {
    schedule(timer: .tick, for: member, at: now + delay, .timer)
  }

  /// Holds `event` back until `member` resumes, if it is paused. Returns whether it is.
  @inline(__always) mutating func deferIfPaused(
    _ member: MemberIndex, memberEvent event: MemberEvent
  ) -> Bool {
    guard runtimes[member].isPaused else { return false }
    runtimes[member].deferred.append(.member(member, event))
    return true
  }

  /// Passes an input to the Raft node of `member`, and leaves its output to be dispatched.
  @inline(__always) mutating func step(
    _ member: MemberIndex,
    _ input: (inout Member, SimTime, inout GroupBooks, inout MemberOutput) -> Void
  ) {
    recordActivity(at: member)
    stepRoutinely(member, input)
  }

  /// Does the same for a tick, which an idle cluster has too.
  @inline(__always) mutating func stepRoutinely(
    _ member: MemberIndex,
    _ input: (inout Member, SimTime, inout GroupBooks, inout MemberOutput) -> Void
  ) {
    let cluster = cluster(of: member)
    input(&members[member], now, &groups[cluster].traces, &output)
    processOutput(of: member)
  }

  mutating func handle(_ event: MemberEvent, at member: MemberIndex) -> Delivery {
    switch event {
    case .packetArrived(let slot): receivePacket(slot, at: member)
    case .packetProcessed(let slot): deliverPacket(slot, to: member)
    case .connectionTimer(let id):
      connections.fireTimer(of: id, at: now)
      carryOutConnectionEffects()
    case .compaction: compact(cluster(of: member))
    case .databaseOpened: if finishStarting(member) { return .memberStarted(member) }
    case .proposal(let slot):
      guard let (command, request) = proposals.remove(slot) else {
        preconditionFailure("a proposal was made twice")
      }
      guard members[member].isUp else { break }
      trace(member, .deferredProposal)
      propose(command, request: request, at: member)
    case .timer(.stopAfterRemoval, let incarnation):
      if members[member].incarnation == incarnation { return .memberRemoved(member) }
    case .timer(let timer, let incarnation):
      if case .readRetry = timer { runtimes[member].hasReadRetry = false }
      guard members[member].isUp, members[member].incarnation == incarnation else { break }
      fire(timer, at: member, event)
    }
    return .memberEvent
  }

  private mutating func fire(_ timer: MemberTimer, at member: MemberIndex, _ event: MemberEvent) {
    switch timer {
    case .tick: tick(member)
    case .peerCheck: shortenFirstElection(of: member)
    case .snapshotReported(let position, let succeeded):
      let peer = MemberID(position: Int(position))
      step(member) {
        $0.snapshotSent(to: peer, succeeded: succeeded, at: $1, books: &$2, output: &$3)
      }
    case _ where runtimes[member].isPaused: runtimes[member].deferred.append(.member(member, event))
    case .syncCompleted: step(member) { $0.syncCompleted(at: $1, books: &$2, output: &$3) }
    case .applyCompleted: step(member) { $0.applyCompleted(at: $1, books: &$2, output: &$3) }
    case .readRetry: step(member) { $0.retryRead(at: $1, books: &$2, output: &$3) }
    case .resumeLoop: stepRoutinely(member) { $0.resumeLoop(at: $1, books: &$2, output: &$3) }
    case .appendRefused(let position):
      let peer = MemberID(position: Int(position))
      step(member) { $0.reportUnreachable(peer, at: $1, books: &$2, output: &$3) }
    case .stopAfterRemoval: preconditionFailure("the caller stops a removed member")
    }
  }

  private mutating func tick(_ member: MemberIndex) {
    if skipsTick(of: member) { return }
    schedule(tickOf: member, after: groups[cluster(of: member)].plan.heartbeat)
    guard !runtimes[member].isPaused else { return }
    let unreachable = runtimes[member].unreachablePeers
    if !unreachable.isEmpty { runtimes[member].unreachablePeers = [] }
    stepRoutinely(member) { member, now, traces, output in
      for peer in unreachable {
        member.reportUnreachable(peer, at: now, books: &traces, output: &output)
      }
      member.tick(at: now, books: &traces, output: &output)
    }
    if members[member].node.hasFault, let fault = members[member].node.fault {
      emitViolation(of: "raft.core", "\(runtimes[member].name) stopped: \(fault)")
    }
  }

  /// Schedules the first compaction round at a phase that depends on the seed. That round only
  /// notes the revision, so it is left out if the run ends before the second.
  mutating func scheduleFirstCompaction(of cluster: ClusterID) {
    guard let period = groups[cluster].plan.compactEvery else { return }
    let member = groups[cluster].firstMember
    let draws = Draws(seed: seed, .tickPhase, runtimes[member].station.key, 3)
    let first = now + draws.phase(below: period)
    if first + period <= end { schedule(.compaction, for: member, at: first, .control) }
  }

  private mutating func scheduleCompaction(of cluster: ClusterID) {
    guard let period = groups[cluster].plan.compactEvery else { return }
    schedule(.compaction, for: groups[cluster].firstMember, at: now + period, .control)
  }

  /// Compacts up to the revision of the previous compaction round, as an API server does.
  private mutating func compact(_ cluster: ClusterID) {
    if let leader = groups[cluster].leader, members[leader].isUp {
      let revision = groups[cluster].revisionAtLastCompaction
      groups[cluster].revisionAtLastCompaction = members[leader].store.revision
      if let revision, revision > members[leader].store.groupCompactedRevision {
        proposeLater(.compact(revision), at: leader)
      }
    }
    scheduleCompaction(of: cluster)
  }
}
