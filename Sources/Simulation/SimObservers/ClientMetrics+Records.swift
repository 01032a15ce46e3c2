import FedsimFederation
import FedsimPlans
import FedsimResults
import FedsimSimClients
import FedsimSimEngine
import FedsimSimKernel
import FedsimStatistics

extension ClientMetrics {
  /// The regions that have measured clients of etcd, ascending.
  private var clientRegions: [Int] {
    Set(plan.loads.filter(plan.isMeasuredAtEtcd).map(\.region)).ordered()
  }

  /// Adds the metrics of the whole run and of each window. Those of the queues must be in `records`
  /// already, because pending requests count as failures of an overloaded cluster.
  func addMetrics(
    until end: SimTime, leaderTrouble: [ClusterID], to records: inout RunRecords
  ) {
    let isOverloaded =
      records.metrics.contains(where: \.isRequestOverload)
      && loads.contains(where: \.unanswered.hasStalledWork)
    for (index, window) in windows.all.enumerated() {
      addLatencies(window: window, to: &records) { tally, metric in
        guard window == nil else { return tally.windowLatencies[index][metric] }
        return tally.parts.all.reduce(into: Histogram()) { $0.merge($1.value.latencies[metric]) }
      }
      let from = max(window?.from ?? 0, measuredFrom.nanoseconds)
      let length = Int128(max(1, min(window?.to ?? .max, end.nanoseconds) - from))
      for region in clientRegions {
        let sum = Counts(summing: loads.filter { $0.region == region }.map { $0.counts[index] })
        let counted = sum.offered - (isOverloaded ? 0 : sum.pending)
        let hasUpdates = plan.loads.contains { load in
          load.region == region && load.mix.contains { $0.operation == .update }
        }
        records.add(
          plan.labels(region: region),
          [
            .operationsOffered: sum.offered, .operationsSucceeded: sum.succeeded,
            .operationsFailed: sum.failed, .operationsPending: sum.pending,
            .okRatio: counted > 0 ? sum.succeeded * 1_000_000 / counted : nil,
            .unavailable: window == nil ? availability[region].unservedShare : nil,
            .okRate: Int64(Int128(sum.completed) * 1_000_000_000_000 / length),
            .writeRate: Int64(Int128(sum.completedWrites) * 1_000_000_000_000 / length),
            .conflicts: hasUpdates ? sum.conflicts : nil,
          ], window: window)
        addCountsByLoad(in: region, window: index, isOverloaded: isOverloaded, to: &records)
        for (error, count) in sum.errors.ordered(by: { $0.key.text < $1.key.text }) {
          records.add(
            plan.labels(region: region, kind: error.text), [.errors: count], window: window)
        }
      }
    }
    addMetricsOfLoads(to: &records)
    // Without any disturbance, the longest gap between successes is ordinary latency.
    let isUndisturbed =
      leaderTrouble.isEmpty && phases.disturbances.isEmpty
      && loads.allSatisfy { $0.counts[0].failed == 0 }
    for region in clientRegions {
      records.add(plan.labels(region: region), [.absent: absences[region].total?.nanoseconds])
      for cluster in Set(loads.filter { $0.region == region }.map(\.cluster)).ordered() {
        let isSpared =
          plan.spares(cluster.number) && !leaderTrouble.contains(cluster)
          && loads.allSatisfy { $0.cluster != cluster || $0.counts[0].failed == 0 }
        addOutages(of: cluster, in: region, isUndisturbed: isUndisturbed || isSpared, to: &records)
      }
      for target in Set(loads.filter { $0.region == region }.map(\.target)).ordered() {
        for (kind, meter) in outages[target][region].kinds {
          let labels = plan.labels(cluster: target, region: region).adding(
            .operation, kind.rawValue)
          add(meter, as: .kindDowntime, stages: .kindDowntimeStage, labels, to: &records)
        }
      }
    }
  }

  /// Adds what each load has measured over the whole run.
  private func addMetricsOfLoads(to records: inout RunRecords) {
    for (tally, load) in zip(loads, plan.loads) {
      let labels = plan.labels(cluster: tally.cluster, region: tally.region)
        .adding(.load, load.name)
      tally.unanswered.addMetrics(labels, to: &records)
      for (_, own) in tally.parts.all {
        records.merge(.remoteReadTrip, labels, own.remoteReadTrips)
        for (kind, count) in failuresByKind(own, labels) {
          records.count(.failedOfKind, kind, count)
        }
      }
      for (kind, meter) in tally.outages?.kinds ?? [] {
        let own = labels.adding(.operation, kind.rawValue)
        records.add(own, [.loadDowntime: meter.downtime.nanoseconds])
        records.addDowntime(.loadDowntime, own, meter.gaps)
        guard meter.unrecovered > .zero else { continue }
        records.markCutShort(.loadDowntime, own, age: meter.unrecovered)
      }
    }
  }

  /// Returns the records of `Metric.failedOfKind` for the `measured` requests of a load.
  private func failuresByKind(_ measured: PhaseMeasurements, _ load: Labels) -> [(Labels, Int64)] {
    let failed = zip(Self.latencyMetrics, measured.failures).filter { $1 > 0 }
    return failed.map { (load.with(kind: $0.rawValue), $1) }
  }

