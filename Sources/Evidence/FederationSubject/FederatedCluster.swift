import Controllers
import Federation
import HostileWorld
import KeyValue
import SimKernel

/// A cluster of a federation as a subject: its control plane, and a store that commits as fast as
/// the disk. A crash ends the control plane; what was committed stays.
///
/// Key k of its clients is the object k. Every fifth value stands for a deletion.
public struct FederatedCluster: SimulatedNode {
  public typealias Payload = AgentPayload
  public typealias Options = FederationOptions

  private static let compactionTimer = TimerKey(-1)
  static let patienceTimer = TimerKey(-2)
  private static let serviceTimer = TimerKey(-3)
  static let handTimer = TimerKey(-4)
  private static let lagTimer = TimerKey(-5)
  /// The time for which a control plane waits for a transaction.
  static let patience = SimDuration.milliseconds(50)

  let id: NodeID
  let options: Options
  let catalogue: ObjectCatalogue
  /// The catalogue that the control plane takes for the true one.
  private let believed: ObjectCatalogue
  let service: TrialService?
  var toldImports: UInt64?
  let setup: FederationSetup
  var plane: FederationAgent
  var store = Store()
  /// Under way, in order.
  var commits: [Commit] = []
  /// What the control plane reads while that is behind the store.
  private var lagging: Store?
  /// Where a hub looks after its members.
  var silence: SilenceWatch?
  var calls: CallWatch
  var sends: SendWatch
  /// By cluster, the instant from which a message of it may be lost again.
  private var nextLoss: [SimTime]
  private var effects: [AgentEffect] = []
  private var compactsNext = Revision(0)
  /// Of a hub with that fault: what it may still write, and the members that it gave up.
  private var turns: TokenBucket?
  private var givenUp = ClusterSet()
  /// The instants at which each part is to be woken; looked up only.
  private var wakes: [AgentComponent: [SimTime]] = [:]

  public init(
    id: NodeID, peers: [NodeID], options: Options, image: DurableImage,
    io: inout NodeIO<AgentPayload>
  ) {
    self.id = id
    self.options = options
    let count = peers.count + 1
    (catalogue, service) = options.content(of: count)
    var believed = catalogue
    if options.strategy == .secretsForAll {
      believed.share(.secret, onlyWith: ClusterSet((0..<count).map { ClusterID($0) }))
    }
    self.believed = believed
    let cluster = ClusterID(id.index)
    setup = options.setup(of: count, for: cluster, lot: io.uniform(below: 1 << 53))
    plane = FederationAgent(cluster, setup, seed: io.uniform(below: 1 << 53))
    let sound = options.setup(of: count, withoutFault: true)
    calls = CallWatch(sound.agents, clusterCount: count)
    sends = SendWatch(sound.watches, clusterCount: count)
    turns = options.dropsBeyond.map { TokenBucket($0) }
    nextLoss = Array(repeating: .zero, count: count)
    if options.strategy.isKarmada {
      silence = SilenceWatch(clusterCount: count, probes: setup.strategy == .hubPush, at: io.now)
    }
    let transactions = CommitLog.transactions(in: image)
    // What its controllers see first is the cache of a server that is behind.
    let unknown = Int(io.uniform(below: UInt64(transactions.count / 2 + 1)))
    let isCurrent = options.variation[.startsCurrent] != nil && options.variation[.lagMs] == nil
    let known = transactions.count - (isCurrent ? 0 : unknown)
    var cache = store
    for (number, transaction) in transactions.enumerated() {
      // Some may be news to those who watch: it died before it could tell of them.
      if store.apply(transaction).succeeded { note(transaction, &io) }
      if number == known - 1 { cache = store }
    }
    // What follows a torn record would never be read again.
    io.truncate(
      CommitLog.file, to: RecordLog.validLength(of: image[CommitLog.file] ?? []))
    io.setTimer(Self.compactionTimer, after: compactEvery(at: io.now))
    if let lag = options.variation.duration(.lagMs), io.incarnation > 0, setup.authority == nil,
      setup.strategy != .gossip
    {
      lagging = cache
      io.setTimer(Self.lagTimer, after: lag)
    }
    let epoch = options.strategy == .numbersAnew ? 1 : UInt32(io.incarnation + 1)
    meet(.started(epoch: epoch, isSettled: false), &io, cache)
    meet(.storeAdvanced, &io)
    if options.variation[.byHand] != nil, options.strategy.correctsDrift, cluster != setup.center {
      changeByHand(&io)
    }
    guard let service else { return }
    let counter = UInt64(io.incarnation + 1)
    if !hasWithdrawn(at: io.now) {
      commit(service.export(from: ClusterID(id.index), counter: counter), .nobody, &io)
    }
    io.setTimer(Self.serviceTimer, after: TrialService.interval)
  }

  public static func set(_ option: String, to value: Int64, in options: inout Options) -> Bool {
    options.variation.set(option, to: value)
  }

