import FedsimResults

/// A kind of request that clients make. The cases are in the order in which reports prefer them.
package enum RequestKind: CaseIterable {
  case write, read, staleRead, update, call, lookup, keepAlive

  /// The metric that holds its latency.
  package var metric: Metric {
    switch self {
    case .write: .writeLatency
    case .read: .readLatency
    case .staleRead: .staleReadLatency
    case .update: .updateLatency
    case .call: .callLatency
    case .lookup: .resolveLatency
    case .keepAlive: .keepAliveLatency
    }
  }
}
