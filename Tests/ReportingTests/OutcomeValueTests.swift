import FedsimResults
import FedsimSimulationSupport
import FedsimStatistics
import XCTest

@testable import FedsimDocuments
@testable import FedsimReporting

final class OutcomeValueTests: XCTestCase {
  func testARecordKeepsItsHistogramInAFewBytes() {
    var histogram = Histogram()
    for value: Int64 in [1_000, 1_000_000, 1_000_000_000] { histogram.record(value) }
    let record = MetricRecord(metric: .syncLag, labels: .none, value: .distribution(histogram))
    guard case .distribution(let kept) = record.value else { return XCTFail("no distribution") }
    func size(_ value: Any) -> Int {
      Mirror(reflecting: value).children.reduce(1) { $0 + size($1.value) }
    }
    XCTAssertLessThan(size(kept), 50)
    XCTAssertEqual(kept, histogram)
  }

  private func labels(_ region: String, _ load: String) -> Labels {
    Labels([.init(.load, load), .init(.region, region)])
  }

  func testDistributionsMergeAndScalarsAddUp() {
    // Distributions merge over what the filter leaves open.
    let outcome = tinyOutcome(seeds: [
      [
        latency([1, 2], labels("a", "x")), latency([3], labels("b", "x")),
        latency([9], labels("b", "y")),
      ],
      [latency([5], labels("b", "x"))],
    ])
    let rows: [(filter: Labels, merged: Int64?, perSeed: [Int64?])] = [
      (.none, 4 + 1, [4, 1]),
      (SampleOutcome.label(.region, "b"), 3, [2, 1]),
      (SampleOutcome.label(.load, "x"), 4, [3, 1]),
      (labels("b", "y"), 1, [1, nil]),
      (SampleOutcome.label(.region, "c"), nil, [nil, nil]),
    ]
    for (filter, merged, perSeed) in rows {
      let values = outcome.value(.writeLatency, .count, filter: filter)
      XCTAssertEqual(values.merged, merged, "\(filter)")
      XCTAssertEqual(values.perSeed.map { $0.value }, perSeed, "\(filter)")
    }
    XCTAssertEqual(outcome.value(.writeLatency, .max).merged, 9)
    XCTAssertEqual(outcome.value(.writeLatency, .max).perSeed.map(\.value), [9, 5])

    // The same samples at two finenesses count once.
    do {
      let outcome = tinyOutcome(seeds: [
        [latency([1, 2, 3]), latency([1, 2], labels("a", "x")), latency([3], labels("b", "x"))]
      ])
      XCTAssertEqual(outcome.value(.writeLatency, .count).merged, 3)
      let b = SampleOutcome.label(.region, "b")
      XCTAssertEqual(outcome.value(.writeLatency, .count, filter: b).merged, 1)
    }

    // Scalars add up, but the outage is the longest.
    do {
      let a = SampleOutcome.label(.region, "a")
      let b = SampleOutcome.label(.region, "b")
      let outcome = tinyOutcome(seeds: [
        [
          SampleOutcome.scalar(.operationsFailed, a, 3),
          SampleOutcome.scalar(.operationsFailed, b, 4),
          SampleOutcome.scalar(.outage, a, 3), SampleOutcome.scalar(.outage, b, 4),
        ],
        [SampleOutcome.scalar(.operationsFailed, a, 1), SampleOutcome.scalar(.outage, a, 1)],
        [],
      ])
      XCTAssertEqual(
        outcome.value(.operationsFailed, .value).perSeed.map(\.value), [7, 1, nil])
      XCTAssertEqual(outcome.value(.outage, .value).perSeed.map(\.value), [4, 1, nil])
      XCTAssertEqual(outcome.value(.outage, .value, filter: a).perSeed.map(\.value), [3, 1, nil])
      XCTAssertEqual(outcome.value(.operationsFailed, .value).merged, 4)
    }
  }

  func testSharesArePooledByWhatTheyAreSharesOf() {
    // Lost updates are a share of all that were made.
    let (busy, quiet) = (SampleOutcome.label(.region, "a"), SampleOutcome.label(.region, "b"))
    let outcome = tinyOutcome(seeds: [
      [
        SampleOutcome.scalar(.sharedUpdates, busy, 9_900),
        SampleOutcome.scalar(.sharedUpdates, quiet, 100),
        SampleOutcome.scalar(.lostUpdateRatio, busy, 0),
        SampleOutcome.scalar(.lostUpdateRatio, quiet, 500_000),
      ]
    ])
    XCTAssertEqual(outcome.value(.lostUpdateRatio, .value).merged, 5_000)
    XCTAssertEqual(outcome.value(.lostUpdateRatio, .value, filter: quiet).merged, 500_000)

    do {
      let a = SampleOutcome.label(.region, "a")
      let b = SampleOutcome.label(.region, "b")
      let outcome = tinyOutcome(seeds: [
        [
          SampleOutcome.scalar(.operationsOffered, a, 900),
          SampleOutcome.scalar(.operationsOffered, b, 100),
          SampleOutcome.scalar(.operationsSucceeded, a, 900),
          SampleOutcome.scalar(.operationsSucceeded, b, 0),
          SampleOutcome.scalar(.okRatio, a, 1_000_000), SampleOutcome.scalar(.okRatio, b, 0),
        ],
        [
          SampleOutcome.scalar(.staleReadRatio, a, 1_000_000),
          SampleOutcome.scalar(.staleReadRatio, b, 0),
        ],
      ])
      XCTAssertEqual(outcome.value(.okRatio, .value).perSeed.map(\.value), [900_000, nil])
      XCTAssertEqual(outcome.value(.okRatio, .value).samples, 1_000)
      XCTAssertEqual(outcome.value(.staleReadRatio, .value).perSeed.map(\.value), [nil, 500_000])
    }
  }

  func testWindowsAndOlderVersionsAreKeptApart() {
    // A window is not the whole run.
    var inside = latency([7])
    inside.window = .init(from: 1, to: 2)
    let outcome = tinyOutcome(seeds: [[latency([1]), inside]])
    XCTAssertEqual(outcome.value(.writeLatency, .max).merged, 1)
    XCTAssertEqual(
      outcome.value(.writeLatency, .max, window: .init(from: 1, to: 2)).merged, 7)
    XCTAssertNil(outcome.value(.writeLatency, .max, window: .init(from: 1, to: 3)).merged)

    // Older results hold no normal days: their latencies are not set beside newer ones.
    var newer = SampleOutcome.stretched(seeds: 1..<2)
    newer.topology = "one cluster over three regions"
    var older = SampleOutcome.stretched(seeds: 1..<2)
    older.topology = ""
    func compared(_ outcomes: [Outcome]) -> String {
      ScenarioReport(outcomes, outcomes.map { Judgement($0) }).rendered(
        as: .terminal, ReportOptions(display: DisplayOptions(width: 200)))
    }
    XCTAssertTrue(compared([newer, older]).contains("was saved by an older fedsim"))
    XCTAssertTrue(compared([newer, older]).contains("so no design is ranked"))
    XCTAssertFalse(compared([newer, older]).contains("Percentiles are from before"))
    XCTAssertFalse(compared([older, older]).contains("older"))
    XCTAssertFalse(compared([older, older]).contains("ranked"))
  }
}
