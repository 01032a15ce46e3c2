import FedsimExperiments
import FedsimPlans
import FedsimResults
import FedsimScenarioFormat
import FedsimSimKernel
import FedsimTestSupport
import XCTest

/// `Metric.Entry.hasWindows` is what runs really record for a stretch of their time.
final class MetricWindowTests: XCTestCase {
  func testEveryMetricOfARunHasWindowsOrSaysThatItHasNone() throws {
    try LongRun.require()
    var seen: Set<Metric> = []
    for name in [
      "watch-across-regions", "leases-through-failover", "guarded-updates", "service-failover",
    ] {
      let text = try Repository.text(of: "scenarios/\(name).json")
      let read = ScenarioReader.read(bytes: Array(text.utf8), name: name)
      var plan = try XCTUnwrap(read.plan, "\(read.diagnostics)")
      (plan.duration, plan.warmup) = (.seconds(9), .seconds(2))
      plan.rules = [
        ExpectRule(
          subject: .metric(.okRatio, .value),
          window: .init(from: 0, to: plan.duration.nanoseconds))
      ]
      let result = try Experiment(plan: plan).run(seed: 1)
      for metric in Set(result.records.map(\.metric)) {
        seen.insert(metric)
        let hasWindow = result.records.contains { $0.metric == metric && $0.window != nil }
        XCTAssertEqual(hasWindow, metric.entry.hasWindows, "\(name): \(metric.rawValue)")
      }
    }
    XCTAssertGreaterThan(seen.count { $0.entry.hasWindows }, 6)
  }
}
