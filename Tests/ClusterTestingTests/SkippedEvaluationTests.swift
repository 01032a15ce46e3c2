import ClusterTesting
import FedsimTestSupport
import XCTest

/// An invariant that is skipped after steps without a change still sees every state. The referee is
/// an invariant with a memory, which is evaluated after every step.
final class SkippedEvaluationTests: XCTestCase {
  private func assertEveryStateIsSeen<Node: SimulatedNode>(
    of subject: Node.Type, options: Node.Options, _ describe: @escaping (Node) -> [Int64?]
  ) throws {
    var (all, seen): ([[[Int64?]]], [[[Int64?]]]) = ([], [])
    var counts = (steps: 0, evaluations: 0, timed: 0)
    func record(_ nodes: ClusterState<Node>, in states: inout [[[Int64?]]]) {
      let state = zip(nodes.ids, nodes).map { [Int64($0.index)] + describe($1) }
      if states.last != state { states.append(state) }
    }
    let referee = ClusterInvariant<Node>.always("referee", remembering: ()) { nodes, _ in
      counts.steps += 1
      record(nodes, in: &all)
      return true
    }
    let skipped = ClusterInvariant<Node>.always("skipped") { nodes in
      counts.evaluations += 1
      record(nodes, in: &seen)
      return true
    }
    let timed = ClusterInvariant<Node>.always("timed") { nodes in
      counts.timed += 1
      return nodes.now >= .zero
    }
    let runs = LongRun.choose(quick: 1, sample: 1, long: 20)
    try simulate(subject, options: options, runs: runs, invariants: [referee, skipped, timed]) {
      ($0.members, $0.fixtures, $0.duration) = (3...3, .none, .seconds(8))
      $0.checks.subtract([.deterministic, .timeLimits])
    }
    XCTAssertTrue(all == seen, "\(seen.count) of \(all.count) states were seen")
    XCTAssertEqual(counts.timed, counts.steps)
    XCTAssertLessThan(counts.evaluations * 2, counts.steps)
  }

  func testEtcd() throws {
    try LongRun.require()
    try assertEveryStateIsSeen(of: EtcdMember.self, options: .init()) { member in
      let indexes = [member.term, member.commitIndex, member.appliedIndex, member.lastIndex]
      let terms = (0...member.lastIndex).map(member.term(at:))
      let values = [member.isLeader ? 1 : 0, member.value(ofKey: 0), member.value(ofKey: 1)]
      return (indexes + terms).map { $0.map { Int64($0) } } + values
    }
  }

  func testAFederation() throws {
    try LongRun.require()
    try assertEveryStateIsSeen(of: FederatedCluster.self, options: .init(.peerWatch)) { cluster in
      let discovered = cluster.discoveredClusters.map { Int64($0.index) }
      return FederatedCluster.objects.map(cluster.value(ofObject:)) + discovered
    }
  }
}
