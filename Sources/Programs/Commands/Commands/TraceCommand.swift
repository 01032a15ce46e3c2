import Experiments
import Plans
import Results
import ScenarioFormat
import SimKernel

/// `fedsim trace`: what happens in a simulation, written in another tool's format.
struct TraceCommand: Subcommand {
  enum Form: String, CaseIterable, Sendable { case datadriven, mermaid }

  static let to = ValueOption<Form>(
    oneOf: "--to <format>",
    "Export format: datadriven (a test script in the format of etcd-io/raft, which 'fedsim "
      + "conformance' runs) or mermaid (a sequence diagram of the Raft messages)."
  )
  static let group = ValueOption<String>(
    "--group <name>",
    "Name of the etcd cluster to trace. Required if the scenario has more than one.")
  static let until = ValueOption<Int64>(
    "--until <time>",
    "Simulated time at which the trace ends, such as 3.2s. (default: the end of the scenario)"
  ) { text throws(BadValue) in
    guard let duration = DurationText.read(text), duration > 0 else {
      throw BadValue("It must be a duration with a unit, such as 3.2s or 150ms.")
    }
    return duration
  }

  static let spec = CommandSpec(
    name: "trace", purpose: .insight,
    summary: "Export Raft messages as a test script or a diagram.",
    overview:
      "Simulate a scenario and export the Raft messages of one etcd cluster as a test script or a "
      + "sequence diagram.",
    usage: "[<options>] --to <format> <scenario>",
    arguments: [.init("<scenario>", "A scenario file, '-' for stdin, or 'builtin:<name>'.")],
    count: 1...1,
    options: [to.spec, group.spec, until.spec, RunCommand.seed.spec, SharedOptions.set.spec],
    examples: [
      "fedsim trace builtin:three-regions --to datadriven --until 400ms -o raft.txt",
      "fedsim conformance raft.txt",
      "fedsim trace builtin:three-regions --to mermaid --until 400ms -o raft.mmd",
    ],
    note:
      "A datadriven script reproduces the simulation message by message. If an event cannot be "
      + "expressed in that format, no script is written, and the error gives the event and its "
      + "time."
  )
  static let formats: [GlobalOptions.Format] = [.text]

  private let form: Form
  private let source: ScenarioSource
  private let groupName: String?
  private let until: Int64?
  private let seed: UInt64?
  private let overrides: [String]
  private let outputs: OutputPlan

  init(_ parsed: ParsedArguments) throws(UsageError) {
    source = ScenarioSource(parsed.positional[0])
    guard let form = try parsed.last(Self.to) else {
      throw parsed.error("Missing expected option '\(Self.to.spec.nameWithValue)'.")
    }
    self.form = form
    groupName = try parsed.last(Self.group)
    until = try parsed.last(Self.until)
    seed = try parsed.last(RunCommand.seed)
    overrides = try parsed.all(SharedOptions.set)
    outputs = OutputPlan(paths: [try GlobalOptions(parsed).output].compactMap { $0 })
    try outputs.check(against: source.isFile ? [source.argument] : [], parsed)
  }

  func run(in context: CommandContext) throws(CommandFailure) -> ExitCode {
    try outputs.checkCreatable()
    let plan = try ScenarioLoader(context: context, overrides: overrides).load([source])[0]
    let story = GroupStory(
      plan: plan, group: try group(of: plan), seed: seed ?? plan.seed,
      until: min(until ?? .max, plan.duration.nanoseconds))
    if let until, until > story.until {
      context.warn(
        "the scenario ends at \(SimDuration(nanoseconds: story.until).compactText), before --until")
    }
    context.explain("simulating \(plan.name), seed \(story.seed)")
    context.interrupt.listen()
    let text: String?
    switch form {
    case .mermaid: text = try story.diagram(isStopped: context.interrupt.isRaised)
    case .datadriven:
      let script = try story.script(isStopped: context.interrupt.isRaised)
      if let script { context.explain("the script has \(script.caseCount) cases") }
      text = script?.text
    }
    guard let text else { throw CommandFailure(.interrupted) }
    try context.deliver(text)
    return .done
  }

  /// The group that is meant.
  private func group(of plan: Plan) throws(CommandFailure) -> Int {
    let names = plan.groups.map(\.name)
    guard let groupName else {
      if names.count == 1 { return 0 }
      guard names.count > 1 else {
        throw CommandFailure(.badInput, "'\(source.argument)' has no etcd cluster.")
      }
      throw CommandFailure(
        .badInput,
        "A trace covers one etcd cluster, but the scenario has \(names.count). "
          + "Choose one with --group: \(names.joined(separator: ", ")).")
    }
    if let place = names.firstIndex(of: groupName) { return place }
    let guess = nearestName(to: groupName, among: names).map { "Did you mean '\($0)'? " } ?? ""
    throw CommandFailure(
      .badInput,
      "'\(source.argument)' has no etcd cluster named '\(groupName)'. \(guess)Its clusters are: "
        + "\(names.joined(separator: ", ")).")
  }
}
