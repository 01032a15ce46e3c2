import FedsimResults
import FedsimSimKernel
import FedsimSimulationSupport
import FedsimStatistics
import FedsimTestSupport
import XCTest

/// The strict judge against arithmetic, on results that are written by hand.
final class StrictLimitTests: XCTestCase {
  private func region(_ name: String) -> Labels { Labels([.init(.region, name)]) }

  private func scalar(_ metric: Metric, _ labels: Labels, _ value: Int64) -> MetricRecord {
    MetricRecord(metric: metric, labels: labels, value: .scalar(value))
  }

  private func samples(_ metric: Metric, _ labels: Labels, _ values: [Int64]) -> MetricRecord {
    var record = latency(values)
    (record.metric, record.labels) = (metric, labels)
    return record
  }

  private func item(_ rule: ExpectRule, _ records: [MetricRecord], isStrict: Bool) -> Judgement.Item
  {
    var outcome = tinyOutcome(rules: [rule], seeds: [records])
    outcome.hasStrictLimits = isStrict
    return Judgement(outcome).items[0]
  }

  /// The values are small, so that a histogram holds them exactly.
  func testAStrictPercentileCountsTheRequestsOfEachRegionAsAnSLODoes() {
    forEverySeed(count: 400) { draws in
      let (statistic, limit) = (
        draws.pick([Statistic.p50, .p90, .max]), Int64(draws.int(in: 5...30))
      )
      let rank = statistic.partsPerMillion ?? 1_000_000
      var (records, isMet): ([MetricRecord], Bool) = ([], true)
      for name in ["a", "b"] {
        let answered = (0..<draws.int(in: 1...30)).map { _ in Int64(draws.int(in: 1...20)) }
        let ages = (0..<draws.int(in: 0...3)).map { _ in Int64(draws.int(in: 1...31)) }
        let failed = draws.oneIn(3) ? draws.int(in: 1...3) : 0
        let own = region(name).with(kind: Metric.writeLatency.rawValue)
        records += [
          samples(.writeLatency, region(name), answered), samples(.inFlight, own, ages),
          scalar(.unanswered, own, Int64(failed)),
        ]
        let good = answered.count { $0 <= limit }
        let all = answered.count + failed + ages.count { $0 > limit }
        isMet = isMet && Int64(good) * 1_000_000 >= Int64(all) * rank
      }
      let rule = ExpectRule(subject: .metric(.writeLatency, statistic), limit: limit)
      let (lenient, strict) = (
        item(rule, records, isStrict: false), item(rule, records, isStrict: true)
      )
      XCTAssertEqual(strict.verdict, isMet ? .met : .failed)
      XCTAssertEqual(lenient.isLenientPass, lenient.verdict == .met && !isMet)
    }
  }

  func testFailuresExceedALimitAlthoughNothingWasAnswered() {
    let rule = ExpectRule(subject: .metric(.writeLatency, .p50), limit: 1_000)
    let records = [scalar(.unanswered, region("a").with(kind: Metric.writeLatency.rawValue), 5)]
    XCTAssertEqual(item(rule, records, isStrict: false).verdict, .undecided)
    let strict = item(rule, records, isStrict: true)
    XCTAssertEqual(strict.verdict, .failed)
    XCTAssertNil(strict.actual)
  }

  func testAResultFromBefore08CountsTheFailuresOfItsRegion() {
    let rule = ExpectRule(subject: .metric(.writeLatency, .p90), limit: 10)
    for (failed, verdict): (Int64, Judgement.Verdict) in [(2, .met), (3, .failed)] {
      let records = [
        samples(.writeLatency, region("a"), Array(repeating: 1, count: 18)),
        scalar(.operationsFailed, region("a"), failed),
        scalar(.operationsSucceeded, region("a"), 18),
      ]
      XCTAssertEqual(item(rule, records, isStrict: true).verdict, verdict)
    }
  }

  func testARatioMustHoldInEveryRegion() {
    let rule = ExpectRule(subject: .metric(.writeLatency, .max), limit: 1_500_000, versus: "old")
    func design(_ name: String, near: Int64) -> Outcome {
      let records = [
        samples(.writeLatency, region("far"), [30]), samples(.writeLatency, region("near"), [near]),
      ]
      return tinyOutcome(name, rules: [rule], seeds: [records])
    }
    var (old, new) = (design("old", near: 2), design("new", near: 8))
    XCTAssertTrue(Judgement(new, among: [old]).items[0].isLenientPass)
    new.hasStrictLimits = true
    XCTAssertEqual(Judgement(new, among: [old]).items[0].actual, 4_000_000)
    old.rules = []
    let change = RegressionJudge(.writeLatency, .max, tolerance: 500_000).judge(new, against: old)
    XCTAssertEqual([change.pooled.verdict, change.strict.verdict], [.within, .beyond])
    XCTAssertEqual(change.strict.place, region("near"))
  }

  func testACounterThatNeverCountedIsZeroOnlyWhereItCouldHaveCounted() {
    let healthy = [scalar(.operationsOffered, region("a"), 100)]
    let failing = healthy + [scalar(.errors, region("a").with(kind: "connection refused"), 1)]
    let misspelled = Labels.none.with(kind: "conection refused")
    let rows: [(Metric, Labels, [MetricRecord], Judgement.Verdict)] = [
      (.errors, .none, healthy, .met), (.errors, region("a"), healthy, .met),
      (.errors, misspelled, healthy, .met), (.lostUpdates, .none, healthy, .met),
      (.errors, .none, failing, .failed), (.errors, misspelled, failing, .undecided),
      (.errors, region("without clients"), healthy, .undecided),
      (.podsHealthyEvicted, .none, healthy, .undecided), (.downtime, .none, healthy, .undecided),
    ]
    for (metric, filter, records, verdict) in rows {
      let rule = ExpectRule(subject: .metric(metric, .value), filter: filter)
      XCTAssertEqual(item(rule, records, isStrict: false).verdict, verdict, "\(metric) \(filter)")
    }
  }
}
