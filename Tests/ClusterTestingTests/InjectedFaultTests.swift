import ClusterTesting
import FedsimTestSupport
import XCTest

/// `TestCluster.inject`, and the diagram of a cluster.
final class InjectedFaultTests: XCTestCase {
  private let (n1, n2, n3): (NodeID, NodeID, NodeID) = (NodeID(0), NodeID(1), NodeID(2))

  private func ledByN1() throws -> TestCluster<EtcdMember> {
    var etcd = try TestCluster(EtcdMember.self, options: .init(), members: 3)
    try etcd.send(.admin(name: "campaign", node: n1, value: 0), to: n1)
    try etcd.run(for: .milliseconds(300))
    return etcd
  }

  /// Injects `kind` with the amounts and words that it needs.
  private func inject<Node>(_ kind: FaultKind, on node: NodeID, in cluster: inout TestCluster<Node>)
  {
    let isEtcd = Node.self == EtcdMember.self
    let numbers: [FaultKind: FaultNumbers] = [
      .delay: [.addNs: 300_000_000], .clockDrift: [.driftPPM: 400],
      .bandwidth: [.bytesPerSecond: 500],
      .clockStep: [.stepNs: 1_000_000_000], .clockJump: [.stepNs: 1_000_000_000],
      .upgrade: [.value: 1], .overload: [.ratePerSecond: 20],
    ]
    let words: [FaultKind: [String]] = [
      .filter: isEtcd ? ["MsgApp", "MsgHeartbeat"] : ["events", "bookmark", "ping"],
      .crashAtStep: ["after", "send"], .admin: ["transfer"],
      .upgrade: [isEtcd ? "preVote" : "startsCurrent"],
    ]
    cluster.inject(kind, .nodes([node]), numbers: numbers[kind] ?? [:], words: words[kind] ?? [])
  }

  private func recover<Node>(_ cluster: inout TestCluster<Node>) {
    cluster.heal()
    cluster.inject(.restart, .all)
  }

  func testEtcdRecoversFromEveryKindOfFault() throws {
    for kind in FaultKind.allCases {
      var etcd = try ledByN1()
      inject(kind, on: n2, in: &etcd)
      XCTAssertEqual(try etcd.send(.put(key: 0, value: 1), to: n1), .done, "\(kind)")
      try etcd.run(for: .milliseconds(300))
      recover(&etcd)
      try etcd.run(
        until: { $0.map { $0.value(ofKey: 0) } == [1, 1, 1] }, within: .seconds(10))
    }
  }

  /// Begins random faults, which no check may take for a bug, and ends them all.
  private func takeRandomSteps<Node>(in cluster: inout TestCluster<Node>, seed: UInt64) throws {
    var draws = Draws(seed: seed, .swarm, 0)
    // No protocol survives a disk that ignores syncs.
    let kinds = FaultKind.allCases.filter { $0 != .diskLies }
    for _ in 0..<30 {
      let node = NodeID(Int(draws.below(UInt64(cluster.nodes.memberCount))))
      switch draws.below(8) {
      case 0, 1: inject(kinds[Int(draws.below(UInt64(kinds.count)))], on: node, in: &cluster)
      case 2: cluster.heal()
      case 3: cluster.crash(node)
      case 4: cluster.restart(node)
      case 5: try cluster.run(for: .milliseconds(Int64(draws.below(6_000))))
      default: try cluster.send(.put(key: node.index, value: 1), to: node, timeout: .seconds(1))
      }
    }
    recover(&cluster)
  }

  func testRandomFaultsRaiseNoFalseAlarm() throws {
    for seed in 1...LongRun.choose(quick: UInt64(1), sample: 2, long: 40) {
      var etcd = try TestCluster(EtcdMember.self, options: .init(), regions: .any(3), seed: seed)
      try takeRandomSteps(in: &etcd, seed: seed)
      try etcd.run(
        until: { $0.count == 3 && $0.allPairs { $0.appliedIndex == $1.lastIndex } },
        within: .seconds(30))
      for strategy in LongRun.cases(FederatedCluster.Strategy.allCases) {
        var clusters = try TestCluster(FederatedCluster.self, options: .init(strategy), seed: seed)
        try takeRandomSteps(in: &clusters, seed: seed)
        try clusters.run(for: .seconds(2))
        XCTAssertEqual(try clusters.send(.put(key: 0, value: 2), to: n1), .done)
        try clusters.run(
          until: { $0.count { $0.value(ofObject: 0) == 2 } >= 2 }, within: .seconds(20))
      }
    }
  }

