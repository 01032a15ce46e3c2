import FedsimControllers
import FedsimKeyValue
import FedsimSimKernel

/// The federation's processes in one cluster, as a state machine that takes an input and returns
/// the actions to perform. Scenario runs, randomized trials and tests all drive this type.
///
/// It reads the store of one etcd member of its cluster, which may lag. It keeps no durable state,
/// so it can crash and restart at any time.
public struct FederationAgent: Sendable {
  public enum Input: Sendable {
    /// The process starts, at first or again; `epoch` must be larger than at every earlier start.
    /// `isSettled`: everything is known to be where it belongs.
    case started(epoch: UInt32, isSettled: Bool)
    case message(AgentMessage, from: ClusterID)
    /// A part of a large message on the watch of this cluster has arrived at this time.
    case watchDataArrived(from: ClusterID, at: SimTime)
    /// The connection of the watch of this cluster, or that of the calls to it, has failed.
    case watchConnectionFailed(ClusterID)
    case callConnectionFailed(ClusterID)
    /// The transaction was applied at this revision of the own store.
    case committed(CommitToken, at: Revision)
    /// Its comparison failed.
    case rejected(CommitToken)
    /// Nobody knows whether it was or will be applied.
    case outcomeUnknown(CommitToken)
    /// etcd has answered NOSPACE. The transaction that first exceeds the quota is still applied.
    case noSpace(CommitToken)
    /// The member it reads from has applied more, or it reads from another member now.
    case storeAdvanced
    case wake(AgentComponent)
    /// The pods of a workload have changed. The host repeats this for all workloads after a start.
    case workloadChanged(KeyID, WorkloadStatus)
    /// The controllers stop, or start after an election, while the API servers keep running.
    case controllersStopped
    case controllersStarted(epoch: UInt32)
    /// The API servers start, and have lost their watch streams.
    case serversStarted
    /// The make-mirror process that copies from this cluster has exited elsewhere, or starts again.
    case mirrorExited(ClusterID)
    case mirrorRestarted(ClusterID)
  }

  public let cluster: ClusterID
  @Indirect var setup: FederationSetup
  /// Whether its cluster's API server answers; if not, agents report nothing and probes fail.
  public var isServing = true
  /// Whether the controllers run. Without them, the agent does only what API servers do.
  public internal(set) var isLeader: Bool = true
  var mirrors: ContiguousArray<PeerMirror>
  /// The index of each cluster's mirror; empty unless there are several mirrors.
  private var mirrorIndexes: ContiguousArray<UInt16?> = []
  var servers: ContiguousArray<WatchServer>
  /// By cluster, the place of its server plus one.
  private var serverPlaces: ContiguousArray<UInt16>
  /// The cluster's role, of which it has at most one. A peer or a broker needs only its mirrors
  /// and servers.
  var hub: HubRole?
  var member: MemberRole?
  var gossip: GossipRole?
  /// The rate limits of a hub or of its member's agent.
  var limits: CallLimits = CallLimits()
  var peers: PeerRoster?
  var drift: DriftWatch?
  /// The random stream for the phases and the jitter of all timers.
  var draws: Draws
  var writer: RemoteWriter
  /// The copies that its mirrors may still write; nil for any number.
  var copies: TokenBucket?
  /// The time until which a periodic pass over all copies uses up a rate limit.
  public private(set) var periodicWorkEnd: SimTime = .zero
  /// The revision up to which the own store's history was looked at.
  var seen = Revision(0)
  /// Servers that have been told of the news under way, by place.
  var toldAt: ContiguousArray<Revision>

