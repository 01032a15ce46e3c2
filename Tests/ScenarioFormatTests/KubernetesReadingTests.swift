import FedsimControlPlane
import FedsimPlans
import FedsimScenarioFormat
import FedsimSimKernel
import XCTest

/// The `kubernetes` key, and what follows from it.
final class KubernetesReadingTests: XCTestCase {
  private static let cluster: String = #""controlPlane": "aws:us-east-1", "nodes": 4"#

  private func read(_ keys: String, _ rest: String = "", set: [String] = []) -> ReadResult {
    let text = #"{ "kubernetes": { \#(keys) } \#(rest.isEmpty ? "" : ",") \#(rest) }"#
    return ScenarioReader.read(bytes: Array(text.utf8), name: "k.json", overrides: set)
  }

  func testADistributionBringsItsQuotaItsPodLimitAndTheTimersOfItsProvider() throws {
    func plan(_ distribution: String, in region: String) throws -> Plan {
      let place = distribution == "eks" ? "managed:\(region)" : region
      return try XCTUnwrap(
        read(#""controlPlane": "\#(place)", "nodes": 3, "distribution": "\#(distribution)""#).plan)
    }
    XCTAssertEqual(try plan("eks", in: "aws:us-east-1").groups[0].quota, 8 << 30)
    for (region, heartbeat) in [("aws:us-east-1", Int64(100)), ("azure:eastus", 500)] {
      let openShift = try plan("openshift", in: region)
      XCTAssertEqual(openShift.kubernetes[0].settings.maxPods, 250)
      XCTAssertEqual(openShift.groups[0].heartbeat, .milliseconds(heartbeat), region)
      XCTAssertEqual(try plan("kubeadm", in: region).groups[0].heartbeat, .milliseconds(100))
    }
  }

  func testRegionsEtcdDurationUsersAndARolloutFollowFromFiveLines() throws {
    let keys = """
      "controlPlane": { "aws:us-west-2": 2, "aws:us-east-1": 1 }, "nodes": { "aws:eu-west-1": 5 }
      """
    let fault =
      #""faults": [{ "at": "1m", "for": "15m", "kind": "regionLoss", "region": "eu-west-1" }]"#
    let plan = try XCTUnwrap(
      read(keys, fault, set: ["rtt=80ms", "heartbeat=50ms", "toleration=1m"]).plan)
    XCTAssertEqual(plan.regions.map(\.name), ["aws:us-west-2", "aws:us-east-1", "aws:eu-west-1"])
    XCTAssertEqual(plan.groups.map(\.members.count), [3])
    XCTAssertEqual(plan.groups[0].preferredLeaderRegion, 0)
    XCTAssertEqual(plan.duration, .seconds(18 * 60))
    XCTAssertEqual(plan.kubernetes[0].userRegions, [0, 1, 2])
    XCTAssertEqual(plan.steps.map(\.word), ["updateDeployment"])
    XCTAssertEqual(plan.links[1].oneWay, .milliseconds(40))
    XCTAssertEqual(plan.groups[0].heartbeat, .milliseconds(50))
    XCTAssertEqual(plan.kubernetes[0].settings.toleration, .seconds(60))
  }

  func testEveryKeyThatChangesARunChangesTheDigest() throws {
    let changes = [
      "", "nodes=5", "version=1.30", "controlPlane=managed:aws:us-east-1", "calls=50/s",
      "election.retryPeriod=1s", "balancer=any", "rollout=false", "zoneLabels=false",
    ]
    let digests = try changes.map {
      try XCTUnwrap(read(Self.cluster, set: $0.isEmpty ? [] : ["kubernetes." + $0]).plan, $0)
        .scenarioDigest
    }
    XCTAssertEqual(Set(digests).count, changes.count)
  }

  func testMistakesAreNamed() {
    let cases: [(keys: String, rest: String, message: String)] = [
      (#""nodes": 3"#, "", #"needs "controlPlane""#),
      (#""controlPlane": "managed:aws:us-eest-1", "nodes": 3"#, "", "us-eest-1"),
      (#""controlPlane": {}, "nodes": 3"#, "", "no members"),
      (#""controlPlane": "managed:aws:us-east-1", "nodes": 3, "calls": "9/s""#, "", "provider"),
      (#""controlPlane": "managed", "nodes": 3"#, "", "needs a region"),
      (
        Self.cluster,
        #""steps": [{ "at": "1s", "do": "createDeployment", "name": "app-1", "replicas": 1 }]"#,
        "exists already"
      ),
      (Self.cluster + #", "version": "2.0""#, "", "unsupported Kubernetes version"),
      (Self.cluster + #", "election": { "renewDeadline": "20s" }"#, "", "election timers"),
      (
        Self.cluster, #""faults": [{ "at": "1s", "kind": "nodeLoss", "count": 5 }]"#,
        "4 worker nodes"
      ),
      (
        Self.cluster,
        #""faults": [{ "at": "1s", "kind": "zoneLoss", "region": "us-east-1", "zone": 7 }]"#,
        "no zone 7"
      ),
      (
        Self.cluster, #""steps": [{ "at": "1s", "do": "updateDeployment", "name": "web" }]"#,
        #""web" is not declared"#
      ),
      (
        #""controlPlane": "us-east-1", "nodes": { "us-east-1": [1, 1, 1, 1] }"#, #""seed": 1"#,
        "3 zones"
      ),
      (
        #""controlPlane": { "us-east-1": 3 }, "nodes": 1, "distribution": "eks""#, #""seed": 1"#,
        "one region"
      ),

    ]
    for (keys, rest, message) in cases {
      let result = read(keys, rest)
      XCTAssertNil(result.plan, message)
      XCTAssertTrue(
        result.diagnostics.contains { $0.message.contains(message) },
        "\(message): \(result.diagnostics.map(\.message))")
    }
  }
}
