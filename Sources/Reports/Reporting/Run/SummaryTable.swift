import FedsimDocuments
import FedsimFindings
import FedsimResults
import FedsimSimKernel
import FedsimStatistics
import FedsimText

/// Every metric of one scenario: distributions with their percentiles from merged histograms, and
/// single numbers with their spread over the seeds.
struct SummaryTable {
  @Indirect var outcome: Outcome
  let options: ReportOptions
  let frame: ReportFrame

  func lines() -> [Line] { joined(tables.map { $0.lines(in: frame.width) }) }

  /// The table of distributions and the table of scalar metrics; an empty one is left out.
  var tables: [ReportTable] { [distributionTable(), scalarTable()].compactMap(\.self) }

  /// The measures that a comparison would show, with their intervals. Markdown shows only these.
  var mainMeasures: ReportTable {
    var table = ReportTable("metric")
    table.add(.number("value"))
    table.add(.text(spreadTitle))
    for measure in Measure.rows(for: [outcome], options) where !measure.poolsStages {
      let values = measure.values(of: outcome)
      guard let merged = values.merged else { continue }
      let scale = frame.displayUnit(measure.quantity, for: [merged])
      let spread = values.interval.map { "[\(scale.number($0.low)), \(scale.number($0.high))]" }
      table.addRow([measure.title, scale.text(merged), hasSpread ? spread ?? "-" : "-"])
    }
    return table
  }

  private var hasSpread: Bool { outcome.runs.count > 1 }
  private var spreadTitle: String { intervalTitle(seeds: outcome.runs.count) }

  /// Returns the metrics of `kind` that have data.
  private func metricsWithData(_ kind: Metric.Kind) -> [Metric] {
    // The stages of a failover have a table of their own.
    let chosen = options.metrics ?? Metric.allCases.filter { $0 != .failover }
    return chosen.filter { $0.entry.kind == kind && outcome.hasData($0) }
  }

  /// A row of a table: a metric under one filter or in one phase.
  private struct Row {
    var title: String
    var filter = Labels.none
    var phase: RunPhase?
  }

  private func rows(of metric: Metric) -> [Row] {
    var all = [Row(title: metric.entry.title)]
    if options.by == nil, outcome.isDisturbed {
      all += RunPhase.allCases.map { Row(title: "  \($0.title)", phase: $0) }
    }
    // Errors are always split, by default by their kind.
    let chosen = metric == .errors ? options.by ?? .kind : options.by
    guard let label = chosen, metric.entry.labels.contains(label) else { return all }
    let values = outcome.labelValues(label, of: metric)
    guard values.count > 1 || label == .kind && metric == .errors else { return all }
    return all + values.map { Row(title: "  \($0)", filter: Labels([.init(label, $0)])) }
  }

  /// The percentiles that are shown, each with the priority of its column.
  private static let statistics: [(statistic: Statistic, priority: Int)] = [
    (.p50, 0), (.p90, 2), (.p99, 0), (.p999, 3), (.max, 1),
  ]

  private func distributionTable() -> ReportTable? {
    let (metrics, showsSeeds) = (metricsWithData(.distribution), frame.isWide && hasSpread)
    var table = ReportTable("distribution", preferred: 24)
    table.add(.number("samples", preferred: 10, priority: 4))
    for (statistic, priority) in Self.statistics {
      table.add(.number(statistic.rawValue, preferred: 10, priority: priority))
    }
    if showsSeeds {
      let title = "p99 per seed, \(spreadTitle)"
      table.add(.text(title, preferred: 22, gap: 2, priority: 5))
    }
    for metric in metrics {
      for row in rows(of: metric) {
        let samples = outcome.histogram(metric, filter: row.filter, phase: row.phase)
        guard samples.count > 0 else { continue }
        let values = Self.statistics.map { samples.value(of: $0.statistic) ?? 0 }
        let scale = frame.displayUnit(Quantity(metric.entry.unit), for: values)
        let p99 =
          showsSeeds ? [outcome.value(metric, .p99, filter: row.filter, phase: row.phase)] : []
        table.addRow(
          [row.title, samples.count.grouped] + values.map(scale.text)
            + p99.map { scale.bracketed($0.interval) })
      }
    }
    return metrics.isEmpty ? nil : table
  }

  private func scalarTable() -> ReportTable? {
    let metrics = metricsWithData(.scalar)
    var table = ReportTable("metric", preferred: 24)
    table.add(.number(hasSpread ? "median of seeds" : "value", preferred: 16))
    if hasSpread {
      table.add(.text(spreadTitle, preferred: 24, gap: 2, priority: 1))
    }
    for metric in metrics {
      for row in rows(of: metric) {
        let values = outcome.value(metric, .value, filter: row.filter, phase: row.phase)
        guard let interval = values.interval else { continue }
        let scale = frame.displayUnit(Quantity(metric.entry.unit), for: [interval.median])
        table.addRow(
          [row.title, scale.text(interval.median)] + (hasSpread ? [scale.bracketed(interval)] : []))
      }
    }
    return metrics.isEmpty ? nil : table
  }
}
