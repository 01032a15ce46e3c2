import FedsimTestSupport
import ScenarioTesting
import XCTest

/// The examples of the guide's page on the libraries. `Tests/Packaging/dependent.sh --scenarios`
/// also runs them in another package.
final class ScenarioGuideTests: XCTestCase {
  func testFederationWritesFaster() throws {
    try LongRun.requireFull()
    let stretched = try Scenario(file: "../../scenarios/etcd-stretched.json").run(seeds: 1...3)
    let federated = try Scenario(file: "../../scenarios/etcd-federated.json").run(seeds: 1...3)
    try federated.expect("client.write.latency p50 < 5ms")
    XCTAssertLessThan(
      try federated.duration("client.write.latency p50") * 10,
      try stretched.duration("client.write.latency p50"))
  }

  func testTheSecondExample() throws {
    try LongRun.requireFull()
    try testFederationConverges()
  }

  private func testFederationConverges() throws {
    try forAll { draw in
      let regions = draw.regions(3)
      let result = try Scenario(
        yaml: """
          duration: 60s
          regions: \(regions)
          groups: [{ name: local, perRegion: 3 }]
          federation: { strategy: peerWatch }
          load:
            - { from: everywhere, operation: put, arrivals: { poisson: 5/s }, during: [5s, 20s] }
          faults: [{ at: 10s, for: \(draw.int(1...10))s, kind: partition, isolate: \(regions[0]) }]
          """
      ).run(seed: draw.seed)
      try result.expect("client.write.latency p50 < 10ms", "federation.changes.pending < 1")
    }
  }

  private func testStretchedWritesAreFast() throws {
    try forAll { draw in
      let roundTrip = draw.duration(.milliseconds(2) ... .milliseconds(200))
      let options = ["rtt=\(roundTrip)", "duration=13s", "rate=3/s"]
      let result = try Scenario(template: "three-regions", set: options, expect: ["none"]).run()
      try result.expect("client.write.latency max < 100ms")
    }
  }

  func testAFalseClaimShrinksToTheLimitThatASweepFindsAndFailsInTheCommand() throws {
    try LongRun.require()
    try withFolder { folder in
      let fixtures = Repository.root.appending(path: "Tests/ScenarioTestingTests/Fixtures")
      defer { try? FileManager.default.removeItem(at: fixtures) }
      let failure = try propertyFailure(testStretchedWritesAreFast)
      let (programs, path) = (try Programs.fastest(), try XCTUnwrap(failure.savedFiles.first))
      let run = try programs.run("fedsim run '\(path)'", in: folder)
      XCTAssertEqual(run.status, 1, run.output)
      let sweep = try programs.run(
        "fedsim sweep builtin:three-regions --set duration=13s --set rate=3/s --seeds 1..1 "
          + "--vary rtt=2ms..200ms --find 'client.write.latency max < 100ms'", in: folder)
      let found = try XCTUnwrap(sweep.output.firstMatch(of: /holds up to rtt=([\d.]+)ms/)?.1)
      let limit = try XCTUnwrap(Double(found))
      let shrunk = try XCTUnwrap(Double(failure.values[0].replacing("ms", with: "")))
      XCTAssertEqual(shrunk, limit, accuracy: limit / 10)
      let page = try Repository.text(of: "Sources/Testing/Guide/libraries.md")
      for line in "\(failure)".split(separator: "\n").dropFirst().prefix(2) {
        XCTAssertTrue(page.contains(line), "The guide does not quote the report:\n\(failure)")
      }
    }
  }
}
