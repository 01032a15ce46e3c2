import FedsimControllers
import FedsimKeyValue
import FedsimSimKernel

/// Injects a bug into a `FederationAgent`, to test that the invariant checks find it. It steps the
/// agent in the host's place and alters the step from outside; the agent has no code for any bug.
public struct AgentMutator: Sendable {
  public enum Bug: Equatable, Sendable {
    /// A remote write is applied even if the store has a newer version.
    case acceptsStaleWrites
    /// A report of ready pods is stored even if the hub has a newer one.
    case acceptsStaleReadiness
    /// A restarted hub acts on its cache without waiting until the cache is current.
    case trustsCache
    /// A mirror commits its cursor before the copies that the cursor covers.
    case cursorRunsAhead
    /// Gossip drops each tombstone after this time, so an absent cluster can revive the object.
    case expiresTombstones(after: SimDuration)
  }

  private let bug: Bug
  /// The deletions whose tombstones have not expired yet, oldest first.
  private var tombstones: [(key: KeyID, since: SimTime)] = []

  public init(_ bug: Bug) { self.bug = bug }

  /// Does what `agent.step` does, but with the bug.
  public mutating func step(
    _ agent: inout FederationAgent, _ input: FederationAgent.Input, store: Store,
    catalogue: ObjectCatalogue, now: SimTime, into effects: inout [AgentEffect]
  ) {
    guard agent.isLeader || input.needsNoLeader else { return }
    var context = AgentContext(store: store, catalogue: catalogue, now: now)
    let seen = agent.seen
    if bug == .cursorRunsAhead, let (i, input) = agent.mirrorInput(for: input, &context) {
      agent.mirrors[i].stepWithCursorAhead(input, &context)
    } else {
      agent.handle(input, &context)
    }
    switch bug {
    case .acceptsStaleWrites: agent.applyIgnoredWrites(&context) { _ in true }
    case .acceptsStaleReadiness:
      agent.applyIgnoredWrites(&context) { if case .readiness = $0 { true } else { false } }
    case .trustsCache: agent.hub?.pipeline.skipCacheSyncWait(&context)
    case .expiresTombstones(let age): expireTombstones(after: age, input, since: seen, &context)
    case .cursorRunsAhead: break
    }
    if agent.isLeader { agent.work(&context) }
    effects += context.effects
  }

  /// Records the deletions after revision `seen`, and drops old tombstones in each gossip round.
  private mutating func expireTombstones(
    after age: SimDuration, _ input: FederationAgent.Input, since seen: Revision,
    _ context: inout AgentContext
  ) {
    let (store, catalogue) = (context.store, context.catalogue)
    if case .storeAdvanced = input, seen < store.revision,
      case .events(let events, _) = store.events(after: seen)
    {
      let deletions = events.filter { $0.value == nil && catalogue.owner(of: $0.key) != nil }
      tombstones += deletions.map { ($0.key, context.now) }
    }
    guard case .wake(.gossip) = input else { return }
    while let (key, since) = tombstones.first, since + age <= context.now {
      tombstones.removeFirst()
      let stamp = catalogue.key(.stamp, of: key)
      guard store.record(of: key) == nil, store.record(of: stamp) != nil else { continue }
      // The deletion follows the round's other commits, and precedes its messages.
      let last = context.effects.lastIndex { if case .commit = $0 { true } else { false } }
      context.effects.insert(
        .commit(CommitToken(part: .gossip, number: 0), [.delete(stamp)], after: .zero),
        at: (last ?? -1) + 1)
    }
  }
}

extension FederationAgent {
  /// Replaces each ignored write that `isAffected`, and its acknowledgement, with a transaction.
  fileprivate mutating func applyIgnoredWrites(
    _ context: inout AgentContext, where isAffected: (RemoteWrite.Content) -> Bool
  ) {
    var original = context.effects[...]
    context.effects = []
    while let effect = original.popFirst() {
      guard case .ignoredWrite(let write, let caller) = effect, isAffected(write.content) else {
        context.effects.append(effect)
        continue
      }
      if write.number != 0 { original.removeFirst() }
      let step = writer.apply(write, from: caller, context.store, context.catalogue)
      writer.perform(step, &context)
    }
  }
}

extension HubPipeline {
  /// Makes a starting hub treat its cache as synced, by pretending that its barrier write has
  /// committed.
  fileprivate mutating func skipCacheSyncWait(_ context: inout AgentContext) {
    guard !isCacheSynced else { return }
    begin(&context) { _, _, _ in }
    ended(context.catalogue.cursorKey(of: hub), succeeded: true, context)
  }
}

extension PeerMirror {
  /// Does what `step` does, but first commits a cursor for all frames that have been received.
  fileprivate mutating func stepWithCursorAhead(
    _ input: Input, _ context: inout AgentContext
  ) {
    guard handle(input, &context) else { return }
    compareCopies(&context)
    if pending == nil, reflector.list.revision == nil, inbox.first != nil,
      cursor.floor < inbox.received
    {
      let commit = PendingCommit(copies: [], cursor: .watching(inbox.received))
      submit(commit, &context)
    }
    advance(&context)
  }
}