  /// Creates the agent of `cluster`; it does nothing before its first `started`.
  public init(_ cluster: ClusterID, _ setup: FederationSetup, seed: UInt64) {
    self.cluster = cluster
    self.setup = setup
    writer = RemoteWriter(writeTime: setup.watches.costs.writeTime)
    hub = HubRole(cluster, setup, seed: seed)
    member = MemberRole(cluster, setup, seed: seed)
    gossip = GossipRole(cluster, setup)
    func draws(_ other: ClusterID, _ isServer: UInt64) -> Draws {
      Draws(
        seed: seed, .federation, UInt64(cluster.index) << 16 | UInt64(other.index), isServer)
    }
    mirrors = ContiguousArray(
      setup.watchedClusters(of: cluster).map { source in
        var settings = setup.watches
        settings.fetchesLists = setup.strategy.carrier == .list
        settings.keepsOrphans = source.scope.hasWorks && setup.placement?.deletion == .orphan
        if setup.strategy.topology == .broker {
          // An exporter writes to the broker under its own limit, and an importer reads from it.
          if cluster == setup.center {
            (settings.costs.changed, settings.costs.unchanged) =
              settings.costs.linkCalls == nil ? (1, 1) : (0, 0)
          }
        }
        var mirror = PeerMirror(
          origin: source.cluster, importer: cluster, scope: source.scope, settings: settings,
          draws: draws(source.cluster, 0))
        mirror.refusalBackoff = setup.refusalBackoff(of: source.scope)
        return mirror
      })
    servers = ContiguousArray(
      setup.importers(of: cluster).map { importer in
        WatchServer(
          origin: cluster, importer: importer.cluster, scope: importer.scope,
          settings: setup.watches, draws: draws(importer.cluster, 1))
      })
    serverPlaces = ContiguousArray(
      repeating: 0, count: servers.isEmpty ? 0 : setup.clusterCount)
    for (i, server) in servers.enumerated() {
      serverPlaces[Int(server.importer.index)] = UInt16(i + 1)
    }
    toldAt = ContiguousArray(repeating: Revision(0), count: servers.count)
    self.draws = Draws(seed: seed, .federation, UInt64(cluster.index), 2)
    copies = setup.watches.costs.isLimited ? setup.watches.writes.map { TokenBucket($0) } : nil
    if mirrors.count > 1 {
      mirrorIndexes = ContiguousArray(repeating: nil, count: setup.clusterCount)
      for i in mirrors.indices { mirrorIndexes[Int(mirrors[i].origin.index)] = UInt16(i) }
    }
    if setup.authority != nil { setUpCalls() }
  }

  /// Meets `input`. `store` is that of the member it reads. O(what is new).
  public mutating func step(
    _ input: Input, store: Store, catalogue: ObjectCatalogue, now: SimTime,
    into effects: inout [AgentEffect]
  ) {
    var context = AgentContext(store: store, catalogue: catalogue, now: now)
    swap(&effects, &context.effects)
    defer { swap(&effects, &context.effects) }
    guard isLeader || input.needsNoLeader else { return }
    handle(input, &context)
    if isLeader { work(&context) }
  }

  /// Returns the index of the mirror that `input` is for, and the input for that mirror; nil if
  /// `input` is for another component.
  /// It is mutating, and takes `context` as `inout`, only so that neither is copied.
  mutating func mirrorInput(for input: Input, _ context: inout AgentContext) -> (
    index: Int, input: PeerMirror.Input
  )? {
    let (component, result): (AgentComponent, PeerMirror.Input)
    switch input {
    case .message(.stream(let message), let peer) where !message.isForServer:
      (component, result) = (.mirror(peer), .message(message))
    case .watchDataArrived(let origin, let time):
      (component, result) = (.mirror(origin), .dataArrived(at: time))
    case .watchConnectionFailed(let origin):
      (component, result) = (.mirror(origin), .connectionFailed)
    case .mirrorExited(let origin): (component, result) = (.mirror(origin), .exited)
    case .mirrorRestarted(let origin): (component, result) = (.mirror(origin), .restarted)
    case .wake(let woken): (component, result) = (woken, .wake)
    case .committed(let token, let at):
      (component, result) = (token.part, .committed(token, at: at))
    case .outcomeUnknown(let token): (component, result) = (token.part, .outcomeUnknown(token))
    case .noSpace(let token): (component, result) = (token.part, .noSpace(token))
    case .rejected(let token):
      guard case .mirror(let origin) = token.part else { return nil }
      let cursor = context.store.record(of: context.catalogue.cursorKey(of: origin))
      (component, result) = (token.part, .rejected(token, cursor: cursor))
    default: return nil
    }
    guard case .mirror(let origin) = component else { return nil }
    return mirror(of: origin).map { ($0, result) }
  }

