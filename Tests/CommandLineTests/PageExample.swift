import FedsimResults
import FedsimTestSupport
import XCTest

@testable import FedsimCommands

/// Runs `fedsim` with `arguments`, and returns the command and its output as Markdown, for the top
/// of a generated page. Paths in `scenarios` are relative to the repository.
func pageExample(_ arguments: String, exitCode: ExitCode = .done) -> String {
  let words = arguments.split(separator: " ").map {
    $0.hasPrefix("scenarios/") ? Repository.root.appending(path: $0).path : String($0)
  }
  let stage = Stage(simulator: .fastest)
  XCTAssertEqual(stage.run(words), exitCode, stage.complained)
  let output = (stage.complained + stage.printed).replacing(Repository.root.path + "/", with: "")
  let comment = exitCode == .done ? "" : "  # exits with \(exitCode.rawValue)"
  return "```sh\nfedsim \(arguments)\(comment)\n```\n\n```text\n\(output)```\n"
}
