import FedsimResults
import FedsimTestSupport
import XCTest

/// Runs `fedsim` with `arguments`, and returns the command and its output as Markdown, for the top
/// of a generated page. It runs in the repository's folder, because an absolute path would make the
/// line breaks depend on where the repository is.
func pageExample(_ arguments: String, exitCode: ExitCode = .done) throws -> String {
  let (status, output) = try Programs.fastest().run(withTerminalGlyphs("fedsim \(arguments)"))
  XCTAssertEqual(status, exitCode.rawValue, output)
  XCTAssertFalse(output.contains(Repository.root.path + "/scenarios"), output)
  let comment = exitCode == .done ? "" : "  # exits with \(exitCode.rawValue)"
  return "```sh\nfedsim \(arguments)\(comment)\n```\n\n```text\n\(output)```\n"
}

/// Returns a script in which `command` draws its charts as in a UTF-8 terminal. Tests read its
/// output from a pipe, which would get ASCII.
func withTerminalGlyphs(_ command: String) -> String {
  #"fedsim() { command fedsim "$@" --charset braille; }; "# + command
}
