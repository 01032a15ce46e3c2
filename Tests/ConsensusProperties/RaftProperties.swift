import ClusterTesting
import FedsimTestSupport
import XCTest

/// Properties of fedsim's Raft on random cloud regions, under network, disk, clock and process
/// faults. Every trial also has the checks of `fedsim check`, such as linearizability.
/// `FEDSIM_RUNS` sets the number of trials, and `FEDSIM_SEED` repeats one.
final class RaftProperties: XCTestCase {
  private typealias Property = ClusterInvariant<EtcdMember>

  private func check(
    _ property: Property, options: EtcdMember.Options = .init(), function: String = #function,
    _ configure: (inout SimulationConfiguration) -> Void = { _ in }
  ) throws {
    let runs = LongRun.isFull ? 40 : 1
    try simulate(
      EtcdMember.self, options: options, runs: runs, invariants: [property], function: function
    ) {
      ($0.regions, $0.fixtures) = (.any(3), .none)
      // Other tests check determinism, which would run the only trial twice.
      $0.checks.remove(.deterministic)
      configure(&$0)
    }
  }

  func testATermHasAtMostOneLeaderEvenWithoutPreVote() throws {
    let property = Property.always("one leader per term", remembering: [UInt64: NodeID]()) {
      members, leaders in
      members.filter(\.isLeader).allSatisfy { leader in
        leaders.updateValue(leader.id, forKey: leader.term) ?? leader.id == leader.id
      }
    }
    try check(property, options: .init(preVote: false))
  }

  func testMembersAgreeOnCommittedEntriesWhileTheMembershipChanges() throws {
    let property = Property.always("committed entries agree") { members in
      members.allPairs { a, b in
        guard a.commitIndex <= b.commitIndex, let term = a.term(at: a.commitIndex) else {
          return true
        }
        return b.term(at: a.commitIndex) ?? term == term
      }
    }
    try check(property) { $0.commands = EtcdMember.commands }
  }

  func testMembersThatHaveAppliedTheSameEntriesHoldTheSameValue() throws {
    let property = Property.always("stores agree", showing: \.appliedIndex) { members in
      let states = members.map { (applied: $0.appliedIndex, value: $0.value(ofKey: 0)) }
      return states.allSatisfy { a in
        states.allSatisfy { b in a.applied != b.applied || a.value == b.value }
      }
    }
    try check(property)
  }
}
