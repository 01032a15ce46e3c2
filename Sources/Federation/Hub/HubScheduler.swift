import FedsimKeyValue
import FedsimSimKernel

/// Decides in which member clusters each of a hub's objects runs (Karmada's scheduler and its
/// eviction controllers).
struct HubScheduler: Sendable {
  let hub: ClusterID
  @Indirect var settings: HubSettings
  /// The placement policy in force, which operators can replace.
  private(set) var policy: HubPolicy
  private var policyNumber: Int = 0
  private var chooser: ClusterScheduler
  /// The clusters that are chosen for each object.
  private(set) var targets: ObjectTable<[ClusterID]> = ObjectTable(default: [])
  /// The clusters that still have a Work for an object, but are no longer chosen. Never iterated.
  var leaving: [KeyID: [ClusterID]] = [:]
  /// The objects that must be reconciled again, and when. `HubPipeline` moves them to its queue.
  var requeued: [(object: KeyID, at: SimTime)] = []
  /// The clusters that have been evicted, and those that operators drain.
  private var evicted: ClusterSet = ClusterSet()
  private var drained: ClusterSet = ClusterSet()
  /// A number that rises whenever the eligible clusters or the policy change.
  private var generation: UInt32 = 0
  /// The generation in which each object was last scheduled.
  private var scheduledIn: ObjectTable<UInt32> = ObjectTable(default: 0)
  /// An object that was scheduled before this generation is rescheduled as if it ran nowhere.
  private var rebalanceGeneration: UInt32 = 0
  /// The generation of the last change by an operator.
  private var operatorGeneration: UInt32 = 0
  /// The workloads whose replicas are divided as if none ran. Never iterated.
  private(set) var rebalancing: Set<KeyID> = []
  /// For each object that is moving, the time from which its old clusters may lose it. That is the
  /// distant future until its new clusters have it. Never iterated.
  var handovers: [KeyID: SimTime] = [:]
  /// The time at which a moving object leaves its old clusters in any case. Never iterated.
  private(set) var evictionDeadlines: [KeyID: SimTime] = [:]

  init(_ hub: ClusterID, _ settings: HubSettings) {
    (self.hub, policy) = (hub, settings.policy(0))
    self.settings = settings
    chooser = ClusterScheduler(policy.placement, among: settings.members)
  }

  // MARK: Reading the store

  /// Takes the placements from the Works in the store, as after a restart. O(keys of the store).
  mutating func load(_ context: AgentContext) {
    leaving.removeAll()
    targets = ObjectTable(default: [])
    scheduledIn = ObjectTable(default: generation)
    for (key, _) in context.store.all() {
      let (role, object) = context.catalogue.meaning(of: key)
      if case .work(let member) = role { targets[object].append(member) }
    }
    _ = readOperatorRecords(context)
    if !policy.placement.weights.isEmpty { targets.values = .init(targets.values.map(inOrder)) }
  }

  /// Reads which clusters are drained and which policy is in force, and returns what has changed.
  private mutating func readOperatorRecords(_ context: AgentContext)
    -> (members: Bool, policy: Bool)
  {
    let (catalogue, before) = (context.catalogue, drained)
    drained = ClusterSet(
      settings.members.map(\.id).filter {
        ClusterRecord(context.record(.cluster, of: catalogue.cursorKey(of: $0)))?.isDrained == true
      })
    let number = PolicyRecord(context.record(.policy, of: catalogue.cursorKey(of: hub)))?.number
    guard number ?? 0 != policyNumber else { return (drained != before, false) }
    policyNumber = number ?? 0
    policy = settings.policy(policyNumber)
    chooser = ClusterScheduler(policy.placement, among: settings.members)
    return (drained != before, true)
  }

  /// Reschedules all objects if an operator has drained a cluster or replaced the policy.
  mutating func followOperators(_ context: AgentContext) {
    let changed = readOperatorRecords(context)
    guard changed.members || changed.policy else { return }
    generation += 1
    operatorGeneration = generation
    if changed.policy { rebalanceGeneration = generation }
    requeued += context.catalogue.keys(ownedBy: hub).map { ($0, context.now) }
  }

  /// Returns whether some object is not yet where the operators' last change wants it.
  func isMoving(_ store: Store, _ catalogue: ObjectCatalogue) -> Bool {
    !leaving.isEmpty || !handovers.isEmpty
      || catalogue.keys(ownedBy: hub).contains {
        store.record(of: $0) != nil && scheduledIn[$0] < operatorGeneration
      }
  }

  // MARK: Scheduling one object

  func needsScheduling(_ object: KeyID) -> Bool {
    scheduledIn[object] != generation || targets[object].isEmpty
  }

  mutating func invalidate(_ object: KeyID) { scheduledIn[object] = generation &- 1 }

