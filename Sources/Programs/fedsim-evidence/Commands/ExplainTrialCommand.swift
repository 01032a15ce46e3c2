import ConsensusTesting
import FedsimCommands
import FedsimHostileWorld
import FedsimInvariantCatalogue
import FedsimResults
import FedsimSimKernel
import FedsimText

/// `fedsim explain` of a failing trial: what happened, step by step.
struct ExplainTrialCommand: Subcommand {
  static let spec = ExplainCommand.spec
  static let formats: [GlobalOptions.Format] = [.text]

  private let path: String
  private let nodes: [NodeID]
  private let around: SimTime?
  private let limit: Int

  init(_ parsed: ParsedArguments) throws(UsageError) {
    path = parsed.positional[0]
    nodes = try parsed.all(ExplainCommand.node).map { NodeID($0 - 1) }
    around = try parsed.last(ExplainCommand.around)
    limit = try parsed.last(ExplainCommand.limit) ?? 40
  }

  func run(in context: CommandContext) throws(CommandFailure) -> ExitCode {
    let kept = try KeptFailure(path, in: context)
    if let stranger = nodes.first(where: { $0.index >= kept.file.trial.nodes }) {
      throw CommandFailure(
        .usage, "There is no node \(stranger); the trial has n1 to n\(kept.file.trial.nodes).")
    }
    let result = try kept.run(recording: true)
    if let around, around > result.endedAt {
      throw CommandFailure(.usage, "The trial ended at \(result.endedAt.text).")
    }
    try context.publish { _, isFile in
      text(kept, result, width: context.width(isFile: isFile))
    }
    return .done
  }

  private func text(
    _ kept: KeptFailure, _ result: RunResult, width: Int
  ) -> String {
    var lines: [String] = []
    var time = around ?? result.endedAt
    if case .violation(let finding) = result.verdict {
      time = around ?? finding.time
      let invariant = InvariantDescription.named(finding.invariant)
      lines.append(finding.invariant + (invariant.map { "  \($0.title)" } ?? ""))
      if let invariant { lines += invariant.meaning.folded(to: width, head: "    ", indent: 4) }
      lines += ["", "violation"] + finding.message.split(separator: "\n").map { "    \($0)" }
      lines.append("")
      var style = SpaceTimeDiagram.Style()
      style.width = width
      style.height = 60
      lines +=
        SpaceTimeDiagram(
          result.trace, of: finding, nodes: kept.file.trial.nodes, style: style
        ).lines + SpaceTimeDiagram.legend(for: result.trace)
    } else {
      lines.append("The trial now passes. It was saved with the violation \(kept.file.signature).")
    }
    lines += ["", "steps"] + steps(of: result.trace, around: time)
    return lines.joined(separator: "\n") + "\n"
  }

  /// The steps nearest to `time`, in order.
  private func steps(of trace: [TraceRecord], around time: SimTime) -> [String] {
    let chosen = trace.filter { record in
      guard !nodes.isEmpty else { return record.kind != .timer }
      return record.node.map { nodes.contains($0) } ?? false
    }
    let middle = chosen.firstIndex { $0.time > time } ?? chosen.count
    let first = max(0, min(middle - limit * 3 / 4, chosen.count - limit))
    // Notes are printed by reflection, which qualifies their types with the module.
    return chosen[first..<min(chosen.count, first + limit)].map {
      "  \($0)".replacing("HostileWorld.", with: "")
    }
  }
}
