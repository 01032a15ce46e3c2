import FedsimResults
import FedsimRunner
import FedsimSimulationSupport
import FedsimStatistics
import FedsimTestSupport
import XCTest

/// What a report says about changes that reach another cluster late or never.
final class SynchronizationReportTests: XCTestCase {
  private func scenario(_ federation: String, seconds: Int, _ rest: String) -> String {
    """
    duration: \(seconds)s
    regions: [a, b]
    links: [{ between: [a, b], rtt: 20ms }]
    groups: [{ name: local, perRegion: 1, compactEvery: 10s }]
    federation: { \(federation) }
    \(rest)
    """
  }

  func testWatchersOfCopiesWaitAtLeastAsLongAsThePartitionLasts() throws {
    let rest = """
      load:
        - { from: a, operation: put, arrivals: { fixed: 2/s } }
        - { from: b, operation: watch, clients: 1, objects: any }
      faults: [{ at: 5s, for: 10s, kind: partition, isolate: b }]
      """
    let run = try simulate(yaml: scenario("strategy: peerWatch", seconds: 40, rest))
    let (delay, lag) = (run.histogram(.watchDelay).max, run.histogram(.syncLag).max)
    XCTAssertGreaterThan(lag, 9_500_000_000)
    XCTAssertEqual(delay, lag, accuracy: 20_000_000)
  }

  func testChangesThatAMirrorDropsAreNotLostWrites() throws {
    let rest = """
      load: [{ from: a, operation: put, arrivals: { fixed: 1/s } }]
      faults: [{ at: 10s, for: 60s, kind: partition, isolate: b }]
      """
    let report = try PrintedReport.of(scenario("strategy: naiveMirror", seconds: 130, rest))
    XCTAssertFalse(report.harms.contains("lostWrites"), report.screen)
    // One change is made in each of the 120 s after the cut.
    XCTAssertEqual(try XCTUnwrap(report["changesNotCopied"]?.value), 120, accuracy: 2)
    XCTAssertTrue(report.findings[0].contains("not copied"), report.answer)
  }

  func testAClusterThatIsEvictedForItsClockGetsNoChangesAndTheClocksAreBlamed() throws {
    let rest = "load: [{ from: a, arrivals: { fixed: 1/s }, keys: { count: 5, exist: true } }]"
    let text = scenario("preset: ocm, hub: a, clocksAhead: { a: 6m }", seconds: 60, rest)
    let report = try PrintedReport.of(text)
    XCTAssertTrue(report.findings[0].contains("not copied to b"), report.answer)
    XCTAssertTrue(report.findings[0].contains("federation.clocksAhead"), report.answer)
  }

  func testEachStaleGetNamesTheOneThingThatWasChangedToMakeItStale() throws {
    let steps = """
      steps:
        - { at: 3s, do: put, object: x, from: a }
        - { at: 20s, do: delete, object: x, from: a }
        - { at: 24s, do: get, object: x, from: b }

      """
    let cut = "faults: [{ at: 19s, kind: partition, isolate: b }]"
    let slow = "faults: [{ at: 19s, kind: linkDelay, between: [a, b], rtt: 10s }]"
    let cases: [(federation: String, faults: String, cause: String?)] = [
      ("strategy: peerWatch", "", nil),
      ("strategy: peerWatch", cut, "partition"),
      ("strategy: peerWatch", slow, "linkDelay"),
      ("strategy: gossip", cut, "partition"),
      ("strategy: peerWatch, conflicts: lastWriter, clocksAhead: { a: 9s }", "", "clockAhead"),
      ("strategy: hubPush, placement: { deletion: orphan }", "", "orphaned"),
    ]
    for (federation, faults, cause) in cases {
      let run = try simulate(yaml: scenario(federation, seconds: 26, steps + faults)).runs[0]
      XCTAssertEqual(run.request(ofStep: 2)?.cause, cause, federation)
    }
  }

  func testAPausedMemberIsBlamedWhereverAHubMeetsIt() throws {
    try LongRun.require()
    for (preset, cluster) in [("karmada-push", "a"), ("karmada-push", "b"), ("karmada-pull", "b")] {
      let rest = """
        load: [{ from: a, member: a/a-b, arrivals: { fixed: 1/s } }]
        faults: [{ at: 20s, for: 60s, kind: pause, target: \(cluster)/\(cluster)-a }]
        """
      let text = scenario("preset: \(preset)", seconds: 90, rest)
      let report = try PrintedReport.of(text, ["groups.perRegion=3"])
      XCTAssertTrue(report.findings.joined().contains("member that does not answer"), report.answer)
    }
  }

