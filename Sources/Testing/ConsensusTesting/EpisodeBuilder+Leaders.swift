import FedsimSwarm

extension EpisodeBuilder {
  /// Adds up to three faults that last for the whole trial, and fail links often and independently.
  mutating func addFlicker() {
    let allowed = configuration.faultKinds
    if allowed.contains(.clog) {
      // Some messages overtake only their neighbors, and others arrive after a timeout.
      addFlicker(
        .clog, draws.pick([.links, .links, .kinds]),
        period: draws.isOne(in: 2) ? 30...300 : 500...2_000,
        percent: [20, 35, 50])
    }
    guard allowed.contains(.cut) else { return }
    if !draws.isOne(in: 3) { addFlicker(.cut, .broadcasts, period: 10...100, percent: [100]) }
    if !allowed.contains(.clog) || draws.isOne(in: 3) {
      addFlicker(.cut, draws.pick([.links, .kinds]), period: 10...2_000, percent: [10, 20, 35])
    }
  }

  private mutating func addFlicker(
    _ kind: FaultKind, _ scope: FlickerScope, period: ClosedRange<Int64>, percent: [Int64]
  ) {
    let fault = Fault(id: faults.count + 1, kind, .all, at: .at(.zero), for: trial.duration)
    let unit = max(1, configuration.timescale.nanoseconds / 100)
    let roundedPeriod = SimDuration(nanoseconds: max(1, time(period).nanoseconds / unit) * unit)
    faults.append(
      fault.flickering(
        period: roundedPeriod, ratePPM: draws.pick(percent) * 10_000, scope: scope,
        phase: SimDuration(nanoseconds: Int64(draws.below(1 << 40)))))
  }

  /// Deposes each node that serves a client, before the others hear what it has decided. The next
  /// one is deposed once the last is back. This needs no probe, and not even a leader.
  mutating func addShortLeaderships() {
    if !draws.isOne(in: 6) { addFlicker() }
    let kinds = draws.pick([[FaultKind.cut], [.clog], [.clog], [.cut, .clog, .crash, .pause]])
      .filter(configuration.faultKinds.contains)
    let aimed = draws.pick([0, 0, room / 4])
    var previous: Fault?
    while room > aimed {
      let kind = kinds.isEmpty ? allowedKind(of: [.cut, .clog]) : draws.pick(kinds)
      var next = deposition(kind, of: .trigger, at: .zero).waitingForResponse()
      if let previous { next.start = .when(.after(fault: previous.id, previous.duration ?? .zero)) }
      faults.append(next)
      previous = next
    }
    while room > 0, let previous {
      let start = SimTime(nanoseconds: Int64(draws.below(UInt64(trial.duration.nanoseconds))))
      addAimedFault(at: .leader, around: previous, from: start)
    }
  }

  /// Lets one node fall behind. While it catches up, the leader is deposed at a rare moment, so
  /// that it cannot repair what that moment may have damaged.
  mutating func addChangesAfterRareMoments() {
    forEachEpisode { builder, start in builder.addChangeAfterRareMoment(at: start) }
  }

  private mutating func addChangeAfterRareMoment(at start: SimTime) {
    let lagging = FaultTarget.nodes([randomNode()])
    let lag = deposition(allowedKind(of: [.cut, .cut, .clog]), of: lagging, at: start)
    faults.append(lag)
    let end = start + (lag.duration ?? .zero)
    let selector = UInt16(draws.below(1_000))
    let kind = allowedKind(of: [.cut, .cut, .clog, .crash])
    let change = deposition(kind, of: .leader, at: end).waitingForRareMoment(selector: selector)
    faults.append(change)
    addAimedFault(at: lagging, around: lag, from: start)
    guard configuration.faultKinds.contains(.crash), draws.isOne(in: 2) else {
      return addAimedFault(at: lagging, around: lag, from: start)
    }
    // The lagging node must then rely on what it has written.
    var restart = fault(.crash, on: lagging, at: end)
    restart.start = .when(.after(fault: change.id, time(1...1_000)))
    faults.append(restart)
  }

  /// Returns a fault that takes `target` away for long enough that the others go on without it.
  private mutating func deposition(_ kind: FaultKind, of target: FaultTarget, at start: SimTime)
    -> Fault
  {
    var fault = Fault(id: faults.count + 1, kind, target, at: .at(start), for: time(1_300...4_000))
    if kind == .cut || kind == .clog, draws.isOne(in: 2) { fault.numbers[.direction] = 2 }
    return fault
  }
}
