import Results
import Statistics

/// A kind of request that clients make, as people call it.
enum ServiceKind: CaseIterable {
  case write, read, staleRead, update, call, lookup, keepAlive

  var metric: Metric {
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

  /// The operation whose latency split covers this kind; nil if its latency is not split.
  var attributed: Attribution.Operation? {
    switch self {
    case .write: .write
    case .read: .read
    case .update: .update
    case .keepAlive: .keepAlive
    case .staleRead, .call, .lookup: nil
    }
  }

  var noun: String {
    switch self {
    case .write: "write"
    case .read: "read"
    case .staleRead: "serializable read"
    case .update: "read-modify-write"
    case .call: "service call"
    case .lookup: "lookup"
    case .keepAlive: "lease keepalive"
    }
  }
}
