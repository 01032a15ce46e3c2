import FedsimClusterImport
import XCTest

/// An import promises no more than its input.
final class CautiousImportTests: XCTestCase {
  private typealias M = Manifests

  private static let region: String = "topology.kubernetes.io/region"
  private static let zone: String = "topology.kubernetes.io/zone"

  /// Imports four instances, of which three are in one region unless there is only one.
  private func database(_ keys: String, hasSecondRegion: Bool = true) throws -> ImportedScenario {
    let regions = [("us-east-1", [1, 1, 1])] + (hasSecondRegion ? [("us-west-2", [1])] : [])
    return try imported(
      M.nodes(regions), M.served("web", container: M.env(["HOST": "pg-rw"]), isExposed: true),
      M.object("Cluster", "pg", "spec: { instances: 4, \(keys) }", api: "postgresql.cnpg.io/v1"))
  }

  private func constraint(_ labels: String...) -> String {
    "maxSyncReplicas: 1, postgresql: { syncReplicaElectionConstraint: { enabled: true, "
      + "nodeLabelsAntiAffinity: \(labels) } }"
  }

  private func synchronous(_ keys: String) -> String {
    "postgresql: { synchronous: { method: any, \(keys) } }"
  }

  /// The right answers follow CloudNativePG's pkg/postgres/replication.
  func testLocalStandbysConfirmWhereverTheOperatorLetsThem() throws {
    let regionKey = "nodeFailureDomainKeys: [\(Self.region)]"
    let rows: [(keys: String, confirmsLocally: Bool)] = [
      (constraint(Self.region), false), (constraint(Self.region, Self.zone), true),
      (constraint(Self.zone), true), ("maxSyncReplicas: 2", true), ("maxSyncReplicas: 3", false),
      (synchronous("number: 2"), true), (synchronous("number: 3"), false),
      (synchronous("number: 3") + ", affinity: { nodeSelector: { a: b } }", true),
      (synchronous("number: 1, " + regionKey), false),
      (synchronous("number: 2, " + regionKey), true),
      (synchronous("number: 2, dataDurability: preferred, " + regionKey), false),
      (synchronous("number: 1, nodeFailureDomainKeys: [\(Self.region), \(Self.zone)]"), true),
    ]
    for (keys, confirmsLocally) in rows {
      try assertValues(
        database(keys),
        [
          "services.pg.synchronous": "true",
          "services.pg.synchronousStandby": confirmsLocally ? "any" : nil,
        ])
    }
    let withoutCandidate = try database(constraint(Self.region), hasSecondRegion: false)
    try assertValues(withoutCandidate, ["services.pg.synchronous": nil])
    assertWarns(withoutCandidate, "no standby is in another region")
  }

  func testAnUnknownKeyOfSynchronousIsNamed() throws {
    assertWarns(try database(synchronous("number: 1, rackKeys: [a]")), "synchronous.rackKeys")
    XCTAssertEqual(try database(synchronous("number: 1")).warnings, [])
  }

  func testMembersThatEtcdctlCouldNotReachCount() throws {
    let addresses: [(Int) -> String] = [
      { "https://192.0.2.\($0):2379" }, { "127.0.0.1:\($0)2379" },
      { "http://etcd.example:\($0)2379" },
    ]
    for address in addresses {
      let errors = (4...5).map {
        "Failed to get the status of endpoint \(address($0)) (context deadline exceeded)\n"
      }
      let rows = (1...3).map {
        "\(address($0)), \($0)111aaaa1111aaaa, 3.5.17, 90 MB, \($0 == 1), false, 6, 6009, 6009, \n"
      }
      for lines in [errors + rows, rows + errors, errors + rows + errors + rows] {
        let result = try imported(lines.joined())
        try assertValues(result, ["groups.0.members": "{site-1:5}"])
        assertWarns(result, "only 3 of 5 members")
        XCTAssertFalse(result.warnings.joined().contains("wrapped"))
      }
    }
  }
}