  /// Passes `input` to the component that it is for.
  mutating func handle(_ input: Input, _ context: inout AgentContext) {
    if let (i, input) = mirrorInput(for: input, &context) {
      return step(mirror: i, input, &context)
    }
    switch input {
    case .started(let epoch, let isSettled): start(epoch, isSettled ? .settled : .whole, &context)
    case .controllersStarted(let epoch): start(epoch, .takeover, &context)
    case .controllersStopped:
      stopControllers()
    case .mirrorExited, .mirrorRestarted, .watchDataArrived, .watchConnectionFailed: break
    case .callConnectionFailed(let peer):
      hub?.pushes?.failCalls(to: peer, at: context.now)
      member?.failCalls(to: peer, at: context.now)
    case .serversStarted:
      writer.restart()
      startServers(isSettled: false, &context)
    case .workloadChanged(let object, let status):
      member?.update(object, to: status, &draws, context)
    case .message(.stream(let message), let peer):
      if message.isForServer, let i = server(for: peer) {
        step(server: i, .message(message), &context)
      }
    case .message(.write(let write), let peer):
      if isLeader { hub?.handleStatus(write, from: peer, context) }
      writer.handle(write, from: peer, &context)
    case .message(.written(let number), _): handleResponse(to: number, &context)
    case .message(.unwritten(let number), _):
      hub?.handleRefusal(of: number, at: context.now)
      member?.handleRefusal(of: number, at: context.now)
    case .message(.renewal(let time), let peer):
      hub?.renewLease(of: peer, timestamp: time, &context)
    case .message(.unready(let time), let peer): hub?.handleUnready(peer, timestamp: time, &context)
    case .message(.probed(let number), let peer):
      hub?.updateHealth(of: peer, .probeAnswered(number), &context)
      answered(probe: number, by: peer, &context)
    case .message(.probedHub(let number, let revision), _):
      member?.heartbeat?.handleResponse(toProbe: number, worksUpTo: revision)
    case .message(.refused(let number), let peer):
      hub?.updateHealth(of: peer, .probeFailed(number), &context)
      answered(probe: number, by: peer, &context)
    case .message(.unreached(let number), let peer):
      hub?.updateHealth(of: peer, .probeFailed(number), &context)
      probePeer(peer, .probeFailed(number), &context)
    case .message(.vouch(let target, let round), let peer):
      probe(target, round: round, for: peer, &context)
    case .message(.vouched(let target, let round), _):
      tellSwim(.acknowledged(target, round: round), &context)
    case .message(.hearsay(let rumour), _): tellSwim(.heard(rumour), &context)
    case .message(.rumours(let writes), let peer):
      gossip?.receive(writes, from: peer, &writer, &context)
    case .message(.summary(let known), let peer): gossip?.compare(with: known, of: peer, &context)
    case .message(.wanted(let keys), let peer): sendRequested(keys, to: peer, &context)
    case .message(.probe(let number), let peer):
      context.effects.append(
        .send(answer(toProbe: number, of: peer, context.store), to: peer, .heartbeat))
      remind(peer, &context)
    case .committed(let token, _): ended(token, .committed, &context)
    case .rejected(let token): ended(token, .rejected, &context)
    case .outcomeUnknown(let token): ended(token, .unknown, &context)
    case .noSpace(let token): ended(token, .noSpace, &context)
    case .storeAdvanced: readNews(&context)
    case .wake(let part): wake(part, &context)
    }
  }

  private mutating func handleResponse(to call: UInt64, _ context: inout AgentContext) {
    hub?.handleResponse(to: call, &writer, &limits, &context)
    guard let claimed = member?.handleResponse(to: call, &limits, &draws, context),
      let i = ordersMirror
    else { return }
    mirrors[i].budget.completeClaim(of: claimed)
    step(mirror: i, .wake, &context)
  }

  private func answer(toProbe number: UInt32, of peer: ClusterID, _ store: Store) -> AgentMessage {
    guard isServing else { return .refused(number) }
    guard hub != nil, let i = server(for: peer) else { return .probed(number) }
    return .probedHub(number, ordersUpTo: servers[i].lastNews(in: store))
  }

