import FedsimResults
import FedsimRunner
import FedsimSimulationSupport
import FedsimTestSupport
import XCTest

/// The report names the setting that holds up a rollout through a hub or through Git.
final class DeliveryReportTests: XCTestCase {
  /// Runs an update under `design`, which is expected to take less than `limit`. Returns whether it
  /// did, and the report on one line.
  private func run(
    _ design: String, limit: String, _ options: [String],
    events: String = "steps: [{ at: 1s, do: updateDeployment }]"
  ) throws -> (Bool, String) {
    let clusters = [("hub", 0), ("one", 1), ("two", 1)].map { name, nodes in
      """
      { name: \(name), controlPlane: { a: 1 }, nodes: \(nodes), podsPerNode: 0, events: false,
        etcd: { heartbeat: 1s, electionTimeout: 5s } }
      """
    }
    let text = """
      duration: 35s
      regions: [a]
      kubernetes: [\(clusters.joined(separator: ", "))]
      \(design)
      services: [{ name: shop, replicas: 2 }]
      \(events)
      expect: [{ metric: rollout, stat: max, below: \(limit) }]
      """
    let stage = Stage(simulator: .fastest)
    var isMet = false
    try withFolder { folder in
      try text.write(toFile: "\(folder)/k.yaml", atomically: true, encoding: .utf8)
      isMet = stage.run(["run", "\(folder)/k.yaml"] + options) == .done
    }
    let words = (stage.printed + stage.complained).split(whereSeparator: \.isWhitespace)
    return (isMet, words.joined(separator: " "))
  }

  func testTheReportSaysWhatBecomesOfEditsBadVersionsAndOrphans() throws {
    try LongRun.require()
    let edit = "steps: [{ at: 1s, do: scaleDeployment, group: one, replicas: 0 }]"
    let cases: [(design: String, events: String, phrase: String)] = [
      ("gitops: { tool: argocd }", edit, "not reverted in this run"),
      ("federation: { preset: karmada-pull }", edit, "manual edit stays, longest"),
      (
        "gitops: { tool: flux, webhook: true }",
        "steps: [{ at: 1s, do: updateDeployment, defect: unready },"
          + " { at: 9s, do: updateDeployment }]", "its new pods never become ready"
      ),
      (
        "federation: { preset: ocm, placement: { deletion: orphan } }",
        "steps: [{ at: 1s, do: deleteDeployment }]", "the pods keep running"
      ),
    ]
    for (design, events, phrase) in cases {
      let report = try run(design, limit: "1h", [], events: events).1
      XCTAssertTrue(report.contains(phrase), report)
    }
  }

  func testChangingTheSettingThatACauseNamesShortensTheRollout() throws {
    try LongRun.require()
    let hub = "federation: { preset: karmada-pull, hub: hub, "
    let cases: [(design: String, key: String, value: String)] = [
      ("gitops: { tool: flux, interval: 25s }", "gitops.webhook", "true"),
      (hub + "placement: { wave: 1 } }", "federation.placement.wave", "2"),
      (hub + "controllers: { reportEvery: 15s } }", "federation.controllers.reportEvery", "100ms"),
    ]
    for (design, key, value) in LongRun.cases(cases) {
      let (isMet, report) = try run(design, limit: "3500ms", [])
      XCTAssertFalse(isMet, report)
      XCTAssertTrue(report.contains("`\(key)`"), report)
      let changed = try run(design, limit: "3500ms", ["--set", "\(key)=\(value)"])
      XCTAssertTrue(changed.0, changed.1)
    }
  }
}
