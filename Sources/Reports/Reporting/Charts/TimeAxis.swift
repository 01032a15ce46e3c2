import Results

/// The horizontal axis of simulated time, from 0 to the end of a run.
struct TimeAxis {
  /// Nanoseconds at the right end.
  let duration: Int64
  let columns: Int

  init(duration: Int64, columns: Int) {
    self.duration = Swift.max(1, duration)
    self.columns = columns
  }

  /// The cell column of an instant; outside instants go to the ends.
  func column(_ time: Int64) -> Int { place(time, of: columns) }

  /// The place of an instant among `count` dots.
  func place(_ time: Int64, of count: Int) -> Int {
    let held = Int128(Swift.min(Swift.max(time, 0), duration))
    let twice = held * Int128(2 * (count - 1)) + Int128(duration)
    return Int(twice / (2 * Int128(duration)))
  }

  /// Returns the highest value of `series` in each column; nil where it has none.
  func maxima(of series: SeriesRecord) -> [Int64?] {
    let values = series.values
    let (step, count) = (Int128(max(1, series.step)) * Int128(columns), values.count)
    return (0..<Int128(columns)).map { column in
      let first = min(count, Int(clamping: column * Int128(duration) / step))
      let last = Int(clamping: ((column + 1) * Int128(duration) - 1) / step + 1)
      return values[first..<max(first, min(count, last))].compactMap(\.self).max()
    }
  }

  private static let second: Int64 = 1_000_000_000

  /// Unit of the labels, and distance of the ticks: the least of at least eight columns.
  var scale: (unit: Quantity.Scale, step: Int64) {
    let unit: Quantity.Scale =
      if duration > 100 * 3_600 * Self.second {
        .init(name: "d", size: 86_400 * Self.second)
      } else if duration > 16 * 3_600 * Self.second {
        .init(name: "h", size: 3_600 * Self.second)
      } else if duration > 999 * Self.second {
        .init(name: "min", size: 60 * Self.second)
      } else if duration >= 2 * Self.second {
        .init(name: "s", size: Self.second)
      } else {
        .init(name: "ms", size: 1_000_000)
      }
    var step = unit.size
    var power: Int64 = 1
    search: while power < 1_000_000_000 {
      for digit in [1, 2, 5] as [Int64] {
        step = digit * power * unit.size
        if Int128(step) * Int128(columns - 1) >= 8 * Int128(duration) { break search }
      }
      power *= 10
    }
    return (unit, step)
  }

  var ticks: [Int64] {
    Array(stride(from: 0, through: duration, by: Int(scale.step))).map { Int64($0) }
  }

  var marks: [Plot.Tick] {
    let unit = scale.unit
    return ticks.map { (Double($0) / Double(duration), "\($0 / unit.size) \(unit.name)") }
  }
}
