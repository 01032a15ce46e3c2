import FedsimControllers
import FedsimFederation
import FedsimHostileWorld
import FedsimKeyValue
import FedsimSimKernel

/// A federated cluster under test: its agent, and a store that commits as fast as the disk. A crash
/// stops the agent and keeps the committed data.
///
/// Key k of its clients is the object k. Every fifth value stands for a deletion.
public struct FederationUnderTest: SimulatedNode, Sendable {
  public typealias Payload = AgentPayload
  public typealias Options = FederationOptions

  private static let compactionTimer = TimerKey(-1)
  static let commitTimer = TimerKey(-2)
  private static let serviceTimer = TimerKey(-3)
  static let manualEditTimer = TimerKey(-4)
  private static let lagTimer = TimerKey(-5)
  /// The time after which the agent is told that the outcome of a transaction is unknown.
  static let commitTimeout = SimDuration.milliseconds(50)

  let id: NodeID
  let options: Options
  let catalogue: ObjectCatalogue
  /// The catalog that the agent uses, which differs from the true one under `secretsForAll`.
  private let agentCatalogue: ObjectCatalogue
  let service: TrialService?
  var reportedImports: UInt64?
  /// The time of the last event, by the cluster's own clock.
  private(set) var lastEventTime: SimTime
  let setup: FederationSetup
  var agent: FederationAgent
  var store = Store()
  /// Under way, in order.
  var commits: [UnsyncedCommit] = []
  /// The outdated store that the agent reads after a restart; nil once it has caught up.
  private var lagging: Store?
  /// Nil unless the hub monitors the health of its member clusters.
  var health: HealthChecker?
  var calls: RemoteCallChecker
  var sends: ResendChecker
  /// The ends of the latest streams to and from each other cluster.
  var senders: [FrameSender?]
  var receivers: [FrameReceiver?]
  /// The pods of each workload; empty at the hub, and unless the design tracks readiness.
  var pods: [Pods] = []
  /// The epoch with which the controllers last started.
  var epoch: UInt32 = 1
  /// By cluster, the instant from which a message of it may be lost again.
  private var nextLoss: [SimTime]
  private var effects: [AgentEffect] = []
  private var compactsNext = Revision(0)
  /// Nil unless the mutant alters the agent's steps.
  private var mutator: AgentMutator?
  /// The writes that the mutant `droppedTurns` lets through.
  private var writeBudget = TokenBucket(FederationOptions.writeLimit)
  /// The evicted clusters whose heartbeats the mutant `givenUpForGood` ignores.
  private var givenUp = ClusterSet()
  /// The instants at which each part is to be woken; looked up only.
  private var wakes: [AgentComponent: [SimTime]] = [:]
  /// The component that each timer number belongs to.
  private var timerOwners: [Int: AgentComponent] = [:]

  public init(
    id: NodeID, peers: [NodeID], options: Options, image: DurableImage,
    io: inout NodeIO<AgentPayload>
  ) {
    self.id = id
    self.options = options
    lastEventTime = io.now
    let count = peers.count + 1
    (catalogue, service) = options.content(of: count)
    var agentCatalogue = catalogue
    if options.mutant == .secretsForAll {
      agentCatalogue.share(.secret, onlyWith: ClusterSet((0..<count).map { ClusterID($0) }))
    }
    self.agentCatalogue = agentCatalogue
    let cluster = ClusterID(id.index)
    // In a trial, a restarted hub breaks ties differently, which moves objects between clusters.
    let tieSeed = options.isScripted ? 0 : io.uniform(below: 1 << 53)
    var setup = options.setup(of: count, tieSeed: tieSeed)
    calls = RemoteCallChecker(setup.agents, clusterCount: count)
    sends = ResendChecker(timeout: Self.resendTimeouts.lowerBound, clusterCount: count)
    (senders, receivers) = (
      Array(repeating: nil, count: count), Array(repeating: nil, count: count)
    )
    options.mutant?.inject(into: &setup, isHub: cluster == setup.center)
    self.setup = setup
    agent = FederationAgent(cluster, setup, seed: io.uniform(below: 1 << 53))
    mutator = options.mutant?.agentBug.map { AgentMutator($0) }
    nextLoss = Array(repeating: .zero, count: count)
    if options.design.isKarmada {
      health = HealthChecker(
        clusterCount: count, probes: setup.strategy.carrier == .push, at: io.now)
    }
    let transactions = CommitLog.transactions(in: image)
    // What its controllers see first is the cache of a server that is behind.
    let unknown = Int(io.uniform(below: UInt64(transactions.count / 2 + 1)))
    let isCurrent = options.variation[.startsCurrent] != nil && options.variation[.lagMs] == nil
    let known = transactions.count - (isCurrent ? 0 : unknown)
    var cache = store
    for (number, transaction) in transactions.enumerated() {
      // Some may be news to those who watch: it died before it could tell of them.
      if store.apply(transaction).succeeded { reportCommit(transaction, &io) }
      if number == known - 1 { cache = store }
    }
    // What follows a torn record would never be read again.
    io.truncate(
      CommitLog.file, to: RecordLog.validLength(of: image[CommitLog.file] ?? []))
    io.setTimer(Self.compactionTimer, after: compactEvery(at: io.now))
    if let lag = options.variation.duration(.lagMs), io.incarnation > 0, setup.authority == nil,
      setup.strategy.carrier != .gossip
    {
      lagging = cache
      io.setTimer(Self.lagTimer, after: lag)
    }
    let epochs = options.design.tracksReadiness ? Self.epochsPerIncarnation : 1
    if options.mutant != .numbersAnew { epoch = UInt32(io.incarnation * epochs + 1) }
    stepAgent(.started(epoch: epoch, isSettled: false), &io, cache)
    stepAgent(.storeAdvanced, &io)
    if options.design.tracksReadiness { startPodsAndElections(&io) }
    if options.variation[.byHand] != nil, options.design.correctsDrift, cluster != setup.center {
      editCopyManually(&io)
    }
    guard let service else { return }
    if options.isScripted {
      if !hasEverExported(in: transactions) { commit(scriptedExport, .nobody, &io) }
    } else if !isServiceWithdrawalDue(at: io.now) {
      let counter = UInt64(io.incarnation + 1)
      commit(service.export(from: ClusterID(id.index), counter: counter), .nobody, &io)
    }
    io.setTimer(Self.serviceTimer, after: TrialService.interval)
  }

