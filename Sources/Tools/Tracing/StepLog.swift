import FedsimDocuments
import FedsimExperiments
import FedsimFederation
import FedsimPlans
import FedsimRaftCore
import FedsimRaftHost
import FedsimSimEngine
import FedsimSimKernel
import FedsimText

/// A step of a diagram, with the step that it had to wait for.
final class TracedStep {
  var step: Diagram.Step
  var cause: TracedStep?
  /// What the step's lane does between the end of `cause` and the start of this step, unless it
  /// waits for its disk, its processor or a leader.
  var wait: String = "waits"
  /// The median delay of the link that a message took, in nanoseconds; nil for other steps.
  var linkDelay: Int64?
  /// For a message that has waited for its connection's window, the words for that wait.
  var windowWait: String?

  init(_ step: Diagram.Step, cause: TracedStep?) { (self.step, self.cause) = (step, cause) }

  /// Whether the step is a message that a stalled connection has held.
  var wasHeld: Bool { cause?.step.kind == .retransmissionWait }
  var start: Int64 { step.start }
  var end: Int64 { step.end }
  var duration: Int64 { end - start }
}

/// The steps of one trace, and what happens to the members of its cluster meanwhile. A member's
/// lane has its number as its ID. Times are nanoseconds since the start of the run.
final class StepLog {
  static let clientLane: Int = -1

  let run: TracedRun
  let cluster: ClusterID
  let plan: Plan
  let members: [MemberIndex]
  /// The time at which the log begins.
  let start: Int64
  let disruptions: [DisruptionLog.Disruption]
  var steps: [TracedStep] = []
  /// The state of each member's Raft node after its latest step.
  private(set) var states: [MemberIndex: CoreState] = [:]
  /// The contexts that each member's heartbeats have carried for reads, until `forgetWaits`.
  private(set) var readContexts: [MemberIndex: Set<MessageContext>] = [:]
  private var outages: [MemberIndex: Periods] = [:]
  private var fsyncs: [MemberIndex: Periods] = [:]
  private var processorWaits: [MemberIndex: Periods] = [:]
  private var leaderless: [MemberIndex: Periods] = [:]

  init(_ run: TracedRun, of cluster: ClusterID, from start: SimTime, _ all: DisruptionLog) {
    (self.run, self.cluster, self.start) = (run, cluster, start.nanoseconds)
    (plan, members) = (run.engine.plan, run.engine.groups[cluster].members)
    disruptions = all.affecting(cluster)
    for member in members {
      outages[member, default: Periods()].set(!run.engine.isRunning(member), at: self.start)
      fsyncs[member, default: Periods()].set(!run.engine.members[member].isIdle, at: self.start)
    }
  }

  var now: Int64 { run.engine.now.nanoseconds }
  var group: GroupPlan { plan.groups[cluster] }

  func member(_ id: MemberID) -> MemberIndex { members[id.position] }

  /// Returns how the trace shows `member`.
  func name(of member: MemberIndex) -> String { prefix(of: member) + run.label(of: member) }

  /// Returns the name that `member` has in JSON.
  func key(of member: MemberIndex) -> String {
    prefix(of: member) + run.engine.runtimes[member].name
  }

  /// Returns the name of the cluster of `member` and a slash, if it could be taken for another.
  private func prefix(of member: MemberIndex) -> String {
    let (own, name) = (run.engine.cluster(of: member), run.engine.runtimes[member].name)
    let isAmbiguous = own != cluster && group.members.contains { $0.name == name }
    return isAmbiguous ? run.engine.name(of: own) + "/" : ""
  }

  /// Returns the members that `member` takes to be the voters.
  func voters(knownTo member: MemberIndex) -> [MemberIndex] {
    run.engine.members[member].node.configuration.voters.all.members.map(self.member)
  }

  /// Returns the median delay of a message from `member` to `peer` at this moment.
  func delay(from member: MemberIndex, to peer: MemberIndex) -> Int64 {
    let path = run.engine.runtimes[member].toPeer[run.engine.position(of: peer)]
    return run.engine.network.medianDelay(of: path).nanoseconds
  }

