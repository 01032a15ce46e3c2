import FedsimPlans
import FedsimResults
import FedsimScenarioFormat
import FedsimSimKernel
import FedsimSimulationSupport
import FedsimStatistics
import FedsimTestSupport
import XCTest

/// Kubernetes clusters on the simulated network and etcd.
final class KubernetesRunTests: XCTestCase {
  private static let regions: [String] = ["aws:us-east-1", "aws:us-west-2", "aws:eu-west-1"]

  /// Runs a small cluster over three regions. A slow etcd heartbeat keeps the run short.
  private func run(_ keys: String, _ rest: String, seed: UInt64 = 1) throws -> Outcome {
    func counts(_ count: Int) -> String {
      "{" + Self.regions.map { "\"\($0)\": \(count)" }.joined(separator: ",") + "}"
    }
    let text = """
      { "kubernetes": { "controlPlane": \(counts(1)), "nodes": \(counts(2)), "podsPerNode": 2,
        "etcd": { "heartbeat": "400ms", "electionTimeout": "2s" }, \(keys) }, \(rest) }
      """
    let read = ScenarioReader.read(bytes: Array(text.utf8), name: "test.json")
    let plan = try XCTUnwrap(read.plan, "\(read.diagnostics)\n\(text)")
    return try plan.simulated(seed: seed)
  }

  private func randomFault(_ draws: inout Draws) -> String {
    let region = draws.pick(Self.regions)
    let process = draws.pick(["etcd", "apiServer", "controllerManager", "scheduler"])
    let kind = draws.pick([
      #""regionLoss", "region": "\#(region)""#, #""partition", "isolate": "\#(region)""#,
      #""zoneLoss", "region": "\#(region)", "zone": 0"#, #""nodeLoss", "count": 2"#,
      #""nodePartition", "region": "\#(region)""#, #""nodePartition""#,
      #""crash", "process": "\#(process)", "target": "leader""#,
      #""pause", "process": "\#(process)", "target": "\#(region)""#,
    ])
    let (start, length) = (draws.int(in: 1_000...30_000), draws.pick([1, 12, 50]))
    return #"{ "at": "\#(start)ms", "for": "\#(length)s", "kind": \#(kind) }"#
  }

  /// The run itself checks that a pod is bound once, and not evicted before its toleration ends.
  func testPodsConvergeAndInvariantsHoldUnderRandomFaults() throws {
    try LongRun.require()
    try forEverySeed(count: LongRun.choose(quick: 1, sample: 2, long: 6)) { draws in
      let keys = """
        "nodeGrace": "15s", "toleration": "\(draws.pick([0, 10]))s", "serviceAccounts": false,
        "balancer": "\(draws.pick(["nearest", "any", "dns"]))", "probes": false,
        "etcdServers": "\(draws.pick(["local", "all"]))",
        "version": "\(draws.pick(["1.24", "1.34"]))"
        """
      let faults = (0..<draws.int(in: 1...3)).map { _ in randomFault(&draws) }
      let rest = """
        "duration": "4m", "faults": [\(faults.joined(separator: ","))], "steps": [
          { "at": "\(draws.int(in: 1...40))s", "do": "updateDeployment" },
          { "at": "\(draws.int(in: 1...40))s", "do": "scaleDeployment",
            "replicas": \(draws.int(in: 0...20)) }]
        """
      let outcome = try run(keys, rest, seed: draws.next())
      XCTAssertEqual(outcome.runs[0].violations, [], rest)
      XCTAssertEqual(outcome.value(.podsMissing, .value).merged, 0, keys + rest)
    }
  }

