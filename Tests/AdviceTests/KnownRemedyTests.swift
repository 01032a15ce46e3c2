import FedsimTestSupport
import Foundation
import XCTest

/// `--advise` finds the remedy that an operator would know for each of these scenarios.
final class KnownRemedyTests: XCTestCase {
  private struct Result: Decodable {
    struct Rerun: Decodable {
      let set: [String]
      let rank: Int?
    }
    struct Advice: Decodable { let reruns: [Rerun] }

    let advice: Advice
  }

  private static let twoClusters: String = """
    kubernetes:
      - { name: a, controlPlane: "aws:eu-west-1", nodes: 3, podsPerNode: 0 }
      - { name: b, controlPlane: "aws:us-east-1", nodes: 3, podsPerNode: 0 }
    """

  /// Requires `remedy` among the advice, and returns every change that was tried.
  @discardableResult
  private func expect(_ remedy: String, for yaml: String, line: UInt = #line) throws -> [Result
    .Rerun]
  {
    try LongRun.require()
    let arguments = ["run", "-", "--seeds", "1", "--advise", "--format", "json"]
    let output = try Programs.fastest().output(of: arguments, input: yaml)
    let reruns = try JSONDecoder().decode(Result.self, from: Data(output)).advice.reruns
    let advised = reruns.filter { $0.rank != nil }.flatMap(\.set)
    XCTAssertTrue(advised.contains { $0.contains(remedy) }, "\(reruns)", line: line)
    return reruns
  }

  func testATimeoutThatDelaysTheFirstLeaderBeyondTheFaultIsNoRemedy() throws {
    let tried = try expect(
      "electionTimeout=",
      for: """
        duration: 1m
        regions: [dc]
        groups: [{ name: etcd, members: { dc: 3 }, electionTimeout: 5s }]
        load: [{ from: dc, arrivals: { poisson: 20/s }, timeout: 1s }]
        faults: [{ at: 18s, kind: crash, target: leader }]
        """)
    XCTAssertNil(tried.first { $0.set == ["groups.electionTimeout=20s"] }?.rank)
  }

  func testAPeakNeedsMoreReplicas() throws {
    try expect(
      "search.replicas=",
      for: """
        duration: 90s
        kubernetes: { controlPlane: "managed:aws:eu-west-1", nodes: 6, podsPerNode: 0 }
        services:
          - { name: web, replicas: 3, dependsOn: search }
          - { name: search, replicas: 3, podRate: 4/s }
        load:
          - { from: "aws:eu-west-1", operation: call, arrivals: { poisson: 25/s },
              during: [20s, 70s] }
        """)
  }

  func testABadBackendNeedsProbesThatSeeErrors() throws {
    try expect(
      "seesErrors=true",
      for: """
        duration: 2m
        \(Self.twoClusters)
        services:
          - { name: web, replicas: 4, dependsOn: pay, globalBalancer: anycast }
          - { name: pay, replicas: 4 }
        load: [{ from: "aws:eu-west-1", operation: call, arrivals: { poisson: 10/s } }]
        steps: [{ at: 20s, do: updateDeployment, name: pay, group: a, defect: errors }]
        """)
  }

  func testLostUpdatesNeedBothVersions() throws {
    try expect(
      "conflicts=keepBoth",
      for: """
        duration: 1m
        regions: ["aws:eu-west-1", "aws:us-east-1", "aws:us-west-2"]
        groups: [{ name: local, perRegion: 1 }]
        federation: { strategy: gossip, conflicts: lastWriter }
        load:
          - { from: everywhere, arrivals: { poisson: 2/s }, objects: any,
              keys: { count: 5, exist: true } }
        faults: [{ at: 10s, for: 20s, kind: partition, isolate: "aws:us-west-2" }]
        """)
  }

