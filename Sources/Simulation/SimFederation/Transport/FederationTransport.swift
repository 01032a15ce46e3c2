import FedsimFederation
import FedsimKeyValue
import FedsimPlans
import FedsimRaftCore
import FedsimRaftHost
import FedsimResults
import FedsimSimEngine
import FedsimSimKernel

/// Hosts the federation agent of every cluster. It carries their messages over the network, and
/// their transactions to the local etcd members.
public struct FederationTransport: Sendable {
  /// A transaction whose outcome an agent is waiting for.
  struct Commit: Sendable {
    let cluster: ClusterID
    let token: CommitToken
    let proposedAt: SimTime
    /// The term of the agent's member at that time.
    let term: Term
    /// The number of mutations that count toward a rate limit, which excludes a mirror's cursor.
    let writes: Int
    /// The mutations, until they are passed to an API server.
    var unsent: [Mutation] = []
  }

  public private(set) var agents: IndexedTable<ClusterID, FederationAgent>
  /// The etcd member whose store each agent reads and writes.
  public internal(set) var localMembers: IndexedTable<ClusterID, MemberIndex>
  /// The time until which an agent has last waited for a member that did not answer, which is the
  /// distant future while it does. No result depends on the order of the entries.
  var silentUntil: [ClusterID: SimTime] = [:]
  /// The time at which each agent last started.
  private(set) var startedAt: IndexedTable<ClusterID, SimTime>
  /// The time at which each cluster last came back as a whole. Its pods outlive its agent.
  var recoveredAt: IndexedTable<ClusterID, SimTime>
  /// The most objects that have waited for the hub's controllers at once; nil without a hub.
  private(set) var largestBacklog: Int?
  /// The number of times that each agent has started.
  private var epochs: IndexedTable<ClusterID, UInt32>
  public var network: AgentNetwork
  /// The process of each agent, if its Lease is at the hub.
  var hubLeases: IndexedTable<ClusterID, HubLease>
  /// The hub; nil if there is none.
  private let hub: ClusterID?
  /// The Kubernetes clusters, and whether each cluster is one.
  public let fullClusters: [ClusterID]
  public let isFull: IndexedTable<ClusterID, Bool>
  /// What the Kubernetes clusters have yet to be asked, oldest first.
  public var requests: [(cluster: ClusterID, request: ClusterRequest)] = []
  /// Whether the agents of Kubernetes clusters write through their API servers.
  private let usesAPIServers: Bool
  /// The transactions that have succeeded at a revision that their agent's store may still lack.
  private var awaited: [(number: CommitNumber, revision: Revision)] = []
  /// The number of connections over which each watch message is sent.
  let watchers: Int
  let detector: PeerHealth?
  let callTimeout: SimDuration
  var packets: Slab<Envelope> = Slab()
  private var commits = Slab<Commit>()
  /// Each cluster's transactions by deadline, including some that have already finished.
  private var deadlines: IndexedTable<ClusterID, DeadlineQueue<CommitNumber>>

  /// Creates the agents beside the members `homes`. They can move to the other `sites`.
  init(
    _ setup: FederationSetup, _ plan: FederationPlan, homes: [MemberIndex],
    sites: IndexedTable<ClusterID, [Station]>, _ engine: inout Engine
  ) {
    let (count, seed) = (sites.count, engine.seed)
    let full = engine.plan.kubernetes.map { ClusterID($0.group) }
    (fullClusters, isFull) = (full, IndexedTable(sites.indices.map(full.contains)))
    (watchers, usesAPIServers) = (plan.watchers, plan.writesThroughAPIServer)
    // A simulated API server adds its own time to a write.
    var setupOfFull = setup
    setupOfFull.watches.costs.writeTime = .zero
    localMembers = IndexedTable(homes)
    agents = IndexedTable(
      sites.indices.map { FederationAgent($0, full.contains($0) ? setupOfFull : setup, seed: seed) }
    )
    startedAt = IndexedTable(repeating: .zero, count: count)
    (detector, callTimeout) = (setup.peerHealth, setup.agents.callTimeout)
    (hub, recoveredAt) = (setup.authority, startedAt)
    hubLeases = IndexedTable(
      (0..<count).map { HubLease(draws: Draws(seed: seed, .federation, UInt64($0), 7)) })
    epochs = IndexedTable(repeating: 0, count: count)
    deadlines = IndexedTable(repeating: DeadlineQueue(), count: count)
    network = AgentNetwork(setup, sites: sites, &engine)
  }

  // MARK: Agents

  /// Returns the store that the agent of `cluster` reads.
  func store(of cluster: ClusterID, _ engine: Engine) -> Store {
    engine.members[localMembers[cluster]].store
  }

  /// Returns the region in which the agent of `cluster` runs.
  func region(of cluster: ClusterID) -> Int { network.stations[cluster].region }

