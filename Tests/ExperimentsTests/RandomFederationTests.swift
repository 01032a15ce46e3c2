import FedsimExperiments
import FedsimPlans
import FedsimResults
import FedsimScenarioFormat
import FedsimSimKernel
import FedsimSimulationSupport
import FedsimTestSupport
import Foundation
import XCTest

/// Random federations under random faults and orders keep what every run watches: with health
/// checks, evictions, fences, pods, sessions and conflicts, which trials of clusters do not have.
final class RandomFederationTests: XCTestCase {
  private static let regions = [
    "aws:us-east-1", "aws:eu-west-1", "aws:ap-northeast-1", "aws:sa-east-1",
  ]

  /// A scenario of one seed, as JSON.
  private struct Generator {
    var draws: Draws
    var regions: ArraySlice<String> = []

    init(seed: UInt64) {
      draws = Draws(seed: seed, .operations, 77)
      regions = RandomFederationTests.regions.prefix(3 + Int(draws.below(2)))
    }

    mutating func chance(_ percent: UInt64) -> Bool { draws.below(100) < percent }
    mutating func pick<T>(_ choices: [T]) -> T { choices[Int(draws.below(UInt64(choices.count)))] }

    mutating func scenario() -> [String: Any] {
      let hasHub = chance(70)
      var federation = hasHub ? hub() : peers()
      if chance(50) { federation["staleEndpoints"] = "withdraw" }
      var loads: [[String: Any]] = [
        [
          "name": "w", "from": "everywhere", "arrivals": ["poisson": "1/s"],
          "mix": ["put": 5, "delete": pick([1, 4]), "serializableGet": 2],
          "keys": ["count": pick([3, 20]), "exist": true],
        ]
      ]
      if federation["conflicts"] == nil, chance(40) { loads[0]["session"] = "accept" }
      if chance(50) { loads[0]["during"] = ["5s", "110s"] }
      if federation["services"] != nil {
        loads.append([
          "name": "c", "from": "everywhere", "arrivals": ["fixed": "1/s"], "operation": "call",
          "timeout": "1s",
        ])
      }
      return [
        "format": "fedsim.scenario/1", "duration": "160s", "regions": Array(regions),
        "groups": [["name": "local", "perRegion": 1]], "federation": federation, "load": loads,
        "faults": faults(), "steps": hasHub ? steps() : [],
      ]
    }

    private mutating func hub() -> [String: Any] {
      var placement: [String: Any] = [:]
      if chance(70) { placement["clusters"] = 1 + Int(draws.below(UInt64(regions.count - 1))) }
      if chance(40) { placement["prefer"] = [pick(Array(regions.dropFirst()))] }
      placement["deletion"] = pick(["background", "foreground", "orphan"])
      if chance(30) { placement["wave"] = 1 }
      var federation: [String: Any] = [
        "preset": pick(["karmada-pull", "karmada-push", "kubefed", "fedsim", "federation-v1"]),
        "placement": placement,
      ]
      if chance(60) { federation["evictAfter"] = pick(["10s", "30s"]) }
      if chance(60) {
        federation["services"] = [
          ["name": "shop", "replicas": pick([1, 4]), "volumes": chance(30)]
        ]
      }
      return federation
    }

    private mutating func peers() -> [String: Any] {
      var federation: [String: Any] = [
        "preset": pick(["clustermesh", "lighthouse", "linkerd", "istio", "consul-wan", "serf"])
      ]
      if chance(40) { federation["conflicts"] = pick(["lastWriter", "fieldMerge", "keepBoth"]) }
      if chance(60) {
        federation["services"] = [
          ["name": "shop", "endpoints": [regions[0]: 2, regions[1]: 1], "headless": chance(50)]
        ]
      }
      return federation
    }

    private mutating func faults() -> [[String: Any]] {
      (0..<draws.below(3)).map { number in
        let region = pick(Array(regions))
        var fault: [String: Any] = [
          "at": "\(15 + 45 * number)s", "for": "\(pick([3, 20, 40]))s",
          "kind": pick(["partition", "regionLoss", "crash"]),
        ]
        switch fault["kind"] as? String {
        case "partition":
          fault["isolate"] = region
          fault["refuse"] = chance(30)
        case "regionLoss": fault["region"] = region
        default: fault["target"] = region
        }
        return fault
      }
    }

    private mutating func steps() -> [[String: Any]] {
      guard chance(50) else { return [] }
      let region = pick(Array(regions.dropFirst()))
      return [
        ["at": "\(pick([20, 50]))s", "do": "drainCluster", "group": region],
        ["at": "\(pick([60, 90]))s", "do": "uncordonCluster", "group": region],
      ]
    }
  }

  func testPromisesHold() throws {
    let more = ProcessInfo.processInfo.environment["FEDSIM_FEDERATIONS"].flatMap { UInt64($0) }
    let count = more ?? LongRun.choose(quick: 2, sample: 3, long: 6)
    var refused = 0
    for seed in 1...count {
      var generator = Generator(seed: seed)
      let bytes = try JSONSerialization.data(
        withJSONObject: generator.scenario(), options: [.sortedKeys])
      let read = ScenarioReader.read(bytes: [UInt8](bytes), name: "random.json")
      // Some settings contradict each other, which the reader says.
      guard let plan = read.plan else {
        refused += 1
        continue
      }
      let result = try plan.simulated(seed: seed).runs[0]
      XCTAssertEqual(result.violations, [], "\(seed): \(String(decoding: bytes, as: UTF8.self))")
    }
    XCTAssertLessThan(refused * 3, Int(count) * 2)
  }
}
