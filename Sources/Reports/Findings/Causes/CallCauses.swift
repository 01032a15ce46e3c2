import FedsimResults
import FedsimScorecards
import FedsimSimKernel

/// Divides the latency of calls in one period into their trips and commits.
struct CallCauses {
  @Indirect var outcome: Outcome
  let row: ScoreRow
  let figure: ScoreFigure

  private var period: RunPhase { figure.phase ?? .normal }

  /// The parts of the mean latency of the figure's load, or of the slowest load in its region.
  var breakdown: Breakdown? {
    let loads =
      figure.filter[.load] == nil
      ? outcome.labelValues(.load, of: .callsOffered).map { figure.filter.adding(.load, $0) }
      : [figure.filter]
    let means = loads.map {
      outcome.value(.callLatency, .mean, filter: $0, phase: period).merged ?? 0
    }
    guard let (load, mean) = zip(loads, means).max(by: { $0.1 < $1.1 }) else { return nil }
    let usual = parts(of: load, in: .normal, since: nil)
    var all = period == .normal ? usual : parts(of: load, in: period, since: usual)
    guard all.contains(where: { $0.amount > 0 }) else { return nil }
    let time = all.reduce(mean) { $0 &- $1.amount }
    let rest = Breakdown.Part(RootCause(.lookups), time)
    all.append(rest)
    let isOneOfSeveral = figure.filter[.load] != nil || means.count { $0 > 0 } > 1
    let subject = Breakdown.Subject(
      .call(load: isOneOfSeveral ? load[.load] ?? "" : nil), region: figure.region,
      occasion: outcome.occasion(period))
    var found = Breakdown(row, subject, all)
    guard period != .normal else { return found }
    found?.compare(withUsual: usual)
    // Failed attempts count in the means of the legs, so that a larger rest proves nothing.
    return found?.cause == rest.cause ? nil : found
  }

  /// Returns the records of the legs of the calls of `load` in `period`. If that period has none,
  /// those of all phases stand for it.
  private func legs(of load: Labels, in period: RunPhase) -> [MetricRecord] {
    let clients = Labels(load.pairs.filter { $0.name != .cluster })
    guard period != .normal else {
      return outcome.wholeRunRecords(.callLeg).filter { $0.labels.matches(clients) }
    }
    let all = outcome.runs.flatMap { $0.records(of: .callLeg, byPhase: true) }
      .filter { $0.labels.matches(clients) }
    let own = all.filter { $0.phase == period }
    return own.isEmpty ? all : own
  }

  /// Returns a part for each leg. In a fault, a trip counts only up to what distance or its `usual`
  /// time explain, and the rest is a part of its own.
  private func parts(of load: Labels, in period: RunPhase, since usual: [Breakdown.Part]?)
    -> [Breakdown.Part]
  {
    let legs = legs(of: load, in: period)
    var delay: Int64 = 0
    let parts = legs.map(\.labels).distinct.map { labels in
      let total = legs.filter { $0.labels == labels }.reduce(0) { $0 &+ $1.scalar }
      var part = part(labels, total / Int64(outcome.runs.count))
      guard let usual, period == .fault, let distance = distance(of: labels) else { return part }
      let explained = max(distance, usual.first { $0.component == part.component }?.amount ?? 0)
      // Jitter makes the mean trip a little longer than the median one.
      guard part.amount > explained &+ explained / 5, hasDelays else { return part }
      delay &+= part.amount - explained
      part.amount = explained
      return part
    }
    return parts + [.init(.delaysOnTheWay, causeOfDelay(delay), delay)]
  }

  /// Whether a fault slows down messages.
  private var hasDelays: Bool {
    outcome.configuration.has(.faultRTT) || outcome.configuration.has(.faultLoss)
  }

  /// Returns the fault that was measured to slow down messages by about `time`.
  private func causeOfDelay(_ time: Int64) -> RootCause {
    let found = Bottleneck(in: outcome, CauseScope(phases: [.fault]), waitingAtLeast: time / 20) {
      $0 == .linkDelay || $0 == .packetLoss
    }
    guard let found else { return .unexplained }
    return found.kind == .linkDelay ? found.cause : LagCause.retransmission.cause(in: outcome)
  }

  /// Returns the longest round trip that a leg can have without a fault; nil if it is not a trip.
  private func distance(of leg: Labels) -> Int64? {
    guard leg[.kind] != CallLeg.commit.rawValue else { return nil }
    let end = (leg[.to] ?? leg[.region]).flatMap(outcome.regions.firstIndex)
    return end.flatMap { outcome.roundTrips.dropFirst($0).first?.max() } ?? 0
  }

  private func part(_ leg: Labels, _ time: Int64) -> Breakdown.Part {
    let name = leg[.service] ?? ""
    let isToPrimary = outcome.configuration.service(name).replication != nil
    let region = outcome.withoutProvider(leg[.to] ?? "")
    let kind = leg[.kind].flatMap(CallLeg.init) ?? .entry
    let detail = CauseDetail.leg(kind, region: region, isToPrimary: isToPrimary)
    let names = kind == .hop ? [name, region] : kind == .commit ? [name] : []
    return Breakdown.Part(.shortName, RootCause(.leg(kind), detail, of: name, naming: names), time)
  }
}
