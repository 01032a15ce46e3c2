import FedsimFindings
import FedsimResults

extension Attribution.Operation {
  /// What is measured of the operation: "write latency".
  var quantity: String { self == .watch ? noun : "\(noun) latency" }

  /// The name of the operation in captions and sentences.
  var noun: String {
    switch self {
    case .write: "write"
    case .read: "linearizable read"
    case .update: "update"
    case .keepAlive: "lease keepalive"
    case .watch: "watch delay"
    }
  }
}

extension RequestKind {
  /// The name of the request in sentences and tables.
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