  /// A cluster that hears from no other may be cut off itself, so it rightly names all of them.
  func testASilentPeerDoesNotMakeALookupOfADeadClusterAViolation() throws {
    for kind in [FaultKind.pause, .filter, .clockFreeze, .diskStall, .bandwidth] {
      var clusters = try TestCluster(FederatedCluster.self, options: .init(.peerWatch))
      try clusters.run(for: .seconds(1))
      try clusters.withdraw(from: n1)
      inject(kind, on: n2, in: &clusters)
      clusters.crash(n3)
      try clusters.run(for: .seconds(8))
      clusters.heal()
      try clusters.run(until: { $0.resolve(from: n1) == [n2] }, within: .seconds(10))
    }
  }

  func testOneDirectionOfALinkCanHoldMessagesUntilHeal() throws {
    var etcd = try ledByN1()
    etcd.inject(.clog, .links([Link(from: n2, to: n1), Link(from: n3, to: n1)]))
    XCTAssertNil(try etcd.send(.put(key: 0, value: 1), to: n1, timeout: .milliseconds(200)))
    let leader = try XCTUnwrap(etcd.nodes[n1])
    XCTAssertEqual(etcd.nodes.map(\.lastIndex), Array(repeating: leader.commitIndex + 1, count: 3))
    // The acknowledgments arrive at once, without a retransmission.
    etcd.heal()
    try etcd.run(until: { $0[n1]?.commitIndex == leader.lastIndex }, within: .microseconds(1))
  }

  func testAFilterDropsOnlyItsKindOfMessage() throws {
    var etcd = try ledByN1()
    etcd.inject(.filter, .all, words: ["MsgApp"])
    XCTAssertNil(try etcd.send(.put(key: 0, value: 1), to: n1))
    XCTAssertEqual(etcd.nodes.filter(\.isLeader).map(\.id), [n1], "heartbeats still arrive")
  }

  func testHealCancelsWhatIsStillToComeButStartsNoNode() throws {
    var etcd = try ledByN1()
    etcd.inject(.crashAtStep, .nodes([n1]), words: ["before", "sync"])
    etcd.inject(.diskFull, .nodes([n2]), numbers: [.count: 1])
    etcd.inject(.upgrade, .all, words: ["preVote"])
    etcd.inject(.overload, .all)
    etcd.inject(.crash, .nodes([n3]))
    etcd.heal()
    XCTAssertEqual(try etcd.send(.put(key: 0, value: 1), to: n1), .done)
    let index = etcd.nodes[n1]?.lastIndex
    try etcd.run(for: .seconds(3))
    XCTAssertEqual(etcd.nodes.map(\.lastIndex), [index, index])
  }

  func testAFaultThatCannotWorkIsExplained() throws {
    let steps: [(String, (inout TestCluster<EtcdMember>) -> Void)] = [
      ("give .addNs or", { $0.inject(.delay, .all) }),
      ("no running node has been one", { $0.inject(.pause, .leader) }),
      ("targets n4", { $0.inject(.pause, .nodes([NodeID(3)])) }),
      ("targets no node", { $0.inject(.pause, .nodes([])) }),
      ("targets no link", { $0.inject(.cut, .groups([[NodeID(0)]])) }),
      ("must list message kinds", { $0.inject(.filter, .all) }),
      ("takes no words", { $0.inject(.cut, .all, words: ["MsgApp"]) }),
      ("no option named speed", { $0.inject(.upgrade, .all, words: ["speed"]) }),
      ("only in the trials", { $0.inject(.cut, .trigger) }),
    ]
    for (text, step) in steps {
      var etcd = try TestCluster(EtcdMember.self, options: .init())
      step(&etcd)
      XCTAssertThrowsError(try etcd.run(for: .zero), text) {
        XCTAssert($0 is InvalidTrial && "\($0)".contains(text), "\($0)")
      }
    }
  }

  func testPrintingShowsTheElectionAndDoesNotChangeTheRun() throws {
    var (etcd, twin) = (try ledByN1(), try ledByN1())
    for value in 1...40 as ClosedRange<Int64> {
      try etcd.send(.put(key: 0, value: value), to: n1)
      try twin.send(.put(key: 0, value: value), to: n1)
    }
    XCTAssertEqual("\(etcd)", "\(twin)")
    etcd.inject(.pause, .leader)
    etcd.crash(n3)
    let text = "\(etcd)"
    for part in ["n3: down", "f1 pause n1 at", "n1 L1 last", "MsgVoteResp", "follower in term"] {
      XCTAssert(text.contains(part), "\(part) is missing from\n\(text)")
    }
    XCTAssertLessThan(text.split(separator: "\n").count, 120, text)
  }
}
