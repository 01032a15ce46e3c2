import FedsimExperiments
import FedsimPlans
import FedsimResults
import FedsimSimKernel
import FedsimTestSupport
import XCTest

/// Which members clients ask, and what becomes of them when one is lost.
final class MemberChoiceTests: XCTestCase {
  /// Clients in r1, beside a follower, 40 ms from the leader in r0 and 50 ms from r2.
  private func run(
    _ operation: LoadPlan.Operation, _ fault: ScenarioFault.Kind? = nil,
    _ change: (inout LoadPlan) -> Void
  ) throws -> SeedResult {
    var builder = PlanBuilder(roundTripsInMilliseconds: [[0, 40, 60], [40, 0, 50], [60, 50, 0]])
    builder.duration = .seconds(26)
    builder.groups = [
      PlanBuilder.group(
        regions: [0, 1, 2], disks: Array(repeating: .milliseconds(1), count: 3), leader: 0)
    ]
    builder.loads = [PlanBuilder.load(region: 1, .fixed(gap: .milliseconds(50)), operation)]
    change(&builder.loads[0])
    if let fault {
      builder.faults = [
        ScenarioFault(kind: fault, start: .at(.seconds(10)), duration: .seconds(14), text: "fault")
      ]
    }
    let result = try Experiment(plan: builder.plan).run(seed: 3)
    XCTAssertEqual(result.violations, [])
    return result
  }

  private func scalar(_ result: SeedResult, _ metric: Metric) -> Int64 {
    result.records.filter { $0.metric == metric && $0.window == nil }.reduce(0) {
      if case .scalar(let value) = $1.value { return $0 + value }
      return $0
    }
  }

  func testAShortTimeOutMakesNoOutageLonger() throws {
    try LongRun.require()
    for timeout in [SimDuration.milliseconds(500), .seconds(1), .seconds(5)] {
      let result = try run(.put, .crash(.leader(group: 0))) { $0.timeout = timeout }
      let outage = scalar(result, .outage)
      XCTAssertTrue((900_000_000...4_000_000_000).contains(outage), "\(timeout): \(outage)")
    }
  }

  /// A follower that hears the others but not its leader answers no write, and is nobody's choice
  /// once its clients find that another knows the leader.
  func testClientsLeaveAMemberThatHasLostItsLeader() throws {
    try LongRun.require()
    let cut = ScenarioFault.Kind.partition(
      from: [.member(group: 0, member: 1)], to: [.member(group: 0, member: 0)], bothWays: true)
    for timeout in [SimDuration.seconds(3), .seconds(9)] {
      let outage = scalar(try run(.put, cut) { $0.timeout = timeout }, .outage)
      XCTAssertTrue((2_000_000_000...9_000_000_000).contains(outage), "\(timeout): \(outage)")
    }
  }

  func testTheChoiceDecidesHowFarRequestsGo() throws {
    try LongRun.require()
    let rows: [(choice: LoadPlan.MemberChoice, member: Int?, milliseconds: ClosedRange<Int64>)] = [
      (.nearest, nil, 0...0), (.own, nil, 0...0), (.inTurn, nil, 0...50), (.nearest, 2, 50...50),
      (.leader, nil, 40...40),
    ]
    for row in rows {
      let result = try run(.serializableGet) {
        $0.memberChoice = row.choice
        $0.member = row.member
      }
      let latency = result.histogram(.staleReadLatency)
      let (least, most) = (latency.min / 1_000_000, latency.max / 1_000_000)
      XCTAssertTrue(abs(least - row.milliseconds.lowerBound) <= 1, "\(row): \(least)")
      XCTAssertTrue(abs(most - row.milliseconds.upperBound) <= 1, "\(row): \(most)")
    }
  }

  /// Each request of a chain takes what the first takes.
  func testRequestsInAChainFollowOneAnother() throws {
    try LongRun.require()
    let rows: [(operation: LoadPlan.Operation, metric: Metric)] = [
      (.put, .writeLatency), (.linearizableGet, .readLatency),
    ]
    for row in rows {
      let times = try [1, 5].map { chain in
        try run(row.operation) {
          $0.chain = chain
          $0.arrivals = .fixed(gap: .seconds(1))
        }.histogram(row.metric).min
      }
      XCTAssertEqual(Double(times[1]) / Double(times[0]), 5, accuracy: 0.05, "\(row)")
    }
  }

  /// Requests go to an unresponsive member until the client detects the dead connection, which
  /// takes at most 10 s with keepalives.
  func testASilentConnectionIsLeftWhenItsKeepaliveEnds() throws {
    try LongRun.require()
    let cut = ScenarioFault.Kind.partition(
      from: [.member(group: 0, member: 1)], to: [.region(0), .region(1), .region(2)], bothWays: true
    )
    let rows: [(keepAlive: SimDuration?, outage: ClosedRange<Double>)] = [
      (nil, 0.9...1.2), (.seconds(6), 6...7.2), (.seconds(40), 10...11.2),
      // TCP retransmits after 13 s and 26 s, so this outage lasts until the run ends.
      (.seconds(900), 15.9...16),
    ]
    for row in rows {
      let result = try run(.serializableGet, cut) {
        $0.timeout = .seconds(1)
        $0.keepAlive = row.keepAlive
      }
      let outage = Double(scalar(result, .outage)) / 1e9
      XCTAssertTrue(row.outage.contains(outage), "\(row): \(outage)")
    }
  }

  /// Requests need not time out for that: reads go elsewhere with the connection, writes fail.
  func testWithItsConnectionARequestEnds() throws {
    try LongRun.require()
    let cut = ScenarioFault.Kind.partition(
      from: [.member(group: 0, member: 1)], to: [.region(0), .region(1), .region(2)], bothWays: true
    )
    for operation in [LoadPlan.Operation.serializableGet, .put] {
      let result = try run(operation, cut) {
        $0.timeout = .seconds(60)
        $0.keepAlive = .seconds(5)
      }
      XCTAssertEqual(Double(scalar(result, .outage)) / 1e9, 5, accuracy: 0.3, "\(operation)")
      // 20 operations a second for 5 s.
      let failed = Double(scalar(result, .operationsFailed))
      XCTAssertEqual(failed, operation == .put ? 100 : 0, accuracy: 2, "\(operation)")
    }
  }

  func testOnlyWhoKnowsOtherMembersOutlivesTheOwn() throws {
    for choice in LoadPlan.MemberChoice.allCases {
      let result = try run(.serializableGet, .crash(.member(group: 0, member: 1))) {
        $0.memberChoice = choice
        $0.timeout = .seconds(1)
      }
      // 20 operations a second for 14 s.
      let failed = scalar(result, .operationsFailed)
      XCTAssertEqual(failed > 250, choice == .own, "\(choice.rawValue): \(failed)")
      if choice != .own { XCTAssertLessThan(failed, 50, choice.rawValue) }
    }
  }
}
