import FedsimPlans
import FedsimScenarioFormat
import FedsimTestSupport
import FedsimValidation
import XCTest

/// Names and order of a file's members are for people: they change no number.
final class PermutationTests: XCTestCase {
  func testOrderAndNamesOfMembersChangeNoNumber() throws {
    try LongRun.require()
    let plain = try Measurements.report(
      Measurements.read(Measurements.twoPlaces(near: 8)), trials: 1, operations: 4)
    let names = ["b2", "b1", "a3", "a2", "a1"]
    let text = Measurements.twoPlaces(order: [4, 2, 0, 3, 1], names: names, near: 8)
    let report = try Measurements.report(Measurements.read(text), trials: 1, operations: 4)
    XCTAssertEqual(report.failover, plain.failover)
    XCTAssertEqual(report.elections, plain.elections)
    XCTAssertEqual(report.latencies.count, plain.latencies.count)
    for row in plain.latencies {
      let place = try XCTUnwrap(Measurements.plain.firstIndex(of: row.client))
      let twin = try XCTUnwrap(report.latencies.first { $0.client == names[place] })
      XCTAssertEqual(twin.simulated, row.simulated, "\(row.client) as \(names[place])")
    }
    XCTAssertEqual(report.throughput.map(\.simulatedRate), plain.throughput.map(\.simulatedRate))
    XCTAssertEqual(report.throughput.map(\.simulatedP50), plain.throughput.map(\.simulatedP50))
  }
}
