import FedsimPlans
import FedsimResults
import FedsimScenarioFormat
import FedsimSimKernel

extension Plan {
  /// A scenario in which nothing happens for a second.
  static func idle(_ name: String = "idle", rules: [ExpectRule] = []) -> Plan {
    Plan(
      name: name, title: "Nothing", question: "", duration: .seconds(1), warmup: .zero, seed: 1,
      regions: [], links: [], groups: [], loads: [], federation: nil, faults: [], rules: rules,
      warnings: [], document: "{}")
  }
}

extension Outcome {
  /// One scalar a seed, seeds from 1.
  static func made(
    _ name: String, metric: Metric, values: [Int64], loadSignature: String = ""
  ) -> Outcome {
    var outcome = Outcome(name: name)
    outcome.loadSignature = loadSignature
    outcome.duration = 1_000_000_000
    outcome.runs = values.enumerated().map { index, value in
      SeedResult(
        seed: UInt64(index + 1), digest: "", isComplete: true, events: 1,
        endTime: 1_000_000_000,
        records: [MetricRecord(metric: metric, labels: .none, value: .scalar(value))],
        attributions: [], timeline: [], series: [], violations: [])
    }
    return outcome
  }
}
