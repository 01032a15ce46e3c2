import ClusterTesting
import FedsimTestSupport
import XCTest

/// The examples of the guide's page on `ClusterTesting`.
final class ClusterGuideTests: XCTestCase {
  func testTheGuideQuotesTheShrunkFailure() throws {
    try LongRun.requireFull()
    var report = ""
    XCTAssertThrowsError(try breakTheTest()) { report = "\($0)" }
    let path = "Sources/Testing/Guide/clusters.md"
    let quoted = try Repository.text(of: path).components(separatedBy: "```text\n")[1]
    let lines = quoted.components(separatedBy: "```")[0].split(separator: "\n")
    for line in lines where line != "..." {
      XCTAssertTrue(report.contains(line), "\(path) quotes '\(line)', but the report is\n\(report)")
    }
  }

  private func breakTheTest() throws {
    let folder = Repository.root.appending(path: "Tests/ClusterTestingTests/Fixtures")
    defer { try? FileManager.default.removeItem(at: folder) }
    let oneLeader = ClusterInvariant<EtcdMember>.always("one leader", showing: \.term) { members in
      members.count { $0.isLeader } <= 1
    }
    try simulate(EtcdMember.self, options: .init(), invariants: [oneLeader]) {
      $0.regions = ["us-east-1", "us-west-2", "eu-west-1"]
    }
  }

  func testACutOffLeaderLosesItsWrite() throws {
    var etcd = try TestCluster(EtcdMember.self, options: .init(), members: 3)
    try etcd.run(until: { $0.contains { $0.isLeader } }, within: .seconds(5))
    let old = try XCTUnwrap(etcd.nodes.first { $0.isLeader }).id
    etcd.isolate(old)
    XCTAssertNil(try etcd.send(.put(key: 0, value: 1), to: old))  // There is no answer.
    try etcd.run(for: .seconds(4))
    let new = try XCTUnwrap(etcd.nodes.first { $0.isLeader }).id
    XCTAssertEqual(try etcd.send(.put(key: 0, value: 2), to: new), .done)
    etcd.heal()
    try etcd.run(for: .seconds(1))
    XCTAssertEqual(etcd.nodes.map { $0.value(ofKey: 0) }, [2, 2, 2])
  }

  func testTheSecondExample() throws {
    try LongRun.requireFull()
    try testFederationWritesFaster()
  }

  private func testFederationWritesFaster() throws {
    let regions: TrialRegions = ["us-east-1", "us-west-2", "eu-west-1"]
    let etcd = try simulate(EtcdMember.self, options: .init()) { $0.regions = regions }
    let federation = try simulate(FederatedCluster.self, options: .init(.peerWatch)) {
      $0.regions = regions
    }
    XCTAssertLessThan(
      try XCTUnwrap(federation.latency(.p50, from: "eu-west-1")) * 10,
      try XCTUnwrap(etcd.latency(.p50, from: "eu-west-1")))
  }
}
