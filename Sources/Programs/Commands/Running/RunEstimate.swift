import FedsimPlans
import FedsimSimKernel

/// An estimate of the wall-clock time that a batch of simulations will take.
struct RunEstimate {
  /// The estimated CPU time, in seconds.
  private var cpuSeconds = 0.0

  /// The CPU seconds per client operation, per operation beyond `batched` (these share Raft
  /// rounds), and per simulated second of an idle member, on a 2020 processor. They vary more
  /// between machines than between scenarios.
  private static let (operation, batchedOperation, idleSecond) = (25e-6, 6e-6, 100e-6)
  /// The rate, in operations per second, above which operations are batched.
  private static let batched = 1_000.0

  mutating func add(_ plan: Plan, runs: Int) {
    let seconds = Double(plan.duration.nanoseconds) / 1e9
    let members = plan.groups.reduce(0) { $0 + $1.members.count }
    let rate = plan.loads.reduce(0.0) { $0 + $1.arrivals.perSecond }
    let operations =
      min(rate, Self.batched) * Self.operation + max(0, rate - Self.batched) * Self.batchedOperation
    cpuSeconds += Double(runs) * seconds * (operations + Double(members) * Self.idleSecond)
  }

  /// Returns the estimate, such as "about 3 h"; nil if it is less than a minute.
  func durationText(threads: Int) -> String? {
    let seconds = cpuSeconds / Double(max(1, threads))
    guard seconds >= 60 else { return nil }
    let (unit, name) = seconds < 3_600 ? (60.0, "min") : (3_600.0, "h")
    let number = seconds / unit
    // Round coarsely, because the estimate is not more accurate than this.
    return
      "about \(number < 10 ? Int(number.rounded(.up)) : Int((number / 10).rounded()) * 10) \(name)"
  }
}
