import ClusterTesting
import FedsimTestSupport
import XCTest

/// The operator's commands to etcd, and the steps of a federation, in a `TestCluster`.
final class OperatorStepTests: XCTestCase {
  private let (n1, n2, n3): (NodeID, NodeID, NodeID) = (NodeID(0), NodeID(1), NodeID(2))
  private let spare: NodeID = NodeID(3)

  private func ledByN1(spares: Int = 0) throws -> TestCluster<EtcdMember> {
    var etcd = try TestCluster(EtcdMember.self, options: .init()) { $0.spares = spares }
    try etcd.send(command("campaign", n1), to: n1)
    try etcd.run(for: .milliseconds(300))
    return etcd
  }

  private func command(_ name: String, _ node: NodeID) -> ClientCommand {
    .admin(name: name, node: node, value: 0)
  }

  func testATransferIsDoneOnlyOnceItsTargetLeads() throws {
    var etcd = try ledByN1()
    XCTAssertEqual(try etcd.send(command("transfer", n1), to: n1), .done)
    XCTAssertEqual(try etcd.send(command("transfer", n2), to: n1), .done)
    XCTAssertEqual(etcd.nodes.filter(\.isLeader).map(\.id), [n2])
    XCTAssertEqual(try etcd.send(command("transfer", n3), to: n1), .refused)
    etcd.crash(n3)
    XCTAssertNil(try etcd.send(command("transfer", n3), to: n2))
    XCTAssertEqual(try etcd.send(.put(key: 0, value: 1), to: n2), .done)
  }

  func testARemovedMemberStopsAndCannotRestart() throws {
    for removed in [n1, n2] {
      var etcd = try ledByN1()
      XCTAssertEqual(try etcd.send(command("remove", removed), to: n1), .done)
      let others = [n1, n2, n3].filter { $0 != removed }
      try etcd.run(until: { $0.ids == others }, within: .seconds(2))
      etcd.restart(removed)
      try etcd.run(for: .seconds(4))
      XCTAssertEqual(etcd.nodes.map(\.voters), [others, others])
      XCTAssertEqual(try etcd.send(.put(key: 0, value: 1), to: n3), .done)
      try etcd.run(until: { $0.allSatisfy { $0.value(ofKey: 0) == 1 } }, within: .seconds(1))
    }
  }

  func testAMemberThatMissesItsRemovalStopsWhenItsPeersRefuseIt() throws {
    var etcd = try ledByN1()
    etcd.isolate(n2)
    XCTAssertEqual(try etcd.send(command("remove", n2), to: n1), .done)
    try etcd.run(for: .seconds(3))
    XCTAssertEqual(etcd.nodes[n2]?.voters, [n1, n2, n3])
    etcd.heal()
    try etcd.run(until: { $0.ids == [n1, n3] }, within: .seconds(4))
  }

  func testALearnerDoesNotVoteAndStopsWhenItIsRemoved() throws {
    var etcd = try ledByN1(spares: 1)
    XCTAssertEqual(try etcd.send(command("addLearner", spare), to: n1), .done)
    try etcd.run(for: .milliseconds(500))
    XCTAssertEqual(etcd.nodes.map(\.voters), Array(repeating: [n1, n2, n3], count: 4))
    XCTAssertEqual(try etcd.send(command("remove", spare), to: n1), .done)
    try etcd.run(until: { $0[spare] == nil }, within: .seconds(2))
  }

  /// A learner never campaigns, so only its attempts to reconnect reach its former peers.
  func testALearnerThatMissesItsRemovalStopsWhenItReconnects() throws {
    for isCrashed in [false, true] {
      var etcd = try ledByN1(spares: 1)
      XCTAssertEqual(try etcd.send(command("addLearner", spare), to: n1), .done)
      try etcd.run(for: .seconds(1))
      if isCrashed { etcd.crash(spare) } else { etcd.isolate(spare) }
      XCTAssertEqual(try etcd.send(command("remove", spare), to: n1), .done)
      try etcd.run(for: .seconds(3))
      if isCrashed { etcd.restart(spare) } else { etcd.heal() }
      XCTAssertNotNil(etcd.nodes[spare])
      try etcd.run(until: { $0.ids == [n1, n2, n3] }, within: .seconds(3))
    }
  }

