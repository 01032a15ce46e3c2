import FedsimResults
import FedsimStatistics
import FedsimTestSupport

/// Outcomes made up for the tests: no simulation, the same bytes every time.
package enum SampleOutcome {
  package static let second: Int64 = 1_000_000_000
  package static let regions = ["us-east", "eu-west", "ap-south"]
  package static let roundTrips: [[Int64]] = [
    [900_000, 76_200_000, 190_400_000],
    [76_200_000, 900_000, 121_700_000],
    [190_400_000, 121_700_000, 1_000_000],
  ]

  /// One cluster stretched over three regions.
  package static func stretched(seeds: Range<UInt64> = 1..<9, rules: [ExpectRule] = []) -> Outcome {
    var outcome = Outcome(name: "stretched")
    outcome.title = "One cluster over three continents"
    outcome.question = "What does a write cost when the quorum must cross an ocean?"
    outcome.summary = "1 cluster, 5 voters over 3 regions"
    outcome.scenarioDigest = digest(1)
    outcome.document = "{\n  \"title\": \"One \\\"cluster\\\"\"\n}\n"
    outcome.loadSignature = "load"
    outcome.duration = 90 * second
    outcome.warmup = 10 * second
    outcome.regions = regions
    outcome.clusters = [
      .init(name: "etcd", members: ["us-east-1", "us-east-2", "eu-west-1", "eu-west-2", "ap-1"])
    ]
    outcome.roundTrips = roundTrips
    outcome.sources = ["Round trips are made up."]
    outcome.faults = faults
    outcome.rules = rules
    outcome.runs = seeds.map { stretchedRun($0) }
    return outcome
  }

  /// One cluster in each of three regions, mirrored.
  package static func federated(seeds: Range<UInt64> = 1..<9, rules: [ExpectRule] = []) -> Outcome {
    var outcome = Outcome(name: "federated")
    outcome.title = "A cluster in every region"
    outcome.question = "What does a write cost when only copies cross an ocean?"
    outcome.summary = "3 clusters of 3 voters, asynchronous sync"
    outcome.scenarioDigest = digest(2)
    outcome.loadSignature = "load"
    outcome.duration = 90 * second
    outcome.warmup = 10 * second
    outcome.regions = regions
    outcome.clusters = regions.map { name in
      .init(name: name, members: ["a", "b", "c"].map { "\(name)\($0)" })
    }
    outcome.roundTrips = roundTrips
    outcome.estimatedLinks = ["us-east to ap-south"]
    outcome.hasFederation = true
    outcome.faults = faults
    outcome.rules = rules
    outcome.warnings = [ScenarioWarning("electionTimeout is shorter than 10 round trips.")]
    outcome.runs = seeds.map { federatedRun($0) }
    return outcome
  }

  package static let faults = [
    partition, Outcome.FaultSummary(text: "crash leader", start: 65 * second, end: 79 * second),
  ]

  private static var partition: Outcome.FaultSummary {
    var fault = Outcome.FaultSummary(text: "cut eu-west", start: 32 * second, end: 46 * second)
    fault.kind = .partition
    fault.isolatedMembers = ["eu-west-1", "eu-west-2", "eu-westa", "eu-westb", "eu-westc"]
    return fault
  }

  package static func digest(_ key: UInt64) -> String {
    var random = SplitMix(state: key)
    let words = [random.next(), random.next()].map { word -> String in
      let digits = String(word, radix: 16)
      return String(repeating: "0", count: 16 - digits.count) + digits
    }
    return words.joined()
  }

  /// `count` latencies around `center` nanoseconds, with a tail.
  static func latencies(
    _ random: inout SplitMix, count: Int, center: Int64, tail: Int64
  ) -> Histogram {
    var histogram = Histogram()
    for _ in 0..<count {
      let jitter = Int64(random.below(200)) - 100
      let rare = random.below(1_000)
      let slow = rare < 3 ? tail : rare < 30 ? tail / 8 : 0
      histogram.record(center + center * jitter / 1_000 + slow * Int64(1 + random.below(8)) / 8)
    }
    return histogram
  }

  package static func scalar(
    _ metric: Metric, _ labels: Labels = .none, _ value: Int64
  ) -> MetricRecord {
    MetricRecord(metric: metric, labels: labels, value: .scalar(value))
  }

  package static func label(_ name: LabelName, _ value: String) -> Labels {
    Labels([.init(name, value)])
  }

  /// A split of the named parts in nanoseconds.
  package static func parts(_ named: [LatencyPart: Int64]) -> [Int64] {
    LatencyPart.allCases.map { named[$0] ?? 0 }
  }
}
