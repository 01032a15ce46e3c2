import HostileWorld
import RaftCore
import RaftHost
import SimKernel

/// What a member owes to its log: it keeps what followers and the receivers of snapshots need and
/// no more, and lets Raft take no change of members for applied that still waits.
struct LogWatch: Sendable {
  /// The end of the time that the receiver of the last snapshot has to ask for what follows.
  var heldUntil = SimTime.zero
  /// How things stood after the last event; nil before the first.
  fileprivate var last: (first: LogIndex, isHeld: Bool, leads: Bool)?
  /// The last entry that was committed while it led.
  fileprivate var ledUpTo: LogIndex = 0
}

extension RaftUnderTest {
  /// Looks at what an event came to; `snapshot` is the index of one that it has just taken.
  mutating func watchLog(snapshot: LogIndex?, _ io: inout NodeIO<RaftPayload>) {
    let (first, leads) = (member.node.firstIndex, member.node.isLeader)
    let isHeld = !outgoing.isEmpty || io.now < logWatch.heldUntil
    defer { logWatch.last = (first, isHeld, leads) }
    guard let last = logWatch.last else { return }
    if isHeld, last.isHeld, leads, last.leads, last.first < first {
      io.complain(
        .flow, "snapshot/log",
        "it compacted entries that a follower needs after receiving a snapshot")
    }
    if let snapshot {
      let base = member.node.storage.base.index
      let kept = snapshot.distance(from: base)
      if kept < options.snapshotKeep, last.first <= base {
        io.complain(
          .flow, "snapshot/kept",
          "it kept only \(kept) entries before its snapshot index, fewer than configured")
      } else if kept > options.snapshotKeep, !isHeld, !last.isHeld {
        io.complain(
          .flow, "snapshot/uncut",
          "it kept \(kept) entries before its snapshot index, more than needed")
      }
    }
    // Only a leader's loop moves on before a change is applied.
    if leads || last.leads, !options.asyncStorage { logWatch.ledUpTo = member.node.commit }
    let (known, believed) = (max(member.replayedIndex, logWatch.ledUpTo), member.node.applied)
    if known < believed, let change = told.configuration(after: known, upTo: believed) {
      io.complain(
        .state, "change/applied",
        "Raft treats the membership change at index \(change.rawValue) as applied before the "
          + "server has applied it"
      )
    }
  }
}
