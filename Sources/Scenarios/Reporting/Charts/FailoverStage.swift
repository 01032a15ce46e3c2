import Results
import Statistics

/// The stages of a failover as runs name them, in their order.
enum FailoverStage: String, CaseIterable {
  case detected, evicted, placed, shown, started, published, found, reached, returned, mistaken

  var filter: Labels { Labels([.init(.kind, rawValue)]) }

  /// The median over the runs of each one's median.
  func time(in outcome: Outcome) -> Int64? {
    outcome.value(.failover, .p50, filter: filter).interval?.median
  }

  /// What has happened by then, after "from the fault until".
  var meaning: String {
    switch self {
    case .detected: "its hub finds a cluster gone"
    case .evicted: "and gives it up"
    case .placed: "it orders others to take over"
    case .shown: "they have the order"
    case .started: "a pod is ready there"
    case .published: "other clusters know of it"
    case .found: "a client's lookup names it"
    case .reached: "a client's call is answered"
    case .returned: "it runs in its old place again"
    case .mistaken: "a hub finds clusters gone that are there"
    }
  }

  /// The same as the title of a row.
  var title: String {
    switch self {
    case .detected: "lost cluster noticed"
    case .evicted: "given up by its hub"
    case .placed: "others told to run it"
    case .shown: "others have the order"
    case .started: "pod ready elsewhere"
    case .published: "known to the others"
    case .found: "named by lookups"
    case .reached: "first call there"
    case .returned: "back in its old place"
    case .mistaken: "healthy found lost"
    }
  }
}
