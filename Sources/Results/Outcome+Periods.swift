import FedsimSimKernel

// Reports compute a fault's figures and causes from an outcome that has only that fault's period.
extension Outcome {
  /// The periods of all seeds, in order of time. Those that overlap in any seed are joined. Results
  /// before 0.8 have none.
  package var periods: [FaultPeriod] {
    var joined: [FaultPeriod] = []
    for next in runs.flatMap(\.periods).map(\.period) {
      let related = joined.filter(next.corresponds) + [next]
      var union = FaultPeriod()
      union.faults = Set(related.flatMap(\.faults)).sorted()
      union.steps = Set(related.flatMap(\.steps)).sorted()
      union.windows = related.count > 2 ? next.windows : related[0].windows
      joined.removeAll(where: next.corresponds)
      joined.append(union)
    }
    return joined.sorted { $0.start < $1.start }
  }

  /// The faults of the period to which the outcome is limited, or else all faults.
  package var faultsInFocus: [FaultSummary] { focus.map(faults(in:)) ?? faults }

  package func faults(in period: FaultPeriod) -> [FaultSummary] {
    period.faults.filter(faults.indices.contains).map { faults[$0] }
  }

  /// Returns this outcome without the measurements and settings of other periods. Those from before
  /// the first fault remain as the phase `normal`.
  ///
  /// A harm that lasts `length` nanoseconds can run into further periods, which are then included.
  package func limited(to period: FaultPeriod?, lasting length: Int64 = 0) -> Outcome {
    guard let period, focus == nil else { return self }
    let reached = periods.filter { $0.start > period.start && $0.start &- period.start < length }
    var limited = self
    var wanted = period
    wanted.faults += reached.flatMap(\.faults)
    wanted.steps += reached.flatMap(\.steps)
    limited.focus = wanted
    limited.runs = runs.map { $0.limited(to: wanted) }
    let own = runs.flatMap(\.periods).filter { $0.period.corresponds(to: wanted) }
    let foreign = (own.first?.foreignSettings ?? []).filter { key in
      own.allSatisfy { $0.foreignSettings.contains(key) }
    }
    if !foreign.isEmpty { limited.settings = settings.filter { !foreign.contains($0.key) } }
    return limited
  }
}

extension SeedResult {
  /// The rates of an overload belong to the periods that it overlaps. Every period keeps its start
  /// and duration, because its backlog can outlast it.
  private static let overloadRates: [Metric] = [.overloadOffered, .overloadAchieved]

  /// Returns the times from each start of `period` until the next start of any period, ascending.
  package func reach(of period: FaultPeriod) -> [ExpectRule.Window] {
    let all = periods.map(\.period)
    let starts = all.flatMap(\.windows).map(\.from).sorted()
    return all.filter(period.corresponds).flatMap(\.windows).sorted().map { window in
      let next = starts.partitionIndex { $0 > window.from }
      return .init(from: window.from, to: next < starts.count ? starts[next] : endTime)
    }
  }

  fileprivate func limited(to period: FaultPeriod) -> SeedResult {
    let own = periods.filter { $0.period.corresponds(to: period) }
    let (ownRecords, reach) = (own.flatMap(\.records), reach(of: period))
    var run = self
    run.disturbances = own.flatMap(\.period.windows).sorted()
    run.downtimes = own.flatMap(\.downtimes)
    run.phased = phased.filter { $0.phase == .normal } + ownRecords.filter { $0.phase != nil }
    run.phasedAttributions =
      phasedAttributions.filter { $0.phase == .normal } + own.flatMap(\.attributions)
    run.timeline = timeline.filter { event in
      let endsDisruption = event.kind == .faultEnded || event.kind == .stepEnded
      return endsDisruption || reach.covers(event.time)
    }

    // The changes that are still missing at the end may all be those of other periods.
    let stalled = ownRecords.filter { $0.metric == .unrecovered }.map { $0.labels[.kind] }
    let delivered = [Metric.syncLag, .watchDelay].map(\.rawValue).filter { !stalled.contains($0) }
    run.cutShort = cutShort.filter { !delivered.contains($0.metric.rawValue) }

    let replaced = Set(PeriodResult.metrics)
    var kept = records.filter { record in
      if record.metric == .unrecovered { return !delivered.contains(record.labels[.kind] ?? "") }
      guard Self.overloadRates.contains(record.metric) else {
        return !replaced.contains(record.metric)
      }
      return reach.overlap(with: overload(at: record.labels)) > 0
    }
    for var record in ownRecords where replaced.contains(record.metric) {
      record.phase = nil
      kept.append(record)
    }
    run.records = kept
    return run
  }

  /// Returns the time in which the backlog of the overload with the labels `place` grew.
  func overload(at place: Labels) -> ExpectRule.Window {
    let start = number(.overloadStart, place) ?? 0
    return .init(from: start, to: start &+ (number(.overloadDuration, place) ?? 0))
  }
}
