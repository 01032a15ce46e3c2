import FedsimResults
import FedsimStatistics

// A latency is that of answered requests. It must not stand for a region that gets no answers, nor
// for requests that were answered only because a lost quorum returned.
extension FigureReader {
  /// The causes of downtime in which no request can be answered, however long its client waits.
  private static let hopelessCauses: [String] =
    [DowntimeStage.noQuorum, .unreachable, .pinnedMember, .memberCutOff].map(\.rawValue)
    + [Blocker.controlPlaneDown, .partition].map(\.rawValue)

  /// Returns a figure without a value if there are any `unansweredPlaces`.
  func unanswered(_ metric: Metric, _ statistic: Statistic, _ phase: RunPhase, _ filter: Labels)
    -> ScoreFigure?
  {
    let down = unansweredPlaces(metric, statistic, phase, filter)
    guard let first = down.first else { return nil }
    var figure = ScoreFigure(value: nil, metric: metric)
    (figure.statistic, figure.phase, figure.isUnanswered) = (statistic, phase, true)
    figure.period = outcome.focus
    figure.filter = Labels(filter.pairs + first.pairs.filter { $0.name == .region })
    let regions = Set(placesOfDowntime(for: metric).map { $0[.region] })
    guard regions.count > 1 else { return figure }
    figure.region = first[.region]
    figure.isEverywhere = Set(down.map { $0[.region] }) == regions
    return figure
  }

  /// Returns the labels of the clients that are down for half of `phase`, or most of whose requests
  /// fail in a fault. For a p99, a hundredth of the time without a quorum is enough.
  func unansweredPlaces(
    _ metric: Metric, _ statistic: Statistic, _ phase: RunPhase, _ filter: Labels
  ) -> [Labels] {
    guard metric != .syncLag, metric != .watchDelay else { return [] }
    return placesOfDowntime(for: metric).filter { place in
      let clients = Labels(filter.pairs + place.pairs.filter { $0.name != .operation })
      return outcome.runs.contains { run in
        isDown(place, for: metric, statistic, in: phase, run)
          || phase == .fault && failsMostly(metric, place, clients, run)
      } && sends(metric, clients)
    }
  }

  /// Returns the labels under which the downtime of the requests of `metric` is recorded.
  private func placesOfDowntime(for metric: Metric) -> [Labels] {
    let (downtime, operation) = downtimeMetric(for: metric)
    let lost = lostClusters
    var seen: Set<Labels> = []
    return outcome.runs.flatMap { $0.records(of: downtime) }.map(\.labels).filter { labels in
      labels[.operation] == operation && labels[.region] == region ?? labels[.region]
        && !lost.contains(labels[.cluster] ?? "") && seen.insert(labels).inserted
    }
  }

  /// Returns the metric of the downtime of the requests whose latency is `metric`, and the value of
  /// its label `operation`.
  private func downtimeMetric(for metric: Metric) -> (Metric, operation: String?) {
    switch metric {
    case .callLatency: (.callDowntime, nil)
    case .apiWrite, .apiRead: (.apiDowntime, nil)
    default: (outcome.requestDowntime, metric.operation(in: outcome.requestDowntime))
    }
  }

  /// Returns whether `clients` send requests of `metric`, as far as their answered ones tell.
  private func sends(_ metric: Metric, _ clients: Labels) -> Bool {
    let alike = [Metric.writeLatencies, Metric.readLatencies].first { $0.contains(metric) } ?? []
    return metric == .callLatency || outcome.hasData(metric, filter: clients)
      || !alike.contains { outcome.hasData($0, filter: clients) }
  }

