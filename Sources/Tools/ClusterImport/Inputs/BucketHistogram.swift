/// A Prometheus histogram of durations in seconds.
struct BucketHistogram {
  struct Bucket {
    let range: ClosedRange<Double>
    /// The number of samples in this bucket and all below it.
    let cumulative: Double
  }

  /// The samples of one bucket.
  struct Samples {
    let atLeast: Double
    let count: Double
  }

  /// The assumed end of the last bucket, which has none: twice etcd's highest bound for disks.
  static let longest: Double = 16.384

  /// At most 60 buckets in ascending order, of which the last completes `count`.
  let buckets: [Bucket]
  let count: Double
  let sum: Double?

  /// Fails without samples. A count that is lower than the one before it was cut off, and is left
  /// out.
  init?(cumulative: [(bound: Double, count: Double)], count: Double?, sum: Double?) {
    var buckets: [Bucket] = []
    for (bound, total) in cumulative.prefix(ImportLimit.buckets.maximum) + [
      (Self.longest, count ?? 0)
    ]
    where total >= buckets.last?.cumulative ?? 0 {
      let low = buckets.last?.range.upperBound ?? 0
      buckets.append(Bucket(range: low...min(bound, Self.longest), cumulative: total))
    }
    guard !cumulative.isEmpty, let total = buckets.last?.cumulative, total >= 1 else { return nil }
    (self.buckets, self.count, self.sum) = (buckets, total, count == total ? sum : nil)
  }

  /// Adds histograms with the same buckets; those with other buckets are left out.
  init?(merging histograms: [BucketHistogram]) {
    guard let first = histograms.max(by: { $0.buckets.count < $1.buckets.count }) else {
      return nil
    }
    let all = histograms.filter { $0.buckets.map(\.range) == first.buckets.map(\.range) }
    buckets = first.buckets.indices.map { index in
      Bucket(
        range: first.buckets[index].range,
        cumulative: all.reduce(0) { $0 + $1.buckets[index].cumulative })
    }
    count = all.reduce(0) { $0 + $1.count }
    sum = all.allSatisfy { $0.sum != nil } ? all.reduce(0) { $0 + ($1.sum ?? 0) } : nil
  }

  /// The number of samples in the lowest bucket if a gap separates them from the rest, or if they
  /// add up to nothing. etcd records a round trip of zero to a peer that has never answered.
  var zeros: Double {
    guard buckets.count > 1, buckets[0].range.upperBound <= 0.000_1 else { return 0 }
    let lowest = buckets[0].cumulative
    return sum == 0 || lowest < count && buckets[1].cumulative == lowest ? lowest : 0
  }

  /// Returns the samples of the occupied buckets that begin at `seconds` or above.
  func samples(from seconds: Double) -> [Samples] {
    zip(buckets, buckets.dropFirst()).map { below, bucket in
      Samples(atLeast: bucket.range.lowerBound, count: bucket.cumulative - below.cumulative)
    }.filter { $0.atLeast >= seconds && $0.count > 0 }
  }

  var mean: Double? { sum.map { min(Self.longest, $0 / count) } }

  /// Returns the bucket that holds the given fraction of samples, and the value in it on a log
  /// scale.
  func quantile(_ fraction: Double) -> (value: Double, range: ClosedRange<Double>) {
    let rank = fraction * count
    let index = buckets.firstIndex { $0.cumulative >= rank && $0.cumulative > 0 } ?? 0
    let (bucket, below) = (buckets[index], index == 0 ? 0 : buckets[index - 1].cumulative)
    var (low, high) = (bucket.range.lowerBound, bucket.range.upperBound)
    if low == 0 { low = high / 4 }
    var share = (rank - below) / max(1, bucket.cumulative - below)
    for _ in 0..<10 {
      let middle = (low * high).squareRoot()
      (low, high, share) = share < 0.5 ? (low, middle, share * 2) : (middle, high, share * 2 - 1)
    }
    return (low, bucket.range)
  }

  /// The distribution as points of cumulative probability in parts per million, and seconds.
  var points: [(partsPerMillion: Int, seconds: Double)] {
    var points: [(partsPerMillion: Int, seconds: Double)] = []
    var (below, sumAbove) = (0.0, 0.0)
    for bucket in buckets where bucket.cumulative > below {
      let (low, high) = (bucket.range.lowerBound, bucket.range.upperBound)
      // Rounding down keeps the rarest stalls, which decide about elections and leases.
      let share = bucket.cumulative == count ? 1_000_000 : Int(bucket.cumulative / count * 1e6)
      if points.last?.seconds != low { points.append((points.last?.partsPerMillion ?? 0, low)) }
      points.append((share, high))
      if low > 0 { sumAbove += (bucket.cumulative - below) * (low * high).squareRoot() }
      below = bucket.cumulative
    }
    guard points.count > 1, points[0].seconds == 0 else { return points }
    // A fast disk is all in the first bucket, so only the sum says how fast it is.
    let (first, top) = (points[1].partsPerMillion, points[1].seconds)
    let mean = first > 500_000 ? sum.map { ($0 - sumAbove) / buckets[0].cumulative } : nil
    let typical = min(max(mean ?? top * 0.65, top / 100), top * 0.9)
    let start: [(Int, Double)] =
      typical < top * 0.6
      ? [(0, typical / 2), (first * 99 / 100, typical * 1.5)] : [(0, 2 * typical - top)]
    return start + points.dropFirst()
  }
}
