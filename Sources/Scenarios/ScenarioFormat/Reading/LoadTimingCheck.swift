import FedsimJSON
import FedsimPlans
import FedsimResults
import FedsimSimKernel

/// Finds a load that cannot send a request in any seed. A run reports the loads that send nothing
/// by chance or because of a fault.
struct LoadTimingCheck {
  let load: LoadPlan
  let view: ObjectView
  let regionCount: Int
  let plan: Plan

  /// The longest interval that the key `every` accepts.
  private static let longestInterval: SimDuration = .seconds(3_600)

  func warnIfNeverDue(_ findings: inout Findings) {
    // Leases and watches have neither `during` nor `arrivals`, which is reported as an error.
    guard plan.isNeverDue(load), !load.mix.contains(where: \.operation.isHeld) else { return }
    let (start, end) = plan.activePeriod(of: load)
    let subject = "the load \(quoted(load.name)) sends nothing"
    let ender = end < plan.duration ? "\"during\"" : "the run"
    let ending = "\(ender) ends at \(durationText(end.nanoseconds))"
    guard start < end, case .fixed(let gap) = load.arrivals else {
      guard start >= plan.duration else { return }
      return findings.add(
        .idleLoad, "\(subject), because it starts too late", at: view.caret("during"),
        label: ending, help: "start \"during\" earlier, or increase \"duration\"")
    }
    findings.add(
      .idleLoad, "\(subject), because its first request comes a whole interval after its start",
      at: view.caret("arrivals"),
      label: "it is due at \(durationText((start + gap).nanoseconds)), and \(ending)",
      help: advice(from: start, to: end, in: findings.syntax))
  }

  /// Returns the arrivals that send one request in the middle of the period's measured part.
  private func advice(from start: SimDuration, to end: SimDuration, in syntax: ScenarioSyntax)
    -> String
  {
    guard plan.warmup < end else {
      return "shorten the interval, and let \"during\" end after the warm-up"
    }
    // A split load gives each region an interval that is longer by the number of regions.
    let parts = Int64(view.flag("split") == true ? regionCount : 1)
    let measuredStart = max(start, plan.warmup)
    let wait = measuredStart - start + (end - measuredStart) / 2
    let step = parts * 1_000
    let microseconds = (wait.nanoseconds + step - 1) / step
    let interval = min(.microseconds(microseconds), Self.longestInterval)
    let arrivals: JSONNode = ["every": .string(durationText(interval.nanoseconds))]
    let time = durationText((start + interval * parts).nanoseconds)
    return "to send a request at \(time), write \(syntax.line("arrivals", arrivals))"
  }
}
