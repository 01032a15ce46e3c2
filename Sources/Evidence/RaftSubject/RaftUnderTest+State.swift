import FedsimHostileWorld
import FedsimKeyValue
import FedsimRaftCore
import FedsimRaftHost

// The state that users' invariants can read through `ClusterTesting`.
extension RaftUnderTest {
  /// The term, role and indexes that the member has recovered at its start. It has no probe until
  /// it has synced the files that it found.
  package var recoveredState: ConsensusProbe {
    ConsensusProbe(
      term: member.node.term.rawValue, role: member.node.isLearner ? .learner : .follower,
      commit: member.node.commit.rawValue, lastIndex: member.node.lastIndex.rawValue,
      applied: member.appliedIndex.rawValue)
  }

  /// Returns the term of the entry at `index`; nil if the log does not have it.
  package func term(at index: UInt64) -> UInt64? { member.node.term(at: LogIndex(index))?.rawValue }

  /// Returns the value of a client's key in the member's store.
  package func value(ofKey key: Int) -> Int64? {
    guard key >= 0 else { return nil }
    return member.store.record(of: KeyID(key)).map { Int64(bitPattern: $0.value.identity) }
  }
}