  /// Returns whether the agent of `cluster` is lost with its region.
  func isDown(_ cluster: ClusterID, _ engine: Engine) -> Bool {
    engine.lostRegions[region(of: cluster)]
  }

  /// Returns whether the controllers of `cluster` run, beside a ready API server if it has any.
  func isLeading(_ cluster: ClusterID, _ engine: Engine) -> Bool {
    !isDown(cluster, engine) && agents[cluster].isLeader
      && (!isFull[cluster] || agents[cluster].isServing)
  }

  mutating func setServing(_ isServing: Bool, _ cluster: ClusterID) {
    agents[cluster].isServing = isServing
  }

  /// Puts the agent of `cluster` in `region`, where it reads `member` if that is up. Returns
  /// whether its region has changed.
  mutating func move(
    _ cluster: ClusterID, to region: Int, member: MemberIndex, _ engine: inout Engine
  ) -> Bool {
    if engine.members[member].isUp { localMembers[cluster] = member }
    guard region != self.region(of: cluster) else { return false }
    network.endConnections(of: cluster, isMoving: true, &engine)
    network.move(cluster, to: region)
    return true
  }

  /// Discards the transactions of the agent's previous incarnation, and returns its new epoch.
  mutating func beginEpoch(of cluster: ClusterID, at now: SimTime) -> UInt32 {
    for number in removeCommitDeadlines(of: cluster) { _ = takeCommit(number) }
    startedAt[cluster] = now
    epochs[cluster] += 1
    return epochs[cluster]
  }

  /// Returns whether the agent of `cluster` is running. If so, also tells the agent whether its API
  /// server is available, which requires a running member that knows a leader.
  mutating func refreshAgentIfRunning(_ cluster: ClusterID, _ engine: Engine) -> Bool {
    guard !isDown(cluster, engine) else { return false }
    if isFull[cluster] { return true }
    agents[cluster].isServing = engine.groups[cluster].members.contains {
      engine.isRunning($0) && engine.members[$0].knownLeader != .none
    }
    return true
  }

  /// Returns the time until which a rate limit holds up the agent of `cluster`.
  mutating func endOfThrottling(in cluster: ClusterID) -> SimTime { agents[cluster].throttledUntil }

  /// Passes `input` to the agent of `cluster`, and appends the resulting effects to `effects`.
  mutating func step(
    _ cluster: ClusterID, _ input: FederationAgent.Input, into effects: inout [AgentEffect],
    _ engine: inout Engine
  ) {
    agents[cluster].countsCalls = engine.isMeasuring
    agents[cluster].step(
      input, store: engine.members[localMembers[cluster]].store, catalogue: engine.keys.catalogue,
      now: engine.now, into: &effects)
    // Reading the backlog copies the agent, and only a hub has one.
    guard cluster == hub, let count = agents[cluster].backlog else { return }
    largestBacklog = max(largestBacklog ?? 0, count)
  }

  /// Emits the number of API calls that the hub and each agent have made.
  func emitCallCounts(at end: SimTime, _ engine: Engine) {
    for cluster in agents.indices {
      let counts = agents[cluster].callCounts(at: end)
      let region = engine.plan.regions[engine.region(of: cluster)].name
      let kinds: KeyValuePairs<String, Int> = [
        "local": counts.local, "remote": counts.remote, "event": counts.events,
        "other": counts.other,
      ]
      for (kind, count) in kinds where count > 0 {
        let labels = Labels([.init(.region, region), .init(.kind, kind)])
        engine.emit(.count(.apiCalls, labels, Int64(count)))
      }
    }
  }

  // MARK: Transactions

  /// Proposes an agent's transaction to its etcd member, after `work` of processing time. Returns
  /// false if that member is down. A paused one takes it when it resumes.
  mutating func propose(
    _ mutations: [Mutation], _ token: CommitToken, in cluster: ClusterID, after work: SimDuration,
    _ engine: inout Engine
  ) -> Bool {
    let m = localMembers[cluster]
    let usesAPIServer = usesAPIServers && isFull[cluster]
    guard usesAPIServer ? agents[cluster].isServing : engine.members[m].isUp else { return false }
    let writes = mutations.count - (token.part == .hub ? 0 : 1)
    let slot = commits.insert(
      Commit(
        cluster: cluster, token: token, proposedAt: engine.now, term: engine.members[m].node.term,
        writes: writes,
        unsent: usesAPIServer ? mutations : []))
    let number = CommitNumber(slot: slot, generation: commits.generation(of: slot))
    let isFirst = deadlines[cluster].nextDeadline == nil
    deadlines[cluster].append(
      number, deadline: engine.now + engine.groups[cluster].plan.requestTimeout)
    if isFirst { scheduleCommitTimeout(in: cluster, &engine) }
    if usesAPIServer {
      engine.schedule(.commitDue(number), at: engine.now + work, in: cluster)
      return true
    }
    let request = number.request
    engine.proposeLater(.mutations(mutations), request: request, at: m, after: work)
    return true
  }

