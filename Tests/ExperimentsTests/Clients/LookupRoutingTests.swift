import FedsimPlans
import FedsimResults
import FedsimScenarioFormat
import FedsimSimKernel
import FedsimSimulationSupport
import FedsimStatistics
import FedsimTestSupport
import XCTest

@testable import FedsimExperiments
@testable import FedsimSimSystem

/// Lookups of Consul and Nomad from r0 under faults. The service runs in r1, which is 40 ms away,
/// and in r2, which is 100 ms away. Each load makes one lookup a second.
final class LookupRoutingTests: XCTestCase {
  private static let direct: String = #", "endpointCluster": "r1""#
  private static let stale: String = #", "consistency": "stale""#

  private func read(
    preset: String = "consul-wan", group: String = "", seconds: Int = 100, loads: [String],
    faults: [String] = []
  ) -> (plan: Plan?, messages: [String]) {
    let text = """
      {
        "format": "fedsim.scenario/1", "duration": "\(seconds)s", "warmup": "2s",
        "regions": ["r0", "r1", "r2"], "network": { "jitter": "none" },
        "links": [
          { "between": ["r0", "r1"], "rtt": "40ms" }, { "between": ["r0", "r2"], "rtt": "100ms" },
          { "between": ["r1", "r2"], "rtt": "70ms" }
        ],
        "groups": [
          { "name": "r0", "members": { "r0": 3 } \(group) },
          { "name": "r1", "members": { "r1": 3 } }, { "name": "r2", "members": { "r2": 1 } }
        ],
        "federation": {
          "preset": "\(preset)", "services": [{ "name": "web", "endpoints": { "r1": 1, "r2": 1 } }]
        },
        "load": [\(loads.joined(separator: ","))], "faults": [\(faults.joined(separator: ","))]
      }
      """
    let read = ScenarioReader.read(bytes: Array(text.utf8), name: "test.json")
    return (read.plan, read.diagnostics.map(\.message))
  }

  private func load(
    _ name: String, _ seconds: Range<Int>, _ keys: String = "", operation: String = "resolve"
  ) -> String {
    """
    {
      "name": "\(name)", "from": "r0", "arrivals": { "fixed": "1/s" }, "timeout": "60s",
      "operation": "\(operation)",
      "during": ["\(seconds.lowerBound)s", "\(seconds.upperBound)s"] \(keys)
    }
    """
  }

  private func cut(for seconds: Int) -> String {
    #"{ "kind": "partition", "isolate": "r1", "at": "10s", "for": "\#(seconds)s" }"#
  }

  private func crash(_ member: String) -> String {
    #"{ "kind": "crash", "target": "\#(member)", "at": "10s" }"#
  }

  private func run(
    preset: String = "consul-wan", seconds: Int, loads: [String], faults: [String],
    seed: UInt64 = 1
  ) throws -> SeedResult {
    let (plan, messages) = read(preset: preset, seconds: seconds, loads: loads, faults: faults)
    let result = try XCTUnwrap(plan, "\(messages)").simulated(seed: seed).runs[0]
    XCTAssertEqual(result.violations, [])
    return result
  }

  /// Returns the number of successful operations of `load`, and the longest one in seconds.
  private func answers(_ result: SeedResult, _ load: String, _ metric: Metric = .resolveLatency)
    -> (count: Int, longest: Double)
  {
    var (count, longest) = (0, 0.0)
    for record in result.records
    where record.metric == metric && record.window == nil && record.labels[.load] == load {
      guard let histogram = record.value.histogram else { continue }
      (count, longest) = (count + Int(histogram.count), max(longest, Double(histogram.max) / 1e9))
    }
    return (count, longest)
  }

  private func errors(_ result: SeedResult) -> Set<String> {
    Set(result.records.filter { $0.metric == .errors }.compactMap { $0.labels[.kind] })
  }

  func testAFailoverQueryPassesThroughThreeStagesAndIsAlwaysAnswered() throws {
    try LongRun.require()
    let loads = [load("hanging", 10..<15), load("dialing", 55..<75), load("skipping", 260..<270)]
    let result = try run(seconds: 280, loads: loads, faults: [cut(for: 265)])
    XCTAssertEqual(errors(result), [])
    XCTAssertTrue((9...41).contains(answers(result, "hanging").longest))
    XCTAssertEqual(answers(result, "dialing").longest, 10.1, accuracy: 0.05)
    XCTAssertLessThan(answers(result, "skipping").longest, 0.25)
    XCTAssertGreaterThanOrEqual(answers(result, "skipping").count, 9)
  }

  func testADirectLookupFailsForTheWholeCut() throws {
    try LongRun.require()
    let loads = [load("cut", 10..<255, Self.direct), load("healed", 300..<310, Self.direct)]
    let result = try run(seconds: 315, loads: loads, faults: [cut(for: 258)])
    XCTAssertEqual(answers(result, "cut").count, 0)
    let stages: [RequestFailure] = [.connectionClosed, .dialTimeout, .clusterUnreachable]
    XCTAssertEqual(errors(result), Set(stages.map(\.text)))
    XCTAssertGreaterThanOrEqual(answers(result, "healed").count, 9)
  }

  /// The first lookup is lost at 11 s, and is sent again after 0.24, 0.72, 1.68, 3.6 and 7.44 s.
  func testAfterAShortCutLookupsWaitForTheNextRetransmission() throws {
    let result = try run(
      seconds: 30, loads: [load("cut", 10..<20, Self.direct)], faults: [cut(for: 6)])
    XCTAssertEqual(errors(result), [])
    XCTAssertEqual(answers(result, "cut").longest, 7.48, accuracy: 0.02)
  }

