import FedsimKeyValue
import FedsimSimKernel

// The life of a call in an API server, and the etcd requests of each verb (apiserver,
// storage/etcd3/store.go and registry/generic/registry/store.go).
extension APIServer {
  /// The interval at which a consistent list asks etcd for progress, and the time after which it
  /// lists etcd instead (apiserver, storage/cacher/watch_cache.go).
  private static let progressInterval: SimDuration = .milliseconds(100)
  private static let cacheWaitLimit: SimDuration = .seconds(3)
  /// The time that a write may take once it has a seat (apiserver, endpoints/handlers/rest.go).
  private static let writeTimeout: SimDuration = .seconds(34)

  /// Accepts a call, and begins it as soon as its priority level has seats for it.
  mutating func accept(
    _ request: APIRequest, number: Int, on connection: APIMessage.Connection?,
    _ etcd: inout CommittedObjects, _ context: inout ClusterContext
  ) {
    let deadline = context.now + context.settings.version.seatWaitLimit(forTimeout: request.timeout)
    var call = Call(
      connection: connection, number: number, request: request, arrived: context.now,
      deadline: deadline)
    switch (request.verb, connection) {
    case (.ping, _), (.watch, _), (_, nil): break
    case (_, let connection?):
      let level = PriorityLevel.index(for: request.caller, of: connection.client)
      // A list takes one seat per 100 kB, and at most 10 (apiserver, util/flowcontrol/request).
      var width = 1
      if case .listAll = request.verb {
        width += cache.listSize(for: connection.client, context) / 100_000
      }
      call.seats = (level, min(width, 10, levels[level].seats))
    }
    let slot = calls.insert(call)
    if slot < isSlotUsed.count { isSlotUsed[Int(slot)] = true } else { isSlotUsed.append(true) }
    nextSweep = min(nextSweep, deadline)
    guard let level = call.seats?.level else { return begin(slot, &etcd, &context) }
    levels[level].waiting.append((slot, calls.generation(of: slot)))
    admitWaitingCalls(&etcd, &context)
  }

  private mutating func admitWaitingCalls(
    _ etcd: inout CommittedObjects, _ context: inout ClusterContext
  ) {
    for level in levels.indices {
      while let (slot, generation) = levels[level].waiting.first {
        let seats = calls.generation(of: slot) == generation ? calls[filled: slot].seatCount : nil
        guard seats ?? 0 <= levels[level].freeSeats else { break }
        _ = levels[level].waiting.popFirst()
        guard let seats else { continue }
        levels[level].freeSeats -= seats
        begin(slot, &etcd, &context)
      }
    }
  }

  private mutating func begin(
    _ slot: UInt32, _ etcd: inout CommittedObjects, _ context: inout ClusterContext
  ) {
    guard let call = calls[slot] else { preconditionFailure("a call began after it had ended") }
    calls[filled: slot].stage = .reading
    calls[filled: slot].deadline = min(
      call.arrived + call.request.timeout,
      call.request.verb.isMutating ? context.now + Self.writeTimeout : .distantFuture)
    let isResilient = context.settings.version.hasResilientWatchCache
    switch (call.request.verb, call.connection) {
    case (.ping, _): finish(slot, .ok, &context)
    case (.get, _), (.list, _), (.delete, _): ask(.read, for: slot, .reading, &context)
    case (.create(let object), _): put(object, ifAt: Revision(0), for: slot, &etcd, &context)
    case (.put(let object), _): put(object, ifAt: nil, for: slot, &etcd, &context)
    case (.transaction(let mutations), _):
      ask(.transaction(mutations), for: slot, .writing, &context)
    case (.write, _) where !cache.isFilled: ask(.read, for: slot, .reading, &context)
    case (.write(let edit, let expected), _):
      calls[filled: slot].response.version = cache.objects.version(of: call.request.id)
      write(edit, expected: expected, for: slot, isFromCache: true, &etcd, &context)
    case (_, nil): preconditionFailure("a server does not list or watch itself")
    case (.listAll, let connection?)
    where !cache.isFilled && (!isResilient || connection.client.kind != .kubelet):
      // A list with a selector, such as a kubelet's, is too costly to pass on to etcd.
      ask(.read, for: slot, .reading, &context)
    case (.cachedRead, _) where !cache.isFilled && call.request.caller == .informer:
      // It stands for a list without a selector, which is passed on to etcd.
      ask(.read, for: slot, .reading, &context)
    case (.watch, _) where !cache.isFilled && !isResilient:
      calls[filled: slot].stage = .awaitingFill
      resume(slot, &context)
    case _ where !cache.isFilled: finish(slot, .rejected, &context)
    case (.cachedRead, _): finish(slot, .ok, &context)
    case (.listAll, let connection?):
      let bytes = cache.listSize(for: connection.client, context)
      encode(bytes, perMegabyte: APIServerCosts.listPerMegabyte, for: slot, at: context.now)
    case (.watch(let since), let connection?):
      finish(slot, cache.open(connection, since: since, &context) ? .ok : .expired, &context)
    }
  }

