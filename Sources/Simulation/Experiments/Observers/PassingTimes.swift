import RaftCore
import SimKernel

/// The times at which a member that does not lead last passed a read on and heard of it, and at
/// which it learned of commits: any further delay is its own disk's.
struct PassingTimes: Sendable {
  var question: [UInt8] = []
  var readPassedOn = SimTime.zero
  var readTold = SimTime.zero
  /// By commit index, ascending: those that clients may still wait for.
  private var commits: [(index: LogIndex, time: SimTime)] = []
  private var head = 0
  /// The last index in `commits`, at hand for the heartbeats that bring no news.
  private var highest: LogIndex?

  mutating func told(commit index: LogIndex, at now: SimTime) {
    if let highest, highest >= index { return }
    highest = index
    commits.append((index, now))
    if commits.count - head > 1_024 { head += 512 }
    if head >= 1_024 {
      commits.removeSubrange(..<head)
      head = 0
    }
  }

  /// Returns the time at which it learned that `index` is committed; writes must be asked about in
  /// their order.
  mutating func time(ofCommit index: LogIndex) -> SimTime {
    while head < commits.count, commits[head].index < index { head += 1 }
    return head < commits.count ? commits[head].time : .zero
  }
}
