/// A logarithmic x axis of percentiles, on which 90%, 99% and 99.9% are evenly spaced.
package struct PercentileAxis {
  /// The number of nines in the highest percentile on the axis: 4 means 99.99%.
  let nines: Int

  /// Creates an axis up to the highest percentile (p99 to p99.9999) that has at least ten samples
  /// of `largestCount` above it.
  package init(largestCount: Int64) {
    let digits = String(largestCount).count
    nines = min(max(digits - 2, 2), 6)
  }

  /// The ticks from 0% to the right end.
  package var ticks: [AxisTick] {
    let all: [(label: String, nines: Double)] = [
      ("0%", 0), ("50%", 0.3010299956639812), ("90%", 1), ("99%", 2), ("99.9%", 3),
      ("99.99%", 4), ("99.999%", 5), ("99.9999%", 6),
    ]
    return all.filter { $0.nines <= Double(nines) }.map {
      AxisTick($0.nines / Double(nines), $0.label)
    }
  }

  package var lastPartsPerMillion: Int64 {
    1_000_000 - Self.tailPartsPerMillion(nines: Double(nines))
  }

  /// Returns the rank, in parts per million, at each of `count` evenly spaced points.
  package func percentileRanks(count: Int) -> [Int64] {
    (0..<count).map {
      1_000_000 - Self.tailPartsPerMillion(nines: Double(nines * $0) / Double(max(1, count - 1)))
    }
  }

  /// Returns the share of samples above a percentile with this many nines (10^-nines), in parts per
  /// million. It avoids `pow`, whose result differs between machines.
  private static func tailPartsPerMillion(nines: Double) -> Int64 {
    var value = 1_000_000.0
    let whole = Int(nines)
    for _ in 0..<whole { value /= 10 }
    // 10^-(1/2), 10^-(1/4), ...: the fraction bit by bit.
    let roots = [
      0.31622776601683794, 0.5623413251903491, 0.7498942093324559, 0.8659643233600653,
      0.9305720409296990, 0.9646616199111990, 0.9821718891880377, 0.9910458562488609,
      0.9955128609158184, 0.9977539072913905,
    ]
    var rest = nines - Double(whole)
    for (index, root) in roots.enumerated() {
      let bit = 1 / Double(2 << index)
      if rest >= bit {
        rest -= bit
        value *= root
      }
    }
    return Int64(value + 0.5)
  }
}
