import FedsimResults

/// Something that a run measures before, in and after a fault. `ScoreRow+Periods` derives the
/// scorecard's rows from these. The raw value begins the id of each of those rows.
package enum ScoreQuantity: String, CaseIterable, Sendable {
  case call, write, update, read, serializableRead, lookup, keepAlive
  /// The time that a change takes to reach a watcher, and to reach another cluster.
  case watch, lag
  /// The share of the reads that return an outdated version.
  case staleReads

  /// Whether this is the latency of a kind of request.
  package var isRequest: Bool { ![.watch, .lag, .staleReads].contains(self) }

  /// The name in tables, which for a latency is that of one request.
  package var noun: String {
    switch self {
    case .serializableRead: "serializable read"
    case .keepAlive: "keepalive"
    case .watch: "watch delay"
    case .lag: "replication lag"
    case .staleReads: "stale reads"
    default: rawValue
    }
  }

  /// The name in sentences, such as "write latency".
  package var name: String {
    isRequest ? "\(noun) latency" : self == .staleReads ? "share of stale reads" : noun
  }

  /// The label of the region that a figure concerns.
  package var regionLabel: LabelName { isRequest ? .region : .to }

  /// The weights of the median in normal operation and in a fault; see `ScoreRow.weights`.
  var weights: (normal: Double, inFault: Double) {
    switch self {
    case .call: (20, 1)
    case .write: (5, 1)
    case .update: (2, 1)
    case .read, .serializableRead, .lookup, .keepAlive: (1, 1)
    case .watch: (0.01, 0.0005)
    case .lag: (0.02, 0.001)
    case .staleReads: (0.1, 0.1)
    }
  }

  /// The least median that can be a harm: 10 ms for a request, 100 ms for a change, or 5% of the
  /// reads. A tenth of it is the least difference between designs that matters.
  var leastHarm: Int64 { isRequest ? 10_000_000 : self == .staleReads ? 50_000 : 100_000_000 }

  /// Returns the metric of this quantity, and the labels that select its samples; nil if such a
  /// scenario has none. With Kubernetes, the requests to etcd are not those of people.
  func source(isKubernetes: Bool) -> (metric: Metric, filter: Labels)? {
    switch self {
    case .call: (.callLatency, .none)
    case .lookup: (.resolveLatency, .none)
    case .lag: (.syncLag, .none)
    case .write: isKubernetes ? (.apiWrite, Scorecard.apiWrites) : (.writeLatency, .none)
    case .read: isKubernetes ? (.apiRead, Scorecard.apiReads) : (.readLatency, .none)
    case .update: isKubernetes ? nil : (.updateLatency, .none)
    case .serializableRead: isKubernetes ? nil : (.staleReadLatency, .none)
    case .keepAlive: isKubernetes ? nil : (.keepAliveLatency, .none)
    case .watch: isKubernetes ? nil : (.watchDelay, .none)
    case .staleReads: isKubernetes ? nil : (.staleness, .none)
    }
  }
}
