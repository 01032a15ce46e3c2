import FedsimSimulationSupport
import FedsimTestSupport
import XCTest

/// Reports follow where members and standbys really are.
final class RealPlacementTests: XCTestCase {
  override func setUpWithError() throws { try LongRun.require() }

  func testATraceShowsRealZonesAndItsJSONKeepsTheNames() throws {
    let yaml = """
      duration: 12s
      regions: [{ name: "aws:eu-west-1", zoneNames: [eu-west-1c, eu-west-1a, eu-west-1b] }]
      groups: [{ name: etcd, members: { "aws:eu-west-1": 3 }, leader: eu-west-1a }]
      faults: [{ at: 5s, kind: crash, target: eu-west-1a }]
      """
    let outputs = try ["text", "json"].map { format in
      let arguments = ["trace", "-", "--follow", "election", "--format", format]
      return String(
        decoding: try Programs.fastest().output(of: arguments, input: yaml), as: UTF8.self)
    }
    XCTAssertTrue(outputs[0].contains(/eu-west-1c.a +eu-west-1a.b +eu-west-1b.c/), outputs[0])
    XCTAssertFalse(outputs[1].contains(/"(name|from|to|winner)": "[^"]*\//), outputs[1])
  }

  func testAnyStandbyCommitsLocallyAndLosesWritesWithItsRegion() throws {
    let yaml = """
      duration: 140s
      kubernetes:
        controlPlane: { us-east-1: 1, us-east-2: 1, us-west-2: 1 }
        nodes: { us-east-1: 2, us-west-2: 1 }
        podsPerNode: 0
      services:
        - { name: db, replication: primary, synchronous: true, regions: [us-east-1, us-west-2],
            endpoints: { us-east-1: 2, us-west-2: 1 } }
      load: [{ from: us-east-1, operation: call, arrivals: { fixed: 100/s } }]
      faults: [{ at: 10s, kind: regionLoss, region: us-east-1 }]
      """
    let any = "services.db.synchronousStandby=any"
    let (remote, local) = (try PrintedReport.of(yaml), try PrintedReport.of(yaml, [any]))
    XCTAssertGreaterThan(remote["callMedian"]?.value ?? 0, 50_000_000)
    XCTAssertLessThan(local["callMedian"]?.value ?? .max, 10_000_000)
    XCTAssertEqual(remote["dataLoss"]?.value, 0)
    XCTAssertGreaterThan(local["dataLoss"]?.value ?? 0, 0)
    let withoutRemote = try PrintedReport.of(yaml, [any, "faults.0.region=us-west-2"])
    XCTAssertEqual(withoutRemote["callDowntime"]?.value, 0)
  }
}
