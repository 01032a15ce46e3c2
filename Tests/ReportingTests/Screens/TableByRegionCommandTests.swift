import FedsimSimulationSupport
import FedsimTestSupport
import Foundation
import XCTest

/// The names of the table by region on the command line, the clients of a lost region, and the
/// share of failed requests.
final class TableByRegionCommandTests: XCTestCase {
  private static let sites: String = """
    duration: 50s
    regions: [fra, ams, waw]
    links:
      - { between: [fra, ams], rtt: 8ms }
      - { between: [fra, waw], rtt: 20ms }
      - { between: [ams, waw], rtt: 24ms }
    groups: [{ name: etcd, members: { fra: 1, ams: 1, waw: 1 }, leader: ams }]
    load: { from: everywhere, operation: put, arrivals: { poisson: 10/s } }
    faults: [{ at: 10s, for: 25s, kind: regionLoss, region: fra }]

    """

  /// Runs `command` on the scenario, and returns what it prints as one line.
  private func run(_ command: String, _ options: [String], on text: String = sites) throws -> (
    status: Int32, output: String, errors: String
  ) {
    let result = try Programs.fastest().run(
      arguments: [command, "-"] + options, input: Array(text.utf8))
    let output = String(decoding: result.output, as: UTF8.self)
    return (result.status, output.replacing(/\s+/, with: " "), result.errors)
  }

  /// Only the clients in fra wait for their timeout, because only their member is lost.
  private static let timeouts: [String] = ["--vary", "load.timeout=3s,9s", "--seeds", "1..2"]

  func testTheClientsOfALostRegionAreShownButDecideNoWinner() throws {
    try LongRun.require()
    let screen = try run("compare", Self.timeouts).output
    XCTAssertTrue(screen.contains(/fra \(lost\) [\d.]+ ms [\d.]+ ms 9[\d. to]* s/), screen)
    XCTAssertTrue(screen.contains("Clients in a lost region decide no winner."), screen)
    XCTAssertTrue(screen.contains("Clients use the nearest member (`load.members`)."), screen)
    XCTAssertTrue(screen.contains("No design is clearly better"), screen)
    XCTAssertFalse(screen.contains("No request fails"), screen)
    let json = try run("compare", Self.timeouts + ["--format", "json"]).output
    XCTAssertTrue(json.contains(/"winner": ?null/))
  }