  /// Applies `edit` to the version in the call's response, and writes the result if that version
  /// is still current. A version from the cache is checked in etcd before it decides the response.
  private mutating func write(
    _ edit: ObjectEdit, expected: Revision?, for slot: UInt32, isFromCache: Bool,
    _ etcd: inout CommittedObjects, _ context: inout ClusterContext
  ) {
    let current = calls[filled: slot].response.version
    let isExpected = expected == nil || expected == current.revision
    let edited = isExpected ? current.object.flatMap(edit.applied) : nil
    if let edited, edited != current.object || edit.alwaysWrites {
      put(edited, ifAt: current.revision, for: slot, &etcd, &context)
    } else if isFromCache {
      ask(.read, for: slot, .reading, &context)
    } else {
      finish(slot, current.object == nil ? .notFound : edited == nil ? .conflict : .ok, &context)
    }
  }

  private mutating func put(
    _ object: APIObject, ifAt expected: Revision?, for slot: UInt32,
    _ etcd: inout CommittedObjects, _ context: inout ClusterContext
  ) {
    calls[filled: slot].response.version.object = object
    let size = UInt32(context.size(of: object))
    let value = Value(identity: etcd.identity(of: object), sizeInBytes: size)
    ask(.put(value, expected: expected), for: slot, .writing, &context)
  }

  private mutating func ask(
    _ operation: EtcdRequest.Operation, for slot: UInt32, _ stage: Call.Stage,
    _ context: inout ClusterContext
  ) {
    let (id, deadline) = calls[filled: slot].enter(stage, asking: operation)
    let request = EtcdRequest(
      server: index, id: id, operation: operation, deadline: deadline, slot: slot,
      generation: calls.generation(of: slot))
    context.effects.append(.etcd(request))
  }

  /// Continues the call that made `request`, unless it has timed out or the server has restarted.
  mutating func complete(
    _ request: EtcdRequest, _ outcome: EtcdRequest.Outcome, _ etcd: inout CommittedObjects,
    _ context: inout ClusterContext
  ) {
    let slot = request.slot
    guard calls.generation(of: slot) == request.generation, let call = calls[slot] else { return }
    defer { admitWaitingCalls(&etcd, &context) }
    switch (outcome, call.stage, call.request.verb) {
    case (.failed, _, _): finish(slot, .etcdError, &context)
    case (.comparisonFailed, _, .create), (.comparisonFailed, _, .transaction):
      finish(slot, .conflict, &context)
    case (.done(let revision), .reading, .list)
    where call.response.etcdReads == 1 && context.settings.version.hasResilientWatchCache:
      calls[filled: slot].stage = .awaitingCache(revision, since: context.now)
      resume(slot, &context)
    case (.done, .reading, _) where call.request.caller == .cacheFill:
      let bytes = cache.beginFill(from: etcd, context)
      isStarting = false
      encode(bytes, perMegabyte: APIServerCosts.fillPerMegabyte, for: slot, at: context.now)
    case (.done, .reading, .listAll):
      guard let client = call.connection?.client else {
        preconditionFailure("a list has no client")
      }
      let bytes = cache.listSize(for: client, context)
      encode(bytes, perMegabyte: APIServerCosts.fillPerMegabyte, for: slot, at: context.now)
    case (.done, .reading, _), (.comparisonFailed, _, _):
      // A transaction whose comparison fails returns the current version too.
      calls[filled: slot].response.version = etcd.latest.version(of: request.id)
      continueAfterRead(slot, &etcd, &context)
    case (.done, .writing, .delete(let isFinal))
    where isFinal || call.response.version.object?.pod?.node == nil:
      ask(.delete, for: slot, .removing, &context)
    case (.done(let revision), let stage, _):
      calls[filled: slot].response.version.revision = revision
      if case .removing = stage { calls[filled: slot].response.version.object = nil }
      finish(slot, .ok, &context)
    }
  }

