import FedsimResults
import FedsimTestSupport
import XCTest

/// An overload is reported only if the load exceeds the capacity of what is running.
final class OverloadTests: XCTestCase {
  private static let hub: String = """
    duration: 100s
    regions: [{ name: a, rtt: { b: 20ms, c: 20ms } }, { name: b, rtt: { c: 20ms } }, c]
    groups: [{ name: local, perRegion: 1, heartbeat: 1s, electionTimeout: 5s }]
    federation: { preset: karmada-push, hub: a }
    load: [{ from: a, arrivals: { poisson: 0.7/s }, keys: { count: 500 } }]
    faults: [{ at: 10s, for: 70s, kind: regionLoss, region: c }]
    """

  func testABacklogForALostClusterIsNotAnOverload() throws {
    XCTAssertFalse(try simulate(yaml: Self.hub).hasData(.overloadOffered))
  }

  func testAHubAtItsLimitIsOverloadedAlsoDuringAnOutage() throws {
    try LongRun.require()
    let outcome = try simulate(
      yaml: Self.hub,
      [
        "federation.controllers.calls=1/s", "federation.controllers.workers=500", "faults.0.at=1s",
        "load.0.arrivals.poisson=3/s", "duration=40s",
      ])
    XCTAssertTrue(outcome.hasData(.overloadOffered))
  }

  func testALinkIsAnOverloadAfterAFaultOnlyIfItCannotCarryTheLoad() throws {
    try LongRun.require()
    let yaml = """
      duration: 20s
      regions: [{ name: a, rtt: { b: 20ms, c: 20ms } }, { name: b, rtt: { c: 20ms } }, c]
      network: { bandwidth: 1Mbit/s }
      groups: [{ name: etcd, members: { a: 1, b: 1, c: 1 }, leader: a }]
      load: [{ from: everywhere, arrivals: { poisson: 3/s }, valueSize: 4kB }]
      faults: [{ at: 1s, for: 9s, kind: crash, target: c }]
      """
    XCTAssertFalse(try simulate(yaml: yaml).hasData(.overloadOffered))
    let heavy = ["load.0.arrivals.poisson=30/s", "faults.0.target=a", "faults.0.for=2s"]
    XCTAssertTrue(try simulate(yaml: yaml, heavy).hasData(.overloadOffered))
  }

  func testCatchingUpIsNotAnOverload() throws {
    try LongRun.require()
    let outcome = try simulate(
      yaml: """
        duration: 150s
        kubernetes: { controlPlane: { us-east-1: 2, ap-northeast-1: 1 }, nodes: 12 }
        faults: [{ at: 10s, for: 70s, kind: pause, target: ap-northeast-1 }]
        """)
    XCTAssertTrue(outcome.hasData(.queueWait))
    XCTAssertFalse(outcome.hasData(.overloadOffered))
  }

  func testASpikeIsDatedAlsoWhileAMemberIsDown() throws {
    let outcome = try simulate(
      yaml: """
        duration: 15s
        regions: [site]
        groups: [{ name: etcd, members: { site: 3 }, leader: site, processing: { apply: 20ms } }]
        load: [{ from: site, arrivals: { poisson: 100/s }, during: [8s, 11s] }]
        faults: [{ at: 2s, kind: crash, target: site-c }]
        """)
    XCTAssertEqual(outcome.seconds(.overloadStart, .value), 8, accuracy: 0.5)
    XCTAssertEqual(outcome.seconds(.overloadDuration, .value), 3, accuracy: 0.5)
  }

  /// A member applies 50 writes per second. The clusters get 100 for 3 s and 150 for 2 s.
  func testTheOverloadsOfTwoClustersAreNotAddedUp() throws {
    let outcome = try simulate(
      yaml: """
        duration: 15s
        regions: [{ name: a, rtt: { b: 20ms } }, b]
        groups: [{ name: local, perRegion: 1, processing: { apply: 20ms } }]
        federation: { strategy: none }
        load:
          - { from: a, arrivals: { fixed: 100/s }, during: [8s, 11s] }
          - { from: b, arrivals: { fixed: 150/s }, during: [6s, 8s] }
        """)
    let durations = outcome.runs[0].records(of: .overloadDuration).compactMap(\.value.scalar)
    XCTAssertEqual(durations.count, 2)
    XCTAssertEqual(outcome.value(.overloadDuration, .value).merged, durations.max())
    XCTAssertEqual(outcome.seconds(.overloadStart, .value), 8, accuracy: 0.5)
    let offered = outcome.value(.overloadOffered, .value).merged ?? 0
    XCTAssertEqual(offered, 100_000, accuracy: 5_000)
  }

  /// A member applies 50 writes per second, so the backlog of 3 s of overload is gone 5 s later.
  func testPendingRequestsAreUnsuccessfulOnlyWhileTheBacklogLasts() throws {
    let yaml = """
      duration: 15s
      regions: [{ name: a, rtt: { b: 200ms } }, b]
      groups: [{ name: etcd, members: { a: 1 }, processing: { apply: 20ms } }]
      load:
        - { from: a, arrivals: { fixed: 100/s }, during: [6s, 9s] }
        - { from: b, arrivals: { fixed: 10/s } }
      """
    for (duration, hasBacklog) in [("15s", false), ("10s", true)] {
      let outcome = try simulate(yaml: yaml, ["duration=\(duration)"])
      XCTAssertTrue(outcome.hasData(.overloadOffered))
      XCTAssertGreaterThan(outcome.sum(.operationsPending), 0)
      let reported = outcome.value(.okRatio, .value).merged ?? 0
      let stored = outcome.runs[0].records(of: .okRatio).compactMap(\.value.scalar).min() ?? 0
      let share = outcome.sum(.operationsSucceeded) * 1_000_000 / outcome.sum(.operationsOffered)
      XCTAssertEqual(reported, hasBacklog ? share : 1_000_000, accuracy: 1, duration)
      XCTAssertEqual(stored < 1_000_000, hasBacklog, duration)
    }
  }
}
