import FedsimFederation
import FedsimHostileWorld
import FedsimKeyValue
import FedsimSimKernel

// The checks that run inside a cluster, and the reports that it makes to the observers.
extension FederationUnderTest {
  /// Passes a received message to the checkers.
  mutating func checkIncoming(
    _ message: AgentMessage, from peer: NodeID, _ io: inout NodeIO<AgentPayload>
  ) {
    switch message {
    case .probed(let number), .probedHub(let number, _):
      health?.recordProbeResponse(number, by: ClusterID(peer.index), at: io.now)
    case .write(let write): calls.checkID(of: write, from: peer, &io)
    case .stream(.acknowledge(let stream, let revision)):
      sends.recordAcknowledgement(revision, of: stream, by: peer, at: io.now)
    default: break
    }
  }

  /// Checks that a message to `peer` leaks no secret (F9), and passes it to the checkers.
  mutating func checkOutgoing(
    _ message: AgentMessage, to peer: ClusterID, isRepeated: Bool, _ io: inout NodeIO<AgentPayload>
  ) {
    for key in FederationContract.leakedObjects(in: message, to: peer, catalogue) {
      let number = Int(key.index) - catalogue.clusterCount
      io.reportViolation(
        "F9", "sent", "sent the secret k\(number) to n\(peer.index + 1), which must not receive it")
    }
    switch message {
    case .write: calls.checkRate(to: peer, &io)
    case .stream(.events(let stream, let frame)), .stream(.bookmark(let stream, let frame)):
      // A frame that covers no revisions is a heartbeat, and is not acknowledged.
      guard frame.after < frame.through else { return }
      sends.recordFrameAndReportOverdue(frame, of: stream, to: peer, isRepeated: isRepeated, &io)
    case .rumours:
      let last = ClusterID(catalogue.clusterCount - 1)
      guard message.objects.contains(where: { catalogue.isShared($0, with: last) }) else { return }
      sends.checkGossipFairness(to: peer, &io)
    default: break
    }
  }

  /// Checks the target cluster of each Work that the hub is about to create (K6).
  func checkNewWorks(_ mutations: [Mutation], _ io: inout NodeIO<AgentPayload>) {
    guard let health else { return }
    for mutation in mutations where store.record(of: mutation.key) == nil {
      guard case .work(let member) = catalogue.meaning(of: mutation.key).role else { continue }
      if case .delete = mutation { continue }
      health.checkPlacement(on: member, &io)
    }
  }

  /// Reports the clusters chosen for the workload that a transaction of the hub is about.
  func reportTargets(for mutations: [Mutation], _ io: inout NodeIO<AgentPayload>) {
    guard options.design.tracksReadiness, let key = mutations.first?.key else { return }
    let object = catalogue.meaning(of: key).object
    let number = Int(object.index) - catalogue.clusterCount
    guard number >= 0, options.workload(number) != nil else { return }
    let targets = agent.intendedClusters(of: object, catalogue)
    io.note(
      .told(ObserverReportKey.targets, targets.reduce(UInt64(number)) { $0 | 256 << $1.index }))
  }

  /// Resolves the service, checks one endpoint policy (F6), and reports the answer and the import.
  mutating func checkAndReportServiceLookup(_ io: inout NodeIO<AgentPayload>) {
    guard let service else { return }
    let lost = lostClusters(at: io.now)
    let answer = service.answer(from: agent.cluster, store, lost: lost)
    // Rotate through the client clusters, because a local client would always get this cluster.
    let round = Int(io.now.nanoseconds / TrialService.interval.nanoseconds).magnitude
    let choice = EndpointChoice.allCases[Int(round % UInt(EndpointChoice.allCases.count))]
    let asker = ClusterID(Int(round / 5 % UInt(catalogue.clusterCount)))
    let chosen = service.answer(from: asker, store, choice: choice, lost: lost)
    if chosen.members.isEmpty != answer.members.isEmpty
      || !chosen.members.allSatisfy(answer.contains)
    {
      io.reportViolation(
        "F6", "choice",
        "resolved the service with the policy \(choice) to clusters that do not match its list of "
          + "available clusters"
      )
    }
    io.note(
      .told(ObserverReportKey.answer, answer.members.reduce(0) { $0 | 1 << UInt64($1.index) }))
    let imports = service.digest(
      of: store, catalogue, byArrival: options.mutant == .precedenceByArrival)
    guard imports != reportedImports else { return }
    reportedImports = imports
    io.note(.told(ObserverReportKey.imports, imports))
  }

  /// Reports a committed transaction: a manual edit, or else its changes and cursors.
  func reportCommit(_ mutations: [Mutation], _ io: inout NodeIO<AgentPayload>) {
    if mutations.count == 1, let hub = setup.authority, hub != agent.cluster,
      catalogue.owner(of: mutations[0].key) == hub
    {
      let key = mutations[0].key
      let what =
        store.record(of: key) == nil
        ? ObserverReportKey.manuallyDeleted : ObserverReportKey.manuallyChanged
      return io.note(.told(what, UInt64(Int(key.index) - catalogue.clusterCount)))
    }
    defer { reportCursors(mutations, &io) }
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

  /// Reports the source revision of each replication cursor that the transaction wrote.
  private func reportCursors(_ mutations: [Mutation], _ io: inout NodeIO<AgentPayload>) {
    for mutation in mutations where Int(mutation.key.index) < catalogue.clusterCount {
      guard let reached = MirrorCursor(store.record(of: mutation.key)).reflected else { continue }
      io.note(.told(Int(mutation.key.index), UInt64(reached.rawValue)))
    }
  }
}
