import ClusterTesting
import FedsimFederationSubject
import FedsimRaftSubject
import FedsimTestSupport
import XCTest

/// etcd and the federation under faults that a test chooses, in a `TrialSource` or a `TestCluster`.
final class ScriptedSubjectTests: XCTestCase {
  private struct Script: TrialSource {
    var fault: Fault

    func trial(seed: UInt64, _ configuration: SimulationConfiguration) -> Trial {
      var trial = DefaultTrialSource().trial(seed: seed, configuration)
      trial.faults = FaultPlan([fault])
      return trial
    }
  }

  private func script(_ fault: Fault) -> (inout SimulationConfiguration) -> Void {
    {
      ($0.members, $0.source, $0.fixtures) = (3...3, Script(fault: fault), .none)
      ($0.duration, $0.shrinkLimit) = (.seconds(6), 0)
      $0.checks.remove(.deterministic)
    }
  }

  private let start: FaultStart = .at(.zero + .seconds(2))

  func testEveryFederationConvergesAfterAScriptedFault() throws {
    let cut = Fault(id: 1, .cut, .nodes([NodeID(2)]), at: start, for: .seconds(3))
    let delay = Fault(
      id: 1, .delay, .all, at: start, numbers: [.addNs: 20_000_000_000, .ordered: 1])
    for strategy in LongRun.cases(FederatedCluster.Strategy.allCases) {
      for fault in LongRun.isFull ? [cut, delay] : [cut] {
        let summary = try simulate(
          FederatedCluster.self, options: .init(strategy), runs: 1, script(fault))
        XCTAssertFalse(summary.unseen.contains("trials in which all clusters converged"))
      }
    }
  }

  func testEtcdKeepsItsOperationsAndComparesItsLogsUnderAnotherSource() throws {
    try LongRun.require()
    let cut = Fault(id: 1, .cut, .leader, at: .when(.leaderElected(1)), for: .seconds(2))
    let summary = try simulate(EtcdMember.self, options: .init(), runs: 1, script(cut))
    XCTAssertEqual(summary.counts.operationsUnsupported, 0)
    XCTAssertGreaterThan(summary.counts.operationsCustom, 0)
    XCTAssertFalse(summary.description.contains("L4"), summary.description)
    XCTAssertFalse(summary.description.contains("electionDeadline"), summary.description)
  }

  /// Before the first election, the target `leader` can hit a follower that has served a client.
  func testACutOfTheLeaderBeforeTheElectionIsNotChecked() throws {
    try LongRun.require()
    let cut = Fault(id: 1, .cut, .leader, at: .at(.zero + .seconds(1)), for: .seconds(1))
    XCTAssertThrowsError(
      try simulate(EtcdMember.self, options: .init(), runs: 8) {
        script(cut)(&$0)
        ($0.duration, $0.clients, $0.load.customWeight) = (.seconds(2), 4...4, 100)
      }
    ) {
      XCTAssertGreaterThan(($0 as? UntestedSubject)?.summary.counts.faultsBegun ?? 0, 0, "\($0)")
    }
  }

  /// Takes random steps, with values that repeat, and then heals the cluster.
  private func takeRandomSteps<Node>(in cluster: inout TestCluster<Node>, seed: UInt64) throws {
    var draws = Draws(seed: seed, .swarm, 0)
    let count = cluster.nodes.memberCount
    for _ in 0..<40 {
      let (node, key) = (NodeID(Int(draws.below(UInt64(count)))), Int(draws.below(2)))
      let timeout = SimDuration.milliseconds(Int64(draws.below(3) * 200))
      switch draws.below(12) {
      case 0: cluster.isolate(node)
      case 1: cluster.crash(node)
      case 2, 3: cluster.restart(node)
      case 4: cluster.heal()
      case 5, 6: try cluster.run(for: .milliseconds(Int64(draws.below(2_000))))
      case 7: try cluster.send(.get(key: key), to: node, timeout: timeout)
      default:
        let value = Int64(draws.below(3)) * 35 - 35
        try cluster.send(.put(key: key, value: value), to: node, timeout: timeout)
      }
    }
    cluster.heal()
    for node in (0..<count).map({ NodeID($0) }) where cluster.nodes[node] == nil {
      cluster.restart(node)
    }
  }

  func testRandomScriptsRaiseNoFalseAlarmInEtcdAndEndInEqualLogs() throws {
    for seed in 1...LongRun.choose(quick: UInt64(1), sample: 4, long: 100) {
      var etcd = try TestCluster(
        EtcdMember.self, options: .init(), members: 3 + Int(seed % 3), regions: .any(3), seed: seed)
      try takeRandomSteps(in: &etcd, seed: seed)
      try etcd.run(
        until: {
          $0.allSatisfy { $0.appliedIndex > 0 } && $0.allPairs(satisfy: Self.haveEqualLogs)
        },
        within: .seconds(30))
    }
  }

