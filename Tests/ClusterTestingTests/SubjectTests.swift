import ClusterTesting
import FedsimFederationSubject
import FedsimRaftSubject
import FedsimTestSupport
import XCTest

/// `simulate` gives etcd and the federation their own checks, and refuses what they cannot do.
final class SubjectTests: XCTestCase {
  private func quickly(_ configuration: inout SimulationConfiguration) {
    (configuration.regions, configuration.members) = (.any(3), 4...4)
    configuration.checks.remove(.deterministic)
    (configuration.fixtures, configuration.shrinkLimit) = (.none, 0)
  }

  private func failure(_ body: () throws -> Void) throws -> Counterexample {
    var found: Counterexample?
    XCTAssertThrowsError(try body()) { found = $0 as? Counterexample }
    return try XCTUnwrap(found)
  }

  func testMutantsOfEtcdAreFound() throws {
    try LongRun.require()
    let codes: KeyValuePairs<String, String> = [
      "voteBeforeSync": "S2", "reapplyAfterRestart": "S3", "unsortedCommitIndex": "D3",
    ]
    for (name, code) in codes {
      var options = EtcdMember.Options()
      options.mutants = [try XCTUnwrap(Catalogue[named: name])]
      let example = try failure {
        try simulate(EtcdMember.self, options: options, runs: 40, quickly)
      }
      XCTAssertEqual(example.finding.invariant, code, "\(name): \(example)")
    }
  }

  func testMutantsOfTheFederationAreFound() throws {
    try LongRun.require()
    let codes: KeyValuePairs<FederationMutant, String> = [
      .secretsForAll: "F9", .gullibleGossip: "F4", .mirrorRunsAhead: "F21",
    ]
    for (mutant, code) in codes {
      var options = FederatedCluster.Options(.peerWatch)
      options.mutant = mutant
      let example = try failure {
        try simulate(FederatedCluster.self, options: options, runs: 40, quickly)
      }
      XCTAssertEqual(example.finding.invariant, code, "\(mutant): \(example)")
    }
  }

  func testAnElectionTimeoutBelowTheRoundTripFailsLivenessAndSaysWhy() throws {
    try LongRun.require()
    let example = try failure {
      try simulate(EtcdMember.self, options: .init(electionTimeout: .milliseconds(30))) {
        quickly(&$0)
        ($0.regions, $0.members) = (["us-east-1", "us-west-2", "eu-west-1"], 3...3)
        ($0.duration, $0.recoveryLimit) = (.milliseconds(100), .milliseconds(400))
      }
    }
    XCTAssertEqual(example.finding.kind, .liveness)
    let report = example.description.replacing(/\s+/, with: " ")
    for text in [
      "no leader was ever elected",
      "ms between us-east-1 and us-west-2", "timeout is only 30 ms",
    ] { XCTAssertTrue(report.contains(text), example.description) }
  }

  func testEtcdIsMeasuredWithItsLeaderInTheFirstRegionAndKeepsItsOtherLimits() throws {
    try LongRun.require()
    let summary = try simulate(EtcdMember.self, options: .init(), runs: 1) {
      quickly(&$0)
      ($0.regions, $0.members, $0.maximumFaults) = (
        ["eu-west-1", "us-west-2", "us-east-1"], 3...3, 0
      )
      $0.duration = .seconds(6)
      $0.steadyStateLimits = { _ in
        var limits = SteadyStateLimits()
        limits.requestLatency = .seconds(1)
        return limits
      }
    }
    // The nearest follower is 67 ms away.
    let median = try XCTUnwrap(summary.latency(.p50, from: "eu-west-1"))
    XCTAssertEqual(median.nanoseconds / 1_000_000, 70, accuracy: 3)
    for text in ["with the leader in eu-west-1", "by replicationLag"] {
      XCTAssertTrue(summary.description.contains(text), summary.description)
    }
  }

  func testASavedFailureReplaysWithTheSubjectsChecks() throws {
    let folder = FileManager.default.temporaryDirectory.appending(path: "fedsim-\(UUID())").path
    defer { try? FileManager.default.removeItem(atPath: folder) }
    var options = FederatedCluster.Options(.peerWatch)
    options.mutant = .secretsForAll
    let first = try failure {
      try simulate(FederatedCluster.self, options: options) {
        quickly(&$0)
        $0.fixtures = .folder(folder)
      }
    }
    let path = try XCTUnwrap(first.fixture)
    let again = try failure {
      try replay(FederatedCluster.self, options: options, fixture: path, quickly)
    }
    XCTAssertEqual(again.result.digest, first.result.digest)
  }

