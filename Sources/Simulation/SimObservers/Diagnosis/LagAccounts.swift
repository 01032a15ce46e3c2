import FedsimFederation
import FedsimKeyValue
import FedsimPlans
import FedsimResults
import FedsimSimEngine
import FedsimSimFederation
import FedsimSimKernel

/// Divides the lag of each copy into what that copy has waited for. The waits add up to it exactly.
struct LagAccounts: Sendable {
  /// A copy that has arrived, or is still missing when the run ends.
  struct Copy {
    let object: KeyID
    let link: FederationLink
    /// The index of the pair of its regions.
    let pair: Int
    let lag: SimDuration
    /// The first part of `lag`, in which the hub had not written its Work.
    let atHub: SimDuration
    /// The first part of `atHub`, in which the object was not meant for this cluster.
    let unassigned: UnassignedTime?
    /// Whether one of its clusters was down meanwhile.
    let hadOutage: Bool
  }

  /// The copies between two regions in one part of the run.
  private struct Account: Sendable {
    var count: Int64 = 0
    var sum: TimeByCause<LagWait> = TimeByCause()
    var slowest: TimeByCause<LagWait> = TimeByCause()
    var longestLag: SimDuration = .zero

    mutating func add(_ waits: TimeByCause<LagWait>, lag: SimDuration) {
      count += 1
      sum.add(waits)
      if lag > longestLag { (slowest, longestLag) = (waits, lag) }
    }
  }

  /// The waits that consist of trips and commits, which a slow link or disk makes longer.
  private static let travel: [WaitKind] = [LagCause.transit, .claims, .writeRoundTrips].map(
    WaitKind.lag)
  private static let transit: LagWait = LagWait(.lag(.transit))
  /// The most time that a hub's own commits explain, unless a fault slows down its disks.
  private static let longestCommits: SimDuration = .seconds(2)

  var holds: WorkHolds = WorkHolds()
  private let usual: LagWait
  private var hub: LagTimeline = LagTimeline(usual: transit)
  /// The links that lack copies and have had another wait than the usual one. Never iterated.
  private var links: [FederationLink: LagTimeline] = [:]
  private var lastSample: SimTime = .zero
  /// The accounts by pair of regions, without and with an outage of a cluster.
  private var accounts: [ByRunPart<Account>]
  /// A buffer for the waits of one copy.
  private var waits: TimeByCause<LagWait> = TimeByCause()

  init(usual: LagWait, pairCount: Int) {
    self.usual = usual
    accounts = Array(repeating: ByRunPart(Account()), count: pairCount * 2)
  }

  mutating func record(_ sample: LagWaits, at now: SimTime) {
    hub.record(sample.atHub ?? Self.transit, since: lastSample, at: now)
    var earlier = links
    links = [:]
    for (link, wait) in sample.onLinks {
      guard wait != usual || earlier[link] != nil else { continue }
      var timeline = earlier.removeValue(forKey: link) ?? LagTimeline(usual: usual)
      timeline.record(wait, since: lastSample, at: now)
      links[link] = timeline
    }
    lastSample = now
  }

  /// The obstacle that took the most time of the copy that was divided last; nil if its other waits
  /// took longer.
  var mainObstacle: LagObstacle? {
    var obstacles = TimeByCause<LagObstacle?>()
    for (wait, time) in waits.parts { obstacles.add(time, to: wait.obstacle) }
    return obstacles.largest ?? nil
  }

  /// Finds the waits of a copy that arrives at `now`. `slowdown` is the fault that slows down its
  /// way most.
  mutating func divide(
    _ copy: Copy, slowdown: (wait: LagWait, added: SimDuration)?, at now: SimTime
  ) {
    let departure = now - copy.lag + copy.atHub
    waits.removeAll()
    var assigned = now - copy.lag
    if let unassigned = copy.unassigned {
      for (cause, length) in unassigned.waits {
        let time = min(length, departure - assigned)
        waits.add(time, to: LagWait(.lag(cause)))
        assigned = assigned + time
      }
    }
    if assigned < departure {
      if let held = holds.timeline(of: copy.object, until: now) {
        addWaits(of: held, on: copy.link, from: assigned, to: departure)
      } else {
        hub.addWaits(from: assigned, to: departure, to: &waits)
      }
    }
    let unlabeled =
      copy.atHub > Self.longestCommits ? waits[Self.transit] - Self.longestCommits : .zero
    if !links.isEmpty, let timeline = links[copy.link] {
      timeline.addWaits(from: departure, to: now, to: &waits)
      // These two hold up only some changes of their link, and those for long.
      for cause in [LagCause.skipped, .clockAhead] where copy.lag < OutageMeter.shortestOutage {
        waits.move(waits[LagWait(.lag(cause))], from: LagWait(.lag(cause)), to: usual)
      }
    } else {
      waits.add(now - departure, to: usual)
    }
    if let slowdown { assignTime(to: slowdown.wait, whichAdds: slowdown.added, pair: copy.pair) }
    if unlabeled > .zero {
      waits.move(min(unlabeled, waits[Self.transit]), from: Self.transit, to: LagWait(.unexplained))
    }
  }

