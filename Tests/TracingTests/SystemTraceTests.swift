import FedsimSimulationSupport
import FedsimTestSupport
import XCTest

/// What the traces of objects, services and outages say, and the command that leads to them.
final class SystemTraceTests: XCTestCase {
  private func mesh(_ keys: String, fault: String) -> String {
    """
    duration: 25s
    regions: [us-east-1, eu-west-1, us-west-2]
    groups: [{ name: local, perRegion: 1 }]
    federation: { strategy: peerWatch, \(keys),
      services: [{ name: shop, headless: true, endpoints: { us-east-1: 2, eu-west-1: 2 } }] }
    load: [{ from: us-west-2, operation: resolve, arrivals: { fixed: 10/s } }]
    faults: [{ at: 8s, \(fault) }]
    """
  }

  func testAMembershipChangeThatFailsOrDoesNotEndIsNotShownAsDone() throws {
    let scenario = """
      duration: 20s
      regions: [east]
      groups: [{ name: etcd, members: { east: 3 }, learners: { east: 1 } }]
      load: [{ from: east, operation: put, arrivals: { fixed: 5/s } }]
      faults: [{ at: 4s, kind: crash, target: east-c }, { at: 12s, kind: crash, target: east-b }]
      steps:
        - { at: 9s, do: promoteMember, target: east-a }
        - { at: 14s, do: promoteMember, target: east-d }
      """
    let output = try Programs.fastest().output(
      of: ["trace", "-", "--follow", "outage", "--width", "120"], input: scenario)
    let text = String(decoding: output, as: UTF8.self)
    XCTAssertTrue(text.contains(#""promote east-a" fails: etcdserver: can only promote"#), text)
    XCTAssertTrue(text.contains(#""promote east-d" begins"#), text)
    XCTAssertFalse(text.contains("is promoted"), text)
  }

  func testAServiceSaysWhyACallerKeepsADeadEndpoint() throws {
    try LongRun.require()
    let (loss, removal) = (
      "kind: regionLoss, region: us-east-1",
      "kind: endpoints, service: shop, group: us-east-1, ready: 0"
    )
    for (keys, fault, cause) in [
      ("staleEndpoints: keep", loss, "staleEndpoints"),
      ("staleEndpoints: withdraw", loss, "streamDeadAfter"), ("nameTTL: 10s", removal, "nameTTL"),
    ] {
      let trace = try XCTUnwrap(PrintedTrace.of(mesh(keys, fault: fault), ["--follow", "service"]))
      XCTAssertTrue(trace.conclusion.contains("`federation.\(cause)`"), trace.conclusion)
    }
  }

  func testAWatchThatHasTimedOutIsNotCalledUndetected() throws {
    try LongRun.require()
    let scenario = """
      duration: 120s
      regions: [us-east-1, eu-west-1]
      groups: [{ name: local, perRegion: 1 }]
      federation: { strategy: peerWatch }
      load: [{ from: us-east-1, operation: put, arrivals: { fixed: 1/s } }]
      faults: [{ at: 20s, for: 70s, kind: partition, isolate: eu-west-1 }]
      """
    let trace = try XCTUnwrap(PrintedTrace.of(scenario, ["--at", "25s"]))
    XCTAssertTrue(trace.conclusion.hasSuffix("attempts to connect."), trace.conclusion)
  }

  func testAHubWithoutAnotherClusterIsNotBlamedForItsToleration() throws {
    try LongRun.require()
    let scenario = """
      duration: 120s
      regions: [us-east-1, eu-west-1]
      groups: [{ name: local, perRegion: 1 }]
      federation: { strategy: hubPush, hub: us-east-1, health: karmadaPush, evictAfter: 1s,
                    services: [{ name: shop, replicas: 2 }] }
      load: [{ from: us-east-1, operation: call, arrivals: { fixed: 5/s } }]
      faults: [{ at: 5s, kind: regionLoss, region: eu-west-1 }]
      """
    let trace = try XCTUnwrap(PrintedTrace.of(scenario, ["--follow", "outage"]))
    XCTAssertTrue(trace.conclusion.contains("to no other cluster"), trace.conclusion)
    XCTAssertEqual(trace.steps.last?.text.contains("evictAfter"), false)
  }

  func testManyClustersAreDrawnAsTheFirstATypicalOneAndTheLast() throws {
    let scenario = """
      duration: 8s
      regions: [us-east-1, us-east-2, ca-central-1, eu-west-1, sa-east-1, ap-south-1]
      groups: [{ name: local, perRegion: 1 }]
      federation: { strategy: peerWatch }
      load: [{ from: us-east-1, operation: put, arrivals: { fixed: 2/s } }]
      faults: [{ at: 3s, kind: partition, isolate: us-east-2 }]
      """
    let trace = try XCTUnwrap(PrintedTrace.of(scenario, ["--at", "4s"]))
    XCTAssertEqual(trace.subject, "object")
    XCTAssertEqual(
      trace.lanes.map(\.name), ["us-east-1", "ca-central-1", "sa-east-1", "us-east-2"])
    XCTAssertEqual(trace.arrivals?.count, 5)
    XCTAssertTrue(trace.conclusion.hasSuffix("by the partition."), trace.conclusion)
  }

  func testTheCausesInShippedScenarios() throws {
    let programs = try Programs.release()
    let (karmada, database) = (
      "designs/region-lost-karmada.json", "kubernetes/database-two-clusters.json"
    )
    let cases: [(command: String, words: String)] = [
      (
        "trace scenarios/\(karmada) --follow outage --set evictAfter=1h", "NotReady for long enough"
      ),
      ("trace scenarios/\(database) --follow outage --set promoteAfter=never", "nobody promotes"),
      ("trace scenarios/\(karmada) --follow outage --set load.ignoreTTL=50%", "first DNS answer"),
      ("trace scenarios/designs/partition-argocd.json", "that Argo CD cannot reach"),
      ("explain scenarios/designs/federated.json", "Flux applies a commit of shop"),
      ("explain builtin:federation --object us-east-1/1", "version 1 is visible here"),
    ]
    for (command, words) in LongRun.sample(cases, every: 4) {
      let output = try programs.run("fedsim " + command).output
      XCTAssertTrue(
        output.split(whereSeparator: \.isWhitespace).joined(separator: " ").contains(words), output)
    }
  }

  func testAReportEndsWithACommandThatTracesItsOutage() throws {
    let programs = try Programs.release()
    let (members, loss) = (
      "--members us-east-1=2,eu-west-1", "--lose us-east-1 --for 17s --seeds 4..5"
    )
    try withFolder { folder in
      let commands = [
        "run \(members) \(loss) --save 'a b.json'", "report 'a b.json'",
        "compare --members us-east-1,us-east-2,us-west-2 \(members) \(loss)",
        "compare builtin:three-regions --vary load.timeout=2s,12s \(loss)",
      ]
      for command in LongRun.sample(commands, first: 3) {
        let report = try programs.run("fedsim \(command) 2>/dev/null", in: folder).output
        let hint = try XCTUnwrap(
          report.firstMatch(of: /(?s)\nTo see why: (fedsim trace .* --seed [45])\n$/), report)
        let trace = try programs.run(String(hint.1), in: folder).output
        let downtime = try XCTUnwrap(trace.firstMatch(of: /succeed again, after ([\d.]+ s)/), trace)
        XCTAssertTrue(report.contains(" \(downtime.1)"), report + trace)
      }
    }
  }
}
