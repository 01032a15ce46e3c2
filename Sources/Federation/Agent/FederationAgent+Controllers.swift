import FedsimKeyValue
import FedsimSimKernel

extension FederationAgent {
  /// Queues a call for every object, because the agent does not know what other clusters have.
  mutating func queueAllCalls(_ context: AgentContext) {
    guard calls != nil else { return }
    for (key, _) in context.store.all() {
      noticeForCalls(key, context.catalogue.meaning(of: key), context)
    }
  }

  /// Queues a report of the pods of `object`, if this cluster has it and knows their status.
  mutating func queueReadinessReport(of object: KeyID, _ context: AgentContext) {
    guard workloads[object] != nil, calls?.purpose == .reports,
      context.store.record(of: object) != nil
    else { return }
    let time = nextReport(after: context.now)
    let (key, hub) = (context.catalogue.key(.readiness(cluster), of: object), setup.center)
    calls?.add(key, for: hub, at: time)
  }

  /// Looks at what is new in the own store, once for all who want to know.
  mutating func readNews(_ context: inout AgentContext) {
    let before = seen
    guard before < context.store.revision else { return }
    var told: ContiguousArray<Int> = []
    let isPeer = setup.authority == nil || setup.sharesServices && hub == nil
    // Peers that watch each other see only own objects, so a copy is news to none of them.
    let tellsOnlyOfOwn = setup.strategy == .peerWatch
    var tellsAll = isPeer && !tellsOnlyOfOwn
    if case .events(let events, let through) = context.store.events(after: before) {
      if drift != nil { scheduleDriftCorrections(events, &context) }
      for event in events {
        let meaning = context.catalogue.meaning(of: event.key)
        if meaning.role == .foreign { continue }
        spread(event, &context)
        noticeForHub(meaning, context)
        noticeForCalls(event.key, meaning, context)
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
      outbox.removeAll()
      hub?.start(isSettled: false, context)
      queueAllCalls(context)
      buryAll(&context)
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

  private mutating func noticeForCalls(
    _ key: KeyID, _ meaning: (role: ObjectRole, object: KeyID), _ context: AgentContext
  ) {
    switch (calls?.purpose, meaning.role) {
    case (.copies, .work(let member)):
      // A hub that syncs compares first, so a restart does not repeat the syncs that succeeded.
      let compares = setup.watches.costs.sync != nil
      if compares, context.hasApplied(meaning.object, in: member) { return }
      calls?.add(meaning.object, for: member, at: context.now)
    case (.reports, .object):
      guard let authority = setup.authority, context.catalogue.owner(of: key) == authority else {
        return
      }
      if setup.strategy == .hubPull {
        let time = nextReport(after: context.now)
        calls?.add(key, for: authority, at: time)
      }
      // The hub may have deleted the last status together with an earlier Work.
      queueReadinessReport(of: key, context)
    default: break
    }
  }

  private mutating func nextReport(after now: SimTime) -> SimTime {
    guard var looks = reportLooks else { return now }
    while looks.poll(at: now, draws: &draws) {}
    reportLooks = looks
    return looks.next
  }

  mutating func workAsHub(_ context: inout AgentContext) {
    // Another member may be behind the one that it read before.
    guard hub != nil, seen <= context.store.revision else { return }
    let processing = max(
      hub?.settings.controllers.processing ?? .zero, setup.watches.costs.writeTime)
    var commits: [(KeyID, [Mutation])] = []
    hub?.begin(context) { commits.append(($0, $1)) }
    for (object, mutations) in commits {
      hubCommitCount += 1
      hubCommits[hubCommitCount] = object
      outbox.add(
        CommitToken(part: .hub, number: hubCommitCount), mutations,
        extraCalls: mutations.first.map { extraCalls(of: $0, for: object, context) } ?? 0)
    }
    while let (token, mutations) = outbox.dequeueIfAllowed(at: context.now) {
      context.effects.append(.commit(token, mutations, after: processing))
    }
  }

  /// Returns the calls that the real hub makes beside `write`, which fedsim does not simulate.
  private func extraCalls(of write: Mutation, for object: KeyID, _ context: AgentContext) -> Int {
    let costs = setup.watches.costs
    guard costs.newObjectCalls + costs.aggregationCalls > 0, case .put(let key, _) = write else {
      return 0
    }
    if key == context.catalogue.key(.binding, of: object) {
      return context.store.record(of: key) == nil ? costs.newObjectCalls : 0
    }
    let isWorkload = context.catalogue.object(object)?.kind.isWorkload == true
    return isWorkload && key == context.catalogue.key(.status, of: object)
      ? costs.aggregationCalls : 0
  }

  mutating func workOnCalls(_ context: inout AgentContext) {
    guard let purpose = calls?.purpose else { return }
    let (store, catalogue, cluster) = (context.store, context.catalogue, cluster)
    let (cause, workloads) = (purpose == .copies ? TrafficCause.change : .status, workloads)
    let least = setup.authority.flatMap(mirror(of:)).map { mirrors[$0].tornUntil }
    calls?.begin(at: context.now) { object, target in
      switch purpose {
      case .copies:
        guard let work = store.record(of: catalogue.key(.work(target), of: object)) else {
          return .nothing
        }
        return .write(
          .copy(object, work.value.isRemoval ? nil : work.value), stamp: work.modRevision)
      case .reports:
        if case (.readiness, let workload) = catalogue.meaning(of: object) {
          return workloads[workload].map { .write(.readiness(workload, $0), stamp: $0.revision) }
            ?? .nothing
        }
        // While it lists or is within a frame, nobody can say what the copies reflect.
        let cursor = MirrorCursor(store.record(of: catalogue.cursorKey(of: target)))
        guard let reflected = cursor.reflected, reflected >= least ?? reflected else {
          return .later
        }
        return .write(.report(object), stamp: reflected)
      }
    } send: { write, target in
      precondition(target != cluster, "cluster \(cluster.index) calls itself")
      context.effects.append(.send(.write(write), to: target, cause))
    }
  }

  /// A write elsewhere holds. What a hub pushed counts as reported by its member.
  mutating func answered(_ number: UInt64, _ context: inout AgentContext) {
    guard let done = calls?.answered(number, at: context.now), calls?.purpose == .copies else {
      return
    }
    if context.record(.report(done.target), of: done.object) == nil {
      outbox.spend(setup.watches.costs.newWorkWrites, at: context.now)
    }
    if context.catalogue.object(done.object)?.kind.isWorkload == true {
      outbox.spend(setup.watches.costs.workStatusWrites, at: context.now)
    }
    let report = RemoteWrite(number: 0, content: .report(done.object), stamp: done.stamp)
    carryOut(
      writer.receive(report, from: done.target, context.store, context.catalogue), &context)
  }

  mutating func carryOut(_ step: RemoteWriter.Step?, _ context: inout AgentContext) {
    switch step {
    case .commit(let number, let mutations):
      context.effects.append(
        .commit(
          CommitToken(part: .writer, number: number), mutations,
          after: setup.watches.costs.writeTime))
    case .answer(let caller, let number) where number != 0:
      context.effects.append(.send(.written(number), to: caller, .control))
    case .superseded(let write, let caller):
      context.effects.append(.ignoredWrite(write, from: caller))
      carryOut(.answer(to: caller, number: write.number), &context)
    case .answer, nil: break
    }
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
      case .committed: carryOut(writer.committed(token.number), &context)
      case .rejected:
        carryOut(writer.rejected(token.number, context.store, context.catalogue), &context)
      case .unknown:
        guard let lost = writer.lost(token.number) else { return }
        if calls?.purpose == .copies {
          // A hub that pushes reports for its members: it asks them again.
          calls?.add(lost.write.object, for: lost.caller, at: context.now)
        } else if case .tombstone(let key) = lost.write.content {
          unburied.append((key, lost.write.stamp))
        }
      }
    case .health(let member):
      guard case .committed = outcome else { return }
      let time = SimTime(nanoseconds: Int64(bitPattern: token.number))
      judge(member, .renewed(sentAt: time), &context)
    case .mirror, .server, .calls, .gossip, .fence, .drift, .peers, .peer: break
    }
  }
}
