/// A table or chart that a terminal report can include. The raw values are the names that `--chart`
/// accepts.
public enum ChartKind: String, CaseIterable, Sendable {
  case answer, table, summary, latency, percentiles, cdf, histogram, timeline, heatmap, leaders
  case staleness, traffic, failover, objects, services, why, setup

  /// The description that `fedsim list charts` prints.
  public var meaning: String {
    switch self {
    case .answer: "The whole scorecard, and its figures by region."
    case .table: "All metrics of the scenarios side by side, relative to the first (compare only)."
    case .summary: "All metrics of one scenario as a table (run only)."
    case .latency: "The distribution of each latency, and the main one over time."
    case .percentiles:
      "Latency by percentile, for each kind of request. A curve ends where the answers do."
    case .cdf:
      "The share of all requests that are answered within a given latency. A curve ends at the "
        + "success rate."
    case .histogram: "The distribution of latencies, and the share of requests without an answer."
    case .timeline: "Latency, throughput, failures, faults and leaders over time."
    case .heatmap: "Round trips between regions, and p99 write latency by client region."
    case .leaders: "The Raft role of each member over time."
    case .staleness: "The staleness of reads over time, for each pair of regions."
    case .traffic: "Cross-region traffic per day, by purpose."
    case .failover: "The time until each stage of a failover."
    case .objects: "What each cluster holds of the objects that steps name, and their requests."
    case .services: "The endpoints that each cluster has discovered, and those that are gone."
    case .why: "The measured parts of each poor figure, and latency by component."
    case .setup: "What was simulated: seeds, digests, faults, steps, data sources and warnings."
    }
  }
}
