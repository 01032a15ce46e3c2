import FedsimExperiments
import FedsimPlans
import FedsimResults
import FedsimSimKernel
import FedsimTestSupport
import Foundation
import XCTest

/// What the size of values costs.
final class SizeTests: XCTestCase {
  private func latency(
    _ bytes: Int, members: Int = 1, _ operation: LoadPlan.Operation = .put
  ) throws -> Double {
    var builder = PlanBuilder(
      roundTripsInMilliseconds: Array(repeating: Array(repeating: 1, count: 3), count: 3))
    builder.groups = [
      PlanBuilder.group(
        regions: Array(0..<members), disks: Array(repeating: .milliseconds(1), count: members),
        leader: 0)
    ]
    builder.loads = [
      PlanBuilder.load(region: 0, .fixed(gap: .seconds(3)), operation, valueSize: bytes)
    ]
    builder.loads[0].keysExist = operation != .put
    let result = try Experiment(plan: builder.plan).run(seed: 1)
    XCTAssertEqual(result.violations, [])
    let found = result.histogram(operation == .put ? .writeLatency : .readLatency)
    return Double(found.min) / 1_000_000
  }

  /// Each megabyte is copied (8 ms) and written to the log at 200 MB/s; a follower decodes it, too
  /// (2 ms), and writes it while its leader does.
  func testAMegabyteTakesItsTime() throws {
    try LongRun.require()
    for megabytes in [0.25, 1, 1.4] {
      let bytes = Int(megabytes * 1_000_000)
      let copied = 8 * (megabytes - 0.004096)
      let written = 1 + 5 * (megabytes - 0.065536)
      XCTAssertEqual(try latency(bytes), copied + written, accuracy: 0.01)
      // Windows that double get it there, a millisecond each.
      let trips = log2(megabytes * 1_000_000 / 14_480 + 1).rounded(.up) - 1
      XCTAssertEqual(
        try latency(bytes, members: 3), copied + 1 + 2 * (megabytes - 0.0039) + written + trips,
        accuracy: 0.02)
      XCTAssertEqual(try latency(bytes, .linearizableGet), copied, accuracy: 0.01)
    }
    XCTAssertEqual(try latency(256), 1, accuracy: 0.001)
  }

  /// Large answers are put together beside one another and beside everything else, and share the
  /// link with it.
  func testALargeListHoldsUpNothingElse() throws {
    try LongRun.require()
    var builder = PlanBuilder(roundTripsInMilliseconds: [[0, 10], [10, 0]])
    builder.bytesPerSecond = 1_250_000_000
    builder.duration = .seconds(30)
    builder.groups = [
      PlanBuilder.group(
        regions: [0, 1, 1], disks: Array(repeating: .milliseconds(1), count: 3), leader: 0)
    ]
    var lists = PlanBuilder.load(
      "lists", region: 1, .closed(clients: 4, think: .zero), .serializableRange,
      valueSize: 1_000_000)
    lists.keyCount = 100
    lists.keysExist = true
    lists.member = 0
    let puts = PlanBuilder.load("puts", region: 0, .fixed(gap: .milliseconds(50)))
    builder.loads = [lists, puts]
    let result = try Experiment(plan: builder.plan).run(seed: 1)
    // 100 MB at 8 ms each, and 80 ms of the link for each of the four.
    let list = result.histogram(.staleReadLatency)
    XCTAssertGreaterThan(list.min, 870_000_000)
    XCTAssertLessThan(list.max, 1_200_000_000)
    XCTAssertLessThan(result.histogram(.writeLatency).max, 30_000_000)
    let elections = result.records.first { $0.metric == .elections }
    XCTAssertEqual(elections.map { "\($0.value)" }, "\(MetricRecord.Value.scalar(0))")
  }

  /// A new member across an ocean has to wait for a window in each round trip.
  func testADatabaseCrossesAnOceanAWindowAtATime() throws {
    var builder = PlanBuilder(roundTripsInMilliseconds: [[0, 200], [200, 0]])
    builder.duration = .seconds(60)
    var group = PlanBuilder.group(regions: [0], disks: [.milliseconds(1)], leader: 0)
    group.members.append(
      MemberPlan(
        name: "far", region: 1, zone: 0, isLearner: false, disk: PlanBuilder.disk(.milliseconds(1)),
        joinsLater: true))
    builder.groups = [group]
    builder.loads = [PlanBuilder.load(region: 0, .fixed(gap: .seconds(1)), valueSize: 4_000_000)]
    builder.loads[0].keysExist = true
    builder.steps = [
      StepPlan(
        kind: .addMember(group: 0, member: 1, isLearner: true),
        start: .event(.at(.seconds(10))), text: "add")
    ]
    let result = try Experiment(plan: builder.plan).run(seed: 1)
    XCTAssertEqual(result.violations, [])
    let found = result.histogram(.catchUp)
    XCTAssertEqual(found.count, 1)
    // 100 values of 4 MB at 4 MiB in 200 ms.
    let expected = 400_000_000.0 / Double(4 << 20) * 0.2
    XCTAssertEqual(Double(found.max) / 1e9, expected, accuracy: 0.1 * expected)
  }
}
