import FedsimControllers
import FedsimKeyValue
import FedsimSimKernel

/// Runs a hub's controllers from one work queue: a template gets a binding, is scheduled, gets a
/// Work for each chosen cluster, and finally a status.
///
/// Each pass reads the store, corrects the first thing that is wrong, and reads again when that is
/// committed. It therefore does not matter if an event is missed or handled twice.
struct HubPipeline: Sendable {
  let hub: ClusterID
  @Indirect var settings: HubSettings
  private(set) var scheduler: HubScheduler
  private(set) var works: WorkController
  private var deletions: DeletionController = DeletionController()
  /// The controllers that follow the status of copies; nil if the status is written only once.
  var aggregator: StatusAggregator?
  private var queue: ControllerQueue
  /// Whether the store that the hub reads is at least as new as the start of its process.
  private(set) var isCacheSynced: Bool = false
  /// Whether the transactions for one object are made one after the other.
  private let isSequential: Bool
  /// The number of unfinished transactions of each object, and whether one failed. Never iterated.
  private var inFlight: [KeyID: (count: Int, failed: Bool)] = [:]
  /// The transactions that wait for the one before them, by object. Never iterated.
  private var waiting: [KeyID: ArraySlice<[Mutation]>] = [:]
  /// The objects whose next waiting transaction can begin.
  private var resumable: [KeyID] = []
  /// The objects whose last transactions failed, but may still be committed. Never iterated.
  private var uncertain: Set<KeyID> = []
  /// The objects whose binding was written last. Their Works come next, because an object that
  /// changes faster than the hub may write would otherwise never get any. Never iterated.
  private var rebound: Set<KeyID> = []

  init(_ hub: ClusterID, _ settings: HubSettings, inSequence: Bool = false) {
    (self.hub, isSequential) = (hub, inSequence)
    self.settings = settings
    (scheduler, works) = (HubScheduler(hub, settings), WorkController(settings: settings))
    queue = ControllerQueue(
      workers: settings.controllers.workers, retry: settings.controllers.retry)
  }

  /// The number of objects that wait for a worker.
  var waitingCount: Int { queue.waitingCount }

  var areWorkersBusy: Bool { queue.isSaturated }

  mutating func nextStart() -> SimTime {
    min(queue.nextStart(), aggregator?.nextDeadline ?? .distantFuture)
  }

  /// Returns whether transactions for `object` are in flight.
  func isReconciling(_ object: KeyID) -> Bool { inFlight[object] != nil }

  /// Starts the process. Unless it `isSettled`, it may read from an etcd member that is behind, so
  /// it first waits for a write of its own.
  mutating func start(isSettled: Bool, _ context: AgentContext) {
    queue = ControllerQueue(
      workers: settings.controllers.workers, retry: settings.controllers.retry)
    (inFlight, waiting, resumable, uncertain) = ([:], [:], [], [])
    isCacheSynced = isSettled
    if let costs = settings.rules.hubCosts, let aggregation = costs.aggregation {
      aggregator = StatusAggregator(
        aggregation, callTime: costs.callTime, workers: settings.controllers.workers)
    }
    if isSettled {
      scheduler.load(context)
    } else {
      queue.add(Int(context.catalogue.cursorKey(of: hub).index), at: context.now)
    }
  }

  /// Queues `object`, because it or one of its records has changed.
  mutating func enqueue(_ object: KeyID, _ catalogue: ObjectCatalogue, at time: SimTime) {
    guard isCacheSynced, catalogue.owner(of: object) == hub else { return }
    queue.add(Int(object.index), at: time)
  }

  /// Lets `body` change the scheduler, and queues the objects that this affects.
  mutating func reschedule(_ catalogue: ObjectCatalogue, _ body: (inout HubScheduler) -> Void) {
    body(&scheduler)
    for (object, time) in scheduler.requeued { enqueue(object, catalogue, at: time) }
    scheduler.requeued.removeAll(keepingCapacity: true)
  }

  /// Makes the status calls that are due, and queues the objects whose status is complete.
  mutating func aggregate(_ limits: inout CallLimits, _ context: AgentContext) {
    var finished: [KeyID] = []
    aggregator?.advance(&limits, context) { finished.append($0) }
    for object in finished { enqueue(object, context.catalogue, at: context.now) }
  }

