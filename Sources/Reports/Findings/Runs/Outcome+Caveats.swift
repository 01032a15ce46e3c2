import FedsimResults
import FedsimSimKernel

// The reasons not to trust the figures of a run. Times are in nanoseconds.
extension Outcome {
  /// A fault that is in force for less than half of its period, whose figures then understate its
  /// harm; nil if none is.
  package var dilutedFault: (name: String, time: Int64, period: FaultPeriod)? {
    for period in periods {
      let faults = faults(in: period).filter { $0.start != nil }
      let names = faults.map(\.text).distinct
      // Never iterated.
      let repetitions = Dictionary(grouping: faults, by: \.text)
      for name in names where names.count + period.steps.count > 1 {
        let time = repetitions[name, default: []].reduce(0) { total, fault in
          total &+ min(fault.end ?? period.end, period.end) &- (fault.start ?? period.start)
        }
        // The effect of an instant fault can last for the whole period.
        if time > 0, time < period.length / 2 { return (name, time, period) }
      }
    }
    return nil
  }

  /// Returns whether the capacity matters but depends on CPU times that were never measured. It
  /// matters if the CPU is overloaded, or if a sweep `variesLoad`.
  package func dependsOnAssumedCPUTimes(variesLoad: Bool) -> Bool {
    let isCPUBound = Overload(ofRequestsIn: self)?.cause.kind == .queue(.processor)
    return (variesLoad || isCPUBound) && configuration.assumesCPUTimes
  }

  /// The end of a first election that distorts the measurement, and whether it lies inside the
  /// measured time; nil if none does.
  package var lateFirstElection: (end: Int64, isInside: Bool)? {
    let elections = runs.compactMap { run -> (elected: Int64, start: Int64)? in
      var clusters: Set<String> = []
      let first = run.timeline.filter {
        $0.kind == .leaderElected && clusters.insert($0.cluster).inserted
      }.last
      return first.map { ($0.time, measurementStart(of: run)) }
    }
    // Requests that queued up during a long election are still being served shortly after it.
    guard
      let (elected, start) = elections.max(by: { $0.elected - $0.start < $1.elected - $1.start }),
      elected > start || warmup > 0 && elected > start / 4 * 3
    else { return nil }
    return (elected, elected > start)
  }
}

extension [Outcome] {
  /// The number of runs that did not finish, and whether some scenario has no run that did; nil if
  /// the command was not interrupted.
  package var interruption: (runCount: Int, isCutShort: Bool)? {
    let incomplete = reduce(0) { $0 + $1.runs.count { !$0.isComplete } }
    let count = Swift.max(map(\.unfinishedRuns).max() ?? 0, incomplete)
    return count > 0 ? (count, contains { $0.complete.runs.isEmpty }) : nil
  }

  /// The longest lag of a promoted replica, most of which chance has kept free of writes.
  package var unsampledReplicaLag: Int64? {
    let lags = flatMap(\.runs).compactMap { run -> Int64? in
      guard let lag = run.number(.lagAtPromotion), let loss = run.number(.dataLoss) else {
        return nil
      }
      return loss < lag / 2 && lag >= 1_000_000 ? lag : nil
    }
    return lags.max()
  }

  /// The largest error of the users' downtime, if too few calls make that more than 15% and 5 s.
  package var uncertaintyOfDowntime: Int64? {
    let uncertain = compactMap { outcome -> Int64? in
      func median(_ metric: Metric, _ filter: Labels = .none) -> Int64 {
        let values = outcome.value(metric, .value, filter: filter).present.sorted()
        return values.isEmpty ? 0 : values[values.count / 2]
      }
      guard outcome.isDisturbed || median(.callsFailed) > 0 else { return nil }
      // Reports give the worst load, so another one matters only if it could be worse.
      let downtime = median(.callDowntime)
      let longest = outcome.labelValues(.load, of: .callDowntimeUncertainty).map {
        median(.callDowntime, Labels(.load, $0))
          + median(.callDowntimeUncertainty, Labels(.load, $0))
      }
      let uncertainty = (longest.max() ?? downtime) - downtime
      return uncertainty > Swift.max(5_000_000_000, downtime / 100 * 15) ? uncertainty : nil
    }
    return uncertain.max()
  }
}

extension ClientExperience {
  /// The number of samples below which a p99 is just their maximum.
  package static let minSamples: Int64 = 100

  /// The requests with the fewest samples, if those are too few for a p99.
  package var tooFewSamples: (kind: RequestKind, users: ClientGroup, count: Int64)? {
    let counts = kinds.prefix(2).flatMap { kind in
      baselineLatencies(kind).map { (kind: kind, users: $0.users, count: $0.latency.count) }
    }
    return counts.filter { $0.count < Self.minSamples }.min { $0.count < $1.count }
  }

  /// Whether much work was unfinished or given up at the end.
  package var hasBacklog: Bool {
    count(.operationsPending) > count(.operationsOffered) / 20
      || count(.changesPending) > count(.changesMade) / 20
      || [.changesLost, .leasesPending].contains { count($0) > 0 }
  }
}

extension Outcome {
  /// Whether the latencies include the faults, because an older fedsim did not record phases.
  package var poolsFaultsWithLatencies: Bool { !faults.isEmpty && topology.isEmpty }
}

extension [Outcome] {
  /// Whether the latencies of all results include their faults, or else those of none.
  package var areMeasuredAlike: Bool { Set(map(\.poolsFaultsWithLatencies)).count <= 1 }
}