  func testAnInvariantOfAFederationCanBeDisabled() throws {
    var options = FederatedCluster.Options(.peerWatch)
    options.mutant = .secretsForAll
    let summary = try simulate(FederatedCluster.self, options: options, runs: 1) {
      quickly(&$0)
      ($0.regions, $0.duration, $0.disabledInvariants) = (nil, .seconds(4), ["F8", "F9"])
    }
    XCTAssertTrue(summary.description.contains("disabled: F8, F9"), summary.description)
    XCTAssertThrowsError(
      try simulate(EtcdMember.self, options: .init()) { $0.disabledInvariants = ["F1"] }
    ) { XCTAssertTrue("\($0)".contains("only to FederatedCluster"), "\($0)") }
  }

  func testTheSummaryIsShortAndSaysThatDiscoveryIsNotChecked() throws {
    let summary = try simulate(FederatedCluster.self, options: .init(.gossip), runs: 1) {
      quickly(&$0)
      ($0.regions, $0.duration) = (nil, .seconds(4))
    }
    let lines = summary.description.split(separator: "\n")
    XCTAssertTrue(summary.description.contains("service discovery"), summary.description)
    XCTAssertLessThanOrEqual(lines.count, 10, summary.description)
    XCTAssertTrue(lines.dropLast().allSatisfy { $0.count <= 80 }, summary.description)
    XCTAssertEqual(
      lines.last,
      "FEDSIM_RUNS=1000 swift test -c release -Xswiftc -enable-testing --filter "
        + "testTheSummaryIsShortAndSaysThatDiscoveryIsNotChecked")
  }

  func testAFailureShowsThatAnExportWasDeleted() throws {
    try LongRun.require()
    struct Withdrawal: TrialSource {
      func trial(seed: UInt64, _ configuration: SimulationConfiguration) -> Trial {
        Trial(seed: seed, options: [OptionWord("withdraws", 1)], duration: .seconds(1))
      }
    }
    let everyone = ClusterInvariant<FederatedCluster>.eventually("all", within: .seconds(20)) {
      $0.allSatisfy(\.exportsService)
    }
    let example = try failure {
      try simulate(FederatedCluster.self, options: .init(.peerWatch), invariants: [everyone]) {
        ($0.source, $0.fixtures, $0.shrinkLimit) = (Withdrawal(), .none, 0)
      }
    }
    for text in ["n3 deletes its export", "n3 \"deletes its export of the service\""] {
      XCTAssertTrue(example.description.contains(text), example.description)
    }
  }

  func testInvalidSettingsAreExplained() {
    func assertRefused(_ text: String, _ body: () throws -> Void) {
      XCTAssertThrowsError(try body(), text) { XCTAssertTrue("\($0)".contains(text), "\($0)") }
    }
    let timers: [(String, EtcdMember.Options)] = [
      ("electionTimeout is 0 ns", .init(electionTimeout: .zero)),
      ("heartbeatInterval is 0 ns", .init(heartbeatInterval: .zero)),
      ("a fifth of electionTimeout", .init(heartbeatInterval: .milliseconds(500))),
    ]
    for (text, options) in timers {
      assertRefused(text) { try simulate(EtcdMember.self, options: options) }
    }
    let regions: [(String, TrialRegions)] = [
      ("not a cloud region", ["us-east-1", "atlantis"]), ("twice", ["us-east-1", "aws:us-east-1"]),
      ("must have 1 to 32", .any(33)), ("has 0 regions", []),
    ]
    for (text, choice) in regions {
      assertRefused(text) {
        try simulate(EtcdMember.self, options: .init()) { $0.regions = choice }
      }
    }
    let settings: [(String, (inout SimulationConfiguration) -> Void)] = [
      ("members is 1...1", { $0.members = 1...1 }), ("no spares", { $0.spares = 1 }),
      ("at most 5", { $0.regions = .any(6) }),
      ("at most 500 ms", { $0.regions = .roundTrips(in: .zero ... .seconds(1)) }),
      ("its own limits", { $0.steadyStateLimits = { _ in SteadyStateLimits() } }),
    ]
    for (text, change) in settings {
      assertRefused(text) { try simulate(FederatedCluster.self, options: .init(.gossip), change) }
    }
  }
}