  /// Passes each transaction that can begin now to `commit`, with its object and with whether it is
  /// the first of a pass.
  mutating func begin(_ context: inout AgentContext, commit: (KeyID, [Mutation], Bool) -> Void) {
    for object in resumable { waiting[object]?.popFirst().map { commit(object, $0, false) } }
    resumable.removeAll()
    while let number = queue.take(at: context.now) {
      let object = KeyID(UInt32(number))
      let transactions = reconcile(object, context)
      context.effects.append(.held(object, works.hold.take()))
      guard !transactions.isEmpty else {
        let timers = [
          works.soakEnds[object], deletions.graceEnds[object], scheduler.handovers[object],
          scheduler.evictionDeadlines[object],
        ]
        let time = timers.compactMap(\.self).filter { context.now < $0 }.min() ?? .distantFuture
        if time < .distantFuture {
          queue.postpone(number, until: time, at: context.now)
        } else {
          queue.finish(number, at: context.now)
        }
        continue
      }
      inFlight[object] = (transactions.count, false)
      let count = isSequential ? 1 : transactions.count
      if count < transactions.count { waiting[object] = transactions[count...] }
      for index in 0..<count { commit(object, transactions[index], index == 0) }
    }
  }

  /// Handles the end of one transaction for `object`.
  mutating func ended(_ object: KeyID, succeeded: Bool, _ context: AgentContext) {
    guard var state = inFlight[object] else { return }
    state = (state.count - 1, state.failed || !succeeded)
    // A sequence stops at its first failure.
    guard state.count == 0 || isSequential && state.failed else {
      inFlight[object] = state
      if isSequential { resumable.append(object) }
      return
    }
    (inFlight[object], waiting[object]) = (nil, nil)
    if state.failed {
      uncertain.insert(object)
      return queue.fail(Int(object.index), at: context.now)
    }
    uncertain.remove(object)
    queue.finish(Int(object.index), again: isCacheSynced, at: context.now)
    if !isCacheSynced { resync(context) }
  }

  /// Schedules and queues every object, now that the store is known to be current.
  private mutating func resync(_ context: AgentContext) {
    isCacheSynced = true
    scheduler.load(context)
    for object in context.catalogue.keys(ownedBy: hub) {
      enqueue(object, context.catalogue, at: context.now)
      if context.store.record(of: object) != nil {
        reschedule(context.catalogue) { $0.schedule(object, context.catalogue, at: context.now) }
      } else {
        // Some of its Works may be gone, so it must be scheduled again if it is recreated.
        scheduler.invalidate(object)
      }
    }
  }

  /// Returns the transactions that correct the first thing that is wrong about `object`.
  private mutating func reconcile(_ object: KeyID, _ context: AgentContext) -> [[Mutation]] {
    guard isCacheSynced, !uncertain.contains(object) else {
      // When this write is committed, the store also has every earlier one.
      let barrier = MirrorCursor.watching(context.store.revision).value
      return [[.put(context.catalogue.cursorKey(of: hub), barrier)]]
    }
    let strays = StatusController.deletionsOfStrayReadiness(of: object, settings, context)
    if !strays.isEmpty { return [strays] }
    guard let template = context.store.record(of: object) else {
      return deletions.collectGarbage(of: object, &scheduler, works, context)
    }
    if let mark = context.record(.deletion, of: object) {
      works.soakEnds[object] = nil
      return deletions.finalize(object, mark: mark, scheduler, works, context)
    }
    let bindingKey = context.catalogue.key(.binding, of: object)
    var current = BindingRecord(template: template.modRevision, isScheduled: false)
    guard let binding = BindingRecord(context.store.record(of: bindingKey)) else {
      return [[.put(bindingKey, current.value)]]
    }
    current.isScheduled = true
    // An object that was recreated at once may still have the binding from before its deletion.
    if !binding.isScheduled || scheduler.needsScheduling(object) {
      reschedule(context.catalogue) { $0.schedule(object, context.catalogue, at: context.now) }
    }
    let hasWorksNext = rebound.remove(object) != nil && binding.isScheduled
    if binding != current, !hasWorksNext {
      rebound.insert(object)
      return [[.put(bindingKey, current.value)]]
    }
    let (transactions, areWorksCurrent) = works.reconcile(
      object, template.value, &scheduler, context)
    if !transactions.isEmpty { return transactions }
    if binding != current { return [[.put(bindingKey, current.value)]] }
    guard areWorksCurrent, aggregator?.isAggregating(object) != true else { return [] }
    return StatusController.reconcile(
      object, template, targets: scheduler.targets[object], settings, context
    ).map { [[$0]] } ?? []
  }
}
