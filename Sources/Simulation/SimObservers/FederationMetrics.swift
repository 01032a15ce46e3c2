import FedsimFederation
import FedsimPlans
import FedsimResults
import FedsimSimClients
import FedsimSimEngine
import FedsimSimFederation
import FedsimSimKernel
import FedsimStatistics

/// Measures replication lag and its causes, and attributes the impact of faults to their regions.
struct FederationMetrics: Sendable {
  private let windows: Windows
  private let regionCount: Int
  /// The replication lag by window, and then by source region * region count + target region. That
  /// of the whole run stays empty, because it is the sum over the phases.
  private var lag: [[Histogram]]
  private var lagByPeriod: [LagByPeriod]
  private var lagPeriods: LagPeriodFinder
  /// The copies that will never arrive, by the same index of a pair of regions. Never iterated.
  private var lostCopies: [Int: UnansweredWork] = [:]
  var outages: ClusterOutages = ClusterOutages()
  /// The start of a fault or step that no sample has seen yet; nil if there is none.
  var newDisruption: SimTime?
  /// The period of the change that was recorded last.
  private var periodOfLastChange: Int?
  /// The time of the last sample before the first fault, if that sample found an overload.
  private var overloadBeforeFaults: SimTime?
  private(set) var longestLag: LongestDelays
  private(set) var lagCauses: LagSampler?
  private var lagAccounts: LagAccounts?
  /// The fault to which impact without a fault of its own is attributed; nil before the first.
  private var latestFault: RegionalFault?
  /// The durations of each kind of impact, by the region of the fault that caused it.
  private var impacts: [(region: Int?, kind: String, times: Histogram)] = []
  /// Whether the run has reached a situation in which each invariant could be violated.
  private var isTested: [Bool] = FederationInvariant.allCases.map { _ in false }

  init(_ context: ClientContext) {
    let plan = context.engine.plan
    (windows, regionCount) = (Windows(plan, of: .syncLag), plan.regions.count)
    let pairs = Array(repeating: Histogram(), count: regionCount * regionCount)
    lag = Array(repeating: pairs, count: windows.all.count)
    lagByPeriod = Array(repeating: LagByPeriod(), count: plan.federation == nil ? 0 : pairs.count)
    lagPeriods = LagPeriodFinder(
      pairCount: lagByPeriod.count, sharesHub: context.federation?.setup.strategy.carrier == .push)
    longestLag = LongestDelays(plan)
    guard let federation = context.federation else { return }
    let sampler = LagSampler(federation, isDisturbed: !plan.faults.isEmpty || !plan.steps.isEmpty)
    lagCauses = sampler
    lagAccounts = LagAccounts(usual: sampler.usualWait, pairCount: pairs.count)
  }

  /// The names of the invariants that nothing in the run could have violated.
  var untestedInvariants: [String] {
    FederationInvariant.allCases.filter { !isTested[$0.rawValue] }.map(\.name)
  }

  mutating func markTested(invariant number: Int) { isTested[number] = true }

  mutating func consume(
    _ observation: FederationObservation, _ slowdowns: Slowdowns, _ engine: Engine
  ) {
    switch observation {
    case .replicated(
      let from, let to, let duration, let acknowledged, let link, let atHub, let unassigned,
      let object):
      let downtime = outages.downtime(of: link, from: engine.now - duration, to: engine.now)
      let copy = LagAccounts.Copy(
        object: object, link: link, pair: from * regionCount + to, lag: duration, atHub: atHub,
        unassigned: unassigned, hadOutage: downtime > .zero)
      let slowdown = slowdowns.isEmpty ? nil : largestSlowdown(of: copy, slowdowns, engine)
      lagAccounts?.divide(copy, slowdown: slowdown, at: engine.now)
      let addedDelay = slowdown?.added ?? .zero
      let change = LagPeriodFinder.Change(
        pair: copy.pair, made: acknowledged, lag: duration,
        obstacle: duration >= OutageMeter.shortestOutage ? lagAccounts?.mainObstacle : nil,
        wasSlowed: addedDelay >= LagPeriodFinder.notableSlowdown)
      let part = part(of: change, engine.disruptions)
      lagByPeriod[copy.pair].record(duration, downtime: downtime, in: part)
      periodOfLastChange = part.position.period
      lagAccounts?.record(copy, in: part)
      for window in 1..<windows.all.count where windows.contain(acknowledged, window) {
        lag[window][from * regionCount + to].record(duration.nanoseconds)
      }
      longestLag.record(duration, to: to, madeAt: acknowledged)
    case .held(let object, let hold): lagAccounts?.holds.record(hold, of: object, at: engine.now)
    case .delivered(let object): lagAccounts?.holds.forget(object)
    case .copyLost(let from, let to, let acknowledged):
      lostCopies[from * regionCount + to, default: UnansweredWork()]
        .recordFailure(of: .syncLag, due: acknowledged, in: windows)
    case .faultBegan(let fault) where fault != latestFault:
      latestFault = fault
      record(.struck, at: fault.at)
    case .impact(let kind, let duration, let fault):
      if let fault = fault ?? latestFault { record(kind, duration, of: fault) }
    case .impactSince(let kind, let fault):
      if let fault = fault ?? latestFault { record(kind, engine.now - fault.at, of: fault) }
    case .faultBegan, .rollout, .served: break
    }
  }

