import FedsimPlans
import FedsimResults
import FedsimScenarioFormat
import FedsimSimKernel
import FedsimStatistics
import FedsimTestSupport
import XCTest

@testable import FedsimExperiments
@testable import FedsimSimSystem

/// Lookups that other clusters answer, told by how long they take: 0 to 1 is 40 ms there and back,
/// 0 to 2 is 100 ms.
final class ForwardedLookupTests: XCTestCase {
  private func run(
    _ endpoints: String, preset: String = "consul-wan", load: String = "", faults: String = ""
  ) throws -> SeedResult {
    try Experiment(plan: plan(endpoints, preset, load, faults)).run(seed: 1)
  }

  private func plan(_ endpoints: String, _ preset: String, _ load: String, _ faults: String) throws
    -> Plan
  {
    let text = """
      {
        "format": "fedsim.scenario/1", "duration": "100s", "warmup": "5s",
        "regions": ["r0", "r1", "r2"],
        "links": [
          { "between": ["r0", "r1"], "rtt": "40ms", "jitter": "none" },
          { "between": ["r0", "r2"], "rtt": "100ms", "jitter": "none" },
          { "between": ["r1", "r2"], "rtt": "70ms", "jitter": "none" }
        ],
        "groups": [{ "name": "local", "perRegion": 1 }],
        "federation": {
          "preset": "\(preset)", "services": [{ "name": "web", "endpoints": { \(endpoints) } }]
        },
        "load": [{
          "from": "r0", "arrivals": { "fixed": "10/s" }, "operation": "resolve", "timeout": "1s",
          "service": "web" \(load)
        }],
        "faults": [\(faults)]
      }
      """
    let read = ScenarioReader.read(bytes: Array(text.utf8), name: "test.json")
    return try XCTUnwrap(read.plan, "\(read.diagnostics)")
  }

  func testFinishedLookupsLeaveNoStateBehind() throws {
    var world = try Simulation(plan: plan("\"r1\": 1", "consul-wan", "", ""), seed: 1)
    world.start()
    world.run()
    let services = try XCTUnwrap(world.system.kinds.first as? ServiceClients)
    XCTAssertLessThanOrEqual(services.calls.count, 1, "of 1,000 lookups")
  }

  private func milliseconds(_ result: SeedResult) throws -> ClosedRange<Int64> {
    let histogram = try XCTUnwrap(result.histogram(.resolveLatency))
    return histogram.min / 1_000_000...histogram.max / 1_000_000
  }

  /// Consul's servers know the services of their own datacenter, and ask the others in turn, the
  /// nearest first, each for one round trip. With a peering, exports are known here.
  func testConsulAsksWhoHasTheService() throws {
    try LongRun.require()
    for (endpoints, load, expected) in [
      (#""r0": 1, "r1": 1"#, "", 0), (#""r1": 1, "r2": 1"#, "", 40), (#""r2": 1"#, "", 100),
      (#""r1": 0, "r2": 1"#, "", 140), (#""r0": 1, "r2": 1"#, #", "in": "r2""#, 100),
    ] {
      let found = try milliseconds(run(endpoints, load: load))
      XCTAssertTrue((expected...expected + 1).contains(Int(found.lowerBound)), "\(endpoints)")
      XCTAssertTrue((expected...expected + 2).contains(Int(found.upperBound)), "\(endpoints)")
    }
    XCTAssertEqual(
      try milliseconds(run(#""r1": 1"#, preset: "consul-peering")).upperBound, 0)
  }

  /// Nothing of a service leaves its datacenter but answers.
  func testServicesStayAtHome() throws {
    try LongRun.require()
    let copies = try run(#""r1": 1"#).records.filter { $0.metric == .syncLag }
    XCTAssertTrue(copies.isEmpty, "\(copies)")
  }

  /// Lookups for a lost datacenter wait for longer than their timeout of 1 s, even after the WAN
  /// pool has noticed the loss 35 to 45 s later. Only those that join an attempt to connect in its
  /// last second are answered in time.
  func testLookupsStaySlowAfterALossIsNoticed() throws {
    try LongRun.require()
    let loss = #"{ "at": "20s", "for": "70s", "kind": "regionLoss", "region": "r1" }"#
    let result = try run(#""r1": 1, "r2": 1"#, faults: loss)
    let failed = result.records.reduce(Int64(0)) { sum, record in
      guard record.metric == .operationsFailed, record.window == nil,
        case .scalar(let count) = record.value
      else { return sum }
      return sum + count
    }
    XCTAssertTrue((630...740).contains(failed), "\(failed)")
    XCTAssertEqual(result.violations, [])
  }
}
