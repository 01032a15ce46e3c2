import FedsimDocuments
import FedsimFindings
import FedsimJSON
import FedsimResults
import FedsimScorecards
import FedsimSimKernel
import FedsimStatistics
import FedsimText

// The figures that the scorecard lacks: those of a scenario's steps, loads and discovery.
extension FigureList {
  var itemsOfScenario: [Item] {
    let recovery = worst("downtime, which here is the recovery time (RTO)", .downtime)
    let others = [recovery, worst(Metric.conflicts.entry.title, .conflicts)].compactMap(\.self)
    return (steps + rates + others + discovery).map { Item(text: $0) }
  }

  /// Whether a scenario has other steps than the built-in rollout and requests for named objects.
  var hasOwnSteps: Bool {
    outcomes.contains { outcome in
      let steps = outcome.parsedDocument?["steps"]?.elements ?? []
      return steps.contains { $0["do"]?.string.flatMap(ObjectAction.init) == nil }
    }
  }

  private var steps: [String] {
    let rollouts = values(.load, of: .rolloutPods)
    // A single rollout has a row of the scorecard.
    let shownRollouts = rollouts.prefix(hasOwnSteps && rollouts.count > 1 ? 4 : 0)
    let kinds = values(.kind, of: .stepTime).filter { !$0.hasSuffix("Deployment") }.prefix(4)
    return shownRollouts.compactMap { worst("step \($0)", .rolloutTime, Labels(.load, $0)) }
      + kinds.compactMap { worst("step \($0), longest", .stepTime, Labels(.kind, $0)) }
  }

  /// The rate of each closed loop, which is a result and not a setting.
  private var rates: [String] {
    let loads = RequestKind.allCases.flatMap { values(.load, of: $0.metric) }.distinct
    let loops = loads.filter { load in
      outcomes.contains { $0.configuration.load(load).isClosedLoop }
    }
    return loops.prefix(3).flatMap { load -> [String] in
      let name = "successes per second\(loops.count > 1 ? " of \(load)" : "")"
      guard outcomes.contains(where: \.periods.isEmpty) else {
        return ratesByPeriod(of: load, name)
      }
      let window = outcomes.common { $0.period(ofLoad: load) } ?? nil
      let time = window.map { ", \(PlainNumber.range($0.from, $0.to))" }
      let label = name + (time ?? (summary.table.isDisturbed ? ", whole run" : ""))
      let rates = outcomes.map { $0.successRate(ofLoad: load).map(Overload.rateText) }
      return rates.contains { $0 != nil } ? [text(label, rates)] : []
    }
  }

  /// Returns the rate of a closed loop before the faults, and in the only period or else in up to
  /// three that lower it by a quarter.
  private func ratesByPeriod(of load: String, _ name: String) -> [String] {
    func line(_ time: String, _ rates: [Int64?]) -> [String] {
      let texts = rates.map { $0.map { $0 == 0 ? "none" : Overload.rateText($0) } }
      return rates.contains { $0 != nil } ? [text("\(name) \(time)", texts)] : []
    }
    let (usual, periods) = (
      outcomes.map { $0.successRate(ofLoad: load, in: .normal) }, outcomes[0].periods
    )
    let later = periods.flatMap { period -> [String] in
      let rates = outcomes.map { $0.limited(to: period).successRate(ofLoad: load, in: .fault) }
      let hasFallen = zip(rates, usual).contains { rate, before in
        guard let rate, let before else { return false }
        return rate < before / 4 * 3
      }
      let time = PeriodWords(outcomes[0], period).label(of: .fault)
      return hasFallen || periods.count == 1 ? line(time, rates) : []
    }
    return line(PeriodWords(outcomes[0]).before, usual) + later.prefix(3)
  }

  private var discovery: [String] {
    let dead =
      worst("dead endpoint called for", .callsToDeadFor)
      ?? worst("dead endpoint returned for", .resolveWrongFor)
    let empty =
      summary.table.harms.contains(.emptyLookups) ? nil : worst("empty lookups", .resolveEmpty)
    return [worst("discovery of an export or withdrawal, longest", .discoveryLag), dead, empty]
      .compactMap(\.self)
  }

  private func values(_ label: LabelName, of metric: Metric) -> [String] {
    outcomes.flatMap { $0.labelValues(label, of: metric) }.distinct
  }

  /// Returns the item with the highest value of `metric` in each seed; nil if that is always zero.
  private func worst(_ label: String, _ metric: Metric, _ filter: Labels = .none) -> String? {
    let texts = outcomes.map { outcome -> String? in
      if metric == .rolloutTime, outcome.total(.rolloutsUnfinished, filter: filter) > 0 {
        return "unfinished"
      }
      guard let values = outcome.value(metric, .max, filter: filter).present.range else {
        return nil
      }
      let row: ScoreRow = metric.entry.unit == .duration ? .apiDowntime : .leasesLost
      let text = row.text(ofRange: values) ?? row.text(of: values.upperBound)
      return text + (outcome.isOngoing(metric, filter) ? ", ongoing" : "")
    }
    return texts.contains { $0 ?? "none" != "none" } ? text(label, texts) : nil
  }
}

extension Outcome {
  /// Returns the time in which a closed loop runs; nil if that is the whole run.
  fileprivate func period(ofLoad load: String) -> ExpectRule.Window? {
    configuration.load(load).period.map {
      ExpectRule.Window(from: $0.from, to: min($0.to, duration))
    }
  }

  /// Returns the successes of `load` in thousandths per second of the measured time in which it
  /// runs, or of one `phase` of that time; nil if it does not run then.
  fileprivate func successRate(ofLoad load: String, in phase: RunPhase? = nil) -> Int64? {
    precondition(phase != .after, "the time after a fault has no rate of its own")
    let period = period(ofLoad: load)
    let time = runs.reduce(Int64(0)) { total, run in
      let start = max(measurementStart(of: run), period?.from ?? 0)
      let running = ExpectRule.Window(from: start, to: min(run.endTime, period?.to ?? .max))
      let own: Int64 =
        switch phase {
        case nil: max(0, running.length)
        case .normal:
          running.overlap(with: .init(from: 0, to: run.disturbances.first?.from ?? .max))
        case .fault, .after: run.disturbances.overlap(with: running)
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