  private static func haveEqualLogs(_ a: EtcdMember, _ b: EtcdMember) -> Bool {
    a.appliedIndex == b.lastIndex && a.value(ofKey: 0) == b.value(ofKey: 0)
      && (0...a.lastIndex).allSatisfy { a.term(at: $0) != nil && a.term(at: $0) == b.term(at: $0) }
  }

  func testRandomScriptsRaiseNoFalseAlarmInAFederationAndConverge() throws {
    for strategy in LongRun.cases(FederatedCluster.Strategy.allCases) {
      for seed in 1...LongRun.choose(quick: UInt64(1), sample: 1, long: 20) {
        var clusters = try TestCluster(
          FederatedCluster.self, options: .init(strategy), regions: .any(3), seed: seed)
        try takeRandomSteps(in: &clusters, seed: seed)
        // In a trial, 35 would delete the object and drain a cluster.
        try clusters.run(for: .seconds(1))
        XCTAssertEqual(try clusters.send(.put(key: 0, value: 35), to: NodeID(0)), .done)
        // A hub leaves out one member cluster.
        try clusters.run(
          until: { $0.count { $0.value(ofObject: 0) == 35 } >= 2 }, within: .seconds(15))
      }
    }
  }

  func testARestartedHubLeavesObjectsWhereTheyAre() throws {
    for strategy in [FederatedCluster.Strategy.hubPull, .pushedKarmada] {
      for seed in 1...LongRun.choose(quick: UInt64(1), sample: 3, long: 20) {
        var clusters = try TestCluster(
          FederatedCluster.self, options: .init(strategy), members: 4, seed: seed)
        try clusters.send(.put(key: 0, value: 5), to: NodeID(0))
        try clusters.run(for: .seconds(2))
        let before = clusters.nodes.map { $0.value(ofObject: 0) == nil ? nil : Int64(7) }
        clusters.restart(NodeID(0))
        try clusters.send(.put(key: 0, value: 7), to: NodeID(0))
        try clusters.run(for: .seconds(5))
        XCTAssertEqual(clusters.nodes.map { $0.value(ofObject: 0) }, before, "seed \(seed)")
        XCTAssertThrowsError(try clusters.run(until: { _ in false }, within: .zero)) {
          XCTAssertTrue("\($0)".contains("n1: holds [k0 = 7]"), "\($0)")
        }
      }
    }
  }

  func testASpareCanJoinEtcd() throws {
    var etcd = try TestCluster(EtcdMember.self, options: .init()) { $0.spares = 1 }
    try etcd.run(for: .seconds(3))
    let (leader, spare) = (try XCTUnwrap(etcd.nodes.first(where: \.isLeader)).id, NodeID(3))
    try etcd.send(.put(key: 0, value: 1), to: leader)
    for command in ["addLearner", "promote"] {
      XCTAssertEqual(try etcd.send(.admin(name: command, node: spare, value: 0), to: leader), .done)
      try etcd.run(for: .seconds(1))
    }
    XCTAssertEqual(etcd.nodes[spare]?.role, .follower)
    XCTAssertEqual(etcd.nodes[spare]?.value(ofKey: 0), 1)
  }

  func testAClusterFindsAMutantOfEtcd() throws {
    var options = EtcdMember.Options()
    options.mutants = [try XCTUnwrap(Catalogue[named: "voteBeforeSync"])]
    var etcd = try TestCluster(EtcdMember.self, options: options)
    XCTAssertThrowsError(try etcd.run(for: .seconds(3))) {
      XCTAssertEqual(($0 as? Counterexample)?.finding.invariant, "S2", "\($0)")
      XCTAssertTrue("\($0)".contains("MsgVote"), "\($0)")
    }
  }

  func testAClusterWithoutALeaderIsNoViolation() throws {
    let far = TrialRegions.roundTrips(in: .seconds(1) ... .seconds(1))
    var etcd = try TestCluster(
      EtcdMember.self, options: .init(electionTimeout: .milliseconds(50)), regions: far)
    try etcd.run(for: .seconds(1))
    XCTAssertNotEqual(try etcd.send(.put(key: 0, value: 1), to: NodeID(0)), .done)
  }

  func testKeysAndValuesThatASubjectCannotStoreAreRefused() throws {
    var etcd = try TestCluster(EtcdMember.self, options: .init())
    var clusters = try TestCluster(FederatedCluster.self, options: .init(.gossip))
    for command in [ClientCommand.get(key: -1), .put(key: 1_000, value: 1)] {
      XCTAssertThrowsError(try etcd.send(command, to: NodeID(0))) { XCTAssert($0 is InvalidTrial) }
    }
    for command in [ClientCommand.get(key: -1), .get(key: 6), .put(key: 0, value: 1 << 40)] {
      XCTAssertThrowsError(try clusters.send(command, to: NodeID(0))) {
        XCTAssert($0 is InvalidTrial)
      }
    }
  }
}
