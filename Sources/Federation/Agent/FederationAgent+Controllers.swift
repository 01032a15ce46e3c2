import FedsimKeyValue
import FedsimSimKernel

extension FederationAgent {
  /// Looks at what is new in the own store, once for all who want to know.
  mutating func readNews(_ context: inout AgentContext) {
    let before = seen
    guard before < context.store.revision else { return }
    var told: ContiguousArray<Int> = []
    let isPeer = setup.authority == nil || setup.sharesServices && hub == nil
    // Peers that watch each other see only own objects, so a copy is news to none of them.
    let tellsOnlyOfOwn = setup.strategy.watchesPeers
    var tellsAll = isPeer && !tellsOnlyOfOwn
    if case .events(let events, let through) = context.store.events(after: before) {
      var edited = drift?.drifts.map(\.copy) ?? []
      if drift != nil { scheduleDriftCorrections(events, &context) }
      edited += drift?.drifts.map(\.copy) ?? []
      for event in events {
        let meaning = context.catalogue.meaning(of: event.key)
        if meaning.role == .foreign { continue }
        gossip?.handle(event, &writer, &draws, &context)
        hub?.handleChange(of: meaning.object, meaning.role, &limits, context)
        member?.handle(event, isManualEdit: edited.contains(event.key), &draws, context)
        if tellsOnlyOfOwn, context.catalogue.owner(of: event.key) == cluster { tellsAll = true }
        // What a hub passes on is news to everybody.
        if setup.relaysServices, let owner = context.catalogue.owner(of: event.key) {
          tellsAll = tellsAll || owner != cluster
        }
        if case .work(let member) = meaning.role, let i = server(for: member),
          toldAt[i] <= before
        {
          toldAt[i] = through
          told.append(i)
        }
      }
    } else {
      // The history between is gone: everything may have changed.
      hub?.resync(&limits, context)
      member?.queueAllReports(&limits, &draws, context)
      gossip?.writeAllTombstones(&writer, &context)
      discardDriftAndRelist(&context)
      told = ContiguousArray(servers.indices)
    }
    if tellsAll { told = ContiguousArray(servers.indices) }
    for i in told { step(server: i, .storeAdvanced, &context) }
    seen = context.store.revision
    correctDrift(&context)
  }

  /// Handles the outcome of a local transaction.
  mutating func ended(_ token: CommitToken, _ outcome: Outcome, _ context: inout AgentContext) {
    switch token.part {
    case .hub, .health: hub?.commitEnded(token, succeeded: outcome == .committed, &context)
    case .writer:
      switch outcome {
      case .committed:
        let step = writer.committed(token.number)
        writer.perform(step, &context)
      case .rejected:
        let step = writer.rejected(token.number, context.store, context.catalogue)
        writer.perform(step, &context)
      case .unknown, .noSpace:
        guard let lost = writer.lost(token.number) else { return }
        // The API server passes etcd's error on, so the caller does not wait for its own timeout.
        if let error = AgentMessage.write(lost.write).refusal {
          context.effects.append(.send(error, to: lost.caller, .control))
        }
        hub?.pushAgain([lost.write.object], to: lost.caller, at: context.now)
        gossip?.handleFailure(of: lost.write)
      }
    case .mirror, .server, .calls, .gossip, .fence, .drift, .peers, .peer: break
    }
  }
}