  /// Returns the median round trip from `member` to the nearest majority of the voters; nil if it
  /// reaches none.
  func roundTripToQuorum(from member: MemberIndex) -> Int64? {
    let voters = voters(knownTo: member)
    let times = voters.filter { run.engine.reaches($0, from: member) }.map {
      $0 == member ? 0 : delay(from: member, to: $0) + delay(from: $0, to: member)
    }
    return times.sorted().dropFirst(voters.count / 2).first
  }

  /// Appends a step that ends now, and began at `start` or else now.
  @discardableResult func add(
    _ kind: StepKind, _ label: String, _ shape: Diagram.Shape, since start: Int64? = nil,
    after cause: TracedStep? = nil, wait: String = "waits"
  ) -> TracedStep {
    let step = TracedStep(
      Diagram.Step(kind, label, shape, start: start ?? now, end: now), cause: cause)
    step.wait = wait
    steps.append(step)
    return step
  }

  /// Appends a message between two members that left at `sent` and arrives now.
  @discardableResult func add(
    _ kind: StepKind, _ label: String, _ message: Message, sent: SimTime, after cause: TracedStep?,
    wait: String = "waits"
  ) -> TracedStep {
    let (from, to) = (member(message.from), member(message.to))
    let shape = Diagram.Shape.message(from: from.number, to: to.number)
    let step = add(kind, label, shape, since: sent.nanoseconds, after: cause, wait: wait)
    step.linkDelay = delay(from: from, to: to)
    let stream = run.engine.stream(from: from, to: to, ofAppends: message.type == .append)
    if message.type != .snapshot { splitOffStall(of: stream, from: step) }
    return step
  }

  /// If `connection` has held the latest step, which is a `message`, shows that time as a wait at
  /// its sender.
  func splitOffStall(of connection: ConnectionID, from message: TracedStep) {
    precondition(steps.last === message, "the message is not the latest step")
    if let wait = run.engine.connections[connection].lastWait,
      wait.until.nanoseconds > message.start
    {
      let cut = run.engine.connections[connection].lastResumption > .zero ? " after the cut" : ""
      message.windowWait =
        [.window: "TCP's window", .slowStart: "TCP's slow start\(cut)"][wait.cause]
    }
    let stall = run.engine.connections[connection].lastStall
    // The other direction can stay stalled after that of the message has resumed.
    let isStalled = run.engine.connections[connection].isStalled
    let resumption = run.engine.connections[connection].lastResumption
    let released = (isStalled ? resumption : stall.upperBound).nanoseconds
    guard stall.contains(SimTime(nanoseconds: message.start)), message.start < released,
      released <= now,
      let lane = message.step.shape.lanes.first
    else { return }
    var step = Diagram.Step(
      .retransmissionWait, "waits for TCP to retransmit", .event(lane), start: message.start,
      end: released)
    step.importance = .minor
    let wait = TracedStep(step, cause: message.cause)
    wait.wait = message.wait
    steps.insert(wait, at: steps.count - 1)
    (message.step.start, message.cause) = (released, wait)
  }

  /// Appends a message for `member` that has waited in a stalled connection since `sent`.
  @discardableResult func addHeld(_ label: String, from: Int, to member: MemberIndex, sent: Int64)
    -> TracedStep
  {
    let step = add(
      .held, "\(label) (waits in TCP for \(name(of: member)))", .event(from), since: sent)
    step.step.end = sent
    return step
  }

  /// Appends a message that is held or lost.
  @discardableResult func add(
    _ kind: StepKind, _ label: String, _ undelivered: UndeliveredMessage, from: MemberIndex
  ) -> TracedStep {
    let (to, sent) = (member(undelivered.message.to), undelivered.sent)
    return undelivered.isHeld
      ? addHeld(label, from: from.number, to: to, sent: sent)
      : addLost(kind, label, from: from.number, to: to.number, sent: sent)
  }

  /// Appends a message that left at `sent` and never arrives.
  @discardableResult func addLost(
    _ kind: StepKind, _ label: String, from: Int, to: Int, sent: Int64
  ) -> TracedStep {
    let step = add(kind, label, .lost(from: from, to: to), since: sent)
    (step.step.end, step.step.isHarm) = (sent, true)
    return step
  }