  func testAdviceOffersOnlyTheSettingsThatTheSystemHas() throws {
    try LongRun.require()
    let rest = """
      load: [{ from: a, resource: Service, arrivals: { fixed: 1/s } }]
      faults: [{ at: 10s, for: 70s, kind: partition, isolate: b }]
      """
    for (federation, hasSetting) in [("strategy: peerWatch", true), ("preset: istio", false)] {
      let stage = Stage(input: scenario(federation, seconds: 150, rest), simulator: .fastest)
      XCTAssertEqual(stage.runFastest("run", "-", "--advise", "--format", "json"), .done)
      XCTAssertEqual(
        stage.printed.contains("federation.controllers.writes="), hasSetting, federation)
    }
  }

  func testAdviceDoesNotAskCiliumForTheNearestCluster() throws {
    try LongRun.require()
    for (preset, canChoose) in [("istio", true), ("clustermesh", false)] {
      let text = """
        duration: 10s
        regions: [eu-central-1, us-east-1, us-west-2]
        groups: [{ name: local, perRegion: 1 }]
        federation: { preset: \(preset), endpointChoice: localFirst }
        services: [{ name: shop, endpoints: { us-east-1: 1, us-west-2: 3 } }]
        load: [{ from: eu-central-1, operation: call, arrivals: { fixed: 20/s } }]
        """
      let stage = Stage(input: text, simulator: .fastest)
      XCTAssertEqual(stage.runFastest("run", "-", "--advise", "--format", "json"), .done)
      XCTAssertEqual(stage.printed.contains("endpointChoice=locality"), canChoose, preset)
    }
  }

  /// Ten workers keep up without a fault, and one does not.
  func testAHubsWorkersAreBlamedOnlyIfNoFaultHoldsThem() throws {
    try LongRun.require()
    let loss = "kind: linkLoss, between: [eu-central-1, ap-southeast-2], loss"
    let cases: [(workers: Int, fault: String, cause: String)] = [
      (10, "for: 30s, \(loss): 30%", "the retransmission of lost packets"),
      (10, "kind: slowDisk, target: eu-central-1, extra: 300ms", "the slowed-down disk"),
      (1, "for: 30s, \(loss): 5%", "the hub's worker pool"),
    ]
    for (workers, fault, cause) in cases {
      let text = """
        duration: 70s
        regions: [eu-central-1, us-east-1, ap-southeast-2]
        groups: [{ name: local, perRegion: 3 }]
        federation: { strategy: hubPush, controllers: { workers: \(workers), calls: unlimited } }
        load: [{ from: eu-central-1, operation: put, arrivals: { poisson: 8/s } }]
        faults: [{ at: 20s, \(fault) }]
        """
      for seed: UInt64 in 2...3 {
        let report = try PrintedReport.of(text, seed: seed)
        // One worker falls behind before the fault, and never catches up.
        let words = workers == 1 ? "with no recovery" : "The replication lag reaches"
        let lag = report.findings.first { $0.contains(words) }
        XCTAssertEqual(lag?.contains(cause), true, report.answer)
        // The workers do limit how fast the backlog drains afterward.
        let ofFault = report.findings.filter { !$0.lowercased().contains("after the fault") }
        XCTAssertEqual(ofFault.joined().contains("worker pool"), workers == 1, fault)
        guard workers == 1 else { continue }
        let usual = report.findings.first { $0.hasPrefix("Before the fault, the median rep") }
        XCTAssertEqual(usual?.contains("in every receiving region"), true, report.answer)
      }
    }
  }

  func testAReportSaysThatEtcdStandsInForTheServersOfConsul() throws {
    let rest = "load: [{ from: a, resource: ConfigMap, arrivals: { fixed: 1/s } }]"
    for (preset, standsIn) in [("consul-wan", true), ("karmada-push", false)] {
      let text = scenario("preset: \(preset)", seconds: 5, rest)
      let note = try simulate(yaml: text).system?.preset
      XCTAssertEqual(note?.contains("etcd stands in"), standsIn, preset)
    }
  }

  func testAConflictOfPortsIsNamedAndDoesNotExistInCilium() throws {
    let rest = """
      services: [{ name: shop, endpoints: { a: 2, b: 2 }, ports: { a: 80, b: 8080 } }]
      load: [{ from: a, operation: call, service: shop, arrivals: { fixed: 10/s } }]
      faults: [{ at: 5s, for: 10s, kind: endpoints, service: shop, group: a, ready: 0 }]
      """
    let standard = try PrintedReport.of(scenario("strategy: peerWatch", seconds: 20, rest))
    XCTAssertTrue(standard.findings[0].contains("conflict of ports"), standard.answer)
    let cilium = try PrintedReport.of(scenario("preset: clustermesh", seconds: 20, rest))
    XCTAssertFalse(cilium.harms.contains("callDowntime"), cilium.answer)
  }
}
