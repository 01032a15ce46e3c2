import FedsimPlans
import FedsimReporting
import FedsimResults
import FedsimRunner
import FedsimScorecards
import FedsimText

/// `fedsim compare`: scenarios or saved results side by side; the first is the baseline.
struct CompareCommand: Subcommand {
  static let spec = CommandSpec(
    name: "compare", purpose: .start,
    summary: "Compare scenarios or saved results.",
    overview:
      "Compare two to four scenarios or saved results, several lists of --members, or one "
      + "scenario with several values of a setting. The first one is the baseline. Several "
      + "scenarios with --vary are a sweep.",
    usage: "[<options>] <baseline> <other> ...",
    arguments: [
      .init(
        "<baseline> <other>",
        "Two to four scenario files, 'builtin:<name>' templates or saved results, or one folder "
          + "that contains the scenarios. With --vary, one scenario is enough."
      )
    ],
    count: 0...4,
    options: [CompareOptions.vary.spec] + WhatIfOptions.specs + [
      CompareOptions.baseline.spec, CompareOptions.seeds.spec, SharedOptions.set.spec,
      CompareOptions.metric.spec, CompareOptions.chart.spec, SimulationOptions.by.spec,
      CompareOptions.noise.spec, CompareOptions.price.spec,
      KubernetesPlanningOptions.nodePrice.spec, PlanningOptions.cluster.spec,
      KubernetesPlanningOptions.zonePrice.spec, KubernetesPlanningOptions.providerPrice.spec,
      CompareOptions.failOn.spec,
      CompareOptions.allowMismatch.spec,
      CompareOptions.save.spec, SimulationOptions.html.spec, SimulationOptions.export.spec,
      SimulationOptions.jobs.spec,
    ] + KeepOptions.specs,
    examples: [
      "fedsim new region-outage-stretched -o stretched.json",
      "fedsim new region-outage-federated -o federated.json",
      "fedsim compare stretched.json federated.json --seeds 1..2",
      "fedsim compare stretched.json --vary leader=us-east-1,eu-west-1 --seeds 1..2",
      "fedsim compare --members us-east-1=3 --members us-east-1,us-east-2,us-west-2",
    ])

  static let toolFormats = ToolFormat.severalRuns

  private let sources: [ScenarioSource]
  /// Remarks about the files of a folder that were skipped.
  private var notes: [String] = []
  private let own: CompareOptions
  private let whatIf: WhatIfOptions
  private let shared: SimulationOptions
  private let outputs: OutputPlan

  /// Returns a sweep for several scenarios with `--vary`.
  static func command(for parsed: ParsedArguments) throws(UsageError) -> any Subcommand {
    let hasSeveral =
      parsed.positional.count > 1 || parsed.positional.contains(where: InputFile.isFolder)
    guard hasSeveral, parsed.isGiven(CompareOptions.vary.spec) else { return try Self(parsed) }
    // A sweep only warns of different loads.
    let foreign = parsed.optionNames(unknownTo: SweepCommand.spec).filter {
      $0 != CompareOptions.allowMismatch.spec.name
    }
    if let name = foreign.first {
      throw parsed.error(
        "Several scenarios with '--vary' are a sweep, which has no option '\(name)'."
      )
    }
    return try SweepCommand(parsed)
  }

  init(_ parsed: ParsedArguments) throws(UsageError) {
    own = try CompareOptions(parsed)
    whatIf = try WhatIfOptions(parsed, isEachListADesign: own.variants.isEmpty)
    let given = whatIf.sources + parsed.positional.map { ScenarioSource($0) }
    if own.variants.isEmpty {
      guard whatIf.sources.isEmpty || (2...4).contains(given.count) else {
        throw parsed.error(
          "Give '--members' two to four times, once for each design, or say with '--vary' what to "
            + "compare.")
      }
      sources = whatIf.sources.isEmpty ? try Self.sources(parsed, notes: &notes) : given
    } else {
      precondition(given.count == 1, "several scenarios with --vary are a sweep")
      sources = given
    }
    shared = try SimulationOptions(parsed, chart: CompareOptions.chart)
    outputs = try OutputPlan(parsed, paths: shared.paths, inputs: sources.flatMap(\.files))
  }

  static func sources(_ parsed: ParsedArguments, notes: inout [String]) throws(UsageError)
    -> [ScenarioSource]
  {
    let given = parsed.positional
    guard given.count == 1 else { return given.map { ScenarioSource($0) } }
    guard InputFile.isFolder(given[0]) else {
      let isMistyped =
        ![".json", ".yaml", ".yml"].contains(where: given[0].hasSuffix) && given[0].contains("/")
      throw parsed.error(
        isMistyped
          ? "There is no folder '\(given[0])'."
          : "Missing expected argument '<other>'. To compare settings of one scenario, use --vary.")
    }
    let found = (try? ScenarioSource.all(given) { notes.append($0) }) ?? []
    guard (2...4).contains(found.count) else {
      throw parsed.error(
        "A comparison needs 2 to 4 scenarios, but the folder '\(given[0])' contains \(found.count)."
          + notes.map { " fedsim \($0)." }.joined()
      )
    }
    return found
  }

