import FedsimPlans
import FedsimReporting
import FedsimResults
import FedsimRunner
import FedsimSimKernel
import FedsimText

/// `fedsim sweep`: simulates up to four scenarios with several values of one or two settings, or
/// searches for the value at which an expectation stops being met.
struct SweepCommand: Subcommand {
  static let vary = ValueOption<SweepDimension>(
    "--vary <path=values>",
    "A setting and its values: a list, such as 'heartbeat=50ms,100ms', or a range, such as "
      + "'rtt=1ms..300ms'. Use it once or twice.",
    read: SweepDimension.read)
  static let find = ValueOption<String>(
    "--find <rule>",
    "Search the --vary range for the limit at which an expectation stops being met, such as "
      + "'client.write.latency p99 < 100ms'.",
    read: RunCommand.readExpect)
  static let seeds = ValueOption<SeedRange>(
    "--seeds <a..b>", "Seeds to simulate each value with. (default: 1..3)", read: SeedRange.read)

  static let spec = CommandSpec(
    name: "sweep", purpose: .start,
    summary: "Chart one or more designs over a range of settings.",
    overview:
      "Simulate up to four scenarios with different values of one or two settings, and chart the "
      + "figure that moves most. With --find, search for the value at which an expectation stops "
      + "being met.",
    usage: "--vary <path=values> [<options>] <scenario> ...",
    arguments: [
      .init(
        "<scenario>",
        "Up to four scenario files, '-' for stdin, or 'builtin:<name>', or one folder.")
    ],
    count: 0...4,
    options: [
      vary.spec, find.spec,
    ] + WhatIfOptions.specs + [
      seeds.spec, SharedOptions.set.spec, CompareOptions.metric.spec,
      SimulationOptions.html.spec, SimulationOptions.export.spec, SimulationOptions.jobs.spec,
    ] + KeepOptions.specs,
    examples: [
      "fedsim sweep builtin:etcd-{stretched,federated} --vary rtt=20ms,200ms",
      "fedsim sweep builtin:region-outage --vary electionTimeout=2s,5s --seeds 1",
      "fedsim sweep --members us-east-1,us-east-2,us-west-2 --vary rtt=1ms,50ms",
    ])

  /// The maximum number of runs in a sweep: combinations of values times seeds.
  static let maxRuns = 20_000

  static let toolFormats = ToolFormat.severalRuns

  private let whatIf: WhatIfOptions
  private let sources: [ScenarioSource]
  /// Remarks about the files of a folder that were skipped.
  private var notes: [String] = []
  private let variations: [SweepDimension]
  private let rule: String?
  private let seeds: SeedRange
  private let overrides: [String]
  private let metrics: [RequestedMetric]?
  private let pagePath: String?
  private let exports: [Export]
  private let outputs: OutputPlan
  private let jobs: Int

  init(_ parsed: ParsedArguments) throws(UsageError) {
    whatIf = try WhatIfOptions(parsed)
    let isFolder = parsed.positional.count == 1 && InputFile.isFolder(parsed.positional[0])
    sources =
      isFolder
      ? try CompareCommand.sources(parsed, notes: &notes)
      : whatIf.sources + parsed.positional.map { ScenarioSource($0) }
    variations = try parsed.all(Self.vary)
    rule = try parsed.last(Self.find)
    seeds = try parsed.last(Self.seeds) ?? SeedRange(1, 3)
    overrides = try parsed.all(SharedOptions.set)
    metrics = try parsed.joined(CompareOptions.metric)
    pagePath = try parsed.last(SimulationOptions.html)
    exports = try parsed.all(SimulationOptions.export)
    outputs = try OutputPlan(
      parsed, paths: [pagePath] + exports.map(\.path), inputs: sources.flatMap(\.files))
    jobs = try parsed.last(SimulationOptions.jobs) ?? SimulationOptions.defaultJobs
    guard 1...2 ~= variations.count else {
      throw parsed.error(
        variations.isEmpty
          ? "Specify a setting to vary, such as --vary 'heartbeat=50ms,100ms,500ms'."
          : "At most two settings can be varied at once.")
    }
    if Set(variations.map(\.path)).count < variations.count {
      throw parsed.error("'\(variations[0].path)' is varied twice.")
    }
    if rule == RunCommand.noExpectations { throw parsed.error("'--find' needs an expectation.") }
    let ranges = variations.count { if case .range = $0.values { true } else { false } }
    if rule != nil, ranges != 1 {
      throw parsed.error(
        "'--find' needs exactly one range, such as --vary 'heartbeat=50ms..5s'. A second --vary "
          + "must be a list."
      )
    }
    let runs = variations.reduce(seeds.seeds.count * sources.count) { $0 * $1.points.count }
    if runs > Self.maxRuns {
      throw parsed.error(
        "This sweep needs \(runs) runs, but the limit is \(Self.maxRuns). Use fewer values or "
          + "seeds."
      )
    }
  }