  public static func set(_ option: String, to value: Int64, in options: inout Options) -> Bool {
    options.variation.set(option, to: value)
  }

  /// Who compacts faster than others list is never caught up with: that ends with the unrest.
  private func compactEvery(at now: SimTime) -> SimDuration {
    (now - .zero < TrialVariation.disturbedPeriod ? options.variation.duration(.compactMs) : nil)
      ?? options.compactEvery
  }

  /// Returns whether to inject the store or network error of `option` now.
  func injects(_ option: TrialVariation.Option, _ io: inout NodeIO<AgentPayload>) -> Bool {
    guard let odds = options.variation[option], io.now - .zero < TrialVariation.disturbedPeriod
    else {
      return false
    }
    return io.uniform(below: UInt64(odds)) == 0
  }

  /// Light loss spares the end of a stream, which nobody repeats: to miss that is a silent cut.
  /// So it is to miss a hub's probes.
  private mutating func loses(
    _ message: AgentMessage, from peer: NodeID, _ io: inout NodeIO<AgentPayload>
  ) -> Bool {
    // Rumours are not sent again; they count on the other links.
    let link = setup.strategy.carrier == .gossip ? 0 : peer.index
    guard nextLoss[link] <= io.now, injects(.lostMessages, &io) else { return false }
    switch message {
    case .stream(.closed), .stream(.gone), .probe, .probed, .probedHub: return false
    default: nextLoss[link] = io.now + TrialVariation.lossPause
    }
    return true
  }

  public mutating func step(
    _ event: NodeEvent<AgentPayload>, io: inout NodeIO<AgentPayload>
  ) {
    lastEventTime = io.now
    switch event {
    case .message(let payload, let peer):
      if case .renewal = payload.message, givenUp.contains(ClusterID(peer.index)) { return }
      if loses(payload.message, from: peer, &io) { return }
      checkIncoming(payload.message, from: peer, &io)
      if let refusal = payload.message.refusal, injects(.refusedCalls, &io) {
        io.recordCoverage(.callRefused)
        return io.send(AgentPayload(message: refusal), to: peer)
      }
      guard case .stream(let message) = payload.message else {
        return stepAgent(.message(payload.message, from: ClusterID(peer.index)), &io)
      }
      receive(message, payload, from: ClusterID(peer.index), &io)
    case .timer(Self.compactionTimer):
      _ = store.compact(upTo: compactsNext)
      compactsNext = store.revision
      io.setTimer(Self.compactionTimer, after: compactEvery(at: io.now))
    case .timer(Self.lagTimer):
      lagging = nil
      stepAgent(.storeAdvanced, &io)
    case .timer(Self.manualEditTimer): editCopyManually(&io)
    case .timer(Self.commitTimer): timeOutCommits(&io)
    case .timer(Self.electionTimer): interruptOrElect(&io)
    case .timer(Self.serviceTimer):
      if isServiceWithdrawalDue(at: io.now) { deleteServiceExport(&io) }
      checkAndReportServiceLookup(&io)
      let isHub = agent.cluster == setup.center
      if agent.isLeader, isHub || options.variation.usesSelfFencing(setup.strategy) {
        health?.checkSilentPeersAfterRound(isHub: isHub, &io)
      }
      io.setTimer(Self.serviceTimer, after: TrialService.interval)
    case .timer(let key):
      if fireStreamTimer(key, &io) { return }
      guard let part = timerOwners[key.number] else { return completeRollout(key, &io) }
      let now = io.now
      wakes[part]?.removeAll { $0 <= now }
      setTimer(for: part, &io)
      stepAgent(.wake(part), &io)
    case .disk(let ticket, .synced):
      applyCommits(syncedBy: ticket, &io)
      startRollouts(&io)
    case .disk(_, .failed): io.halt("its disk failed")
    case .disk: break
    case .client(let request): serve(request, &io)
    }
  }

