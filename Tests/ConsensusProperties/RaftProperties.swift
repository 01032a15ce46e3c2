import ClusterTesting
import XCTest

/// The five safety properties of Raft (Ongaro and Ousterhout, 2014, figure 3), checked on etcd's
/// Raft in random cloud regions, under network, disk, clock and process faults.
///
/// A log entry is identified by its index and its term. `term(at:)` returns nil for an entry that a
/// snapshot has replaced, so such entries are not compared. Each test runs two trials unless
/// `FEDSIM_RUNS` asks for more.
final class RaftProperties: XCTestCase {
  private typealias Property = ClusterInvariant<EtcdMember>

  private struct Entry {
    let index: UInt64
    let term: UInt64
  }

  /// Election Safety: a term has at most one leader, ever. Each member votes once in a term, and
  /// any two majorities overlap. Two leaders can exist at once, but only in different terms.
  private var electionSafety: Property {
    .always("election safety", remembering: [UInt64: NodeID]()) { members, leaderOfTerm in
      for leader in members where leader.isLeader {
        if let earlier = leaderOfTerm[leader.term], earlier != leader.id { return false }
        leaderOfTerm[leader.term] = leader.id
      }
      return true
    }
  }

  /// Leader Append-Only: a leader never overwrites or deletes its entries. Only followers do, when
  /// their leader's log contradicts theirs.
  private var leaderAppendOnly: Property {
    .always("leader append-only", remembering: [UInt64: Entry]()) { members, lastEntryOfTerm in
      for leader in members where leader.isLeader {
        if let last = lastEntryOfTerm[leader.term], !Self.log(of: leader, has: last) {
          return false
        }
        lastEntryOfTerm[leader.term] = Self.entry(of: leader, at: leader.lastIndex)
      }
      return true
    }
  }

  /// Log Matching: if two logs have the same entry, they are equal up to that entry. A follower
  /// accepts an append only if it has the entry that precedes it.
  private var logMatching: Property {
    .always("log matching", showing: \.lastIndex) { members in
      members.allPairs { a, b in
        var index = min(a.lastIndex, b.lastIndex)
        var hasMatched = false
        while index > 0, let ours = a.term(at: index), let theirs = b.term(at: index) {
          if hasMatched, ours != theirs { return false }
          hasMatched = ours == theirs
          index -= 1
        }
        return true
      }
    }
  }

  /// Leader Completeness: an entry that is committed in one term is in the log of every leader of a
  /// later term. A majority has the entry, and none of it votes for a candidate that lacks it.
  private var leaderCompleteness: Property {
    .always("leader completeness", remembering: [UInt64: Entry]()) { members, committedInTerm in
      members.filter(\.isLeader).allSatisfy { leader in
        committedInTerm[leader.term] = Self.entry(of: leader, at: leader.commitIndex)
        return committedInTerm.allSatisfy { term, entry in
          term >= leader.term || Self.log(of: leader, has: entry)
        }
      }
    }
  }

  /// State Machine Safety: no two members ever apply different entries at one index. This is what
  /// clients rely on, and it follows from the other four properties.
  private var stateMachineSafety: Property {
    .always("state machine safety", remembering: [UInt64: UInt64]()) { members, termAtIndex in
      for member in members {
        guard let applied = Self.entry(of: member, at: member.appliedIndex) else { continue }
        if let earlier = termAtIndex[applied.index], earlier != applied.term { return false }
        termAtIndex[applied.index] = applied.term
      }
      return true
    }
  }

  /// The consequence for etcd's store: equal entries give equal values.
  private var storesAgree: Property {
    .always("stores agree", showing: \.appliedIndex) { members in
      members.allPairs { a, b in
        a.appliedIndex != b.appliedIndex || a.value(ofKey: 0) == b.value(ofKey: 0)
      }
    }
  }

  /// Raft is safe under any timing, but makes progress only once a majority can communicate.
  private var recovery: Property {
    .eventually("a leader is elected", within: .seconds(10), showing: \.role) { members in
      members.contains { $0.isLeader }
    }
  }

  private var safety: [Property] {
    [
      electionSafety, leaderAppendOnly, logMatching, leaderCompleteness, stateMachineSafety,
      storesAgree,
    ]
  }

  func testRaftIsSafeAndRecovers() throws {
    try simulate(EtcdMember.self, options: .init(), runs: 2, invariants: safety + [recovery]) {
      $0.regions = .any(3)
    }
  }

  /// Pre-vote and the quorum check avoid needless elections. Safety depends on neither.
  func testRaftIsSafeWithoutPreVoteOrTheQuorumCheck() throws {
    let options = EtcdMember.Options(preVote: false, checkQuorum: false)
    try simulate(EtcdMember.self, options: options, runs: 2, invariants: safety) {
      $0.regions = .any(3)
    }
  }

  /// etcd adds or removes one voter at a time, so that old and new majorities overlap.
  func testRaftIsSafeWhileTheMembershipChanges() throws {
    try simulate(EtcdMember.self, options: .init(), runs: 2, invariants: safety) {
      $0.regions = .any(3)
      $0.commands = EtcdMember.commands
    }
  }

  private static func entry(of member: EtcdMember, at index: UInt64) -> Entry? {
    member.term(at: index).map { Entry(index: index, term: $0) }
  }

  /// Returns whether the member has `entry`, in its log or in the snapshot that replaced it.
  private static func log(of member: EtcdMember, has entry: Entry) -> Bool {
    guard let term = member.term(at: entry.index) else { return entry.index <= member.lastIndex }
    return term == entry.term
  }
}
