import FedsimFindings
import FedsimReporting
import FedsimResults
import FedsimRunner
import FedsimSimulationSupport
import FedsimTestSupport
import XCTest

/// What stale discovery costs, and how the reports show it.
final class StaleDiscoveryTests: XCTestCase {
  private static let rollout: String = """
    duration: 3m
    kubernetes:
      - { name: one, controlPlane: us-east-1, nodes: 3, podsPerNode: 0 }
      - { name: two, controlPlane: us-east-2, nodes: 3, podsPerNode: 0 }
    federation: { preset: clustermesh }
    services: [{ name: echo, endpoints: { two: 2 } }]
    load: [{ from: us-east-1, inCluster: true, operation: call, arrivals: { poisson: 10/s } }]
    steps: [{ at: 25s, do: updateDeployment, name: echo, group: two }]
    """
  private static let lostRegion: String = """
    duration: 40s
    regions: [us-east-1, us-east-2, us-west-2]
    groups: [{ name: local, perRegion: 1 }]
    federation: { preset: istio }
    services: [{ name: shop, endpoints: { us-east-1: 2, us-east-2: 2 } }]
    load: [{ from: us-west-2, operation: call, arrivals: { poisson: 10/s }, timeout: 3s }]
    faults: [{ at: 10s, for: 20s, kind: regionLoss, region: us-east-1 }]
    """

  private func rollout(withoutAgentOf cluster: String, in region: String) -> String {
    let fault = "kind: crash, process: agent, group: \(cluster), target: \(region)"
    return "\(Self.rollout)\nfaults: [{ at: 10s, for: 2m, \(fault) }]"
  }

  private func printed(_ words: [String], input: String) -> String {
    let stage = Stage(input: input, simulator: .experiments)
    XCTAssertEqual(stage.runFastest(words), .done, stage.complained)
    return stage.printed
  }

  func testCallsToReplacedPodsFailUntilTheSynchronizationResumes() throws {
    try LongRun.require()
    for (cluster, region) in [("one", "us-east-1"), ("two", "us-east-2")] {
      let outcome = try simulate(yaml: rollout(withoutAgentOf: cluster, in: region))
      let spans = outcome.runs[0].services[0].strips[0].spans(until: outcome.duration)
      XCTAssertEqual(spans.map(\.period.condition), [.current, .podsUnknown, .podsGone, .current])
      let stale = try XCTUnwrap(spans.first { $0.period.condition == .podsGone })
      XCTAssertGreaterThan(stale.end, 130_000_000_000)
      let downtime = outcome.value(.callDowntimeBy, .value, filter: Labels(.kind, "stalePods"))
      XCTAssertEqual(downtime.merged ?? 0, stale.end - stale.period.start, accuracy: 3_000_000_000)
    }
  }

  func testKarmadaListsPodsWhereasLinkerdHasAGateway() throws {
    try LongRun.require()
    let hub = "kubernetes:\n  - { name: hub, controlPlane: us-west-2, nodes: 3, podsPerNode: 0 }"
    let text = rollout(withoutAgentOf: "two", in: "us-east-2").replacing("kubernetes:", with: hub)
    for (preset, listsPods) in [("karmada-pull", true), ("linkerd", false)] {
      let outcome = try simulate(yaml: text, ["federation.preset=\(preset)", "duration=80s"])
      let caller = outcome.runs[0].services[0].strips.first { $0.place == "one" }
      XCTAssertEqual(caller?.periods.last?.condition, listsPods ? .podsGone : .current, preset)
    }
  }

  func testUndiscoveredPodsRelieveNoOverload() throws {
    try LongRun.require()
    let text = rollout(withoutAgentOf: "two", in: "us-east-2")
      .replacing("updateDeployment", with: "scaleDeployment, replicas: 6")
      .replacing("{ two: 2 }", with: "{ two: 2 }, podRate: 3/s")
    let downtime = try simulate(yaml: text).value(
      .callDowntimeBy, .value, filter: Labels(.kind, "endpointSync"))
    XCTAssertGreaterThan(downtime.merged ?? 0, 90_000_000_000)
    // Three pods would be overloaded too, so the synchronization is not the cause.
    let tooFew = try simulate(yaml: text.replacing("replicas: 6", with: "replicas: 3"))
    let blamed = tooFew.value(.callDowntimeBy, .value, filter: Labels(.kind, "endpointSync"))
    XCTAssertEqual(blamed.merged ?? 0, 0)
  }

  func testNoCallFailsWithASynchronizationOrAGateway() throws {
    try LongRun.require()
    let stalled = rollout(withoutAgentOf: "two", in: "us-east-2")
    for text in [Self.rollout, stalled.replacing("clustermesh", with: "linkerd")] {
      let outcome = try simulate(yaml: text)
      XCTAssertEqual(outcome.value(.callsFailed, .value).merged, 0)
      XCTAssertEqual(outcome.runs[0].services[0].strips[0].periods.map(\.value), ["two"])
    }
  }

  func testASavedResultShowsTheStaleEndpointsInEveryFormat() throws {
    try LongRun.require()
    let saved = printed(["run", "-", "--format", "json"], input: Self.lostRegion)
    for options in [[], ["--chart", "services"], ["--format", "markdown", "--chart", "services"]] {
      let report = printed(["report", "-"] + options, input: saved)
      XCTAssertTrue(report.contains("us-east-1 gone"), "\(options)")
      XCTAssertTrue(options.isEmpty || report.contains("stale 20 s"), "\(options)")
    }
    try withFolder { folder in
      _ = printed(["report", "-", "--html", "\(folder)/page.html"], input: saved)
      XCTAssertTrue(try read("\(folder)/page.html").contains("us-east-1 gone"))
    }
    let proxied = printed(
      ["run", "-", "--set", "endpointChoice=ambassador"], input: Self.lostRegion)
    XCTAssertFalse(proxied.contains("discovered"), proxied)
  }

  func testTheAdviceAndTheManualNameAllSettingsOfIstio() throws {
    try LongRun.require()
    let advice = printed(["run", "-", "--advise"], input: Self.lostRegion)
    let manual = try Repository.text(of: "Sources/Documentation/defaults.md")
    for setting in [
      "maxEjectionPercent", "connectTimeout", "localityLbSetting.failover", "retryOn",
      "retryRemoteLocalities", "perTryTimeout",
    ] {
      XCTAssertTrue(advice.contains(setting) && manual.contains(setting), setting)
    }
  }
}
