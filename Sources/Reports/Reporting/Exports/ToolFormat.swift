import FedsimResults

/// An export format that other tools read, such as Prometheus or Perfetto.
public enum ToolFormat: String, CaseIterable, Sendable {
  /// One JSON object per line, for jq, DuckDB and pandas.
  case ndjson
  /// OpenMetrics, for Prometheus.
  case openmetrics
  /// JUnit XML for CI servers, with one test case for each expectation and `--fail-on` rule.
  case junit
  /// HdrHistogram's percentiles of one metric, for its plotter.
  case hgrm
  /// HdrHistogram's log with all distributions.
  case hlog
  /// Chrome's trace events, for Perfetto.
  case perfetto

  /// The formats that can hold more than one scenario.
  public static let severalRuns = allCases.filter { $0 != .hgrm }

  /// Returns the document for `outcomes`, which must not be empty, and their `judgements`.
  public func text(
    _ outcomes: [Outcome], _ judgements: [Judgement], baselineChecks: [BaselineCheck] = []
  ) -> String {
    let complete = outcomes.map(\.completeOrAll)
    // NDJSON and OpenMetrics report an interruption as the metric `run.unfinished`.
    let notice = ReportCaveats.interruptionNotice(of: outcomes)
    let comment = notice.map { "#[\($0)]\n" } ?? ""
    return switch self {
    case .ndjson: NDJSON.text(complete)
    case .openmetrics: OpenMetrics.text(complete)
    case .junit:
      JUnitReport.text(complete, judgements, baselineChecks: baselineChecks, interruption: notice)
    case .hgrm: HdrPercentileTable.text(complete[0]) + comment
    case .hlog: HistogramLog.text(complete) + comment
    case .perfetto: TraceEvents.text(complete, interruption: notice)
    }
  }
}