  func testNomadRefusesAtOnceWhenSerfHasFailedTheRegion() throws {
    try LongRun.require()
    let result = try run(
      preset: "nomad", seconds: 120, loads: [load("late", 100..<110)], faults: [cut(for: 105)])
    XCTAssertEqual(errors(result), [])
    XCTAssertLessThan(answers(result, "late").longest, 0.25)
  }

  func testOnlyStaleAndDirectLookupsSurviveTheLossOfTheLocalQuorum() throws {
    try LongRun.require()
    let loads = [
      load("query", 30..<40), load("stale", 30..<40, Self.stale),
      load("direct", 30..<40, Self.direct), load("call", 30..<40, operation: "call"),
    ]
    let result = try run(seconds: 50, loads: loads, faults: [crash("r0/r0b"), crash("r0/r0c")])
    XCTAssertEqual(errors(result), ["No cluster leader"])
    XCTAssertEqual(["query", "stale", "direct"].map { answers(result, $0).count }, [0, 9, 9])
    XCTAssertEqual(answers(result, "call", .callLatency).count, 9)
  }

  func testTheDefaultModeWaitsForTheRemoteElection() throws {
    try LongRun.require()
    for (preset, mode, lost) in [
      ("consul-wan", "default", 4...15), ("consul-wan", "consistent", 4...15),
      ("consul-wan", "stale", 0...3), ("nomad", "default", 1...25),
    ] {
      let loads = [load("all", 10..<51, Self.direct + #", "consistency": "\#(mode)""#)]
      let result = try run(preset: preset, seconds: 60, loads: loads, faults: [crash("r1/r1a")])
      let (count, longest) = answers(result, "all")
      XCTAssertTrue(lost.contains(40 - count), "\(preset), \(mode): \(count)")
      if preset != "nomad" { XCTAssertEqual(longest > 4, mode != "stale", mode) }
    }
  }

  /// Only the loss of the server to which the caller's connection leads has an effect.
  func testASilentServerMakesLookupsHangAndAKilledOneRefuses() throws {
    try LongRun.require()
    let loads = [load("all", 10..<20, Self.direct + Self.stale)]
    for (fault, expected) in [
      (#""kind": "crash", "target""#, RequestFailure.refused),
      (#""kind": "partition", "isolate""#, .connectionClosed),
      (#""kind": "pause", "for": "44s", "target""#, .connectionClosed),
    ] {
      let found = try ["a", "b", "c"].map {
        let faults = [#"{ "at": "10s", \#(fault): "r1/r1\#($0)" }"#]
        return errors(try run(seconds: 55, loads: loads, faults: faults))
      }
      XCTAssertEqual(found.filter { !$0.isEmpty }, [[expected.text]], fault)
    }
  }

  /// The LAN pool takes 4 s to confirm a suspicion with two other members, and 11.4 s with one.
  func testAnAgentLeavesSilentServersWhenTheLANPoolMarksThemFailed() throws {
    try LongRun.require()
    let loads = [load("all", 9..<40, Self.direct)]
    let lost = try [["a", "b"], ["b", "c"], ["a", "c"]].map { servers in
      let faults = servers.map {
        #"{ "kind": "partition", "isolate": "r0/r0\#($0)", "at": "10s" }"#
      }
      return 30 - answers(try run(seconds: 60, loads: loads, faults: faults), "all").count
    }
    XCTAssertEqual(lost.count { $0 == 0 }, 1, "\(lost)")
    XCTAssertEqual(lost.count { (12...16).contains($0) }, 2, "\(lost)")
  }

  func testLookupsThatClientsHaveGivenUpAreForgotten() throws {
    try LongRun.require()
    let lookups = load("all", 2..<200, Self.direct).replacing("60s", with: "1s")
    let faults = [cut(for: 60), crash("r0/r0a"), crash("r1/r1b")]
    let plan = try XCTUnwrap(read(seconds: 210, loads: [lookups], faults: faults).plan)
    var world = try Simulation(plan: plan, seed: 1)
    world.start()
    world.run()
    let router = try XCTUnwrap((world.system.kinds.first as? ServiceClients)?.router)
    XCTAssertEqual(router.freeSlots.count, router.lookups.count)
    XCTAssertLessThan(router.lookups.count, 50)
  }

  func testThePresetsSetTheElectionTimeoutUnlessTheScenarioDoes() throws {
    for (preset, group, election, request) in [
      ("consul-wan", "", 11_000, 7), ("consul-peering", "", 11_000, 7), ("nomad", "", 2_200, 7),
      ("serf", "", 1_000, 7), ("consul-wan", #", "electionTimeout": "3s""#, 3_000, 11),
      ("consul-wan", #", "preset": "rancher""#, 5_000, 15),
    ] as [(String, String, Int64, Int64)] {
      let plan = try XCTUnwrap(read(preset: preset, group: group, loads: [load("a", 2..<9)]).plan)
      XCTAssertEqual(plan.groups[0].electionTimeout, .milliseconds(election), preset + group)
      XCTAssertEqual(plan.groups[0].requestTimeout, .seconds(request), preset + group)
    }
  }

  func testAConsistencyModeWithoutEffectGetsAWarning() {
    for (preset, operation, warns) in [
      ("consul-wan", "resolve", false), ("nomad", "call", false), ("consul-wan", "put", true),
      ("consul-peering", "resolve", true),
    ] {
      let loads = [load("a", 2..<9, Self.stale, operation: operation)]
      let messages = read(preset: preset, loads: loads).messages
      XCTAssertEqual(messages.contains { $0.contains("consistency") }, warns, "\(messages)")
    }
  }
}
