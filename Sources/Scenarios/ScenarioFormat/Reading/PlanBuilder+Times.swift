import FedsimJSON
import FedsimPlans
import FedsimResults
import FedsimSimKernel

/// Advice on things that come too late: after the run, or before what they are about.
extension PlanBuilder {
  mutating func warnOfTimes() {
    for number in faults.indices {
      let fault = faults[number]
      warnIfLate(fault.plan.start, "fault", at: fault.startSpan)
      warnIfOutlasting(number)
      warnOfAbsentMember(number)
    }
    for step in steps {
      if case .event(let start) = step.plan.start { warnIfLate(start, "step", at: step.startSpan) }
    }
  }

  private mutating func warnIfLate(
    _ start: ScenarioFault.Start, _ what: String, at span: SourceSpan
  ) {
    guard case .at(let time) = start, time.nanoseconds >= duration else { return }
    findings.addOnce(
      .outsideDuration, "the \(what) begins after the end of the run", at: span,
      label: "the run ends at \(durationText(duration))")
  }

  /// Warns of a fault that outlasts the run: who gives it an end wants to see what comes after it.
  private mutating func warnIfOutlasting(_ number: Int) {
    let fault = faults[number]
    guard let start = start(ofFault: number), start < duration, let lasts = fault.plan.duration
    else { return }
    let end = start.addingReportingOverflow(lasts.nanoseconds)
    guard end.overflow || end.partialValue >= duration else { return }
    // Both times are in seconds, so that they can be compared.
    let times = [duration, end.partialValue].map { SimDuration(nanoseconds: $0).compactText }
    findings.addOnce(
      .outsideDuration, "the fault outlasts the run, so the recovery is not simulated",
      at: fault.endSpan,
      label: "the run ends at \(times[0])" + (end.overflow ? "" : ", the fault at \(times[1])"),
      help: "increase \"duration\" to see the recovery")
  }

  /// Returns the time at which a fault begins, in nanoseconds; nil where only the run can tell.
  private func start(ofFault number: Int) -> Int64? {
    var (sum, current) = (Int64(0), number)
    for _ in faults {
      switch faults[current].plan.start {
      case .at(let time): return sum &+ time.nanoseconds < 0 ? nil : sum &+ time.nanoseconds
      case .afterFault(let other, let delay):
        sum = sum &+ delay.nanoseconds
        current = other
      case .leaderElected, .commitReached, .afterStep: return nil
      }
    }
    return nil
  }

  // MARK: - Members that join later

  private mutating func warnOfAbsentMember(_ number: Int) {
    let fault = faults[number]
    guard let (group, member) = fault.plan.kind.member,
      groups[group].plan.members[member].joinsLater, let start = start(ofFault: number),
      let joins = earliestJoin(of: member, group: group), joins >= start, start < duration
    else { return }
    let name = groups[group].plan.members[member].name
    findings.addOnce(
      .withoutEffect, "\(quoted(name)) has not joined the cluster yet when the fault starts",
      at: fault.span,
      label: "it joins at \(durationText(joins)) at the earliest")
  }

  /// Returns the earliest time at which a step adds a member; nil where only the run can tell.
  private func earliestJoin(of member: Int, group: Int) -> Int64? {
    let times = steps.indices.compactMap { index -> Int64? in
      guard index < newcomers.count, let found = newcomers[index], found.group == group,
        found.members.contains(member)
      else { return nil }
      return start(ofStep: index)
    }
    return times.min()
  }

  func start(ofStep number: Int) -> Int64? {
    var (sum, current) = (Int64(0), number)
    for _ in steps {
      switch steps[current].plan.start {
      case .event(.at(let time)): return sum &+ time.nanoseconds
      case .event(.afterFault(let fault, let delay)):
        return start(ofFault: fault).map { $0 &+ delay.nanoseconds &+ sum }
      case .event: return nil
      case .afterStep(let other, let delay):
        sum = sum &+ delay.nanoseconds
        current = other
      }
    }
    return nil
  }
}

extension ScenarioFault.Kind {
  /// The one member that it is about, where it names one.
  fileprivate var member: (group: Int, member: Int)? {
    switch self {
    case .crash(.member(let group, let member)), .pause(.member(let group, let member)),
      .slowDisk(.member(let group, let member), _), .transferLeader(let group, let member):
      (group, member)
    case .crash, .regionLoss, .partition, .linkDelay, .linkLoss, .memberLoss, .pause, .slowDisk,
      .endpoints, .overreach, .kubernetes:
      nil
    }
  }
}
