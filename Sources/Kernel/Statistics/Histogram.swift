/// Counts of non-negative whole numbers in buckets of at most 1/512 relative width, as HdrHistogram
/// lays them out: exact below 1,024, then 512 buckets per doubling. Merging is exact.
public struct Histogram: Sendable, Equatable {
  /// Counts by bucket, up to the highest one used.
  public var buckets: [Int64] { repeatElement(0, count: lowest) + unpacked.counts }
  public private(set) var count: Int64 = 0
  /// Smallest and largest value recorded; 0 when empty.
  public private(set) var min: Int64 = 0
  public private(set) var max: Int64 = 0
  /// Sum of all values; wide enough for 2^63 values of any size.
  public private(set) var sum: Int128 = 0

  /// Binary logarithm of the buckets in each doubling.
  private let halfBits: Int
  /// Counts from bucket `lowest`, that of `min`, to that of `max`: 1 ms has 6,000 below it.
  private var counts: [Int64] = []
  private var lowest = 0
  /// After `pack()` this replaces `counts`. For each bucket in use it has the distance from the
  /// previous one and the count.
  private var packed = PackedIntegers()

  /// Buckets of 1/512 relative width.
  public init() { halfBits = 9 }

  /// A coarse histogram, for many of them at once: `bucketsPerDoubling` is a power of 2.
  public init(bucketsPerDoubling: Int) {
    precondition(
      bucketsPerDoubling > 0 && bucketsPerDoubling & (bucketsPerDoubling - 1) == 0,
      "\(bucketsPerDoubling) buckets per doubling")
    halfBits = bucketsPerDoubling.trailingZeroBitCount
  }

  func index(of value: Int64) -> Int {
    let bits = 64 - value.leadingZeroBitCount
    let shift = Swift.max(0, bits - (halfBits + 1))
    return shift << halfBits + Int(value >> Int64(shift))
  }

  /// Largest value that falls in bucket `index`.
  func highestValue(in index: Int) -> Int64 {
    let full = 1 << (halfBits + 1)
    guard index >= full else { return Int64(index) }
    let shift = (index - full) >> halfBits + 1
    let mantissa = Int64(index - shift << halfBits)
    return mantissa << Int64(shift) + (1 << Int64(shift) - 1)
  }

  private mutating func makeRoom(from first: Int, through last: Int) {
    if !packed.isEmpty { self = unpacked }
    if counts.isEmpty { lowest = first }
    if first < lowest {
      counts.insert(contentsOf: repeatElement(0, count: lowest - first), at: 0)
      lowest = first
    }
    let missing = last + 1 - lowest - counts.count
    if missing > 0 { counts.append(contentsOf: repeatElement(0, count: missing)) }
  }

  /// Counts `value`, which must not be negative. O(1) amortised.
  public mutating func record(_ value: Int64, times: Int64 = 1) {
    precondition(value >= 0, "histogram of the negative value \(value)")
    precondition(times >= 0, "\(times) times the value \(value)")
    guard times > 0 else { return }
    let index = self.index(of: value)
    if index < lowest || index - lowest >= counts.count { makeRoom(from: index, through: index) }
    counts[index - lowest] += times
    min = count == 0 ? value : Swift.min(min, value)
    max = Swift.max(max, value)
    count += times
    sum += Int128(value) * Int128(times)
  }

  /// Adds all of `other`'s values. O(buckets between its smallest and its largest).
  public mutating func merge(_ other: Histogram) {
    guard other.count > 0 else { return }
    precondition(halfBits == other.halfBits, "histograms of different widths")
    if count == 0 {
      self = other
      return
    }
    makeRoom(from: other.lowest, through: index(of: other.max))
    other.forEachBucket { counts[$0 - lowest] += $1 }
    min = Swift.min(min, other.min)
    max = Swift.max(max, other.max)
    count += other.count
    sum += other.sum
  }

  /// The mean, rounded down; 0 when empty.
  public var mean: Int64 { count == 0 ? 0 : Int64(sum / Int128(count)) }

  /// The smallest recorded value, to bucket precision, with at least `partsPerMillion` of the
  /// values at or below it; 0 when empty. O(buckets).
  public func quantile(partsPerMillion: Int64) -> Int64 {
    quantiles(partsPerMillion: [partsPerMillion])[0]
  }

