import FedsimFederation
import FedsimPlans
import FedsimResults
import FedsimScenarioFormat
import FedsimSimKernel
import FedsimSimulationSupport
import FedsimStatistics
import FedsimTestSupport
import XCTest

@testable import FedsimExperiments
@testable import FedsimSimFederation

/// The conduct by which systems of the same strategy differ.
final class SystemHabitTests: XCTestCase {
  private func run(
    _ federation: String, faults: String = "", for duration: String, seed: UInt64 = 1,
    load: String = #""arrivals": { "fixed": "2/s" }, "keys": { "count": 5, "exist": true }"#
  ) throws -> SeedResult {
    let text = """
      { "format": "fedsim.scenario/1", "duration": "\(duration)",
        "regions": ["aws:us-east-1", "aws:eu-west-1", "aws:ap-northeast-1"],
        "groups": [{ "name": "local", "perRegion": 1 }],
        "federation": { \(federation) }, "load": [{ "from": "aws:us-east-1", \(load) }],
        "faults": [\(faults)] }
      """
    let read = ScenarioReader.read(bytes: Array(text.utf8), name: "t.json")
    let plan = try XCTUnwrap(read.plan, "\(read.diagnostics)")
    return try plan.simulated(seed: seed).runs[0]
  }

  /// Nothing befalls anybody, so that nobody may be found lost, from the first probe on.
  func testHubsThatProbeFindNoHealthyMemberLost() throws {
    try LongRun.require()
    for preset in ["karmada-push", "kubefed", "federation-v1"] {
      for seed in 1...LongRun.choose(quick: 1, sample: 1, long: 8) {
        let result = try run("\"preset\": \"\(preset)\"", for: "45s", seed: UInt64(seed))
        XCTAssertNil(result.histogram(.failover), "\(preset), seed \(seed)")
      }
    }
  }

  /// A hub of Open Cluster Management that was away judges by the time that its store has
  /// (pkg/registration/hub/lease), and Karmada's by what it has seen itself. Karmada's agents have
  /// exited by then, however, and wait for their restart unless they elect no leader.
  func testWhoseHubTakesHealthyMembersForLostWhenItIsBack() throws {
    try LongRun.require()
    let noElection = #""controllers": { "electAtHub": false }, "#
    for (preset, keys, isMistaken) in [
      ("ocm", "", true), ("karmada-pull", "", true), ("karmada-pull", noElection, false),
      ("karmada-push", "", false),
    ] {
      let result = try run(
        keys + "\"preset\": \"\(preset)\", \"hub\": \"aws:eu-west-1\"",
        faults: """
          { "at": "90s", "for": "6m", "kind": "regionLoss", "region": "aws:eu-west-1" }
          """, for: "500s")
      let mistakes = result.histogram(.failover, filter: Labels([.init(.kind, "mistaken")]))
      XCTAssertEqual(mistakes?.count ?? 0, isMistaken ? 2 : 0, preset)
    }
  }

  /// Consul's peers begin each connection with all they export (peerstream/stream_resources.go);
  /// informers whose connection was refused go on from where they were.
  func testOnlyConsulsPeersSendAllAnewAfterARefusal() throws {
    try LongRun.require()
    for (preset, isAnew) in [("consul-peering", true), ("istio", false)] {
      let result = try run(
        #""preset": "\#(preset)""#,
        faults: """
          { "at": "10s", "for": "10s", "kind": "partition", "isolate": "aws:eu-west-1",
            "refuse": true }
          """, for: "40s")
      let lists = result.records.reduce(Int64(0)) { sum, record in
        guard record.metric == .federationResyncs, case .scalar(let count) = record.value else {
          return sum
        }
        return sum + count
      }
      XCTAssertEqual(lists > 0, isAnew, "\(preset): \(lists)")
    }
  }

