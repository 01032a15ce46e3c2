import FedsimResults
import FedsimStatistics

/// An outcome that holds nothing but the given records, one list a seed from 1.
package func tinyOutcome(
  _ name: String = "tiny", rules: [ExpectRule] = [], seeds: [[MetricRecord]]
) -> Outcome {
  var outcome = Outcome(name: name)
  outcome.duration = 10
  outcome.rules = rules
  outcome.runs = seeds.enumerated().map { index, records in
    SeedResult(
      seed: UInt64(index + 1), digest: "", isComplete: true, events: 0, endTime: 10,
      records: records, attributions: [], timeline: [], series: [], violations: [])
  }
  return outcome
}

package func latency(_ values: [Int64], _ labels: Labels = .none) -> MetricRecord {
  var histogram = Histogram()
  for value in values { histogram.record(value) }
  return MetricRecord(metric: .writeLatency, labels: labels, value: .distribution(histogram))
}

extension Outcome {
  /// One scalar a seed, seeds from 1.
  package static func made(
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
