import FedsimDocuments
import FedsimPlans
import FedsimReporting
import FedsimResults
import FedsimRunner
import FedsimScenarioFormat
import FedsimSimKernel
import FedsimText

/// Runs a sweep: first a grid of values, and then the values that narrow down where an expectation
/// stops being met.
struct Sweep {
  let variations: [SweepDimension]
  let jobs: Int
  /// The metrics to show; nil for the default ones.
  let metrics: [RequestedMetric]?
  /// The builder of each design's plans. There is at least one.
  let designs: [SweepPlanBuilder]
  let context: CommandContext

  /// The index and the setting of the dimension that `--find` searches; nil without `--find`.
  private var searched: (index: Int, setting: SearchedSetting)? {
    guard designs.contains(where: { $0.rule != nil }) else { return nil }
    for (index, variation) in variations.enumerated() {
      guard case .range(let range) = variation.values else { continue }
      return (index, SearchedSetting(path: variation.path, requestedRange: range))
    }
    return nil
  }

  /// The search for a limit of one design while the other dimension has one fixed value.
  struct BisectionSearch {
    let design: Int
    /// The value of the other dimension; empty if only one setting is varied.
    let other: String
    var limit: LimitSearch
    /// Sentences on the values that etcd refuses and on its tuning advice.
    let notes: [String]
  }

  /// Returns the combinations of values to simulate first and, with `--find`, the bisection
  /// searches that start from their results.
  func initialGrid() throws(CommandFailure) -> (
    points: [SweepPlanBuilder.Variant], searches: [BisectionSearch]
  ) {
    let grids = try designs.map { design throws(CommandFailure) in try initialGrid(of: design) }
    return (grids.flatMap(\.points), grids.flatMap(\.searches))
  }

  private func initialGrid(of reader: SweepPlanBuilder) throws(CommandFailure) -> (
    points: [SweepPlanBuilder.Variant], searches: [BisectionSearch]
  ) {
    guard let (index, setting) = searched else {
      let values = variations.reduce([[String]()]) { found, variation in
        found.flatMap { start in variation.points.map { start + [$0] } }
      }
      return (try reader.variants(at: values), [])
    }
    var (searches, points): ([BisectionSearch], [[String]]) = ([], [])
    for other in variations.count == 1 ? [""] : variations[1 - index].points {
      let plan = try reader.variants(
        at: [pointValues(searched: setting.safestValue, other: other)], warns: false)[0].plan
      guard let range = setting.acceptedRange(in: plan) else {
        throw CommandFailure(
          .badInput,
          "\(prefix(reader.design, other))etcd would not start with any value of "
            + "'\(setting.path)' in this range: \(setting.restriction)."
        )
      }
      let isCut =
        (range.first, range.last) != (setting.requestedRange.first, setting.requestedRange.last)
      let cut =
        "Only \(range.text(range.first)) to \(range.text(range.last)) was searched: "
        + "\(setting.restriction)."
      // The advice depends on the design's distances and timers.
      let design =
        designs.count > 1 ? "For \(emptyReport(rule: nil).shortNames[reader.design]), " : ""
      let advice = setting.tuningAdvice(for: plan).map { design + $0 }
      let notes = (isCut ? [cut] : []) + [advice].compactMap(\.self)
      searches.append(
        BisectionSearch(
          design: reader.design, other: other, limit: LimitSearch(range), notes: notes))
      points += range.points.map { pointValues(searched: range.text($0), other: other) }
    }
    // The first variation changes slowest, as in a sweep without a search.
    if index == 0 {
      points.sort {
        setting.requestedRange.value(of: $0[0]) ?? 0 < setting.requestedRange.value(of: $1[0]) ?? 0
      }
    }
    return (try reader.variants(at: points), searches)
  }

  /// Returns the report before any point has been simulated. `rule` is that of a search.
  func emptyReport(rule: ExpectRule?) -> SweepReport {
    let described = designs.map {
      SweepReport.Design(name: $0.name ?? "", lackedPaths: $0.lackedPaths)
    }
    return SweepReport(
      paths: variations.map(\.path), designs: described, points: [], rule: rule)
  }

