import FedsimResults
import FedsimTestSupport

/// Three members in one region, of which dc-a leads. Each item is the inside of a YAML mapping.
struct ClientScenario {
  var seconds: Int
  var cluster: String = "version: '3.5'"
  var loads: [String]
  var faults: [String] = []
  var steps: [String] = []

  func run(seed: UInt64 = 1) throws -> Outcome {
    func list(_ items: [String]) -> String { items.map { "{ \($0) }" }.joined(separator: ", ") }
    let named = loads.enumerated().map { "name: load\($0), from: dc, \($1)" }
    return try simulate(
      yaml: """
        duration: \(seconds)s
        warmup: 1s
        regions: [dc]
        groups: [{ name: etcd, members: { dc: 3 }, leader: dc-a, \(cluster) }]
        load: [\(list(named))]
        faults: [\(list(faults))]
        steps: [\(list(steps))]
        """, seed: seed)
  }
}