  func testThePictureOfARemainingRegionHasNoFailuresOfTheLostOne() throws {
    let local = Self.sites.replacing(/groups: .*/, with: "groups: [{ name: local, perRegion: 1 }]")
    try withFolder { folder in
      try write(Self.sites.replacing("leader: ams", with: "leader: fra"), to: "\(folder)/one.yaml")
      try write(local, to: "\(folder)/local.yaml")
      let command = "fedsim compare one.yaml local.yaml --seeds 1"
      let screen = try Programs.fastest().run(command, in: folder).output
      XCTAssertTrue(
        screen.contains(/Successful writes in \w+\n +one .*\..*\n +local \|#+\n/), screen)
    }
  }

  func testTheTableAndTheVerdictAgreeOnTheDowntimeOfCallsThatAreRetried() throws {
    try LongRun.require()
    let mesh = try Repository.text(of: "scenarios/meshes/linkerd.json")
    let screen = try run("run", ["--set", "load.retries=2"], on: mesh).output
    let cell = try XCTUnwrap(screen.firstMatch(of: /us-east-2 \d+ ms \d+ ms (\d+ s)/), screen)
    XCTAssertTrue(screen.contains("Users are down for \(cell.1)"), screen)
  }

  /// With a timeout of 500 ms, the election takes less than the second from which downtime counts.
  func testAnElectionThatIsTooQuickForDowntimeIsStillMentioned() throws {
    try LongRun.require()
    let local = """
      duration: 12s
      regions: [dc]
      groups: [{ name: etcd, members: { dc: 3 }, electionTimeout: 500ms }]
      load: { from: dc, operation: put, arrivals: { poisson: 50/s } }
      faults: [{ at: 6s, kind: crash, target: leader }]
      """
    let screen = try run("run", ["--expect", "write p99 < 1ms"], on: local).output
    XCTAssertTrue(screen.contains(/The longest gap, [4-9]\d\d ms, is too short/), screen)
    XCTAssertTrue(screen.contains("write latency p99, whole run"), screen)
    let options = ["--vary", "electionTimeout=500ms,2s", "--seeds", "1..2"]
    let sweep = try run("sweep", options, on: local).output
    XCTAssertTrue(sweep.contains("the worst of 2 seeds. A gap of under a second"), sweep)
  }

  func testTheBlockOfAFaultHasEveryRegionThatIsDown() throws {
    // The loss of the leader stops all regions, and then slows down only the clients in fra.
    let text = Self.sites.replacing("leader: ams", with: "leader: fra")
      .replacing("from: everywhere,", with: "from: everywhere, timeout: 2s,")
    let block = try XCTUnwrap(run("run", [], on: text).output.firstMatch(of: /fra is lost .*/))
    for region in ["fra (lost)", "ams", "waw"] {
      XCTAssertTrue(block.output.prefix(120).contains(" \(region) "), String(block.output))
    }
  }

  func testTheyDecideIfNoOtherRegionHasALoadOrIfTheRegionIsNotLost() throws {
    try LongRun.require()
    let alone = Self.sites.replacing("from: everywhere", with: "from: fra")
    let crash = "{ at: 45s, for: 20s, kind: pause, target: fra }"
    let later = Self.sites.replacing("region: fra }", with: "region: fra }, \(crash)")
      .replacing("50s", with: "80s")
    for text in [alone, later] {
      let screen = try run("compare", Self.timeouts, on: text).output
      XCTAssertTrue(screen.contains("timeout=3s does better"), screen)
    }
  }

  func testLimitsCountThem() throws {
    try LongRun.require()
    XCTAssertEqual(try run("run", ["--expect", "downtime < 5s"]).status, 1)
    XCTAssertEqual(try run("run", ["--expect", "downtime{region=waw} < 5s"]).status, 0)
    XCTAssertEqual(
      try run("compare", Self.timeouts + ["--fail-on", "downtime worse 50%"]).status, 1)
  }

  func testAnOutageThatHasNotEndedMeetsNoLimit() throws {
    let local = Self.sites.replacing("{ fra: 1, ams: 1, waw: 1 }, leader: ams", with: "{ fra: 3 }")
    let options = ["--set", "duration=25s", "--expect", "downtime < 1m"]
    let result = try run("run", options, on: local)
    XCTAssertEqual(result.status, 4, result.output)
    XCTAssertTrue(result.output.contains("API requests failed in the fault: 100%"), result.output)
  }

  func testFiguresThatHaveNotEndedFitIntoOneTable() throws {
    try LongRun.require()
    let text = """
      duration: 45s
      regions: [us-east-1, us-west-2, eu-west-1]
      groups: [{ name: local, perRegion: 1 }]
      federation: { strategy: hubPull }
      load: { from: everywhere, arrivals: { poisson: 5/s }, mix: { put: 1, linearizableGet: 1 } }
      faults:
        - { at: 10s, kind: slowDisk, target: us-east-1, extra: 300ms }
        - { at: 14s, kind: regionLoss, region: us-west-2 }
      """
    let screen = try run("run", [], on: text).output
    XCTAssertTrue(screen.contains("p50 p99 p50 p50 max downtime"), screen)
    XCTAssertTrue(screen.contains(/us-west-2 \(lost\) (\S+ ms ){4}> 3\d s > 31 s/), screen)
  }

  /// Compares a stretched cluster with a federation under `faults`.
  private func comparison(under faults: String) throws -> String {
    let world = """
      duration: 80s
      regions: [us-east-1, us-west-2, eu-west-1]
      load: { from: everywhere, mix: { put: 1, linearizableGet: 1 }, arrivals: { poisson: 10/s } }
      faults: [\(faults)]

      """
    let members = "members: { us-east-1: 1, us-west-2: 1, eu-west-1: 1 }, leader: us-east-1"
    let federation = "groups: [{ name: local, perRegion: 1 }]\nfederation: { strategy: peerWatch }"
    var screen = ""
    try withFolder { folder in
      try write(world + "groups: [{ name: etcd, \(members) }]", to: "\(folder)/one.yaml")
      try write(world + federation, to: "\(folder)/fed.yaml")
      let command = "fedsim compare one.yaml fed.yaml --seeds 1..3"
      screen = try Programs.fastest().run(command, in: folder).output
    }
    return screen
  }

  func testAWideComparisonKeepsTheBlockOfItsFault() throws {
    try LongRun.require()
    let screen = try comparison(under: "{ at: 15s, for: 30s, kind: regionLoss, region: us-east-1 }")
    XCTAssertTrue(screen.contains(/\nWhen us-east-1 is lost\n/), screen)
    XCTAssertTrue(screen.contains(/\nfed +us-east-1 \(lost\) +-+ no answer -+/), screen)
    XCTAssertFalse(screen.contains(/\d,\d{3} ms/), screen)
    // The changes for the lost region wait for 30 s, but nobody could have read them there.
    let words = screen.replacing(/\s+/, with: " ")
    XCTAssertTrue(words.contains("The price is that fed takes"), screen)
    XCTAssertFalse(words.contains(/at worst 3\d s/), screen)
  }

  func testWithSeveralFaultsThePictureIsOfARemainingRegion() throws {
    try LongRun.require()
    let screen = try comparison(
      under: "{ at: 15s, for: 15s, kind: regionLoss, region: us-east-1 }, "
        + "{ at: 55s, for: 20s, kind: linkDelay, between: [us-west-2, eu-west-1], rtt: 500ms }")
    XCTAssertTrue(screen.contains(/Successful API requests in (us-west-2|eu-west-1)/), screen)
    XCTAssertTrue(screen.contains(/\nWhen the round-trip time .* is 500 ms\n/), screen)
  }

  func testTheLagToALostRegionStandsUnderItsFault() throws {
    try LongRun.require()
    let federation = "groups: [{ name: local, perRegion: 1 }]\nfederation: { strategy: peerWatch }"
    let text = Self.sites.replacing(/groups: .*/, with: federation)
      .replacing("from: everywhere", with: "from: ams")
      .replacing("faults: [", with: "faults: [{ at: 2s, for: 3s, kind: partition, isolate: waw }, ")
    let screen = try run("run", [], on: text).output
    XCTAssertTrue(screen.contains(/When fra is lost fra \(lost\) - - - 2\d s/), screen)
  }

  func testANarrowTableKeepsTheReadsAndNamesTheColumnThatItDrops() throws {
    let text = Self.sites.replacing("operation: put", with: "mix: { put: 1, linearizableGet: 1 }")
      .replacing("50s", with: "15s")
    let narrow = try run("run", ["--width", "40"], on: text).output
    XCTAssertTrue(narrow.contains("write read p50 p50 downtime"), narrow)
    XCTAssertTrue(narrow.contains("A wider terminal has write p99."), narrow)
    let markdown = try run("run", ["--width", "40", "--format", "markdown"], on: text).output
    XCTAssertTrue(markdown.contains(/write p50 *\| *write p99 *\| *read p50/), markdown)
  }

  func testTheVerdictOnUsersCountsTheOtherRegionsThatAreDown() throws {
    try LongRun.require()
    let text = """
      kubernetes:
        controlPlane: { eu-west-1: 1, eu-central-1: 1, us-east-1: 1 }
        nodes: { eu-west-1: 3, eu-central-1: 3, us-east-1: 3 }
      services: [{ name: shop, replicas: 9, globalBalancer: anycast }]
      load: { from: everywhere, operation: call, arrivals: { poisson: 10/s } }
      faults: [{ at: 30s, for: 2m, kind: regionLoss, region: us-east-1 }]
      """
    for seed in ["1", "2", "3"] {
      let screen = try run("run", ["--seeds", seed], on: text).output
      XCTAssertTrue(screen.contains(/in us-east-1, one of 3 affected regions,/), screen)
    }
  }

  func testTheDiagramAndTheVerdictOfKubernetesSayWhatTheirWriteCovers() throws {
    try LongRun.require()
    let text = """
      duration: 40s
      kubernetes: { controlPlane: us-east-1, nodes: { us-east-1: 3, eu-west-1: 3 } }
      """
    let screen = try run("run", [], on: text).output
    let remote = "average API write from eu-west-1 (without the API server's own time)"
    XCTAssertEqual(screen.ranges(of: remote).count, 2, screen)
    let spread = "controlPlane: { us-east-1: 2, eu-west-1: 1 }"
    let stretched = try run("run", [], on: text.replacing("controlPlane: us-east-1", with: spread))
    XCTAssertEqual(stretched.output.ranges(of: "average etcd write").count, 2, stretched.output)
  }

  func testWatchersHaveNoDowntimeAndTheirFaultIsToldOnce() throws {
    let text = Self.sites.replacing(/operation: put.*/, with: "operation: watch, clients: 1 }")
    let screen = try run("run", [], on: text).output
    XCTAssertTrue(screen.contains("ams - - - waw - - -"), screen)
    XCTAssertEqual(screen.ranges(of: "In this run").count, 1, screen)
  }

  func testTheLagOfOnePairOfClustersNamesBoth() throws {
    try LongRun.require()
    let federation = "groups: [{ name: local, perRegion: 1 }]\nfederation: { strategy: peerWatch }"
    let text = Self.sites.replacing(/groups: .*/, with: federation)
      .replacing("for: 25s, kind: regionLoss, region: fra", with: "kind: partition, isolate: waw")
    let screen = try run("run", [], on: text).output
    XCTAssertTrue(screen.contains(/in the fault: \d+ s, ongoing from (waw to|\w+ to waw)/), screen)
  }

  func testTheVerdictGivesAShareThatDiffersBetweenSeedsAsAnUpperEnd() throws {
    try LongRun.require()
    let verdict = try run("run", ["--seeds", "1..4", "--chart", "answer"]).output
    XCTAssertTrue(verdict.contains(/the fault, up to [\d.]+% of the \w+( \w+)? sent from/), verdict)
  }

  func testTheShareOfFailuresIsThatOfTheWorstKindOfRequest() throws {
    let text = Self.sites.replacing("operation: put", with: "mix: { put: 10, serializableGet: 90 }")
      .replacing("for: 25s, kind: regionLoss, region: fra", with: "kind: partition, isolate: fra")
      .replacing("10/s }", with: "20/s }, members: nearestOnly")
    let report = try PrintedReport.of(text)
    XCTAssertTrue(report.screen.contains("in the fault: 100% of the writes in fra"), report.screen)
    let pooled = try XCTUnwrap(report["requestsFailedInFault"]?.value)
    XCTAssertEqual(Double(pooled) / 1e6, 0.1, accuracy: 0.04)
  }

  func testIndependentClustersHaveRowsAndSharesOfTheirOwn() throws {
    let text = """
      duration: 40s
      regions: [fra, ams]
      links: [{ between: [fra, ams], rtt: 8ms }]
      groups: [{ name: orders, members: { fra: 3 } }, { name: config, members: { ams: 3 } }]
      load:
        - { from: fra, to: orders, operation: put, arrivals: { fixed: 10/s } }
        - { from: fra, to: config, operation: put, arrivals: { fixed: 10/s } }
      faults: [{ at: 10s, for: 20s, kind: crash, group: orders, target: fra }]
      """
    let screen = try run("run", [], on: text).output
    XCTAssertTrue(screen.contains(/orders from fra [\d.]+ ms [\d.]+ ms 2\d s/), screen)
    XCTAssertTrue(screen.contains(/config from fra [\d.]+ ms [\d.]+ ms none/), screen)
    // The requests of the last 9 s wait for the restart, and then succeed.
    let share = /fault: [56]\d% to the cluster orders \(the rest wait for its end\)/
    XCTAssertTrue(screen.contains(share), screen)
  }

  func testReadsThatMoveToAnotherRegionAreNotBlamedOnTCP() throws {
    let text = """
      duration: 1m
      regions: [lon, par, syd]
      links:
        - { between: [lon, par], rtt: 10ms }
        - { between: [lon, syd], rtt: 260ms }
        - { between: [par, syd], rtt: 260ms }
      groups: [{ name: etcd, members: { lon: 1, par: 1, syd: 1 }, leader: lon }]
      load:
        from: syd
        mix: { linearizableGet: 1, serializableGet: 1 }
        arrivals: { poisson: 30/s }
      faults: [{ at: 20s, for: 15s, kind: partition, isolate: syd }]
      """
    let sentence = try XCTUnwrap(
      PrintedReport.of(text).verdict.first { $0.contains("p99 latency of ser") })
    XCTAssertTrue(sentence.contains("the round trip to a member in another region"), sentence)
    let pinned = try PrintedReport.of(text, ["load.members=nearestOnly"])
    XCTAssertFalse(pinned.harms.contains("serializableReadTailAfter"), pinned.screen)
  }

  func testHeadingsAreNamesOfASweep() throws {
    let vary = ["--vary", "load.timeout=3s,9s", "--seeds", "1..1", "--format", "csv"]
    let sweep = try run("sweep", vary + ["--metric", "downtime,write max,sync max"])
    XCTAssertTrue(sweep.output.contains("region.downtime"), sweep.output)
    XCTAssertTrue(sweep.output.contains(/client.write.latency.max/), sweep.output)
    XCTAssertTrue(sweep.errors.contains("--metric 'sync max' is left out"), sweep.errors)
    XCTAssertFalse(sweep.errors.contains("'downtime'"), sweep.errors)
  }

  func testDowntimeIsStillTheRecoveryTimeAfterARecoveryStep() throws {
    try LongRun.require()
    let text = try Repository.text(of: "scenarios/region-lost-restored.json")
    let screen = try run("run", ["--expect", "downtime < 1h"], on: text).output
    XCTAssertTrue(screen.contains(/downtime, as the recovery time \(RTO\) \d+ s </), screen)
    XCTAssertTrue(screen.contains("region.downtime"), screen)
  }

  func testExplainKnowsTheHeadings() throws {
    let names = [
      (["downtime"], "region.downtime"), (["sync", "max"], "federation.syncLag"),
      (["write p99"], "client.write.latency"),
    ]
    for (words, metric) in names {
      let output = try Programs.fastest().output(of: ["explain"] + words, input: "")
      XCTAssertTrue(String(decoding: output.prefix(80), as: UTF8.self).contains(metric), metric)
    }
  }
}
