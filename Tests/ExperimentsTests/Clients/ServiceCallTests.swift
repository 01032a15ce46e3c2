import FedsimFederation
import FedsimPlans
import FedsimResults
import FedsimScenarioFormat
import FedsimSimEngine
import FedsimSimKernel
import FedsimSimulationSupport
import FedsimStatistics
import FedsimTestSupport
import XCTest

@testable import FedsimExperiments
@testable import FedsimSimSystem

/// Where calls of services go, told by how long they take: 0 to 1 is 40 ms there and back, 0 to 2
/// is 100 ms, 1 to 2 is 70 ms.
final class ServiceCallTests: XCTestCase {
  private func run(
    _ services: String, choice: String = "nearest", load: String, faults: String = ""
  ) throws -> SeedResult {
    let text = """
      {
        "format": "fedsim.scenario/1", "duration": "30s", "warmup": "5s",
        "regions": ["r0", "r1", "r2"],
        "links": [
          { "between": ["r0", "r1"], "rtt": "40ms", "jitter": "none" },
          { "between": ["r0", "r2"], "rtt": "100ms", "jitter": "none" },
          { "between": ["r1", "r2"], "rtt": "70ms", "jitter": "none" }
        ],
        "groups": [{ "name": "local", "perRegion": 1 }],
        "federation": {
          "strategy": "peerWatch", "nameTTL": "1h", "endpointChoice": "\(choice)",
          "services": [\(services)]
        },
        "load": [{
          "from": "r0", "arrivals": { "fixed": "10/s" }, "operation": "call", "timeout": "5s",
          \(load)
        }],
        "faults": [\(faults)]
      }
      """
    let read = ScenarioReader.read(bytes: Array(text.utf8), name: "test.json")
    return try XCTUnwrap(read.plan, "\(read.diagnostics)").simulated(seed: 1).runs[0]
  }

  /// Least and most milliseconds of a call that was answered.
  private func latency(_ result: SeedResult) throws -> [Int64] {
    let calls = result.records.compactMap { record -> Histogram? in
      guard record.metric == .callLatency, record.window == nil,
        case .distribution(let histogram) = record.value
      else { return nil }
      return histogram
    }
    return try [
      XCTUnwrap(calls.compactMap { $0.value(of: .min) }.min()) / 1_000_000,
      XCTUnwrap(calls.compactMap { $0.value(of: .max) }.max()) / 1_000_000,
    ]
  }

  private func failures(_ result: SeedResult, _ text: String? = nil) -> Int64 {
    let metric = text == nil ? Metric.operationsFailed : .errors
    return result.records.reduce(0) { sum, record in
      guard record.metric == metric, record.window == nil,
        text == nil || record.labels[.kind] == text, case .scalar(let count) = record.value
      else { return sum }
      return sum + count
    }
  }

  func testPodsOfOneClusterHaveNames() throws {
    try LongRun.require()
    let web = #"{ "name": "web", "endpoints": { "r0": 1, "r1": 1, "r2": 1 } }"#
    for (key, expected) in [("", 0), (#", "in": "r1""#, 40), (#", "in": "r2""#, 100)] {
      let result = try run(web, load: #""service": "web""# + key)
      XCTAssertEqual(try latency(result)[0], Int64(expected), key)
      XCTAssertLessThan(try latency(result)[1], Int64(expected + 2), key)
    }
  }

  func testAnIngressPassesOnWhatItsRoutesSay() throws {
    try LongRun.require()
    let services = """
      { "name": "shop", "endpoints": { "r2": 1 } }, { "name": "cart", "endpoints": { "r1": 1 } },
      { "name": "empty", "endpoints": { "r1": 0 } },
      { "name": "front", "endpoints": { "r1": 1 }, "routes": [
        { "service": "shop" }, { "path": "/cart", "service": "cart" },
        { "path": "/empty", "service": "empty" }
      ] }
      """
    for (request, expected) in [("/shoes", 110), ("/cart/7", 40), ("any.example/cart", 40)] {
      let result = try run(services, load: #""service": "front", "request": "\#(request)""#)
      XCTAssertEqual(try latency(result)[0], Int64(expected), request)
      XCTAssertEqual(failures(result), 0, request)
    }
    let result = try run(services, load: #""service": "front", "request": "/empty""#)
    XCTAssertEqual(failures(result, "503 service unavailable"), 250)
  }

  func testEachAddressStaysWhereItWasServed() throws {
    try LongRun.require()
    let web = #"{ "name": "web", "endpoints": { "r1": 3, "r2": 3 }"#
    let wandering = try latency(run(web + " }", choice: "all", load: #""service": "web""#))
    XCTAssertEqual(wandering, [40, 100])
    let stays = web + #", "affinity": "3h" }"#
    let one = try latency(
      run(stays, choice: "all", load: #""service": "web", "addresses": 1"#))
    XCTAssertEqual(one[0], one[1])
    XCTAssertEqual(
      try latency(run(stays, choice: "all", load: #""service": "web""#)), [40, 100])
  }

  /// Of 3,000 addresses three quarters come to the place with three of four endpoints, within three
  /// standard deviations (24 each), and none ever leaves.
  func testAddressesSpreadLikeEndpoints() {
    var chooser = SiteChooser(distances: nil, draws: Draws(seed: 1, .operations, 0))
    let sites = [SiteEndpoints(site: 0, count: 3), SiteEndpoints(site: 1, count: 1)]
    func round(_ time: SimTime) -> [Int?] {
      (0..<3_000).map {
        chooser.choose(
          0, for: .client($0), among: sites, affinity: .seconds(10_800), at: time)
      }
    }
    let first = round(.zero)
    XCTAssertEqual(first, round(.zero + .seconds(10_799)))
    XCTAssertEqual(Double(first.count { $0 == 0 }), 2_250, accuracy: 72)
    XCTAssertNotEqual(first, round(.zero + .seconds(30_000)))
  }

  /// The nearest fails; its second try is answered by the other, and it is soon left out.
  func testAnAmbassadorTriesAnother() throws {
    let database = #"{ "name": "database", "outside": ["r1", "r2"] }"#
    let loss = #"{ "at": "10s", "for": "15s", "kind": "regionLoss", "region": "r1" }"#
    let direct = try run(database, load: #""service": "database""#, faults: loss)
    XCTAssertGreaterThan(failures(direct), 50)
    let result = try run(
      database, choice: "ambassador", load: #""service": "database""#, faults: loss)
    XCTAssertEqual(failures(result), 0)
    XCTAssertEqual(try latency(result), [40, 1_100])
  }
}
