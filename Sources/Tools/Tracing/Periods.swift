/// The periods in which a condition holds.
struct Periods {
  private var closed: [Range<Int64>] = []
  private var since: Int64?

  var isOn: Bool { since != nil }
  /// All periods, of which the last may not have ended.
  var all: [Range<Int64>] { closed + (since.map { [$0..<Int64.max] } ?? []) }

  mutating func set(_ isOn: Bool, at time: Int64) {
    if let since, !isOn, since < time { closed.append(since..<time) }
    since = isOn ? since ?? time : nil
  }

  /// Adds a period that has ended, unless it repeats the previous one.
  mutating func add(_ period: Range<Int64>) {
    if !period.isEmpty, period != closed.last { closed.append(period) }
  }

  mutating func forget(before time: Int64) { closed.removeAll { $0.upperBound < time } }

  /// Returns for how long the condition holds within `period`.
  func overlap(with period: Range<Int64>) -> Int64 {
    all.reduce(0) {
      let common = $1.clamped(to: period)
      return $0 + common.upperBound - common.lowerBound
    }
  }
}
