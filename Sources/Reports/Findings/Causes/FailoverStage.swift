import FedsimResults
import FedsimStatistics

/// The stages of a failover in order. The raw values are the `kind` labels of the failover metric.
package enum FailoverStage: String, CaseIterable, Sendable {
  case detected, evicted, placed, shown, started, published, found, reached, returned, mistaken

  package var filter: Labels { Labels(.kind, rawValue) }

  /// Returns the nanoseconds from the fault until this stage, as the median over the runs; nil if
  /// it was never reached.
  package func medianTimeSinceFault(in outcome: Outcome) -> Int64? {
    outcome.value(.failover, .p50, filter: filter).interval?.median
  }
}
