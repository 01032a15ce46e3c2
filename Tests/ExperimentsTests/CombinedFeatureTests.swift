import FedsimExperiments
import FedsimResults
import FedsimTestSupport
import XCTest

@testable import FedsimRaftHost

/// Small scenarios in which two features meet. `simulate` also checks the invariants of each.
final class CombinedFeatureTests: XCTestCase {
  private static let stretched: String = """
    regions: [a, { name: b, rtt: { a: 200ms } }]
    groups: [{ name: etcd, members: { a: 2, b: 1 }, leader: a }]

    """
  private static let federated: String = """
    duration: 6s
    regions: [a, { name: b, rtt: { a: 20ms } }]
    groups: [{ name: local, perRegion: 1 }]

    """

  func testAStepThatIsInFlightAtTheEndIsUnfinishedAndCountsInNoLoad() throws {
    let scenario = """
      duration: 8s
      faults: [{ at: 4s, kind: partition, isolate: b }]
      steps:
        - { at: 3s, do: put, object: flags, from: a }
        - { at: 5s, do: get, object: flags, from: b }
        - { at: 7900ms, do: delete, object: flags, from: b }
        - { at: 8s, do: put, object: flags, from: a }

      """
    let reads = "operation: serializableGet, members: nearestOnly, clients: 4, think: 1s"
    for load in ["", "load: [{ from: b, \(reads) }]"] {
      let outcome = try simulate(yaml: Self.stretched + scenario + load)
      let requests = outcome.runs[0].objects[0].requests
      XCTAssertEqual(requests.map { $0.ended != nil }, [true, false, false, false])
      let failures = (outcome.runs[0].records + outcome.runs[0].phased).filter {
        $0.metric == .operationsFailed && $0.value.scalar != 0
      }
      XCTAssertEqual(failures.map(\.labels), [])
    }
  }

  /// The follower answers each grant 100 ms after the leader has started the TTL.
  func testALeaseThatIsNeverRenewedLastsForItsTTL() throws {
    let scenario = """
      duration: 14s
      load: [{ from: b, operation: lease, clients: 40, lease: { ttl: 9s, abandonAt: 2500ms } }]
      """
    let outcome = try simulate(yaml: Self.stretched + scenario)
    XCTAssertEqual(outcome.seconds(.leaseExpiry, .min), 9.25, accuracy: 0.25)
  }

  func testALeaseMayExpireBeforeADefragmentingMemberAnswersItsGrant() throws {
    let scenario = """
      duration: 12s
      load: [{ from: b, operation: lease, clients: 3, members: nearestOnly, lease: { ttl: 3s } }]
      steps: [{ at: 0s, do: defragment, target: etcd/b-a, takes: 4s }]
      """
    let outcome = try simulate(yaml: Self.stretched + scenario)
    XCTAssertGreaterThanOrEqual(outcome.seconds(.leaseExpiry, .min), 3)
  }

  /// Raft can drop these requests, and the refusal must not reach a federation's agent.
  func testAMembersOwnRequestsHaveNoOwner() {
    for request in [MemberRequestID.publish, .revoke, .leadership] {
      XCTAssertEqual(RequestOwner(request).request, MemberRequestID.none)
    }
  }

  func testATransactionOverwritesNoNamedObject() throws {
    let scenario = """
      duration: 4s
      load: [{ from: a, operation: txn, txn: { puts: 9 }, keys: { count: 1 },
               arrivals: { every: 300ms } }]
      steps:
        - { at: 2s, do: put, object: flags, value: blue, from: a }
        - { at: 3s, do: get, object: flags, returns: blue, from: a }
      """
    let outcome = try simulate(yaml: Self.stretched + scenario)
    XCTAssertEqual(Judgement(outcome).items.map(\.verdict), [.met])
  }

