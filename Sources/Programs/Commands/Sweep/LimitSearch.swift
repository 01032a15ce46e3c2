import FedsimScenarioFormat

/// A bisection search, for each seed, for the value of a setting at which an expectation changes
/// between met and not met.
struct LimitSearch: Sendable {
  /// The part of the range in which the expectation is met with one seed.
  enum Limit: Hashable, Sendable {
    case everywhere, nowhere
    /// It is met up to this value, or from this value upward.
    case upTo(Int64)
    case from(Int64)
  }

  let range: QuantityRange
  /// Whether the expectation is met, by seed and then by value.
  private var results: [UInt64: [Int64: Bool]] = [:]

  init(_ range: QuantityRange) { self.range = range }

  mutating func record(_ value: Int64, seed: UInt64, holds: Bool) {
    results[seed, default: [:]][value] = holds
  }

  /// The seeds that have results, in ascending order.
  var seeds: [UInt64] { results.keys.sorted() }

  /// Returns the first two adjacent tested values with different results; nil if all agree.
  private func firstTransition(forSeed seed: UInt64) -> (low: Int64, high: Int64)? {
    let values = (results[seed] ?? [:]).sorted { $0.key < $1.key }
    return zip(values, values.dropFirst()).first { $0.value != $1.value }.map { ($0.key, $1.key) }
  }

  /// The values to simulate next, each with the seeds whose limit it would narrow. Empty once every
  /// limit is known to within 2% or one step.
  var nextProbes: [(value: Int64, seeds: [UInt64])] {
    var seedsOf: [Int64: [UInt64]] = [:]
    for seed in seeds {
      guard let (low, high) = firstTransition(forSeed: seed),
        Int128(high - low) * 50 > Int128(high),
        let middle = range.middle(low, high)
      else { continue }
      seedsOf[middle, default: []].append(seed)
    }
    return seedsOf.sorted { $0.key < $1.key }.map { ($0.key, $0.value) }
  }

  func limit(forSeed seed: UInt64) -> Limit? {
    guard let values = results[seed], let first = values.min(by: { $0.key < $1.key }) else {
      return nil
    }
    guard let (low, high) = firstTransition(forSeed: seed) else {
      return first.value ? .everywhere : .nowhere
    }
    return first.value ? .upTo(low) : .from(high)
  }

  /// Whether the result changes more than once for some seed, so that there is no single limit.
  var hasSeveralTransitions: Bool {
    results.values.contains { values in
      let states = values.sorted { $0.key < $1.key }.map(\.value)
      return zip(states, states.dropFirst()).count { $0 != $1 } > 1
    }
  }

  /// Returns whether the expectation is met at `value` with every seed that was simulated there.
  func holds(at value: Int64) -> Bool {
    let known = seeds.compactMap { results[$0]?[value] }
    return !known.isEmpty && !known.contains(false)
  }

  /// Describes the limit that holds for every seed, such as "holds up to rtt=85ms (the limit is
  /// 85ms to 90ms, depending on the seed)". Returns an empty string if there are no results.
  /// `hasExceptions` says that the design fails somewhere although the expectation is met.
  func limitDescription(ofSetting path: String, hasExceptions: Bool = false) -> String {
    let limits = seeds.compactMap(limit)
    guard let first = limits.first else { return "" }
    let ends = "\(path)=\(range.text(range.first)) to \(range.text(range.last))"
    let isRising = limits.contains { if case .from = $0 { true } else { false } }
    let isFalling = limits.contains { if case .upTo = $0 { true } else { false } }
    if !isRising, !isFalling, Set(limits).count == 1 {
      if hasExceptions { return "is met from \(ends)" }
      return "holds \(first == .everywhere ? "everywhere" : "nowhere") from \(ends)"
    }
    guard isRising != isFalling, !limits.contains(.nowhere) else {
      return "has no limit from \(ends) that holds for every seed"
    }
    let values = limits.map { limit in
      switch limit {
      case .upTo(let value), .from(let value): value
      case .everywhere, .nowhere: isRising ? range.first : range.last
      }
    }.sorted()
    let (low, high) = (range.text(values[0]), range.text(values[values.count - 1]))
    let spread = low == high ? "" : " (the limit is \(low) to \(high), depending on the seed)"
    let caveat =
      hasSeveralTransitions ? "; beyond that, it holds at some values and not at others" : ""
    return (isRising ? "holds from \(path)=\(high) upward" : "holds up to \(path)=\(low)") + spread
      + caveat
  }
}
