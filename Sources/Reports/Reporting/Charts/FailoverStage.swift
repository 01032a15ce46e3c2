import FedsimResults
import FedsimStatistics

/// The stages of a failover in order. The raw values are the `kind` labels of the failover metric.
enum FailoverStage: String, CaseIterable, Sendable {
  case detected, evicted, placed, shown, started, published, found, reached, returned, mistaken

  var filter: Labels { Labels(.kind, rawValue) }

  /// Returns the nanoseconds from the fault until this stage, as the median over the runs; nil if
  /// it was never reached.
  func medianTimeSinceFault(in outcome: Outcome) -> Int64? {
    outcome.value(.failover, .p50, filter: filter).interval?.median
  }

  /// The label of a table row with the time until this stage.
  var title: String { "\(texts.label) after" }

  /// A short label, and the stage's event as a clause that follows "time from the fault until".
  var texts: (label: String, event: String) {
    switch self {
    case .detected: ("failure detected", "the hub marks the cluster NotReady")
    case .evicted: ("workloads evicted", "the hub evicts its workloads")
    case .placed: ("rescheduled", "the hub reschedules them")
    case .shown: ("Work delivered", "the new cluster has the Work object")
    case .started: ("new pod ready", "a pod is ready in the new cluster")
    case .published: ("endpoint published", "other clusters know the new endpoint")
    case .found: ("endpoint resolved", "a lookup returns the new endpoint")
    case .reached: ("first call served", "a call to the new endpoint succeeds")
    case .returned: ("failback", "the workload has failed back")
    case .mistaken: ("false detection", "the hub marks a healthy cluster NotReady")
    }
  }
}
