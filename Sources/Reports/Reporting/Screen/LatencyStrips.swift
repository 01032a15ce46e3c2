import FedsimResults
import FedsimScorecards
import FedsimStatistics
import FedsimText

/// The distribution of one latency, as a histogram of one line for each column of a screen.
struct LatencyStrips {
  let row: ScoreRow
  let columns: [ScreenColumn]

  func lines(in frame: ReportFrame) -> [Line] {
    let columns = columns.filter { $0.card[row] != nil }
    let figures = columns.compactMap { $0.card[row] }
    guard frame.draws, let metric = figures.first?.metric else { return [] }
    // A kubectl user with several clusters has a figure only for the slowest of them.
    let isPooled = figures.allSatisfy { $0.filter[.cluster] == nil }
    let histograms = zip(columns, figures).map { column, figure in
      let filter = Labels(figure.filter.pairs.filter { !isPooled || $0.name == .operation })
      return figure.isUnanswered
        ? Histogram()
        : column.outcome.histogram(figure.metric ?? metric, filter: filter, phase: figure.phase)
    }
    let ends = histograms.filter { $0.count > 0 }.flatMap {
      $0.quantiles(partsPerMillion: [1_000, 995_000])
    }
    guard !ends.isEmpty else { return [] }
    func aligned(_ texts: [String]) -> String { texts.map { $0.paddedLeft(to: 9) }.joined() }
    let (axis, head) = (LogAxis(covering: ends), aligned(["median", "p99"]))
    let plot = TerminalPlot(frame, left: columns.map(\.name), right: [head])
    let words = PeriodWords(columns[0].outcome)
    let period =
      columns[0].outcome.isDisturbed ? " \(words.label(of: row.measured?.period ?? .normal))" : ""
    let scope =
      figures.allSatisfy { $0.region == nil } ? "" : isPooled ? ", all regions" : ", worst region"
    let title = "\(metric.entry.title.capitalizedFirst)\(period)\(scope) (log scale)"
    let room = frame.options.width - head.count
    let strips = histograms.enumerated().map { index, histogram in
      let shares = DistributionChart.sampleShares(histogram, axis, binCount: plot.columns)
      let top = max(shares.max() ?? 0, 1e-9)
      let cells = shares.map { frame.charset.verticalBar(eighths: Int($0 / top * 8 + 0.9)) }
      let texts = [.p50, .p99].compactMap(histogram.value).map(Quantity.duration.plainText)
      return plot.labeledRow(
        columns[index].name, String(cells), texts.isEmpty ? "no answer" : aligned(texts),
        style: .series(index))
    }
    var lines = title.wrapped(to: room).map { Line($0.paddedRight(to: room), .title) }
    lines[lines.count - 1].append(head)
    return lines + strips + plot.xAxisLines(axis.ticks)
  }
}
