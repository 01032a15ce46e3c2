import FedsimRaftCore
import FedsimSimEngine
import FedsimSimKernel

/// How often each member of one cluster was counted.
struct MemberTally: Sendable {
  /// The counts by the member's position.
  private var counts: [Int64] = []

  /// The members that were counted, the most frequent first, and in order of their IDs for ties.
  var byDescendingCount: [(key: MemberID, value: Int64)] {
    counts.indices.filter { counts[$0] > 0 }.ordered { counts[$0] > counts[$1] }
      .map { (MemberID(position: $0), counts[$0]) }
  }

  /// Counts `member`, unless it is `.none`.
  mutating func add(_ member: MemberID, times: Int64 = 1) {
    guard member != .none else { return }
    while counts.count <= member.position { counts.append(0) }
    counts[member.position] += times
  }

  mutating func merge(_ other: MemberTally) {
    for i in other.counts.indices { add(MemberID(position: i), times: other.counts[i]) }
  }
}
