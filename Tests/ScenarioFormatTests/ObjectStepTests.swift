import FedsimPlans
import FedsimResults
import FedsimScenarioFormat
import XCTest

/// Reading the steps `put`, `get` and `delete`.
final class ObjectStepTests: XCTestCase {
  /// Reads a federation whose steps begin on line 7, one on each line.
  private func result(_ steps: [String], federation: String = "") -> ReadResult {
    let text = """
      duration: 60s
      regions: [us-east-1, eu-west-1]
      groups: [{ name: local, perRegion: 3 }]
      federation: { strategy: peerWatch\(federation) }

      steps:
      \(steps.map { "  - { \($0) }" }.joined(separator: "\n"))
      """
    return read(text, name: "test.yaml")
  }

  private let put: String = "at: 10s, do: put, object: flags, value: blue, from: us-east-1"

  func testAnObjectThatTheRealSystemTreatsDifferentlyGetsAWarning() {
    let table: [(preset: String, kind: String, isWarned: Bool)] = [
      ("istio", "ConfigMap", true), ("istio", "Service", false), ("linkerd", "ConfigMap", true),
      ("karmada-pull", "ConfigMap", false), ("make-mirror", "Secret", true),
      ("make-mirror", "ConfigMap", false),
    ]
    for (preset, kind, isWarned) in table {
      let start = """
        duration: 60s
        regions: [us-east-1, eu-west-1]
        groups: [{ name: local, perRegion: 3 }]
        federation: { preset: \(preset) }

        """
      let step = "steps: [{ at: 9s, do: put, object: \(kind)/x, from: us-east-1 }]"
      let load = "load: [{ from: us-east-1, resource: \(kind), arrivals: { fixed: 1/s } }]"
      XCTAssertEqual(codes(read(start + step, name: "a.yaml")).contains("W218"), isWarned, preset)
      XCTAssertFalse(codes(read(start + load, name: "a.yaml")).contains("W218"), preset)
    }
  }

  func testMakeMirrorWarnsOfAnEtcdThatIsOlderThanItsModel() {
    let table: [(federation: String, etcd: String, isWarned: Bool)] = [
      ("preset: make-mirror", "version: '3.5'", true),
      ("preset: make-mirror", "version: '3.6'", false),
      ("strategy: naiveMirror", "version: 3.4.23", true),
      ("preset: make-mirror", "preset: etcd-3.5", true),
      ("strategy: peerWatch", "version: '3.5'", false),
    ]
    for (federation, etcd, isWarned) in table {
      let text = """
        duration: 60s
        regions: [us-east-1, eu-west-1]
        groups: [{ name: local, perRegion: 3, \(etcd) }]
        federation: { \(federation) }
        load: [{ from: us-east-1, arrivals: { fixed: 1/s } }]
        """
      XCTAssertEqual(codes(read(text, name: "a.yaml")), isWarned ? ["W220"] : [], text)
    }
  }

  func testEachMistakeIsReportedAtItsStepWithARemedy() throws {
    let table: [(step: String, code: String, help: String)] = [
      ("do: get, object: flgas, from: eu-west-1", "E123", "did you mean \"flags\"?"),
      ("do: get, object: Secret/flags, from: eu-west-1", "E123", "did you mean \"flags\"?"),
      ("do: delete, object: other, from: us-east-1", "E123", "add a step \"put\""),
      ("do: put, object: Secert/db, from: us-east-1", "E117", "\"Secret\""),
      ("do: get, object: flags, from: eu-wset-1", "E120", "did you mean \"eu-west-1\"?"),
      ("do: put, object: flags, from: eu-west-1", "E116", "\"conflicts\": \"lastWriter\""),
      ("do: delete, object: flags, from: eu-west-1", "E116", "from \"us-east-1\""),
      ("do: put, object: flags, value: absent, from: us-east-1", "E114", "\"delete\""),
      ("do: get, object: flags, from: eu-west-1, returns: bleu", "W208", "\"blue\""),
    ]
    for (step, code, help) in table {
      let found = result([put, "at: 20s, " + step])
      XCTAssertEqual(codes(found), [code], step)
      let diagnostic = try XCTUnwrap(found.diagnostics.first)
      XCTAssertEqual(diagnostic.place.line, 8, step)
      XCTAssertTrue(diagnostic.help.contains(help), "\(step): \(diagnostic.help)")
    }
  }

  func testTheEarliestPutOwnsTheObjectUnlessAllMayWrite() {
    let steps = [put, "at: 5s, do: put, object: ConfigMap/flags, from: eu-west-1"]
    XCTAssertEqual(result(steps).diagnostics.map(\.place.line), [7])
    XCTAssertEqual(codes(result(steps, federation: ", conflicts: lastWriter")), [])
  }

  func testANumberOrATruthValueIsALabelToo() throws {
    let steps = ["2", "true"].map { put.replacing("blue", with: $0) }
    let found = result(steps + ["at: 20s, do: get, object: flags, from: eu-west-1, returns: 2"])
    XCTAssertEqual(codes(found), [])
    XCTAssertEqual(found.plan?.steps.compactMap(\.request?.value), ["2", "true"])
  }

  func testAnExpectationDoesNotChangeTheRunButAValueDoes() throws {
    func plan(_ value: String, _ returns: String) throws -> Plan {
      let steps = [
        put.replacing("blue", with: value),
        "at: 20s, do: get, object: flags, from: eu-west-1\(returns)",
      ]
      return try XCTUnwrap(result(steps).plan)
    }
    let expecting = try plan("blue", ", returns: absent")
    XCTAssertEqual(expecting.rules.map(\.line), [8])
    XCTAssertEqual(expecting.scenarioDigest, try plan("blue", "").scenarioDigest)
    XCTAssertNotEqual(expecting.scenarioDigest, try plan("red", "").scenarioDigest)
  }
}
