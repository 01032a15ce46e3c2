import FedsimPlans
import FedsimResults
import FedsimSimKernel

/// Assigns the faults and disruptive steps of a run to periods as they begin.
public struct PeriodLog: Sendable {
  /// A fault or a step, by its index in the plan.
  public enum Source: Equatable, Sendable {
    case fault(Int)
    case step(Int)
  }

  /// The most periods of a run. The last one takes all further faults.
  private static let limit: Int = 12
  /// The time for which an instant fault or a quick step counts as in force.
  private static let leastLength: SimDuration = .seconds(1)
  /// An outage is dated from the last success, which can precede its fault by this much.
  private static let longestLead: SimDuration = .seconds(3)

  /// The faults and steps of each period.
  private var sources: [[Source]] = []
  /// Whether each period stops or cuts something, and so can keep an outage going by itself.
  public private(set) var interrupts: [Bool] = []
  /// The times in which something is in force. They ascend and do not overlap.
  private var windows: [(from: SimTime, to: SimTime, period: Int)] = []
  /// The latest end among those that were known in advance.
  private var plannedEnd: SimTime = .zero
  private var runningSteps: Int = 0
  /// Whether a step has destroyed members. That is in force until another step ends.
  private var awaitsRepair: Bool = false

  public init() {}

  /// The period that has begun or resumed last; nil before the first.
  public var latest: Int? { windows.last?.period }

  /// The positions in and after each period.
  public var positions: [PeriodPosition] { sources.indices.flatMap { [.during($0), .after($0)] } }

  mutating func begin(_ source: Source, at now: SimTime, _ plan: Plan) {
    if windows.last?.to ?? .zero <= now {
      let repeated = sources.firstIndex { $0.contains { plan.isRepetition(source, of: $0) } }
      if repeated == nil, sources.count < Self.limit {
        sources.append([])
        interrupts.append(false)
      }
      windows.append((now, now, repeated ?? sources.count - 1))
    }
    let period = windows[windows.count - 1].period
    sources[period].append(source)
    if plan.interrupts(source) { interrupts[period] = true }
    var end = now + Self.leastLength
    switch source {
    case .fault(let index) where plan.faults[index].kind.isInstant: break
    case .fault(let index): end = plan.faults[index].duration.map { now + $0 } ?? .distantFuture
    case .step(let index) where plan.steps[index].isMishap: awaitsRepair = true
    case .step: runningSteps += 1
    }
    plannedEnd = max(plannedEnd, end)
    updateEnd(at: now)
  }

  mutating func endStep(at now: SimTime) {
    precondition(runningSteps > 0, "a step ended that had not begun")
    runningSteps -= 1
    awaitsRepair = false
    updateEnd(at: now)
  }

  private mutating func updateEnd(at now: SimTime) {
    let isOpen = runningSteps > 0 || awaitsRepair
    windows[windows.count - 1].to = isOpen ? .distantFuture : max(now, plannedEnd)
  }

  /// Returns the period of work that was due at `time` and has lasted until now. Work that was due
  /// outside all periods belongs to the first one that it ran into.
  public func position(ofWorkDueAt time: SimTime) -> PeriodPosition {
    guard let last = windows.last else { return .outside }
    guard time < last.to else { return .after(last.period) }
    return .during(windows[windows.partitionIndex { time < $0.to }].period)
  }

  /// Returns the period in or after which an outage began.
  public func position(ofOutageFrom start: SimTime, to end: SimTime) -> PeriodPosition {
    let onset = min(end, start + Self.longestLead)
    let unended = windows.partitionIndex { start < $0.to }
    if unended < windows.count, windows[unended].from < onset {
      return .during(windows[unended].period)
    }
    let begun = windows.partitionIndex { start < $0.from }
    return begun > 0 ? .after(windows[begun - 1].period) : .outside
  }

  /// Divides an outage among the periods. It stays with its fault until a later one `interrupts`.
  public func parts(ofOutageFrom start: SimTime, to end: SimTime) -> [(
    from: SimTime, to: SimTime, position: PeriodPosition
  )] {
    var parts = [(from: start, to: end, position: position(ofOutageFrom: start, to: end))]
    guard case .during = parts[0].position else { return parts }
    let later = windows[windows.partitionIndex { start < $0.from }...]
    for window in later.prefix(while: { $0.from < end }) {
      guard interrupts[window.period], parts.last?.position != .during(window.period) else {
        continue
      }
      parts[parts.count - 1].to = window.from
      parts.append((window.from, end, .during(window.period)))
    }
    return parts
  }

  /// Returns the periods of a run that has lasted until `end`.
  package func periods(until end: SimTime) -> [FaultPeriod] {
    sources.indices.map { index in
      var period = FaultPeriod()
      for case .fault(let fault) in sources[index] { period.faults.append(fault) }
      for case .step(let step) in sources[index] { period.steps.append(step) }
      period.windows = windows.filter { $0.period == index }.map {
        .init(from: $0.from.nanoseconds, to: min($0.to, end).nanoseconds)
      }
      return period
    }
  }
}

extension Plan {
  fileprivate func interrupts(_ source: PeriodLog.Source) -> Bool {
    switch source {
    case .fault(let index):
      switch faults[index].kind {
      case .linkLoss(_, _, let share, _), .memberLoss(_, _, let share, _): share == 1_000_000
      case let kind: kind.slowdown == nil && !kind.isInstant
      }
    case .step(let index): steps[index].isMishap
    }
  }

  fileprivate func isRepetition(_ source: PeriodLog.Source, of earlier: PeriodLog.Source) -> Bool {
    switch (source, earlier) {
    case (.fault(let one), .fault(let other)):
      faults[one].kind == faults[other].kind && faults[one].duration == faults[other].duration
    case (.step(let one), .step(let other)): steps[one].text == steps[other].text
    default: false
    }
  }
}
