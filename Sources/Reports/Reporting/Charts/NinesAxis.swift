import Statistics

/// The horizontal axis of percentiles.
struct NinesAxis {
  /// The right end: 4 is 99.99%.
  let nines: Int

  /// Creates the axis that ends where at least ten samples of the largest histogram lie beyond.
  init(for histograms: [Histogram]) {
    let digits = String(histograms.map(\.count).max() ?? 0).count
    nines = min(max(digits - 2, 2), 6)
  }

  /// The ticks from 0% to the right end.
  var ticks: [Tick] {
    let all: [(label: String, nines: Double)] = [
      ("0%", 0), ("50%", 0.3010299956639812), ("90%", 1), ("99%", 2), ("99.9%", 3),
      ("99.99%", 4), ("99.999%", 5), ("99.9999%", 6),
    ]
    return all.filter { $0.nines <= Double(nines) }.map { Tick($0.nines / Double(nines), $0.label) }
  }

  var lastPartsPerMillion: Int64 { 1_000_000 - Self.beyond(Double(nines)) }

  /// Returns the rank, in parts per million, at each of `count` evenly spaced points.
  func ranks(_ count: Int) -> [Int64] {
    (0..<count).map { 1_000_000 - Self.beyond(Double(nines * $0) / Double(max(1, count - 1))) }
  }

  /// 10^-place in parts per million, by multiplication only.
  private static func beyond(_ place: Double) -> Int64 {
    var value = 1_000_000.0
    let whole = Int(place)
    for _ in 0..<whole { value /= 10 }
    // 10^-(1/2), 10^-(1/4), ...: the fraction bit by bit.
    let roots = [
      0.31622776601683794, 0.5623413251903491, 0.7498942093324559, 0.8659643233600653,
      0.9305720409296990, 0.9646616199111990, 0.9821718891880377, 0.9910458562488609,
      0.9955128609158184, 0.9977539072913905,
    ]
    var rest = place - Double(whole)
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
