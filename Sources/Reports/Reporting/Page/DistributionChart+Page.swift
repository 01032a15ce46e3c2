import FedsimDocuments
import FedsimResults

// The distributions as vector graphics, for a web page or an SVG picture.
extension DistributionChart {
  private static let (pointCount, barCount, height) = (240, 80, 220)

  /// A line chart for each panel; empty if there are none.
  var graphics: [ReportBlock] { panels.isEmpty ? [] : [.lineCharts(panels.map(lineChart))] }

  private func lineChart(of panel: DistributionPanel) -> LineChart {
    let xTicks: [AxisTick] = form == .percentiles ? ranks.ticks.reversed() : latencyTicks
    return LineChart(
      title: title(of: panel), xTicks: Self.fittingAPhone(xTicks), yTicks: yTicks,
      curves: panel.curves.map(line), height: Self.height, xTitle: xTitle)
  }

  /// Returns the `ticks` whose labels have room. One at the right end lies to the left of its tick.
  private static func fittingAPhone(_ ticks: [AxisTick]) -> [AxisTick] {
    let spaced = ticks.spaced(atLeast: 0.16)
    guard spaced.count > 2, let last = spaced.last, last.position > 0.96,
      last.position - spaced[spaced.count - 2].position < 0.23
    else { return spaced }
    return spaced.dropLast()
  }

  private var xTitle: String {
    switch form {
    case .percentiles: "Percentile (log scale)"
    case .cumulative: "Latency. The height is the share that takes no longer."
    case .histogram: "Latency. The height is the share that takes about that long."
    }
  }

  private var yTicks: [AxisTick] {
    switch form {
    case .percentiles: latencyTicks.spaced(atLeast: 0.1)
    case .cumulative: Self.percentTicks
    case .histogram: shareTicks
    }
  }

  /// The ticks of the latencies. The powers of ten come first, so that they are kept.
  private var latencyTicks: [AxisTick] {
    let powers: [Double] = axis.powersOfTen.map(axis.position)
    return axis.ticks.filter { powers.contains($0.position) } + axis.ticks
  }

  private var shareTicks: [AxisTick] {
    let top = highestShare(binCount: Self.barCount)
    return [AxisTick(0, "0%"), AxisTick(1, PlainNumber.share(Int64(top * 1e6)))]
  }

  private func line(of curve: Curve) -> LineChart.Curve {
    let percentiles = zip(["median", "p99"], curve.requests.medianAndTail).compactMap {
      name, text in
      text.map { "\(name) \($0)" }
    }
    let figures = (percentiles + [curve.requests.failureLabel]).filter { !$0.isEmpty }
    let name = BadgedName(
      curve.name, style: curve.pen.style,
      detail: figures.isEmpty ? "no answer" : figures.joined(separator: ", "))
    let points = points(of: curve)
    let isCut = form == .percentiles && lastValue(of: curve) == nil
    return LineChart.Curve(name: name, points: points, crosses: isCut ? [points.last?.x ?? 0] : [])
  }

  private func points(of curve: Curve) -> [LineChart.Point] {
    guard form == .histogram else {
      let heights = heights(of: curve, count: Self.pointCount).compactMap(\.self)
      return heights.enumerated().map { .init(x: Double($0) / Double(Self.pointCount - 1), y: $1) }
    }
    // A histogram is the outline of its bars.
    let top = highestShare(binCount: Self.barCount)
    let shares = curve.requests.shares(on: axis, binCount: Self.barCount)
    return shares.enumerated().flatMap { bar, share in
      [bar, bar + 1].map { .init(x: Double($0) / Double(Self.barCount), y: share / top) }
    }
  }
}