  func testAWithdrawalSurvivesARestartAndAnExportUndoesIt() throws {
    let sharing = FederatedCluster.Strategy.allCases.filter { $0 != .hubPull && $0 != .hubPush }
    for strategy in LongRun.cases(sharing) {
      var clusters = try TestCluster(FederatedCluster.self, options: .init(strategy))
      // The first export is not committed yet.
      XCTAssertEqual(try clusters.withdraw(from: n3), .done)
      XCTAssertEqual(try clusters.withdraw(from: n3), .done)
      clusters.restart(n3)
      try clusters.run(for: .seconds(4))
      let others = strategy == .karmada || strategy == .pushedKarmada ? [n2] : [n1, n2]
      XCTAssertEqual(clusters.resolve(from: n2), others, "\(strategy)")
      XCTAssertEqual(clusters.resolve(from: n3), others, "\(strategy)")
      XCTAssertEqual(try clusters.export(from: n3), .done)
      try clusters.run(until: { $0.resolve(from: n2) == others + [n3] }, within: .seconds(5))
      try clusters.withdraw(from: n3)
      try clusters.run(until: { $0.resolve(from: n2) == others }, within: .seconds(5))
    }
  }

  /// The guide says under which strategies a lookup stops naming a cluster that has crashed.
  func testOnlySomeStrategiesNoticeADeadCluster() throws {
    let noticing: [FederatedCluster.Strategy] = [.peerWatch, .snapshotDiff]
    for strategy in LongRun.cases(FederatedCluster.Strategy.allCases) {
      var clusters = try TestCluster(FederatedCluster.self, options: .init(strategy))
      try clusters.run(for: .seconds(2))
      let wasNamed = clusters.resolve(from: n2).contains(n3)
      XCTAssertEqual(wasNamed, strategy != .hubPull && strategy != .hubPush, "\(strategy)")
      clusters.crash(n3)
      try clusters.run(for: .seconds(10))
      XCTAssertEqual(clusters.resolve(from: n3), [])
      let isNamed = clusters.resolve(from: n2).contains(n3)
      XCTAssertEqual(isNamed, wasNamed && !noticing.contains(strategy), "\(strategy)")
    }
  }

  func testOnlyTheOwnerDeletesAnObjectAndItsCopiesFollow() throws {
    for strategy in LongRun.cases(FederatedCluster.Strategy.allCases) {
      var clusters = try TestCluster(FederatedCluster.self, options: .init(strategy))
      func awaitCopies(_ counts: ClosedRange<Int>) throws {
        try clusters.run(
          until: { counts ~= $0.count { $0.value(ofObject: 0) != nil } }, within: .seconds(5))
      }
      XCTAssertEqual(try clusters.delete(object: 0, in: n1), .done, "there is none yet")
      for _ in 0..<2 {
        try clusters.send(.put(key: 0, value: 1), to: n1)
        try awaitCopies(2...3)
        XCTAssertEqual(try clusters.delete(object: 0, in: n2), .notLeader(hint: n1))
        XCTAssertEqual(try clusters.delete(object: 0, in: n1), .done)
        try awaitCopies(0...0)
      }
    }
  }

  func testAStepThatAClusterCannotTakeIsExplained() throws {
    var clusters = try TestCluster(FederatedCluster.self, options: .init(.karmada))
    XCTAssertThrowsError(try clusters.export(from: n1)) { XCTAssert("\($0)".contains("a hub")) }
    XCTAssertThrowsError(try clusters.withdraw(from: spare)) { XCTAssert($0 is InvalidTrial) }
    XCTAssertThrowsError(try clusters.delete(object: 6, in: n1)) {
      XCTAssert("\($0)".contains("must be 0 to 5"), "\($0)")
    }
  }

  func testTheDiagramOfAFederationHasNoRaftAndNoRawValues() throws {
    var clusters = try TestCluster(FederatedCluster.self, options: .init(.peerWatch))
    try clusters.run(for: .milliseconds(100))
    try clusters.withdraw(from: n2)
    try clusters.run(for: .milliseconds(100))
    let text = "\(clusters)"
    for part in ["n1: holds [], has discovered [n1, n3]", "withdraw n2", "events changes["] {
      XCTAssert(text.contains(part), "\(part) is missing from\n\(text)")
    }
    XCTAssertFalse(text.contains("rawValue") || text.contains("follower"), text)
  }
}
