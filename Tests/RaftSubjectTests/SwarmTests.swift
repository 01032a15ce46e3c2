import ConsensusTesting
import FedsimHostileWorld
import FedsimRaftHost
import FedsimRaftSubject
import FedsimSimKernel
import FedsimSwarm
import FedsimTestSupport
import XCTest

/// Our Raft under the trials that it is checked with by default.
final class SwarmTests: XCTestCase {
  private let seeds = SweepSeeds(campaign: 1)

  func testOneTrialPasses() throws {
    let check = RaftCheck()
    var summary = SweepSummary()
    summary.add(seed: seeds.seed(0), try check.runner.run(check.trial(seed: seeds.seed(0))))
    XCTAssertEqual(summary.passed, 1)
  }

  func testASwarmPassesAndReachesWhatItShould() throws {
    try LongRun.require()
    let check = RaftCheck()
    let runner = check.runner
    var summary = SweepSummary()
    let wanted = [
      HealthFact.leaderChange, .truncation, .snapshotInstall, .configurationChange,
    ]
    for number in 0..<30
    where number < 5 || wanted.contains(where: { summary.health.count($0) == 0 }) {
      let seed = seeds.seed(number)
      let result = try runner.run(check.trial(seed: seed))
      if case .violation(let finding) = result.verdict {
        XCTFail("seed \(seed): \(finding.invariant) \(finding.message)")
      }
      summary.add(seed: seed, result)
      guard number == 0 else { continue }
      let again = try runner.run(check.trial(seed: seed))
      XCTAssertEqual(again.digest, result.digest, "seed \(seed) goes another way")
      XCTAssertEqual(again.counts, result.counts, "seed \(seed) goes another way")
    }
    XCTAssertEqual(summary.failed, 0)
    XCTAssertEqual(summary.undecided.count, 0)
    XCTAssertGreaterThan(summary.passed, 3)
    for fact in wanted {
      XCTAssertGreaterThan(summary.health.count(fact), 0, fact.text)
    }
  }
}
