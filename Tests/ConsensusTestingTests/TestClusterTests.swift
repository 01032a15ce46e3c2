import ConsensusTesting
import XCTest

/// A `TestCluster` with a user's own protocol.
final class TestClusterTests: XCTestCase {
  private typealias Raft = BlockingStorageAdapter<SmallRaft>

  private let (first, second) = (NodeID(0), NodeID(1))

  private func raftWithLeader() throws -> (cluster: TestCluster<Raft>, leader: NodeID) {
    var raft = try TestCluster(Raft.self, options: .init())
    try raft.run(for: .seconds(2))
    let leader = zip(raft.nodes.ids, raft.nodes).first { $1.probe?.role == .leader }
    return (raft, try XCTUnwrap(leader).0)
  }

  private func failure(_ body: () throws -> Void) throws -> Counterexample {
    var found: (any Error)?
    XCTAssertThrowsError(try body()) { found = $0 }
    return try XCTUnwrap(found as? Counterexample, "\(found as Any)")
  }

  func testTimePassesOnlyAsAskedAndARequestIsSentOnce() throws {
    let regions = TrialRegions.roundTrips([("a", "b", .milliseconds(80))])
    let echo: Quirky.Options = { calls, _, _ in .custom(Int64(calls)) }
    var cluster = try TestCluster(Quirky.self, options: echo, members: 2, regions: regions)
    try cluster.run(for: .milliseconds(1_234))
    XCTAssertEqual(cluster.nodes.now, .zero + .milliseconds(1_234))
    XCTAssertEqual(try cluster.send(.custom(0, argument: 0), to: second), .notLeader(hint: first))
    // The client is beside its node: 0.5 ms of network and 0.1 ms of its own in each direction.
    XCTAssertEqual(cluster.nodes.now, .zero + .microseconds(1_235_200))
    try cluster.run(for: .seconds(60))
    XCTAssertEqual(try cluster.send(.custom(0, argument: 0), to: first), .custom(1))
    XCTAssertNil(try cluster.send(.custom(0, argument: 0), to: first, timeout: .zero))
    XCTAssertEqual(try cluster.send(.custom(0, argument: 0), to: first), .custom(3))
    cluster.crash(first)
    XCTAssertEqual(cluster.nodes.ids, [second])
    XCTAssertEqual(try cluster.send(.custom(0, argument: 0), to: first), .refused)
  }

  func testALostWriteFailsWithADiagramAndEndsTheCluster() throws {
    func restartAndRead(syncs: Bool, seed: UInt64) throws {
      var store = try TestCluster(
        BlockingStorageAdapter<Store>.self, options: .init(syncs: syncs), members: 1, seed: seed)
      try store.send(.put(key: 0, value: 7), to: first)
      store.restart(first)
      do {
        try store.send(.get(key: 0), to: first)
      } catch {
        XCTAssertThrowsError(try store.run(for: .zero))
        throw error
      }
    }
    for seed in 1...20 as ClosedRange<UInt64> { try restartAndRead(syncs: true, seed: seed) }
    let example = try failure {
      for seed in 1...20 as ClosedRange<UInt64> { try restartAndRead(syncs: false, seed: seed) }
    }
    XCTAssertEqual(example.finding.invariant, "Linearizability")
    for part in ["TestClusterTests.swift:", "CRASH f1", "put k0 7", "rerun     swift test"] {
      assertMentions(example, part)
    }
  }

  func testAMissedDeadlineShowsTheLostMessagesAndTheClusterContinues() throws {
    var (raft, leader) = try raftWithLeader()
    raft.isolate(leader)
    XCTAssertNil(try raft.send(.put(key: 0, value: 1), to: leader, timeout: .milliseconds(10)))
    let start = raft.nodes.now
    let example = try failure { try raft.run(until: { _ in false }, within: .milliseconds(100)) }
    XCTAssertEqual(example.finding.kind, .liveness)
    XCTAssertEqual(example.finding.time, start + .milliseconds(100))
    for part in ["within 100 ms", "f1 cut \(leader) at 2.000000 s", "put k0 1 unknown", "-x"] {
      assertMentions(example, part)
    }
    XCTAssertFalse(example.description.contains("not deterministic"), "\(example)")
    try raft.run(for: .seconds(1))
  }

