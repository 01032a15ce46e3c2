import ClusterTesting
import XCTest

/// What a federation does instead of Raft between regions: each cluster commits its own writes, and
/// the others copy them later.
final class FederationExamples: XCTestCase {
  private let regions: TrialRegions = ["us-east-1", "eu-west-1", "ap-northeast-1"]
  private let (virginia, ireland, tokyo) = (NodeID(0), NodeID(1), NodeID(2))

  func testACutOffClusterServesAStaleCopyAndThenConverges() throws {
    var clusters = try TestCluster(
      FederatedCluster.self, options: .init(.peerWatch), regions: regions)
    XCTAssertEqual(try clusters.send(.put(key: 0, value: 1), to: virginia), .done)
    try clusters.run(until: { $0[tokyo]?.value(ofObject: 0) == 1 }, within: .seconds(2))

    // Both sides stay available, which a Raft minority would not. The price is a stale read.
    clusters.isolate(tokyo)
    XCTAssertEqual(try clusters.send(.put(key: 0, value: 2), to: virginia), .done)
    try clusters.run(for: .seconds(5))
    XCTAssertEqual(try clusters.send(.get(key: 0), to: tokyo), .value(1))

    clusters.heal()
    try clusters.run(
      until: { $0.allSatisfy { $0.value(ofObject: 0) == 2 } }, within: .seconds(5))
  }

  /// A service fails over as soon as the other clusters notice that one has fallen silent.
  func testAServiceFailsOverToAnotherCluster() throws {
    var clusters = try TestCluster(
      FederatedCluster.self, options: .init(.peerWatch), regions: regions)
    try clusters.withdraw(from: tokyo)
    try clusters.run(for: .seconds(2))
    XCTAssertEqual(clusters.resolve(from: tokyo), [virginia, ireland])

    // Until its watch times out, Tokyo sends clients to a cluster that is down.
    clusters.crash(virginia)
    XCTAssertEqual(clusters.resolve(from: tokyo), [virginia, ireland])
    try clusters.run(until: { $0.resolve(from: tokyo) == [ireland] }, within: .seconds(4))

    clusters.restart(virginia)
    try clusters.run(
      until: { $0.resolve(from: tokyo) == [virginia, ireland] }, within: .seconds(5))
  }

  /// Without consensus, two writers could conflict. Each object therefore has one owner.
  func testOnlyTheOwnerAcceptsAWrite() throws {
    var clusters = try TestCluster(
      FederatedCluster.self, options: .init(.peerWatch), regions: regions)
    let response = try clusters.send(.put(key: 0, value: 1), to: tokyo)
    XCTAssertEqual(response, .notLeader(hint: virginia))
  }
}
