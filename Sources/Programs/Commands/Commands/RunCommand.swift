import FedsimAdvice
import FedsimDocuments
import FedsimPlans
import FedsimReporting
import FedsimResults
import FedsimRunner
import FedsimScenarioFormat

/// `fedsim run`: simulates scenarios, reports, and judges their expectations.
package struct RunCommand: Subcommand {
  package static let seed = ValueOption<UInt64>(
    "--seed <n>", "Random seed, 0 to 2^53-1. (default: the scenario's seed, or 1)",
    read: SeedRange.readSeed)
  package static let seeds = ValueOption<SeedRange>(
    "--seeds <a..b>",
    "Simulate a range of seeds and merge the results, with 95% confidence intervals.",
    read: SeedRange.read)
  package static let expect = ValueOption<String>(
    "--expect <rule>",
    "Add an expectation, such as 'client.write.latency p99 < 250ms'. 'none' removes the scenario's "
      + "own expectations. (repeatable)",
    read: readExpect)
  package static let chart = SimulationOptions.chart(
    ChartKind.allCases.filter { $0 != .table })
  package static let save = ValueOption<String>(
    "--save <file>", "Save the full result, for 'fedsim report' and 'fedsim compare'.")
  static let force = Flag("--force", "Overwrite the --save-scenario file if it exists.")
  package static let failFast = Flag("--fail-fast", "Stop at the first seed that fails.")

  static let advise = Flag(
    "--advise",
    "Rerun the scenario with each setting or layout that could help, at most 30 times, and "
      + "print the best changes."
  )

  package static let spec = CommandSpec(
    name: "run", purpose: .start,
    summary: "Simulate scenarios and check their expectations.",
    overview: "Simulate scenarios, print a report and check their expectations.",
    usage: "[<options>] <scenario> ...",
    arguments: [
      .init(
        "<scenario>",
        "A scenario file, a folder of scenario files, '-' for stdin, or 'builtin:<name>'.")
    ],
    count: 0...1_000,
    options: WhatIfOptions.specs + [
      WhatIfOptions.save.spec, Self.force.spec,
      seed.spec, seeds.spec, SharedOptions.set.spec, expect.spec, advise.spec, chart.spec,
      SimulationOptions.by.spec, save.spec, SimulationOptions.html.spec,
      SimulationOptions.export.spec, SimulationOptions.jobs.spec, failFast.spec,
    ] + KeepOptions.specs,
    examples: [
      "fedsim run builtin:three-regions",
      "fedsim run builtin:region-outage --seeds 1..2 --html report.html",
      "fedsim run --members us-east-1,us-west-2,eu-west-1 --lose us-east-1 --for 1m",
      "fedsim run builtin:region-outage --advise",
    ])

  package static let toolFormats = ToolFormat.allCases
  /// The limit on scenarios times seeds.
  static let mostRuns: Int = 1_000_000

  private let arguments: [String]
  private let whatIf: WhatIfOptions
  private let scenarioPath: String?
  private let mayOverwrite: Bool
  private let seeds: SeedRange?
  /// As `--seeds` gave them.
  private let severalSeeds: SeedRange?
  private let expectations: [String]
  private let shared: SimulationOptions
  private let savePath: String?
  private let isFailFast: Bool
  private let wantsAdvice: Bool
  private let outputs: OutputPlan

  package init(_ parsed: ParsedArguments) throws(UsageError) {
    arguments = parsed.positional
    whatIf = try WhatIfOptions(parsed)
    (scenarioPath, mayOverwrite) = (try parsed.last(WhatIfOptions.save), parsed.isOn(Self.force))
    let single = try parsed.last(Self.seed)
    let several = try parsed.last(Self.seeds)
    if single != nil, several != nil {
      throw parsed.error("'--seed' and '--seeds' cannot be used together.")
    }
    severalSeeds = several
    seeds = several ?? single.map { SeedRange($0, $0) }
    expectations = try parsed.all(Self.expect)
    shared = try SimulationOptions(parsed, chart: Self.chart)
    savePath = try parsed.last(Self.save)
    isFailFast = parsed.isOn(Self.failFast)
    wantsAdvice = parsed.isOn(Self.advise)
    if wantsAdvice, try parsed.last(KeepOptions.shard) != nil {
      throw parsed.error(
        "'--advise' cannot be used with '--shard', because its runs depend on the first result.")
    }
    let files = arguments.flatMap { ScenarioSource($0).files }
    outputs = try OutputPlan(parsed, paths: [savePath, scenarioPath] + shared.paths, inputs: files)
    if arguments.count > 1, savePath != nil { throw parsed.error(Self.savesOne) }
  }

  private static let savesOne =
    "--save works with only one scenario. For several, use --format json."

  package func run(in context: CommandContext) throws(CommandFailure) -> ExitCode {
    if !context.isShard {
      try outputs.checkCreatable()
      if let scenarioPath, !mayOverwrite { try OutputFile(scenarioPath).checkAbsent() }
      if let savePath { try SavedResult.checkReplaceable(savePath) }
    }
    whatIf.explain(in: context)
    let loader = ScenarioLoader(context: context, overrides: shared.overrides)
    var sources =
      try ScenarioSource.all(arguments, note: context.note) + whatIf.sources
    let runs = sources.count * (seeds?.seeds.count ?? 1)
    guard runs <= Self.mostRuns else {
      throw CommandFailure(
        .usage,
        "These scenarios and seeds make \(runs) runs, but the limit is \(Self.mostRuns). Use fewer "
          + "scenarios or seeds.")
    }
    for index in sources.indices {
      sources[index] = try whatIf.applied(
        to: sources[index], settings: shared.overrides, in: context)
    }
    var advisor: Advisor?
    if wantsAdvice {
      guard sources.count == 1, !arguments.contains(where: InputFile.isFolder) else {
        throw CommandFailure(.usage, "--advise works with only one scenario.")
      }
      // Standard input and pipes can be read only once.
      let bytes = try sources[0].bytes(in: context.terminal)
      sources[0].contents = bytes
      advisor = Advisor(
        source: sources[0], bytes: bytes, overrides: loader.overrides, jobs: shared.jobs)
    }
    let plans = try withExpectations(loader.load(sources), in: context)
    if plans.count > 1, savePath != nil { throw CommandFailure(.usage, Self.savesOne) }
    if plans.count > 1, scenarioPath != nil {
      throw CommandFailure(.usage, "--save-scenario works with only one scenario.")
    }
    if let scenarioPath, !context.isShard {
      let text = ScenarioSyntax(fileName: scenarioPath).text(ofJSON: plans[0].document)
      try OutputFile(scenarioPath).write(text)
    }
    try context.checkFormats(shared.exports, scenarios: plans.count)
    SeedRange.explainSingle(severalSeeds, in: context)
    let (outcomes, wasStopped) = try simulate(plans, in: context)
    var isInterrupted = wasStopped
    var advice: Advice?
    if let advisor, !isInterrupted {
      advice = try advisor.advise(on: plans[0], outcomes[0], in: context)
      isInterrupted = advice == nil
    }
    let isList = arguments.count > 1 || arguments.contains(where: InputFile.isFolder)
    var report = Report(
      outcomes: outcomes, isList: isList, isInterrupted: isInterrupted, shared: shared)
    report.advice = advice
    report.arguments = whatIf.arguments(for: sources[0], settings: shared.overrides)
    if let savePath {
      try OutputFile(savePath).write(
        ScenarioReport.resultFile(outcomes[0], exitCode: report.exitCode))
    }
    try report.publish(in: context)
    return report.exitCode
  }

  /// The plans with the expectations of the command line.
  private func withExpectations(
    _ plans: [Plan], in context: CommandContext
  ) throws(CommandFailure) -> [Plan] {
    let complete = plans.compactMap { plan in
      Self.apply(expectations, to: plan) { diagnostics in
        context.printError(Diagnostic.render(diagnostics, of: plan.name))
      }
    }
    guard complete.count == plans.count else { throw CommandFailure(.badInput) }
    return complete
  }

  /// The outcomes of all scenarios that were begun.
  private func simulate(
    _ plans: [Plan], in context: CommandContext
  ) throws(CommandFailure) -> ([Outcome], isInterrupted: Bool) {
    let seeds = seeds
    let simulator = context.simulator
    let stopsEarly = isFailFast
    func range(_ plan: Plan) -> SeedRange { seeds ?? SeedRange(plan.seed, plan.seed) }
    for plan in plans {
      context.explain(
        "simulating \(plan.name), seeds \(range(plan).text), \(shared.jobs) at a time")
    }
    let runs = SimulationRuns(plans, seedsOf: { range($0).seeds })
    let name = plans.count == 1 ? plans[0].name : "\(plans.count) scenarios"
    let (results, isInterrupted) = try runs.simulate(
      label: "run \(name)", noun: plans.count == 1 ? "seeds" : "runs", threads: shared.jobs,
      in: context,
      isLast: { plan, result in stopsEarly && Self.fails(simulator.outcome(plan, [result])) })
    try context.stopIfShard()
    say(results, of: runs, isInterrupted: isInterrupted, in: context)
    let unfinished = isInterrupted ? runs.unfinishedCount(results) : 0
    let outcomes = zip(plans, results).filter { !$1.isEmpty }.map {
      simulator.outcome($0, $1).interrupted(leaving: unfinished)
    }
    if outcomes.isEmpty { throw CommandFailure(.interrupted) }
    return (outcomes, isInterrupted)
  }

  /// Whether one seed alone decides that the scenario fails.
  private static func fails(_ outcome: Outcome) -> Bool {
    let judgement = Judgement(outcome)
    return !judgement.violations.isEmpty
      || judgement.items.contains {
        $0.isError && $0.verdict == .failed && $0.rule.hold == .everySeed
      }
  }

  private func say(
    _ results: [[SeedResult]], of runs: SimulationRuns, isInterrupted: Bool,
    in context: CommandContext
  ) {
    let (done, wanted) = (results.joined().count, runs.runs.count)
    let noun = runs.plans.count == 1 ? "seeds" : "runs"
    if isInterrupted {
      let complete = results.joined().count(where: \.isComplete)
      context.note(
        "interrupted: \(complete) of \(wanted) \(noun) are complete"
          + (done > complete ? ", \(done - complete) partial" : ""))
    } else if done < wanted, let place = results.lastIndex(where: { !$0.isEmpty }),
      let run = results[place].last
    {
      context.note(
        "--fail-fast: seed \(run.seed) failed"
          + (runs.plans.count == 1 ? "" : " in \(runs.plans[place].name)")
          + "; later \(noun) were not simulated")
    }
  }
}