  /// Returns the part of the run for which the lag of `change` counts.
  private mutating func part(of change: LagPeriodFinder.Change, _ disruptions: Disruptions)
    -> RunPart
  {
    // Without the backlog of an overload, only the few fastest changes would count as normal.
    if let overloadBeforeFaults, change.made <= overloadBeforeFaults, change.obstacle == .queue {
      return RunPart(.normal, .outside)
    }
    var part = disruptions.part(ofRequestFrom: change.made)
    part.position = lagPeriods.position(of: change, own: part.position, disruptions.periods)
    return part
  }

  /// Records `harm` with the time since the latest fault, if there has been one.
  mutating func record(_ harm: FaultImpact, at now: SimTime) {
    if let latestFault { record(harm.rawValue, now - latestFault.at, of: latestFault) }
  }

  private mutating func record(_ kind: String, _ duration: SimDuration, of fault: RegionalFault) {
    let known = impacts.firstIndex { $0.region == fault.region && $0.kind == kind }
    if known == nil { impacts.append((fault.region, kind, Histogram())) }
    impacts[known ?? impacts.count - 1].times.record(duration.nanoseconds)
  }

  /// Returns the link or disk on the way of `copy` that a fault has slowed down most, if any.
  @inline(never) private func largestSlowdown(
    of copy: LagAccounts.Copy, _ slowdowns: Slowdowns, _ engine: Engine
  ) -> (wait: LagWait, added: SimDuration)? {
    let start = engine.now - copy.lag
    var all: [(wait: LagWait, added: SimDuration)] = []
    for (from, to) in lagCauses?.hops(of: copy.link) ?? [] {
      let (sender, receiver) = (engine.region(of: from), engine.region(of: to))
      let links = [sender * regionCount + receiver, receiver * regionCount + sender]
      all += links.map { (LagWait(.queue(.linkDelay)), slowdowns.delay(ofLink: $0, since: start)) }
      for cluster in [from, to] {
        all += engine.groups[cluster].members.map {
          (LagWait(.queue(.slowDisk), at: cluster), slowdowns.delay(ofDiskAt: $0, since: start))
        }
      }
    }
    return all.filter { $0.added > .zero }.max { $0.added < $1.added }
  }

  /// Records the links that the fault or step which began at `start` has interrupted.
  private mutating func recordInterruptions(since start: SimTime, _ context: ClientContext) {
    let periods = context.engine.disruptions.periods
    guard let federation = context.federation, let lagCauses, let period = periods.latest,
      periods.interrupts[period]
    else { return }
    let links = lagCauses.interruptedLinks(federation.transport, context.engine).filter {
      // A cluster can still be electing its leader after an earlier fault.
      $0.isSevered || !outages.isDown($0.link, sinceBefore: start)
    }
    let pairs = links.map { link, _ in
      context.engine.region(of: link.origin) * regionCount
        + context.engine.region(of: link.importer)
    }
    lagPeriods.recordInterruption(of: pairs, in: period, at: start)
  }

  mutating func sampleLag(_ context: ClientContext) {
    guard let federation = context.federation else { return }
    if let start = newDisruption.take() { recordInterruptions(since: start, context) }
    let waits = lagCauses?.sample(
      federation.transport, federation.replication, federation.shared,
      in: context.engine.disruptions.part(ofRequestFrom: context.now), context.engine)
    if let waits { lagAccounts?.record(waits, at: context.now) }
    guard !context.engine.disruptions.hasOccurred else { return }
    overloadBeforeFaults = lagCauses?.isOverloaded == true ? context.now : nil
  }

  /// Records that the last change, which was made at `time`, is still missing when the run ends.
  func markMissing(
    _ labels: Labels, madeAt time: SimTime, age: SimDuration, in records: inout RunRecords
  ) {
    if let period = periodOfLastChange {
      records[period: period].markUnrecovered(.syncLag, .none, age: age)
    }
    for window in windows.all.indices where windows.contain(time, window) {
      records.markCutShort(.syncLag, labels, age: age, window: windows.all[window])
    }
  }

  func addMetrics(until end: SimTime, _ context: ClientContext, to records: inout RunRecords) {
    let plan = context.engine.plan
    lagCauses?.addMetrics(context.engine.plan, to: &records)
    lagAccounts?.addMetrics(plan, to: &records)
    outages.addMetrics(until: end, context.engine, to: &records)
    for pair in lagByPeriod.indices {
      let (from, to) = pair.quotientAndRemainder(dividingBy: regionCount)
      lagByPeriod[pair].addMetrics(plan.labels(from: from, to: to), to: &records)
      lostCopies[pair]?.addMetrics(plan.labels(from: from, to: to), to: &records)
      for (window, pairs) in zip(windows.all, lag).dropFirst() {
        records.add(.syncLag, plan.labels(from: from, to: to), pairs[pair], window: window)
      }
    }
    for (region, kind, times) in impacts {
      let name = region.map { plan.regions[$0].name } ?? "-"
      records.add(.aftermath, Labels([.init(.region, name), .init(.kind, kind)]), times)
    }
  }
}
