import FedsimKeyValue

/// Holds the frames of a stream until they are committed.
struct FrameInbox: Sendable {
  /// The last revision of the latest frame.
  private(set) var received: Revision
  private var ready: ContiguousArray<EventFrame> = []
  private var head = 0
  /// Events of the first frame that were taken already: part of a torn revision.
  var takenOfFirst = 0
  let limit: Int

  /// An inbox for what follows `revision`, that lets its sender go on while at most `limit` frames
  /// wait.
  init(after revision: Revision, limit: Int) {
    received = revision
    self.limit = limit
  }

  /// The first frame that waits for its commit.
  var first: EventFrame? { head < ready.count ? ready[head] : nil }
  /// The events that wait for their commit, in order.
  var waitingEvents: some Collection<WatchEvent> {
    ready[head...].lazy.flatMap(\.events).dropFirst(takenOfFirst)
  }

  /// The revision to acknowledge: everything received, or less while too many frames wait, so that
  /// the sender's window closes.
  var acknowledgeable: Revision {
    let waiting = ready.count - head
    return waiting <= limit ? received : ready[head + limit - 1].through
  }

  /// Adds `frame`, unless it has no new revision.
  mutating func accept(_ frame: EventFrame) {
    precondition(frame.after <= received, "a frame of the stream is missing")
    guard frame.through > received else { return }
    ready.append(frame)
    received = frame.through
  }

  mutating func removeFirst() {
    precondition(head < ready.count, "no frame waits, \(head) were taken")
    head += 1
    takenOfFirst = 0
    // The front is given back once it outweighs the rest: O(1) amortised.
    guard head > ready.count / 2 else { return }
    ready.removeSubrange(..<head)
    head = 0
  }
}
