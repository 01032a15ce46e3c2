import FedsimExperiments
import FedsimPlans
import FedsimResults
import FedsimScenarioFormat
import FedsimSimulationSupport
import FedsimStatistics
import FedsimTestSupport
import XCTest

/// What operators, partitions and clocks do to a federation, as small scenarios.
final class HubOrderTests: XCTestCase {
  private func run(
    _ federation: String, load: String = writes, _ rest: String, for duration: String = "60s",
    members: Int = 1
  ) throws -> SeedResult {
    let text = """
      { "format": "fedsim.scenario/1", "duration": "\(duration)",
        "regions": ["aws:us-east-1", "aws:eu-west-1", "aws:ap-northeast-1"],
        "groups": [{ "name": "local", "perRegion": \(members) }],
        "federation": { \(federation) }, "load": [\(load)], \(rest) }
      """
    let read = ScenarioReader.read(bytes: Array(text.utf8), name: "t.json")
    let plan = try XCTUnwrap(read.plan, "\(read.diagnostics)")
    return try plan.simulated().runs[0]
  }

  private static let writes = """
    { "from": "aws:us-east-1", "arrivals": { "fixed": "2/s" },
      "keys": { "count": 5, "exist": true } }
    """
  private static let calls = """
    { "from": "aws:us-east-1", "arrivals": { "fixed": "5/s" }, "operation": "call",
      "service": "shop", "timeout": "1s" }
    """

  private func scalar(_ result: SeedResult, _ metric: Metric) -> Int64? {
    result.records.first { $0.metric == metric }.flatMap { record in
      if case .scalar(let value) = record.value { value } else { nil }
    }
  }

  /// Clients far from the hub that owns the objects: what distance costs is their way to it.
  func testTheFloorOfAWriteIsTheWayToTheHub() throws {
    let load = Self.writes.replacing("aws:us-east-1", with: "aws:ap-northeast-1")
    let result = try run("\"strategy\": \"hubPull\"", load: load, "\"expect\": []", for: "20s")
    let floor = try XCTUnwrap(result.attributions.first { $0.operation == .write }).floor
    XCTAssertGreaterThan(floor.clientRoundTrip, 100_000_000)
    XCTAssertEqual(floor.leaderRoundTrip, 0)
  }

  /// A cluster whose objects fit nowhere else is not empty, whatever its operator was told.
  func testADrainFailsWhereNothingElseFits() throws {
    try LongRun.require()
    let drain = """
      "steps": [{ "at": "10s", "do": "drainCluster", "group": "aws:eu-west-1" }]
      """
    for (only, failures) in [("\"aws:eu-west-1\"", 1), ("\"aws:eu-west-1\", \"\(far)\"", 0)] {
      let placement = "\"placement\": { \"clusters\": 1, \"only\": [\(only)] }"
      let result = try run("\"strategy\": \"hubPull\", \(placement)", drain)
      XCTAssertEqual(scalar(result, .stepsFailed), Int64(failures), only)
      XCTAssertEqual(result.violations, [], only)
    }
  }
  private let far = "aws:ap-northeast-1"

  /// Those who only call services bring no objects with them.
  func testCallersHaveNoObjects() throws {
    let federation =
      "\"strategy\": \"hubPull\", \"services\": [{ \"name\": \"shop\", \"replicas\": 2 }]"
    let alone = try run(federation, "\"faults\": []", for: "5s")
    let both = try run(
      federation, load: Self.writes + "," + Self.calls, "\"faults\": []", for: "5s")
    XCTAssertEqual(scalar(alone, .commits), scalar(both, .commits))
  }

  /// The hub hears at once that a cluster turns it away, and serves the others meanwhile.
  func testRefusedWritesDoNotHoldUpOthers() throws {
    try LongRun.require()
    func lag(_ refuse: Bool) throws -> Int64 {
      let result = try run(
        "\"preset\": \"karmada-push\"",
        load: Self.writes.replacingOccurrences(of: "\"count\": 5", with: "\"count\": 200"),
        """
        "faults": [{ "at": "10s", "for": "40s", "kind": "partition", "isolate": "aws:eu-west-1",
          "refuse": \(refuse) }]
        """)
      return try XCTUnwrap(
        result.histogram(.syncLag, filter: Labels([.init(.to, far)]))?.max)
    }
    XCTAssertLessThan(try lag(true), 1_000_000_000)
    XCTAssertGreaterThan(try lag(false), 10_000_000_000)
  }

