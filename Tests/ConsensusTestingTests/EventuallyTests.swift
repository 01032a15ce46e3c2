import ConsensusTesting
import FedsimTestSupport
import XCTest

/// Invariants that must hold after the faults have ended.
final class EventuallyTests: XCTestCase {
  @discardableResult private func check(
    _ options: Copier.Options = .init(), within: SimDuration...,
    configure: (inout SimulationConfiguration) -> Void = { _ in }
  ) throws -> SimulationSummary {
    let invariants = within.map { time in
      ClusterInvariant<Copier>.eventually("equal in \(time)", within: time, showing: \.values) {
        nodes in nodes.allPairs { $0.values == $1.values }
      }
    }
    return try simulate(Copier.self, options: options, runs: 10, invariants: invariants) {
      ($0.faultKinds, $0.fixtures, $0.systemClockPause) = ([.cut], .none, nil)
      $0.load.operations = 8
      configure(&$0)
    }
  }

  private func failure(_ body: () throws -> Void) throws -> Counterexample {
    var found: (any Error)?
    XCTAssertThrowsError(try body()) { found = $0 }
    return try XCTUnwrap(found as? Counterexample, "\(found as Any)")
  }

  func testCopiesConverge() throws {
    let converged = ClusterInvariant<Copier>.eventually("copies are equal", within: .seconds(5)) {
      nodes in nodes.allPairs { $0.values == $1.values }
    }
    let summary = try simulate(Copier.self, options: .init(), runs: 10, invariants: [converged]) {
      $0.faultKinds = [.cut, .loss]
    }
    assertMentions(summary, "judged: 10 runs by \"copies are equal\"")
  }

  func testAProtocolThatNeverSendsFailsAndShrinksToOneWrite() throws {
    let example = try failure { try check(.init(interval: nil), within: .seconds(5)) }
    XCTAssertEqual(example.finding.signature, "liveness/Invariant/equal in 5 s")
    XCTAssertEqual(example.trial.faults.faults, [])
    XCTAssertEqual(example.trial.clients.flatMap(\.operations).count, 1)
    for part in ["LIVENESS", "n2: [:]", "put k"] { assertMentions(example, part) }
  }

  /// The same deadline is also missed at the start, before any election.
  func testShrinkingKeepsAClientSoThatTheClusterHasStarted() throws {
    try LongRun.require()
    typealias Raft = BlockingStorageAdapter<SmallRaft>
    let early = ClusterInvariant<Raft>.eventually("an early leader", within: .milliseconds(50)) {
      $0.contains { $0.probe?.role == .leader && $0.probe?.term ?? 0 <= 2 }
    }
    let example = try failure {
      try simulate(Raft.self, options: .init(), runs: 10, invariants: [early]) {
        ($0.members, $0.faultKinds, $0.load.operations) = (3...3, [.crash], 5)
        ($0.fixtures, $0.systemClockPause, $0.shrinkLimit) = (.none, nil, 60)
      }
    }
    XCTAssertTrue(example.result.probes.contains { $0?.term ?? 0 > 2 }, "\(example)")
  }

  /// The last write happens at the recovery, and is copied at the next whole second.
  func testEachInvariantHasItsOwnDeadline() throws {
    try check(within: .milliseconds(1_300), .seconds(200))
    let example = try failure { try check(within: .seconds(5), .milliseconds(100)) }
    XCTAssertEqual(example.finding.site, "equal in 100 ms")
    XCTAssertThrowsError(try check(within: .zero))
    XCTAssertThrowsError(try check(within: .seconds(-1))) { assertMentions($0, "must be 0 to 1") }
  }

  func testATrialWhoseFaultsNeverEndJudgesNothing() throws {
    let edits: [@Sendable (inout Trial) -> Void] = [
      { $0.healing = nil }, { $0.healing?.core = [NodeID(0), NodeID(1)] },
    ]
    for edit in edits {
      let summary = try check(.init(interval: nil), within: .seconds(5)) {
        $0.source = EditedSource(edit: edit)
      }
      assertSummary(summary, mentions: "\"equal in 5 s\" (no trial recovered from all its faults)")
    }
  }

  @MainActor func testAnInvariantMayBelongToTheMainActor() async throws {
    let always = ClusterInvariant<Copier>.always("few") { $0.allSatisfy { $0.values.count < 3 } }
    let never = ClusterInvariant<Copier>.eventually("empty", within: .zero) {
      $0.allSatisfy { $0.values.isEmpty }
    }
    func run(_ invariant: ClusterInvariant<Copier>) throws {
      try simulate(Copier.self, options: .init(), runs: 1, invariants: [invariant]) {
        ($0.faultKinds, $0.fixtures, $0.systemClockPause) = ([], .none, nil)
      }
    }
    try run(always)
    XCTAssertThrowsError(try run(never)) { assertMentions($0, "LIVENESS Invariant: \"empty\"") }
  }
}
