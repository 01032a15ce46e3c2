import FedsimResults
import FedsimSimKernel
import FedsimSimulationSupport
import FedsimStatistics
import FedsimTestSupport
import XCTest

/// How agents recover from trouble in their own cluster.
final class AgentRecoveryTests: XCTestCase {
  /// Returns a scenario in which the member `b` is over its quota from about 14 s until 60 s.
  private func fullMember(_ federation: String, faults: String = "", seconds: Int) -> String {
    """
    duration: \(seconds)s
    regions: [us-east-1, us-east-2]
    groups:
      - { name: a, members: { us-east-1: 1 } }
      - { name: b, members: { us-east-2: 1 }, quota: 900kB, compactEvery: 20s }
    federation: { \(federation) }
    load:
      - { name: large, from: us-east-1, valueSize: 100kB, keys: { count: 1 },
          arrivals: { fixed: 1/s }, during: [5s, 15s] }
      - { name: small, from: us-east-1, namespace: apps, keys: { count: 20 },
          arrivals: { fixed: 1/s }, during: [15s, 45s] }
    faults: [\(faults)]
    steps:
      - { at: 45s, do: put, object: flags, value: blue, from: us-east-1 }
      - { at: 58s, do: defragment, group: b }
      - { at: 60s, do: disarmAlarm, group: b }
    """
  }

  func testEachObjectBacksOffByItself() throws {
    let run = try simulate(yaml: fullMember("preset: karmada-pull", seconds: 70)).runs[0]
    let arrival = run.objects[0].strips[1].periods.first { $0.value == "blue" }?.start
    // The waits double from 5 ms. The first try after the alarm follows 5 ms × (2¹² − 1) = 20.5 s.
    XCTAssertEqual(try XCTUnwrap(arrival), 65_500_000_000, accuracy: 500_000_000)
  }

  func testRefusedCopiesArriveWhateverElseFails() throws {
    try LongRun.require()
    let kinds =
      ["partition, isolate: us-east-2", "crash, target: us-east-1"]
      + ["crash", "pause"].map { "\($0), target: us-east-2" }
    try forEverySeed(LongRun.choose(quick: 1, sample: 4, long: 100)) { seed in
      var draws = Draws(seed: seed, .operations, 0)
      let fault =
        "{ at: \(16 + draws.below(14))s, for: \(1 + draws.below(9))s, "
        + "kind: \(kinds[Int(seed) % kinds.count]) }"
      let keys = "preset: karmada-pull, controllers: { retry: { max: 20s } }"
      let text = fullMember(keys, faults: fault, seconds: 200)
      let strips = try simulate(yaml: text, seed: seed).runs[0].objects[0].strips
      XCTAssertEqual(strips.map(\.periods.last?.value), ["blue", "blue"], text)
    }
  }

  func testAnAgentLeavesAPausedMemberAfterItsRequestTimeout() throws {
    for member in ["b-a", "b-b", "b-c"] {
      let text = """
        duration: 30s
        regions: [a, b]
        links: [{ between: [a, b], rtt: 20ms }]
        groups: [{ name: a, members: { a: 1 } }, { name: b, members: { b: 3 } }]
        federation: { strategy: peerWatch }
        faults: [{ at: 5s, kind: pause, target: b/\(member) }]
        steps: [{ at: 10s, do: put, object: flags, value: blue, from: a }]
        """
      let lag = try simulate(yaml: text).histogram(.syncLag)
      XCTAssertEqual(lag.count, 1, member)
      // The commit times out after 7 s, and the mirror repeats it a second later.
      XCTAssertLessThan(lag.max, 8_100_000_000, member)
    }
  }

  func testCiliumExportsAgainWithoutWaitingForALease() throws {
    try LongRun.require()
    let text = """
      duration: 70s
      kubernetes:
        - { name: one, controlPlane: us-east-1, nodes: 3, podsPerNode: 0 }
        - { name: two, controlPlane: us-east-2, nodes: 3, podsPerNode: 0 }
      federation: { preset: clustermesh }
      services: [{ name: echo, endpoints: { two: 2 } }]
      load: [{ from: us-east-1, inCluster: true, operation: call, arrivals: { fixed: 2/s } }]
      faults: [{ at: 20s, for: 25s, kind: crash, process: agent, group: two, target: us-east-2 }]
      steps: [{ at: 21s, do: updateDeployment, name: echo, group: two }]
      """
    let last = try XCTUnwrap(simulate(yaml: text).runs[0].services[0].strips[0].periods.last)
    XCTAssertEqual(last.condition, .current)
    // A Lease would take 15 s after the restart at 45 s.
    XCTAssertTrue(45_000_000_000..<52_000_000_000 ~= last.start, "\(last)")
  }
}
