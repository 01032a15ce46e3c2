import FedsimKeyValue

/// One object as a cluster knows it, for those who compare.
public struct KnownObject: Equatable, Sendable {
  public var key: KeyID
  /// The revision at its owner that the copy, or its absence, is from.
  public var stamp: Revision

  /// Bytes on the wire: a key's hash and a stamp.
  static let sizeInBytes = 16
}

// S6: everybody tells some others what is new, and compares all it has with one of them now and
// then. An owner's revisions order the versions of its objects; of a deletion the stamp stays.
extension FederationAgent {
  mutating func startGossip(isSettled: Bool, _ context: inout AgentContext) {
    guard setup.strategy.carrier == .gossip else { return }
    var agent = GossipAgent(cluster, of: setup.clusterCount, rule: setup.gossip)
    var effects: [GossipEffect] = []
    agent.start(at: context.now, draws: &draws, into: &effects)
    gossip = agent
    carryOut(effects, &context)
    if !isSettled { buryAll(&context) }
  }

  /// It may have missed a deletion, or died between one and its stamp.
  mutating func buryAll(_ context: inout AgentContext) {
    guard gossip != nil else { return }
    unstamped.removeAll()
    for key in context.catalogue.keys(ownedBy: cluster) where context.store.record(of: key) == nil {
      bury(key, at: context.store.revision, &context)
    }
  }

  /// An object changed here: by its owner's client, or because a rumour said so.
  mutating func spread(_ event: WatchEvent, _ context: inout AgentContext) {
    guard gossip != nil else { return }
    guard let owner = context.catalogue.owner(of: event.key) else {
      unstamped[context.catalogue.meaning(of: event.key).object] = nil
      return
    }
    if event.value == nil, owner == cluster {
      unstamped[event.key] = event.revision
      bury(event.key, at: event.revision, &context)
    }
    var sharers: ClusterSet?
    if context.catalogue.hasSecrets {
      let catalogue = context.catalogue
      sharers = ClusterSet(
        (0..<setup.clusterCount).map { ClusterID($0) }
          .filter { catalogue.isShared(event.key, with: $0) })
    }
    let size = FederationMessage.keyBytes + Int(event.value?.sizeInBytes ?? 0)
    tellGossip(.learned(event.key, sizeInBytes: size, sharers: sharers), &context)
  }

  /// Notes the deletion of an own object, so that late rumours do not bring it back.
  mutating func bury(_ key: KeyID, at revision: Revision, _ context: inout AgentContext) {
    let write = RemoteWrite(number: 0, content: .tombstone(key), stamp: revision)
    carryOut(writer.receive(write, from: cluster, context.store, context.catalogue), &context)
  }

  mutating func tellGossip(_ input: GossipInput, _ context: inout AgentContext) {
    var effects: [GossipEffect] = []
    gossip?.step(input, at: context.now, draws: &draws, into: &effects)
    carryOut(effects, &context)
  }

  private func carryOut(_ effects: [GossipEffect], _ context: inout AgentContext) {
    for effect in effects {
      switch effect {
      case .wake(let time): context.effects.append(.wake(.gossip, at: time))
      case .send(let peer, let items):
        tell(peer, items.map(\.key), .gossip, &context)
      case .exchange(let peer):
        let known = context.catalogue.objects.compactMap { key in
          state(of: key, context).map { KnownObject(key: key, stamp: $0.stamp) }
        }.filter { context.catalogue.isShared($0.key, with: peer) }
        context.effects.append(.send(.summary(known), to: peer, .antiEntropy))
      }
    }
  }

  /// Compares what a peer knows with what is known here: sends what is newer here, and asks for
  /// what is newer there.
  mutating func compare(_ theirs: [KnownObject], of peer: ClusterID, _ context: inout AgentContext)
  {
    var stamps: [KeyID: Revision] = [:]
    for object in theirs { stamps[object.key] = object.stamp }
    var (newer, older): ([KeyID], [KeyID]) = ([], [])
    for key in context.catalogue.objects {
      let mine = state(of: key, context)?.stamp ?? Revision(0)
      let other = stamps[key] ?? Revision(0)
      if mine > other { newer.append(key) }
      if mine < other { older.append(key) }
    }
    tell(peer, newer, .antiEntropy, &context)
    if !older.isEmpty { context.effects.append(.send(.wanted(older), to: peer, .antiEntropy)) }
  }

  /// Sends what is known of `keys` now.
  func tell(
    _ peer: ClusterID, _ keys: [KeyID], _ cause: TrafficCause, _ context: inout AgentContext
  ) {
    let writes = keys.filter { context.catalogue.isShared($0, with: peer) }.compactMap { key in
      state(of: key, context).map {
        RemoteWrite(number: 0, content: .copy(key, $0.value), stamp: $0.stamp)
      }
    }
    if !writes.isEmpty { context.effects.append(.send(.rumours(writes), to: peer, cause)) }
  }

  /// The newest that this cluster knows of an object; nil for nothing, not even a deletion.
  private func state(
    of key: KeyID, _ context: AgentContext
  ) -> (value: Value?, stamp: Revision)? {
    let record = context.store.record(of: key)
    if let record, context.catalogue.owner(of: key) == cluster {
      return (record.value, record.modRevision)
    }
    if let revision = unstamped[key] { return (nil, revision) }
    return context.record(.stamp, of: key).map {
      (record?.value, Revision(Int64(bitPattern: $0.value.identity)))
    }
  }
}
