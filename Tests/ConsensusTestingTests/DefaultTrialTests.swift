import FedsimTestSupport
import XCTest

@testable import ConsensusTesting

/// What the default trials reach, and what they report about a Raft with blocking storage.
final class DefaultTrialTests: XCTestCase {
  /// The default trials that satisfy `isWanted`, so that a short test runs only those.
  private struct FilteredSource: TrialSource {
    var isWanted: @Sendable (Trial) -> Bool

    func trial(seed: UInt64, _ configuration: SimulationConfiguration) -> Trial {
      var trial = DefaultTrialSource().trial(seed: seed, configuration)
      while !isWanted(trial) {
        trial = DefaultTrialSource().trial(seed: trial.seed + 1, configuration)
      }
      return trial
    }
  }

  @discardableResult private func run(
    _ options: BlockingRaft.Options, runs: Int, shrinkLimit: Int = 0,
    withFault isWanted: @escaping @Sendable (Fault) -> Bool
  ) throws -> SimulationSummary {
    try simulate(BlockingRaft.self, options: options, runs: runs) {
      $0.source = FilteredSource { $0.faults.faults.contains(where: isWanted) }
      ($0.fixtures, $0.shrinkLimit, $0.systemClockPause) = (.none, shrinkLimit, nil)
    }
  }

  private func failure(_ body: () throws -> SimulationSummary) throws -> Counterexample {
    var found: (any Error)?
    XCTAssertThrowsError(try body()) { found = $0 }
    return try XCTUnwrap(found as? Counterexample, "\(found as Any)")
  }

  func testEveryLegalOrderOfWritesPasses() throws {
    try LongRun.require()
    for order in BlockingRaft.WriteOrder.allCases {
      let summary = try run(.init(order: order), runs: 6) { $0.kind == .crashAtStep }
      XCTAssertGreaterThan(summary.counts.truncations, 0, "\(order)")
      XCTAssertFalse(summary.unchecked.contains(.durability), "\(order)")
    }
  }

  func testANodeThatHaltsSurvivesDiskErrors() throws {
    try LongRun.require()
    let summary = try run(.init(), runs: 6) { $0.kind == .diskFull }
    XCTAssertGreaterThan(summary.counts.writesFailed, 0)
    XCTAssertGreaterThan(summary.counts.syncsFailed, 0)
    XCTAssertFalse(summary.unseenFaults.contains("syncFailure"))
    XCTAssertFalse(summary.description.contains("handlesDiskErrors"))
  }

  func testRetryingAFailedSyncLosesData() throws {
    let example = try failure {
      try run(.init(bug: .retriesFailedSync), runs: 5) { $0.isSyncFailure }
    }
    XCTAssertEqual(example.finding.invariant, "S1")
    assertMentions(example, "disk operation failed")
  }

  func testDuplicatedVotesAreFound() throws {
    try LongRun.require()
    let example = try failure {
      try run(.init(bug: .countsDuplicateVotes), runs: 30) { $0.kind == .duplicate }
    }
    XCTAssertTrue(["C3", "R1"].contains(example.finding.invariant), "\(example)")
  }

  func testAReportOfLostDataShowsTheEntryAndItsSync() throws {
    let example = try failure {
      try run(.init(bug: .losesLastEntry), runs: 5, shrinkLimit: 30) { $0.kind == .crash }
    }
    XCTAssertEqual(example.finding.signature, "safety/S1/log")
    for part in [" appends ", "log is durable up to", "CRASH", "recovers log", " term=", "legend"] {
      assertMentions(example, part)
    }
    XCTAssertFalse(example.description.contains("<- c"), "\(example)")
  }

  func testTheSummaryNamesFaultsThatNeverHappened() throws {
    var campaign = QuirkyCampaign()
    campaign.configuration.faultKinds = [.pause]
    let summary = try campaign.run()
    let others = FaultKind.allCases.map(\.rawValue).filter { $0 != "pause" }
    XCTAssertEqual(Set(summary.unseenFaults), Set(others + ["syncFailure"]))
    assertMentions(summary, "failed writes and syncs (no handlesDiskErrors)")
  }

  func testPatternsRespectTheConfiguration() {
    var configuration = SimulationConfiguration()
    XCTAssertTrue(Set(configuration.faultKinds).isDisjoint(with: FaultKind.diskErrors))
    configuration.maximumFaults = 5
    for kinds in [[.cut], [.duplicate], [.diskFull, .crash], FaultKind.defaults] {
      (configuration.faultKinds, configuration.members) = (kinds, 1...7)
      for seed in UInt64(1)...40 {
        let blank = Trial(seed: seed, nodes: 1 + Int(seed % 7))
        guard let trial = FaultPattern.apply(to: blank, configuration) else { continue }
        XCTAssertEqual(trial.problems, [])
        XCTAssertLessThanOrEqual(trial.faults.faults.count, 5)
        XCTAssertTrue(
          trial.faults.faults.allSatisfy { kinds.contains($0.kind) && !$0.isSyncFailure })
      }
    }
  }

  func testABurstMakesLogsDivergeByManyEntries() throws {
    var trial = Trial(seed: 1, clients: [ClientLoad().script(client: 0, nodes: 3, seed: 1)])
    trial.duration = .seconds(5)
    trial.faults = FaultPlan([
      Fault(
        id: 1, .cut, .leader, at: .at(.zero + .seconds(2)), for: .seconds(2), numbers: [.count: 30])
    ])
    let runner = TrialRunner.of(BlockingRaft.self, options: .init(order: .entryByEntry), .init())
    let result = try runner.run(trial)
    XCTAssertEqual(result.verdict, .pass)
    XCTAssertGreaterThanOrEqual(result.counts.truncations, 30)
  }

  func testManyUnknownWritesDoNotHideAStaleRead() throws {
    try LongRun.require()
    typealias Call = RegisterHistoryCheck.Call
    var history = (0..<40).map {
      Call(client: $0, .put(key: 0, value: Int64($0)), calledAt: 0, .unknown)
    }
    for time in stride(from: Int64(100), to: 200, by: 10) {
      let swap = ClientCommand.compareAndSwap(key: 0, expected: time, value: -time)
      history.append(
        Call(client: 50, .put(key: 0, value: time), calledAt: time, .returned(.done, at: time + 1)))
      history.append(
        Call(client: 50, swap, calledAt: time + 2, .returned(.swapped(false), at: time + 3)))
    }
    XCTAssertTrue(RegisterHistoryCheck.run(on: &history, budget: 30_000).verdict.isLinearizable)
    history.append(Call(client: 50, .get(key: 0), calledAt: 300, .returned(.value(100), at: 301)))
    XCTAssertNotNil(RegisterHistoryCheck.run(on: &history, budget: 30_000).verdict.violation)
  }
}