  private func isDown(
    _ place: Labels, for metric: Metric, _ statistic: Statistic, in phase: RunPhase,
    _ run: SeedResult
  ) -> Bool {
    let downtime = downtimeMetric(for: metric).0
    var time = Double(run.number(downtime, place) ?? 0)
    guard time > 0 else { return false }
    // Overloaded pods fail many calls, but the others have a latency. The share is in millionths.
    if metric == .callLatency, run.number(.callOutageShare, place) ?? 0 < 900_000 { return false }
    let stages = run.records(of: downtime.stages ?? .apiDowntimeBy).filter {
      $0.labels.matches(place) && Self.hopelessCauses.contains($0.labels[.kind] ?? "")
    }
    let hopeless =
      metric == .callLatency ? 0 : stages.reduce(0) { $0 + Double($1.value.scalar ?? 0) }
    // Kubernetes has only the downtime of writes, which can fail while reads succeed.
    if metric == .apiRead { time = hopeless }
    let gaps = run.downPeriods(of: downtime, place)
    if outcome.focus != nil {
      let length = Double(run.disturbances.totalLength)
      time = min(time, gaps.reduce(0) { $0 + Double(run.disturbances.overlap(with: $1)) })
      guard phase == .fault, length > 0 else { return false }
      return time * 2 >= length || statistic == .p99 && min(time, hopeless) * 100 >= length
    }
    // Slow answers that come in bursts leave many short gaps, and those answers have a latency.
    if let longest = gaps.map(\.length).max() { time = min(time, max(Double(longest), hopeless)) }
    let (length, rest) = run.length(of: phase, in: outcome)
    guard length > 0 else { return false }
    guard phase == .fault else { return (time - rest) * 2 >= length }
    return time * 2 >= length || statistic == .p99 && hopeless * 100 >= length
  }

  /// Returns whether most requests of `clients` fail in the fault. The counts cover all operations,
  /// so those of `metric` must also have downtime at `place`, or no latency at all.
  private func failsMostly(_ metric: Metric, _ place: Labels, _ clients: Labels, _ run: SeedResult)
    -> Bool
  {
    // The share of failed calls is diluted in a short outage, which leaves no latency at all.
    guard metric != .callLatency else {
      return run.number(.callDowntime, place) ?? 0 > 0
        && run.histogram(metric, filter: clients, phase: .fault) == nil
    }
    let origin = Labels(
      place.pairs.filter { $0.name == .region || isKubernetes && $0.name == .cluster })
    func count(_ metric: Metric) -> Double {
      run.records(of: metric, byPhase: true).reduce(0) {
        $0 + ($1.phase == .fault && $1.labels.matches(origin) ? Double($1.value.scalar ?? 0) : 0)
      }
    }
    let (failed, all) =
      isKubernetes
      ? (count(.apiFailed), count(.apiCommands))
      : (count(.operationsFailed), count(.operationsOffered))
    guard failed * 2 > all else { return false }
    return metric != .apiRead && run.number(downtimeMetric(for: metric).0, place) ?? 0 > 0
      || run.histogram(metric, filter: clients, phase: .fault) == nil
        && run.histogram(metric, filter: clients, phase: .normal) != nil
  }

  /// Records whether a downtime that is about as long in all regions is at the same time in them.
  func markSimultaneous(_ figure: inout ScoreFigure?) {
    guard let own = figure, own.isEverywhere, let metric = own.metric, let value = own.value,
      !outcome.runs[own.worstRun].downtimes.isEmpty
    else { return }
    let filter = Labels(own.filter.pairs.filter { $0.name != .region })
    let common = outcome.runs[own.worstRun].downPeriods(of: metric, filter)
    let time = common.reduce(0) { $0 + Double($1.to) - Double($1.from) }
    figure?.isSimultaneous = time >= 0.8 * Double(value)
  }
}

extension Metric {
  /// The latencies of the requests to etcd that go to its leader to change something, and of reads.
  package static let writeLatencies: [Metric] = [.writeLatency, .updateLatency, .keepAliveLatency]
  package static let readLatencies: [Metric] = [
    .readLatency, .staleReadLatency, .resolveLatency, .callLatency,
  ]

  /// The metric that divides this downtime of etcd's clients into stages; nil for any other.
  package var stages: Metric? {
    self == .kindDowntime ? .kindDowntimeStage : self == .unserved ? .downtimeStage : nil
  }

  /// Returns the label `operation` under which `downtime` counts the requests with this latency.
  package func operation(in downtime: Metric) -> String {
    let own: [Metric: RequestClass] = [
      .staleReadLatency: .serializableRead, .resolveLatency: .lookup, .keepAliveLatency: .keepAlive,
    ]
    let pooled: RequestClass = Self.writeLatencies.contains(self) ? .write : .read
    return (downtime == .kindDowntime ? own[self] ?? pooled : pooled).rawValue
  }
}
