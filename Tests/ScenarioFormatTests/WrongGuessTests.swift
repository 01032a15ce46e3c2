import FedsimPlans
import FedsimScenarioFormat
import FedsimSimKernel
import XCTest

/// The short forms that a scenario accepts, and the errors that say what to write instead.
final class WrongGuessTests: XCTestCase {
  private static let sections: KeyValuePairs<String, String> = [
    "duration": "30s", "regions": "[us-east-1, eu-west-1]",
    "groups": "[{ name: local, perRegion: 3 }]", "federation": "{ strategy: peerWatch }",
    "services": "[{ name: pay, endpoints: { us-east-1: 2 } }]",
    "load": "[{ from: us-east-1, arrivals: { fixed: 5/s } }]",
  ]

  /// Reads a valid federation in which `line` takes the place of the section `key`, or of its own.
  private func result(_ line: String, replacing key: String? = nil) -> ReadResult {
    let kept = Self.sections.filter { $0.key != key && !line.hasPrefix($0.key + ":") }
    return read((kept.map { "\($0): \($1)" } + [line]).joined(separator: "\n"), name: "a.yaml")
  }

  private func helps(_ result: ReadResult) -> [String] {
    result.diagnostics.filter { $0.severity == .error }.map(\.help)
  }

  func testEachWrongGuessGetsOneErrorWhoseTextMakesTheFileValid() {
    let link = "between: [us-east-1, eu-west-1]"
    let links = "links: [{ \(link), rtt: 90ms }]"
    let table: [(line: String, wrong: String, right: String)] = [
      ("@", "name: shop", "title: shop"),
      ("@", "latency: { us-east-1-eu-west-1: 90ms }", links),
      ("@", "latencies: { us-east-1: { eu-west-1: 90 } }", links),
      ("@", "rtt: [{ from: us-east-1, to: eu-west-1, latency: 90ms }]", links),
      ("@", "network: { latency: 90ms }", links),
      ("@", "links: [[us-east-1, eu-west-1, 90ms]]", links),
      ("@", "checks: [availability > 99%]", "expect: [okRatio > 99%]"),
      (
        "@", "expect: { writeP99: 1s, sync: { p50: 2s } }",
        "expect: [write p99 <= 1s, sync p50 <= 2s]"
      ),
      ("expect: [@]", "p99 write latency < 1s", "\"client.write.latency p99 < 1s\""),
      ("expect: [@]", "write p99 in us-east-1 < 1s", "\"write{region=us-east-1} p99 < 1s\""),
      ("expect: [@]", "linearizable", "\"invariant client.linearizable-read\""),
      (
        "faults: [{ at: 5s, kind: regionLoss, region: us-east-1, @ }]", "durationMs: 900",
        "for: 900ms"
      ),
      ("network: { @ }", "jitter: 5", "jitter: 5ms"),
      ("@", "jitter: 5ms", "network: { jitter: 5ms }"),
      ("@", "slo: [write p99 < 1s]", "expect: [write p99 < 1s]"),
      ("links: [{ \(link), @ }]", "latency: 90ms", "rtt: 90ms"),
      ("load: { from: us-east-1, @ }", "rate: 20", "arrivals: { poisson: 20/s }"),
      (
        "load: { from: us-east-1, clients: 2, @ }", "writes: 20%",
        "mix: { put: 20, linearizableGet: 80 }"
      ),
      ("load: { from: us-east-1, clients: 2, @ }", "op: read", "operation: linearizableGet"),
      ("steps: [{ at: 5s, service: pay, from: us-east-1, @ }]", "do: register", "do: export"),
      ("steps: [{ at: 5s, service: pay, do: resolve, @ }]", "region: eu-west-1", "from: eu-west-1"),
      (
        "steps: [{ at: 5s, service: pay, do: export, from: us-east-1, @ }]", "count: 3",
        "endpoints: 3"
      ),
      ("faults: [{ at: 5s, kind: slowDisk, target: us-east-1, @ }]", "latency: 9ms", "extra: 9ms"),
      ("faults: [{ at: 5s, kind: partition, isolate: us-east-1, @ }]", "until: 9s", "for: 4s"),
      (
        "services: [{ name: pay, @ }]", "regions: [eu-west-1], replicas: 2",
        "endpoints: { eu-west-1: 2 }"
      ),
      ("groups: [{ name: local, @ }]", "nodes: 5", "perRegion: 5"),
      (
        "expect: [@]", "{ metric: write.latency, p99: 200ms }",
        "{ metric: client.write.latency, stat: p99, below: 200ms }"
      ),
      (
        "steps: [@]", "{ at: 5s, do: get, object: Service/pay, from: eu-west-1 }",
        "{ do: resolve, service: pay, at: 5s, from: eu-west-1 }"
      ),
    ]
    for (line, wrong, right) in table {
      let found = helps(result(line.replacing("@", with: wrong)))
      XCTAssertTrue(found.count == 1 && found[0].hasSuffix("write \(right)"), "\(wrong): \(found)")
      XCTAssertEqual(helps(result(line.replacing("@", with: right))), [], right)
    }
  }

