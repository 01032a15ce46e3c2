import FedsimKeyValue
import FedsimPlans
import FedsimRaftCore
import FedsimRaftHost
import FedsimResults
import FedsimScenarioFormat
import FedsimSimKernel
import FedsimTestSupport
import XCTest

@testable import FedsimExperiments
@testable import FedsimSimClients
@testable import FedsimSimObservers

/// The parts of one operation add up to its latency, whatever stations were missed or reordered.
final class LatencySplitTests: XCTestCase {
  private func time(_ draws: inout Draws) -> SimTime {
    SimTime(nanoseconds: Int64(draws.below(1_000_000_000)))
  }

  private func operation(
    _ kind: LoadPlan.Operation, _ draws: inout Draws
  ) -> FedsimExperiments.Operation {
    var operation = FedsimExperiments.Operation(
      load: LoadIndex(0), client: ClientIndex(0), kind: kind, key: KeyID(1),
      value: Value(identity: 1, sizeInBytes: 1),
      intended: time(&draws), deadline: .distantFuture, isMeasured: true)
    operation.times.sent = time(&draws)
    operation.times.arrived = time(&draws)
    operation.times.processed = time(&draws)
    operation.times.proposed = time(&draws)
    operation.times.responded = time(&draws)
    operation.times.commit.index = LogIndex(draws.below(2))
    operation.times.commit.leader = MemberID(1 + draws.below(3))
    operation.times.commit.decider = MemberID(1 + draws.below(3))
    operation.times.commit.proposed = time(&draws)
    operation.times.commit.sent = time(&draws)
    operation.times.commit.received = time(&draws)
    operation.times.commit.acknowledged = time(&draws)
    operation.times.commit.committed = time(&draws)
    operation.times.read.roundStarted = time(&draws)
    operation.times.read.atLeader = time(&draws)
    operation.times.read.confirmed = time(&draws)
    operation.times.read.indexKnown = time(&draws)
    return operation
  }

  func testPartsAddUpToTheLatencyAndRanksToTheirShares() {
    var draws = Draws(seed: 9, .keys, 3)
    for round in 0..<20_000 {
      let kind = LoadPlan.Operation.allCases[round % LoadPlan.Operation.allCases.count]
      let operation = operation(kind, &draws)
      let finished =
        operation.intended + SimDuration(nanoseconds: Int64(draws.below(1_000_000_000)))
      let parts = LatencySplit.parts(
        of: operation, from: operation.intended, server: MemberID(1 + draws.below(3)),
        until: finished)
      XCTAssertEqual(
        parts.reduce(0, +), (finished - operation.intended).nanoseconds, "round \(round)")
      XCTAssertTrue(parts.allSatisfy { $0 >= 0 }, "round \(round)")
    }

    // Ranks are split by their share.
    var histogram = PartHistogram()
    var parts = PartTimes()
    for latency in [Int64](repeating: 10, count: 99) + [1_000] {
      parts[LatencyPart.replication.rawValue] = latency
      histogram.record(parts, TimeByCause(), latency: latency)
    }
    XCTAssertEqual(histogram.mean(from: 0, to: 1_000_000)?.latency, (990 + 1_000) / 100)
    XCTAssertEqual(histogram.mean(from: 0, to: 990_000)?.latency, 10)
    XCTAssertEqual(histogram.mean(from: 990_000, to: 1_000_000)?.latency, 1_000)
    XCTAssertNil(PartHistogram().mean(from: 0, to: 1_000_000))
  }
}
