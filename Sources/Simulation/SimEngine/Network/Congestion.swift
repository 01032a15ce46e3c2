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

  init(linkCount: Int) {
    heldUntil = Array(repeating: .zero, count: linkCount * DelayCause.allCases.count)
    waits = heldUntil.map { $0..<$0 }
  }

  /// Records that `cause` holds up a packet on `link` for `delay`.
  mutating func record(_ delay: SimDuration, by cause: DelayCause, on link: Int, at now: SimTime) {
    guard delay > .zero else { return }
    let index = link * DelayCause.allCases.count + cause.rawValue
    heldUntil[index] = max(heldUntil[index], now + delay)
    end = max(end, now + delay)
  }

  /// Records that `cause` has held up a message on `link` since `start`, and does so until `end`
  /// at least.
  mutating func recordWait(
    since start: SimTime, until end: SimTime, by cause: DelayCause, on link: Int, at now: SimTime
  ) {
    let index = link * DelayCause.allCases.count + cause.rawValue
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
