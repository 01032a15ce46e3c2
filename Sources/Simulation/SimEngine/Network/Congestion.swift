import FedsimResults
import FedsimSimKernel

/// The delays that packets suffer on each link in addition to distance. Only observers read it.
public struct Congestion: Sendable {
  public enum DelayCause: Int, CaseIterable, Sendable {
    case bandwidth, window, loss
    /// The congestion window has not yet grown to the link's TCP window.
    case slowStart

    public var queue: QueueKind {
      switch self {
      case .bandwidth: .bandwidth
      case .window: .window
      case .loss: .packetLoss
      case .slowStart: .slowStart
      }
    }
  }

  /// By link and cause, the time until which the most delayed packet is held up.
  private var heldUntil: [SimTime]
  /// By link and cause, the period in which the longest-held message of a connection has waited.
  private var waits: [Range<SimTime>]
  /// The latest of those times. No link is congested after it.
  public private(set) var end: SimTime = .zero

  /// The recent delays by link and cause. Then by link those of late packets, and of cuts.
  private var recent: [RecentDelay]
  private var latePackets: [RecentDelay]
  private var stalls: [RecentDelay]

  init(linkCount: Int) {
    heldUntil = Array(repeating: .zero, count: linkCount * DelayCause.allCases.count)
    waits = heldUntil.map { $0..<$0 }
    recent = heldUntil.map { _ in RecentDelay() }
    latePackets = Array(repeating: RecentDelay(), count: linkCount)
    stalls = latePackets
  }

  /// Records that `cause` holds up a packet on `link` for `delay`.
  mutating func record(_ delay: SimDuration, by cause: DelayCause, on link: Int, at now: SimTime) {
    guard delay > .zero else { return }
    let index = link * DelayCause.allCases.count + cause.rawValue
    heldUntil[index] = max(heldUntil[index], now + delay)
    end = max(end, now + delay)
    recent[index].record(delay, until: now + delay, at: now)
  }

  /// Records a packet that needs `excess` more than the median delay of `link`, until `end`.
  mutating func recordLatePacket(
    _ excess: SimDuration, on link: Int, until end: SimTime, at now: SimTime
  ) {
    latePackets[link].record(excess, until: end, at: now)
  }

  /// Records that a connection on `link`, which a cut has stalled since `start`, flows again.
  mutating func recordStall(since start: SimTime, on link: Int, at now: SimTime) {
    stalls[link].record(now - start, until: now, at: now)
  }

  /// Returns the longest recent delay by `cause` on `link` that had not ended at `start`.
  package func delay(by cause: DelayCause, on link: Int, since start: SimTime) -> SimDuration {
    recent[link * DelayCause.allCases.count + cause.rawValue].longest(since: start)
  }

  /// Returns the same for late packets.
  package func lateness(on link: Int, since start: SimTime) -> SimDuration {
    latePackets[link].longest(since: start)
  }

  /// Returns the same for the connections that a cut has stalled.
  package func stall(on link: Int, since start: SimTime) -> SimDuration {
    stalls[link].longest(since: start)
  }

  /// Records that `cause` has held up a message on `link` since `start`, and does so until `end`
  /// at least.
  mutating func recordWait(
    since start: SimTime, until end: SimTime, by cause: DelayCause, on link: Int, at now: SimTime
  ) {
    let index = link * DelayCause.allCases.count + cause.rawValue
    recent[index].record(end - start, until: end, at: now)
    guard start <= waits[index].lowerBound || waits[index].upperBound <= now else { return }
    waits[index] = start..<end
    self.end = max(self.end, end)
  }

  /// Returns for how long `cause` holds up the most delayed packet on `link`.
  public func backlog(by cause: DelayCause, on link: Int, at now: SimTime) -> SimDuration {
    let index = link * DelayCause.allCases.count + cause.rawValue
    let waited = waits[index].contains(now) ? now - waits[index].lowerBound : .zero
    return max(waited, heldUntil[index] - now)
  }
}
