import FedsimPlans
import FedsimResults
import FedsimSimKernel

/// The periods for which a metric is recorded: the whole run, and each time window that an
/// expectation names.
struct Windows: Sendable {
  /// The windows. The first is nil, which stands for the whole run.
  let all: [ExpectRule.Window?]

  /// Creates the windows of `metric`, or of the clients' metrics if it is nil.
  init(_ plan: Plan, of metric: Metric? = nil) { all = [nil] + plan.recordedWindows(of: metric) }

  /// Returns whether the window at `index` contains `time`.
  func contain(_ time: SimTime, _ index: Int) -> Bool {
    all[index]?.contains(time.nanoseconds) ?? true
  }
}