  /// Whether the run ends within the backlog or long after it.
  func testABacklogBehindALimitBreaksNoPromise() throws {
    try LongRun.require()
    for preset in LongRun.cases(["karmada-pull", "karmada-push", "ocm", "consul-wan"]) {
      for duration in ["25s", preset == "karmada-push" ? "1000s" : "320s"] {
        let result = try run(
          #""preset": "\#(preset)", "controllers": { "writes": "1/s" }"#, for: duration,
          load: #""arrivals": { "fixed": "25/s" }, "during": ["3s", "4s"]"#)
        XCTAssertEqual(result.violations, [], preset)
        XCTAssertEqual(result.untested.contains("federation.converged"), duration == "25s", preset)
      }
    }
  }

  func testTheLivenessClockPausesOnlyUnderSaturation() {
    for (work, span) in [(Int64(50), Int64(15)), (100, 75)] {
      var clock = UnsaturatedClock(clusterCount: 1)
      for tenth in Int64(0)..<600 {
        clock.recordUse(
          .writes, of: ClusterID(0), for: .milliseconds(work),
          at: .zero + .milliseconds(100 * tenth))
      }
      XCTAssertEqual(
        clock.simulatedTimeNeeded(toAdvance: .seconds(15), until: .zero + .seconds(60)),
        .seconds(span))
      XCTAssertEqual(
        clock.simulatedTimeNeeded(toAdvance: .seconds(15), until: .zero + .seconds(80)),
        .seconds(15))
    }
  }

  func testServicesThatStayHomeNeedNotAgree() throws {
    let service = #"{ "name": "s", "endpoints": { "aws:us-east-1": 1, "aws:eu-west-1": 1 } }"#
    for preset in ["consul-wan", "nomad", "istio"] {
      let result = try run(#""preset": "\#(preset)", "services": [\#(service)]"#, for: "20s")
      XCTAssertEqual(result.violations, [], preset)
      XCTAssertEqual(result.untested.contains("federation.agreed"), preset != "istio")
    }
  }

  /// KubeFed writes one object into all its clusters, and then the next: as many a second as there
  /// are calls to the farthest one after the other.
  func testKubeFedWritesOneObjectAfterTheOther() throws {
    try LongRun.require()
    func longestLag(_ controllers: String) throws -> Int64 {
      let load = """
        "arrivals": { "fixed": "20/s" }, "during": ["5s", "10s"],
        "keys": { "count": 1000, "exist": true }
        """
      let result = try run(
        #""preset": "kubefed" \#(controllers)"#, for: "60s", load: load)
      XCTAssertEqual(result.violations, [])
      return try XCTUnwrap(result.histogram(.syncLag)?.max)
    }
    let (own, five) = (
      try longestLag(""), try longestLag(#", "controllers": { "workers": 5 }"#)
    )
    XCTAssertGreaterThan(own, 8_000_000_000)
    XCTAssertLessThan(five, 2_000_000_000)
  }

  /// Its members mirror the hub for services, and that says nothing of what was pushed to them.
  func testAPushedMemberThatRestartsLosesWhatWasDeletedMeanwhile() throws {
    try LongRun.require()
    for seed: UInt64 in 1...LongRun.choose(quick: 1, long: 3) {
      let result = try run(
        #""preset": "karmada-push", "services": [{ "name": "s", "replicas": 1 }]"#,
        faults: #"{ "at": "5s", "for": "150s", "kind": "regionLoss", "region": "aws:eu-west-1" }"#,
        for: "400s", seed: seed,
        load: """
          "arrivals": { "fixed": "1/s" }, "keys": { "count": 20, "exist": true },
          "operation": "delete", "during": ["10s", "30s"]
          """)
      let unseen = result.records.filter { $0.metric == .federationUnseen }.map(\.value)
      XCTAssertFalse(unseen.isEmpty)
      for case .scalar(let count) in unseen { XCTAssertEqual(count, 0, "seed \(seed)") }
    }
  }

  func testWhoForgetsServicesWithARestart() throws {
    try LongRun.require()
    let service = #"{ "name": "s", "endpoints": { "aws:eu-west-1": 1 } }"#
    for (preset, forgets) in [("istio", true), ("clustermesh", true), ("linkerd", false)] {
      let result = try run(
        #""preset": "\#(preset)", "services": [\#(service)]"#,
        faults: """
          { "at": "5s", "for": "30s", "kind": "partition", "isolate": "aws:eu-west-1" },
          { "at": "10s", "for": "5s", "kind": "regionLoss", "region": "aws:us-east-1" }
          """, for: "60s")
      let times = result.histogram(.aftermath, filter: Labels([.init(.kind, "forgotten")]))
      XCTAssertEqual(times?.max ?? 0 > 20_000_000_000, forgets, preset)
    }
  }

  func testClustersWithoutAHubNoticeALossByTheirOwnRule() throws {
    try LongRun.require()
    for (preset, seconds) in [
      ("linkerd", Int64(90)...94), ("lighthouse", 6...12), ("clustermesh", 25...40),
    ] {
      let result = try run(
        #""preset": "\#(preset)""#,
        faults: #"{ "at": "20s", "for": "100s", "kind": "regionLoss", "region": "aws:eu-west-1" }"#,
        for: "120s")
      let times = result.histogram(.aftermath, filter: Labels([.init(.kind, "detected")]))
      XCTAssertTrue(seconds.contains(try XCTUnwrap(times?.max) / 1_000_000_000), preset)
    }
  }
}
