import FedsimFederation
import FedsimKeyValue
import FedsimSimKernel
import XCTest

/// A hub that waits for the pods of a workload, and agents whose controllers stop.
final class ReadinessTests: XCTestCase {
  private var statusRevision: Int64 = 0

  /// Returns a hub with three member clusters and one workload, which rolls out in waves of one.
  private func world(
    pushes: Bool = false, workload: Workload = Workload(replicas: 1),
    _ change: (inout HubSettings) -> Void = { _ in }
  ) -> PlaneWorld {
    let members = (1...3).map { ClusterProfile(id: ClusterID($0), name: "c\($0)", region: 0) }
    var hub = HubSettings(members: members, pushes: pushes)
    (hub.tracksReadiness, hub.rollout, hub.workloads[KeyID(4)]) = (true, Rollout(wave: 1), workload)
    change(&hub)
    return PlaneWorld(
      FederationSetup(pushes ? .hubPush : .hubPull, clusterCount: 4, placement: hub), objects: 1)
  }

  private func apply(version: Int, replicas: Int, in world: PlaneWorld) {
    let template = Value(
      workloadOf: ClusterID(0), number: version, replicas: replicas, sizeInBytes: 100)
    world.write(0, template.identity, in: 0)
  }

  /// Runs for ten seconds. After each, the pods of every copy are ready, unless it has the version
  /// `stuck`.
  private func runPods(in world: PlaneWorld, stuck: Int? = nil) {
    for _ in 0..<10 {
      world.run(for: .seconds(1))
      for (member, copy) in zip(1..., copies(in: world)) {
        guard let copy, copy.templateNumber != stuck else { continue }
        statusRevision += 1
        let status = WorkloadStatus(
          rolledOut: copy.identity, readyPods: copy.replicas, revision: Revision(statusRevision))
        world.send(.workloadChanged(world.object(0), status), to: member)
      }
    }
  }

  private func copies(in world: PlaneWorld) -> [Value?] {
    (1...3).map { world.stores[$0].record(of: world.object(0))?.value }
  }

  private func versions(in world: PlaneWorld) -> [Int?] {
    copies(in: world).map { $0?.templateNumber }
  }

  private func replicas(in world: PlaneWorld) -> [Int?] { copies(in: world).map { $0?.replicas } }

  private func isStatusComplete(in world: PlaneWorld) throws -> Bool {
    let template = try XCTUnwrap(world.stores[0].record(of: world.object(0)))
    let status = world.stores[0].record(of: world.catalogue.key(.status, of: world.object(0)))
    return status?.value.identity == UInt64(template.modRevision.rawValue)
  }

  private func drain(_ member: Int, in world: PlaneWorld) {
    let key = world.catalogue.key(.cluster, of: world.catalogue.cursorKey(of: ClusterID(member)))
    world.order(.put(key, ClusterRecord(isDrained: true).value), in: 0)
  }

  func testAStuckClusterStopsLaterWavesButNotALaterVersion() throws {
    for pushes in [false, true] {
      let world = world(pushes: pushes)
      for (version, expected) in [(1, [1, 1, 1]), (2, [2, 1, 1]), (3, [3, 3, 3])] {
        apply(version: version, replicas: 6, in: world)
        runPods(in: world, stuck: 2)
        XCTAssertEqual(versions(in: world), expected, "pushes: \(pushes)")
        XCTAssertEqual(try isStatusComplete(in: world), version != 2, "pushes: \(pushes)")
      }
    }
  }

  func testReplicasOfAnEvictedClusterMoveDuringAStuckRolloutAndKeepTheOldVersion() {
    let world = world { $0.health = HealthRule(.karmadaPull, evictAfter: .seconds(1)) }
    apply(version: 1, replicas: 6, in: world)
    runPods(in: world)
    apply(version: 2, replicas: 6, in: world)
    runPods(in: world, stuck: 2)
    XCTAssertEqual(replicas(in: world), [2, 2, 2])
    world.isCut[3] = true
    world.run(for: .seconds(60))
    XCTAssertEqual(world.evicted.map(\.member), [ClusterID(3)])
    XCTAssertEqual(replicas(in: world).prefix(2), [3, 3])
    XCTAssertEqual(versions(in: world).prefix(2), [2, 1])
  }

