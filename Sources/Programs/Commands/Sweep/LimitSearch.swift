import ScenarioFormat

/// The search for the value from which on a rule does not hold any more, or does, under each seed:
/// what is known at some values, and which ones to try next.
struct LimitSearch: Sendable {
  /// What a seed says of the whole range.
  enum Limit: Hashable, Sendable {
    case everywhere, nowhere
    /// The last value at which it holds, and the first.
    case upTo(Int64)
    case from(Int64)
  }

  let range: QuantityRange
  /// By seed: whether the rule holds at a value.
  private var known: [UInt64: [Int64: Bool]] = [:]

  init(_ range: QuantityRange) { self.range = range }

  mutating func note(_ value: Int64, seed: UInt64, holds: Bool) {
    known[seed, default: [:]][value] = holds
  }

  /// In ascending order.
  var seeds: [UInt64] { known.keys.sorted() }

  /// The neighbours between which the rule changes first.
  private func change(under seed: UInt64) -> (low: Int64, high: Int64)? {
    let values = (known[seed] ?? [:]).sorted { $0.key < $1.key }
    return zip(values, values.dropFirst()).first { $0.value != $1.value }.map { ($0.key, $1.key) }
  }

  /// The values that would narrow a limit, with the seeds under which they would; none when all
  /// limits are known to 2%, or to the unit.
  var wanted: [(value: Int64, seeds: [UInt64])] {
    var seedsOf: [Int64: [UInt64]] = [:]
    for seed in seeds {
      guard let (low, high) = change(under: seed), Int128(high - low) * 50 > Int128(high),
        let middle = range.middle(low, high)
      else { continue }
      seedsOf[middle, default: []].append(seed)
    }
    return seedsOf.sorted { $0.key < $1.key }.map { ($0.key, $0.value) }
  }

  func limit(under seed: UInt64) -> Limit? {
    guard let values = known[seed], let first = values.min(by: { $0.key < $1.key }) else {
      return nil
    }
    guard let (low, high) = change(under: seed) else { return first.value ? .everywhere : .nowhere }
    return first.value ? .upTo(low) : .from(high)
  }

  /// Whether the rule changes more than once under some seed, so that there is no one limit.
  var isRagged: Bool {
    known.values.contains { values in
      let states = values.sorted { $0.key < $1.key }.map(\.value)
      return zip(states, states.dropFirst()).count { $0 != $1 } > 1
    }
  }

  /// "holds up to rtt=85ms (the limit is 85ms to 90ms, depending on the seed)". The value is the
  /// one at which the rule holds under every seed. Empty before anything is known.
  func text(of path: String) -> String {
    let limits = seeds.compactMap(limit)
    guard let first = limits.first else { return "" }
    let ends = "\(path)=\(range.text(range.first)) to \(range.text(range.last))"
    let isRising = limits.contains { if case .from = $0 { true } else { false } }
    let isFalling = limits.contains { if case .upTo = $0 { true } else { false } }
    if !isRising, !isFalling, Set(limits).count == 1 {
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
    let ragged = isRagged ? "; beyond that, it holds at some values and not at others" : ""
    return (isRising ? "holds from \(path)=\(high) upward" : "holds up to \(path)=\(low)") + spread
      + ragged
  }
}
