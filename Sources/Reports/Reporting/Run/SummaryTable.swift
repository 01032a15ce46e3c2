import Results
import Statistics
import Text

/// Every metric of one scenario: distributions with their percentiles from merged histograms, and
/// single numbers with their spread over the seeds.
struct SummaryTable {
  let outcome: Outcome
  let frame: Frame

  func lines() -> [Line] { joined(tables.map { $0.lines(in: frame.width) }) }

  /// Distributions, then single numbers, as far as there are any.
  var tables: [ReportTable] { [distributions(), numbers()].compactMap(\.self) }

  private var metrics: [Metric] {
    // The stages of a failover have a table of their own.
    let chosen = frame.options.metrics ?? Metric.allCases.filter { $0 != .failover }
    return chosen.filter { outcome.hasData($0) }
  }

  /// A metric under one filter, or in one phase, as a row is called.
  private struct Row {
    var title: String
    var filter = Labels.none
    var phase: RunPhase?
  }

  private func rows(of metric: Metric) -> [Row] {
    var all = [Row(title: metric.entry.title)]
    if frame.options.by == nil, outcome.runs.contains(where: { !$0.disturbances.isEmpty }) {
      all += RunPhase.allCases.map { Row(title: "  \($0.title)", phase: $0) }
    }
    // What went wrong is always told.
    let chosen = metric == .errors ? frame.options.by ?? .kind : frame.options.by
    guard let label = chosen, metric.entry.labels.contains(label) else { return all }
    let values = outcome.labelValues(label, of: metric)
    guard values.count > 1 || label == .kind && metric == .errors else { return all }
    return all + values.map { Row(title: "  \($0)", filter: Labels([.init(label, $0)])) }
  }

  /// The percentiles shown, and which of them leaves first.
  static let statistics: [(statistic: Statistic, priority: Int)] = [
    (.p50, 0), (.p90, 2), (.p99, 0), (.p999, 3), (.max, 1),
  ]

  private func distributions() -> ReportTable? {
    let metrics = metrics.filter { $0.entry.kind == .distribution }
    guard !metrics.isEmpty else { return nil }
    var table = ReportTable(
      columns: [.init(title: "distribution", alignment: .left, preferred: 24)], fills: false)
    table.columns.append(.init(title: "samples", preferred: 10, priority: 4))
    table.columns += Self.statistics.map {
      .init(title: $0.statistic.rawValue, preferred: 10, priority: $0.priority)
    }
    if showsSeeds {
      table.columns.append(
        .init(
          title: "p99 per seed, \(spreadTitle)", alignment: .left, preferred: 22, gap: 2,
          priority: 5))
    }
    for metric in metrics {
      for row in rows(of: metric) {
        let whole = outcome.histogram(metric, filter: row.filter, phase: row.phase)
        guard whole.count > 0 else { continue }
        table.rows.append(cells(row, metric, whole))
      }
    }
    return table
  }

  private func cells(_ row: Row, _ metric: Metric, _ whole: Histogram) -> [ReportTable.Cell] {
    let values = Self.statistics.map { whole.value(of: $0.statistic) ?? 0 }
    let scale = Quantity(metric.entry.unit).scale(for: values, unit: frame.options.timeUnit)
    var cells = [ReportTable.Cell(row.title), ReportTable.Cell(whole.count.grouped)]
    cells += values.map { ReportTable.Cell(scale.text($0)) }
    if showsSeeds {
      let seeds = outcome.value(metric, .p99, filter: row.filter, phase: row.phase)
      cells.append(ReportTable.Cell(Self.spread(seeds.interval, scale)))
    }
    return cells
  }

  private func numbers() -> ReportTable? {
    let metrics = metrics.filter { $0.entry.kind == .scalar }
    guard !metrics.isEmpty else { return nil }
    let hasSpread = outcome.runs.count > 1
    var table = ReportTable(
      columns: [
        .init(title: "metric", alignment: .left, preferred: 24),
        .init(title: hasSpread ? "median of seeds" : "value", preferred: 16),
      ], fills: false)
    if hasSpread {
      table.columns.append(
        .init(title: spreadTitle, alignment: .left, preferred: 24, gap: 2, priority: 1))
    }
    for metric in metrics {
      for row in rows(of: metric) {
        let values = outcome.value(metric, .value, filter: row.filter, phase: row.phase)
        guard let interval = values.interval else { continue }
        let scale = Quantity(metric.entry.unit).scale(
          for: [interval.median], unit: frame.options.timeUnit)
        table.rows.append(
          [.init(row.title), .init(scale.text(interval.median))]
            + (hasSpread ? [.init(Self.spread(interval, scale))] : []))
      }
    }
    return table
  }

  private var showsSeeds: Bool { frame.isWide && outcome.runs.count > 1 }

  private var spreadTitle: String {
    outcome.runs.count >= Interval.least ? "95% CI" : "seed range"
  }

  private static func spread(_ interval: Interval?, _ scale: Quantity.Scale) -> String {
    guard let interval, interval.low < interval.high else { return "-" }
    return "[\(scale.number(interval.low)), \(scale.number(interval.high))]"
  }
}