  /// Records what `event` means for the members. Tracers call it after they have handled `event`,
  /// so that they still see the previous `states`.
  func record(_ event: RunEvent) {
    switch event {
    case .raft(let member, .stepped(let note)):
      let time = max(now, start)
      states[member] = note.state
      if note.state.role != .leader { readContexts[member] = [] }
      readContexts[member, default: []].insert(note.readContext ?? .none)
      leaderless[member, default: Periods()].set(note.state.lead == .none, at: time)
      if case .takeReady = note.step {
        let wait = run.engine.members[member].scheduler.lastWait.nanoseconds
        processorWaits[member, default: Periods()].add(now - wait..<now)
        fsyncs[member]?.set(true, at: time)
      }
      if case .finishReady = note.step { fsyncs[member]?.set(false, at: time) }
    case .timeline: recordOutages()
    default: break
    }
  }

  private func recordOutages() {
    for member in members where outages[member]?.isOn == run.engine.isRunning(member) {
      let (isRunning, isUp) = (run.engine.isRunning(member), run.engine.members[member].isUp)
      outages[member]?.set(!isRunning, at: now)
      fsyncs[member]?.set(false, at: now)
      let label = isRunning ? "runs again" : isUp ? "is paused" : "goes down"
      let step = add(isRunning ? .up : .down, label, .event(member.number))
      (step.step.importance, step.step.isHarm) = (.landmark, !isRunning)
    }
  }

  /// Marks `last` and all steps that it waited for, fills the gaps between them with waits, and
  /// returns them in order. With an `origin`, the first of them begins then.
  func markAwaited(endingWith last: TracedStep, from origin: Int64? = nil) -> [TracedStep] {
    var chain: [TracedStep] = []
    for step in sequence(first: last, next: \.cause).reversed() {
      if let from = chain.last?.end ?? origin, from < step.start,
        let lane = step.step.shape.lanes.first
      {
        let (kind, label) = reason(forWait: from..<step.start, at: lane) ?? (.wait, step.wait)
        let wait = Diagram.Step(kind, label, .event(lane), start: from, end: step.start)
        chain.append(TracedStep(wait, cause: chain.last))
        steps.insert(chain[chain.count - 1], at: steps.firstIndex { $0 === step } ?? 0)
      }
      chain.append(step)
    }
    let total = last.end - chain[0].start
    for step in chain {
      (step.step.isAwaited, step.step.importance) = (true, .key)
      guard case .event = step.step.shape, step.duration > 0 else { continue }
      if step.duration * 25 < total, step.step.kind != .fsync { step.step.importance = .minor }
    }
    return chain
  }

  /// Returns the kind and label of a wait of which a member spent the most without a leader or a
  /// working connection from it, or with fsyncs and the wait for its processor; nil for another.
  private func reason(forWait period: Range<Int64>, at lane: Int) -> (StepKind, String)? {
    let (member, length) = (MemberIndex(lane), period.upperBound - period.lowerBound)
    let disk = timeInFsync(member, in: period)
    let queued = processorWaits[member]?.overlap(with: period) ?? 0
    if (disk + queued) * 2 >= length {
      return queued > disk
        ? (.processorWait, "waits for its processor") : (.diskWait, "waits for its disk")
    }
    if timeWithoutLeaderStream(of: member, in: period) * 2 >= length {
      return (.retransmissionWait, "waits for TCP to retransmit")
    }
    let isLeaderless = (leaderless[member]?.overlap(with: period) ?? 0) * 2 >= length
    return isLeaderless ? (.leaderWait, "waits for a leader") : nil
  }

  /// Returns for how much of `period` the current leader led, but its messages to `member` were in
  /// a stalled connection. Returns zero while a partition still separates them.
  func timeWithoutLeaderStream(of member: MemberIndex, in period: Range<Int64>) -> Int64 {
    guard members.contains(member), let leader = run.engine.groups[cluster].leader,
      leader != member, run.engine.reaches(member, from: leader),
      let elected = run.engine.runtimes[leader].electedAt
    else { return 0 }
    let overlaps = [false, true].map { ofAppends -> Int64 in
      let stream = run.engine.stream(from: leader, to: member, ofAppends: ofAppends)
      let stall = run.engine.connections[stream].lastStall
      let start = max(stall.lowerBound.nanoseconds, elected.nanoseconds, period.lowerBound)
      return min(stall.upperBound.nanoseconds, period.upperBound) - start
    }
    return max(0, overlaps[0], overlaps[1])
  }

