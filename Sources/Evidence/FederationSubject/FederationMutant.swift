import FedsimControllers
import FedsimFederation
import FedsimKeyValue
import FedsimSimKernel

/// A bug that `fedsim check --federation` injects, to show that the invariant checks find it.
///
/// A mutant changes the agents' settings (`inject`), wraps their steps (`agentBug`), or alters
/// their inputs and outputs in `FederationUnderTest`.
public enum FederationMutant: String, CaseIterable, Sendable {
  case forgetfulGossip, gullibleGossip, gulliblePush
  case naiveMirror, mirrorKeepsUnlisted, mirrorStopsWhenGone, mirrorRunsAhead
  case secretsForAll, deadEndpoints, precedenceByArrival, threeTries, lastingBackoff
  case trustsCache, hastyFinalizers, lostOrphans, halfTransactions, informersKeepGone, hastyMoves
  case droppedTurns, unwrittenLeases, givenUpForGood, keptOnReturn, hubKeepsServices
  case wavesAtOnce, lostPod, endlessPatience, driftStays, neverFenced, lateResends
  case noSoak, agentsKeepUnlisted, unlimitedCalls, numbersAnew
  case ignoredReadiness, staleReadiness

  /// The correct design that the bug is injected into, and a one-sentence description of the bug.
  var entry: (design: FederationDesign, summary: String) {
    switch self {
    case .forgetfulGossip: (.gossip, "Tombstones expire before every cluster has received them.")
    case .gullibleGossip: (.gossip, "A delayed gossip update overwrites a newer value.")
    case .gulliblePush:
      (.hubPush, "A delayed write from the hub overwrites a newer value in a member cluster.")
    case .naiveMirror:
      (
        .peerWatch,
        "Like etcdctl make-mirror, the mirror misses deletions after a gap, cannot resume, and "
          + "stops silently."
      )
    case .mirrorKeepsUnlisted:
      (.peerWatch, "A relist does not remove copies of objects that no longer exist.")
    case .mirrorStopsWhenGone:
      (.peerWatch, "A mirror stops when the history that it needs has been compacted.")
    case .mirrorRunsAhead:
      (.peerWatch, "A mirror records a source revision as replicated before its copies reflect it.")
    case .secretsForAll:
      (.peerWatch, "Secrets are sent to every cluster, regardless of the sharing policy.")
    case .deadEndpoints:
      (.peerWatch, "Service lookups keep returning endpoints of failed clusters.")
    case .precedenceByArrival:
      (.peerWatch, "Conflicting ServiceExports are resolved by arrival order instead of by age.")
    case .threeTries:
      (.hubPush, "The hub stops retrying a write to a member cluster after three failures.")
    case .lastingBackoff:
      (.hubPush, "The hub stays in a long backoff after a member cluster has recovered.")
    case .trustsCache: (.hubPull, "After a restart, the hub treats its stale cache as complete.")
    case .hastyFinalizers:
      (.finalizers, "An object is deleted without waiting for its finalizer to remove the copies.")
    case .lostOrphans: (.orphans, "Agents delete copies that the orphan policy should keep.")
    case .halfTransactions:
      (
        .peerWatch,
        "A mirror commits its replication cursor first, and the copies in a separate transaction."
      )
    case .informersKeepGone:
      (
        .informers,
        "Informers that relist after a disconnect keep objects that were deleted in the meantime."
      )
    case .hastyMoves:
      (.hubPull, "The hub removes an object from a member cluster before another one has a copy.")
    case .droppedTurns: (.karmada, "The hub drops rate-limited writes instead of delaying them.")
    case .unwrittenLeases:
      (.karmada, "The hub does not store the lease renewals of member clusters.")
    case .givenUpForGood: (.karmada, "An evicted member cluster is never marked Ready again.")
    case .keptOnReturn:
      (.karmada, "Member clusters keep objects that the hub has removed from them.")
    case .hubKeepsServices:
      (.karmada, "The hub does not propagate the services of member clusters.")
    case .wavesAtOnce:
      (.hubPull, "A rollout updates all member clusters at once instead of in waves.")
    case .lostPod: (.hubPull, "The hub schedules one pod fewer than the replica count.")
    case .endlessPatience: (.karmada, "The hub never evicts an unreachable member cluster.")
    case .driftStays: (.hubPull, "Member clusters do not revert manual edits to their copies.")
    case .neverFenced:
      (.karmada, "Member clusters keep running workloads when they should fence themselves.")
    case .unlimitedCalls:
      (.hubPush, "The hub ignores its rate limit for requests to member clusters.")
    case .numbersAnew: (.hubPush, "The hub reuses request IDs after a restart.")
    case .noSoak: (.hubPull, "A rollout starts the next wave without waiting for the soak time.")
    case .agentsKeepUnlisted:
      (.hubPull, "Agents keep copies whose Work objects are missing from a relist.")
    case .lateResends: (.peerWatch, "Lost messages are resent only after several seconds.")
    case .ignoredReadiness:
      (.pods, "The hub treats an applied workload as running, without waiting for ready pods.")
    case .staleReadiness:
      (.pushedPods, "A delayed report of ready pods overwrites a newer one on the hub.")
    }
  }

  /// The bug that an `AgentMutator` injects for this mutant; nil if it needs none.
  var agentBug: AgentMutator.Bug? {
    switch self {
    case .gullibleGossip, .gulliblePush: .acceptsStaleWrites
    case .forgetfulGossip: .expiresTombstones(after: .milliseconds(400))
    case .staleReadiness: .acceptsStaleReadiness
    case .trustsCache: .trustsCache
    case .mirrorRunsAhead: .cursorRunsAhead
    default: nil
    }
  }

  /// Changes the settings of one cluster's agent, if the bug is a wrong setting.
  func inject(into setup: inout FederationSetup, isHub: Bool) {
    switch self {
    case .naiveMirror: setup.watches.habits = .makeMirror
    case .mirrorKeepsUnlisted, .agentsKeepUnlisted, .informersKeepGone:
      setup.watches.habits.insert(.keepsUnlisted)
    case .mirrorStopsWhenGone: setup.watches.habits.insert(.stopsWhenGone)
    case .threeTries: setup.agents.retry.giveUpAfter = 3
    case .lastingBackoff:
      setup.agents.retry = RetryPolicy(base: .seconds(20), longest: .seconds(20))
    case .unlimitedCalls: setup.agents.limit = nil
    case .hubKeepsServices where isHub: setup.relaysServices = false
    case .lostOrphans where !isHub: setup.placement?.deletion = .background
    case .droppedTurns: setup.placement?.controllers.ownWrites = nil
    case .hastyMoves: setup.placement?.rules.evictionLasts = .zero
    case .hastyFinalizers: setup.placement?.deletionGrace = .zero
    case .wavesAtOnce: setup.placement?.rollout = nil
    case .noSoak: setup.placement?.rollout?.soak = .zero
    case .lostPod:
      let first = KeyID(UInt32(setup.clusterCount))
      setup.placement?.workloads[first]?.replicas -= 1
    case .endlessPatience: setup.placement?.health?.evictAfter = nil
    case .driftStays: setup.placement?.correctsDrift = false
    case .neverFenced: setup.placement?.health?.fenceAfter = nil
    case .ignoredReadiness where isHub: setup.placement?.tracksReadiness = false
    default: break
    }
    let retry = setup.agents.retry
    setup.placement?.controllers.retry = retry
  }
}
