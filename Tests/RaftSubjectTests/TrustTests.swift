import ConsensusTesting
import FedsimHostileWorld
import FedsimRaftSubject
import FedsimSimKernel
import FedsimSwarm
import FedsimTestSupport
import XCTest

/// Raft believes what its members say. It needs the checksums below it.
final class TrustTests: XCTestCase {
  /// Whether a trial without other faults fails while a message in a hundred is damaged.
  private func fails(_ number: Int, unnoticed: Int64) throws -> Bool {
    let check = RaftCheck()
    var trial = check.trial(seed: SweepSeeds(campaign: 1).seed(number))
    trial.faults.faults = [
      Fault(
        id: 1, .corrupt, .all, at: .at(.zero),
        numbers: [.ratePPM: 10_000, .unnoticed: unnoticed])
    ]
    trial.healing?.settling = .zero
    trial.options.removeAll { $0.name == "asyncStorage" }
    if unnoticed == 1 { XCTAssertFalse(trial.isQuorumSafe) }
    guard case .violation = try check.runner.run(trial).verdict else { return false }
    return true
  }

  func testDamageThatNoChecksumNoticesBreaksIt() throws {
    try LongRun.require()
    for number in 0..<2 { XCTAssertFalse(try fails(number, unnoticed: 0)) }
    var failed = 0
    for number in 0..<4 where failed < 2 {
      if try fails(number, unnoticed: 1) { failed += 1 }
    }
    XCTAssertEqual(failed, 2)
  }
}
