import FedsimKeyValue
import FedsimSimKernel

// In push mode, the hub writes each Work into its member cluster, and reports for that cluster.
extension HubRole {
  /// Queues a push for every Work, because the hub does not know what its members have.
  mutating func queueAllPushes(_ limits: inout CallLimits, _ context: AgentContext) {
    guard pushes != nil else { return }
    for (key, _) in context.store.all() {
      guard case (.work(let member), let object) = context.catalogue.meaning(of: key) else {
        continue
      }
      queuePush(of: object, to: member, &limits, context)
    }
  }

  mutating func queuePush(
    of object: KeyID, to member: ClusterID, _ limits: inout CallLimits, _ context: AgentContext
  ) {
    guard pushes != nil else { return }
    // A real hub compares first, so a restart does not repeat the writes that have succeeded.
    if let costs, context.hasApplied(object, in: member) {
      return limits.record(events: costs.restartEvents, at: context.now)
    }
    pushes?.add(object, for: member, at: context.now)
  }

  /// Pushes `objects` again, because their copies were edited or their reports were not stored.
  mutating func pushAgain(_ objects: [KeyID], to member: ClusterID, at now: SimTime) {
    for object in objects { pushes?.add(object, for: member, at: now) }
  }

  /// Makes the calls to member clusters that can be made now.
  mutating func push(_ limits: inout CallLimits, _ context: inout AgentContext) {
    guard pushes != nil else { return }
    var effects: [AgentEffect] = []
    let (costs, view) = (boxedCosts, context)
    pushes?.begin(at: view.now, &limits) { object, member, _ in
      view.push(of: object, to: member, costs.wrappedValue)
    } send: { write, member in
      effects.append(.send(.write(write), to: member, .change))
    }
    context.effects += effects
  }

  /// Handles the response to a `call`, and stores the report of a copy that has been written.
  mutating func handleResponse(
    to call: UInt64, _ writer: inout RemoteWriter, _ limits: inout CallLimits,
    _ context: inout AgentContext
  ) {
    guard let done = pushes?.answered(call, at: context.now, &limits) else { return }
    guard case .copy(let object, let value) = done.write.content else {
      preconditionFailure("a hub has pushed something other than a copy")
    }
    if let costs, value != nil {
      let change = context.pushedChange(of: object, in: done.target)
      pipeline.aggregator?.pushed(object, to: done.target, change, costs[change], context)
    }
    let report = RemoteWrite(number: 0, content: .report(object), stamp: done.write.stamp)
    writer.handle(report, from: done.target, &context)
  }

  mutating func handleRefusal(of call: UInt64, at now: SimTime) { pushes?.refused(call, at: now) }
}

extension AgentContext {
  /// Returns the write that gives `member` its current Work for `object`, with the calls it takes.
  fileprivate func push(of object: KeyID, to member: ClusterID, _ costs: HubCosts?)
    -> RemoteCalls.Turn
  {
    guard let work = record(.work(member), of: object) else { return .nothing }
    var script = RemoteCalls.Script()
    if let costs {
      let delivery = costs[pushedChange(of: object, in: member)]
      (script.localBefore, script.localAfter) = (delivery.before, delivery.after)
      (script.remoteBefore, script.events) = (costs.memberReads, delivery.events)
    }
    return .write(
      .copy(object, work.value.isRemoval ? nil : work.value), stamp: work.modRevision, script)
  }

  /// Returns what a push of the current Work does to the copy of `object` in `member`.
  fileprivate func pushedChange(of object: KeyID, in member: ClusterID) -> CopyChange {
    if record(.work(member), of: object)?.value.isRemoval != false { return .removed }
    return record(.report(member), of: object) == nil ? .new : .changed
  }
}
