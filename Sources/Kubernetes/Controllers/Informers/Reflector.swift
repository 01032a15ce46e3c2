import FedsimSimKernel

/// The list-and-watch loop of an informer, like client-go's reflector, as a value without I/O.
///
/// It decides when to open a stream, when a stream has timed out, how long to back off, and when
/// the cache must be listed again. Its owner sends the requests and stores the objects.
public struct Reflector: Sendable {
  /// The timeouts of a reflector, and the failures after which it lists again.
  public struct Policy: Equatable, Sendable {
    /// The shortest and the longest wait before a stream is reopened.
    public var backoff: ClosedRange<SimDuration>
    public var isBackoffJittered = true
    /// The time without a failure after which the backoff resets; nil as soon as a watch runs.
    public var backoffResetsAfter: SimDuration?
    /// The time without a message after which a stream has timed out.
    public var idleTimeout: SimDuration
    /// Whether the client lists again, instead of resuming its watch, after any stream failure.
    public var relistsAfterFailure: Bool = false
    /// Whether the client lists again after a stream has timed out.
    public var relistsAfterTimeout: Bool = false
    /// With `relistsAfterTimeout`, the range of the random time for which the server must be
    /// unresponsive before a list is needed; nil if the timeout alone is enough.
    public var relistDelay: ClosedRange<SimDuration>?

    public init(backoff: ClosedRange<SimDuration>, idleTimeout: SimDuration) {
      (self.backoff, self.idleTimeout) = (backoff, idleTimeout)
    }
  }

  public enum Phase: Hashable, Sendable {
    case stopped
    case backingOff(until: SimTime)
    /// A watch has been requested, or is running.
    case opening, watching
    /// A page of a list has been requested, or all pages have arrived and are being stored.
    case fetching, settling
  }

  /// An action that a timer requires of the owner.
  public enum Deadline: Sendable { case reopen, timedOut }

  public private(set) var phase = Phase.stopped
  /// The reason why the next stream must list although it could resume; nil if it may resume.
  public var relistReason: ListReason?
  /// The list in progress; empty if there is none.
  public var list = PagedList()
  /// The time of the last message on the current stream, or of the stream's opening.
  public private(set) var lastActivity = SimTime.zero
  /// The time of the last message from the server, on any stream.
  public private(set) var lastContact = SimTime.zero
  /// The random stream for jitter.
  public private(set) var draws: Draws
  private let policy: Policy
  private var backoff: DoublingBackoff
  private var lastBackoffEnd = SimTime.zero
  /// The time from which a list is needed if the server stays unresponsive.
  private var relistAt = SimTime.distantFuture
  private var listsSinceWatch = 0
  /// The timeout that applies until the stream's first message; nil for the idle timeout.
  private var dialTimeout: SimDuration?
  private var timeoutAt: SimTime { lastActivity + (dialTimeout ?? policy.idleTimeout) }

  /// Creates a stopped reflector.
  public init(_ policy: Policy, draws: Draws) {
    (self.policy, self.draws, backoff) = (policy, draws, DoublingBackoff(policy.backoff))
  }

  /// Whether a stream is open on which the server is expected to send messages.
  public var isListening: Bool { phase == .opening || phase == .watching || phase == .fetching }

  /// Resets the timers, because the owner's process has started.
  public mutating func restart(at now: SimTime) {
    (lastContact, relistAt) = (now, .distantFuture)
    backoff.reset()
  }

  /// Stops the loop until the next call of `open`.
  public mutating func stop() { phase = .stopped }

  /// Records that the owner has opened a stream for a new list, or for a watch.
  public mutating func open(isList: Bool, at now: SimTime) {
    (phase, lastActivity, dialTimeout) = (isList ? .fetching : .opening, now, nil)
    guard isList else { return }
    listsSinceWatch += 1
    list = PagedList()
  }

  /// Makes the stream that was just opened time out if it has no first message after `timeout`.
  public mutating func limitDial(to timeout: SimDuration) { dialTimeout = timeout }

  /// Records a message on the stream. A refused connection is not `fromServer`.
  public mutating func recordMessage(fromServer: Bool, at now: SimTime) {
    (lastActivity, dialTimeout) = (now, nil)
    if fromServer { (lastContact, relistAt) = (now, .distantFuture) }
  }

  /// Records that the server has accepted the requested watch. Returns false if that was known.
  public mutating func confirmWatch() -> Bool {
    guard phase == .opening else { return false }
    (phase, listsSinceWatch) = (.watching, 0)
    if policy.backoffResetsAfter == nil { backoff.reset() }
    return true
  }

  /// Adds the next page to `list`. Returns false if it belongs to a different list, as it can after
  /// a restart of the server.
  public mutating func accept(_ page: ListPage) -> Bool {
    guard list.append(page) else { return false }
    if page.isLast { phase = .settling }
    return true
  }

  /// Ends the list, which the owner has stored. With `pollAt`, waits until then before reopening.
  public mutating func finishList(pollAt: SimTime?) {
    (relistReason, list) = (nil, PagedList())
    guard let pollAt else { return }
    phase = .backingOff(until: pollAt)
    if policy.backoffResetsAfter == nil { backoff.reset() }
  }

  /// Handles a compacted history (410 Gone). Returns whether to list at once: only the first list
  /// skips the backoff, or a server that compacts faster than it lists would be flooded.
  public mutating func handleCompaction() -> Bool {
    relistReason = .compacted
    return listsSinceWatch == 0
  }

  /// Starts the backoff after a failure, and returns its end.
  public mutating func backOff(at now: SimTime) -> SimTime {
    if let span = policy.backoffResetsAfter, now - lastBackoffEnd >= span { backoff.reset() }
    if policy.relistsAfterFailure { relistReason = relistReason ?? .silent }
    lastBackoffEnd =
      now + (policy.isBackoffJittered ? backoff.next(jitter: &draws) : backoff.next())
    phase = .backingOff(until: lastBackoffEnd)
    return lastBackoffEnd
  }

  /// The time at which `fireTimers` must next be called.
  public var nextDeadline: SimTime {
    if case .backingOff(let end) = phase { return min(end, relistAt) }
    return isListening ? min(timeoutAt, relistAt) : relistAt
  }

  /// Handles the timers that are due, and returns what the owner must do; nil for nothing.
  public mutating func fireTimers(at now: SimTime) -> Deadline? {
    if now >= relistAt {
      (relistReason, relistAt) = (relistReason ?? .silent, .distantFuture)
      if phase == .opening { return .reopen }
    }
    if case .backingOff(let end) = phase, now >= end { return .reopen }
    guard isListening, now >= timeoutAt else { return nil }
    guard policy.relistsAfterTimeout, relistReason == nil, relistAt == .distantFuture else {
      return .timedOut
    }
    if let delay = policy.relistDelay {
      relistAt = lastContact + draws.duration(in: delay)
    } else {
      relistReason = .silent
    }
    return .timedOut
  }
}

/// The reason why an informer lists all objects instead of resuming a watch.
public enum ListReason: Hashable, Sendable {
  /// The cache is empty, the watch's history was compacted, or an earlier list did not finish.
  case first, compacted, unfinished
  /// The process restarted without its resource version, or the stream failed.
  case restarted, silent
  /// A comparison found that the cache differs from the server.
  case differed
  /// The informer polls with lists and never watches.
  case polled
}
