import FedsimResults
import FedsimScenarioFormat
import FedsimSimulationSupport
import FedsimTestSupport
import XCTest

@testable import FedsimFindings

/// A cause names the setting behind a bad number, and changing it improves the number.
final class CauseTests: XCTestCase {
  private static let base: String = """
    { "duration": "20s", "warmup": "5s",
      "regions": ["aws:us-east-1", "aws:us-east-2", "aws:ap-southeast-1"],
      "groups": [{ "name": "etcd", "members": { "aws:us-east-1": 3 } }],
      "load": [{ "from": "aws:us-east-1", "arrivals": { "poisson": "20/s" }, "operation": "put" }] }
    """
  private let stretched: String =
    #"groups.0.members={ "aws:us-east-1": 1, "aws:us-east-2": 1, "aws:ap-southeast-1": 1 }"#
  private let local: String = #"groups=[{ "name": "local", "perRegion": 1 }]"#

  private func outcome(_ overrides: [String]) throws -> Outcome {
    let read = ScenarioReader.read(bytes: Array(Self.base.utf8), name: "a", overrides: overrides)
    return try XCTUnwrap(read.plan, "\(read.diagnostics)").simulated()
  }

  /// Checks that a cause of the scenario names `setting`, and that `--set setting=value` at least
  /// halves the metric.
  private func check(
    _ overrides: [String], names setting: String, cure value: String, _ metric: Metric,
    _ statistic: Statistic = .value, line: UInt = #line
  ) throws {
    let (bad, cured) = (try outcome(overrides), try outcome(overrides + ["\(setting)=\(value)"]))
    let found = Analysis(bad)
    let summary = found.summary
    XCTAssertTrue(found.keys.contains(setting), summary, line: line)
    let before = try XCTUnwrap(bad.value(metric, statistic).merged, summary, line: line)
    let after = cured.value(metric, statistic).merged ?? 0
    XCTAssertLessThan(after * 2, before, summary, line: line)
  }

  private func fault(_ fields: String, for length: String = "12s") -> String {
    #"faults=[{ "at": "6s", "for": "\#(length)", \#(fields) }]"#
  }

