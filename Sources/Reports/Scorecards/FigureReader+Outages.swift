import FedsimResults

/// The downtime of one load's users in one region, in the worst seed.
package struct CallOutage: Equatable, Sendable {
  /// The figure, whose filter has the region and the load.
  package var downtime: ScoreFigure
  /// The share of the calls that failed in that time, in parts per million; nil in old results.
  package var share: Int64?

  /// The seconds of a complete outage that would fail as many calls.
  package var severity: Double {
    Scorecard.extent(of: downtime, in: .nanoseconds) * Double(share ?? 1_000_000) / 1e6
  }
}

// The figures of outages, each with the load, the cluster or the service that it concerns.
extension FigureReader {
  private static let lost: Labels = Labels.none.with(kind: Blocker.clusterLost.rawValue)

  /// The clusters that were lost as a whole; none if no cluster remained.
  var lostClusters: [String] {
    let all = outcome.labelValues(.cluster, of: .apiDowntime)
    let lost = all.filter {
      outcome.hasData(.apiDowntimeBy, filter: Self.lost.adding(.cluster, $0))
    }
    return lost.count < all.count ? lost : []
  }

  var callOutages: [CallOutage] {
    var (found, seen): ([CallOutage], Set<Labels>) = ([], [])
    for record in outcome.runs.flatMap({ $0.records(of: .callDowntime) })
    where record.value.scalar ?? 0 > 0 && record.labels[.region] == region ?? record.labels[.region]
      && seen.insert(record.labels).inserted
    {
      guard
        var figure = computed(
          .callDowntime, record.labels, number: { $0.number(.callDowntime, record.labels) })
      else { continue }
      figure.markUnrecovered { outcome.runs[$0].areUsersStillDown(record.labels) }
      found.append(
        CallOutage(
          downtime: figure,
          share: outcome.runs[figure.worstRun].number(.callOutageShare, record.labels)))
    }
    return found
  }

  /// Returns the highest share of failed calls in any of `outages`.
  func shareOfFailedCalls(in outages: [CallOutage]) -> ScoreFigure? {
    worstRegion(of: .callOutageShare) { filter in
      var figure = worstSeed(.callOutageShare, filter)
      figure?.value =
        outages.filter { $0.downtime.filter.matches(filter) }.compactMap(\.share).max() ?? 0
      return figure
    }
  }

  /// Returns the API downtime of the worst cluster among the users that match `filter`.
  func apiDowntime(_ filter: Labels, without lost: [String]) -> ScoreFigure? {
    let clusters = outcome.labelValues(.cluster, of: .apiDowntime)
    guard clusters.count > 1 else { return worstSeed(.apiDowntime, filter) }
    return clusters.map { cluster in
      let own = filter.adding(.cluster, cluster)
      return lost.contains(cluster)
        ? withoutLostClusters(.apiDowntime, parts: .apiDowntimeBy, own)
        : worstSeed(.apiDowntime, own)
    }.reduce(nil, ScoreFigure.worse)
  }

  /// Returns a time without those of its `parts` that are due to the loss of a whole cluster.
  func withoutLostClusters(_ metric: Metric, parts: Metric, _ filter: Labels = .none)
    -> ScoreFigure?
  {
    var figure = computed(metric, filter) { run in
      run.number(metric, filter).map {
        max(0, $0 &- (run.number(parts, Labels(filter.pairs + Self.lost.pairs)) ?? 0))
      }
    }
    figure?.markUnrecovered { run in
      outcome.runs[run].remainingBlockers(of: parts, filter).contains { !$0.matches(Self.lost) }
    }
    return figure
  }

  /// Returns the figure of `metric` for each service.
  func byService(_ metric: Metric) -> [ScoreFigure] {
    outcome.labelValues(.service, of: metric).compactMap {
      worstSeed(metric, Labels.none.adding(.service, $0))
    }
  }
}

extension Scorecard {
  /// Returns for each service of `outcome` the time for which its pods are missing.
  package static func missingPods(in outcome: Outcome) -> [ScoreFigure] {
    FigureReader(outcome: outcome, region: nil).byService(.capacityLostFor)
  }

  /// The outage that gives the figure of `ScoreRow.callDowntime`; nil if there is none.
  package var longestCallOutage: CallOutage? {
    callOutages.first {
      $0.downtime.value == self[.callDowntime]?.value
        && $0.downtime.filter.matches(self[.callDowntime]?.filter ?? .none)
    }
  }

  /// The outage to speak of first: the longest one, unless another fails clearly more calls.
  package var mainCallOutage: CallOutage? {
    guard let worst = callOutages.max(by: { $0.severity < $1.severity }) else { return nil }
    return longestCallOutage.flatMap { $0.severity * 1.25 >= worst.severity ? $0 : nil } ?? worst
  }
}