  /// What is left on purpose is not missing, and what a broker may not see reaches nobody.
  func testWhatNobodyExpectsIsNotLate() throws {
    try LongRun.require()
    let deletes = Self.writes.replacingOccurrences(
      of: "\"keys\"", with: "\"mix\": { \"put\": 3, \"delete\": 1 }, \"keys\"")
    let orphans = try run(
      "\"strategy\": \"hubPull\", \"placement\": { \"deletion\": \"orphan\" }", load: deletes,
      "\"faults\": []")
    XCTAssertEqual(orphans.violations, [])
    XCTAssertLessThan(try XCTUnwrap(orphans.histogram(.syncLag)?.max), 1_000_000_000)
    let secrets = Self.writes.replacingOccurrences(
      of: "\"keys\"", with: "\"resource\": \"Secret\", \"keys\"")
    let hidden = try run(
      "\"preset\": \"lighthouse\", "
        + "\"share\": [{ \"resource\": \"Secret\", \"with\": [\"\(far)\"] }]",
      load: secrets.replacingOccurrences(of: "us-east-1", with: "eu-west-1"), "\"faults\": []")
    XCTAssertEqual(hidden.violations, [])
  }

  /// By whatever they have, clusters notice who is gone, and calls go elsewhere. Linkerd's probes
  /// wait 30 s each for an answer, and it takes three.
  func testThoseWhoAreGoneAreLeftOut() throws {
    try LongRun.require()
    for (preset, most) in [("lighthouse", 12), ("serf", 60), ("linkerd", 80)] {
      let result = try run(
        """
        "preset": "\(preset)", "hub": "aws:us-east-1", "endpointChoice": "nearest", "services": [
          { "name": "shop", "endpoints": { "aws:eu-west-1": 2, "\(far)": 2 } }
        ]
        """.replacingOccurrences(
          of: preset == "lighthouse" ? "\u{0}" : "\"hub\": \"aws:us-east-1\", ", with: ""),
        load: Self.calls,
        "\"faults\": [{ \"at\": \"20s\", \"for\": \"80s\", \"kind\": \"regionLoss\", "
          + "\"region\": \"aws:eu-west-1\" }]", for: "130s")
      let time = try XCTUnwrap(scalar(result, .callsToDeadFor), preset) / 1_000_000_000
      XCTAssertTrue((1...Int64(most)).contains(time), "\(preset): \(time) s")
      XCTAssertEqual(result.violations, [], preset)
    }
  }

  /// Secondaries go on reading what they fetched, and writes need the primary.
  func testOnlyThePrimaryIsWritten() throws {
    try LongRun.require()
    let load = """
      { "from": "aws:eu-west-1", "arrivals": { "fixed": "4/s" }, "timeout": "1s",
        "mix": { "put": 1, "serializableGet": 1 }, "keys": { "count": 5, "exist": true } }
      """
    let loss = """
      "faults": [{ "at": "10s", "for": "30s", "kind": "regionLoss", "region": "aws:us-east-1" }]
      """
    for (hub, failures) in [("", 0...0), ("\"hub\": \"aws:us-east-1\",", 50...75)] {
      let result = try run("\(hub) \"strategy\": \"snapshotDiff\"", load: load, loss)
      let failed = result.records.filter { $0.metric == .operationsFailed }.reduce(0) {
        sum, record in
        if case .scalar(let value) = record.value { sum + Int(value) } else { sum }
      }
      XCTAssertTrue(failures.contains(failed), "\(hub) \(failed)")
      // Reads that succeed do not hide that no write does.
      let outage = result.records.filter { $0.metric == .outage }.reduce(Int64(0)) { most, record in
        if case .scalar(let value) = record.value { max(most, value) } else { most }
      }
      XCTAssertEqual(outage > 25_000_000_000, !hub.isEmpty, "\(outage)")
      XCTAssertEqual(result.violations, [], hub)
    }
  }