  func testAWatcherListsAgainAfterARecovery() throws {
    for recovery in ["restoreSnapshot, savedEvery: 2s", "forceNewCluster, target: etcd/b-a"] {
      let scenario = """
        duration: 14s
        load:
          - { from: a, arrivals: { every: 200ms }, keys: { count: 9 } }
          - { from: a, operation: watch, clients: 1, timeout: 1s }
        faults: [{ at: 2s, for: 2500ms, kind: partition, isolate: b }]
        steps: [{ at: 3s, takes: 1s, do: \(recovery) }]
        expect: [{ metric: client.watch.delay, stat: count, during: [11s, 13s], atLeast: 10 }]
        """
      let outcome = try simulate(yaml: Self.stretched + scenario)
      XCTAssertEqual(outcome.sum(.watchRelists), 1, recovery)
      XCTAssertEqual(Judgement(outcome).items.map(\.verdict), [.met], recovery)
    }
  }

  func testEachWriteOfASequenceIsDelivered() throws {
    let scenario = """
      federation: { strategy: peerWatch }
      load: [{ from: a, arrivals: { every: 1s }, during: [0s, 4s], sequentialRequests: 3 }]
      """
    XCTAssertLessThan(try simulate(yaml: Self.federated + scenario).seconds(.syncLag, .max), 0.2)
  }

  /// Some reads follow a write before the hub can have placed the object.
  func testASessionHoldsForObjectsThatAHubHasNotPlaced() throws {
    for policy in ["wait", "askOwner"] {
      let scenario = """
        federation: { strategy: hubPull }
        load: [{ from: b, mix: { put: 2, linearizableGet: 2, delete: 1 }, session: \(policy),
                 keys: { count: 1 }, clients: 1, during: [2s, 3s] }]
        """
      let outcome = try simulate(yaml: Self.federated + scenario)
      XCTAssertGreaterThan(outcome.sum(.behindSession), 0, policy)
    }
  }

  func testAnOpenCallCountsAlikeAmongCallsAndAmongAllRequests() throws {
    for fault in ["pause, target: b", "partition, isolate: a"] {
      let scenario = """
        federation: { strategy: peerWatch, nameTTL: 0s,
                      services: [{ name: shop, endpoints: { a: 1 } }] }
        load: [{ from: b, operation: call, service: shop, arrivals: { every: 300ms } }]
        faults: [{ at: 3s, kind: \(fault) }]
        """
      let outcome = try simulate(yaml: Self.federated + scenario)
      XCTAssertEqual(outcome.sum(.operationsFailed), outcome.sum(.callsFailed), fault)
      XCTAssertEqual(outcome.sum(.operationsPending), outcome.sum(.callsPending), fault)
    }
  }

  func testARangeDeletionSparesTheObjectsOfOtherClusters() throws {
    let scenario = """
      federation: { strategy: peerWatch }
      load:
        - { from: everywhere, arrivals: { poisson: 5/s }, keys: { count: 5 } }
        - { name: sweep, from: everywhere, operation: deleteRange, objects: any,
            arrivals: { poisson: 3/s }, keys: { count: 5 } }
      """
    for overrides in [[], ["load.1.range.keys=7"]] {
      let outcome = try simulate(yaml: Self.federated + scenario, overrides)
      XCTAssertGreaterThan(outcome.sum(.operationsFailed), 0)
    }
  }

  func testAMemberThatJoinsLaterDoesNotTakeTheClientsOfAnotherCluster() throws {
    let scenario = """
      federation: { strategy: peerWatch }
      load: [{ from: b, arrivals: { every: 500ms } }]
      steps: [{ at: 5s, do: addLearner, region: b, group: a }]
      """
    let outcome = try simulate(yaml: Self.federated + scenario)
    XCTAssertEqual(outcome.labelValues(.cluster, of: .writeLatency), ["b"])
  }

  func testAStepIgnoresAMemberThatJoinsLater() throws {
    let scenario = """
      duration: 6s
      regions: [us-west-2, us-east-1, eu-west-1]
      groups: [{ name: west, members: { us-west-2: 1 } }, { name: east, members: { us-east-1: 1 } }]
      steps:
        - { at: 3s, do: put, object: flags, value: blue, from: eu-west-1 }
        - { at: 4s, do: get, object: flags, returns: blue, from: east }
        - { at: 5s, do: addLearner, region: eu-west-1, group: west }
      """
    XCTAssertEqual(Judgement(try simulate(yaml: scenario)).items.map(\.verdict), [.met])
  }