  func testTheStagesOfAReplacementAddUpAndFollowTheirSettings() throws {
    try LongRun.require()
    let outcome = try run(
      #""nodeGrace": "20s", "toleration": "15s", "rollout": false, "probes": false, "#
        + #""managers": "us-east-1""#,
      #""duration": "2m", "faults": [{ "at": "5s", "kind": "regionLoss", "region": "us-east-1" }]"#
    )
    func stage(_ kind: String) -> Int64 {
      outcome.value(.replacementStage, .value, filter: Labels([.init(.kind, kind)])).merged ?? -1
    }
    XCTAssertEqual(outcome.value(.podsReplaced, .value).merged, 4)
    XCTAssertEqual(
      outcome.value(.replacementStage, .value).merged, outcome.histogram(.podsReplacedAfter).max)
    XCTAssertGreaterThan(stage("takeover"), 15_000_000_000)
    // The stage is longer than `nodeGrace` if the new manager's watch was on the lost etcd member.
    XCTAssertGreaterThan(stage("grace"), 20_000_000_000)
    XCTAssertEqual(stage("toleration"), 15_000_000_000)
    XCTAssertEqual(outcome.value(.nodesHealthyNotReady, .value).merged, 0)
  }

  func testAVerbCostsTheEtcdRequestsThatItDoesInKubernetes() throws {
    let outcome = try run(#""rollout": false"#, #""duration": "15s""#)
    let costs: KeyValuePairs<String, [Int64]> = [
      "create": [0, 1], "patch": [0, 1], "get": [1, 0], "list": [1, 0], "delete": [1, 1],
    ]
    for (verb, expected) in costs {
      let counts = ["read", "write"].map {
        outcome.value(
          .apiEtcdRequests, .p50, filter: Labels([.init(.operation, verb), .init(.kind, $0)])
        ).merged
      }
      XCTAssertEqual(counts, expected, verb)
    }
  }

  func testARolloutThatCannotFinishMeetsNoTimeLimit() throws {
    try LongRun.require()
    let steps = """
      "duration": "20s", "steps": [
        { "at": "1s", "do": "createDeployment", "name": "quick", "replicas": 1 },
        { "at": "9s", "do": "createDeployment", "name": "slow", "replicas": 500 }]
      """
    let outcome = try run(#""podStart": "1s""#, steps)
    XCTAssertEqual(outcome.value(.rolloutsUnfinished, .value).merged, 1)
    XCTAssertLessThan(outcome.histogram(.rolloutTime).min, 5_000_000_000)
    XCTAssertGreaterThanOrEqual(outcome.histogram(.rolloutTime).max, 600_000_000_000)
  }

  func testAnAPIServerUsesTheMemberThatReplacesItsOwn() throws {
    try LongRun.require()
    let steps = """
      "duration": "60s", "steps": [{ "at": "10s", "do": "replaceMember", "target": "eu-west-1a" }]
      """
    let outcome = try run(#""rollout": false, "nodeGrace": "30s""#, steps)
    XCTAssertEqual(outcome.value(.stepsFailed, .value).merged, 0)
    XCTAssertEqual(outcome.value(.nodesNotReady, .value).merged, 0)
  }

  func testStepsFollowEachOtherAndAMissingDeploymentFailsItsStep() throws {
    try LongRun.require()
    let steps = """
      "duration": "40s", "steps": [
        { "id": "a", "at": "1s", "do": "createDeployment", "name": "web", "replicas": 3 },
        { "id": "b", "when": { "afterStep": "a" }, "do": "deleteDeployment", "name": "web" },
        { "id": "c", "when": { "afterStep": "b" }, "do": "updateDeployment", "name": "web" },
        { "when": { "afterStep": "c" }, "do": "createDeployment", "name": "web", "replicas": 2 }]
      """
    let outcome = try run(#""podStart": "1s""#, steps)
    // Each of five starts and three deletions of a pod is four writes.
    XCTAssertEqual(outcome.histogram(.rolloutTime).count, 3)
    XCTAssertEqual(outcome.value(.stepsFailed, .value).merged, 1)
    XCTAssertEqual(
      outcome.value(.objectWrites, .value, filter: Labels([.init(.kind, "Pod")])).merged,
      32)
    XCTAssertEqual(outcome.runs[0].disturbances, [], "a rollout is not a fault")
  }
}
