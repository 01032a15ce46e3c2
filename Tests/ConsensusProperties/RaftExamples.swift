import ClusterTesting
import XCTest

/// What Raft does, one example at a time. Each test drives a cluster of three etcd members, whose
/// election timeout is one second. Raft's safety and linearizability are checked throughout.
final class RaftExamples: XCTestCase {
  /// Runs until a member of a term above `term` is the leader, and returns that member.
  private func awaitLeader(in etcd: inout TestCluster<EtcdMember>, after term: UInt64 = 0) throws
    -> EtcdMember
  {
    func isNewLeader(_ member: EtcdMember) -> Bool { member.isLeader && member.term > term }
    try etcd.run(until: { $0.contains(where: isNewLeader) }, within: .seconds(10))
    return try XCTUnwrap(etcd.nodes.first(where: isNewLeader))
  }

  /// Members start as followers. The first one whose timeout expires asks the others for votes.
  func testAnElection() throws {
    var etcd = try TestCluster(EtcdMember.self, options: .init(), members: 3)
    XCTAssertEqual(etcd.nodes.map(\.role), [.follower, .follower, .follower])
    let first = try awaitLeader(in: &etcd)
    XCTAssertGreaterThan(etcd.nodes.now, .zero + .seconds(1))

    // Its heartbeats prevent further elections.
    try etcd.run(for: .seconds(5))
    XCTAssertEqual(etcd.nodes.map(\.term), [first.term, first.term, first.term])

    // Two of three members are still a majority, and elect a successor in a higher term.
    etcd.crash(first.id)
    let second = try awaitLeader(in: &etcd, after: first.term)
    etcd.restart(first.id)
    try etcd.run(for: .seconds(1))
    XCTAssertEqual(etcd.nodes.filter(\.isLeader).map(\.id), [second.id])
    XCTAssertEqual(etcd.nodes[first.id]?.term, second.term)
  }

  /// An entry is safe only once it is committed. Being in the leader's log is not enough.
  func testACutOffLeaderLosesItsEntry() throws {
    var etcd = try TestCluster(EtcdMember.self, options: .init(), members: 3)
    let old = try awaitLeader(in: &etcd)
    XCTAssertEqual(try etcd.send(.put(key: 0, value: 1), to: old.id), .done)

    // The leader appends the next write, but no follower acknowledges it.
    etcd.isolate(old.id)
    XCTAssertNil(try etcd.send(.put(key: 0, value: 2), to: old.id))
    let stranded = try XCTUnwrap(etcd.nodes[old.id])
    XCTAssertEqual(stranded.lastIndex, stranded.commitIndex + 1)
    XCTAssertEqual(stranded.term(at: stranded.lastIndex), old.term)

    // After the partition, the new leader overwrites that entry with one of its own term.
    let new = try awaitLeader(in: &etcd, after: old.term)
    etcd.heal()
    try etcd.run(for: .seconds(1))
    XCTAssertEqual(etcd.nodes[old.id]?.term(at: stranded.lastIndex), new.term)
    XCTAssertEqual(try etcd.send(.get(key: 0), to: old.id), .value(1))
  }

  /// A cut-off follower keeps campaigning. Pre-vote lets it raise its term only if it could win.
  func testPreVoteKeepsAReturningFollowerFromDeposingTheLeader() throws {
    for preVote in [true, false] {
      var etcd = try TestCluster(EtcdMember.self, options: .init(preVote: preVote), members: 3)
      let leader = try awaitLeader(in: &etcd)
      let follower = try XCTUnwrap(etcd.nodes.first { !$0.isLeader })
      etcd.isolate(follower.id)
      try etcd.run(for: .seconds(5))
      etcd.heal()
      try etcd.run(for: .milliseconds(500))

      // Without pre-vote, the follower's higher term has made a healthy leader step down.
      let hasKeptItsTerm = etcd.nodes[leader.id]?.term == leader.term
      XCTAssertEqual(hasKeptItsTerm, preVote)
    }
  }

  /// A write is committed once a majority has it, so it waits for the leader's nearest follower.
  func testAWriteTakesARoundTripBetweenRegions() throws {
    let regions = TrialRegions.roundTrips([
      ("paris", "oslo", .milliseconds(30)), ("paris", "tokyo", .milliseconds(220)),
      ("oslo", "tokyo", .milliseconds(240)),
    ])
    var etcd = try TestCluster(EtcdMember.self, options: .init(), regions: regions)
    let paris = NodeID(0)
    try etcd.send(.admin(name: "campaign", node: paris, value: 0), to: paris)
    try etcd.run(for: .seconds(1))

    let start = etcd.nodes.now
    XCTAssertEqual(try etcd.send(.put(key: 0, value: 1), to: paris), .done)
    let latency = etcd.nodes.now - start
    XCTAssertGreaterThan(latency, .milliseconds(30))
    XCTAssertLessThan(latency, .milliseconds(40))
  }
}
