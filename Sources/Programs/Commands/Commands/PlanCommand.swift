import FedsimPlanning
import FedsimPlans
import FedsimReporting
import FedsimResults
import FedsimRunner
import FedsimText

/// `fedsim plan`: finds the layout that best meets the user's requirements.
struct PlanCommand: Subcommand {
  static let seeds = ValueOption<SeedRange>(
    "--seeds <a..b>",
    "Seeds to simulate with; a design that cannot win gets only the first. "
      + "(default: 1..3 for Kubernetes, 1..4 for etcd)",
    read: SeedRange.read)
  static let save = ValueOption<String>(
    "--save <folder>",
    "Folder for the generated scenario files. Files that you have edited are not overwritten. "
      + "(default: plan)"
  )
  static let quick = Flag(
    "--quick",
    "Write JSON or CSV after only the trials that the text needs, which can be several times "
      + "faster. The recommendation is the same, but a design that was tried in part has null "
      + "instead of true for each requirement."
  )

  static let chart = ValueOption<Bool>(
    "--chart <name>", "With 'why', also print every scorecard, the settings and the assumptions.",
    words: ["why"]
  ) { text throws(BadValue) in
    guard ["why", "answer", "all", "none"].contains(text) else {
      throw BadValue(text, noneOf: ["why"])
    }
    return text != "none"
  }

  static let spec = CommandSpec(
    name: "plan",
    summary: "Stretch or federate? Recommend a design for you.",
    overview:
      "Recommend how to run Kubernetes across regions: one cluster, a stretched one, or "
      + "several under Argo CD, Flux or Karmada. fedsim simulates each design under the "
      + "same outages, recommends one, and saves the scenarios. Without --nodes or a "
      + "Kubernetes scenario in --current, it recommends where to run etcd. The exit code "
      + "is 1 if nothing meets the requirements.",
    usage: "--users <list> [<options>]",
    count: 0...0,
    options: PlanningOptions.specs + KubernetesPlanningOptions.specs + [
      chart.spec, save.spec, SimulationOptions.html.spec, quick.spec, seeds.spec,
      SimulationOptions.jobs.spec,
    ] + KeepOptions.specs,
    examples: [
      "fedsim plan --users us-east-1,eu-west-1 --nodes 12 --rto 2m --seeds 1",
      "fedsim plan --users aws:us-east-1=3,aws:eu-central-1=2 --rto 15s --seeds 1",
      "fedsim plan --current builtin:three-zones --rate 20 --rpo 0 --seeds 1",
    ])

  private let options: PlanningOptions
  private let kubernetes: KubernetesPlanningOptions
  private let seeds: SeedRange?
  private let folder: PlanFolder
  private let jobs: Int
  private let isDetailed: Bool
  private let isQuick: Bool
  private let pagePath: String?
  private let outputs: OutputPlan
  /// The command with the options that decide the plan.
  private let commandLine: String

  init(_ parsed: ParsedArguments) throws(UsageError) {
    options = try PlanningOptions(parsed)
    kubernetes = try KubernetesPlanningOptions(parsed)
    seeds = try parsed.last(Self.seeds)
    folder = PlanFolder(
      requestedPath: try parsed.last(Self.save),
      inputs: [options.currentPath, options.matrixPath].compactMap(\.self))
    pagePath = try parsed.last(SimulationOptions.html)
    isDetailed = try parsed.last(Self.chart) ?? false
    isQuick = parsed.isOn(Self.quick)
    outputs = try OutputPlan(parsed, paths: [pagePath], inputs: folder.inputs)
    jobs = try parsed.last(SimulationOptions.jobs) ?? SimulationOptions.defaultJobs
    let words = parsed.shellWords(
      of: PlanningOptions.specs + KubernetesPlanningOptions.specs + [Self.seeds.spec])
    commandLine =
      (["fedsim plan"] + words + (parsed.isOn(PlanningOptions.allowWait) ? ["--allow-wait"] : []))
      .joined(separator: " ")
  }

  func run(in context: CommandContext) throws(CommandFailure) -> ExitCode {
    if !context.isShard { try outputs.checkCreatable() }
    let request = try options.planningRequest(in: context)
    if let path = folder.requestedPath, !context.isShard {
      try OutputFolder(path).prepare()
      try OutputFolder(path).checkWritable()
    }
    if let request = try kubernetes.request(
      from: request, hasUsers: options.users != nil, in: context)
    {
      return try planKubernetes(request, in: context)
    }
    guard !context.isShard else {
      throw CommandFailure(
        .usage,
        "A plan for etcd cannot be divided with --shard, because its runs depend on earlier "
          + "results."
      )
    }
    let result: PlanResult
    var done = 0
    do {
      result = try Planner(request).plan { count, task in
        try WorkerPool(count: count, work: task).run(threads: jobs) { _, _ in true }.values
          .compactMap(\.self)
      } simulate: {
        let runs = SimulationRuns($0, seeds: (seeds ?? SeedRange(1, 4)).seeds)
        let results = try simulate(
          runs, done == 0 ? "first layouts" : "further layouts", after: &done, in: context)
        return zip($0, results).map(context.simulator.outcome)
      }
    } catch let failure as CommandFailure {
      throw failure
    } catch {
      throw CommandFailure(.badInput, (error as? PlanningError)?.message ?? "\(error)")
    }
    let report = TopologyReport(result)
    try publish(report, in: context) { () throws(CommandFailure) in
      try saveScenarios(result, comparing: report.rivals, in: context)
    }
    return result.recommended == nil ? .expectationFailed : .done
  }

