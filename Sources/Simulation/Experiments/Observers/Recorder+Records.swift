import Federation
import Plans
import RaftCore
import Results
import SimKernel
import Statistics

extension Recorder {
  /// Returns the metric records of the run, together with `others`, in ascending order.
  func records(
    groups: PlaceTable<ClusterID, Group>, simulatedUntil end: SimTime, adding others: [MetricRecord]
  ) -> [MetricRecord] {
    var result = others
    let isOverloaded = others.contains(where: \.isRequestOverload)
    for w in 0...windows.count {
      let window = w == 0 ? nil : windows[w - 1]
      appendLatencies(window: w == 0 ? nil : w - 1, to: &result)
      appendCounts(w, window, until: end, isOverloaded: isOverloaded, to: &result)
      appendErrors(w, window, to: &result)
      watches.append(w, window, self, to: &result)
    }
    appendOutages(groups, to: &result)
    appendGroups(groups, to: &result)
    appendSteps(groups, to: &result)
    appendDisks(to: &result)
    appendTraffic(to: &result)
    appendLeases(to: &result)
    federation.append(plan, to: &result)
    return result.sorted(by: Self.precedes)
  }

  static func precedes(_ a: MetricRecord, _ b: MetricRecord) -> Bool {
    if a.metric != b.metric { return a.metric.rawValue < b.metric.rawValue }
    if a.labels != b.labels { return a.labels < b.labels }
    switch (a.window, b.window) {
    case (nil, nil): return false
    case (nil, _): return true
    case (_, nil): return false
    case (let x?, let y?): return x < y
    }
  }

  /// Returns the metric records of each phase; none for a run that nothing disturbed.
  func phasedRecords() -> [MetricRecord] {
    guard !service.disturbances.isEmpty else { return [] }
    var result: [MetricRecord] = []
    for phase in RunPhase.allCases {
      appendLatencies(phase: phase, to: &result)
      for region in plan.regions.indices {
        let own = phaseCounts.indices.filter { plan.loads[$0].region == region }
        guard !own.isEmpty else { continue }
        let labels = Labels([.init(.region, plan.regions[region].name)])
        let counts = own.map { phaseCounts[$0][phase.index] }
        let succeeded = counts.reduce(0) { $0 + $1.succeeded }
        let failed = counts.reduce(0) { $0 + $1.failed }
        let pending = counts.reduce(0) { $0 + $1.pending }
        for (metric, value) in [
          (Metric.operationsOffered, succeeded + failed + pending),
          (.operationsSucceeded, succeeded),
          (.operationsFailed, failed), (.operationsPending, pending),
        ] {
          result.append(
            MetricRecord(metric: metric, labels: labels, phase: phase, value: .scalar(value)))
        }
      }
    }
    return result.sorted(by: Self.precedes)
  }

  /// Appends the latencies of a window, of a phase or, without either, of the whole run.
  private func appendLatencies(
    window: Int? = nil, phase: RunPhase? = nil, to result: inout [MetricRecord]
  ) {
    for (l, load) in zip(latency.indices, plan.loads) {
      for (m, metric) in Self.latencyMetrics.enumerated() {
        let cells = latency[l][m]
        var histogram: Histogram
        if let window {
          histogram = cells[RunPhase.allCases.count + window]
        } else if let phase {
          histogram = cells[phase.index]
        } else {
          histogram = cells[0]
          for other in RunPhase.allCases.dropFirst() { histogram.merge(cells[other.index]) }
        }
        guard histogram.count > 0 else { continue }
        let labels = Labels([
          .init(.cluster, plan.groups[groupOfLoad[l]].name), .init(.load, load.name),
          .init(.region, plan.regions[load.region].name),
        ])
        result.append(
          MetricRecord(
            metric: metric, labels: labels, window: window.map { windows[$0] }, phase: phase,
            value: .distribution(histogram)))
      }
    }
  }

  private func appendCounts(
    _ w: Int, _ window: ExpectRule.Window?, until end: SimTime, isOverloaded: Bool,
    to result: inout [MetricRecord]
  ) {
    let from = max(window?.from ?? 0, measuredFrom.nanoseconds)
    let span = max(1, min(window?.to ?? .max, end.nanoseconds) - from)
    for region in plan.regions.indices {
      var sum = LoadCounts()
      for (l, load) in zip(counts.indices, plan.loads) where load.region == region {
        sum.offered += counts[l][w].offered
        sum.succeeded += counts[l][w].succeeded
        sum.failed += counts[l][w].failed
        sum.pending += counts[l][w].pending
        sum.completed += counts[l][w].completed
        sum.completedWrites += counts[l][w].completedWrites
      }
      guard plan.loads.contains(where: { $0.region == region }) else { continue }
      let labels = Labels([.init(.region, plan.regions[region].name)])
      func add(_ metric: Metric, _ value: Int64) {
        result.append(
          MetricRecord(metric: metric, labels: labels, window: window, value: .scalar(value)))
      }
      func rate(_ count: Int64) -> Int64 {
        Int64(Int128(count) * 1_000_000_000_000 / Int128(span))
      }
      add(.operationsOffered, sum.offered)
      add(.operationsSucceeded, sum.succeeded)
      add(.operationsFailed, sum.failed)
      add(.operationsPending, sum.pending)
      let counted = sum.offered - (isOverloaded ? 0 : sum.pending)
      if counted > 0 { add(.okRatio, sum.succeeded * 1_000_000 / counted) }
      if window == nil, let share = availability[region].unservedShare { add(.unavailable, share) }
      add(.okRate, rate(sum.completed))
      add(.writeRate, rate(sum.completedWrites))
    }
  }

