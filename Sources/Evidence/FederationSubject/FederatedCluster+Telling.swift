import Federation
import HostileWorld
import KeyValue
import SimKernel

// What it tells the checks.
extension FederatedCluster {
  /// F9: whatever leaves is looked at, not only what arrives.
  func checkIsolation(
    _ message: AgentMessage, _ peer: ClusterID, _ io: inout NodeIO<AgentPayload>
  ) {
    for key in message.objects {
      let object = catalogue.meaning(of: key).object
      guard Int(object.index) >= catalogue.clusterCount, !catalogue.isShared(object, with: peer)
      else { continue }
      let number = Int(object.index) - catalogue.clusterCount
      io.broke(
        "F9", "sent", "sent the secret k\(number) to n\(peer.index + 1), which must not receive it")
    }
  }

  /// `message` arrives.
  mutating func watch(
    _ message: AgentMessage, from peer: NodeID, _ io: inout NodeIO<AgentPayload>
  ) {
    switch message {
    case .probed(let number), .probedHub(let number, _):
      silence?.answered(number, by: ClusterID(peer.index), at: io.now)
    case .write(let write): calls.received(write, from: peer, &io)
    case .stream(.acknowledge(let stream, let revision, _)):
      sends.acknowledged(revision, of: stream, by: peer, at: io.now)
    default: break
    }
  }

  /// `message` leaves.
  mutating func watch(
    _ message: AgentMessage, to peer: ClusterID, isRepeated: Bool, _ io: inout NodeIO<AgentPayload>
  ) {
    switch message {
    case .write: calls.sent(to: peer, &io)
    case .stream(.events(let stream, let frame)), .stream(.bookmark(let stream, let frame)):
      // One that moves nothing on is a sign of life, and waits for no answer.
      guard frame.after < frame.through else { return }
      sends.sent(frame, of: stream, to: peer, isRepeated: isRepeated, &io)
    case .rumours:
      let last = ClusterID(catalogue.clusterCount - 1)
      let isForAll = message.objects.contains {
        catalogue.isShared(catalogue.meaning(of: $0).object, with: last)
      }
      if isForAll { sends.gossiped(to: peer, &io) }
    default: break
    }
  }

  /// A hub is about to write.
  func watchOrders(_ mutations: [Mutation], _ io: inout NodeIO<AgentPayload>) {
    guard let silence else { return }
    for mutation in mutations where store.record(of: mutation.key) == nil {
      guard case .work(let member) = catalogue.meaning(of: mutation.key).role else { continue }
      if case .delete = mutation { continue }
      silence.placed(on: member, &io)
    }
  }

  /// Looks the service up as a client here would.
  mutating func tellOfService(_ io: inout NodeIO<AgentPayload>) {
    guard let service else { return }
    let lost = options.strategy == .deadEndpoints ? ClusterSet() : plane.unheardSources(at: io.now)
    let answer = service.answer(from: plane.cluster, store, lost: lost)
    // In turn for clients everywhere, as its own would always be sent to itself.
    let round = Int(io.now.nanoseconds / TrialService.interval.nanoseconds).magnitude
    let choice = EndpointChoice.allCases[Int(round % UInt(EndpointChoice.allCases.count))]
    let asker = ClusterID(Int(round / 5 % UInt(catalogue.clusterCount)))
    let chosen = service.answer(from: asker, store, choice: choice, lost: lost)
    if chosen.members.isEmpty != answer.members.isEmpty
      || !chosen.members.allSatisfy(answer.contains)
    {
      io.broke(
        "F6", "choice",
        "resolved the service with the policy \(choice) to clusters that do not match its list of "
          + "available clusters"
      )
    }
    io.note(
      .told(Told.answer, answer.members.reduce(0) { $0 | 1 << UInt64($1.index) }))
    let imports = service.digest(
      of: store, catalogue, byArrival: options.strategy == .precedenceByArrival)
    guard imports != toldImports else { return }
    toldImports = imports
    io.note(.told(Told.imports, imports))
  }

  /// Tells of the objects that it shows, and of a hub's books, by its revision.
  func note(_ mutations: [Mutation], _ io: inout NodeIO<AgentPayload>) {
    if mutations.count == 1, let hub = setup.authority, hub != plane.cluster,
      catalogue.owner(of: mutations[0].key) == hub
    {
      let key = mutations[0].key
      let what = store.record(of: key) == nil ? Told.deletedByHand : Told.changedByHand
      return io.note(.told(what, UInt64(Int(key.index) - catalogue.clusterCount)))
    }
    defer { noteCursors(mutations, &io) }
    for mutation in mutations where Int(mutation.key.index) >= catalogue.clusterCount {
      let number = Int64(mutation.key.index) - Int64(catalogue.clusterCount)
      let operation: StoreOperation =
        switch mutation {
        case .put(let key, let value) where value.isRemoval && catalogue.isObject(key):
          .delete(StoreKeys(number))
        case .put(_, let value), .compareAndSwap(_, _, let value):
          .put(key: number, value: Int64(bitPattern: value.identity), lease: 0)
        case .delete: .delete(StoreKeys(number))
        }
      let revision = store.revision.rawValue
      io.note(
        .store(
          .applied(
            index: UInt64(revision), .operation(operation),
            .done(revision: revision, succeeded: true, []))))
    }
  }

  /// Tells how far the copies reach that came with the transaction.
  private func noteCursors(_ mutations: [Mutation], _ io: inout NodeIO<AgentPayload>) {
    for mutation in mutations where Int(mutation.key.index) < catalogue.clusterCount {
      guard let reached = MirrorCursor(store.record(of: mutation.key)).reflected else { continue }
      io.note(.told(Int(mutation.key.index), UInt64(reached.rawValue)))
    }
  }
}
