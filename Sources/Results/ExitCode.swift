/// The exit status of the process. The words are those of `fedsim help exit-codes`.
public enum ExitCode: Int32, CaseIterable, Sendable {
  case done = 0
  case expectationFailed = 1
  case violation = 2
  case replayDiffered = 3
  case undecided = 4
  case usage = 64
  case badInput = 65
  case noInput = 66
  case simulatorBug = 70
  case cannotCreateOutput = 73
  case cannotWrite = 74
  case interrupted = 130
  case pipeClosed = 141

  /// One line for `fedsim help exit-codes`.
  public var meaning: String {
    switch self {
    case .done: "success; every error-level expectation was met"
    case .expectationFailed: "an expectation or a --fail-on rule failed"
    case .violation: "an invariant was violated"
    case .replayDiffered: "a replay differed from the recorded run"
    case .undecided: "undecided: a search limit was reached, or an expectation had no data"
    case .usage: "invalid command line"
    case .badInput: "invalid scenario, result or history file"
    case .noInput: "an input could not be read"
    case .simulatorBug: "internal error in fedsim"
    case .cannotCreateOutput: "an output file could not be created"
    case .cannotWrite: "writing the output failed"
    case .interrupted: "interrupted; results are partial"
    case .pipeClosed: "the output pipe was closed"
    }
  }

  /// The code of several judgements together: a violation beats a failed expectation, that beats
  /// a replay that differed, that beats an undecided rule.
  public static func combined(_ codes: [ExitCode]) -> ExitCode {
    let order: [ExitCode] = [.violation, .expectationFailed, .replayDiffered, .undecided]
    return order.first { codes.contains($0) } ?? codes.first { $0 != .done } ?? .done
  }
}