  /// Who compacts faster than others list is never caught up with: that ends with the unrest.
  private func compactEvery(at now: SimTime) -> SimDuration {
    (now - .zero < Variation.unrest ? options.variation.duration(.compactMs) : nil)
      ?? options.compactEvery
  }

  /// Whether the mishap of `word` strikes now.
  func strikes(_ word: Variation.Word, _ io: inout NodeIO<AgentPayload>) -> Bool {
    guard let odds = options.variation[word], io.now - .zero < Variation.unrest else {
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
    let link = setup.strategy == .gossip ? 0 : peer.index
    guard nextLoss[link] <= io.now, strikes(.lostMessages, &io) else { return false }
    switch message {
    case .stream(.closed), .stream(.gone), .probe, .probed, .probedHub: return false
    default: nextLoss[link] = io.now + Variation.lossPause
    }
    return true
  }

  public mutating func step(
    _ event: NodeEvent<AgentPayload>, io: inout NodeIO<AgentPayload>
  ) {
    switch event {
    case .message(let payload, let peer):
      if case .renewal = payload.message, givenUp.contains(ClusterID(peer.index)) { return }
      if loses(payload.message, from: peer, &io) { return }
      watch(payload.message, from: peer, &io)
      if let refusal = payload.message.refusal, strikes(.refusedCalls, &io) {
        io.mark(.callRefused)
        return io.send(AgentPayload(message: refusal), to: peer)
      }
      meet(.message(payload.message, from: ClusterID(peer.index)), &io)
    case .timer(Self.compactionTimer):
      _ = store.compact(upTo: compactsNext)
      compactsNext = store.revision
      io.setTimer(Self.compactionTimer, after: compactEvery(at: io.now))
    case .timer(Self.lagTimer):
      lagging = nil
      meet(.storeAdvanced, &io)
    case .timer(Self.handTimer): changeByHand(&io)
    case .timer(Self.patienceTimer): giveUp(&io)
    case .timer(Self.serviceTimer):
      if hasWithdrawn(at: io.now) { withdraw(&io) }
      tellOfService(&io)
      let isHub = plane.cluster == setup.center
      if isHub || options.variation.isFenced(setup.strategy) { silence?.round(isHub: isHub, &io) }
      io.setTimer(Self.serviceTimer, after: TrialService.interval)
    case .timer(let key):
      guard let part = AgentComponent(code: UInt64(key.number)) else { return }
      let now = io.now
      wakes[part]?.removeAll { $0 <= now }
      setTimer(for: part, &io)
      meet(.wake(part), &io)
    case .disk(let ticket, .synced): synced(ticket, &io)
    case .disk(_, .failed): io.halt("its disk failed")
    case .disk: break
    case .client(let request): serve(request, &io)
    }
  }

  mutating func meet(
    _ input: FederationAgent.Input, _ io: inout NodeIO<AgentPayload>, _ cache: Store? = nil
  ) {
    plane.step(
      input, store: cache ?? lagging ?? store, catalogue: believed, now: io.now, into: &effects)
    for effect in effects {
      if let mark = FederationMark(effect) { io.mark(mark) }
      silence?.saw(effect, &io)
      switch effect {
      case .send(let message, let peer, let reason):
        checkIsolation(message, peer, &io)
        watch(message, to: peer, isRepeated: reason == .retry, &io)
        io.send(AgentPayload(message: message), to: NodeID(Int(peer.index)))
      case .commit(let token, let mutations, _):
        guard let mutations = kept(mutations, of: token, at: io.now) else { continue }
        if token.part == .hub { watchOrders(mutations, &io) }
        if options.strategy == .halfTransactions, case .mirror = token.part {
          // The cursor comes last.
          commit(mutations.suffix(1), .plane(token), &io)
          if mutations.count > 1 { commit(mutations.dropLast(), .nobody, &io) }
          continue
        }
        propose(mutations, token, &io)
      case .wake(let part, let time):
        let isFirst = wakes[part]?.allSatisfy { time < $0 } ?? true
        wakes[part, default: []].append(time)
        if isFirst { setTimer(for: part, &io) }
      case .evicted(let member):
        if options.strategy == .givenUpForGood { givenUp.insert(member) }
      case .observe, .judged, .refused, .stopped: break
      }
    }
    effects.removeAll(keepingCapacity: true)
  }

  private func setTimer(for part: AgentComponent, _ io: inout NodeIO<AgentPayload>) {
    guard let time = wakes[part]?.min() else { return }
    io.setTimer(TimerKey(Int(part.code)), after: max(.zero, time - io.now))
  }

  /// What is left of a transaction by the fault that the strategy has; nil for nothing at all.
  private mutating func kept(
    _ mutations: [Mutation], of token: CommitToken, at now: SimTime
  ) -> [Mutation]? {
    switch (options.strategy, token.part) {
    case (.unwrittenLeases, .health): return nil
    case (.droppedTurns, .hub): return turns?.take(at: now) == nil ? mutations : nil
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