  func testMoreThan255ReplicasAndAChangedTotalAreDividedEvenly() {
    let world = world { $0.rollout = nil }
    for (version, total) in zip(1..., [900, 3_000, 6, 0]) {
      apply(version: version, replicas: total, in: world)
      runPods(in: world)
      XCTAssertEqual(replicas(in: world), [total / 3, total / 3, total / 3])
      XCTAssertEqual(versions(in: world), [version, version, version])
    }
  }

  func testWavesDoNotSkewTheDivision() {
    let world = world()
    for (version, total) in zip(1..., [6, 30, 9]) {
      apply(version: version, replicas: total, in: world)
      runPods(in: world)
      XCTAssertEqual(replicas(in: world), [total / 3, total / 3, total / 3])
    }
  }

  func testFixedSharesDoNotMoveToTheRemainingClusters() {
    for (isFixed, expected) in [(true, [2, 4, nil]), (false, [4, 8, nil])] {
      var workload = Workload(replicas: 12)
      (workload.weights, workload.hasFixedShares) = ([0, 1, 2, 3], isFixed)
      let world = world(workload: workload) { $0.rollout = nil }
      apply(version: 1, replicas: 12, in: world)
      runPods(in: world)
      XCTAssertEqual(replicas(in: world), [2, 4, 6])
      drain(3, in: world)
      runPods(in: world)
      XCTAssertEqual(replicas(in: world), expected)
    }
  }

  func testReportsToAPushingHubAreRetriedWithTheBackoffOfWatches() throws {
    var setup = world(pushes: true) { $0.rollout = nil }.setup
    (setup.watches.backoff, setup.agents.callTimeout) = (.seconds(1) ... .seconds(1), .seconds(1))
    let world = PlaneWorld(setup, objects: 1)
    apply(version: 1, replicas: 6, in: world)
    world.run(for: .seconds(1))
    world.isCut[1] = true
    runPods(in: world)
    world.run(for: .seconds(60))
    XCTAssertFalse(try isStatusComplete(in: world))
    world.isCut[1] = false
    world.run(for: .seconds(3))
    XCTAssertTrue(try isStatusComplete(in: world))
  }

  func testANewLeaderSendsHeartbeatsAtTheUsualRateIfTimersFireLate() {
    let heartbeats = [false, true].map { hasElection in
      let world = world { $0.health = HealthRule(.karmadaPull, evictAfter: .seconds(1)) }
      world.wakeDelay = .milliseconds(1)
      if hasElection {
        world.send(.controllersStopped, to: 1)
        world.send(.controllersStarted(epoch: 2), to: 1)
      }
      world.run(for: .seconds(300))
      XCTAssertEqual(world.evicted.map(\.member), [])
      return world.sent[.heartbeat, default: 0]
    }
    XCTAssertEqual(heartbeats[1], heartbeats[0], accuracy: 5)
  }

  func testAHubWithoutALeaderServesWatchesAndStoresHeartbeats() throws {
    let world = world { ($0.rollout, $0.health) = (nil, HealthRule(.karmadaPull)) }
    world.isCut[1] = true
    apply(version: 1, replicas: 6, in: world)
    world.run(for: .seconds(1))
    world.send(.controllersStopped, to: 0)
    apply(version: 2, replicas: 6, in: world)
    XCTAssertEqual(versions(in: world), [nil, 1, 1])

    world.isCut[1] = false
    world.restart(1, epoch: 2)
    world.run(for: .seconds(60))
    XCTAssertEqual(versions(in: world), [1, 1, 1], "Only the Works from before are served.")
    let key = world.catalogue.key(.lease, of: world.catalogue.cursorKey(of: ClusterID(1)))
    let lease = try XCTUnwrap(world.stores[0].record(of: key))
    let renewedAt = SimTime(nanoseconds: Int64(lease.value.identity))
    XCTAssertLessThan(world.now - renewedAt, .seconds(15))

    world.send(.controllersStarted(epoch: 2), to: 0)
    world.run(for: .seconds(5))
    XCTAssertEqual(versions(in: world), [2, 2, 2])
  }
}
