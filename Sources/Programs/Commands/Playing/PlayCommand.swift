import FedsimDocuments
import FedsimExperiments
import FedsimPlans
import FedsimPlaying
import FedsimReporting
import FedsimResults
import FedsimRunner
import FedsimScenarioFormat
import FedsimSimKernel
import FedsimText

/// `fedsim play`: shows one or two designs while they run, and lets keys change them.
package struct PlayCommand: Subcommand {
  private static let at: ValueOption<SimDuration> = PlanningOptions.durationOption(
    "--at <time>", "Print the frame at this time of the run, and exit. This also works in a pipe.",
    .zero...(.seconds(366 * 86_400)))

  package static let spec: CommandSpec = CommandSpec(
    name: "play", purpose: .start,
    summary: "Watch one or two designs live, and break them by hand.",
    overview:
      "Show scenarios in the terminal while they run: the role, term and log of each member, the "
      + "messages between regions, latencies, objects and services. Keys move through time, and "
      + "inject faults into all designs at once.",
    usage: "[<options>] [<scenario> [<scenario>]]",
    arguments: [
      .init(
        "<scenario>",
        "A scenario file or 'builtin:<name>'. (default: a stretched cluster and a federation "
          + "under a light load)")
    ],
    count: 0...2,
    options: [at.spec, RunCommand.seed.spec, SharedOptions.set.spec],
    examples: [
      "fedsim play", "fedsim play builtin:region-outage",
      "fedsim play builtin:etcd-stretched builtin:etcd-federated --at 27s",
    ],
    tables: [
      CommandSpec.Table(title: "KEYS", rows: KeyGuide.keys.map { .init($0.name, $0.effect) })
    ]
  )
  package static let formats: [GlobalOptions.Format] = [.text]

  /// The README's two designs without their fault. Their load is light enough for single writes to
  /// be followed, and an object exists from the start.
  static var defaultSources: [ScenarioSource] {
    // With different rates, the regions do not write at the same instants.
    let rates = [("us-east-1", "2/s"), ("eu-west-1", "1.7/s"), ("ap-northeast-1", "1.3/s")]
    let load = rates.map { region, rate in
      #"{"from": "\#(region)", "operation": "put", "arrivals": {"fixed": "\#(rate)"}}"#
    }.joined(separator: ", ")
    let put = #"{"at": "0s", "do": "put", "object": "flags", "value": "v1", "from": "us-east-1"}"#
    return ["etcd-stretched", "etcd-federated"].map { name in
      var source = ScenarioSource(ScenarioSource.builtinPrefix + name)
      source.impliedOverrides = ["faults=[]", "expect=[]", "load=[\(load)]", "steps=[\(put)]"]
      return source
    }
  }

  private let sources: [ScenarioSource]
  private let overrides: [String]
  private let time: SimDuration?
  private let outputs: OutputPlan

  package init(_ parsed: ParsedArguments) throws(UsageError) {
    try SharedOptions.checkSingleStandardInput(parsed)
    let given = parsed.positional.map { ScenarioSource($0) }
    sources = given.isEmpty ? Self.defaultSources : given
    let seed = try parsed.last(RunCommand.seed)
    overrides = try parsed.all(SharedOptions.set) + (seed.map { ["seed=\($0)"] } ?? [])
    time = try parsed.last(Self.at)
    outputs = try OutputPlan(parsed, paths: [], inputs: sources.flatMap(\.files))
  }

  package func run(in context: CommandContext) throws(CommandFailure) -> ExitCode {
    try outputs.checkCreatable()
    if time == nil, let obstacle = obstacleToLiveView(in: context) {
      throw CommandFailure(
        .usage, "\(obstacle) To print a single frame, add --at with a time, such as '--at 20s'.")
    }
    let player = try makePlayer(in: context)
    if let time {
      try printFrame(of: player, at: time, in: context)
    } else {
      try PlaySession(player, context).run()
    }
    return .done
  }

  /// Returns why the screen cannot be redrawn, or keys cannot be read; nil if they can.
  private func obstacleToLiveView(in context: CommandContext) -> String? {
    let surroundings = context.terminal.surroundings
    if !surroundings.output.isTerminal || context.options.outputPath != nil {
      return "'fedsim play' draws on a terminal, and its output is not one."
    }
    if context.options.isAccessible || surroundings.variables["TERM"] == "dumb" {
      return "'fedsim play' redraws the screen, which --accessible and TERM=dumb rule out."
    }
    if !LiveTerminal.hasKeyboard || sources.contains(where: { $0.argument == "-" }) {
      return "'fedsim play' reads keys from standard input, which must be a terminal."
    }
    return nil
  }

  private func makePlayer(in context: CommandContext) throws(CommandFailure) -> Player {
    let plans = try ScenarioLoader(context: context, overrides: overrides).load(sources)
    let scenarios = zip(plans, sources).map { plan, source -> PlayedScenario in
      var scenario = PlayedScenario(plan, loadFile: ScenarioSource.matrix)
      // Scenarios are saved in the current folder.
      scenario.relocateMatrix(source.besideScenario)
      return scenario
    }
    do throws(Refusal) {
      return try Player(scenarios)
    } catch {
      throw CommandFailure(.badInput, error.reason)
    }
  }

  private func printFrame(of player: Player, at time: SimDuration, in context: CommandContext)
    throws(CommandFailure)
  {
    guard .zero + time <= player.end else {
      let end = (player.end - .zero).compactText
      throw CommandFailure(
        .badInput,
        "--at \(time.compactText) is too late: the run ends at \(end). To lengthen it, add "
          + "'--set duration=\(time.compactText)'.")
    }
    player.pause(at: .zero + time)
    try simulateWithProgress(player, in: context)
    try context.publish { _, isFile in
      let options = context.reportOptions(isFile: isFile).display
      let lines = player.frame(columns: options.width, rows: nil, charset: options.charset)
      return lines.map { LineRenderer(options).text(of: $0) + "\n" }.joined()
    }
  }

  private func simulateWithProgress(_ player: Player, in context: CommandContext)
    throws(CommandFailure)
  {
    var meter = ProgressMeter(label: "play", noun: "runs", in: context)
    var state = ProgressState(finished: 0, total: sources.count, share: 0, events: 0)
    let start = ContinuousClock.now
    context.interrupt.listen()
    defer { context.printProgress(meter.end(state)) }
    while player.isBusy {
      if context.interrupt.isRaised() { throw CommandFailure(.interrupted) }
      try player.work(for: .milliseconds(100))
      state.share = player.isBusy ? player.progress : 1
      state.finished = Int(state.share * Double(state.total))
      context.printProgress(meter.update(state, elapsed: (.now - start) / .seconds(1)))
    }
  }
}

extension Player {
  /// Works until nothing is left, or for about this real time.
  func work(for time: Duration) throws(CommandFailure) {
    let deadline = ContinuousClock.now + time
    do throws(ExperimentError) {
      try work { ContinuousClock.now < deadline }
    } catch {
      let plans = scenarios.map(\.plan)
      throw SimulatorBug(
        scenario: plans.map(\.name).listed, seed: plans[0].seed, reason: "\(error)"
      ).failure
    }
  }
}
