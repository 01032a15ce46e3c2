import FedsimAdvice
import FedsimDocuments
import FedsimReporting
import FedsimResults

extension RunCommand {
  /// The report of scenarios that were run one by one, in every format.
  struct Report {
    /// At least one.
    let outcomes: [Outcome]
    let judgements: [Judgement]
    /// Whether several scenarios, or a folder, were asked for.
    let isList: Bool
    let exitCode: ExitCode
    var advice: Advice?
    /// The arguments by which another command gets the only scenario.
    var arguments: [String] = []
    private let shared: SimulationOptions

    init(outcomes: [Outcome], isList: Bool, isInterrupted: Bool, shared: SimulationOptions) {
      (self.outcomes, self.isList, self.shared) = (outcomes, isList, shared)
      judgements = outcomes.map { Judgement($0) }
      exitCode = isInterrupted ? .interrupted : ExitCode.combined(judgements.map(\.exitCode))
    }

    /// Writes the files that were asked for, then what goes to standard output.
    func publish(in context: CommandContext) throws(CommandFailure) {
      var single = ScenarioReport(outcomes, judgements, exitCode: exitCode)
      single.advice = advice?.section(for: outcomes[0])
      let report: any Exportable =
        isList
        ? ScenarioListReport(outcomes, judgements, exitCode: exitCode)
        : single
      func options(_ isFile: Bool) -> ReportOptions {
        var options = context.reportOptions(isFile: isFile)
        (options.charts, options.by) = (shared.charts, shared.by)
        if !isList { options.scenarioArguments = [arguments] }
        return options
      }
      context.warnOfResults(outcomes, judgements)
      let measured = EvaluatedOutcomes(outcomes, judgements)
      try context.write(shared.exports, measured) { report.document($0, options(true)) }
      try report.writePage(to: shared.pagePath, options(true))
      try context.publish(measured) { report.document($0, options($1)) }
    }
  }
}