  /// Adds `copy`, which must have been divided last, to the accounts of `part`.
  mutating func record(_ copy: Copy, in part: RunPart) {
    assert(waits.total == copy.lag, "the waits of a copy must add up to its lag")
    accounts[copy.pair * 2 + (copy.hadOutage ? 1 : 0)][part].add(waits, lag: copy.lag)
  }

  /// Adds the waits at the hub of a copy whose Work has been `held` back at times.
  @inline(never) private mutating func addWaits(
    of held: LagTimeline, on link: FederationLink, from start: SimTime, to end: SimTime
  ) {
    let times = [start] + held.changes(after: start, before: end) + [end]
    for (from, to) in zip(times, times.dropFirst()) {
      for (hold, time) in held.waits(from: from, to: to).parts {
        guard hold != WorkHolds.none, case .lag(let cause) = hold.kind else {
          waits.add(hub.waits(from: from, to: to).scaled(to: time))
          continue
        }
        let onWay = (links[link] ?? hub).waits(from: from, to: to).scaled(to: time)
        for (wait, time) in onWay.parts {
          waits.add(time, to: cause.yields(to: wait) ? wait : hold)
        }
      }
    }
  }

  /// Gives a slow link or disk the time for which the copy has traveled longer than is usual.
  private mutating func assignTime(to slow: LagWait, whichAdds added: SimDuration, pair: Int) {
    guard usual == Self.transit else {
      // The wait for a round of gossip varies by itself. Only one trip or commit follows it.
      return waits.move(min(waits[usual], added * 2), from: usual, to: slow)
    }
    let before = accounts[pair * 2][RunPart(.normal, .outside)]
    for wait in Self.travel.map({ LagWait($0) }) {
      let excess = waits[wait] - before.sum[wait] / max(1, before.count)
      if excess > .zero, added.explains(excess / 2) { waits.move(excess, from: wait, to: slow) }
    }
  }

  /// Adds the sums and the slowest copy of each pair of regions, in each part of the run.
  func addMetrics(_ plan: Plan, to records: inout RunRecords) {
    for (index, parts) in accounts.enumerated() {
      let (from, to) = (index / 2).quotientAndRemainder(dividingBy: plan.regions.count)
      let hadOutage = index % 2 == 1
      func labeled(_ waits: TimeByCause<LagWait>) -> [(Labels, Int64)] {
        waits.parts.filter { $0.time > .zero }.map { wait, time in
          let place = plan.labels(cluster: wait.cluster, from: from, to: to, kind: wait.kind.name)
          return (place, time.nanoseconds)
        }
      }
      func slowest(where isWanted: (RunPart) -> Bool) -> [(Labels, Int64)] {
        let account = parts.all.filter { isWanted($0.part) }.map(\.value)
          .max { $0.longestLag < $1.longestLag }
        return labeled(account?.slowest ?? TimeByCause()).map { labels, time in
          (hadOutage ? labels.adding(.operation, "withOutage") : labels, time)
        }
      }
      for (labels, time) in slowest(where: { _ in true }) {
        records.count(.longestLagWait, labels, time)
      }
      for (labels, time) in slowest(where: { $0.phase == .normal }) {
        records.count(.longestLagWait, labels, time, phase: .normal)
      }
      for (part, account) in parts.all {
        for (labels, time) in labeled(account.sum) {
          records.count(.lagWait, labels, time)
          // As in `LagByPeriod`, a copy that has waited for an outage counts in no period.
          records.count(
            .lagWait, labels, time, in: hadOutage ? RunPart(part.phase, .outside) : part)
        }
        guard parts.all.first(where: { $0.part.position == part.position })?.part == part else {
          continue
        }
        for (labels, time) in slowest(where: { $0.position == part.position }) {
          records.count(.longestLagWait, labels, time, at: part.position)
        }
      }
    }
  }
}