  private mutating func continueAfterRead(
    _ slot: UInt32, _ etcd: inout CommittedObjects, _ context: inout ClusterContext
  ) {
    guard let call = calls[slot] else { preconditionFailure("a call read after it had ended") }
    let current = call.response.version
    switch (call.request.verb, current.object) {
    case (.write(let edit, let expected), _):
      write(edit, expected: expected, for: slot, isFromCache: false, &etcd, &context)
    case (.list, _): finish(slot, .ok, &context)
    case (_, nil): finish(slot, .notFound, &context)
    case (.delete(let isFinal), .pod(var pod)?) where isFinal || !pod.isTerminating:
      pod.isTerminating = true
      if call.request.caller == .taintEviction { pod.isDisrupted = true }
      put(.pod(pod), ifAt: current.revision, for: slot, &etcd, &context)
    case (.delete, .pod(let pod)?) where pod.node != nil: finish(slot, .ok, &context)
    case (.delete, _): ask(.delete, for: slot, .removing, &context)
    default: finish(slot, .ok, &context)
    }
  }

  private mutating func encode(
    _ bytes: Int, perMegabyte cost: SimDuration, for slot: UInt32, at now: SimTime
  ) {
    let done = processors.admit(at: now, cost: cost / 1_000 * Int64(bytes / 1_000))
    calls[filled: slot].stage = .encoding(bytes: bytes)
    calls[filled: slot].resumesAt = done
    nextSweep = min(nextSweep, done)
  }

  /// Continues a call that waits for a processor or for the watch cache.
  private mutating func resume(_ slot: UInt32, _ context: inout ClusterContext) {
    calls[filled: slot].resumesAt = .distantFuture
    switch calls[slot]?.stage {
    case .encoding(let bytes): finish(slot, .ok, size: bytes, &context)
    case .awaitingCache(let revision, let since):
      let isFresh = cache.isFilled && cache.revision >= revision
      guard isFresh || !cache.isFilled || context.now - since >= Self.cacheWaitLimit else {
        calls[filled: slot].resumesAt = context.now + Self.progressInterval
        nextSweep = min(nextSweep, context.now + Self.progressInterval)
        return
      }
      context.report(.listWaited(context.now - since))
      if isFresh { finish(slot, .ok, &context) } else { ask(.read, for: slot, .reading, &context) }
    case .awaitingFill:
      guard let call = calls[slot], let connection = call.connection,
        case .watch(let since) = call.request.verb
      else { preconditionFailure("only a client's watch waits for the cache to be filled") }
      if cache.isFilled {
        finish(slot, cache.open(connection, since: since, &context) ? .ok : .expired, &context)
      } else if context.now >= call.deadline {
        finish(slot, .timedOut, &context)
      } else {
        calls[filled: slot].resumesAt = context.now + .seconds(1)
        nextSweep = min(nextSweep, context.now + .seconds(1))
      }
    default: preconditionFailure("a call resumed that was not waiting")
    }
  }

  /// Resumes the calls that are due, rejects those that have waited too long for a seat, and ends
  /// those that have timed out.
  mutating func sweep(_ etcd: inout CommittedObjects, _ context: inout ClusterContext) {
    let now = context.now
    nextSweep = .distantFuture
    for slot in 0..<UInt32(isSlotUsed.count) where isSlotUsed[Int(slot)] {
      guard let call = calls[slot] else { continue }
      let isQueued = if case .queued = call.stage { true } else { false }
      if call.resumesAt <= now {
        resume(slot, &context)
      } else if call.deadline <= now,
        call.request.caller != .cacheFill || call.resumesAt == .distantFuture
      {
        finish(slot, isQueued ? .rejected : .timedOut, &context)
      }
      // Timeouts are checked ten times a second at most, because thousands of calls can wait.
      guard let resumesAt = calls[slot]?.resumesAt else { continue }
      nextSweep = min(nextSweep, resumesAt, max(call.deadline, now + .milliseconds(100)))
    }
    admitWaitingCalls(&etcd, &context)
  }

  /// Ends a call and frees its seats. `size` is that of a list, in bytes.
  private mutating func finish(
    _ slot: UInt32, _ status: APIResponse.Status, size: Int? = nil, _ context: inout ClusterContext
  ) {
    guard var call = calls.remove(slot) else { preconditionFailure("a call ended twice") }
    isSlotUsed[Int(slot)] = false
    let wasQueued = if case .queued = call.stage { true } else { false }
    if wasQueued { call.seats = nil }
    if let (level, count) = call.seats { levels[level].freeSeats += count }
    guard let connection = call.connection else {
      return completeOwnCall(by: call.request.caller, succeeded: status.isAnswer, at: context.now)
    }
    if status == .rejected { context.report(.callRejected(lacksSeats: wasQueued)) }
    if let size { context.report(.listServed(bytes: size)) }
    call.response.status = status
    context.send(
      .response(number: call.number, call.response), on: connection,
      size: size ?? context.size(of: call.response.version.object))
  }
}
