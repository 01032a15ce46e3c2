import Results
import Statistics

/// The stages of a failover in order. The raw values are the `kind` labels of the failover metric.
enum FailoverStage: String, CaseIterable {
  case detected, evicted, placed, shown, started, published, found, reached, returned, mistaken

  var filter: Labels { Labels(.kind, rawValue) }

  /// Returns the nanoseconds from the fault until this stage, as the median over the runs; nil if
  /// it was never reached.
  func time(in outcome: Outcome) -> Int64? {
    outcome.value(.failover, .p50, filter: filter).interval?.median
  }

  /// The event that marks the stage, as a clause that follows "time from the fault until".
  var meaning: String {
    switch self {
    case .detected: "the hub marks the cluster NotReady"
    case .evicted: "the hub evicts its workloads"
    case .placed: "the hub reschedules them"
    case .shown: "the new cluster has the Work object"
    case .started: "a pod is ready in the new cluster"
    case .published: "other clusters know the new endpoint"
    case .found: "a lookup returns the new endpoint"
    case .reached: "a call to the new endpoint succeeds"
    case .returned: "the workload has failed back"
    case .mistaken: "the hub marks a healthy cluster NotReady"
    }
  }

  /// The label of a table row with the time until this stage.
  var title: String {
    switch self {
    case .detected: "failure detected after"
    case .evicted: "workloads evicted after"
    case .placed: "rescheduled after"
    case .shown: "Work delivered after"
    case .started: "new pod ready after"
    case .published: "endpoint published after"
    case .found: "endpoint resolved after"
    case .reached: "first call served after"
    case .returned: "failback after"
    case .mistaken: "false detection after"
    }
  }
}
