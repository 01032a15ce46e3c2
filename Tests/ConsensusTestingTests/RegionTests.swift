import FedsimTestSupport
import XCTest

@testable import ConsensusTesting

/// The setting `regions` gives every trial the distances that the test has asked for.
final class RegionTests: XCTestCase {
  private let three: TrialRegions = .roundTrips([
    ("east", "west", .milliseconds(60)), ("east", "europe", .milliseconds(70)),
    ("europe", "west", .milliseconds(120)),
  ])

  func testEveryTrialIsValidAndHasTheRegions() {
    forEverySeed(60) { seed in
      var configuration = SimulationConfiguration()
      let count = 1 + Int(seed % 6)
      let range = SimDuration.milliseconds(20)...SimDuration.milliseconds(900)
      configuration.regions = .roundTrips(in: range, regions: count)
      let trial = configuration.trial(
        seed: seed % 2 == 0 ? seed : CalmTrials.seed(before: seed << 32))
      XCTAssertEqual(trial.problems, [])
      XCTAssertEqual(Set(trial.network.regionOfNode.prefix(trial.members)).count, count)
      XCTAssertEqual(configuration.regions?.allows(trial.network), true)
      XCTAssertFalse(three.allows(trial.network))
      let longest = trial.network.oneWay.joined().max() ?? .zero
      for client in trial.clients where !client.isSticky {
        XCTAssertEqual(client.region, trial.network.region(of: client.first))
        XCTAssertGreaterThanOrEqual(client.timeout, longest * 16)
      }
    }
  }

  func testALimitThatTheTestHasSetDoesNotGrow() {
    var configuration = SimulationConfiguration()
    configuration.regions = .roundTrips(in: .seconds(1) ... .seconds(1))
    XCTAssertEqual(configuration.trial(seed: 1).healing?.limit, .seconds(100))
    configuration.recoveryLimit = .seconds(2)
    XCTAssertEqual(configuration.trial(seed: 1).healing?.limit, .seconds(2))
  }

  func testTheSummaryHasTheLatencyFromEachRegion() throws {
    let summary = try simulate(QuorumRegister.self, options: .init(), runs: 1) {
      ($0.regions, $0.members, $0.fixtures) = (three, 3...3, .none)
      $0.load = ClientLoad(operations: 12, swapWeight: 0)
    }
    // A write asks the nearest quorum twice.
    for (region, roundTrip) in [("east", 60), ("west", 60), ("europe", 70)] as [(String, Int64)] {
      let median = try XCTUnwrap(summary.latency(.p50, from: region))
      XCTAssertEqual(median.nanoseconds / 1_000_000, 2 * roundTrip + 4, accuracy: 4, region)
      assertMentions(summary, "\(median.roundedText) from \(region)")
    }
    XCTAssertNil(summary.latency(.p50, from: "elsewhere"))
  }

  func testAShrunkFailureKeepsItsRegionsAndNamesThem() throws {
    var found: Counterexample?
    XCTAssertThrowsError(
      try simulate(PrimaryBackup.self, options: .init(), runs: 100) {
        ($0.regions, $0.fixtures, $0.systemClockPause) = (three, .none, nil)
        ($0.load.swapWeight, $0.shrinkLimit) = (0, 40)
      }
    ) { found = $0 as? Counterexample }
    let example = try XCTUnwrap(found)
    XCTAssertTrue(three.allows(example.trial.network))
    assertMentions(example, "regions   n1")
    assertMentions(example, "a round trip of 60 ms between east and west")
    let file = FailureFile(test: "test", signature: "", trial: example.trial)
    XCTAssertEqual(try FailureFile(json: file.json).trial, example.trial)
  }

  func testInvalidRegionsAreExplained() {
    let time = SimDuration.milliseconds(5)
    let mistakes: [(String, TrialRegions)] = [
      ("0 round trips between a and c", .roundTrips([("a", "b", time), ("b", "c", time)])),
      ("2 round trips between a and b", .roundTrips([("a", "b", time), ("b", "a", time)])),
      ("links a to itself", .roundTrips([("a", "a", time)])),
      ("has 0 regions", .roundTrips([])),
      ("has -1 regions", .roundTrips(in: time...time, regions: -1)),
      ("a round trip of -5 ms", .roundTrips(in: time * -1...time)),
      ("one for each of 4 regions", .roundTrips(in: time...time, regions: 4)),
    ]
    for (text, regions) in mistakes {
      XCTAssertThrowsError(
        try simulate(QuorumRegister.self, options: .init()) {
          ($0.regions, $0.members) = (regions, 3...3)
        }
      ) { assertMentions($0, text) }
    }
  }
}