  /// Adds the counts of each load, if an expectation needs them.
  private func addCountsByLoad(
    in region: Int, window index: Int, isOverloaded: Bool, to records: inout RunRecords
  ) {
    guard plan.needsMetricsByLoad else { return }
    for (tally, load) in zip(loads, plan.loads)
    where tally.region == region && plan.isMeasuredAtEtcd(load) {
      let sum = tally.counts[index]
      let counted = sum.offered - (isOverloaded ? 0 : sum.pending)
      records.add(
        Labels(plan.labels(region: region).pairs + [.init(.load, load.name)]),
        [
          .operationsOffered: sum.offered, .operationsSucceeded: sum.succeeded,
          .operationsFailed: sum.failed, .operationsPending: sum.pending,
          .okRatio: counted > 0 ? sum.succeeded * 1_000_000 / counted : nil,
        ], window: windows.all[index])
    }
  }

  /// Adds the latencies and counts of each phase and each period.
  func addMetricsOfParts(to records: inout RunRecords) {
    let regions = clientRegions
    for (tally, load) in zip(loads, plan.loads) {
      let labels = plan.labels(cluster: tally.cluster, region: tally.region).adding(
        .load, load.name)
      for (part, own) in tally.parts.all {
        for (metric, latencies) in zip(Self.latencyMetrics, own.latencies) {
          records.merge(metric, labels, latencies, in: part)
        }
        records.merge(.remoteReadTrip, labels, own.remoteReadTrips, in: part)
        for (kind, count) in failuresByKind(own, labels) {
          records.count(.failedOfKind, kind, count, in: part)
        }
        if regions.contains(tally.region) { add(own.counts, of: tally.region, part, to: &records) }
      }
    }
    // A phase without requests has counts too.
    for phase in RunPhase.allCases {
      for region in regions { add(Counts(), of: region, RunPart(phase, .outside), to: &records) }
    }
  }

  private func add(_ counts: Counts, of region: Int, _ part: RunPart, to records: inout RunRecords)
  {
    let labels = plan.labels(region: region)
    let offered = counts.succeeded + counts.failed + counts.pending
    records.count(.operationsOffered, labels, offered, in: part)
    records.count(.operationsSucceeded, labels, counts.succeeded, in: part)
    records.count(.operationsFailed, labels, counts.failed, in: part)
    records.count(.operationsPending, labels, counts.pending, in: part)
    for (error, count) in counts.errors.ordered(by: { $0.key.text < $1.key.text }) {
      records.count(.errors, labels.with(kind: error.text), count, at: part.position)
    }
  }

  /// Adds the distribution that `histogram` returns for each load and index in `latencyMetrics`.
  private func addLatencies(
    window: ExpectRule.Window?, to records: inout RunRecords,
    histogram: (LoadMeasurements, Int) -> Histogram
  ) {
    for (tally, load) in zip(loads, plan.loads) {
      let pairs = plan.labels(cluster: tally.cluster, region: tally.region).pairs
      let labels = Labels(pairs + [.init(.load, load.name)])
      for (index, metric) in Self.latencyMetrics.enumerated() {
        records.add(metric, labels, histogram(tally, index), window: window)
      }
    }
  }

  private func addOutages(
    of cluster: ClusterID, in region: Int, isUndisturbed: Bool, to records: inout RunRecords
  ) {
    let (labels, found) = (plan.labels(cluster: cluster, region: region), outages[cluster][region])
    let isHealthy = isUndisturbed && found.directions.allSatisfy { $0.downtime == .zero }
    let longest = found.directions.map(\.longestGap.nanoseconds).max()
    records.add(labels, [.outage: isHealthy ? 0 : longest])
    for (kind, meter) in [(nil, found.all), ("read", found.reads), ("write", found.writes)] {
      let own = kind.map { labels.adding(.operation, $0) } ?? labels
      add(meter, as: .unserved, stages: .downtimeStage, own, to: &records)
    }
  }

  private func add(
    _ meter: OutageMeter, as metric: Metric, stages: Metric, _ labels: Labels,
    to records: inout RunRecords
  ) {
    records.add(labels, [metric: meter.downtime.nanoseconds])
    if labels[.operation] != nil { records.addDowntime(metric, labels, meter.gaps) }
    records.markUnrecovered(metric, labels, age: meter.unrecovered)
    if meter.unrecovered > .zero, let stage = meter.stages.finalStage {
      records.markStillBlocked(stages, labels.with(kind: stage.rawValue))
    }
    assert(
      meter.stages.total.reduce(.zero) { $0 + $1.time } == meter.downtime,
      "the stages of a downtime must add up to it")
    let members = meter.gaps.isEmpty ? [] : plan.qualifiedMemberNames
    for (wait, time) in meter.stages.total {
      let own = labels.with(kind: wait.stage.rawValue).adding(.to, members[wait.member.number])
      records.count(stages, own, time.nanoseconds)
      guard metric == .kindDowntime else { continue }
      let part = RunPart(wait.position.phase, wait.position)
      records.count(stages, own, time.nanoseconds, in: part)
      guard let delay = wait.delay else { continue }
      let place = plan.labels(from: delay.from, to: delay.to, kind: delay.kind.name)
      records.count(.slowRequestWait, Labels(labels.pairs + place.pairs), time.nanoseconds)
      records.count(
        .slowRequestWait, Labels(labels.pairs + place.pairs), time.nanoseconds, in: part)
    }
  }
}

extension ClientMetrics.Counts {
  fileprivate init(summing parts: [Self]) {
    self.init()
    for part in parts {
      offered += part.offered
      succeeded += part.succeeded
      failed += part.failed
      pending += part.pending
      completed += part.completed
      completedWrites += part.completedWrites
      conflicts += part.conflicts
      errors.merge(part.errors, uniquingKeysWith: +)
    }
  }
}

extension Plan {
  /// Returns whether `load` counts in the metrics of etcd's clients. End users and the requests of
  /// steps have results of their own.
  func isMeasuredAtEtcd(_ load: LoadPlan) -> Bool { !isEndUsers(load) && !load.isClientOfSteps }
}