  /// Passes `input` to the agent and executes its effects. With a `cache`, the agent reads that.
  mutating func stepAgent(
    _ input: FederationAgent.Input, _ io: inout NodeIO<AgentPayload>, _ cache: Store? = nil
  ) {
    let view = cache ?? lagging ?? store
    if mutator == nil {
      agent.step(input, store: view, catalogue: agentCatalogue, now: io.now, into: &effects)
    } else {
      mutator?.step(
        &agent, input, store: view, catalogue: agentCatalogue, now: io.now, into: &effects)
    }
    for effect in effects {
      if let mark = FederationMark(effect) { io.recordCoverage(mark) }
      health?.check(effect, &io)
      switch effect {
      case .send(.stream(let message), let peer, _): send(message, to: peer, &io)
      case .send(let message, let peer, _):
        checkOutgoing(message, to: peer, isRepeated: false, &io)
        io.send(AgentPayload(message: message), to: NodeID(Int(peer.index)))
      case .commit(let token, let mutations, _):
        guard let mutations = mutated(mutations, of: token, at: io.now) else { continue }
        if token.part == .hub {
          checkNewWorks(mutations, &io)
          reportTargets(for: mutations, &io)
        }
        if options.mutant == .halfTransactions, case .mirror = token.part {
          // The cursor comes last.
          commit(mutations.suffix(1), .agent(token), &io)
          if mutations.count > 1 { commit(mutations.dropLast(), .nobody, &io) }
          continue
        }
        propose(mutations, token, &io)
      case .wake(let part, let time):
        let isFirst = wakes[part]?.allSatisfy { time < $0 } ?? true
        wakes[part, default: []].append(time)
        if isFirst { setTimer(for: part, &io) }
      case .evicted(let member):
        if options.mutant == .givenUpForGood { givenUp.insert(member) }
      case .disconnect, .observe, .judged, .refused, .stopped, .ignoredWrite, .held: break
      }
    }
    effects.removeAll(keepingCapacity: true)
  }

  private mutating func setTimer(for part: AgentComponent, _ io: inout NodeIO<AgentPayload>) {
    guard let time = wakes[part]?.min() else { return }
    timerOwners[part.timerNumber] = part
    io.setTimer(TimerKey(part.timerNumber), after: max(.zero, time - io.now))
  }

  /// Returns the part of a transaction that the mutant lets through; nil if it drops all of it.
  private mutating func mutated(
    _ mutations: [Mutation], of token: CommitToken, at now: SimTime
  ) -> [Mutation]? {
    switch (options.mutant, token.part) {
    case (.unwrittenLeases, .health): return nil
    case (.droppedTurns, .hub): return writeBudget.take(at: now) == nil ? mutations : nil
    case (.keptOnReturn, .mirror):
      return mutations.filter { mutation in
        guard catalogue.isObject(mutation.key) else { return true }
        if case .put(_, let value) = mutation { return !value.isRemoval }
        return false
      }
    default: return mutations
    }
  }
}

extension AgentComponent {
  /// The number of the component's timer, which is part of a trial's digest.
  fileprivate var timerNumber: Int {
    switch self {
    case .mirror(let cluster): 1 << 16 | Int(cluster.index)
    case .server(let cluster): 2 << 16 | Int(cluster.index)
    case .hub: 3 << 16
    case .calls: 4 << 16
    case .writer: 5 << 16
    case .health(let cluster): 6 << 16 | Int(cluster.index)
    case .gossip: 7 << 16
    case .fence: 8 << 16
    case .drift: 9 << 16
    case .peers: 10 << 16
    case .peer(let cluster): 11 << 16 | Int(cluster.index)
    }
  }
}