  /// Returns the lane of `member`.
  func lane(of member: MemberIndex, role: String, rank: Int) -> Diagram.Lane {
    var lane = Diagram.Lane(
      id: member.number, name: name(of: member), role: role, rank: rank,
      outages: outages[member]?.all ?? [])
    lane.key = key(of: member)
    return lane
  }

  /// Returns the diagram of the steps until `end`, with the faults that begin or end meanwhile.
  func diagram(lanes: [Diagram.Lane], until end: Int64) -> Diagram {
    var banners: [Diagram.Step] = []
    for disruption in disruptions {
      let times = [disruption.start, disruption.end == disruption.start ? nil : disruption.end]
      for case (let index, let time?) in times.map({ $0?.nanoseconds }).enumerated()
      where (start...end).contains(time) {
        let kinds: [StepKind] =
          disruption.fault < 0 ? [.stepStart, .stepEnd] : [.faultStart, .faultEnd]
        let label = index == 0 ? disruption.clause : disruption.ending
        var banner = Diagram.Step(
          kinds[index], label, .banner, start: time, end: time)
        (banner.importance, banner.isHarm) = (.landmark, index == 0 && disruption.fault >= 0)
        banners.append(banner)
      }
    }
    let own = steps.filter { $0.end >= start }.map { traced -> Diagram.Step in
      var step = traced.step
      guard case .event = step.shape, traced.duration > 0 else { return step }
      step.label += ", " + PlainNumber.duration(traced.duration)
      return step
    }
    let sorted = (banners + own).enumerated()
      .sorted { ($0.element.end, $0.offset) < ($1.element.end, $1.offset) }
    return Diagram(lanes: lanes, steps: sorted.map(\.element))
  }

  /// A sentence about the faults and steps that began before the log and still last at `time`; nil
  /// if there are none.
  func earlierDisruptions(at time: Int64) -> String? {
    let lasting = disruptions.filter {
      $0.start.nanoseconds < start && $0.end?.nanoseconds ?? .max > time
    }
    let clauses = lasting.suffix(3).map { "\($0.clause) (since \($0.start.secondsText))" }
    return clauses.isEmpty ? nil : "When the trace begins, \(clauses.listed)."
  }

  /// Returns for how much of `period` the lane's member is down or paused.
  func timeDown(_ lane: Int, in period: Range<Int64>) -> Int64 {
    outages[MemberIndex(lane)]?.overlap(with: period) ?? 0
  }

  /// Returns for how much of `period` the Raft loop of `member` waits for an fsync.
  func timeInFsync(_ member: MemberIndex, in period: Range<Int64>) -> Int64 {
    fsyncs[member]?.overlap(with: period) ?? 0
  }

  /// Forgets the periods that ended before `time`, other than outages.
  func forgetWaits(before time: Int64) {
    for member in members {
      fsyncs[member]?.forget(before: time)
      processorWaits[member]?.forget(before: time)
      leaderless[member]?.forget(before: time)
      readContexts[member] = []
    }
  }
}

extension TracedRun {
  /// Returns how a trace shows `member`, which includes its real zone.
  package func label(of member: MemberIndex) -> String {
    let group = engine.plan.groups[engine.cluster(of: member)]
    return engine.plan.label(of: group.members[engine.position(of: member)])
  }
}

/// A Raft message that is lost, or that a stalled connection holds.
struct UndeliveredMessage {
  let message: Message
  let sent: Int64
  let isHeld: Bool

  /// Returns nil if `activity`, which happens `now`, is about no such message.
  init?(_ activity: RaftActivity, at now: Int64) {
    switch activity {
    case .held(let message): (self.message, sent, isHeld) = (message, now, true)
    case .lost(let message, let time), .missed(let message, let time):
      (self.message, sent, isHeld) = (message, time.nanoseconds, false)
    default: return nil
    }
  }
}
