import FedsimDocuments
import FedsimFindings
import FedsimResults
import FedsimScorecards
import FedsimSimKernel
import FedsimStatistics
import FedsimText

/// The distribution of one latency, on one line for each column of a screen: a histogram, or in
/// ASCII a box with whiskers.
struct LatencyStrips {
  let row: ScoreRow
  let columns: [ScreenColumn]

  /// Creates a strip for each of the `parts` if they have their own share of the latency, and else
  /// for each of the `designs`.
  init(of row: ScoreRow, designs: [ScreenColumn], parts: [ScreenColumn]) {
    self.row = row
    columns = parts.first?.divides(designs[0].card[row]?.metric) == true ? parts : designs
  }

  /// Returns the title, the strips and their axis, which `isCompact` puts on a single line.
  func lines(in frame: ReportFrame, isCompact: Bool = false) -> [Line] {
    // A design keeps its color where an earlier one has no such latency.
    let shown = self.columns.indices.filter { self.columns[$0].card[row] != nil }
    let columns = shown.map { self.columns[$0] }
    let figures = columns.compactMap { $0.card[row] }
    guard frame.draws, let metric = figures.first?.metric else { return [] }
    // A kubectl user with several clusters has a figure only for the slowest of them, and a region
    // without answers would vanish among the others.
    let isPooled = figures.allSatisfy { $0.filter[.cluster] == nil && !$0.isUnanswered }
    let histograms = zip(columns, figures).map { column, figure in
      let filter = Labels(figure.filter.pairs.filter { !isPooled || $0.name == .operation })
      return figure.isUnanswered
        ? Histogram()
        : column.outcome.limited(to: figure.period).histogram(
          figure.metric ?? metric, filter: filter, phase: figure.phase)
    }
    let ends = histograms.filter { $0.count > 0 }.flatMap {
      $0.quantiles(partsPerMillion: [1_000, 995_000])
    }
    guard ends.contains(where: { $0 > 0 }) else { return [] }
    func aligned(_ texts: [String]) -> String { texts.map { $0.paddedLeft(to: 9) }.joined() }
    let (axis, head) = (LogAxis(covering: ends), aligned(["median", "p99"]))
    let plot = TerminalPlot(frame, left: columns.map(\.name), right: [head])
    let words = PeriodWords(columns[0].outcome, figures.common(\.period) ?? nil)
    let period =
      columns[0].outcome.isDisturbed ? " \(words.label(of: row.measured?.period ?? .normal))" : ""
    let scope =
      figures.allSatisfy { $0.region == nil } ? "" : isPooled ? ", all regions" : ", worst region"
    let title = "\(metric.entry.title.capitalizedFirst)\(period)\(scope) (log scale)"
    let room = frame.options.width - head.count
    let strips = histograms.enumerated().map { index, histogram in
      let cells =
        frame.charset == .ascii
        ? Self.box(of: histogram, axis, width: plot.columns)
        : bars(of: histogram, axis, width: plot.columns, frame.charset)
      let texts = [.p50, .p99].compactMap(histogram.value).map(Quantity.duration.plainText)
      return plot.labeledRow(
        columns[index].name, String(cells), texts.isEmpty ? "no answer" : aligned(texts),
        style: .series(shown[index]))
    }
    var lines = title.wrapped(to: room).map { Line($0.paddedRight(to: room), .title) }
    lines[lines.count - 1].append(head)
    let ticks = axis.ticks
    return lines + strips + (isCompact ? [plot.compactXAxisLine(ticks)] : plot.xAxisLines(ticks))
  }

  private func bars(
    of histogram: Histogram, _ axis: LogAxis, width: Int, _ charset: DisplayOptions.Charset
  ) -> [Character] {
    let shares = DistributionChart.sampleShares(histogram, axis, binCount: width)
    let top = max(shares.max() ?? 0, 1e-9)
    return shares.map { charset.verticalBar(eighths: Int($0 / top * 8 + 0.9)) }
  }

  /// Returns `|---[==#==]-----|`: whiskers at p1 and p99, and a box from p25 to p75 with the
  /// median.
  static func box(of histogram: Histogram, _ axis: LogAxis, width: Int) -> [Character] {
    var cells = [Character](repeating: " ", count: width)
    guard histogram.count > 0 else { return cells }
    let ranks: [Int64] = [10_000, 250_000, 500_000, 750_000, 990_000]
    let columns = histogram.quantiles(partsPerMillion: ranks).map {
      Int(axis.position($0) * Double(width - 1) + 0.5)
    }
    for column in columns[0]...columns[4] { cells[column] = "-" }
    for column in columns[1]...columns[3] { cells[column] = "=" }
    // Where marks fall together, the inner one wins.
    for (rank, mark) in zip([0, 4, 1, 3, 2], "||[]#") { cells[columns[rank]] = mark }
    return cells
  }
}
