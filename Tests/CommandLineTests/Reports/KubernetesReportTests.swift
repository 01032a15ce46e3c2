import FedsimResults
import FedsimRunner
import FedsimSimulationSupport
import FedsimTestSupport
import XCTest

/// The report of a Kubernetes scenario names what happened, and a cause that is true of the run.
final class KubernetesReportTests: XCTestCase {
  /// Returns the report of three nodes with the given further `keys` and `events`, on one line.
  private func report(_ events: String, keys: String = "", _ options: String...) throws -> String {
    let text = """
      { "duration": "50s", \(events), "kubernetes": { \(keys) "controlPlane": "aws:us-east-1",
        "nodes": 3, "podsPerNode": 2, "etcd": { "heartbeat": "200ms" } } }
      """
    let stage = Stage(simulator: .fastest)
    try withFolder { folder in
      try text.write(toFile: "\(folder)/k.json", atomically: true, encoding: .utf8)
      XCTAssertEqual(stage.run(["run", "\(folder)/k.json"] + options), .done, stage.complained)
    }
    return stage.printed.split(whereSeparator: \.isWhitespace).joined(separator: " ")
  }

  private func fault(_ keys: String) -> String { #""faults": [{ "at": "20s", \#(keys) }]"# }

  func testEachOutcomeHasItsOwnCause() throws {
    let cases: [(events: String, phrases: [String])] = [
      (
        fault(#""kind": "nodeLoss", "count": 1, "for": "10s""#),
        ["pods are missing for 12 s", "because of the wait for a node that returns"]
      ),
      (
        fault(#""kind": "crash", "process": "apiServer", "target": "us-east-1""#),
        ["No API write succeeds for 3", "API servers that are down"]
      ),
      (
        fault(#""kind": "slowDisk", "target": "us-east-1", "extra": "100ms""#),
        ["the median API write takes", "the slowed-down disk"]
      ),
      (
        #""steps": [{ "at": "1s", "do": "createDeployment", "name": "a", "replicas": 400 }]"#,
        ["rollout does not finish", "the lack of a ready node with room"]
      ),
    ]
    for (events, phrases) in LongRun.cases(cases) {
      let text = try report(events)
      for phrase in phrases { XCTAssertTrue(text.contains(phrase), "\(phrase): \(text)") }
    }
  }

  func testEveryFormatFollowsALostNodeToItsReplacement() throws {
    try LongRun.require()
    let keys = #""nodeGrace": "12s", "toleration": "2s", "rollout": false,"#
    for format in ["text", "markdown"] {
      let text = try report(
        fault(#""kind": "nodeLoss", "count": 1"#), keys: keys, "--format", format)
      for phrase in [
        "Up to 33% of the pods are missing for",
        "because of the grace period", "toleration 2 s",
      ] {
        XCTAssertTrue(text.contains(phrase), "\(phrase): \(text)")
      }
    }
  }
}