  private func appendOutages(
    _ groups: PlaceTable<ClusterID, Group>, to result: inout [MetricRecord]
  ) {
    // Without any disturbance, the longest gap between successes is ordinary latency.
    let isUndisturbed =
      service.disturbances.isEmpty && counts.allSatisfy { $0[0].failed == 0 }
      && groups.allSatisfy { $0.leadership.leaderless == .zero && $0.watch.elected <= 1 }
    let members = plan.groups.flatMap { group in group.members.map { "\(group.name)/\($0.name)" } }
    for (g, group) in zip(outages.indices, plan.groups) {
      for region in plan.regions.indices
      where groupOfLoad.indices.contains(where: {
        plan.loads[$0].region == region && groupOfLoad[$0] == g
      }) {
        let labels = Labels([
          .init(.cluster, group.name), .init(.region, plan.regions[region].name),
        ])
        let found = outages[g][region]
        func add(_ metric: Metric, _ labels: Labels, _ time: SimDuration) {
          result.append(
            MetricRecord(metric: metric, labels: labels, value: .scalar(time.nanoseconds)))
        }
        let isHealthy = isUndisturbed && max(found.reads.unserved, found.writes.unserved) == .zero
        add(.outage, labels, isHealthy ? .zero : max(found.reads.longest, found.writes.longest))
        for (kind, meter) in [(nil, found.all), ("read", found.reads), ("write", found.writes)] {
          let pairs = labels.pairs + (kind.map { [.init(.operation, $0)] } ?? [])
          add(.unserved, Labels(pairs), meter.unserved)
          for (wait, time) in meter.stages.total {
            let stage: [Labels.Pair] = [
              .init(.kind, wait.stage.rawValue), .init(.to, members[wait.member.number]),
            ]
            add(.downtimeStage, Labels(pairs + stage), time)
          }
        }
      }
    }
    for (region, time) in absent.enumerated() {
      guard let time else { continue }
      let labels = Labels([.init(.region, plan.regions[region].name)])
      result.append(
        MetricRecord(metric: .absent, labels: labels, value: .scalar(time.nanoseconds)))
    }
  }

  private func appendGroups(_ groups: PlaceTable<ClusterID, Group>, to result: inout [MetricRecord])
  {
    for group in groups {
      let labels = Labels([.init(.cluster, group.plan.name)])
      let rows: [(Metric, Int64)] = [
        (.commits, group.commits),
        (.elections, Int64(max(0, group.watch.elected - 1))),
        (.leaderChanges, Int64(group.watch.changes)),
        (.leaderless, group.leadership.leaderless.nanoseconds),
        (.preVotes, Int64(group.watch.preVotes)),
        (.candidacies, Int64(group.watch.candidacies)),
        (.term, Int64(clamping: group.highestTerm.rawValue)),
        (.databaseSize, group.databaseSize),
      ]
      for (metric, value) in rows {
        result.append(MetricRecord(metric: metric, labels: labels, value: .scalar(value)))
      }
      for region in Set(group.plan.members.map(\.region)).sorted() {
        let led = group.members.filter {
          group.plan.members[group.position(of: $0)].region == region
        }.reduce(SimDuration.zero) { $0 + (group.watch.ledFor[$1] ?? .zero) }
        result.append(
          MetricRecord(
            metric: .led,
            labels: Labels(labels.pairs + [.init(.region, plan.regions[region].name)]),
            value: .scalar(led.nanoseconds)))
      }
    }
  }

  private func appendDisks(to result: inout [MetricRecord]) {
    let tables: [(Metric, PlaceTable<ClusterID, [Histogram]>)] = [
      (.walFsync, fsync), (.backendCommit, backendCommits), (.catchUp, catchUps),
      (.startUp, startUps),
    ]
    for (g, group) in zip(fsync.indices, plan.groups) {
      for (metric, table) in tables {
        for (r, region) in plan.regions.enumerated() where table[g][r].count > 0 {
          result.append(
            MetricRecord(
              metric: metric,
              labels: Labels([.init(.cluster, group.name), .init(.region, region.name)]),
              value: .distribution(table[g][r])))
        }
      }
    }
  }

  private func appendTraffic(to result: inout [MetricRecord]) {
    let n = plan.regions.count
    if traffic.allSatisfy({ $0.allSatisfy { $0.messages == 0 } }) {
      result.append(MetricRecord(metric: .wanBytes, labels: .none, value: .scalar(0)))
      result.append(MetricRecord(metric: .wanMessages, labels: .none, value: .scalar(0)))
    }
    for kind in TrafficKind.all {
      for from in 0..<n {
        for to in 0..<n where traffic[kind.index][from * n + to].messages > 0 {
          let cell = traffic[kind.index][from * n + to]
          let labels = Labels([
            .init(.from, plan.regions[from].name), .init(.to, plan.regions[to].name),
            .init(.kind, kind.name),
          ])
          result.append(
            MetricRecord(metric: .wanBytes, labels: labels, value: .scalar(cell.bytes)))
          result.append(
            MetricRecord(metric: .wanMessages, labels: labels, value: .scalar(cell.messages)))
        }
      }
    }
  }
}
