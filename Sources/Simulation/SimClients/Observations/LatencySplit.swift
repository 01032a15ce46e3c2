import FedsimPlans
import FedsimRaftCore
import FedsimRaftHost
import FedsimResults
import FedsimSimKernel

/// Divides a latency into parts. Timestamps are clamped into ascending order, so the parts add up
/// to the latency exactly even if a stage was skipped.
public struct LatencySplit {
  private var position: SimTime
  private let end: SimTime
  private var parts: PartTimes = PartTimes()

  /// Starts a split at `start`, with the stages that every request passes before it is executed.
  private init(_ times: RequestTimes, from start: SimTime, until end: SimTime) {
    (position, self.end) = (start, end)
    advance(to: times.sent, .clientWait)
    advance(to: times.arrived, .clientLink)
    advance(to: times.processed, .serving)
  }

  /// Returns the parts of an operation that `server` served, from `start` until its `end`.
  public static func parts(
    of operation: Operation, from start: SimTime, server: MemberID, until end: SimTime
  ) -> PartTimes {
    let times = operation.times
    guard operation.kind == .lease else {
      let isRead = operation.kind.isLinearizableRead
      return parts(times, isRead: isRead, from: start, server: server, until: end)
    }
    // The leader's lessor answers a keepalive without Raft.
    var split = LatencySplit(times, from: start, until: end)
    split.advance(to: times.read.roundStarted, .noLeader)
    split.advance(to: times.read.atLeader, .forwarding)
    split.advance(to: times.read.indexKnown, .commitNotice)
    split.advance(to: times.responded, .apply)
    split.advance(to: end, .reply)
    return split.parts
  }

  /// Returns the parts of one linearizable read or write that was due at `start`.
  static func parts(
    _ times: RequestTimes, isRead: Bool, from start: SimTime, server: MemberID, until end: SimTime
  ) -> PartTimes {
    var split = LatencySplit(times, from: start, until: end)
    // Once the leader's reply has arrived, a follower waits only for its own disk.
    let afterReply: LatencyPart = times.leaderReplied > .zero ? .memberDisk : .commitNotice
    if isRead {
      split.advance(to: times.read.roundStarted, .readBatch)
      split.advance(to: times.forwardedToLeader, .memberDisk, queued: times.forwardingWait)
      split.advance(to: times.read.atLeader, .forwarding)
      split.advance(to: times.read.confirmed, .replication)
      split.advance(to: times.leaderReplied, .commitNotice)
      split.advance(to: times.read.indexKnown, afterReply, queued: times.resultWait)
      if times.executed > .zero {
        split.advance(to: times.executed, .apply)
        split.advance(to: times.responded, .serving)
      }
    } else if times.commit.index != 0 {
      split.addReplication(times, times.commit)
      let isForwarded = times.commit.leader != server
      if isForwarded { split.advance(to: times.leaderReplied, .commitNotice) }
      let last: LatencyPart = isForwarded && !times.waitedForManyKeys ? afterReply : .apply
      split.advance(to: times.responded, last, queued: times.resultWait)
    }
    split.advance(to: times.responded, .apply)
    split.advance(to: end, .reply)
    return split.parts
  }

  /// Returns the parts of a change's delay to a watcher whose member, `server`, applied the change
  /// at `applied` and sent the event at `sent`.
  public static func parts(
    of origin: ChangeLog.Origin, applied: SimTime, sent: SimTime, server: MemberID,
    until end: SimTime
  ) -> PartTimes {
    var split = LatencySplit(origin.times, from: origin.intended, until: end)
    split.addReplication(origin.times, origin.commit)
    split.advance(to: applied, origin.commit.leader == server ? .apply : .commitNotice)
    split.advance(to: sent, .fanOut)
    split.advance(to: end, .eventLink)
    return split.parts
  }

  /// Adds the stages of a write from its proposal until the leader has committed it.
  private mutating func addReplication(_ times: RequestTimes, _ commit: CommitTrace) {
    advance(to: times.proposed, .noLeader)
    advance(to: times.forwardedToLeader, .memberDisk, queued: times.forwardingWait)
    advance(to: commit.proposed, .forwarding)
    let isLeaderLast = commit.decider == commit.leader
    let left = isLeaderLast ? commit.committed : commit.sent
    advance(to: left, .leaderQueueAndDisk, queued: commit.leaderWait)
    if isLeaderLast { return }
    advance(to: commit.received, .replication)
    advance(to: commit.acknowledged, .followerDisk, queued: commit.deciderWait)
    advance(to: commit.committed, .replication)
  }

  /// Attributes a stage to `part`, apart from the time for which it was `queued` for a processor.
  private mutating func advance(to time: SimTime, _ part: LatencyPart, queued: SimDuration) {
    if queued > .zero { advance(to: min(time, position + queued), .serving) }
    advance(to: time, part)
  }

  /// Attributes the time from the previous stage until `time` to `part`.
  private mutating func advance(to time: SimTime, _ part: LatencyPart) {
    let time = min(max(time, position), end)
    parts[part.rawValue] += (time - position).nanoseconds
    position = time
  }
}
