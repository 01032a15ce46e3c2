import ConsensusTesting
import Synchronization
import XCTest

/// A time limit that no protocol can meet either fails the test or is listed as not checked.
final class TimeLimitTests: XCTestCase {
  private typealias Change = (inout SimulationConfiguration) -> Void

  @discardableResult private func run(
    runs: Int = 1, limits change: @escaping @Sendable (inout SteadyStateLimits) -> Void,
    _ configure: Change = { _ in }
  ) throws -> SimulationSummary {
    try simulate(BlockingStorageAdapter<SmallRaft>.self, options: .init(), runs: runs) {
      $0.steadyStateLimits = { _ in
        var limits = SteadyStateLimits()
        change(&limits)
        return limits
      }
      ($0.fixtures, $0.shrinkLimit, $0.systemClockPause) = (.none, 0, nil)
      ($0.members, $0.load.operations) = (3...3, 10)
      configure(&$0)
    }
  }

  private func failure(_ body: () throws -> SimulationSummary) throws -> Counterexample {
    var found: Counterexample?
    XCTAssertThrowsError(try body()) { found = $0 as? Counterexample }
    return try XCTUnwrap(found)
  }

  func testAnImpossibleLatencyFailsInEverySetting() throws {
    let settings: [Change] = [
      { _ in },
      { $0.spares = 1 },
      { ($0.duration, $0.maximumFaults) = (.seconds(2), 0) },
      { ($0.load.operations, $0.maximumFaults) = (5, 0) },
      { $0.load.operations = 1 },
      { $0.commands = [CommandChoice("add", .addVoter), CommandChoice("remove", .remove)] },
      { $0.source = SwarmSource(SwarmProfile(name: "any")) },
    ]
    for (number, setting) in settings.enumerated() {
      let example = try failure {
        try run(limits: { $0.requestLatency = .microseconds(1) }, setting)
      }
      XCTAssertEqual(example.finding.invariant, "L7", "setting \(number)")
    }
  }

  func testTheReportHasTheLimitTheRoundTripsAndTheRequest() throws {
    let example = try failure {
      try run {
        $0.requestLatency = .milliseconds(20)
      } _: {
        $0.regions = .roundTrips(in: .milliseconds(40) ... .milliseconds(40))
      }
    }
    let report = example.description.replacing(/\s+/, with: " ")
    for text in ["the limit is 20 ms", "40 ms between region-1 and region-2", "a sync takes"] {
      XCTAssertTrue(report.contains(text), example.description)
    }
    XCTAssertTrue(report.contains(/\* c\d sends\s/), example.description)
  }

  func testALooseLimitPassesAndCountsItsRequests() throws {
    let summary = try run { $0.requestLatency = .milliseconds(900) }
    XCTAssertEqual([summary.runs, summary.calmRuns], [1, 1])
    XCTAssertGreaterThan(summary.judgedRequests, 10)
    XCTAssertFalse(summary.unchecked.contains(.timeLimits))
    assertMentions(summary, "judged: \(summary.judgedRequests) requests by requestLatency")
  }

  func testImpossibleLagAndStepDownLimitsFail() throws {
    let lag = try failure { try run { $0.replicationLag = .microseconds(1) } }
    XCTAssertEqual(lag.finding.invariant, "L6")
    let stepDown = try failure { try run { $0.stepDownTime = .microseconds(1) } }
    XCTAssertEqual(stepDown.finding.invariant, "L9")
  }

  func testLimitsThatJudgeNothingAreListed() throws {
    let summary = try run {
      ($0.leaderStickiness, $0.sessionLifetime) = (.seconds(3_600), .seconds(3_600))
      $0.requestLatency = .microseconds(1)
    } _: {
      ($0.maximumFaults, $0.disabledInvariants) = (0, ["L7"])
      $0.electionDeadline = { _ in
        ElectionDeadline(timeout: .microseconds(1), range: .microseconds(1), roundTrip: .zero)
      }
    }
    XCTAssertTrue(summary.unchecked.contains(.timeLimits))
    let limits = "requestLatency, leaderStickiness, sessionLifetime, electionDeadline"
    assertSummary(summary, mentions: limits + ", equal logs (L4")
  }

  func testTheSyncLatencyIsSaidToBeAnAssumption() throws {
    assertMentions(try run { $0.syncLatency = .microseconds(1) }, "syncLatency (an assumption")
  }

  func testCalmTrialsDisplaceNoOtherTrial() throws {
    var seeds: [[UInt64]] = []
    for hasLimits in [false, true] {
      let source = RecordingSource()
      try simulate(QuorumRegister.self, options: .init(), runs: 5) {
        ($0.source, $0.load) = (source, ClientLoad(operations: 3, swapWeight: 0))
        ($0.maximumFaults, $0.fixtures) = (0, .none)
        if hasLimits { $0.steadyStateLimits = { _ in SteadyStateLimits() } }
      }
      seeds.append(source.seeds.withLock { $0 })
    }
    XCTAssertEqual(seeds[1].filter(seeds[0].contains), seeds[0])
    XCTAssertEqual(seeds[1].count, seeds[0].count + 2)
  }
}

private final class RecordingSource: TrialSource {
  let seeds: Mutex<[UInt64]> = Mutex([])

  func trial(seed: UInt64, _ configuration: SimulationConfiguration) -> Trial {
    seeds.withLock { $0.append(seed) }
    return DefaultTrialSource().trial(seed: seed, configuration)
  }
}
