import FedsimKeyValue
import FedsimSimKernel

// The calls that a hub's transactions stand for.
extension FederationAgent {
  /// Begins the hub's transactions, and proposes those that its rate limit allows.
  mutating func workAsHub(_ context: inout AgentContext) {
    // Another member may be behind the one that it read before.
    guard hub != nil, seen <= context.store.revision else { return }
    outbox.release(&limits, &context)
    hub?.aggregate(&limits, context)
    var commits: [(KeyID, [Mutation], Bool)] = []
    hub?.begin(context) { commits.append(($0, $1, $2)) }
    for (object, mutations, isFirst) in commits {
      hubCommitCount += 1
      hubCommits[hubCommitCount] = object
      let (step, preparation) = cost(of: mutations, for: object, isFirst: isFirst, context)
      let time = max(setup.agents.processing, setup.watches.costs.writeTime) + preparation
      let token = CommitToken(part: .hub, number: hubCommitCount)
      outbox.add(
        .commit(token, mutations, after: step.isFree ? .zero : time), for: step, &limits, &context)
    }
  }

  /// Returns the calls of the real hub for a transaction, and the time that it takes to prepare it.
  private func cost(
    of mutations: [Mutation], for object: KeyID, isFirst: Bool, _ context: AgentContext
  ) -> (HubCosts.Step, SimDuration) {
    guard let costs else { return (HubCosts.Step(mutations.count), .zero) }
    let stored = context.store.record(of: mutations[0].key)
    switch (context.catalogue.meaning(of: mutations[0].key).role, mutations[0]) {
    case (.binding, .put):
      guard let binding = BindingRecord(stored) else { return (costs.newBinding, .zero) }
      return (binding.isScheduled ? costs.changedBinding : costs.scheduling, .zero)
    case (.work, .put(_, let value)) where !value.isRemoval:
      let isWorkload = context.catalogue.isWorkload(object)
      return (costs.work, isWorkload ? costs.workloadWorkTime : costs.workTime)
    case (.work, _) where stored?.value.isRemoval == false:
      let isDeleted =
        context.store.record(of: object) == nil || context.record(.deletion, of: object) != nil
      return (isFirst && isDeleted ? costs.work + costs.deletion : costs.work, .zero)
    case (.status, .put): return (costs.status, .zero)
    default: return (HubCosts.Step(), .zero)
    }
  }

  /// Makes the transactions that a mirror has added to the effects from `first` on wait for the
  /// writes with which the hub passes exported objects on to the other member clusters.
  mutating func relayCommits(from first: Int, _ context: inout AgentContext) {
    guard first < context.effects.count, let costs, let relay = costs.relay else { return }
    let effects = Array(context.effects[first...])
    context.effects.removeSubrange(first...)
    for effect in effects {
      // The last mutation of a mirror's transaction is its cursor.
      guard case .commit(let token, let mutations, let time) = effect, mutations.count > 1 else {
        context.effects.append(effect)
        continue
      }
      let changes = mutations.dropLast().count {
        guard case .put(let key, let value) = $0 else { return true }
        return context.store.record(of: key)?.value != value
      }
      let calls = changes * (relay.calls + costs.work.calls * (setup.clusterCount - 2))
      let delay = costs.callTime * Int64(relay.calls) + costs.workTime
      outbox.add(
        .commit(token, mutations, after: time + delay), for: HubCosts.Step(calls), &limits, &context
      )
    }
  }

  /// Lets the hub aggregate the status that `member` has sent, if its Work still exists.
  mutating func noticeStatus(_ write: RemoteWrite, from member: ClusterID, _ context: AgentContext)
  {
    guard hub?.aggregator != nil, isLeader,
      context.record(.work(member), of: write.object)?.value.isRemoval == false
    else { return }
    switch write.content {
    case .readiness where calls?.purpose == .copies:
      hub?.aggregator?.podsChanged(of: write.object, in: member, context.catalogue)
    case .readiness, .report, .condition:
      if write.isLimited { hub?.aggregator?.workStatusChanged(of: write.object, context.catalogue) }
    case .copy, .tombstone, .claim: break
    }
  }
}
