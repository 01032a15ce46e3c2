import FedsimCommands
import FedsimPlans
import FedsimResults
import FedsimSimKernel

/// The part of `fedsim trace --to` that simulates the scenario and writes the script or diagram.
struct TraceExportCommand: Subcommand {
  static let spec = TraceCommand.spec
  static let formats = TraceCommand.formats
  let writesData: Bool = true

  private let options: TraceCommand

  init(_ parsed: ParsedArguments) throws(UsageError) { options = try TraceCommand(parsed) }

  func run(in context: CommandContext) throws(CommandFailure) -> ExitCode {
    let plan = try options.plan(in: context)
    let export = TraceExport(
      plan: plan, group: try selectedClusterIndex(in: plan), seed: options.seed ?? plan.seed,
      until: min(options.until ?? .max, plan.duration.nanoseconds))
    if let until = options.until, until > export.until {
      context.warn(
        "the scenario ends at \(SimDuration(nanoseconds: export.until).compactText), before --until"
      )
    }
    context.explain("simulating \(plan.name), seed \(export.seed)")
    context.interrupt.listen()
    let text: String?
    if options.form == .mermaid {
      text = try export.mermaidDiagram(isStopped: context.interrupt.isRaised)
    } else {
      let script = try export.datadrivenScript(isStopped: context.interrupt.isRaised)
      if let script { context.explain("the script has \(script.caseCount) cases") }
      text = script?.text
    }
    guard let text else { throw CommandFailure(.interrupted) }
    try context.deliver(text)
    return .done
  }

  /// Returns the index of the etcd cluster that `--group` names, or of the only cluster.
  private func selectedClusterIndex(in plan: Plan) throws(CommandFailure) -> Int {
    let names = plan.groups.map(\.name)
    if let index = try options.groupIndex(in: plan) ?? (names.count == 1 ? 0 : nil) { return index }
    guard names.count > 1 else {
      throw CommandFailure(.badInput, "'\(options.source.argument)' has no etcd cluster.")
    }
    throw CommandFailure(
      .badInput,
      "A trace covers one etcd cluster, but the scenario has \(names.count). "
        + "Choose one with --group: \(names.joined(separator: ", ")).")
  }
}
