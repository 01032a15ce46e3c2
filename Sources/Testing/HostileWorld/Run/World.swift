import FedsimSimKernel

/// A run: nodes, their machines, the network, clients and faults, driven event by event.
///
///     var world = try World(MyNode.self, trial, options: options, observer: NoObserver())
///     let result = world.run()
public struct World<Node: SimulatedNode, Observer: WorldObserver>: ~Copyable {
  @usableFromInline typealias Payload = Node.Payload
  @usableFromInline typealias Event = WorldEvent<Node.Payload>

  /// The trial, to which a `SteppedWorld` adds faults and requests.
  public internal(set) var trial: Trial
  public var observer: Observer
  @usableFromInline var agenda: Agenda<Event>
  /// The time of the last event, unless a `SteppedWorld` has moved it on.
  @usableFromInline var present: SimTime = .zero
  @usableFromInline var eventCount: UInt64 = 0
  @usableFromInline var rares = Slab<RareEvent>()
  @usableFromInline var nodes: ContiguousArray<Node?>
  @usableFromInline var machines = Table<Machine<Payload>>()
  @usableFromInline var io: NodeIO<Payload>
  @usableFromInline var network: NetworkModel
  @usableFromInline var digest = RunDigest()
  @usableFromInline var counts = RunCounts()
  @usableFromInline var recorder: TraceRecorder
  /// The record from which whatever happens now follows.
  @usableFromInline var cause = 0
  /// Messages held back on clogged links.
  @usableFromInline var held = ContiguousArray<Event>()
  @usableFromInline var isOver = false
  @usableFromInline var isCalledOff: (() -> Bool)?
  var stormDetector: StormDetector?
  /// The description of the storm that ended the run; nil if none did.
  var storm: String?
  /// The finding with which the subject itself, or `stateCheck`, ended the run.
  var panic: Finding?
  /// Links are cut, clogged or filtered.
  var isPartitioned = false
  @usableFromInline var hasTriggers: Bool
  /// Whether some fault of the trial waits for a rare moment or a point.
  @usableFromInline var watchesMoments: Bool
  /// Crashes wait for a step of some node.
  @usableFromInline var hasArmed = false
  @usableFromInline var options: [Node.Options]
  @usableFromInline var clients: [ClientState]
  @usableFromInline var history: [OperationRecord] = []
  @usableFromInline var faults: FaultState
  @usableFromInline var recovery = Recovery.notTried
  /// The nodes that clients ask: all, or the core once healed.
  @usableFromInline var asked: [NodeID]
  var answeredLate: Set<Int> = []
  var tieDraws: Draws
  /// The nodes that have halted themselves, and have not started since.
  @usableFromInline var halted: NodeSet = NodeSet()
  /// The nodes that a `SteppedWorld` has crashed, which no supervisor starts again.
  @usableFromInline var keptDown: NodeSet = NodeSet()
  /// The last actor of the agenda. The faults that a `SteppedWorld` adds share it.
  let lastActor: Int
  /// Nil unless the nodes that are down at once are limited.
  @usableFromInline var downNodes: DownNodes?
  /// A check of all nodes after a step of one. A node that is down is nil.
  public var stateCheck: ((ContiguousArray<Node?>, _ changed: NodeID, SimTime) -> Finding?)?
  /// The checks that are due some time after the cluster has recovered from its faults.
  @usableFromInline package var eventualChecks: [EventualCheck<Node>] = []