  func testAQuorumNeedsAThirdRegion() throws {
    try expect(
      "db.regions=",
      for: """
        duration: 4m
        kubernetes:
          controlPlane: { "aws:eu-west-1": 1, "aws:us-east-1": 1, "aws:us-west-2": 1 }
          nodes: 6
          podsPerNode: 0
        services:
          - { name: web, replicas: 6, routing: region, dependsOn: db }
          - { name: db, replicas: 3, replication: quorum, regions: ["aws:us-east-1"] }
        load: [{ from: "aws:eu-west-1", operation: call, arrivals: { poisson: 10/s } }]
        faults: [{ at: 20s, kind: regionLoss, region: "aws:us-east-1" }]
        """)
  }

  func testPodsWithCachedAddressesNeedAShorterTTL() throws {
    let tried = try expect(
      "nameTTL=",
      for: """
        duration: 2m
        regions: ["aws:eu-west-1", "aws:us-east-1", "aws:us-west-2"]
        groups: [{ name: local, perRegion: 1 }]
        federation:
          preset: lighthouse
          nameTTL: 80s
          services:
            - { name: queue, headless: true, endpoints: { "aws:us-east-1": 2, "aws:us-west-2": 2 } }
        load: [{ from: "aws:eu-west-1", operation: call, arrivals: { poisson: 10/s } }]
        faults: [{ at: 20s, kind: endpoints, service: queue, group: "aws:us-east-1", ready: 0 }]
        """)
    XCTAssertEqual(tried.flatMap(\.set).filter { $0.contains("globalBalancer") }, [])
  }

  func testASlowLeaderIsReplaced() throws {
    try expect(
      "transferLeader",
      for: """
        duration: 90s
        regions: [dc]
        groups: [{ name: etcd, members: { dc: 5 } }]
        load: [{ from: dc, members: leader, arrivals: { poisson: 10/s } }]
        faults: [{ at: 10s, for: 70s, kind: slowDisk, target: leader, extra: 200ms }]
        """)
  }

  func testAPrimaryMovesToItsCallers() throws {
    try expect(
      #"db.regions=["aws:eu-west-1""#,
      for: """
        duration: 30s
        \(Self.twoClusters)
        services:
          - { name: web, replicas: 4, dependsOn: db }
          - { name: db, replication: managed, regions: ["aws:us-east-1", "aws:eu-west-1"] }
        load: [{ from: "aws:eu-west-1", operation: call, arrivals: { poisson: 10/s } }]
        """)
  }

  func testLostWritesNeedSynchronousReplication() throws {
    try expect(
      "synchronous=true",
      for: """
        duration: 3m
        kubernetes:
          controlPlane: { "aws:eu-west-1": 1, "aws:us-east-1": 1, "aws:us-west-2": 1 }
          nodes: 6
          podsPerNode: 0
        services: [{ name: db, replicas: 3, replication: lock, replicationLag: 3s }]
        load: [{ from: "aws:eu-west-1", operation: call, arrivals: { poisson: 10/s } }]
        faults: [{ at: 30s, kind: nodeLoss, service: db }]
        """)
  }

  func testClientsOfALostClusterFailOver() throws {
    try expect(
      "failover=true",
      for: """
        duration: 1m
        regions: ["aws:eu-west-1", "aws:us-east-1", "aws:us-west-2"]
        groups: [{ name: local, perRegion: 1 }]
        federation: { strategy: peerWatch, conflicts: lastWriter }
        load: [{ from: everywhere, arrivals: { poisson: 5/s }, timeout: 1s }]
        faults: [{ at: 10s, for: 40s, kind: regionLoss, region: "aws:us-east-1" }]
        """)
  }

  func testTwoWaitsThatNeverEndAreBothRemoved() throws {
    try expect(
      "promoteAfter=",
      for: """
        duration: 5m
        \(Self.twoClusters)
        services:
          - { name: web, replicas: 4, dependsOn: db }
          - { name: db, replication: managed, regions: ["aws:eu-west-1", "aws:us-east-1"] }
        load: [{ from: "aws:eu-west-1", operation: call, arrivals: { poisson: 10/s } }]
        faults: [{ at: 20s, kind: regionLoss, region: "aws:eu-west-1" }]
        """)
  }
}