  /// Simulates the `grid` and narrows the `searches`. After an interruption, points that lack a
  /// seed are left out and no limit is reported.
  func simulate(
    _ grid: [SweepPlanBuilder.Variant], _ searches: [BisectionSearch], seeds: [UInt64]
  ) throws(CommandFailure) -> SweepReport {
    var report = emptyReport(rule: grid.lazy.compactMap(\.rule).first)
    var searches = searches
    var wanted = grid.map { (variant: $0, seeds: seeds) }
    var isGrid = true
    while !wanted.isEmpty {
      let (results, unfinished) = try simulate(Self.runs(of: wanted), of: wanted, isGrid: isGrid)
      for (variant, results) in zip(wanted.map(\.variant), results) {
        let complete = results.filter(\.isComplete)
        if isGrid, complete.count == seeds.count {
          report.points.append(point(of: variant, complete))
        }
        recordVerdicts(variant, complete, in: &searches)
      }
      if unfinished > 0 {
        report.interrupt(leaving: unfinished, ofPoints: grid.count)
        guard !report.points.isEmpty else {
          throw CommandFailure(.interrupted, "Interrupted before any point had finished.")
        }
        context.note(report.answer[0])
        return report
      }
      isGrid = false
      wanted = try nextBisectionRuns(searches)
    }
    warnOfRuns(at: report.points)
    for search in searches {
      guard let rule = designs[search.design].rule, let path = searched?.setting.path else {
        continue
      }
      let exception = exception(to: search, among: report.points)
      let text = search.limit.limitDescription(ofSetting: path, hasExceptions: exception != nil)
      guard !text.isEmpty else { continue }
      report.answer.append(
        "\(prefix(search.design, search.other))\(rule) \(text)\(exception ?? "").")
    }
    for note in searches.flatMap(\.notes) where !report.answer.contains(note) {
      report.answer.append(note)
    }
    return report
  }

  /// Returns the clause on the points of `search` at which its rule is met although the design
  /// fails; nil if there are none. It warns if `strictLimits` would move the limit.
  private func exception(to search: BisectionSearch, among points: [SweepPoint]) -> String? {
    guard let (index, setting) = searched else { return nil }
    let met = points.filter { point in
      point.design == search.design
        && point.values == pointValues(searched: point.values[index], other: search.other)
        && setting.requestedRange.value(of: point.values[index]).map(search.limit.holds) == true
    }
    let failing = met.map { (point: $0, failure: $0.failure) }.filter { !$0.failure.isEmpty }
    guard let (first, failure) = failing.first else { return nil }
    let lenient = failing.lazy.flatMap { point, _ in
      Judgement(point.outcome).lenientPasses(of: point.outcome).map { (point.outcome.name, $1) }
    }
    if let (name, warning) = lenient.first { context.warn(warning, about: name) }
    let others = failing.count > 1 ? " and at \(counted(failing.count - 1, "other point"))" : ""
    return ", but the design fails at \(setting.path)=\(first.values[index]) (\(failure))\(others)"
  }

  /// Prints the warnings of the runs at the first point that has any.
  private func warnOfRuns(at points: [SweepPoint]) {
    let affected = points.filter { !$0.outcome.runWarnings.isEmpty }
    guard let first = affected.first else { return }
    let values = zip(variations, first.values).map { "\($0.path)=\($1)" }.joined(separator: ", ")
    let others = affected.count > 1 ? " and \(counted(affected.count - 1, "other point"))" : ""
    for warning in first.outcome.runWarnings {
      context.warn(warning, about: "at \(values)\(others)")
    }
  }

  private func point(of variant: SweepPlanBuilder.Variant, _ results: [SeedResult]) -> SweepPoint {
    var outcome = context.simulator.outcome(variant.plan, results)
    // Exports name every point, also those that share their runs.
    for (variation, value) in zip(variations, variant.values)
    where designs[variant.design].lackedPaths.contains(variation.path) {
      outcome.name += " " + variation.overrideText(for: value)
    }
    return SweepPoint(
      design: variant.design, values: variant.values, outcome: outcome,
      isRefusedByEtcd: variant.plan.groups.contains(where: \.isRefusedByEtcd))
  }

  /// Simulates this shard's part of the `grid` and of the `searches`. Each step of a search depends
  /// only on earlier steps with the same seed, so a shard takes whole searches of single seeds.
  func simulateShard(
    _ grid: [SweepPlanBuilder.Variant], _ searches: [BisectionSearch], seeds: [UInt64]
  ) throws(CommandFailure) {
    var searches = searches
    var wanted = grid.map { (variant: $0, seeds: seeds) }
    var isGrid = true
    while !wanted.isEmpty, !context.interrupt.isRaised() {
      var runs = Self.runs(of: wanted)
      if !searches.isEmpty {
        let indexes = wanted.map(\.variant).withDistinctPlans.map {
          searchIndex(of: $0, in: searches) ?? 0
        }
        runs.assignPositions { indexes[$0] * seeds.count + Int($1 - seeds[0]) }
      }
      for (point, results) in zip(wanted, try simulate(runs, of: wanted, isGrid: isGrid).results) {
        recordVerdicts(point.variant, results.filter(\.isComplete), in: &searches)
      }
      isGrid = false
      wanted = try nextBisectionRuns(searches)
    }
  }