  /// Sets a run up; throws what is wrong with the trial. `listener` hears of each step of a
  /// recorded run as it happens.
  public init(
    _ subject: Node.Type = Node.self, _ trial: Trial, options: Node.Options, observer: Observer,
    recording: Bool = false, toldTo listener: (@Sendable (TraceRecord) -> Void)? = nil
  ) throws(InvalidTrial) {
    var problems = trial.problems
    var each = [Node.Options](repeating: options, count: max(0, min(NodeID.limit, trial.nodes)))
    for word in trial.options {
      for i in each.indices where word.node.map({ $0.index == i }) ?? true {
        guard Node.set(word.name, to: word.value, in: &each[i]) else {
          problems.append("the protocol has no option named \(word.name)")
          break
        }
      }
    }
    guard problems.isEmpty else { throw InvalidTrial(problems: problems) }
    self.trial = trial
    self.observer = observer
    self.options = each
    let ids = (0..<trial.nodes).map { NodeID($0) }
    agenda = Agenda(actorCount: Actors.count(trial))
    lastActor = Actors.count(trial) - 1
    nodes = ContiguousArray(repeating: nil, count: trial.nodes)
    for id in ids { machines.append(Machine(id, trial)) }
    io = NodeIO(id: NodeID(0), members: Array(ids[..<trial.members]))
    network = NetworkModel(trial)
    recorder = TraceRecorder(isOn: recording, listener: listener)
    io.isRecorded = recording
    clients = ClientState.all(of: trial)
    faults = FaultState(trial)
    hasTriggers = !faults.waiting.isEmpty
    watchesMoments = trial.faults.faults.contains {
      ![nil, 0, MomentLog.response].contains($0.numbers[.moment])
    }
    asked = ids
    tieDraws = Draws(seed: trial.seed, .swarm, fnv1a("ties"))
    network.refresh([])
    schedulePlan()
  }

  /// Lets `logListener` hear what nodes log before their handlers return, and ends the run after
  /// the event at which `isCalledOff` says so; its result then means nothing.
  @usableFromInline package mutating func attend(
    logListener: (@Sendable (String) -> Void)?, isCalledOff: (() -> Bool)?
  ) {
    io.logListener = logListener
    self.isCalledOff = isCalledOff
  }

  /// Makes the run end as undecided if `detector` finds a message storm.
  @usableFromInline package mutating func watchForStorms(with detector: StormDetector?) {
    stormDetector = detector
  }

  /// The present.
  @inlinable public var now: SimTime { present }

  /// Runs to the end of the trial.
  @inlinable public mutating func run() -> RunResult {
    let end = self.end
    let limit = trial.eventLimit
    while !isOver, handleNextEvent(by: end) {
      if hasObserverFinding || eventCount >= limit || isCalledOff?() == true { break }
    }
    return conclude()
  }

  /// Handles the next event, and returns false if none is due by `time`.
  @inlinable mutating func handleNextEvent(by time: SimTime) -> Bool {
    guard let event = takeNextEvent(by: time) else { return false }
    digest.combine(present.nanoseconds)
    handle(event)
    if eventCount & 1023 == 0 { checkForStorm() }
    return true
  }

  /// Removes the earliest event that is due by `time`, and moves the clock to it.
  @inlinable @inline(__always) mutating func takeNextEvent(by time: SimTime) -> Event? {
    guard let event = agenda.next(by: time) else { return nil }
    present = agenda.now
    eventCount &+= 1
    return event
  }

  /// Whether the observer has found a violation. In a debug build, a mutating method would copy
  /// the observer to ask it.
  @inlinable var hasObserverFinding: Bool { observer.hasFinding }

  /// The last instant of the run.
  @usableFromInline var end: SimTime {
    latestDeadline + (trial.healing?.settling ?? .zero) + longestEventualDelay
  }

  /// The time by which clients must be served even if a node is still repairing its log.
  var latestDeadline: SimTime {
    .zero + trial.duration + (trial.healing?.limit ?? .zero) * (trial.revision < 3 ? 1 : 5)
  }

  @inlinable mutating func handle(_ event: consuming Event) {
    switch event {
    case .message(let payload, let link, let cause): receive(payload, link, cause: cause)
    case .timer(let node, let key, let generation): ring(node, key, generation)
    case .rare(let slot): handleRare(slot)
    }
  }

