import FedsimDocuments
import FedsimResults
import FedsimStatistics
import FedsimText

/// Distributions of latencies on one line each: a histogram, or in ASCII a box with whiskers. A
/// cross at the right end stands for the requests that got no answer.
struct LatencyStrips {
  /// The panels in groups, each of which is drawn above its own copy of the shared axis.
  let groups: [[DistributionPanel]]

  private static let cross: Character = "×"

  private var panels: [DistributionPanel] { groups.flatMap(\.self) }

  /// Whether some strip has both a median and requests without an answer, which need a column.
  private var hasColumnOfFailures: Bool {
    panels.distributions.contains { $0.unanswered > 0 && $0.medianAndTail[0] != nil }
  }

  /// Returns the titles, the strips and their axes, which `isCompact` puts on a single line.
  func lines(in frame: ReportFrame, isCompact: Bool = false) -> [Line] {
    guard frame.draws else { return [] }
    let axis = panels.axis(covering: 1_000...995_000)
    let titles = cells("median", "p99", "no answer")
    let head = titles.paddedLeft(to: ([titles] + panels.distributions.map(figures)).width)
    let plot = TerminalPlot(
      frame, left: panels.flatMap(\.curves).map(\.name), right: [head], rightShare: 2)
    let room = frame.options.width - head.count
    let axisLines = isCompact ? [plot.compactXAxisLine(axis.ticks)] : plot.xAxisLines(axis.ticks)
    func lines(of panel: DistributionPanel, head: String) -> [Line] {
      // The axis shows its scale anyway, so those words are not worth a second line.
      let (subject, scale) = (panel.subject.capitalizedFirst, " (log scale)")
      let title = (subject + scale).columns <= room ? subject + scale : subject
      var lines = title.wrapped(to: room).map { Line($0.paddedRight(to: room), .title) }
      lines[lines.count - 1].append(head)
      return lines
        + panel.curves.map { curve in
          let strip = Self.strip(of: curve.requests, axis, width: plot.columns, frame.charset)
          let figures = figures(of: curve.requests).paddedLeft(to: head.count)
          return plot.labeledRow(curve.name, strip, figures, style: curve.pen.style)
        }
    }
    let blocks = groups.filter { !$0.isEmpty }.map { group in
      group.enumerated().flatMap { lines(of: $1, head: $0 == 0 ? head : "") } + axisLines
    }
    return joined(blocks)
  }

  private func cells(_ median: String, _ tail: String, _ failures: String) -> String {
    median.paddedLeft(to: 9) + tail.paddedLeft(to: 9)
      + (hasColumnOfFailures ? failures.paddedLeft(to: 11) : "")
  }

  private func figures(of requests: LatencyDistribution) -> String {
    let texts = requests.medianAndTail
    guard let median = texts[0] else {
      return requests.count == 0 ? "no answer" : requests.failureLabel
    }
    return cells(median, texts[1] ?? "-", requests.unansweredText)
  }

  /// Returns the strip of `requests` in `width` characters.
  static func strip(
    of requests: LatencyDistribution, _ axis: LogAxis, width: Int, _ charset: DisplayOptions.Charset
  ) -> String {
    var cells =
      charset == .ascii
      ? box(of: requests, axis, width: width) : bars(of: requests, axis, width: width, charset)
    if requests.unanswered > 0 { cells[width - 1] = cross }
    return String(cells)
  }

  /// Returns a histogram whose highest bar is full if all requests were answered.
  private static func bars(
    of requests: LatencyDistribution, _ axis: LogAxis, width: Int, _ charset: DisplayOptions.Charset
  ) -> [Character] {
    let shares = requests.shares(on: axis, binCount: width)
    let top = max(shares.max() ?? 0, 1e-9)
    return shares.map { share in
      charset.verticalBar(eighths: Int(share / top * requests.answeredShare * 8 + 0.9))
    }
  }

  /// Returns `|---[==#==]-----|`: whiskers at p1 and p99, and a box from p25 to p75 with the
  /// median. A whisker or box that reaches the requests without an answer stays open to the right.
  private static func box(of requests: LatencyDistribution, _ axis: LogAxis, width: Int)
    -> [Character]
  {
    var cells = [Character](repeating: " ", count: width)
    let ranks: [Int64] = [10_000, 250_000, 500_000, 750_000, 990_000]
    let positions: [Double] = requests.quantiles(partsPerMillion: ranks).map {
      $0.map(axis.position) ?? 1
    }
    let columns: [Int] = positions.map { Int($0 * Double(width - 1) + 0.5) }
    for column in columns[0]...columns[4] { cells[column] = "-" }
    for column in columns[1]...columns[3] { cells[column] = "=" }
    // Where marks fall together, the inner one wins.
    for (rank, mark) in zip([0, 4, 1, 3, 2], "||[]#") { cells[columns[rank]] = mark }
    return requests.count == 0 ? cells.map { _ in " " } : cells
  }
}