  func testADiagramKeepsTheElectionAmongManyLaterAppends() throws {
    var (raft, leader) = try raftWithLeader()
    for value in 1...30 as ClosedRange<Int64> {
      try raft.send(.put(key: 0, value: value), to: leader)
    }
    let example = try failure { try raft.run(until: { _ in false }, within: .seconds(1)) }
    let votes = example.result.trace.filter { $0.kind == .receive && $0.text.contains("ote") }
    assertMentions(example, try XCTUnwrap(votes.last).text)
  }

  func testAnInvariantThatAFaultBreaksIsThrownByTheNextStep() throws {
    let complete = ClusterInvariant<Quirky>.always("all are up") {
      $0.now == .zero || $0.count == 3
    }
    var cluster = try TestCluster(Quirky.self, options: { _, _, _ in nil }, invariants: [complete])
    try cluster.run(for: .seconds(1))
    cluster.crash(second)
    cluster.restart(second)
    assertMentions(try failure { try cluster.run(for: .zero) }, "does not hold after n2 stopped")
  }

  func testAGroupStaysConnected() throws {
    var (raft, leader) = try raftWithLeader()
    raft.isolate(leader, NodeID((leader.index + 1) % 3))
    XCTAssertEqual(try raft.send(.put(key: 0, value: 1), to: leader), .done)
    raft.isolate(leader)
    XCTAssertNil(try raft.send(.put(key: 0, value: 2), to: leader))
  }

  func testACopyContinuesIndependently() throws {
    var (raft, leader) = try raftWithLeader()
    try raft.send(.put(key: 0, value: 1), to: leader)
    raft.restart(NodeID((leader.index + 1) % 3))
    var (twin, crashed) = (raft, raft)
    crashed.crash(leader)
    for value in 2...5 as ClosedRange<Int64> {
      XCTAssertEqual(try twin.send(.put(key: 0, value: value), to: leader), .done)
      XCTAssertEqual(try raft.send(.put(key: 0, value: value), to: leader), .done)
      XCTAssertEqual(twin.nodes.now, raft.nodes.now)
    }
    XCTAssertNil(crashed.nodes[leader])
  }

  func testAnActorCanBeDriven() throws {
    var cluster = try TestCluster(AsyncNodeAdapter<Replica>.self, options: .init())
    XCTAssertEqual(try cluster.send(.put(key: 0, value: 4), to: first), .done)
    cluster.crash(first)
    XCTAssertEqual(try cluster.send(.get(key: 0), to: second), .value(4))
  }

  func testImpossibleStepsAndSettingsAreExplained() throws {
    typealias Cluster = TestCluster<Quirky>
    let options: Quirky.Options = { _, _, _ in nil }
    let steps: [(String, (inout Cluster) throws -> Void)] = [
      ("there is no node n4", { $0.crash(NodeID(3)) }),
      ("there is no node n4", { try $0.send(.get(key: 0), to: NodeID(3)) }),
      ("cuts no link", { $0.isolate([]) }), ("cuts no link", { $0.isolate($0.nodes.ids) }),
      ("is -1 s, must be 0 to 1 hour", { try $0.run(for: .seconds(-1)) }),
      ("the timeout is", { try $0.send(.get(key: 0), to: NodeID(0), timeout: .seconds(4_000)) }),
    ]
    for (text, step) in steps {
      var cluster = try Cluster(Quirky.self, options: options)
      func stepAndRun() throws {
        try step(&cluster)
        try cluster.run(for: .zero)
      }
      XCTAssertThrowsError(try stepAndRun(), text) { assertMentions($0, text) }
    }
    let settings: [(String, (inout SimulationConfiguration) -> Void)] = [
      ("members is 0", { $0.members = 0...0 }), ("faultKinds has no", { $0.faultKinds = [] }),
      ("source has no", { $0.source = EditedSource() }), ("load,", { $0.load.keys = 5 }),
    ]
    for (text, change) in settings {
      XCTAssertThrowsError(try Cluster(Quirky.self, options: options, change), text) {
        assertMentions($0, text)
      }
    }
    let later = ClusterInvariant<Quirky>.eventually("later", within: .zero) { _ in true }
    XCTAssertThrowsError(try Cluster(Quirky.self, options: options, invariants: [later])) {
      assertMentions($0, "use run(until:within:)")
    }
  }

  func testARunThatReachesItsEventLimitIsUndecided() throws {
    var raft = try TestCluster(Raft.self, options: .init()) { $0.eventLimit = 100 }
    XCTAssertThrowsError(try raft.run(for: .seconds(60))) { XCTAssertTrue($0 is UndecidedRuns) }
  }
}