  func run(in context: CommandContext) throws(CommandFailure) -> ExitCode {
    if !context.isShard { try outputs.checkCreatable() }
    try context.checkFormats(exports, scenarios: 2)
    whatIf.explain(in: context)
    for note in notes { context.note(note) }
    let sweep = Sweep(
      variations: variations, jobs: jobs, metrics: metrics, designs: try designs(in: context),
      context: context)
    let (grid, searches) = try sweep.initialGrid()
    try warnOfDifferentLoads(of: sweep.designs, in: grid, context)
    if context.isShard {
      try sweep.simulateShard(grid, searches, seeds: seeds.seeds)
      return .done
    }
    var estimate = RunEstimate()
    let simulated = grid.withDistinctPlans
    for variant in simulated { estimate.add(variant.plan, runs: seeds.seeds.count) }
    if let time = estimate.durationText(threads: jobs) {
      context.note(
        "these \(simulated.count * seeds.seeds.count) runs will take \(time)"
          + (context.cache.isEnabled
            ? " unless they are kept" : "; --keep <folder> lets you resume after an interruption"))
    }
    let report = try sweep.simulate(grid, searches, seeds: seeds.seeds)
    let outcomes = report.points.map(\.outcome)
    if !report.isInterrupted { metrics?.warnIfUnmeasured(in: outcomes, context) }
    func reportOptions(isFile: Bool) -> ReportOptions {
      var options = context.reportOptions(isFile: isFile)
      metrics?.apply(to: &options, for: outcomes)
      return options
    }
    try report.writePage(to: pagePath, reportOptions(isFile: true))
    let measured = EvaluatedOutcomes(outcomes, outcomes.map { Judgement($0) })
    try context.write(exports, measured) { report.document($0, reportOptions(isFile: true)) }
    try context.publish(measured) { report.document($0, reportOptions(isFile: $1)) }
    return report.isInterrupted ? .interrupted : .done
  }

  /// Returns a builder for each scenario. A setting that only some of them have leaves the others
  /// unchanged.
  private func designs(in context: CommandContext) throws(CommandFailure) -> [SweepPlanBuilder] {
    var designs: [SweepPlanBuilder] = []
    for given in sources {
      let source = try whatIf.applied(to: given, settings: overrides, in: context)
      designs.append(
        SweepPlanBuilder(
          design: designs.count, source: source, bytes: try source.bytes(in: context.terminal),
          overrides: overrides, variations: variations, rule: rule,
          metrics: metrics?.map(\.metric) ?? [],
          context: context))
    }
    guard designs.count > 1 else { return designs }
    let plans = try designs.map { design throws(CommandFailure) in try design.unvariedPlan() }
    for (index, plan) in plans.withDistinctNames(\.name).enumerated() {
      designs[index].name = plan.name
    }
    let unmeasured = designs.indices.filter { !designs[$0].measuresRule(in: plans[$0]) }
    for index in unmeasured where unmeasured.count < designs.count { designs[index].rule = nil }
    for variation in variations {
      let candidates = designs.indices.filter {
        !designs[$0].lacksSection(of: variation, in: plans[$0])
      }
      let owners = candidates.filter { designs[$0].hasSetting(of: variation) }
      // If no design has the setting, one that has its section gives the best diagnostic.
      let varied = [owners, candidates].first { !$0.isEmpty } ?? Array(designs.indices)
      for index in designs.indices where !varied.contains(index) {
        designs[index].lackedPaths.append(variation.path)
      }
    }
    return designs
  }

  /// Warns if the designs' loads differ both as they are written and at the first point. A varied
  /// `rtt` replaces cloud regions with plain ones, which renames a load without changing it.
  private func warnOfDifferentLoads(
    of designs: [SweepPlanBuilder], in grid: [SweepPlanBuilder.Variant], _ context: CommandContext
  ) throws(CommandFailure) {
    func differences(between plans: [Plan]) -> [String] {
      LoadMismatch.sentences(plans.map { context.simulator.outcome($0, []) })
    }
    let firsts = designs.indices.compactMap { design in grid.first { $0.design == design }?.plan }
    let found = differences(between: firsts)
    guard !found.isEmpty else { return }
    let unvaried = try designs.map { design throws(CommandFailure) in try design.unvariedPlan() }
    guard !differences(between: unvaried).isEmpty else { return }
    context.warn("the scenarios have different loads:", details: found)
  }
}
