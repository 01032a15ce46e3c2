import FedsimSimKernel

extension World {
  /// Carries out what node `i` asked for in its handler, in order. A crash in between drops the
  /// rest.
  @inlinable mutating func applyEffects(of i: Int, _ handler: StepPoint.Handler) {
    guard !io.effects.isEmpty else { return }
    var effects = ContiguousArray<NodeEffect<Payload>>()
    swap(&effects, &io.effects)
    // Taken from the end, which moves them; a walk would copy each.
    if effects.count > 1 { effects.reverse() }
    if network.hasPartialBroadcasts { network.prepare(for: effects) }
    var hasWritten = false
    while let effect = effects.popLast() {
      let kind = hasArmed && !machines[i].armed.isEmpty && mayStop(NodeID(i)) ? effect.kind : nil
      if let kind, let fault = machines[i].armed.count(kind, handler, isBefore: true) {
        if hasWritten { reportWrittenEntries(in: effects, of: i) }
        crashAtStep(i, by: fault)
        break
      }
      apply(effect, of: i)
      guard machines[i].isUp else { break }
      guard let kind else { continue }
      if kind == .write { hasWritten = true }
      if let fault = machines[i].armed.count(kind, handler, isBefore: false) {
        if hasWritten { reportWrittenEntries(in: effects, of: i) }
        crashAtStep(i, by: fault)
        break
      }
    }
    while !effects.isEmpty { effects.removeLast() }
    swap(&effects, &io.effects)
  }

  @inlinable mutating func apply(_ effect: NodeEffect<Payload>, of i: Int) {
    switch effect {
    case .send(let payload, let to): send(payload, from: NodeID(i), to: to)
    case .setTimer(let key, let delay): setTimer(i, key, after: delay)
    case .cancelTimer(let key): cancelTimer(i, key)
    case .note(let observation):
      counts.noteKinds |= observation.kindBit
      if watchesMoments { reach(observation.kind, on: NodeID(i)) }
      if observation.isCounted { count(observation, by: i) }
      if recorder.isOn { tell(observation, of: i) }
      observer.noted(observation, by: NodeID(i), at: now)
    case .state(let statement):
      if recorder.isOn { tell("\(statement)", of: i) }
      observer.noted(statement, by: NodeID(i), at: now)
    case .change(let change):
      if recorder.isOn { record(change, by: i) }
      machines[i].storage.change(change)
    case .sync(let file, let ticket): sync(i, file, ticket)
    case .syncDirectory(let ticket): sync(i, nil, ticket)
    case .read(let file, let offset, let length, let ticket):
      if recorder.isOn { record(request: "read", of: file, ticket, by: i) }
      let (work, end) = machines[i].storage.read(
        file, at: offset, length: length, ticket, incarnation: machines[i].starts, now: now)
      schedule(RareEvent.disk(NodeID(i), work), at: end, .disk, actor: i)
    case .reply(let reply, let request, let logIndex): answer(reply, request, logIndex, from: i)
    case .halt(let reason): halt(i, reason)
    case .exit(let reason): exit(i, reason)
    case .panic(let site, let message): panic(i, site, message)
    case .reached(let name): reach(point: name, on: NodeID(i))
    case .log(let text): tell("\"\(text)\"", of: i)
    }
  }

  /// Adds what node `i` says of itself to the story.
  @usableFromInline mutating func tell(_ text: String, of i: Int) {
    recorder.add(.note, at: now, node: NodeID(i), cause: cause, text)
  }

  @usableFromInline mutating func tell(_ observation: NodeObservation, of i: Int) {
    switch observation {
    case .mark, .told: break
    case .store(let note): tell("store \(note)", of: i)
    default:
      recorder.add(
        .note, at: now, node: NodeID(i), cause: cause, "\(observation)", observation: observation)
    }
  }

  @usableFromInline mutating func count(_ note: NodeObservation, by i: Int) {
    counts.notes &+= 1
    if case .appliedConfiguration(_, let configuration) = note {
      machines[i].configuration = configuration
    }
    switch note {
    case .truncated, .snapshotTaken, .snapshotInstalled, .appliedConfiguration, .readServed, .mark:
      counts.count(note, probe: machines[i].probe, isPartitioned: isPartitioned)
    case .writeApplied(let request, let index): learn(request, index: index)
    default: break
    }
  }

  // MARK: Messages

  /// Returns the name by which the faults of a trial of that revision know `payload`.
  @inlinable static func kind(of payload: Payload, _ revision: Int) -> String {
    revision < 2 ? kindWithoutCaseNames(of: payload) : payload.kindName
  }

  @usableFromInline static func kindWithoutCaseNames(of payload: Payload) -> String {
    MessageKind.declaredName(of: payload)
  }

