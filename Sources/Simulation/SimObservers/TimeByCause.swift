import FedsimSimKernel

/// A time, divided among its causes in the order in which they first occurred.
struct TimeByCause<Cause: Equatable & Sendable>: Sendable {
  private(set) var parts: [(cause: Cause, time: SimDuration)] = []

  /// The cause with the most time, or the earliest of several; nil if there is none.
  var largest: Cause? { parts.max { $0.time < $1.time }?.cause }

  var total: SimDuration { parts.reduce(.zero) { $0 + $1.time } }

  subscript(cause: Cause) -> SimDuration { parts.first { $0.cause == cause }?.time ?? .zero }

  mutating func add(_ time: SimDuration, to cause: Cause) {
    if let index = parts.firstIndex(where: { $0.cause == cause }) {
      parts[index].time += time
    } else {
      parts.append((cause, time))
    }
  }

  mutating func add(_ other: TimeByCause) {
    for (cause, time) in other.parts { add(time, to: cause) }
  }

  /// Gives `time` of the part of `old`, which must have that much, to `new`.
  mutating func move(_ time: SimDuration, from old: Cause, to new: Cause) {
    guard time > .zero else { return }
    precondition(time <= self[old], "a part cannot give more time than it has")
    add(.zero - time, to: old)
    add(time, to: new)
  }

  mutating func removeAll() { parts.removeAll(keepingCapacity: true) }

  /// Returns the parts in the same proportions, so that they add up to `total`.
  func scaled(to total: SimDuration) -> TimeByCause {
    guard let largest else { return self }
    let sum = Int128(max(1, parts.reduce(0) { $0 + $1.time.nanoseconds }))
    var scaled = TimeByCause()
    var rest = total
    for (cause, time) in parts {
      let share = Int128(time.nanoseconds) * Int128(total.nanoseconds) / sum
      scaled.add(SimDuration(nanoseconds: Int64(share)), to: cause)
      rest = rest - SimDuration(nanoseconds: Int64(share))
    }
    scaled.add(rest, to: largest)
    return scaled
  }
}