  /// Returns the clusters that would be chosen now for `object`, which is in `current`.
  func choice(for object: KeyID, current: [ClusterID], _ catalogue: ObjectCatalogue) -> [ClusterID]
  {
    let isDivided = settings.workloads[object].map { $0.division != .duplicated } ?? false
    var avoided = settings.rules.keepsPlaces && !isDivided ? ClusterSet() : evicted
    for member in drained.members { avoided.insert(member) }
    if catalogue.hasSecrets {
      for member in settings.members where !catalogue.isShared(object, with: member.id) {
        avoided.insert(member.id)
      }
    }
    let lot = settings.rules.choosesByName ? nil : mixed(settings.seed ^ UInt64(object.index))
    return inOrder(
      chooser.chooseClusters(current: ClusterSet(current), avoiding: avoided, lot: lot))
  }

  /// Returns `members` with the preferred ones first, which is the order of a rollout's waves.
  private func inOrder(_ members: [ClusterID]) -> [ClusterID] {
    if policy.placement.weights.isEmpty { return members.ordered() }
    return members.ordered {
      (policy.placement.weight(of: $1), $0) < (policy.placement.weight(of: $0), $1)
    }
  }

  /// Returns the time at which the eviction queue reaches `object`; nil unless it is being evicted.
  func evictionStart(of object: KeyID) -> SimTime? {
    guard let end = evictionDeadlines[object], let span = settings.rules.evictionLasts else {
      return nil
    }
    return end - span
  }

  /// Returns that time; nil unless `object` is still waiting in the queue.
  private func evictionStart(of object: KeyID, after now: SimTime) -> SimTime? {
    guard let start = evictionStart(of: object), now < start,
      targets[object].contains(where: evicted.contains)
    else { return nil }
    return start
  }

  /// Chooses the clusters for `object`, and marks its other clusters as leaving.
  mutating func schedule(_ object: KeyID, _ catalogue: ObjectCatalogue, at now: SimTime) {
    // A change does not jump the eviction queue, because Karmada's scheduler ignores the taints of
    // clusters that already have the object.
    if let start = evictionStart(of: object, after: now) {
      scheduledIn[object] = min(scheduledIn[object], generation - 1)
      return requeued.append((object, start))
    }
    if handovers[object] == nil { evictionDeadlines[object] = nil }
    let (before, isRebalanced) = (targets[object], scheduledIn[object] < rebalanceGeneration)
    scheduledIn[object] = generation
    // A workload cannot leave its volumes.
    if settings.workloads[object]?.hasVolumes == true, !before.isEmpty { return }
    let chosen = choice(for: object, current: isRebalanced ? [] : before, catalogue)
    // Most systems leave an object on a failed cluster if too few others can take it.
    if settings.rules.emptiesAfter == nil,
      chosen.count < min(before.count, policy.placement.clusters.lowerBound)
    {
      return
    }
    if isRebalanced { rebalancing.insert(object) }
    let left = before.filter { !chosen.contains($0) }
    // With fencing, an evicted cluster has stopped its workloads already.
    let haveStopped = settings.health?.fenceAfter != nil && left.allSatisfy(evicted.contains)
    if isRebalanced || !left.isEmpty && !haveStopped {
      handovers[object] = .distantFuture
      if let span = settings.rules.evictionLasts,
        left.contains(where: { evicted.contains($0) || drained.contains($0) })
      {
        evictionDeadlines[object] = evictionDeadlines[object] ?? now + span
      }
    }
    targets[object] = chosen
    let rest = (before + (leaving[object] ?? [])).filter { !chosen.contains($0) }
    leaving[object] = rest.isEmpty ? nil : rest
  }

  mutating func endHandover(of object: KeyID) {
    (handovers[object], evictionDeadlines[object]) = (nil, nil)
    rebalancing.remove(object)
  }

  /// Forgets an object that has been deleted from all clusters.
  mutating func forget(_ object: KeyID) {
    (targets[object], leaving[object]) = ([], nil)
    endHandover(of: object)
  }

  // MARK: Failed clusters

  /// Queues the objects of `member` for eviction, and stops choosing it.
  mutating func evict(_ member: ClusterID, _ catalogue: ObjectCatalogue, at now: SimTime) {
    evicted.insert(member)
    generation += 1
    let objects = catalogue.keys(ownedBy: hub)
    var queued = objects.count { evictionStart(of: $0, after: now) != nil }
    for object in objects
    where targets[object].contains(member) && evictionStart(of: object, after: now) == nil {
      let start = now + (settings.rules.evictions?.wait(of: queued) ?? .zero)
      queued += 1
      if now < start { evictionDeadlines[object] = settings.rules.evictionLasts.map { start + $0 } }
      requeued.append((object, start))
    }
  }

  /// Lets `member` be chosen again, and reschedules the objects that want more clusters.
  mutating func readmit(_ member: ClusterID, _ catalogue: ObjectCatalogue, at now: SimTime) {
    evicted.remove(member)
    generation += 1
    let most = policy.placement.clusters.upperBound
    for object in catalogue.keys(ownedBy: hub)
    where most >= settings.members.count || targets[object].count < most {
      requeued.append((object, now))
    }
  }

  /// Reschedules all objects as if no cluster had ever failed.
  mutating func rebalance(_ catalogue: ObjectCatalogue, at now: SimTime) {
    generation += 1
    rebalanceGeneration = generation
    requeued += catalogue.keys(ownedBy: hub).map { ($0, now) }
  }
}
