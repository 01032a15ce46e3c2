import FedsimSimulationSupport
import FedsimTestSupport
import XCTest

/// The forms of a verdict that only a whole report has. `FindingsTests` checks its causes.
final class VerdictSentenceTests: XCTestCase {
  private let sites: TwoSites = TwoSites()

  func testRequestsThatFailOutsideTheDowntimeAreOnTheFirstScreen() throws {
    try LongRun.require()
    // Behind such a disk, some writes succeed all the time, so the downtime is short.
    let found = try printedVerdict(
      """
      duration: 70s
      regions: [us-east-1, us-west-2, eu-west-1]
      groups:
        - { name: etcd, members: { us-east-1: 1, us-west-2: 1, eu-west-1: 1 }, leader: us-east-1 }
      load: { from: everywhere, arrivals: { poisson: 20/s } }
      faults: [{ at: 10s, for: 50s, kind: slowDisk, target: leader, extra: 3s }]
      """)
    XCTAssertTrue(found.contains(/\d\d% of the API requests sent from us-east-1 fail/), found)
  }

  /// A value of 40 kB takes 40 ms at 1 MB/s, but only 0.2 ms at 200 MB/s.
  func testTheTimeOfTheWALIsBlamedOnThroughputIfWritingTakesMostOfIt() throws {
    let disks: KeyValuePairs<String, String> = [
      "disk: 1ms, diskThroughput: 1MB/s": "`groups.diskThroughput`", "disk: 40ms": "`groups.disk`",
    ]
    for (disk, key) in disks {
      let found = try printedVerdict(
        """
        duration: 8s
        regions: [site]
        groups: [{ name: etcd, members: { site: 3 }, \(disk) }]
        load: { from: site, valueSize: 40kB, arrivals: { fixed: 5/s } }
        """)
      XCTAssertTrue(found.contains(key), found)
    }
  }

  /// Each value takes 40 ms to write, with or without the fault.
  func testASlowDiskIsBlamedForItsDelayAlsoWithLargeValues() throws {
    for extra in ["30ms", "100ms"] {
      let found = try printedVerdict(
        """
        duration: 40s
        regions: [site]
        groups: [{ name: etcd, members: { site: 3 }, disk: 1ms, diskThroughput: 25MB/s }]
        load: { from: site, valueSize: 1MB, arrivals: { fixed: 2/s } }
        faults: [{ at: 15s, for: 20s, kind: slowDisk, target: site, extra: \(extra) }]
        """)
      XCTAssertTrue(found.contains(", because of the slowed-down disk"), found)
    }
  }

  func testATraceNamesTheSoakTimeAsTheReportDoes() throws {
    try LongRun.require()
    let yaml = """
      duration: 5m
      regions: [us-east-1, us-west-2, eu-west-1, eu-central-1]
      groups: [{ name: local, perRegion: 3 }]
      federation: { hub: us-east-1, strategy: hubPull, placement: { wave: 1, soak: 10s } }
      load: { from: us-east-1, resource: Deployment, keys: { count: 200, exist: true },
        operation: put, arrivals: { poisson: 1/s } }
      """
    let output = try Programs.fastest().output(of: ["trace", "-"], input: yaml)
    let words = String(decoding: output, as: UTF8.self).split(whereSeparator: \.isWhitespace)
    let trace = words.joined(separator: " ")
    XCTAssertTrue(trace.contains("eu-central-1 is held up 20 s by the soak time"), trace)
  }

  func testFailuresWithoutEvidenceGetATraceAndNoCause() throws {
    try LongRun.require()
    let yaml = """
      duration: 50s
      regions: [dc]
      groups: [{ name: etcd, members: { dc: 3 }, leader: dc-b }]
      load: [{ from: dc, members: roundRobin, timeout: 5ms, arrivals: { poisson: 20/s } }]
      """
    let screen = try PrintedReport.of(yaml).screen.replacing(/[\s\\]+/, with: " ")
    XCTAssertTrue(screen.contains("--follow write --from dc --at"), screen)
    XCTAssertFalse(screen.contains("election"), screen)
  }

