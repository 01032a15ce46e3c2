import FedsimRaftCore
import FedsimSimKernel

/// The times at which a follower forwarded reads to its leader and learned of commits. They let a
/// request's latency be split between the network and the follower's own disk.
public struct ForwardingTimes: Sendable {
  /// The time at which the latest ReadIndex request was first sent to the leader.
  public private(set) var readForwarded: SimTime = .zero
  /// The time for which the Ready with that request waited for the processor.
  public private(set) var readWait: SimDuration = .zero
  /// The time at which the latest ReadIndex response arrived.
  public private(set) var readConfirmed: SimTime = .zero
  private var readContext: [UInt8] = []
  /// The commit indexes that the leader has announced, ascending. Those before `head` are obsolete.
  private var commits: [(index: LogIndex, time: SimTime)] = []
  private var head: Int = 0
  private var highestCommit: LogIndex?

  /// Records a ReadIndex request, unless it repeats the previous one.
  mutating func recordForwardedRead(context: [UInt8], after wait: SimDuration, at now: SimTime) {
    if context != readContext { (readContext, readForwarded, readWait) = (context, now, wait) }
  }

  mutating func recordReceived(_ type: MessageType, commit: LogIndex, at now: SimTime) {
    if type == .readIndexResponse { readConfirmed = now }
    guard type == .append || type == .heartbeat else { return }
    if let highestCommit, highestCommit >= commit { return }
    highestCommit = commit
    commits.append((commit, now))
    if commits.count - head > 1_024 { head += 512 }
    if head >= 1_024 {
      commits.removeSubrange(..<head)
      head = 0
    }
  }

  /// Returns when the commit of `index` was announced, and forgets earlier announcements.
  mutating func takeCommitNoticeTime(of index: LogIndex) -> SimTime {
    while head < commits.count, commits[head].index < index { head += 1 }
    return head < commits.count ? commits[head].time : .zero
  }
}