  func testOneRunReportsTheErrorsThatAWrongKeyWouldHide() {
    let found = helps(
      result(
        "workload: { rate: 20, writes: 100%, timeuot: 1s, from: us-east-1 }", replacing: "load"))
    XCTAssertEqual(found.count, 2)
    XCTAssertTrue(
      found[0].contains("load: { arrivals: { poisson: 20/s }, operation: put"), found[0])
    XCTAssertTrue(found[1].contains("did you mean \"timeout\"?"), found[1])
  }

  func testSettingsOfEtcdMoveIntoTheClusters() {
    let merged = "write groups: [{ name: local, perRegion: 3, heartbeat: 50ms }]"
    XCTAssertEqual(
      helps(result("etcd: { heartbeatInterval: 50ms }")).map { $0.hasSuffix(merged) }, [true])
    let stretched = helps(result("groups: [{ name: all, perRegion: 2, stretched: true }]"))
    XCTAssertEqual(stretched.map { $0.hasSuffix("{ us-east-1: 2, eu-west-1: 2 }") }, [true])
  }

  func testNothingIsOfferedForPastingWhereTheMeaningIsNotKnown() {
    for rule in ["'< 3'", "a b c<1", "{ metric: okRatio, threshold: 99% }"] {
      let found = helps(result("expect: [\(rule)]"))
      XCTAssertFalse(found.isEmpty || found.contains { $0.hasPrefix("write") }, "\(found)")
    }
  }

  func testTheTextForAJSONFileIsJSON() {
    let text = #"{ "duration": "9s", "regions": ["a"], "groups": [{ "name": "x", "nodes": 3 }] }"#
    XCTAssertEqual(helps(read(text, name: "a.json")), [#"write "members": { "a": 3 }"#])
  }

  func testShortFormsMeanTheSameAsTheLongOnes() throws {
    let pairs = [
      ("load: { from: us-east-1, clients: 2 }", "load: [{ from: us-east-1, clients: 2 }]"),
      ("expect: [write p99 < 1s]", "expect: [{ metric: write, stat: p99, below: 1s }]"),
      ("expect:  write p99 < 1s", "expect: [{ metric: write, stat: p99, below: 1s }]"),
    ]
    for (short, long) in pairs {
      let (one, other) = try (XCTUnwrap(result(short).plan, short), XCTUnwrap(result(long).plan))
      XCTAssertEqual(one.scenarioDigest, other.scenarioDigest)
      XCTAssertEqual(one.rules, other.rules)
    }
    XCTAssertEqual(result("expect: [write p99]").diagnostics.map(\.place.line), [7])
  }

  func testAOneWayLinkLeavesTheReverseDirectionToTheCatalog() throws {
    let usual = try XCTUnwrap(result("links: []").plan)
    let plan = try XCTUnwrap(result("links: [{ from: us-east-1, to: eu-west-1, rtt: 200ms }]").plan)
    XCTAssertEqual(plan.links[1].oneWay, .milliseconds(100))
    XCTAssertEqual(plan.links[2], usual.links[2])
    let custom = """
      duration: 9s
      regions: [a, b]
      links: [{ from: a, to: b, rtt: 9ms }]
      groups: [{ name: x, members: [a] }]
      """
    XCTAssertEqual(helps(read(custom, name: "a.yaml")).map { $0.suffix(15) }, ["between: [a, b]"])
  }

  func testADesignThatCannotTakeAServiceStepSaysWhatToWrite() {
    let table: [(design: String, step: String, help: String)] = [
      ("strategy: none", "export, service: web", "federation: { strategy: peerWatch }"),
      ("preset: consul-wan", "export, service: web", "operation: resolve, service: web"),
      ("strategy: hubPull, hub: eu-west-1", "export, service: web", "{ name: hub, members:"),
      ("strategy: gossip", "resolve, service: pya", "did you mean \"pay\"?"),
      ("strategy: gossip", "withdraw, service: pay", "withdraw it from \"aws:us-east-1\""),
    ]
    for (design, step, help) in table {
      let steps = "steps: [{ at: 5s, do: \(step), from: eu-west-1 }]"
      let found = helps(result("federation: { \(design) }\n\(steps)"))
      XCTAssertTrue(found.count == 1 && found[0].contains(help), "\(design): \(found)")
    }
  }
}