  /// The quantiles at ascending ranks, in one pass. O(buckets + ranks).
  public func quantiles(partsPerMillion ranks: [Int64]) -> [Int64] {
    guard count > 0 else { return ranks.map { _ in 0 } }
    var result: [Int64] = []
    func needed(_ rank: Int64) -> Int64 {
      let share = (Int128(count) * Int128(rank) + 999_999) / 1_000_000
      return Swift.min(Swift.max(1, Int64(clamping: share)), count)
    }
    let thresholds = ranks.map(needed)
    var seen: Int64 = 0
    forEachBucket { index, count in
      seen += count
      while result.count < thresholds.count, thresholds[result.count] <= seen {
        result.append(Swift.min(Swift.max(highestValue(in: index), min), max))
      }
    }
    return result
  }

  /// The highest value and the count of every bucket in use, in ascending order. O(buckets).
  public var nonZero: [(value: Int64, count: Int64)] {
    var pairs: [(value: Int64, count: Int64)] = []
    forEachBucket { pairs.append((highestValue(in: $0), $1)) }
    return pairs
  }

  /// The histogram that was taken apart into `nonZero`, `min`, `max` and `sum`; nil when no values
  /// can have given these.
  public init?(nonZero: [(value: Int64, count: Int64)], min: Int64, max: Int64, sum: Int128) {
    self.init()
    var (least, most, last) = (Int128(0), Int128(0), -1)
    for (value, count) in nonZero {
      guard value >= 0, count > 0 else { return nil }
      let index = self.index(of: value)
      guard index > last, value == self.highestValue(in: index) else { return nil }
      makeRoom(from: index, through: index)
      counts[index - lowest] = count
      let (total, overflow) = self.count.addingReportingOverflow(count)
      guard !overflow else { return nil }
      self.count = total
      least += Int128(index == 0 ? 0 : self.highestValue(in: index - 1) + 1) * Int128(count)
      most += Int128(value) * Int128(count)
      last = index
    }
    guard let first = nonZero.first, let final = nonZero.last else {
      guard min == 0, max == 0, sum == 0 else { return nil }
      return
    }
    guard
      min >= 0, min <= max, self.index(of: min) == self.index(of: first.value),
      self.index(of: max) == self.index(of: final.value), least <= sum, sum <= most
    else { return nil }
    (self.min, self.max, self.sum) = (min, max, sum)
    pack()
  }

  // MARK: - Packing

  /// Stores the counts in about two bytes for each bucket in use, instead of eight for each bucket
  /// between `min` and `max`. No value changes, and recording unpacks them again.
  package mutating func pack() {
    guard !counts.isEmpty else { return }
    var numbers: [Int64?] = []
    numbers.reserveCapacity(2 * Int(Swift.min(count, Int64(counts.count))))
    var previous = lowest
    forEachBucket { index, count in
      numbers.append(Int64(index - previous))
      numbers.append(count)
      previous = index
    }
    (packed, counts) = (PackedIntegers(numbers), [])
  }

  private var unpacked: Histogram {
    guard !packed.isEmpty else { return self }
    var dense = self
    dense.packed = PackedIntegers()
    dense.counts = Array(repeating: 0, count: index(of: max) + 1 - lowest)
    forEachBucket { dense.counts[$0 - lowest] = $1 }
    return dense
  }

  /// Calls `body` with the index and the count of every bucket in use, in ascending order.
  private func forEachBucket(_ body: (_ index: Int, _ count: Int64) -> Void) {
    var i = 0
    while i < counts.endIndex {
      if counts[i] > 0 { body(lowest + i, counts[i]) }
      i += 1
    }
    // The packed numbers alternate between the distance to the next bucket and its count.
    var (index, isCount) = (lowest, false)
    packed.decode { number in
      if isCount { body(index, number ?? 0) } else { index += Int(number ?? 0) }
      isCount.toggle()
    }
  }

  public static func == (a: Histogram, b: Histogram) -> Bool {
    (a.count, a.min, a.max, a.sum, a.halfBits) == (b.count, b.min, b.max, b.sum, b.halfBits)
      && a.unpacked.counts == b.unpacked.counts
  }
}
