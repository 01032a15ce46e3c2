import FedsimKeyValue
import FedsimSimKernel

/// One object in the summary that two clusters compare for anti-entropy.
public struct KnownObject: Equatable, Sendable {
  public var key: KeyID
  /// The owner's revision that the copy, or its absence, is from.
  public var stamp: Revision

  /// The size on the wire of a key's hash and a revision.
  static let sizeInBytes: Int = 16
}

/// An agent's part in gossip. It forwards each change to some peers, and periodically compares all
/// of its objects with one peer.
///
/// The owner's revisions order the versions of an object. A deletion leaves its revision as a
/// tombstone, so that a late message cannot bring the object back.
struct GossipRole: Sendable {
  private let cluster: ClusterID
  private let clusterCount: Int
  private let rule: GossipRule
  /// The schedule of rounds and the changes to forward; nil while the process is stopped.
  private var rounds: GossipAgent?
  /// The cluster's own deletions whose tombstones the store does not show yet. Never iterated.
  private var pendingTombstones: [KeyID: Revision] = [:]
  /// The tombstones whose writes may have failed. The next round repeats them.
  private var failedTombstones: [(key: KeyID, revision: Revision)] = []

  /// Returns nil unless the strategy of `setup` uses gossip.
  init?(_ cluster: ClusterID, _ setup: FederationSetup) {
    guard setup.strategy.carrier == .gossip else { return nil }
    (self.cluster, clusterCount, rule) = (cluster, setup.clusterCount, setup.gossip)
  }

  mutating func start(
    isSettled: Bool, _ writer: inout RemoteWriter, _ draws: inout Draws,
    _ context: inout AgentContext
  ) {
    var effects: [GossipEffect] = []
    rounds = GossipAgent(cluster, of: clusterCount, rule: rule)
    rounds?.start(at: context.now, draws: &draws, into: &effects)
    perform(effects, &context)
    if !isSettled { writeAllTombstones(&writer, &context) }
  }

  mutating func stop() { rounds = nil }

  // MARK: Rounds

  /// Queues a change of the local store for the next rounds.
  mutating func handle(
    _ event: WatchEvent, _ writer: inout RemoteWriter, _ draws: inout Draws,
    _ context: inout AgentContext
  ) {
    guard rounds != nil else { return }
    let catalogue = context.catalogue
    guard let owner = catalogue.owner(of: event.key) else {
      pendingTombstones[catalogue.meaning(of: event.key).object] = nil
      return
    }
    if event.value == nil, owner == cluster {
      pendingTombstones[event.key] = event.revision
      writeTombstone(of: event.key, at: event.revision, &writer, &context)
    }
    var sharers: ClusterSet?
    if catalogue.hasSecrets {
      let clusters = (0..<clusterCount).map { ClusterID($0) }
      sharers = ClusterSet(clusters.filter { catalogue.isShared(event.key, with: $0) })
    }
    let size = FederationMessage.keyBytes + Int(event.value?.sizeInBytes ?? 0)
    step(.learned(event.key, sizeInBytes: size, sharers: sharers), &draws, &context)
  }

  /// Repeats the failed tombstones, and runs the round that is due.
  mutating func wake(
    _ writer: inout RemoteWriter, _ draws: inout Draws, _ context: inout AgentContext
  ) {
    while let (key, revision) = failedTombstones.popLast() {
      writeTombstone(of: key, at: revision, &writer, &context)
    }
    step(.wake, &draws, &context)
  }

  /// Applies the `writes` that `peer` has forwarded, except those of the cluster's own objects.
  func receive(
    _ writes: [RemoteWrite], from peer: ClusterID, _ writer: inout RemoteWriter,
    _ context: inout AgentContext
  ) {
    for write in writes where context.catalogue.owner(of: write.object) != cluster {
      writer.handle(write, from: peer, &context)
    }
  }

  private mutating func step(
    _ input: GossipInput, _ draws: inout Draws, _ context: inout AgentContext
  ) {
    var effects: [GossipEffect] = []
    rounds?.step(input, at: context.now, draws: &draws, into: &effects)
    perform(effects, &context)
  }