  /// Sends `peer` the objects that it has requested, and reports those that it may not have.
  private mutating func sendRequested(
    _ keys: [KeyID], to peer: ClusterID, _ context: inout AgentContext
  ) {
    let refused = keys.count { !context.catalogue.isShared($0, with: peer) }
    if refused > 0 { context.effects.append(.refused(refused, to: peer)) }
    hub?.pushAgain(keys, to: peer, at: context.now)
    gossip?.send(keys, to: peer, .antiEntropy, &context)
  }

  enum Outcome { case committed, rejected, unknown, noSpace }

  func server(for cluster: ClusterID) -> Int? {
    let place = Int(cluster.index)
    guard place < serverPlaces.count, serverPlaces[place] > 0 else { return nil }
    return Int(serverPlaces[place]) - 1
  }

  /// Returns the index of the mirror of `cluster`; nil if there is none.
  func mirror(of cluster: ClusterID) -> Int? {
    guard mirrorIndexes.isEmpty else { return mirrorIndexes[Int(cluster.index)].map(Int.init) }
    return mirrors.first?.origin == cluster ? 0 : nil
  }

  // MARK: Its parts

  mutating func step(mirror i: Int, _ input: PeerMirror.Input, _ context: inout AgentContext) {
    context.copyTokens = copies
    let isDrifting = drift?.drifts.isEmpty == false && mirrors[i].view.scope.hasWorks
    if isDrifting { passDeletedCopies(toMirror: i, context) }
    defer { if isDrifting { mirrors[i].missing = [] } }
    let firstEffect = context.effects.count
    mirrors[i].step(input, &context)
    if setup.authority != nil { accountForCalls(ofMirror: i, from: firstEffect, &context) }
    copies = context.copyTokens
    periodicWorkEnd = max(periodicWorkEnd, mirrors[i].budget.periodicWorkEnd)
  }

  /// Counts the calls of the mirror `i`, and queues those that its step has made necessary. Its
  /// effects begin at the index `first`.
  private mutating func accountForCalls(
    ofMirror i: Int, from first: Int, _ context: inout AgentContext
  ) {
    if hub?.paysForRelays == true {
      hub?.relayCommits(from: first, &limits, &context)
    } else {
      limits.count(local: mirrors[i].budget.uncountedCalls)
    }
    mirrors[i].budget.uncountedCalls = 0
    guard !mirrors[i].budget.newClaims.isEmpty else { return }
    member?.claim(mirrors[i].budget.newClaims, at: context.now)
    mirrors[i].budget.newClaims = []
  }

  mutating func step(server i: Int, _ input: WatchServer.Input, _ context: inout AgentContext) {
    servers[i].passOver(to: min(seen, context.store.revision))
    servers[i].step(input, &context)
  }

  private mutating func wake(_ part: AgentComponent, _ context: inout AgentContext) {
    switch part {
    case .server(let importer):
      if let i = server(for: importer) { step(server: i, .wake, &context) }
    case .hub: hub?.wakeControllers(at: context.now)
    case .calls:
      hub?.wakeCalls(at: context.now)
      member?.wakeCalls(at: context.now)
    case .mirror, .writer: break
    case .health(let peer):
      hub?.checkHealth(of: peer, isServing: isServing, &context)
      member?.heartbeat?.renew(isServing: isServing, &draws, &context)
    case .fence: member?.heartbeat?.checkFence(&context)
    case .drift:
      drift?.alarm.recordWake(at: context.now)
      correctDrift(&context)
    case .peers: wakePeers(&context)
    case .peer(let peer): probePeer(peer, .wake, &context)
    case .gossip: gossip?.wake(&writer, &draws, &context)
    }
  }

  /// Lets the controllers begin what they can, and be woken for the rest.
  mutating func work(_ context: inout AgentContext) {
    hub?.work(isBehind: context.store.revision < seen, &limits, &context)
    guard member != nil else { return }
    let hubMirror = mirror(of: setup.center)
    if let hubMirror, let reached = mirrors[hubMirror].cursor.reflected {
      member?.heartbeat?.resumeIfCaughtUp(with: reached, &context)
    }
    let leastRevision = hubMirror.map { mirrors[$0].tornUntil }
    member?.work(leastRevision: leastRevision, &limits, &context)
  }
}
