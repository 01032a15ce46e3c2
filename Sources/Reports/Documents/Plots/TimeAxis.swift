/// The horizontal axis of simulated time, from 0 to the end of a run.
package struct TimeAxis {
  /// Nanoseconds at the right end.
  package let duration: Int64
  package let columns: Int

  package init(duration: Int64, columns: Int) {
    (self.duration, self.columns) = (Swift.max(1, duration), columns)
  }

  /// Returns the terminal column of `time`, clamped to the ends of the axis.
  package func column(_ time: Int64) -> Int { position(of: time, dotCount: columns) }

  /// Returns the index of the dot nearest to `time` on an axis that is `count` dots wide.
  package func position(of time: Int64, dotCount count: Int) -> Int {
    let held = Int128(Swift.min(Swift.max(time, 0), duration))
    let twice = held * Int128(2 * (count - 1)) + Int128(duration)
    return Int(twice / (2 * Int128(duration)))
  }

  /// The unit of the labels.
  package var unit: Quantity.Scale {
    let second: Int64 = 1_000_000_000
    if duration > 100 * 3_600 * second { return .init(name: "d", size: 86_400 * second) }
    if duration > 16 * 3_600 * second { return .init(name: "h", size: 3_600 * second) }
    if duration > 999 * second { return .init(name: "min", size: 60 * second) }
    return duration >= 2 * second
      ? .init(name: "s", size: second) : .init(name: "ms", size: 1_000_000)
  }

  /// Ticks at the smallest round step that is at least eight columns wide.
  package var ticks: [AxisTick] {
    let unit = unit
    let step = LogAxis.roundNumbers.first { step in
      Int128(step) * Int128(unit.size) * Int128(columns - 1) >= 8 * Int128(duration)
    }
    return stride(from: 0, through: duration / unit.size, by: Int(step ?? .max)).map {
      AxisTick(Double($0 * unit.size) / Double(duration), "\($0) \(unit.name)")
    }
  }
}
