import ConsensusTesting
import FedsimCommands
import FedsimDocuments
import FedsimHostileWorld
import FedsimReporting
import FedsimResults
import FedsimText

/// `fedsim replay`: a failing trial that was kept, once more.
struct ReplayCommand: Subcommand {
  static let spec = CommandSpec(
    name: "replay", purpose: .protocolTest,
    summary: EvidenceProgram.summary(of: "replay"),
    overview:
      "Run a trial that 'fedsim check --save' wrote, or one of fedsim's own test fixtures, and "
      + "print its report.",
    usage: "[<options>] <file>",
    arguments: [.init("<file>", "A saved trial (fedsim.failure/1), or '-' for standard input.")],
    count: 1...1,
    examples: [
      "fedsim check --mutant ignoreEarlierVote --runs 5 --save two-votes.json",
      "fedsim replay two-votes.json",
    ],
    note:
      "The exit code is 2 if the trial fails, also if the run differs from the saved one because "
      + "the code has changed, and 0 if it now passes. It is 3 if two consecutive runs differ, "
      + "which is a determinism bug."
  )
  static let formats: [GlobalOptions.Format] = [.text]

  private let path: String

  init(_ parsed: ParsedArguments) throws(UsageError) { path = parsed.positional[0] }

  func run(in context: CommandContext) throws(CommandFailure) -> ExitCode {
    let kept = try KeptFailure(path, in: context)
    let (result, again) = (try kept.run(recording: true), try kept.run(recording: false))
    guard result.digest == again.digest else {
      try context.print(
        "Two runs of the same trial differed: digests \(result.digest) and \(again.digest).\n")
      return .replayDiffered
    }
    let isSame = kept.file.digest.map { $0 == "\(result.digest)" } ?? true
    guard case .violation(let finding) = result.verdict else {
      try context.print(
        "The trial now passes. It was saved with the violation "
          + terminalSafe(kept.file.signature) + ".\n"
          + (isSame
            ? "" : "The run differs from the saved one; its digest is now \(result.digest).\n"))
      return .done
    }
    try context.publish { _, isFile in
      let color = context.reportOptions(isFile: isFile).display.color
      return FailureReport(
        kept.example(finding, result), hasColor: color, width: context.width(isFile: isFile)
      ).text + "\n\n"
        + (isSame
          ? "The failure reproduced exactly.\n"
          : "The run differs from the saved one (digest \(kept.file.digest ?? "")).\n"
            + (kept.file.traceFormat == RunResult.traceFormat
              ? "The code under test has changed since the trial was saved.\n"
              : "The trial was saved by a different version of fedsim.\n"))
    }
    return .violation
  }
}
