import FedsimResults
import XCTest

/// Builds scenarios of Kubernetes clusters whose single machines, short timers and rare heartbeats
/// make them cheap to run. The regions are `a`, `b` and `c`.
enum SmallClusters {
  static let regions: String =
    "regions: [{ name: a, rtt: { b: 40ms, c: 80ms } }, { name: b, rtt: { c: 60ms } }, c]"

  static func cluster(_ name: String, in region: String, nodes: Int = 2, _ rest: String = "")
    -> String
  {
    let machines = region == "all" ? "a: 1, b: 1, c: 1" : "\(region): 1"
    let timers = region == "all" ? "500ms, electionTimeout: 2500ms" : "1s, electionTimeout: 5s"
    return """
      { name: \(name), controlPlane: { \(machines) }, nodes: \(nodes), podsPerNode: 0,
        users: [\(region == "all" ? "a" : region)], etcd: { heartbeat: \(timers) },
        events: false\(rest) }
      """
  }

  /// A hub in `a`, and the members `one` in `b` and `two` in `c`.
  static let fleet: [String] = [
    cluster("hub", in: "a", nodes: 0), cluster("one", in: "b"), cluster("two", in: "c"),
  ]

  /// Simulates `clusters` that run eight replicas of `shop` under `design`.
  static func run(
    _ design: String, clusters: [String] = fleet, for seconds: Int, steps: String = "",
    faults: String = "", services: String = "{ name: shop, replicas: 8 }", _ rest: String = "",
    seed: UInt64 = 1
  ) throws -> Outcome {
    let yaml = """
      duration: \(seconds)s
      \(regions)
      kubernetes: [\(clusters.joined(separator: ", "))]
      \(design)
      services: [\(services)]
      steps: [\(steps.replacing("\n", with: " "))]
      faults: [\(faults)]
      \(rest)
      """
    let outcome = try simulate(yaml: yaml, seed: seed)
    XCTAssertEqual(outcome.runs[0].violations.map(\.text), [], yaml)
    return outcome
  }
}

extension Outcome {
  /// Returns the seconds until the last rollout in `cluster` reached `stage`; NaN if none did.
  func seconds(until stage: String, in cluster: String) -> Double {
    let isEnd = stage == "complete"
    let labels = Labels([.init(.cluster, cluster)] + (isEnd ? [] : [.init(.kind, stage)]))
    let time = value(isEnd ? .rolloutTime : .rolloutStage, .max, filter: labels).merged
    return time.map { Double($0) / 1e9 } ?? .nan
  }
}
