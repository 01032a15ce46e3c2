import FedsimResults
import FedsimRunner
import FedsimSimulationSupport
import FedsimTestSupport
import XCTest

/// What the commands show of the services that steps name, and of lookups that find nothing.
final class ServiceStepReportTests: XCTestCase {
  private static let federation: String = """
    duration: 30s
    regions: [us-east-1, eu-west-1]
    groups: [{ name: local, perRegion: 1 }]
    federation: { strategy: peerWatch }

    """
  private static let script: String =
    federation + """
      faults: [{ at: 8s, for: 6s, kind: partition, isolate: eu-west-1 }]
      steps:
        - { at: 4s, do: export, service: pay, from: us-east-1 }
        - { at: 5s, do: export, service: pay, from: eu-west-1, endpoints: 3 }
        - { at: 9s, do: withdraw, service: pay, from: us-east-1 }
        - { at: 10s, do: resolve, service: pay, from: eu-west-1, returns: [eu-west-1, us-east-1] }
        - { at: 29s, do: resolve, service: pay, from: eu-west-1, returns: eu-west-1 }
      """
  /// Ten lookups a second, of which those from 5 s to 10 s and from 20 s to 30 s find nothing.
  private static let lookups: String =
    federation + """
      warmup: 5s
      services: [{ name: pay, endpoints: { us-east-1: 2 }, exportedAt: { us-east-1: 10s } }]
      load: { from: eu-west-1, operation: resolve, arrivals: { fixed: 10/s } }
      faults: [{ at: 20s, kind: endpoints, service: pay, group: us-east-1, ready: 0 }]
      """

  private func run(_ input: String, _ words: String...) -> (code: ExitCode, text: String) {
    let stage = Stage(input: input, simulator: .experiments)
    let code = stage.runFastest(["run", "-"] + words)
    return (code, stage.printed.split(whereSeparator: \.isWhitespace).joined(separator: " "))
  }

  func testTheFirstScreenHasTheStripsEachAnswerAndTheCauseOfAStaleOne() {
    let (code, text) = run(Self.script)
    XCTAssertEqual(code, .done, text)
    let expected = [
      "pay, exported by", "us-east-1 + eu-west-1, stale", "2 of 2 met",
      "although us-east-1 withdrew it at 9 s, because of the partition",
    ]
    for words in expected { XCTAssertTrue(text.contains(words), "\(words) is not in \(text)") }
    XCTAssertFalse(run(Self.script, "--chart", "answer").text.contains("pods missing"))
    XCTAssertEqual(run(Self.script, "--set", "steps.4.returns=absent").code, .expectationFailed)
  }

  func testAnObjectAndAServiceOfOneNameAreToldApart() {
    let rest = """
      faults: [{ at: 4s, kind: partition, isolate: eu-west-1 }]
      steps:
        - { at: 5s, do: export, service: pay, from: us-east-1 }
        - { at: 6s, do: put, object: pay, from: us-east-1 }
        - { at: 7s, do: resolve, service: pay, from: eu-west-1 }
      """
    let text = run(Self.federation + rest).text
    XCTAssertTrue(text.contains("resolve of default/pay"), text)
    XCTAssertTrue(text.contains("although us-east-1 exported it at 5 s"), text)
  }

  func testATraceFollowsAWithdrawalUntilTheStripChanges() throws {
    let trace = try XCTUnwrap(PrintedTrace.of(Self.script, ["--follow", "service", "--at", "9s"]))
    let strip = try simulate(yaml: Self.script).runs[0].services[0].strips[1]
    XCTAssertEqual(trace.start, 9_000_000_000)
    XCTAssertEqual(trace.steps.first { $0.kind == "discover" }?.end, strip.periods.last?.start)
    XCTAssertEqual(
      trace.steps.filter { $0.kind == "lookup" }.map(\.end), [10_000_000_000, 29_000_000_000])
  }

  func testAFaultOfEndpointsEndsWithWhatTheLatestStepHasExported() throws {
    let rest = """
      faults: [{ at: 6s, for: 4s, every: 10s, kind: endpoints, service: pay, group: us-east-1,
        ready: 0 }]
      steps:
        - { at: 7s, do: export, service: pay, from: us-east-1 }
        - { at: 17s, do: withdraw, service: pay, from: us-east-1 }
        - { at: 8s, do: resolve, service: pay, from: eu-west-1, returns: absent }
        - { at: 12s, do: resolve, service: pay, from: eu-west-1, returns: us-east-1 }
        - { at: 22s, do: resolve, service: pay, from: eu-west-1, returns: absent }
      """
    let (code, text) = run(Self.federation + rest)
    XCTAssertEqual(code, .done, text)
  }

  /// Such a member starts with an empty store, which must have the revision of the hub's cursor.
  func testAHubThatPushesCopiesTheFirstExportOfItsOnlyMember() throws {
    let steps = """
      steps:
        - { at: 5s, do: export, service: pay, from: eu-west-1 }
        - { at: 9s, do: put, object: flags, from: us-east-1 }
      """
    let settings = ["federation.strategy=hubPush", "duration=130s"]
    XCTAssertEqual(try simulate(yaml: Self.federation + steps, settings).runs[0].violations, [])
  }

  func testEmptyLookupsAreCountedAndAreAHarmOnlyAfterTheExport() throws {
    let report = try PrintedReport.of(Self.lookups)
    XCTAssertEqual(report.values(of: "client.resolve.empty").max() ?? 0, 150, accuracy: 2)
    XCTAssertEqual(report["emptyLookups"]?.value ?? 0, 100, accuracy: 2)
    XCTAssertTrue(report.findings[0].contains("pay having no endpoint"), report.answer)
    XCTAssertTrue(report.screen.contains("Endpoints of pay"), report.screen)
    let early = try PrintedReport.of(Self.lookups, ["duration=9s", "faults=[]"])
    XCTAssertEqual(early.harms, [])
    XCTAssertTrue(early.screen.contains("first export find no endpoint"), early.screen)
  }

  func testAForwardedLookupThatJustMissesAnExportBlamesNoOutage() throws {
    let settings = [
      #"federation={"preset": "consul-wan", "nameTTL": "0s"}"#, "faults=[]", "rate=100/s",
      "duration=11s",
    ]
    let report = try PrintedReport.of(Self.lookups, settings)
    XCTAssertTrue(
      report.findings.joined().contains("no endpoint, because of round trips"), report.answer)
  }

  func testAnEmptyLookupIsNoSuccessUnderStrictLimits() {
    func code(_ rule: String, isStrict: Bool = true) -> ExitCode {
      let text = "\(Self.lookups)\nexpect: [{ metric: client.okRatio, \(rule) }]"
      return run(text, "--set", "strictLimits=\(isStrict)").code
    }
    XCTAssertEqual(code("atLeast: 99%", isStrict: false), .done)
    XCTAssertEqual(code("atLeast: 41%"), .expectationFailed)
    XCTAssertEqual(code("atLeast: 39%"), .done)
    XCTAssertEqual(code("atLeast: 99%, during: [11s, 19s]"), .done)
  }

  func testNoChartOrSentenceHasALatencyThatIsAlwaysZero() {
    let texts = [
      run(Self.lookups), run(Self.lookups, "--chart", "all"), run(Self.lookups, "--format", "html"),
    ]
    for (_, text) in texts {
      XCTAssertFalse(text.contains("1 ns") || text.contains("takes none"), "\(text.prefix(9_000))")
    }
  }
}
