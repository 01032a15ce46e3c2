import FedsimSimKernel

/// What a flickering fault fails independently.
public enum FlickerScope: Int64, Sendable {
  /// Each direction of each link.
  case links
  /// Each kind of message in each direction, as if it had a connection of its own.
  case kinds
  /// The messages that one step sends to several nodes. They reach only a bare quorum.
  case broadcasts
}

/// The schedule of a `cut` or `clog` that fails each direction of each link often and
/// independently. Time is divided into periods, and a hash decides in which of them a link fails.
///
/// The schedule follows from the fault alone, and not from the trial's seed or traffic. It
/// therefore stays the same while the shrinker removes requests and tries other seeds.
struct Flicker: Sendable {
  /// Whether a failed link holds its messages instead of dropping them.
  let holds: Bool
  let scope: FlickerScope
  private let id: UInt64
  private let period: Int64
  private let phase: Int64
  private let ratePPM: UInt64

  /// The greatest number of periods for which a message is held.
  static let longestHold: Int64 = 8

  /// Returns nil unless `fault` has a period.
  init?(_ fault: Fault) {
    guard let period = fault.numbers[.periodNs], period > 0 else { return nil }
    self.period = period
    holds = fault.kind == .clog
    id = UInt64(fault.id)
    phase = fault.number(.phaseNs)
    ratePPM = UInt64(fault.number(.ratePPM))
    scope = FlickerScope(rawValue: fault.number(.scope)) ?? .links
  }

  /// Returns the time at which `link` works again; nil if it works at `now`.
  func endOfFailure(of link: UInt64, kind: () -> String, at now: SimTime) -> Int64? {
    let key = mixed(mixed(id << 16 | link) ^ (scope == .links ? 0 : fnv1a(bytes: kind().utf8)))
    // The periods of different links do not begin together.
    let offset = phase + Int64(key % UInt64(period))
    let first = (now.nanoseconds + offset) / period
    var next = first
    while next < first + Self.longestHold, mixed(key &+ UInt64(next)) % 1_000_000 < ratePPM {
      next += 1
    }
    return next == first ? nil : next * period - offset
  }

  /// Returns whether `receiver` is among the `count` of `all` that a partial broadcast reaches.
  func reaches(_ receiver: NodeID, among all: [NodeID], count: Int, kind: String, at now: SimTime)
    -> Bool
  {
    let key = mixed(fnv1a(bytes: kind.utf8) ^ UInt64((now.nanoseconds + phase) / period))
    let members = NodeSet(all).bits
    func rank(_ node: NodeID) -> UInt64 { mixed(mixed(key ^ members) &+ UInt64(node.index)) }
    return all.count { rank($0) < rank(receiver) } < count
  }
}

extension Fault {
  /// Whether the fault fails its links often and independently; see `flickering(period:)`.
  package var flickers: Bool { numbers[.periodNs] ?? 0 > 0 }

  /// The longest time for which a flickering fault holds a message.
  package var longestHold: SimDuration {
    SimDuration(nanoseconds: number(.periodNs) * Flicker.longestHold)
  }

  /// Returns this `cut` or `clog` so that each direction of each of its links fails on its own,
  /// again and again.
  ///
  /// - Parameters:
  ///   - period: The time after which it is decided anew whether a link fails.
  ///   - ratePPM: The share of periods in which a link fails, in parts per million.
  ///   - scope: What fails independently.
  ///   - phase: Shifts the schedule of failures, which does not depend on the trial's seed.
  public func flickering(
    period: SimDuration, ratePPM: Int64 = 300_000, scope: FlickerScope = .links,
    phase: SimDuration = .zero
  ) -> Fault {
    var fault = self
    fault.numbers[.periodNs] = period.nanoseconds
    fault.numbers[.ratePPM] = ratePPM
    fault.numbers[.scope] = scope == .links ? nil : scope.rawValue
    fault.numbers[.phaseNs] = phase.nanoseconds
    return fault
  }
}