  func testUnderAConflictRuleAnyClusterTakesAnyWrite() throws {
    for loads in ["from: a, to: b", "from: everywhere, objects: others"] {
      let scenario = """
        federation: { strategy: peerWatch, conflicts: lastWriter }
        load: [{ \(loads), arrivals: { every: 500ms }, during: [2s, 5s] }]
        """
      let outcome = try simulate(yaml: Self.federated + scenario)
      XCTAssertEqual(outcome.warnings, [], loads)
      XCTAssertGreaterThan(outcome.sum(.changesDelivered), 0, loads)
      XCTAssertEqual(outcome.sum(.changesDelivered), outcome.sum(.operationsOffered), loads)
    }
  }

  /// The cluster has a key for each region, and gossip can deliver the later one's update first.
  func testAClusterMayServeTwoRegionsUnderAConflictRule() throws {
    try LongRun.require()
    let scenario = """
      duration: 70s
      regions: [eu-central-1, us-east-1, us-east-2]
      groups: [{ name: a, members: { eu-central-1: 1 } }, { name: b, members: { us-east-1: 1 } }]
      federation: { strategy: gossip, conflicts: fieldMerge }
      load: [{ name: load0, from: everywhere, arrivals: { poisson: 10/s }, keys: { count: 2 } }]
      faults: [{ at: 14s, kind: slowDisk, target: eu-central-1, extra: 2s, for: 6s }]
      """
    let run = try simulate(yaml: scenario, seed: 11).runs[0]
    XCTAssertFalse(run.untested.contains("federation.ordered"))
  }

  func testWritesToAClusterThatDoesNotOwnThemAreRefusedWithAWarning() throws {
    let scenario = """
      federation: { strategy: peerWatch }
      load: [{ from: b, to: b, arrivals: { every: 500ms } }]
      """
    for (cluster, isRefused) in [("a", true), ("b", false)] {
      let outcome = try simulate(yaml: Self.federated + scenario, ["load.0.to=\(cluster)"])
      XCTAssertEqual(outcome.sum(.operationsFailed) > 0, isRefused)
      XCTAssertEqual(outcome.warnings.map(\.code), isRefused ? ["W208"] : [])
    }
  }

  func testANumberLabelsAVersionAsItIsWritten() throws {
    let labels = ["1.2", "1.10", "2.0", "-1", "20270102120000", "0.1234567"]
    let steps = labels.enumerated().map { index, label in
      """
        - { at: \(index + 3)s, do: put, object: flags, value: \(label), from: a }
        - { at: \(index + 3).5s, do: get, object: flags, returns: \(label), from: a }

      """
    }
    let outcome = try simulate(yaml: Self.stretched + "duration: 9s\nsteps:\n" + steps.joined())
    let reads = outcome.runs[0].objects[0].requests.filter { $0.action == .get }
    XCTAssertEqual(reads.compactMap(\.answer), labels)
    XCTAssertEqual(Judgement(outcome).items.map(\.verdict), labels.map { _ in .met })
  }

  func testAHubPlacesNothingOnAMemberWhoseClockIsFarBehind() throws {
    let scenario = """
      duration: 3m
      regions: [us-east-1, eu-west-1, ap-south-1]
      groups: [{ name: local, perRegion: 1 }]
      federation: { preset: ocm, clocksAhead: { us-east-1: 6m, eu-west-1: 6m } }
      steps:
        - { at: 10s, do: put, object: flags, value: blue, from: us-east-1 }
        - { at: 170s, do: get, object: flags, from: eu-west-1, returns: blue }
        - { at: 170s, do: get, object: flags, from: ap-south-1, returns: absent }
      """
    let outcome = try simulate(yaml: scenario)
    XCTAssertEqual(Judgement(outcome).items.map(\.verdict), [.met, .met])
    XCTAssertFalse(outcome.runs[0].untested.contains("federation.complete"))
  }
}