  /// Proposes a transaction in `cluster` whose outcome nobody waits for.
  mutating func proposeUntracked(
    _ mutations: [Mutation], in cluster: ClusterID, _ engine: inout Engine
  ) {
    guard !usesAPIServers || !isFull[cluster] else {
      return requests.append((cluster, .commit(nil, mutations)))
    }
    timeOutMemberIfSilent(of: cluster, &engine)
    engine.proposeLater(.mutations(mutations), at: localMembers[cluster])
  }

  /// Passes a transaction to its cluster's API server, unless it has been given up.
  mutating func sendCommit(_ number: CommitNumber) {
    guard let commit = commit(number) else { return }
    requests.append((commit.cluster, .commit(number, commit.unsent)))
  }

  private func commit(_ number: CommitNumber) -> Commit? {
    commits.generation(of: number.slot) == number.generation ? commits[number.slot] : nil
  }

  /// Holds back the success of a transaction until its agent's store has reached `revision`.
  mutating func awaitStore(_ revision: Revision, for number: CommitNumber) {
    awaited.append((number, revision))
  }

  /// Removes and returns the first held success that the store of `cluster` has caught up with.
  mutating func popAwaitedCommit(of cluster: ClusterID, _ engine: Engine) -> (
    number: CommitNumber, revision: Revision
  )? {
    guard !awaited.isEmpty else { return nil }
    awaited = awaited.filter { commit($0.number) != nil }
    let reached = store(of: cluster, engine).revision
    return awaited.firstIndex { commit($0.number)?.cluster == cluster && $0.revision <= reached }
      .map { awaited.remove(at: $0) }
  }

  /// Schedules an event for the earliest deadline of the transactions of `cluster`, if it has any.
  func scheduleCommitTimeout(in cluster: ClusterID, _ engine: inout Engine) {
    guard let deadline = deadlines[cluster].nextDeadline else { return }
    engine.schedule(.commitTimeout(cluster), at: deadline, in: cluster)
  }

  /// Removes and returns a transaction in flight; nil if it has already finished or timed out.
  mutating func takeCommit(_ number: CommitNumber) -> Commit? {
    commits.generation(of: number.slot) == number.generation ? commits.remove(number.slot) : nil
  }

  /// Removes and returns the next transaction of `cluster` that is still in flight at its deadline.
  mutating func popExpiredCommit(of cluster: ClusterID, at now: SimTime) -> CommitNumber? {
    deadlines[cluster].popFirst(at: now) { [commits] in
      commits.generation(of: $0.slot) == $0.generation
    }
  }

  /// Cancels the deadlines of all transactions of `cluster`, and returns those transactions.
  mutating func removeCommitDeadlines(of cluster: ClusterID) -> [CommitNumber] {
    Array(deadlines[cluster].removeAll())
  }

  /// Returns whether `cluster` has a transaction in flight that its member took in an earlier term.
  /// A member that was paused or cut off can do that long after the election.
  func hasCommitFromEarlierTerm(in cluster: ClusterID, _ engine: Engine) -> Bool {
    guard let leader = engine.groups[cluster].reachableLeader,
      let elected = engine.runtimes[leader].electedAt,
      let deadline = deadlines[cluster].nextDeadline,
      deadline - engine.plan.groups[cluster].requestTimeout
        < max(elected, engine.disruptions.lastEnded)
    else { return false }
    let term = engine.members[leader].node.term
    return deadlines[cluster].contains { commit($0)?.term ?? term < term }
  }
}

/// Identifies an agent's transaction while it is in flight: a slab slot and the slot's generation.
public struct CommitNumber: Hashable, Sendable, BitwiseCopyable {
  public var slot: UInt32
  public var generation: UInt32

  public init(slot: UInt32, generation: UInt32) {
    self.slot = slot
    self.generation = generation
  }

  /// The ID under which members know the commit's request. Its top bit marks the federation.
  public var request: MemberRequestID {
    MemberRequestID(1 << 63 | UInt64(generation) << 32 | UInt64(slot))
  }
}

/// The direction of replication from one cluster to another.
public struct FederationLink: Hashable, Sendable {
  public var origin: ClusterID
  public var importer: ClusterID

  public init(origin: ClusterID, importer: ClusterID) {
    self.origin = origin
    self.importer = importer
  }
}

extension Engine {
  /// Returns whether the region of the first member of `cluster` is down. A cluster of `groups` has
  /// all of its pods there.
  public func isRegionLost(of cluster: ClusterID) -> Bool { lostRegions[region(of: cluster)] }

  /// Schedules a controller event in `cluster` for `time`, or for now if that time has passed.
  mutating func schedule(_ event: FederationEvent, at time: SimTime, in cluster: ClusterID) {
    schedule(event, at: max(time, now), .control, actor: agentActor(cluster))
  }
}
