import FedsimHostileWorld
import FedsimKeyValue
import FedsimRaftCore
import FedsimRaftHost

/// The state of a member that users' invariants can read through `ClusterTesting`. A debug build
/// copies the whole member to read any of its properties, so they are kept here as well.
package struct MemberView: Sendable {
  /// The term, role and indexes. Until the member has a probe, they are those that it recovered.
  package private(set) var state: ConsensusProbe
  /// The member's probe; nil until it has synced the files that it found.
  package private(set) var probe: ConsensusProbe?
  /// The voters of the configuration that the member has applied.
  package private(set) var voters: NodeSet
  /// A number that increases whenever anything else in this view changes.
  package private(set) var version: UInt64 = 0
  /// The index of the last compacted entry, whose term is still known.
  private var baseIndex: UInt64 = 0
  /// The terms of the entries from `baseIndex` on.
  private var terms: [UInt64] = []
  private var last: EntryID = EntryID(term: 0, index: 0)
  private var revision: Revision
  /// The member's store; nil during a step.
  private var store: Store?

  package init(of node: inout RaftUnderTest) {
    state = ConsensusProbe(
      term: node.member.node.term.rawValue,
      role: node.member.node.isLearner ? .learner : .follower,
      commit: node.member.node.commit.rawValue, lastIndex: node.member.node.lastIndex.rawValue,
      applied: node.member.appliedIndex.rawValue)
    revision = node.member.store.revision
    voters = NodeConfiguration(node.member.node.configuration).voters
    readLog(of: node.member.node)
    update(from: &node)
  }

  /// Releases the store before a step, which would otherwise copy it.
  package mutating func prepareForStep() { store = nil }

  /// Takes over the changes of a step.
  package mutating func update(from node: inout RaftUnderTest) {
    store = node.member.store
    if let current = node.probe, current != probe {
      // Only applying an entry or a snapshot changes the voters, and both change the probe.
      (probe, state, voters) = (current, current, node.told.configuration.voters)
      version += 1
    }
    if node.member.store.revision != revision {
      revision = node.member.store.revision
      version += 1
    }
    if node.member.node.last != last || node.member.node.firstIndex.rawValue != baseIndex + 1 {
      readLog(of: node.member.node)
      version += 1
    }
  }

  /// Reads only the new entries if the log has merely grown, and otherwise all of them.
  private mutating func readLog(of node: RawNode) {
    let base = node.firstIndex.rawValue - 1
    if base != baseIndex || node.term(at: last.index) != last.term { terms.removeAll() }
    (baseIndex, last) = (base, node.last)
    while let term = node.term(at: LogIndex(base + UInt64(terms.count))) {
      terms.append(term.rawValue)
    }
  }

  /// Returns the term of the entry at `index`; nil if the log does not have it.
  package func term(at index: UInt64) -> UInt64? {
    guard index >= baseIndex, index <= last.index.rawValue else { return nil }
    return terms[Int(index - baseIndex)]
  }

  /// Returns the value of a client's key in the member's store.
  package func value(ofKey key: Int) -> Int64? {
    guard key >= 0, let record = store?.record(of: KeyID(key)) else { return nil }
    return Int64(bitPattern: record.value.identity)
  }
}
