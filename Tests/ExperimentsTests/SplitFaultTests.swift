import FedsimResults
import FedsimSimKernel
import FedsimTestSupport
import XCTest

@testable import FedsimScenarioFormat

/// The state of the system follows from the faults that are active, however they are written.
final class SplitFaultTests: XCTestCase {
  private static let regions: String = """
    duration: 150s
    regions:
      - { name: a, zones: 2 }
      - { name: b, zones: 1, rtt: { a: 10ms } }
      - { name: c, zones: 1, rtt: { a: 20ms, b: 20ms } }
    load: [{ from: [a, c], operation: call, arrivals: { poisson: 10/s }, timeout: 1s }]

    """
  private static let mesh: String =
    regions + """
      groups: [{ name: mesh, perRegion: 1 }]
      federation: { preset: linkerd }
      services: [{ name: web, endpoints: { b: 2, c: 1 }, podRate: 12/s }]

      """
  private static let hub: String =
    regions + """
      groups: [{ name: fleet, perRegion: 1 }]
      federation: { preset: karmada-pull, evictAfter: 10s, staleEndpoints: withdraw }
      services: [{ name: web, replicas: 2, podRate: 8/s }]

      """
  private static let cluster: String =
    regions + """
      kubernetes:
        { controlPlane: { a: 1, b: 1, c: 1 }, nodes: { a: 2, b: 1, c: 1 }, podsPerNode: 0 }
      services:
        - { name: web, replicas: 4, dependsOn: [db, managed], globalBalancer: anycast }
        - { name: db, replicas: 2, replication: lock, regions: [a, b] }
        - { name: managed, replication: managed, regions: [b, c], promoteAfter: 40s }

      """

  /// Each fault with the scenarios that it can hit. Each names its victims, because a second fault
  /// of "one node" or of "the leader" would hit another.
  private static let faults: [(kind: String, keys: String, scenarios: [String])] = [
    ("endpoints", "service: web, group: b, ready: 1", [mesh, hub]),
    ("endpoints", "service: web, group: c, ready: 0", [mesh, hub]),
    ("regionLoss", "region: b", [mesh, hub, cluster]),
    ("partition", "isolate: b", [mesh, hub, cluster]),
    ("crash", "target: b", [mesh, hub, cluster]), ("pause", "target: a", [mesh, hub, cluster]),
    ("slowDisk", "target: a, extra: 3s", [mesh, cluster]),
    ("linkDelay", "between: [a, b], rtt: 2s", [mesh, cluster]),
    ("linkLoss", "between: [a, b], loss: 40%", [mesh, cluster]),
    ("zoneLoss", "region: b, zone: 0", [cluster]), ("nodeLoss", "region: a", [cluster]),
    ("nodeLoss", "region: a, count: 2", [cluster]), ("nodePartition", "region: a", [cluster]),
    ("podCrash", "service: db, count: 2", [cluster]),
    ("nodeLoss", "service: db, count: 2", [cluster]),
  ]

  /// Returns the users' figures under a fault that is active in each of `periods`, in seconds.
  private func figures(_ scenario: String, _ fault: String, _ periods: [Range<Int>], seed: UInt64)
    throws -> [Int64]
  {
    let faults = periods.map { "{ at: \($0.lowerBound)s, for: \($0.count)s, \(fault) }" }
    let outcome = try simulate(
      yaml: scenario + "faults: [\(faults.joined(separator: ", "))]", seed: seed)
    return [.callsSucceeded, .callsFailed, .callDowntime, .dataLostWrites].map { outcome.sum($0) }
  }

  func testEveryLastingKindOfFaultIsTried() {
    let kinds = ScenarioSchema.faultKeys.object.variants?.cases.map(\.value) ?? []
    XCTAssertEqual(
      Set(kinds).subtracting(Self.faults.map(\.kind)), ["transferLeader", "unauthorized"])
  }

  func testSplittingAFaultChangesNoFigureOfTheUsers() throws {
    try LongRun.require()
    try forEverySeed(count: LongRun.choose(quick: 1, sample: 1, long: 5)) { draws in
      for (kind, keys, scenarios) in Self.faults {
        for scenario in LongRun.sample(scenarios, first: 1) {
          let (start, end) = (draws.int(in: 10...20), draws.int(in: 60...100))
          let cut = draws.int(in: 25...50)
          let (fault, seed) = ("kind: \(kind), \(keys)", draws.next())
          let whole = try figures(scenario, fault, [start..<end], seed: seed)
          let splits = [
            [start..<cut, cut..<end], [start..<cut + 8, cut..<end], [cut..<cut + 5, start..<end],
          ]
          for split in splits {
            XCTAssertEqual(
              try figures(scenario, fault, split, seed: seed), whole,
              "\(fault) \(split)\n\(scenario)")
          }
        }
      }
    }
  }

  func testEndpointsFollowTheFaultsThatAreActive() throws {
    let faults = """
      faults:
        - { at: 5s, for: 10s, kind: endpoints, service: web, group: b, ready: 0 }
        - { at: 10s, for: 10s, kind: crash, target: b }
        - { at: 30s, for: 10s, kind: endpoints, service: web, group: b, ready: 0 }
        - { at: 40s, kind: endpoints, service: web, group: b, ready: 1 }
      expect:
        - { metric: client.call.okRatio, during: [25s, 30s], atLeast: 99% }
        - { metric: client.call.okRatio, where: { region: a }, during: [45s, 59s], atMost: 70% }
      """
    let overrides = [
      "duration=60s", #"load.0.arrivals={ "poisson": "20/s" }"#, "services.0.endpoints.c=2",
    ]
    let outcome = try simulate(yaml: Self.mesh + faults, overrides)
    XCTAssertEqual(Judgement(outcome).items.map(\.verdict), [.met, .met])
  }
}
