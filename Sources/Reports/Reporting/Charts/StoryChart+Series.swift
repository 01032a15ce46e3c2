import FedsimFindings
import FedsimResults
import FedsimScorecards
import FedsimSimKernel
import FedsimStatistics

// The series that a story chart draws of one run.
extension StoryChart {
  /// Returns the longest delay of the changes to each receiving region, the worst first.
  static func delays(of metric: Metric, in run: SeedResult) -> [SeriesRecord] {
    run.series.filter { $0.metric == metric }.map(\.asAgeOfBacklog).sorted {
      $0.highest > $1.highest
    }
  }

  /// Returns a percentile of the latency of each region, the slowest first, or that of all clients
  /// if the run does not tell their regions apart.
  static func latencies(of metric: Metric, _ statistic: Statistic, in run: SeedResult)
    -> [SeriesRecord]
  {
    let places = run.series.filter { $0.metric == metric }.map(\.labels).distinct
    let regions = places.filter { $0[.region] != nil }
    return (regions.isEmpty ? places : regions)
      .compactMap { run.chartedSeries(of: metric, statistic, $0) }.sorted {
        $0.highest > $1.highest
      }
  }

  /// Returns the share of successes of each region that has failures, the worst first.
  package static func successes(in run: SeedResult, ofCalls: Bool) -> [SeriesRecord] {
    var all = run.series.filter { $0.metric == .callOKRatio }
    let commands = run.series.filter { $0.metric == .apiCommands }
    var hasHealthyRegions = false
    if !ofCalls, !commands.isEmpty {
      all = commands.map { series in
        var share = series
        let failed =
          run.summedSeries(of: .apiFailed, series.labels)?.values ?? series.values.map { _ in 0 }
        share.values = zip(series.values, failed).map {
          $0 ?? 0 > 0 ? 1_000_000 - partsPerMillion($1 ?? 0, of: $0 ?? 0) : nil
        }
        return share.withoutSuccess(during: run.downPeriods(of: .apiDowntime, series.labels))
      }
    } else if !ofCalls || all.isEmpty && commands.isEmpty {
      let regions = run.records(of: .unserved).compactMap { $0.labels[.region] }.distinct
      // The first release did not record when its requests failed.
      if regions.isEmpty, run.number(.operationsFailed) ?? 0 > 0 { return [] }
      let senders = regions.map { Labels(.region, $0) }.filter { run.sends(calls: ofCalls, $0) }
      let places = [Labels.none] + (regions.count > 1 ? senders : [])
      all = places.compactMap { run.chartedSeries(of: .okRatio, .value, $0) }
      // A region without failures has no series.
      hasHealthyRegions = all.count < places.count
    }
    // A lone region needs no name.
    if all.count == 1, !hasHealthyRegions { all[0].labels = .none }
    if all.contains(where: { $0.labels[.region] != nil }) {
      all.removeAll { $0.labels[.region] == nil }
    }
    func failures(_ series: SeriesRecord) -> Double {
      series.values.reduce(0) { $0 + 1e6 - Double($1 ?? 1_000_000) }
    }
    let failing = all.filter { failures($0) > 0 }.sorted { failures($0) > failures($1) }
    // A run without failures records no share.
    return failing.isEmpty ? [run.fullShare()].compactMap(\.self) : failing
  }

  /// Returns the time in which a member that is still catching up has kept up with its cluster; nil
  /// unless `figure`, the length of that catch-up, has been cut short. The member fell behind with
  /// the fault or step at whose end its catch-up began.
  static func timeUpToDate(before figure: ScoreFigure, in run: SeedResult) -> SeriesRecord? {
    guard figure.isUnrecovered, let age = figure.value else { return nil }
    let start = run.endTime &- age
    let cause = run.disruptions.first { disruption in
      disruption.end.map { ($0 &- start).magnitude <= age / 100 } ?? false
    }
    let behind = ExpectRule.Window(from: cause?.start.time ?? start, to: .max)
    return run.fullShare(figure.region.map { Labels(.region, $0) } ?? .none)?
      .withoutSuccess(during: [behind])
  }

  /// Returns the time in which some cluster can deploy; nil if the run has not recorded when that
  /// is.
  static func deployments(in run: SeedResult) -> SeriesRecord? {
    let outages = run.downtimes.filter { $0.metric == .deployBlocked }.flatMap(\.periods)
    guard !outages.isEmpty || run.number(.deployBlocked) == 0 else { return nil }
    return run.fullShare()?.withoutSuccess(during: outages)
  }

  /// Returns the share of the pods that run; nil if the run has no pods.
  static func pods(in run: SeedResult) -> SeriesRecord? {
    if var capacity = run.lowestCapacity {
      capacity.labels = .none
      return capacity
    }
    guard let total = run.number(.podsTotal), total > 0 else { return nil }
    guard var stopped = run.stoppedPods else {
      return run.number(.podsStopped) == 0 ? run.fullShare() : nil
    }
    stopped.values = stopped.values.map { max(0, 1_000_000 - partsPerMillion($0 ?? 0, of: total)) }
    return stopped
  }
}

extension SeedResult {
  /// Returns whether the clients in `region` make calls, or else other requests. A run without any
  /// calls counts as having both.
  fileprivate func sends(calls: Bool, _ region: Labels) -> Bool {
    guard number(.callsOffered) != nil else { return true }
    let called = number(.callsOffered, region) ?? 0
    guard !calls else { return called > 0 }
    // The two counts can differ by the calls that are in flight when the run ends.
    let others = (number(.operationsOffered, region) ?? 0) &- called
    return others > called / 100
  }
}