  private func hub(_ controllers: String) -> [String] {
    let federation = #""strategy": "hubPush", "hub": "aws:us-east-1""#
    return [local, #"federation={ \#(federation), "controllers": { \#(controllers) } }"#]
  }

  func testALeaderInTheWrongRegion() throws {
    try LongRun.require()
    try check(
      [stretched, "groups.0.leader=aws:ap-southeast-1"], names: "groups.leader",
      cure: "aws:us-east-1", .writeLatency, .p50)
  }

  func testADistantQuorum() throws {
    try LongRun.require()
    let members = #"groups.0.members={ "aws:us-east-1": 1, "aws:ap-southeast-1": 2 }"#
    try check(
      [members, "groups.0.leader=aws:us-east-1"], names: "groups.members",
      cure: #"{ "aws:us-east-1": 3 }"#, .writeLatency, .p50)
  }

  func testElectionsThatNeverSettleAreNoOverload() throws {
    try LongRun.require()
    let far = [
      "duration=60s", #"regions=["a", "b", "c"]"#, #"groups.0.members={ "a": 1, "b": 1, "c": 1 }"#,
      "groups.0.leader=a", "load.0.from=everywhere", "load.0.valueSize=1kB",
    ]
    let pairs = [#"["a", "b"]"#, #"["a", "c"]"#, #"["b", "c"]"#]
    func links(_ rtt: String) -> String {
      "links=[\(pairs.map { #"{ "between": \#($0), "rtt": "\#(rtt)" }"# }.joined(separator: ","))]"
    }
    let delays = pairs.map {
      #"{ "at": "9s", "kind": "linkDelay", "between": \#($0), "rtt": "3s" }"#
    }
    let fault = "faults=[\(delays.joined(separator: ","))]"
    let distances = [
      [links("1100ms")], [links("1200ms")], [links("10ms"), fault],
      [links("10ms"), fault, "groups.0.preVote=false"],
    ]
    for distance in LongRun.sample(distances, every: 2) {
      try check(far + distance, names: "groups.electionTimeout", cure: "10s", .operationsFailed)
      XCTAssertFalse(try outcome(far + distance).hasData(.overloadOffered), "\(distance)")
    }
  }

  func testADisk() throws {
    try LongRun.require()
    try check(
      ["groups.0.disk=40ms"], names: "groups.disk", cure: "local-nvme", .writeLatency, .p50)
    try check(
      ["groups.0.diskThroughput=1700kB/s", "load.0.valueSize=100kB"],
      names: "groups.diskThroughput",
      cure: "100MB/s", .writeLatency, .p50)
  }

  func testTheProcessor() throws {
    try LongRun.require()
    try check(
      ["groups.0.processing.request=70ms"], names: "groups.processing.request", cure: "1ms",
      .writeLatency, .p50)
  }

  func testRateLimitsAndTheWorkerPool() throws {
    try LongRun.require()
    let rows: [(controllers: String, setting: String, cure: String)] = [
      (#""calls": "5/s", "workers": 50"#, "calls", "500/s"),
      (#""calls": "500/s", "workers": 50, "writes": "10/s""#, "writes", "500/s"),
      (#""calls": "500/s", "workers": 1"#, "workers", "50"),
    ]
    for row in LongRun.cases(rows) {
      try check(
        hub(row.controllers), names: "federation.controllers.\(row.setting)", cure: row.cure,
        .syncLag, .p50)
    }
  }

  func testTheIntervalBetweenLists() throws {
    try LongRun.require()
    try check(
      [local, #"federation={ "strategy": "snapshotDiff", "listEvery": "5s" }"#],
      names: "federation.listEvery", cure: "1s", .syncLag, .p50)
  }

  func testClientTimeoutsOnADeadMember() throws {
    try LongRun.require()
    try check(
      [fault(#""kind": "partition", "isolate": "us-east-1a""#)], names: "load.timeout", cure: "2s",
      .unserved)
  }

  /// A learner keeps redirecting to a dead leader, which must not divert clients from the voters.
  func testALearnerDoesNotProlongAnElection() throws {
    try LongRun.require()
    let layout = [
      "regions.2=aws:eu-west-1", stretched.replacing("ap-southeast-1", with: "eu-west-1"),
      "groups.0.leader=aws:us-east-1", #"groups.0.learners={ "aws:us-east-2": 1 }"#,
      "load.0.from=everywhere", "load.0.timeout=500ms",
      fault(#""kind": "regionLoss", "region": "aws:us-east-1""#),
    ]
    XCTAssertLessThan(try outcome(layout).value(.outage, .value).merged ?? .max, 6_000_000_000)
  }

  func testFailureDetection() throws {
    try LongRun.require()
    let crash = fault(#""kind": "crash", "target": "leader""#)
    try check(
      [crash, "groups.0.electionTimeout=4s", "warmup=5500ms", "load.0.timeout=500ms"],
      names: "groups.electionTimeout", cure: "500ms", .unserved)
  }

  func testAnElectionForcedByAReturningMember() throws {
    try LongRun.require()
    let cut = fault(#""kind": "partition", "isolate": "aws:ap-southeast-1""#, for: "6s")
    try check(
      [stretched, "groups.0.leader=aws:us-east-1", "groups.0.preVote=false", cut],
      names: "groups.preVote", cure: "true", .unserved)
  }

  func testLeaseExpiry() throws {
    let holders = #"load=[{ "from": "aws:us-east-2", "clients": 5, "operation": "lease" }]"#
    let cut = fault(#""kind": "partition", "isolate": "aws:us-east-2""#, for: "6s")
    try check(
      [holders, "load.0.lease.ttl=3s", cut], names: "load.lease.ttl", cure: "30s", .leasesLost)
  }

  /// In sum, the later changes spend far longer in transit than the cut holds up the few in it.
  func testTheLagOfAShortCutIsNotBlamedOnTheUsualWaitsAfterIt() throws {
    let cut = fault(#""kind": "partition", "isolate": "aws:us-east-2""#, for: "1500ms")
    let run = try outcome([
      local, #"federation={ "strategy": "hubPush" }"#, cut, "duration=2m",
      "load.0.arrivals.poisson=2/s",
    ])
    let kinds: [CauseKind?] = [.blocker(.partition), .lag(.retransmissionBackoff)]
    let found = Analysis(run)
    XCTAssertTrue(kinds.contains(try found.finding().cause?.kind), found.summary)
  }

  func testDeadEndpoints() throws {
    try LongRun.require()
    let shop = #"{ "name": "shop", "endpoints": { "aws:us-east-2": 1, "aws:ap-southeast-1": 1 } }"#
    let scenario = [
      local, #"federation={ "strategy": "peerWatch", "services": [\#(shop)] }"#,
      "federation.nameTTL=1s", "federation.streamDeadAfter=2s", "load.0.operation=call",
      "load.0.timeout=1s", fault(#""kind": "regionLoss", "region": "aws:us-east-2""#),
    ]
    try check(scenario, names: "federation.staleEndpoints", cure: "withdraw", .unserved)
    try check(
      scenario + ["federation.staleEndpoints=withdraw", "federation.streamDeadAfter=30s"],
      names: "federation.streamDeadAfter", cure: "2s", .unserved)
  }

}