  private static func runs(
    of wanted: [(variant: SweepPlanBuilder.Variant, seeds: [UInt64])]
  ) -> SimulationRuns {
    let seeds = Dictionary(
      wanted.map { ($0.variant.plan.name, $0.seeds) }, uniquingKeysWith: { first, _ in first })
    return SimulationRuns(wanted.map(\.variant).withDistinctPlans.map(\.plan)) {
      seeds[$0.name] ?? []
    }
  }

  /// Returns the results of each variant in `wanted`, from which `runs` were made, and the number
  /// of runs that did not finish.
  private func simulate(
    _ runs: SimulationRuns, of wanted: [(variant: SweepPlanBuilder.Variant, seeds: [UInt64])],
    isGrid: Bool
  ) throws(CommandFailure) -> (results: [[SeedResult]], unfinished: Int) {
    let finished = SweepProgressLog(variants: wanted, sweep: self)
    let results = try runs.simulate(
      label: isGrid ? "sweep" : "search for the limit", noun: "runs", threads: jobs, in: context,
      pendingLines: finished.takeLines
    ) { plan, result in
      finished.record(result, of: plan)
      return false
    }.results
    // Never iterated.
    let byPlan = Dictionary(uniqueKeysWithValues: zip(runs.plans.map(\.name), results))
    return (wanted.map { byPlan[$0.variant.plan.name] ?? [] }, runs.unfinishedCount(results))
  }

  /// Returns the index of the search that `variant` belongs to; nil without `--find`.
  private func searchIndex(
    of variant: SweepPlanBuilder.Variant, in searches: [BisectionSearch]
  ) -> Int? {
    guard let index = searched?.index else { return nil }
    return searches.firstIndex {
      $0.design == variant.design
        && pointValues(searched: variant.values[index], other: $0.other) == variant.values
    }
  }

  /// Returns one value for each dimension, in the order of `variations`.
  private func pointValues(searched searchedValue: String, other: String) -> [String] {
    variations.indices.map { $0 == searched?.index ? searchedValue : other }
  }

  /// Returns the start of a sentence about a search, such as "In local with heartbeat=50ms, ";
  /// empty if there is only one search.
  private func prefix(_ design: Int, _ other: String) -> String {
    let name = designs.count > 1 ? emptyReport(rule: nil).shortNames[design] : nil
    let condition = searched.flatMap {
      variations.count > 1 ? variations[1 - $0.index].overrideText(for: other) : nil
    }
    guard let name else { return condition.map { "With \($0), " } ?? "" }
    return "In \(name)\(condition.map { " with \($0)" } ?? ""), "
  }

  private func recordVerdicts(
    _ variant: SweepPlanBuilder.Variant, _ results: [SeedResult],
    in searches: inout [BisectionSearch]
  ) {
    guard let (index, setting) = searched,
      let value = setting.requestedRange.value(of: variant.values[index]),
      let search = searchIndex(of: variant, in: searches)
    else { return }
    for result in results {
      let judgement = Judgement(context.simulator.outcome(variant.plan, [result]))
      guard let item = judgement.items.first, item.verdict != .notJudged else { continue }
      // The latency of an overloaded cluster keeps growing, so an upper limit holds only by luck.
      let isLuck = item.rule.isLatencyLimit && result.records.contains(where: \.isRequestOverload)
      searches[search].limit.record(
        value, seed: result.seed, holds: item.verdict == .met && !isLuck)
    }
  }

  /// Returns the variants and seeds to simulate next; empty when all searches are finished.
  private func nextBisectionRuns(
    _ searches: [BisectionSearch]
  ) throws(CommandFailure) -> [(variant: SweepPlanBuilder.Variant, seeds: [UInt64])] {
    var wanted: [(variant: SweepPlanBuilder.Variant, seeds: [UInt64])] = []
    for search in searches {
      let probes = search.limit.nextProbes
      let values = probes.map {
        pointValues(searched: search.limit.range.text($0.value), other: search.other)
      }
      let variants = try designs[search.design].variants(at: values, warns: false)
      wanted += zip(variants, probes).map { ($0, $1.seeds) }
    }
    return wanted
  }
}

extension ExpectRule {
  /// Whether the rule is an upper limit on the latency of requests.
  fileprivate var isLatencyLimit: Bool {
    guard case .metric(let metric, let statistic) = subject else { return false }
    return metric.rawValue.hasSuffix(".latency") && statistic != .count
      && [.below, .atMost].contains(comparison)
  }
}
