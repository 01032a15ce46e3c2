import FedsimResults
import FedsimSimulationSupport
import FedsimStatistics
import XCTest

/// A run of an earlier release is understood in today's terms, and is saved as it was.
final class RunUpgradeTests: XCTestCase {
  private func record(_ metric: Metric, in phase: RunPhase? = nil) -> MetricRecord {
    var samples = Histogram()
    samples.record(5)
    let value: MetricRecord.Value =
      metric.entry.kind == .scalar ? .scalar(5) : .distribution(samples)
    return MetricRecord(metric: metric, labels: .none, phase: phase, value: value)
  }

  /// Returns a run with one fault and `records`, as it is read from a file.
  private func reading(_ records: [MetricRecord]) throws -> Outcome {
    var outcome = tinyOutcome(seeds: [records.filter { $0.phase == nil }])
    outcome.runs[0].phased = records.filter { $0.phase != nil }
    outcome.runs[0].disturbances = [ExpectRule.Window(from: 2, to: 4)]
    let saved = ResultFile.encode(outcome)
    let read = try ResultFile.decode(saved)
    XCTAssertEqual(ResultFile.encode(read), saved)
    return read
  }

  func testAMetricStandsForItsSuccessorOnlyIfTheRunLacksThat() throws {
    let old = try reading([record(.replacementStage), record(.changesLost)])
    XCTAssertEqual(old.source(of: .podOutageStage), .replacementStage)
    XCTAssertEqual(old.source(of: .changesDestroyed), .changesLost)
    XCTAssertFalse(old.hasData(.podOutageStage))

    let new = try reading([record(.replacementStage), record(.podOutageStage)])
    XCTAssertEqual(new.source(of: .podOutageStage), .podOutageStage)
    XCTAssertEqual(new.source(of: .changesDestroyed), .changesDestroyed)
  }

  func testUndividedRecordsCountForThePhaseThatDominatesThem() throws {
    let old = try reading([record(.queueWait), record(.watchDelay)]).runs[0]
    XCTAssertEqual(old.records(of: .queueWait, in: [.fault, .after]).count, 1)
    XCTAssertEqual(old.records(of: .queueWait, in: [.normal]).count, 0)
    XCTAssertNil(old.recordedPhase(.normal, of: .watchDelay))
    XCTAssertEqual(old.recordedPhase(.fault, of: .watchDelay), .fault)

    let new = try reading([record(.queueWait), record(.queueWait, in: .normal)]).runs[0]
    XCTAssertEqual(new.records(of: .queueWait, in: [.fault]).count, 0)
    XCTAssertEqual(new.records(of: .queueWait, in: [.normal]).map(\.phase), [.normal])
  }
}
