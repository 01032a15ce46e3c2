import FedsimPlans
import FedsimRegions
import FedsimScenarioFormat
import FedsimTestSupport
import XCTest

/// Keys that are each in range, but too large together.
final class ScenarioSizeTests: XCTestCase {
  private func list(_ count: Int, _ element: String) -> String {
    "[" + Array(repeating: element, count: count).joined(separator: ",") + "]"
  }

  private func clusters(_ count: Int, of members: Int = 1) -> String {
    "[{ \"name\": \"g\", \"perRegion\": \(members), \"clusters\": \(count) }]"
  }

  private func load(_ keys: String, times: Int = 1) -> String {
    list(times, "{ \"from\": \"everywhere\", \(keys) }")
  }

  private func puts(ofObjects count: Int) -> String {
    let steps = (0..<count).map {
      #"{ "at": "5s", "do": "put", "object": "x\#($0)", "from": "east" }"#
    }
    return "[\(steps.joined(separator: ","))]"
  }

  /// The parts of a scenario whose 64 Kubernetes clusters each have users in 32 regions.
  private var manyUsers: [String: String] {
    let names = RegionCatalogue.builtIn.regions.prefix(32).map { "\"\($0)\"" }
    let all = "[\(names.joined(separator: ","))]"
    return [
      "regions": all, "links": "", "groups": clusters(1), "load": load("\"clients\": 1"),
      "kubernetes": list(64, "{ \"controlPlane\": \(names[0]), \"nodes\": 0, \"users\": \(all) }"),
    ]
  }

  /// Returns the parts of a scenario of two regions that exceeds `limit`.
  private func exceeding(_ limit: SizeLimit) -> [String: String] {
    let fault = """
      { "at": "1s", "every": "5ms", "for": "1ms", "kind": "pause", "target": "leader" }
      """
    let regions = (0..<11).map { "{ \"name\": \"r\($0)\" }" }.joined(separator: ",")
    let existing = "\"clients\": 1, \"keys\": { \"count\": 10000000, \"exist\": true }"
    let leases = "\"clients\": 1000000, \"operation\": \"lease\", \"lease\": { \"keys\": 100000 }"
    let skewed = "\"clients\": 1, \"keys\": { \"count\": 1000000, \"choice\": \"zipf\" }"
    func services(_ count: Int, endpoints: Int) -> String {
      let all = (0..<count).map {
        "{ \"name\": \"s\($0)\", \"endpoints\": { \"east\": \(endpoints) } }"
      }
      return "{ \"strategy\": \"peerWatch\", \"services\": [\(all.joined(separator: ","))] }"
    }
    return switch limit {
    case .nodes, .pods:
      [
        "kubernetes": list(
          5,
          "{ \"controlPlane\": \"east\", \"nodes\": \(limit == .nodes ? 4_001 : 4_000), "
            + "\"podsPerNode\": 31 }"
        )
      ]
    case .namedObjects: ["steps": puts(ofObjects: limit.maximum + 1)]
    case .cachedObjects: ["kubernetes": "{ \"controlPlane\": { \"east\": 51 }, \"nodes\": 5000 }"]
    case .apiServerPaths:
      ["kubernetes": list(40, "{ \"controlPlane\": { \"east\": 51 }, \"nodes\": 0 }")]
    case .serviceRoutes, .callPaths:
      [
        "regions": #"[{ "name": "east", "zones": 26 }, "west"]"#,
        "kubernetes": limit == .callPaths
          ? list(64, #"{ "controlPlane": "east", "nodes": 26 }"#)
          : #"{ "controlPlane": "east", "nodes": 5000 }"#,
        "services": "["
          + (0...(limit == .callPaths ? 0 : 100)).map {
            #"{ "name": "s\#($0)", "replicas": 1 }"#
          }.joined(separator: ",") + "]",
      ]
    case .kubectlUsers: manyUsers
    case .zipfKeys: ["load": load(skewed, times: 51)]
    case .serviceImports: ["groups": clusters(101), "federation": services(1_000, endpoints: 1)]
    case .endpoints: ["groups": clusters(1), "federation": services(101, endpoints: 100_000)]
    case .clusters: ["groups": clusters(5_001)]
    case .members: ["groups": clusters(500, of: 51)]
    case .peerClusters: ["groups": clusters(257), "federation": "{ \"strategy\": \"peerWatch\" }"]
    case .federatedClusters:
      ["groups": clusters(2_501), "federation": "{ \"strategy\": \"hubPull\" }"]
    case .faults: ["faults": list(11, fault)]
    case .streams: ["regions": "[\(regions)]", "load": load("\"clients\": 1", times: 1_000)]
    case .routes: ["groups": clusters(5_000, of: 3), "load": load("\"clients\": 1", times: 200)]
    case .requestsInFlight:
      ["load": load("\"arrivals\": { \"fixed\": \"100000/s\" }, \"timeout\": \"1m\"")]
    case .keys: ["load": load(leases)]
    case .existingCopies:
      ["groups": clusters(3), "federation": "{ \"strategy\": \"gossip\" }", "load": load(existing)]
    }
  }

  func testEveryLimitIsEnforcedAndNamed() throws {
    try LongRun.require()
    for limit in SizeLimit.allCases {
      let result = read(scenario(exceeding(limit)))
      XCTAssertEqual(codes(result).filter { $0 != "W213" }, ["E109"], "\(limit)")
      let message =
        result.diagnostics.first { $0.code.rawValue == "E109" }?.message.filter { $0 != "," } ?? ""
      XCTAssertTrue(
        message.hasSuffix("\(limit.noun) but the limit is \(limit.maximum)"), message)
    }
  }

  func testOverridesCountAndLargeRealScenariosFit() {
    let parts = [
      "groups": clusters(300, of: 3), "federation": "{ \"strategy\": \"hubPull\" }",
      "load": load("\"arrivals\": { \"poisson\": \"100000/s\" }"),
    ]
    XCTAssertNotNil(read(scenario(parts)).plan)
    for setting in ["load.0.arrivals.poisson=10000000/s", "groups.0.clusters=10000"] {
      XCTAssertEqual(codes(read(scenario(parts), set: [setting])), ["E109"], setting)
    }
  }

  func testAScenarioNearALimitWarnsOfItsMemory() {
    let result = read(scenario(["load": load("\"clients\": 1000000", times: 2)]))
    XCTAssertNotNil(result.plan)
    XCTAssertTrue(codes(result).contains("W213"), "\(result.diagnostics)")
  }

  func testAFaultThatStopsRepeatingEarlyIsReported() {
    let fault = """
      [{ "at": "1s", "every": "2ms", "for": "1ms", "kind": "pause", "target": "leader" }]
      """
    XCTAssertEqual(
      read(scenario(["faults": fault])).diagnostics.map(\.message),
      ["the fault stops repeating before the end of the run"])
  }
}
