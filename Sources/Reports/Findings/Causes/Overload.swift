import FedsimResults
import FedsimStatistics

/// A period in which work was offered faster than it was completed.
package struct Overload {
  package enum Subject: Equatable {
    /// The requests to one cluster, which has a name if there are several.
    case requests(cluster: String?)
    case replication
  }

  /// The offered and the completed rate, in thousandths of a request or change per second. They are
  /// from the run with the median offered rate.
  package let offered: Int64
  package let achieved: Int64
  package let cause: RootCause
  package let subject: Subject
  /// The number of runs that have the overload.
  package let runCount: Int
  /// The start and the length of an overload that passes, in nanoseconds; nil for a lasting one.
  package let spike: (start: Int64, length: Int64)?
  /// The time that the rates of a lasting overload of replication cover, if that is less than most
  /// of the run. A backlog stops growing when new changes replace those that wait.
  package let timeOfGrowth: Int64?
  /// Whether the completed rate includes work that was offered during the warm-up.
  package let includesWarmUpBacklog: Bool

  /// Finds the cluster that fell furthest behind its clients' requests.
  package init?(ofRequestsIn outcome: Outcome) { self.init(outcome, ofRequests: true) }

  /// Finds a federation that fell behind the changes that it has to replicate.
  package init?(ofChangesIn outcome: Outcome) { self.init(outcome, ofRequests: false) }

  private init?(_ outcome: Outcome, ofRequests: Bool) {
    let found = outcome.runs.compactMap { Self.largestBacklog(in: $0, ofRequests: ofRequests) }
      .sorted { $0.offered < $1.offered }
    guard let median = found.dropFirst(found.count / 2).first, let kind = median.labels[.kind]
    else { return nil }
    // Copies that pile up behind a stalled connection or one slow fsync show no lack of capacity,
    // but a rate limit can be used up by the first steps of all changes.
    let rateLimits: [LagCause] = [.hubWriteLimit, .callLimit, .copyWriteLimit]
    if !ofRequests, median.achieved == 0, !rateLimits.map(\.rawValue).contains(kind) { return nil }
    if [LagCause.batchLimit, .copyWorkers].map(\.rawValue).contains(kind),
      median.length / 2 < outcome.histogram(.walFsync).max
    {
      return nil
    }
    let named = QueueKind(rawValue: kind)
    let queues: [QueueKind] =
      kind == LagCause.link.rawValue
      ? [.bandwidth, .window, .slowStart, .packetLoss] : [named].compactMap(\.self)
    let cluster = outcome.clusters.count == 1 ? nil : median.labels[.cluster] ?? ""
    let homes = ofRequests ? outcome.memberRegions(ofCluster: cluster) : []
    let longest = Bottleneck(
      in: outcome, .wholeRun, waitingAtLeast: 0, lasting: 0, touching: homes, where: queues.contains
    )
    let general = named?.cause(in: outcome) ?? LagCause(rawValue: kind)?.cause(in: outcome)
    guard let cause = longest?.cause ?? general else { return nil }
    (offered, achieved, self.cause) = (median.offered, median.achieved, cause)
    (subject, runCount) = (ofRequests ? .requests(cluster: cluster) : .replication, found.count)
    // The backlog of the warm-up is served first, and the totals of a report leave it out.
    let includesWarmUpBacklog =
      ofRequests
      ? Self.answersWarmUpRequests(median, in: outcome)
      : Self.deliversWarmUpChanges(median, in: outcome)
    // The backlog of a lasting overload stops growing once requests time out.
    let isSpike =
      median.start > outcome.warmup + 2_000_000_000
      && median.length * 2 < outcome.duration - median.start
    spike = isSpike ? (median.start, median.length) : nil
    let start = outcome.measurementStart(of: outcome.runs[0])
    let coversRun = median.length >= (outcome.duration - start) / 5 * 4
    timeOfGrowth = ofRequests || isSpike || coversRun ? nil : median.length
    self.includesWarmUpBacklog = includesWarmUpBacklog && !isSpike
  }

  private typealias OverloadRates = (
    labels: Labels, offered: Int64, achieved: Int64, start: Int64, length: Int64
  )

  /// Returns whether over a tenth of the answers in `overload` are to requests of the warm-up.
  private static func answersWarmUpRequests(_ overload: OverloadRates, in outcome: Outcome) -> Bool
  {
    let run = outcome.runs[0]
    let start = outcome.measurementStart(of: run)
    guard overload.start &- start < SeedResult.leastStall else { return false }
    let clients = run.records(of: .outage).filter {
      $0.labels[.cluster] == overload.labels[.cluster]
    }
    let regions = clients.compactMap { $0.labels[.region] }.map { Labels(.region, $0) }
    let uncounted = regions.reduce(Int128(0)) { sum, region in
      // The rate of successes includes the answers to the warm-up, but their number does not.
      let all = count(atRate: run.number(.okRate, region) ?? 0, over: run.endTime &- start)
      return sum + all - Int128(run.number(.operationsSucceeded, region) ?? 0)
    }
    return uncounted > 0 && uncounted * 10 > count(atRate: overload.achieved, over: overload.length)
  }

  /// Returns whether `overload` delivers over a tenth more changes than the totals count.
  private static func deliversWarmUpChanges(_ overload: OverloadRates, in outcome: Outcome) -> Bool
  {
    let counted = outcome.value(.changesDelivered, .value).merged ?? 0
    let start = outcome.measurementStart(of: outcome.runs[0])
    let expected = count(atRate: overload.achieved, over: outcome.duration - start)
    return overload.start < start && expected * 10 > Int128(counted) * 11
  }

  /// Returns the number of events in `nanoseconds` at a `rate` in thousandths per second.
  private static func count(atRate rate: Int64, over nanoseconds: Int64) -> Int128 {
    Int128(rate) * Int128(nanoseconds) / 1_000_000_000_000
  }

  /// Returns the overload of `run` whose backlog grew most; nil for none.
  private static func largestBacklog(in run: SeedResult, ofRequests: Bool) -> OverloadRates? {
    let offered = run.records.filter {
      $0.metric == .overloadOffered && $0.isRequestOverload == ofRequests
    }
    let rates: [OverloadRates] = offered.map { record in
      func value(_ metric: Metric) -> Int64 {
        run.records.first { $0.metric == metric && $0.labels == record.labels }?.scalar ?? 0
      }
      return (
        record.labels, record.scalar, value(.overloadAchieved), value(.overloadStart),
        value(.overloadDuration)
      )
    }
    // Release 0.2 did not record the length.
    func backlog(of overload: OverloadRates) -> Int128 {
      Int128(overload.offered &- overload.achieved) * Int128(max(1, overload.length))
    }
    return rates.max { backlog(of: $0) < backlog(of: $1) }
  }
}

extension Outcome {
  /// Returns the regions of the members of the cluster with this `name`, without their provider.
  fileprivate func memberRegions(ofCluster name: String?) -> [String] {
    let members = clusters.first { $0.name == name }?.members ?? []
    return members.compactMap(regionIndex(ofMember:)).map { withoutProvider(regions[$0]) }
  }
}