  func run(in context: CommandContext) throws(CommandFailure) -> ExitCode {
    if !context.isShard { try outputs.checkCreatable() }
    try context.checkFormats(shared.exports, scenarios: max(sources.count, own.variants.count))
    for note in notes { context.note(note) }
    whatIf.explain(in: context)
    if let folder = own.saveFolder, !context.isShard { try OutputFolder(folder).prepare() }
    let loader = ScenarioLoader(context: context, overrides: shared.overrides)
    let sources = try sources.map { source throws(CommandFailure) in
      try whatIf.applied(to: source, settings: shared.overrides, in: context)
    }
    let contenders = try baselineFirst(
      own.variants.isEmpty
        ? Contender.load(sources, loader)
        : Contender.load(sources[0], variants: own.variants, loader))
    // Loads that differ between variants are what the user asked for.
    if own.variants.isEmpty { try checkLoads(contenders, in: context) }
    SeedRange.explainSingle(own.seeds, in: context)
    let (outcomes, isInterrupted) = try simulate(contenders, in: context)
    let comparison = ComparedRuns(
      outcomes: outcomes, rules: own.failOn, isInterrupted: isInterrupted)
    for (contender, outcome) in zip(contenders, outcomes) where contender.plan != nil {
      guard let folder = own.saveFolder else { break }
      let file = OutputFile("\(folder)/\(outcome.name).result.json")
      try file.write(
        ScenarioReport.resultFile(outcome, exitCode: isInterrupted ? .interrupted : nil))
    }
    if own.prices != InfrastructurePrices(), outcomes.contains(where: { $0.machines == nil }) {
      context.warn("only --price-per-gb applies, because not all clusters are Kubernetes clusters")
    }
    try report(comparison, of: contenders, in: context)
    return comparison.exitCode
  }

  /// The sides with the one of `--baseline` first, the others in their order.
  private func baselineFirst(_ all: [Contender]) throws(CommandFailure) -> [Contender] {
    guard let wanted = own.baseline else { return all }
    guard
      let place = all.firstIndex(where: { $0.name == wanted })
        ?? all.firstIndex(where: { $0.argument == wanted })
    else {
      let problem = BadValue(wanted, noneOf: all.map(\.name))
      throw CommandFailure(.usage, "There is no scenario named '\(wanted)'. \(problem.reason)")
    }
    var others = all
    return [others.remove(at: place)] + others
  }

  private func checkLoads(
    _ contenders: [Contender], in context: CommandContext
  ) throws(CommandFailure) {
    let heads = contenders.map { $0.head(context.simulator) }
    let sentences = LoadMismatch.sentences(heads)
    if sentences.isEmpty { return }
    let advice =
      Set(heads.map { Set($0.regions) }).count > 1
      ? [
        "The scenarios declare different regions. Declare the same regions in each;",
        "a region does not need to have etcd members.",
      ] : []
    if own.allowsMismatch {
      context.warn("the scenarios have different loads:", details: sentences + advice)
    } else {
      throw CommandFailure(
        .badInput,
        "The scenarios have different loads. Use --allow-mismatch to compare them anyway.",
        details: sentences + advice)
    }
  }

  private func simulate(
    _ contenders: [Contender], in context: CommandContext
  ) throws(CommandFailure) -> ([Outcome], isInterrupted: Bool) {
    let plans = contenders.compactMap(\.plan)
    let seeds = seeds(of: contenders)
    if !plans.isEmpty {
      context.explain(
        "simulating \(plans.map(\.name).joined(separator: ", ")), \(seeds.count) seeds each, "
          + "\(shared.jobs) runs at a time")
    }
    let runs = SimulationRuns(plans, seeds: seeds)
    let (results, isInterrupted) = try runs.simulate(
      label: "compare", noun: "runs", threads: shared.jobs, in: context)
    try context.stopIfShard()
    if isInterrupted {
      let complete = results.joined().count(where: \.isComplete)
      context.note("interrupted: \(complete) of \(runs.runs.count) runs are complete")
      if results.contains(where: { !$0.contains(where: \.isComplete) }) {
        throw CommandFailure(.interrupted)
      }
    }
    let unfinished = isInterrupted ? runs.unfinishedCount(results) : 0
    var simulated = zip(plans, results).map {
      context.simulator.outcome($0, $1).interrupted(leaving: unfinished)
    }[...]
    let outcomes = contenders.compactMap { contender in
      if case .saved(let outcome) = contender.origin { outcome } else { simulated.popFirst() }
    }
    return (outcomes, isInterrupted)
  }

  /// Scenario files run under the seeds of the first saved result, so that seeds can be paired.
  private func seeds(of contenders: [Contender]) -> [UInt64] {
    if let seeds = own.seeds { return seeds.seeds }
    return contenders.compactMap(\.savedSeeds).first ?? CompareOptions.defaultSeeds.seeds
  }

  private func report(
    _ comparison: ComparedRuns, of contenders: [Contender], in context: CommandContext
  ) throws(CommandFailure) {
    func options(_ isFile: Bool) -> ReportOptions {
      var options = context.reportOptions(isFile: isFile)
      (options.charts, options.by) = (shared.charts, shared.by)
      options.noisePercent = own.noisePercent
      own.metrics?.apply(to: &options, for: comparison.outcomes)
      options.pricePerGigabyte = own.pricePerGigabyte
      options.prices = own.prices
      options.scenarioArguments = contenders.map {
        guard $0.plan != nil else { return [shellPath($0.argument)] }
        let source = own.variants.isEmpty ? ScenarioSource($0.argument) : sources[0]
        return whatIf.arguments(for: source, settings: shared.overrides + $0.settings)
      }
      return options
    }
    func render(_ format: GlobalOptions.Format, _ isFile: Bool) -> String {
      comparison.rendered(as: format, options(isFile))
    }
    context.warnOfResults(comparison.outcomes, comparison.judgements)
    own.metrics?.warnIfUnmeasured(in: comparison.outcomes, context)
    for warning in comparison.findings.compactMap(\.warning) { context.warn(warning) }
    let measured = comparison.evaluated
    try context.write(shared.exports, measured) { render($0, true) }
    try comparison.report.writePage(to: shared.pagePath, options(true))
    try context.publish(measured, render)
    let global = context.options
    if global.isQuiet || global.format != .text || global.toolFormat != nil {
      context.printError(comparison.failures)
    }
  }
}
