import FedsimExperiments
import FedsimPlans
import FedsimResults
import FedsimRunner
import Foundation
import Synchronization
import XCTest

@testable import FedsimCommands
@testable import fedsim_evidence

final class SimulationRunsTests: XCTestCase {
  private func simulate(
    _ runs: SimulationRuns, threads: Int, on stage: Stage = Stage(),
    isLast: @escaping @Sendable (SeedResult) -> Bool = { _ in false }
  ) throws -> [[SeedResult]] {
    try runs.simulate(
      label: "run", noun: "runs", threads: threads, in: stage.context(),
      isLast: { isLast($1) }
    ).results
  }

  func testResultsAreIndependentOfThreadsAndSurviveInterruptions() throws {
    // Results do not depend on the number of threads.
    for threads in [1, 2, 8, 100] {
      let runs = SimulationRuns([.idle("a"), .idle("b")], seeds: [3, 5, 9])
      let results = try simulate(runs, threads: threads)
      XCTAssertEqual(results.map { $0.map(\.seed) }, [[3, 5, 9], [3, 5, 9]])
      let pool = WorkerPool(count: 6) { $0 * $0 }
      let squares = try pool.run(threads: threads, in: Stage().context()) { _, _ in "" }
      XCTAssertEqual(squares.values, [0, 1, 4, 9, 16, 25])
      XCTAssertEqual(pool.progress.finished, 6)
    }

    // The results up to the first one that stops the batch are kept.
    for threads in [1, 2, 8] {
      let runs = SimulationRuns([.idle()], seeds: Array(1...50))
      let results = try simulate(runs, threads: threads) { $0.seed % 7 == 0 }
      XCTAssertEqual(results.map { $0.map(\.seed) }, [Array(1...7)])
    }

    // An interruption keeps what was simulated.
    let isRaised = Mutex(false)
    let simulator = Simulator(
      run: { plan, seed, control throws(SimulatorBug) in
        if seed == 3 {
          isRaised.withLock { $0 = true }
          while !control.isStopped { Thread.sleep(forTimeInterval: 0.001) }
        }
        return SeedResult.made(seed: seed, isComplete: !control.isStopped, plan: plan)
      },
      outcome: Simulator.quick.outcome)
    let stage = Stage(
      simulator: simulator,
      interrupt: Interrupt(listen: {}, isRaised: { isRaised.withLock(\.self) }))
    let runs = SimulationRuns([.idle()], seeds: Array(1...10))
    let results = try simulate(runs, threads: 1, on: stage)[0]
    XCTAssertEqual(results.map(\.seed), [1, 2, 3])
    XCTAssertEqual(results.map(\.isComplete), [true, true, false])
  }

  func testABugNamesScenarioSeedAndVersion() throws {
    let simulator = Simulator(
      run: { plan, seed, _ throws(SimulatorBug) in
        throw SimulatorBug(scenario: plan.name, seed: seed, reason: "it broke")
      },
      outcome: Simulator.quick.outcome)
    let runs = SimulationRuns([.idle("eu")], seeds: [4, 5])
    XCTAssertThrowsError(
      try simulate(runs, threads: 2, on: Stage(simulator: simulator))
    ) {
      let failure = $0 as? CommandFailure
      XCTAssertEqual(failure?.status, .simulatorBug)
      for part in ["'eu'", "seed 4", Tool.version, "it broke"] {
        XCTAssertTrue(failure?.message.contains(part) == true, part)
      }
    }
  }
}
