import ConsensusTesting
import FedsimHostileWorld
import FedsimRaftHost
import FedsimRaftSubject
import FedsimSimKernel
import FedsimTestSupport
import XCTest

/// What a member makes of its disk when it starts again.
final class RecoveryTests: XCTestCase {
  /// The checks compare the state after each entry with that of the other members, so a state
  /// that was made wrongly is seen with the next entry.
  private func bench(_ point: StepPoint, seed: UInt64) -> Bench {
    var bench = Bench()
    bench.seed = seed
    bench.words = [OptionWord("snapshotEvery", 6), OptionWord("snapshotKeep", 2)]
    bench.faults = [
      .crashAtStep(
        id: 1, .nodes([NodeID(Int(seed % 3))]), point, armedAt: .at(Bench.time(900)),
        downtime: .milliseconds(400))
    ]
    bench.duration = .seconds(3)
    bench.operations = 20
    return bench
  }

  func testACrashAtAnyStepLosesNothing() throws {
    try LongRun.require()
    var seed: UInt64 = 0
    for effect in StepPoint.Effect.allCases {
      for isBefore in [true, false] {
        seed += 1
        // Whom clients ask is drawn: a member may answer few of them.
        let count = effect == .reply ? 1 : Int(1 + seed % 5)
        let point: StepPoint =
          isBefore ? .before(effect, count: count) : .after(effect, count: count)
        let run = try bench(point, seed: seed).run()
        assertPasses(run, "\(isBefore ? "before" : "after") \(effect)")
        if effect == .reply, run.result.counts.crashes == 0 { continue }
        XCTAssertEqual(run.result.counts.crashes, 1, "\(effect)")
        let recovered = run.notes.contains {
          if case .recovered = $0.note { true } else { false }
        }
        XCTAssertTrue(recovered, "\(effect)")
      }
    }
  }

  /// etcd panics where a leader knows of more than the member's disk holds (etcd issue 10166).
  func testWhoLostItsDiskStopsWithoutAPanic() throws {
    try LongRun.require()
    var stops = 0
    for seed in 1...4 as ClosedRange<UInt64> {
      var bench = Bench()
      bench.seed = seed
      bench.duration = .seconds(3)
      bench.faults = [
        Fault(
          id: 1, .crash, .nodes([NodeID(Int(seed % 3))]), at: .at(Bench.time(1_500)),
          for: .milliseconds(300), numbers: [.wipe: 1])
      ]
      let run = try RaftCheck().runner.run(bench.trial, recording: true)
      if case .violation(let finding) = run.verdict { XCTAssertNotEqual(finding.kind, .crash) }
      stops += run.trace.count { $0.kind == .halt }
    }
    XCTAssertGreaterThan(stops, 0)
  }

  func testAWrongRecoveryIsSeen() throws {
    var isSeen = false
    for seed in 1...8 as ClosedRange<UInt64> where !isSeen {
      var bench = bench(.after(.send, count: 3), seed: seed)
      bench.options.hostMutations = [.reapplyAfterRestart]
      if case .violation = try bench.run().result.verdict { isSeen = true }
    }
    XCTAssertTrue(isSeen)
  }

  func testADamagedTailIsCut() throws {
    try LongRun.require()
    var torn = 0
    for seed in 1...6 as ClosedRange<UInt64> {
      let run = try bench(.before(.sync, count: Int(seed)), seed: seed).run()
      assertPasses(run, "seed \(seed)")
      torn += run.count(.tornTailCut)
    }
    XCTAssertGreaterThan(torn, 0)
  }
}
