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
        noticeForHub(meaning, context)
        // Neither a manual edit nor its correction changes the status of a Work.
        let isEdit = costs != nil && edited.contains(event.key)
        let change = isEdit ? .unchanged : self.change(in: event, meaning.role, context)
        noticeForCalls(event.key, meaning, after: change, context)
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
      hubCommits.removeAll()
      outbox.removeTransactions(of: .hub)
      hub?.start(isSettled: false, context)
      queueAllCalls(context)
      gossip?.writeAllTombstones(&writer, &context)
      discardDriftAndRelist(&context)
      told = ContiguousArray(servers.indices)
    }
    if tellsAll { told = ContiguousArray(servers.indices) }
    for i in told { step(server: i, .storeAdvanced, &context) }
    seen = context.store.revision
    correctDrift(&context)
  }

  private mutating func noticeForHub(
    _ meaning: (role: ObjectRole, object: KeyID), _ context: AgentContext
  ) {
    switch meaning.role {
    case .object, .report, .deletion, .rolledOut: break
    case .binding, .status, .work:
      // Its own hand, or one of its transactions that was given up and took effect after all.
      if hub?.isReconciling(meaning.object) == true { return }
    case .cluster, .policy:
      if hub?.isCacheSynced == true {
        hub?.reschedule(context.catalogue) { $0.followOperators(context) }
      }
      return
    case .stamp, .lease, .readiness, .foreign: return
    }
    hub?.enqueue(meaning.object, context.catalogue, at: context.now)
  }

  /// Handles the outcome of a local transaction.
  mutating func ended(_ token: CommitToken, _ outcome: Outcome, _ context: inout AgentContext) {
    switch token.part {
    case .hub:
      guard let object = hubCommits.removeValue(forKey: token.number) else { return }
      var hasSucceeded = false
      if case .committed = outcome { hasSucceeded = true }
      hub?.ended(
        object, succeeded: hasSucceeded, context)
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
        // The caller gets the error at once, and backs off without waiting for its timeout.
        if case .noSpace = outcome, let error = AgentMessage.write(lost.write).refusal {
          context.effects.append(.send(error, to: lost.caller, .control))
        }
        if calls?.purpose == .copies {
          // A hub that pushes reports for its members: it asks them again.
          calls?.add(lost.write.object, for: lost.caller, at: context.now)
        }
        gossip?.handleFailure(of: lost.write)
      }
    case .health(let member):
      guard case .committed = outcome else { return }
      let time = SimTime(nanoseconds: Int64(bitPattern: token.number))
      judge(member, .renewed(sentAt: time), &context)
    case .mirror, .server, .calls, .gossip, .fence, .drift, .peers, .peer: break
    }
  }
}
