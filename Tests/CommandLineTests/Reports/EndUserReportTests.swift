import FedsimResults
import FedsimRunner
import FedsimSimulationSupport
import FedsimTestSupport
import XCTest

/// The report of a scenario with users shows their calls, and names why they failed.
final class EndUserReportTests: XCTestCase {
  func testARegionWithoutAnswersHasNoLatencyHoweverShortItsOutageIs() throws {
    try LongRun.require()
    for seconds in [1, 5, 20] {
      try withFolder { folder in
        let yaml = """
          duration: 60s
          regions: [{ name: a, zones: 1, rtt: { b: 10ms } }, b]
          kubernetes: { controlPlane: { a: 1 }, nodes: { a: 2, b: 2 }, podsPerNode: 0 }
          services: [{ name: shop, endpoints: { a: 2, b: 2 }, routing: region }]
          load: [{ from: [a, b], operation: call, arrivals: { poisson: 40/s } }]
          faults: [{ at: 10s, for: \(seconds)s, kind: regionLoss, region: b }]
          """
        try yaml.write(toFile: "\(folder)/shop.yaml", atomically: true, encoding: .utf8)
        let stage = Stage(simulator: .fastest)
        XCTAssertEqual(
          stage.run("run", "\(folder)/shop.yaml", "--seed", "1", "--chart", "answer"), .done)
        let text = stage.printed.split(whereSeparator: \.isWhitespace).joined(separator: " ")
        XCTAssertTrue(text.contains("call, p99 no answer b"), text)
      }
    }
  }

  func testEveryDesignReportsFailedCallsAndTheirCause() throws {
    let timers = "heartbeat: 500ms, electionTimeout: 2500ms"
    let designs = [
      "kubernetes: { controlPlane: { a: 1 }, nodes: 2, podsPerNode: 0, etcd: { \(timers) } }",
      "groups: [{ name: site, perRegion: 1, \(timers) }]\nfederation: { strategy: peerWatch }",
    ]
    for design in designs {
      try withFolder { folder in
        let yaml = """
          duration: 20s
          regions: [{ name: a, zones: 1, rtt: { b: 10ms } }, b]
          \(design)
          services: [{ name: shop, endpoints: { a: 2 }, podRate: 5/s }]
          load: [{ from: b, operation: call, arrivals: { poisson: 40/s } }]
          """
        try yaml.write(toFile: "\(folder)/shop.yaml", atomically: true, encoding: .utf8)
        let stage = Stage(simulator: .fastest)
        XCTAssertEqual(stage.run("run", "\(folder)/shop.yaml"), .done)
        let text = stage.printed.split(whereSeparator: \.isWhitespace).joined(separator: " ")
        XCTAssertTrue(text.contains(/^Service call latency .* 10 ms 1\d ms/), text)
        XCTAssertTrue(text.contains("Users are down for"), text)
        XCTAssertTrue(text.contains("because of the overload of the pods of shop"), text)
      }
    }
  }
}
