import FedsimSimKernel

/// The latest delay of one kind at one place, and the longest of the recent ones.
public struct RecentDelay: Sendable {
  private typealias Delay = (length: SimDuration, end: SimTime)

  /// The least time for which the longest delay is kept after its end.
  private static let memory: SimDuration = .seconds(1)

  private var latest: Delay = (.zero, .zero)
  private var longest: Delay = (.zero, .zero)

  public init() {}

  /// Records at `now` that something is delayed by `length`, until `end`.
  public mutating func record(_ length: SimDuration, until end: SimTime, at now: SimTime) {
    if end >= latest.end { latest = (length, end) }
    if length >= longest.length || now - longest.end > max(Self.memory, longest.length) {
      longest = (length, end)
    }
  }

  /// Returns the longer of the two that had not ended at `start`; zero if both had.
  public func longest(since start: SimTime) -> SimDuration {
    longest.end >= start ? longest.length : latest.end >= start ? latest.length : .zero
  }
}