  private func perform(_ effects: [GossipEffect], _ context: inout AgentContext) {
    for effect in effects {
      switch effect {
      case .wake(let time): context.effects.append(.wake(.gossip, at: time))
      case .send(let peer, let items): send(items.map(\.key), to: peer, .gossip, &context)
      case .exchange(let peer): sendSummary(to: peer, &context)
      }
    }
  }

  /// Sends `peer` the newest known versions of those `keys` that are shared with it.
  func send(
    _ keys: [KeyID], to peer: ClusterID, _ cause: TrafficCause, _ context: inout AgentContext
  ) {
    precondition(peer != cluster, "a cluster gossips with itself")
    let writes = keys.filter { context.catalogue.isShared($0, with: peer) }.compactMap { key in
      newestVersion(of: key, context).map {
        RemoteWrite(number: 0, content: .copy(key, $0.value), stamp: $0.stamp)
      }
    }
    if !writes.isEmpty { context.effects.append(.send(.rumours(writes), to: peer, cause)) }
  }

  /// Returns the newest version that this cluster knows; nil if it knows not even a deletion.
  private func newestVersion(of key: KeyID, _ context: AgentContext)
    -> (value: Value?, stamp: Revision)?
  {
    let record = context.store.record(of: key)
    if let record, context.catalogue.owner(of: key) == cluster {
      return (record.value, record.modRevision)
    }
    if let revision = pendingTombstones[key] { return (nil, revision) }
    return context.record(.stamp, of: key).map {
      (record?.value, Revision(Int64(bitPattern: $0.value.identity)))
    }
  }

  // MARK: Anti-entropy

  private func sendSummary(to peer: ClusterID, _ context: inout AgentContext) {
    let shared = context.catalogue.objects.filter { context.catalogue.isShared($0, with: peer) }
    let summary = shared.compactMap { key in
      newestVersion(of: key, context).map { KnownObject(key: key, stamp: $0.stamp) }
    }
    context.effects.append(.send(.summary(summary), to: peer, .antiEntropy))
  }

  /// Sends `peer` what is newer than in its `summary`, and requests what is newer there.
  func compare(with summary: [KnownObject], of peer: ClusterID, _ context: inout AgentContext) {
    var stamps: [KeyID: Revision] = [:]
    for object in summary { stamps[object.key] = object.stamp }
    var (newer, older): ([KeyID], [KeyID]) = ([], [])
    for key in context.catalogue.objects {
      let local = newestVersion(of: key, context)?.stamp ?? Revision(0)
      let remote = stamps[key] ?? Revision(0)
      if local > remote { newer.append(key) }
      if local < remote { older.append(key) }
    }
    send(newer, to: peer, .antiEntropy, &context)
    if !older.isEmpty { context.effects.append(.send(.wanted(older), to: peer, .antiEntropy)) }
  }

  // MARK: Tombstones

  /// Writes a tombstone for each absent object of this cluster, because the process may have missed
  /// a deletion, or may have crashed before it wrote the tombstone.
  mutating func writeAllTombstones(_ writer: inout RemoteWriter, _ context: inout AgentContext) {
    guard rounds != nil else { return }
    pendingTombstones.removeAll()
    for key in context.catalogue.keys(ownedBy: cluster) where context.store.record(of: key) == nil {
      writeTombstone(of: key, at: context.store.revision, &writer, &context)
    }
  }

  /// Queues a failed `write` again if it is a tombstone. Anti-entropy repairs all others.
  mutating func handleFailure(of write: RemoteWrite) {
    if case .tombstone(let key) = write.content { failedTombstones.append((key, write.stamp)) }
  }

  private func writeTombstone(
    of key: KeyID, at revision: Revision, _ writer: inout RemoteWriter,
    _ context: inout AgentContext
  ) {
    precondition(context.catalogue.owner(of: key) == cluster, "only an owner deletes its object")
    let write = RemoteWrite(number: 0, content: .tombstone(key), stamp: revision)
    writer.handle(write, from: cluster, &context)
  }
}
