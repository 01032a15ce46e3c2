import FedsimResults
import FedsimScorecards
import FedsimStatistics
import FedsimText

// The rows that the scorecard lacks: those of a scenario's own steps and loads, and of discovery.
extension ScreenTable {
  var ownRows: [Row] {
    // Convergence needs a lag within 2 s, which a federation that is always slower never has.
    let canConverge = table.cards[0][.lagTail]?.value ?? 0 <= 2_000_000_000
    let recovery: [Metric] =
      (canConverge ? [.convergence] : []) + [.federationResyncs, .watchResumes, .watchRelists]
    let metrics: [Metric] = [.conflicts, .lostUpdateRatio] + (designs.count > 1 ? [] : recovery)
    let others = metrics.compactMap { worst($0.entry.title, $0) }
    return stepRows + rateRows + others + discoveryRows
  }

  private var stepRows: [Row] {
    let rollouts = values(.load, of: .rolloutPods)
    // A single rollout has a row of the scorecard.
    let shownRollouts = rollouts.prefix(hasOwnSteps && rollouts.count > 1 ? 4 : 0)
    let kinds = values(.kind, of: .stepTime).filter { !$0.hasSuffix("Deployment") }.prefix(4)
    return shownRollouts.compactMap { worst("step \($0)", .rolloutTime, Labels(.load, $0)) }
      + kinds.compactMap { worst("step \($0), longest", .stepTime, Labels(.kind, $0)) }
  }

  /// The rate of each closed loop, which is a result and not a setting.
  private var rateRows: [Row] {
    let requests = RequestKind.allCases.map(\.metric)
    let loops = requests.flatMap { values(.load, of: $0) }.distinct.filter { load in
      designs.contains { $0.outcome.settings[.closedLoopClients, of: load] != nil }
    }
    return loops.prefix(3).flatMap { load -> [Row] in
      let metric = requests.first { values(.load, of: $0).contains(load) } ?? .writeLatency
      let periods = designs.map { $0.outcome.period(ofLoad: load) }
      let period = (periods.common(\.self) ?? nil).map { ", \(PlainNumber.range($0.from, $0.to))" }
      let name = "successes per second\(loops.count > 1 ? " of \(load)" : "")"
      if designs.allSatisfy({ !$0.card.periods.isEmpty }) {
        return ratesByPeriod(of: load, name, metric)
      }
      let label = name + (period ?? (table.isDisturbed ? ", whole run" : ""))
      let whole = row(label, of: metric) { $0.successRate(ofLoad: load).map(Overload.rateText) }
      return [whole].compactMap(\.self)
    }
  }

  /// Returns the rates of a closed loop before the faults and in each period.
  private func ratesByPeriod(of load: String, _ label: String, _ metric: Metric) -> [Row] {
    let cells = designs.map { design -> [Span] in
      let rates = times.map { time in
        let period = time.phase == .normal ? nil : time.period ?? design.card.periods[0]
        return design.outcome.limited(to: period).successRate(ofLoad: load, in: time.phase)
      }
      return zip(times, rates).map { time, rate in
        guard let rate else { return Span("-", .faint) }
        let hasFallen = time.phase == .fault && rate < (rates[0] ?? 0) / 4 * 3
        return Span(rate == 0 ? "none" : Overload.rateText(rate), hasFallen ? .harm : .plain)
      }
    }
    guard designs.count > 1 else {
      return [Row(label: label, cells: cells[0], layout: .byPeriod, metric: metric)]
    }
    let shown = times.indices.filter { time in
      time == 0 || time == 1 && !hasSeveralPeriods || cells.contains { $0[time].style == .harm }
    }
    return shown.prefix(4).map { time in
      Row(
        label: label, cells: cells.map { $0[time] }, layout: .byColumn, metric: metric,
        time: times[time])
    }
  }