  @inlinable mutating func send(_ payload: Payload, from: NodeID, to: NodeID) {
    guard to.index < nodes.count else { return }
    counts.messagesSent &+= 1
    if watchesMoments { reach(.sending, message: payload, on: from) }
    let link = Link(from: from, to: to)
    let sent = recorder.isOn ? note(sent: payload, link) : 0
    if from == to {
      schedule(.message(payload, link, cause: sent), at: now, .message, actor: to.index)
      return
    }
    let revision = trial.revision
    let passage = network.send(
      from: from, to: to, bytes: payload.wireBytes, kind: Self.kind(of: payload, revision), at: now)
    guard let arrival = passage.arrival else { return lose(payload, link, sent, passage.reason) }
    if passage.damage != 0 {
      guard let damaged = payload.damaged(by: passage.damage) else {
        return lose(payload, link, sent, "corrupt")
      }
      schedule(.message(damaged, link, cause: sent), at: arrival, .message, actor: to.index)
      return
    }
    if let again = passage.duplicate {
      counts.messagesDuplicated &+= 1
      if recorder.isOn { note(duplicated: payload, link, sent) }
      schedule(.message(payload, link, cause: sent), at: again, .message, actor: to.index)
    }
    schedule(.message(payload, link, cause: sent), at: arrival, .message, actor: to.index)
  }

  @usableFromInline mutating func lose(
    _ payload: Payload, _ link: Link, _ cause: Int32, _ reason: String
  ) {
    counts.messagesLost &+= 1
    if reason == LinkState.Passage.filtered { recordEffectOfFilters(dropping: payload, on: link) }
    guard recorder.isOn else { return }
    recorder.add(
      .lost, at: now, node: link.to, peer: link.from, cause: Int(cause),
      "\(payload.kindName): \(reason)", detail: payload.traceDetail)
  }

  @usableFromInline mutating func note(sent payload: Payload, _ link: Link) -> Int32 {
    Int32(
      truncatingIfNeeded: recorder.add(
        .send, at: now, node: link.from, peer: link.to, cause: cause, payload.kindName))
  }

  @usableFromInline mutating func note(duplicated payload: Payload, _ link: Link, _ sent: Int32) {
    recorder.add(
      .duplicated, at: now, node: link.to, peer: link.from, cause: Int(sent), payload.kindName)
  }

  @usableFromInline mutating func note(received payload: Payload, _ link: Link, _ sent: Int32) {
    cause = recorder.add(
      .receive, at: now, node: link.to, peer: link.from, cause: Int(sent), payload.kindName,
      detail: payload.traceDetail)
    var digest = RunDigest()
    payload.combine(into: &digest)
    recorder.arrivals.append(Arrival(record: cause, payload: digest))
  }

  @usableFromInline mutating func note(timer key: TimerKey, of node: NodeID) {
    if key == SyncBarrier<Payload>.nextEvent, let event = io.queuedEvents[node] {
      cause = recorder.add(.timer, at: now, node: node, TraceRecord.queuedEvent, detail: event)
    } else {
      cause = recorder.add(.timer, at: now, node: node, "\(key.number)")
    }
  }

  // MARK: Crashes at a step

  /// Delivers the notes about log changes that a crash is about to drop from `pending`, which is in
  /// reverse order. A node may note a change after it writes it, and the write may survive.
  @usableFromInline mutating func reportWrittenEntries(
    in pending: ContiguousArray<NodeEffect<Payload>>, of i: Int
  ) {
    for effect in pending.reversed() {
      switch effect {
      case .note(.appended), .note(.truncated), .note(.snapshotInstalled): apply(effect, of: i)
      default: break
      }
    }
  }

  @usableFromInline mutating func crashAtStep(_ i: Int, by fault: Int) {
    machines[i].armed.removeAll { $0.fault == fault }
    hasArmed = machines.contains { !$0.armed.isEmpty }
    counts.crashesAtSteps += 1
    recordEffect(of: trial.faults.faults[fault])
    crash(NodeID(i), by: fault)
  }
}

extension [ArmedCrash] {
  /// Counts a step, and returns the first fault that has waited for it.
  @usableFromInline mutating func count(
    _ kind: StepPoint.Effect, _ handler: StepPoint.Handler, isBefore: Bool
  ) -> Int? {
    for place in indices {
      let point = self[place].point
      guard point.isBefore == isBefore, point.effect == kind,
        point.handler.map({ $0 == handler }) ?? true
      else { continue }
      self[place].seen += 1
      if self[place].seen == point.count { return self[place].fault }
    }
    return nil
  }
}

extension NodeEffect {
  /// The kind of effect that a crash at a step goes by; nil for what is no step.
  @inlinable var kind: StepPoint.Effect? {
    switch self {
    case .send: .send
    case .setTimer, .cancelTimer: .timer
    case .change: .write
    case .sync, .syncDirectory: .sync
    case .reply: .reply
    case .read, .halt, .exit, .panic, .note, .state, .log, .reached: nil
    }
  }
}

extension NodeObservation {
  /// Whether `World.count` does anything with it.
  @inlinable var isCounted: Bool {
    switch self {
    case .truncated, .snapshotTaken, .snapshotInstalled, .appliedConfiguration, .readServed, .mark,
      .writeApplied:
      true
    default: false
    }
  }
}
