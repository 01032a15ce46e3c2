import FedsimExperiments
import FedsimPlans
import FedsimResults
import FedsimRunner
import FedsimSimKernel
import FedsimSimulationSupport
import FedsimTestSupport
import Foundation
import XCTest

@testable import FedsimCommands
@testable import fedsim_evidence

/// Fuzzes command lines and input files: each must end in a result or a diagnostic. `FEDSIM_RUNS`
/// sets the number of cases.
final class RandomInputTests: XCTestCase {
  /// A simulator that stops after a short wall-clock time and returns its partial result.
  private static let brief = Simulator(
    run: { plan, seed, control throws(SimulatorBug) in
      DispatchQueue.global().asyncAfter(deadline: .now() + .milliseconds(5)) { control.stop() }
      return try Simulator.experiments.run(plan, seed, control)
    }, outcome: Simulator.experiments.outcome)

  /// A stand-in for `fedsim-evidence` that only parses the command line.
  private static let reader = EvidenceProgram { words, terminal in
    guard let name = words.first,
      let type = FedsimEvidence.commands.first(where: { $0.spec.name == name })
    else { return .usage }
    var parser = ArgumentParser(words.dropFirst(), for: type.spec)
    do throws(UsageError) {
      _ = try type.init(try parser.parseAll())
      _ = terminal.writeOutput(Array("read\n".utf8))
      return .done
    } catch {
      _ = terminal.writeError(Array(error.text.utf8))
      return .usage
    }
  }

  func testRandomInputEndsInAResultOrADiagnostic() throws {
    try LongRun.require()
    let files = FileManager.default
    let home = files.currentDirectoryPath
    defer { _ = files.changeCurrentDirectoryPath(home) }
    let watch = CaseWatchdog(limit: 60)
    defer { watch.end() }
    try withFolder { folder in
      // Commands write their output files into this folder.
      XCTAssertTrue(files.changeCurrentDirectoryPath(folder))
      let saved = Stage(simulator: .experiments)
      saved.run("run", "builtin:region-outage", "--set", "duration=12s", "--format", "json")
      try forEverySeed(LongRun.choose(quick: 50, sample: 50, long: 150)) { seed in
        watch.watch(seed)
        var draws = Draws(seed: seed, .operations, fnv1a("input"))
        let kind = draws.below(3)
        let input =
          switch kind {
          case 0: RandomInput.commandLine(&draws)
          case 1: RandomInput.scenario(&draws)
          default: RandomInput.savedResult(saved.printed, &draws)
          }
        try write(input.text, to: "x.json")
        if Seeds.range(2).count == 1 { print(input.words, input.text, separator: "\n") }
        // A corrupted command line may request thousands of runs, which this test does not need.
        let stage = Stage(input: input.text, simulator: kind == 0 ? .quick : Self.brief)
        let code = Invocation(
          terminal: stage.terminal, simulator: stage.simulator, interrupt: .never,
          evidence: Self.reader
        ).run(input.words)
        XCTAssertNotEqual(code, .simulatorBug, "\(input.words): \(stage.complained)")
        if code.rawValue >= ExitCode.usage.rawValue, code != .interrupted {
          XCTAssertFalse(stage.complained.isEmpty, "\(input.words) ends with \(code)")
        }
      }
    }
  }
}
