import FedsimDocuments
import FedsimSimKernel
import FedsimTracing

/// Draws the median latency of one region's clients in each of the latest seconds.
struct LatencyBars {
  /// The latencies that divide the scale into eight steps, which is roughly logarithmic.
  private static let limits: [SimDuration] = [0, 5, 10, 30, 100, 300, 1_000, 3_000, 10_000].map {
    .milliseconds($0)
  }
  /// The columns that the figure beside the bars takes.
  private static let figureWidth: Int = 10

  let color: Style
  /// The columns of a cell, and its rows.
  let width: Int
  let height: Int
  let glyphs: Glyphs

  /// Returns the rows from the top. The last ends with the latest figure.
  func rows(of clients: ClientMonitor.RegionState, isLost: Bool) -> [[Span]] {
    let current = [clients.currentSecond].filter { $0 != .idle }
    let seconds = Array((clients.seconds + current).suffix(max(1, width - Self.figureWidth)))
    var rows = (0..<height).reversed().map { row in seconds.map { cell(of: $0, inRow: row) } }
    let latencies = seconds.compactMap { second -> SimDuration? in
      if case .served(let latency) = second { latency } else { nil }
    }
    let figure: Span
    if clients.isUnserved {
      figure = Span(clients.isFailing ? " failing" : " no answer", .bad)
    } else if isLost, seconds.last == .idle {
      figure = Span(" lost", .harm)
    } else {
      figure = latencies.last.map { Span(" " + $0.plainText) } ?? Span(" none", .faint)
    }
    rows[height - 1].append(figure)
    return rows
  }

  /// Returns the part of a second's bar that lies in `row`, which counts from the bottom.
  private func cell(of second: ClientSecond, inRow row: Int) -> Span {
    switch second {
    case .idle: return Span(" ")
    case .unserved: return row == 0 ? Span(glyphs.failure, .harm) : Span(" ")
    case .served(let latency):
      let bars = glyphs.bars
      let level = level(of: latency) - row * bars.count
      return level < 0 ? Span(" ") : Span(bars[min(level, bars.count - 1)], color)
    }
  }

  /// Returns the height of a bar in eighths of a row, less one. Each step of the scale has as many
  /// levels as the chart has rows.
  private func level(of latency: SimDuration) -> Int {
    let step = Self.limits.dropFirst().dropLast().count { $0 <= latency }
    let (low, high) = (Self.limits[step].nanoseconds, Self.limits[step + 1].nanoseconds)
    let within = (latency.nanoseconds - low) * Int64(height) / (high - low)
    return step * height + min(Int(within), height - 1)
  }
}