  private var discoveryRows: [Row] {
    let label = "discovery after an export, longest"
    let unchanged = row(label, of: .discoveryLag) {
      $0.value(.endpointChanges, .value).present.max() == 0 ? "no change" : nil
    }
    let dead =
      worst("dead endpoint called for", .callsToDeadFor)
      ?? worst("dead endpoint returned for", .resolveWrongFor)
    let hasSteps = designs.contains {
      $0.outcome.runs.first?.services.contains { !$0.requests.isEmpty } == true
    }
    var discovered = worst(label, .discoveryLag) ?? (dead == nil && !hasSteps ? unchanged : nil)
    discovered?.source = .lagTail
    let empty = table.harms.contains(.emptyLookups) ? nil : worst("empty lookups", .resolveEmpty)
    return [discovered, dead, empty].compactMap(\.self)
  }

  private func values(_ label: LabelName, of metric: Metric) -> [String] {
    designs.flatMap { $0.outcome.labelValues(label, of: metric) }.distinct
  }

  /// Returns a row with the highest value of `metric` in any seed; nil if that is always zero.
  private func worst(_ label: String, _ metric: Metric, _ filter: Labels = .none) -> Row? {
    row(label, of: metric) { outcome in
      if metric == .rolloutTime, outcome.total(.rolloutsUnfinished, filter: filter) > 0 {
        return "unfinished"
      }
      let ending = outcome.isOngoing(metric, filter) ? ", ongoing" : ""
      // A design in which every object has one writer loses no update.
      let isShared = metric == .lostUpdateRatio && table.cards.contains { $0[.lostUpdates] != nil }
      let worst = outcome.value(metric, .max, filter: filter).present.max() ?? (isShared ? 0 : nil)
      return worst.map { Quantity(metric.entry.unit).plainText($0) + ending }
    }
  }

  private func row(_ label: String, of metric: Metric, _ text: (Outcome) -> String?) -> Row? {
    let isDivided = metric != .convergence && columns.first?.divides(metric) == true
    let texts = (isDivided ? columns : designs).map { text($0.outcome) }
    guard texts.contains(where: { $0 ?? "none" != "none" }) else { return nil }
    return Row(
      label: label, cells: texts.map { Span($0 ?? "-") },
      layout: texts.count > 1 ? .byColumn : .whole, metric: metric)
  }
}

extension Outcome {
  /// Returns the time in which a closed loop runs; nil if that is the whole run.
  fileprivate func period(ofLoad load: String) -> ExpectRule.Window? {
    let ends = settings[.loadPeriod, of: load]?.split(separator: "..").compactMap {
      Int64($0.prefix(while: \.isNumber))
    }
    guard let ends, ends.count == 2 else { return nil }
    return ExpectRule.Window(from: ends[0], to: min(ends[1], duration))
  }

  /// Returns the successes of `load` in thousandths per second of the measured time in which it
  /// runs, or of one `phase` of that time; nil if it does not run then.
  fileprivate func successRate(ofLoad load: String, in phase: RunPhase? = nil) -> Int64? {
    let period = period(ofLoad: load)
    let time = runs.reduce(Int64(0)) { total, run in
      let start = max(measurementStart(of: run), period?.from ?? 0)
      let running = ExpectRule.Window(from: start, to: min(run.endTime, period?.to ?? .max))
      let inForce = run.disturbances.overlap(with: running)
      let own: Int64 =
        switch phase {
        case nil: max(0, running.length)
        case .normal:
          running.overlap(with: .init(from: 0, to: run.disturbances.first?.from ?? .max))
        case .fault: inForce
        case .after: (focus.map(run.reach) ?? []).overlap(with: running) &- inForce
        }
      return total &+ own
    }
    let count = RequestKind.allCases.reduce(0) {
      $0 &+ histogram($1.metric, filter: Labels(.load, load), phase: phase).count
    }
    guard time >= 1_000_000, count > 0 || phase != nil else { return nil }
    return partsPerMillion(count, of: time / 1_000_000)
  }
}
