import Results

/// A format in which other tools read what runs measured.
public enum ToolFormat: String, CaseIterable, Sendable {
  /// A JSON object a line, for jq, DuckDB, pandas.
  case ndjson
  /// OpenMetrics, for Prometheus.
  case openmetrics
  /// JUnit's XML, for build servers: an expectation is a test case.
  case junit
  /// HdrHistogram's percentiles of one metric, for its plotter.
  case hgrm
  /// HdrHistogram's log with all distributions.
  case hlog
  /// Chrome's trace events, for Perfetto.
  case perfetto

  /// Those that hold more than one scenario.
  public static let severalRuns = allCases.filter { $0 != .hgrm }

  /// The document; `judgements` are of the `outcomes`, of which there is at least one.
  public func text(_ outcomes: [Outcome], _ judgements: [Judgement]) -> String {
    let complete = outcomes.map(\.completeOrAll)
    // NDJSON and OpenMetrics report an interruption as the metric `run.unfinished`.
    let notice = Caveats.interruption(of: outcomes)
    let comment = notice.map { "#[\($0)]\n" } ?? ""
    return switch self {
    case .ndjson: NDJSON.text(complete)
    case .openmetrics: OpenMetrics.text(complete)
    case .junit: JUnitReport.text(complete, judgements, interruption: notice)
    case .hgrm: PercentileText.text(complete[0]) + comment
    case .hlog: HistogramLog.text(complete) + comment
    case .perfetto: TraceEvents.text(complete, interruption: notice)
    }
  }
}