  @inlinable mutating func handleRare(_ slot: UInt32) {
    guard let event = rares.remove(slot) else { return }
    switch event {
    case .start(let node, let starts): startIfDown(node, starts)
    case .disk(let node, let work): completeDisk(node, work)
    case .diskDone(let node, let incarnation, let ticket, let outcome):
      tellDisk(node, incarnation, ticket, outcome)
    case .request(let node, let request, let cause): meet(node, request, cause: cause)
    case .wake(let node): wake(node)
    case .client(let event): handle(event)
    case .world(let event): handle(event)
    }
  }

  @usableFromInline mutating func conclude() -> RunResult {
    observer.finished(at: now)
    var verdict = RunVerdict.pass
    if let finding = observer.finding ?? panic {
      verdict = .violation(finding)
      if recorder.isOn {
        recorder.add(
          .violation, at: finding.time, node: finding.nodes.first, cause: cause, finding.message)
      }
    } else if eventCount >= trial.eventLimit {
      verdict = .undecided("reached the limit of \(trial.eventLimit) events")
    } else if storm == nil, let reason = unjudgedEventualCheck {
      verdict = .undecided(reason)
    }
    for from in 0..<trial.nodes {
      for to in 0..<trial.nodes {
        digest.combine(network.count(from: NodeID(from), to: NodeID(to)))
      }
      digest.combine(machines[from].draws.count)
    }
    if machines.contains(where: { $0.probe != nil }) { counts.probedRuns = 1 }
    var result = RunResult(
      verdict: verdict, digest: digest, events: eventCount, endedAt: now, history: history,
      recovery: recovery, counts: counts, trace: recorder.records,
      probes: machines.map { $0.isUp ? $0.probe : nil })
    result.answeredLate = answeredLate
    result.effectiveFaults = faults.effective.filter { !faults.misdirected.contains($0) }
    result.eventualChecks = eventualChecks.map { Witness($0.name, $0.hasPassed ? 1 : 0) }
    for client in clients where client.owesAnswer {
      result.askedNodes[client.script.id] = client.route.summary
    }
    result.arrivals = recorder.arrivals
    result.configurations = machines.map { $0.configuration }
    result.unavailability = observer.unavailability
    result.witnesses = observer.witnesses
    if case .undecided = result.verdict { result.mostFrequentEvents = sampleMostFrequentEvents() }
    if let storm, case .pass = result.verdict {
      result.verdict = .undecided(storm + (sampleStorm().map { "; \($0)" } ?? ""))
      result.endedInStorm = true
    }
    return result
  }

  /// Schedules an event; with permuted ties its class is drawn.
  @inlinable @discardableResult mutating func schedule(
    _ event: consuming Event, at time: SimTime, _ eventClass: EventClass, actor: Int
  ) -> Agenda<Event>.Ticket {
    let place = trial.ties == .fixed ? eventClass : permuted(eventClass)
    return agenda.schedule(event, at: time < present ? present : time, place, actor: ActorID(actor))
  }

  /// Schedules a rare event.
  @inlinable mutating func schedule(
    _ event: RareEvent, at time: SimTime, _ eventClass: EventClass, actor: Int
  ) {
    let slot = rares.insert(event)
    schedule(Event.rare(slot), at: time, eventClass, actor: actor)
  }

  @usableFromInline mutating func permuted(_ eventClass: EventClass) -> EventClass {
    switch eventClass {
    case .fault, .control: return eventClass
    default:
      let choices: [EventClass] = [.disk, .message, .timer, .client]
      return choices[Int(tieDraws.below(4))]
    }
  }
}

/// The numbers of actors in the order of events. They stay the same when other actors go.
@usableFromInline enum Actors {
  @usableFromInline static let firstClient = NodeID.limit
  @usableFromInline static let firstFault = firstClient + ClientScript.limit + 2

  static func count(_ trial: Trial) -> Int {
    firstFault + 1 + (trial.faults.faults.map(\.id).max() ?? 0)
  }
}
