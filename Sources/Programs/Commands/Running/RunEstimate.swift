import Plans
import SimKernel

/// About how long simulations take, from what they have to do: to be said before they begin.
struct RunEstimate {
  /// Seconds of one processor.
  private var work = 0.0

  /// An operation of a client, one of those beyond `batched` a second, which share their rounds,
  /// and a second of a member that only keeps its leader, on a processor of 2020. Machines differ
  /// by more than these do from scenario to scenario.
  private static let (operation, batchedOperation, idleSecond) = (25e-6, 6e-6, 100e-6)
  private static let batched = 1_000.0

  mutating func add(_ plan: Plan, runs: Int) {
    let seconds = Double(plan.duration.nanoseconds) / 1e9
    let members = plan.groups.reduce(0) { $0 + $1.members.count }
    let rate = plan.loads.reduce(0.0) { $0 + Self.rate(of: $1.arrivals) }
    let operations =
      min(rate, Self.batched) * Self.operation + max(0, rate - Self.batched) * Self.batchedOperation
    work += Double(runs) * seconds * (operations + Double(members) * Self.idleSecond)
  }

  /// Operations a second; of clients that wait for their answers as if these took 10 ms.
  static func rate(of arrivals: LoadPlan.Arrivals) -> Double {
    switch arrivals {
    case .poisson(let gap), .fixed(let gap): 1e9 / Double(max(1, gap.nanoseconds))
    case .closed(let clients, let think):
      Double(clients) * 1e9 / Double(think.nanoseconds + 10_000_000)
    }
  }

  /// "about 3 h"; nil for what is over before anybody would read it.
  func text(threads: Int) -> String? {
    let seconds = work / Double(max(1, threads))
    guard seconds >= 60 else { return nil }
    let (unit, name) = seconds < 3_600 ? (60.0, "min") : (3_600.0, "h")
    let number = seconds / unit
    // More digits would promise more than is known.
    return
      "about \(number < 10 ? Int(number.rounded(.up)) : Int((number / 10).rounded()) * 10) \(name)"
  }
}
