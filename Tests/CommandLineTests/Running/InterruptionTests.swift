import FedsimExperiments
import FedsimResults
import FedsimRunner
import FedsimSimKernel
import FedsimSimulationSupport
import Synchronization
import XCTest

@testable import FedsimCommands

/// The output of an interrupted command cannot be mistaken for a complete result.
final class InterruptionTests: XCTestCase {
  /// Returns a stage whose user presses Ctrl-C during the third run.
  private func stage() -> Stage {
    final class Counter: Sendable { let runs: Mutex<Int> = Mutex(0) }
    let counter = Counter()
    let simulator = Simulator(
      run: { plan, seed, control throws(SimulatorBug) in
        let number = counter.runs.withLock {
          $0 += 1
          return $0
        }
        while number >= 3, !control.isStopped {}
        return SeedResult.made(seed: seed, isComplete: number < 3, plan: plan)
      }, outcome: Simulator.quick.outcome)
    let interrupt = Interrupt(listen: {}, isRaised: { counter.runs.withLock { $0 >= 3 } })
    return Stage(simulator: simulator, interrupt: interrupt)
  }

  func testEveryFormatReportsTheInterruption() throws {
    let run = ["run", "builtin:three-zones", "--seeds", "1..5"]
    let sweep = ["sweep", "builtin:three-zones", "--seeds", "1", "--vary", "duration=70s..99s"]
    let compare = ["compare", "builtin:three-zones", "builtin:three-regions", "--allow-mismatch"]
    let common = ["text", "json", "csv", "markdown"]
    let cases: [(words: [String], formats: [String])] = [
      (run, common + ["ndjson", "junit", "openmetrics", "hgrm", "hlog", "perfetto"]),
      (sweep + ["--metric", "client.failed"], common), (compare + ["--seeds", "1..2"], common),
    ]
    try withFolder { folder in
      for (words, formats) in cases {
        for format in formats {
          let (stage, page) = (stage(), "\(folder)/\(words[0])-\(format).html")
          let status = stage.run(words + ["--jobs", "1", "--format", format, "--html", page])
          XCTAssertEqual(status.rawValue, 130, stage.complained)
          for output in [stage.printed, try read(page)] {
            XCTAssertTrue(
              output.lowercased().contains(/interrupted|unfinished/),
              "\(words[0]) --format \(format): \(output.prefix(600))")
          }
        }
      }
    }
  }
}
