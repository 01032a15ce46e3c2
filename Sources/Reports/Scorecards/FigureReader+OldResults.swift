import FedsimResults

// Results before 0.8 pool all faults, and all kinds of reads and of writes. They lack what today's
// rules need, and are judged as they were when they were saved.
extension FigureReader {
  /// The regions whose cluster had no leader for 5 s in some run of such a result, with that time.
  var leaderlessRegions: [(name: String, downtime: Int64)] {
    outcome.runs.filter(\.periods.isEmpty).flatMap { $0.records(of: .leaderless) }.compactMap {
      record in
      guard let time = record.value.scalar, time >= 5_000_000_000 else { return nil }
      return record.labels[.cluster].flatMap(onlyRegion).map { ($0, time) }
    }
  }

  /// Excuses the longest lag by the downtime of the `leaderlessRegions`.
  func excusePooledLag(in card: inout Scorecard) {
    guard let longest = card[.lagLongest] else { return }
    let waiting = leaderlessRegions.filter {
      card[.lagAmongOthers] != nil || $0.name == longest.filter[.to]
    }
    card[.lagLongest]?.excuse(waiting.map(\.downtime).max() ?? 0)
  }

  /// Returns the longest downtime of etcd's writes, of its reads, or of all requests.
  func pooledDowntime(hasCalls: Bool) -> ScoreFigure? {
    // Calls count as reads in this downtime, but have a row of their own.
    let hasReads =
      !hasCalls || Metric.readLatencies.contains { $0 != .callLatency && outcome.hasData($0) }
    let ofWrites = longest(.unserved, Labels([.init(.operation, "write")]))
    let ofReads = hasReads ? longest(.unserved, Labels([.init(.operation, "read")])) : nil
    let ofAll = hasCalls ? nil : longest(.unserved)
    guard var worst = [ofWrites, ofReads, ofAll].reduce(nil, ScoreFigure.worse) else {
      return outcome.hasData(.unserved) ? nil : longestGapAsDowntime()
    }
    worst.affectsAllRequests = [ofWrites, ofReads].allSatisfy(worst.isMatched)
    return worst
  }

  /// Returns the downtime for a result of the first release, which has only the longest gap.
  private func longestGapAsDowntime() -> ScoreFigure? {
    guard var figure = longest(.outage) else { return nil }
    func downtime(of gap: Int64) -> Int64 { gap < SeedResult.shortestOutage ? 0 : gap }
    figure.value = figure.value.map(downtime)
    figure.bySeed = figure.bySeed.map { $0.map(downtime) }
    return figure
  }
}

extension SeedResult {
  /// Returns the nanoseconds of `phase`, and those of the rest of the measured time. The fault
  /// phase counts only while a fault or step is in force, if one lasts at all.
  func length(of phase: RunPhase, in outcome: Outcome) -> (Double, rest: Double) {
    let start = Double(measuredFrom ?? outcome.warmup)
    let total = Double(endTime) - start
    let normal = max(0, Double(disturbances.first?.from ?? endTime) - start)
    let disturbed = disturbances.reduce(0) { $0 + Double($1.to) - Double($1.from) }
    var (inForce, active, since): (Double, Int, Int64) = (0, 0, 0)
    for event in timeline {
      if event.kind == .faultStarted || event.kind == .stepStarted {
        if active == 0 { since = event.time }
        active += 1
      } else if event.kind == .faultEnded || event.kind == .stepEnded, active > 0 {
        active -= 1
        if active == 0 { inForce += Double(event.time) - Double(since) }
      }
    }
    if active > 0 { inForce += Double(endTime) - Double(since) }
    let length =
      switch phase {
      case .normal: normal
      case .fault: inForce > 0 ? inForce : disturbed
      case .after: total - normal - disturbed
      }
    return (length, total - length)
  }
}
