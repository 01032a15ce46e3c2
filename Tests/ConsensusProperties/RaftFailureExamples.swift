import ClusterTesting
import XCTest

/// Three situations that Raft's rules exist for. Each test stages one of them step by step.
final class RaftFailureExamples: XCTestCase {
  private let (s1, s2, s3): (NodeID, NodeID, NodeID) = (NodeID(0), NodeID(1), NodeID(2))
  private let (s4, s5): (NodeID, NodeID) = (NodeID(3), NodeID(4))

  /// Lets `member` campaign until it wins, and stops at that instant. A member whose term is behind
  /// needs a second round.
  private func elect(_ member: NodeID, in etcd: inout TestCluster<EtcdMember>) throws {
    for _ in 0..<3 where etcd.nodes[member]?.isLeader != true {
      try etcd.send(.admin(name: "campaign", node: member, value: 0), to: member, timeout: .zero)
      try? etcd.run(until: { $0[member]?.isLeader == true }, within: .milliseconds(200))
    }
    try etcd.run(until: { $0[member]?.isLeader == true }, within: .zero)
  }

  /// Figure 8 of the Raft paper: an entry of an earlier term can be overwritten although a majority
  /// has it. A leader therefore commits only entries of its own term by counting replicas.
  func testFigure8() throws {
    var options = EtcdMember.Options(preVote: false, checkQuorum: false)
    options.maxSizePerMessage = 0
    var etcd = try TestCluster(EtcdMember.self, options: options, members: 5)
    try elect(s1, in: &etcd)
    try etcd.run(for: .milliseconds(200))

    // (a) S1 replicates an entry to S2 alone.
    etcd.isolate(s1, s2)
    XCTAssertNil(try etcd.send(.put(key: 0, value: 1), to: s1, timeout: .milliseconds(100)))
    let (index, first) = try XCTUnwrap(etcd.nodes[s1].map { ($0.lastIndex, $0.term) })

    // (b) S5 wins with the votes of S3 and S4, and appends another entry at that index.
    etcd.crash(s1)
    try elect(s5, in: &etcd)
    etcd.isolate(s5)
    try etcd.run(for: .milliseconds(100))
    let second = try XCTUnwrap(etcd.nodes[s5]?.term(at: index))

    // (c) S1 leads again, and copies its old entry to S3. That is a majority, but no commit.
    etcd.crash(s5)
    etcd.heal()
    etcd.restart(s1)
    etcd.isolate(s4)
    try etcd.run(for: .milliseconds(100))
    try elect(s1, in: &etcd)
    try etcd.run(until: { $0.count { $0.term(at: index) == first } == 3 }, within: .seconds(1))
    XCTAssertLessThan(try XCTUnwrap(etcd.nodes[s1]).commitIndex, index)

    // (d) S5 can still win, because its last entry has the higher term. It overwrites the entry.
    etcd.crash(s1)
    etcd.heal()
    etcd.restart(s5)
    try etcd.run(for: .milliseconds(100))
    try elect(s5, in: &etcd)
    try etcd.run(until: { $0.allSatisfy { $0.term(at: index) == second } }, within: .seconds(2))
  }

  /// A leader that pauses, as in a long garbage collection, still believes that it leads when it
  /// resumes. Its store is stale, so it must ask a quorum before it answers a read.
  func testAPausedLeaderServesNoStaleRead() throws {
    var etcd = try TestCluster(EtcdMember.self, options: .init(), members: 3)
    try elect(s1, in: &etcd)
    XCTAssertEqual(try etcd.send(.put(key: 0, value: 1), to: s1), .done)

    etcd.inject(.pause, .leader)
    try etcd.run(until: { $0.count { $0.isLeader } == 2 }, within: .seconds(10))
    let successor = try XCTUnwrap(etcd.nodes.first { $0.isLeader && $0.id != s1 })
    XCTAssertEqual(try etcd.send(.put(key: 0, value: 2), to: successor.id), .done)
    XCTAssertEqual(etcd.nodes[s1]?.value(ofKey: 0), 1, "a serializable read would be stale")

    etcd.heal()
    XCTAssertNotEqual(try etcd.send(.get(key: 0), to: s1), .value(1), "\(etcd)")
    try etcd.run(until: { $0[s1]?.value(ofKey: 0) == 2 }, within: .seconds(2))
  }

  /// A new member catches up as a learner, which counts in no quorum, before it replaces a voter.
  func testALearnerReplacesAMember() throws {
    var etcd = try TestCluster(EtcdMember.self, options: .init(), members: 3) { $0.spares = 1 }
    func change(_ command: String, _ member: NodeID) throws {
      XCTAssertEqual(try etcd.send(.admin(name: command, node: member, value: 0), to: s1), .done)
      try etcd.run(for: .seconds(2))
    }
    try elect(s1, in: &etcd)
    XCTAssertEqual(try etcd.send(.put(key: 0, value: 1), to: s1), .done)

    try change("addLearner", s4)
    XCTAssertEqual(etcd.nodes[s4]?.value(ofKey: 0), 1)
    XCTAssertEqual(etcd.nodes[s1]?.voters, [s1, s2, s3])
    try change("promote", s4)
    try change("remove", s2)
    XCTAssertEqual(etcd.nodes[s1]?.voters, [s1, s3, s4])
    XCTAssertNil(etcd.nodes[s2], "a removed member stops")

    // The new member now completes a quorum.
    etcd.crash(s3)
    XCTAssertEqual(try etcd.send(.put(key: 0, value: 2), to: s1), .done)
  }
}