  func testALagThatHasEndedIsNotSaidToHaveNoRecovery() throws {
    try LongRun.require()
    let report = try PrintedReport.of(
      """
      duration: 120s
      regions: [{ name: a, rtt: { b: 50ms, c: 60ms } }, { name: b, rtt: { c: 70ms } }, c]
      groups: [{ name: local, perRegion: 3 }]
      federation: { strategy: hubPull }
      load: { from: a, operation: put, arrivals: { fixed: 1/s } }
      faults:
        - { at: 20s, for: 40s, kind: partition, isolate: c }
        - { at: 110s, kind: partition, isolate: c }
      """)
    let sentence = try XCTUnwrap(report.verdict.first { $0.contains("lag reaches") }, report.answer)
    XCTAssertTrue(sentence.contains("a later change has waited"), sentence)
    XCTAssertFalse(sentence.contains("no recovery"), sentence)
    XCTAssertTrue(report.answer.contains(/lag, longest .* at least/), report.answer)
    let waits = try XCTUnwrap(report.cause(of: "lagLongest"), report.screen)
    XCTAssertTrue(waits.sentence.hasPrefix("During the fault at 20 s"), waits.sentence)
  }

  func testACauseOfSeveralDesignsDoesNotQuoteTheValueOfOne() throws {
    try LongRun.require()
    let text = sites.scenario(
      40, "kubernetes: { controlPlane: { a: 1 }, nodes: { a: 2 }, \(sites.timers) }",
      "services: [{ name: shop, replicas: 2, podRate: 5/s, maxReplicas: 2 }]",
      sites.users(90, from: "a"))
    let output = try Programs.fastest().output(
      of: ["compare", "-", "--seeds", "1", "--vary", "services.shop.maxReplicas=2,3"], input: text)
    let screen = String(decoding: output, as: UTF8.self).replacing(/\s+/, with: " ")
    XCTAssertTrue(screen.contains(/n maxReplicas=(\d), users are down.*maxReplicas` is \1/), screen)
    XCTAssertFalse(screen.contains("much as in"), screen)
  }

  func testWhatStillBlocksTheRecoveryIsNamedAndEveryFaultIsDrawn() throws {
    let text = sites.scenario(
      40, "groups: [{ name: etcd, members: { a: 3 } }]",
      "load: [{ from: b, operation: put, arrivals: { poisson: 10/s } }]",
      "faults: [{ at: 3s, for: 25s, kind: partition, isolate: b }, { at: 25s, kind: crash, "
        + "target: a }]"
    )
    let report = try PrintedReport.of(text)
    XCTAssertTrue(report.findings[0].contains(/no recovery.*quorum/), report.screen)
    XCTAssertTrue(["cut b", "crash a"].allSatisfy(report.screen.contains), report.screen)
  }

  func testAnOverloadComesBeforeItsLatencyAndATieIsSaidFirst() throws {
    try LongRun.require()
    let text = sites.scenario(
      12, "groups: [{ name: etcd, members: { a: 1 }, disk: 900ms }]",
      "load: [{ from: a, operation: put, arrivals: { fixed: 30/s }, timeout: 1s }]")
    func screen(_ variation: String) throws -> String {
      let output = try Programs.fastest().output(
        of: ["compare", "-", "--seeds", "1", "--vary", variation], input: text)
      return String(decoding: output, as: UTF8.self).replacing(/\s+/, with: " ")
    }
    let overloaded = try screen("disk=900ms,1ms")
    XCTAssertTrue(
      overloaded.contains(/disk=1ms does better\. In disk=900ms, [^.]* requests fail/), overloaded)
    let equal = try screen("quota=1GB,2GB")
    XCTAssertTrue(equal.contains("No design is clearly better. "), equal)
  }
}