  /// Clients keep the addresses of a headless service; others have none to keep.
  func testOnlyHeadlessServicesAreKeptByName() throws {
    for (isHeadless, range) in [(false, 0...2), (true, 15...21)] {
      let result = try run(
        """
        "strategy": "peerWatch", "nameTTL": "20s", "services": [
          { "name": "shop", "endpoints": { "aws:eu-west-1": 2 }, "headless": \(isHeadless) }
        ]
        """, load: Self.calls,
        """
        "faults": [{ "at": "21s", "kind": "endpoints", "service": "shop",
          "group": "aws:eu-west-1", "ready": 0 }]
        """)
      let time = Int(try XCTUnwrap(scalar(result, .callsToDeadFor)) / 1_000_000_000)
      XCTAssertTrue(range.contains(time), "headless \(isHeadless): \(time) s")
    }
  }

  /// A hub that turns to a member which is behind what it has seen waits for it.
  func testAHubGoesOnWhenItsStoreHasCaughtUp() throws {
    try LongRun.require()
    let result = try run(
      "\"strategy\": \"hubPull\"",
      load: Self.writes.replacingOccurrences(
        of: "\"2/s\" }", with: "\"100/s\" }, \"during\": [\"0s\", \"5s\"]"),
      "\"faults\": [{ \"at\": \"3s\", \"for\": \"3s\", \"kind\": \"crash\", "
        + "\"target\": \"aws:us-east-1/us-east-1a\" }]",
      for: "30s", members: 3)
    XCTAssertEqual(result.violations, [])
    func total(_ metric: Metric) -> Int64 {
      result.records.filter { $0.metric == metric }.reduce(0) { sum, record in
        if case .scalar(let value) = record.value { sum + value } else { sum }
      }
    }
    // At 100 writes a second, more than 300 changes mean that writes went on after the crash.
    XCTAssertGreaterThan(total(.changesMade), 300)
    XCTAssertEqual(total(.changesDelivered), total(.changesMade))
    print(
      "HUB", total(.changesMade), total(.changesDelivered), total(.changesLost),
      total(.changesPending))
  }

  /// Cilium CFP-41953: a service object of 787 KiB in 11 clusters of 1,000 nodes costs 7.5 GiB each
  /// time that it changes.
  func testWhatAChangeCostsWhereEveryNodeWatches() throws {
    try LongRun.require()
    let regions = [
      "us-east-1", "us-east-2", "us-west-1", "us-west-2", "eu-west-1", "eu-west-2", "eu-west-3",
      "eu-central-1", "eu-north-1", "ap-northeast-1", "ap-southeast-1",
    ].map { "\"aws:\($0)\"" }
    func bytes(_ writes: String) throws -> Int64 {
      let text = """
        { "format": "fedsim.scenario/1", "duration": "20s", "warmup": "5s",
          "regions": [\(regions.joined(separator: ","))],
          "groups": [{ "name": "local", "perRegion": 1 }],
          "federation": { "preset": "clustermesh", "watchers": 1000 },
          "load": [{ "from": "aws:us-east-1", "arrivals": { "every": "1s" },
            "during": \(writes), "valueSize": "787KiB", "keys": { "count": 1, "exist": true } }] }
        """
      let read = ScenarioReader.read(bytes: Array(text.utf8), name: "t.json")
      let result = try XCTUnwrap(read.plan, "\(read.diagnostics)").simulated(seed: 1).runs[0]
      return result.records.filter { $0.metric == .wanBytes }.reduce(0) { sum, record in
        if case .scalar(let value) = record.value { sum + value } else { sum }
      }
    }
    // The first operation of each starts a second into the stretch.
    let change = try bytes("[\"9.5s\", \"11s\"]") - bytes("[\"0s\", \"0.5s\"]")
    XCTAssertEqual(Double(change) / Double(1 << 30), 7.5, accuracy: 0.15)
  }

  /// What a hub writes since it takes members for dead has a cause.
  func testAHubThatIsAheadIsNotRestless() throws {
    try LongRun.require()
    let result = try run(
      "\"preset\": \"ocm\", \"clocksAhead\": { \"aws:us-east-1\": \"4m\" }", "\"faults\": []",
      for: "200s")
    XCTAssertEqual(result.violations, [])
  }
}