  private func planKubernetes(_ request: KubernetesRequest, in context: CommandContext)
    throws(CommandFailure) -> ExitCode
  {
    let seeds = seeds ?? SeedRange(1, 3)
    var planner: KubernetesPlanner<CommandFailure>
    var done = 0
    do throws(PlanningError) {
      planner = try KubernetesPlanner(
        request, seeds: seeds.seeds, outcome: context.simulator.outcome
      ) { stage, work throws(CommandFailure) in
        let runs = SimulationRuns(work.map(\.plan)) { plan in
          work.first { $0.plan.name == plan.name }?.seeds ?? []
        }
        return try simulate(runs, stage.rawValue, after: &done, in: context)
      }
    } catch {
      throw CommandFailure(.badInput, error.message)
    }
    if context.isShard {
      _ = try simulate(
        SimulationRuns(planner.possiblePlans, seeds: seeds.seeds), "this shard", after: &done,
        in: context)
    }
    let finishesAll = !isQuick && [.json, .csv].contains(context.options.format)
    let ranking = try planner.ranking(
      finishesAll: finishesAll, finishesRival: pagePath != nil || context.options.format == .html)
    let files: [PlanFolder.File] = ranking.designs.flatMap { $0.trials.map(\.trial) + $0.skipped }
      .map {
        ($0.plan.name, $0.plan.document)
      }
    try publish(DesignReport(ranking), in: context) { () throws(CommandFailure) in
      guard let path = try save(files, in: context)?.folder else { return "" }
      let command = shellCommand(
        "fedsim run --seeds \(seeds.text)",
        files: ["\(path)/\(ranking.designs[0].kind.rawValue)"])
      return
        "\nRerun with '--chart why' for settings and assumptions. To repeat the trials:\n  "
        + "\(command)\n"
    }
    return ranking.recommended == nil ? .expectationFailed : .done
  }

  /// Writes the page, saves the scenarios with `save`, and prints the report with the text that
  /// `save` returns.
  private func publish(
    _ report: any Exportable, in context: CommandContext, save: () throws(CommandFailure) -> String
  ) throws(CommandFailure) {
    var page = context.reportOptions(isFile: true)
    page.commandLine = commandLine
    try report.writePage(to: pagePath, page)
    let next = try save()
    try context.publish { format, isFile in
      var options = context.reportOptions(isFile: isFile)
      options.charts = isDetailed ? [.why] : nil
      return report.document(format, format == .html ? page : options)
        + (format == .text ? next : "")
    }
  }

  /// Writes `files` and returns their paths. A failure is only a warning, and gives nil, unless the
  /// user named the folder.
  private func save(_ files: [PlanFolder.File], in context: CommandContext) throws(CommandFailure)
    -> (folder: String, paths: [String])?
  {
    do throws(CommandFailure) {
      return try folder.write(files, warn: { context.warn($0) })
    } catch {
      if folder.requestedPath != nil { throw error }
      context.warn("the scenario files were not written: \(error.message)")
      return nil
    }
  }

  /// Simulates the runs of one `stage`, and adds them to those that are `done`.
  private func simulate(
    _ runs: SimulationRuns, _ stage: String, after done: inout Int, in context: CommandContext
  ) throws(CommandFailure) -> [[SeedResult]] {
    let (results, _) = try runs.simulate(
      label: "plan", noun: "trials", stage: (stage, done), threads: jobs, in: context)
    done += runs.runs.count
    try context.stopIfShard()
    guard runs.unfinishedCount(results) == 0 else {
      throw CommandFailure(
        .interrupted,
        "Interrupted before all layouts were simulated, so there is no recommendation.")
    }
    return results
  }

  /// Saves the scenario that checks the requirements of each layout, and a second one if its worst
  /// outage is not the one that all layouts share. Returns the text that says where the files are.
  private func saveScenarios(
    _ result: PlanResult, comparing rivals: [String], in context: CommandContext
  )
    throws(CommandFailure) -> String
  {
    let files: [PlanFolder.File] =
      result.layouts.map { ($0.name, $0.requirementsDocument) }
      + result.layouts.compactMap { layout in
        layout.worstOutageDocument.map { ("\(layout.name)-worst-outage", $0) }
      }
    guard let (path, paths) = try save(files, in: context) else { return "" }
    let chosen = rivals.compactMap { name in
      files.firstIndex { $0.name == name }.map { paths[$0] }
    }
    return
      "\nThe scenarios are in '\(terminalSafe(path))'. Rerun this command with\n"
      + "'--chart why' to see etcd's flags and the assumptions. To see all numbers:\n"
      + "  \(shellCommand(chosen.count > 1 ? "fedsim compare" : "fedsim run", files: chosen))\n"
  }
}
