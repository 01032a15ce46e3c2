import FedsimResults
import FedsimStatistics

/// Where a measurement lies among the periods of a run, which are numbered from zero.
@frozen public enum PeriodPosition: Hashable, Sendable {
  /// It counts for no period, like everything before the first.
  case outside
  case during(Int)
  case after(Int)

  public var period: Int? {
    switch self {
    case .outside: nil
    case .during(let period), .after(let period): period
    }
  }

  public var phase: RunPhase {
    switch self {
    case .outside: .normal
    case .during: .fault
    case .after: .after
    }
  }
}

/// The phase and the period of a measurement. The phases of a result pool all faults, whereas its
/// periods keep them apart.
@frozen public struct RunPart: Equatable, Sendable {
  @usableFromInline let phaseIndex: Int
  public var position: PeriodPosition

  public init(_ phase: RunPhase, _ position: PeriodPosition) {
    switch phase {
    case .normal: phaseIndex = 0
    case .fault: phaseIndex = 1
    case .after: phaseIndex = 2
    }
    self.position = position
  }

  public var phase: RunPhase { phaseIndex == 0 ? .normal : phaseIndex == 1 ? .fault : .after }

  @inlinable public static func == (one: RunPart, other: RunPart) -> Bool {
    guard one.phaseIndex == other.phaseIndex else { return false }
    return switch (one.position, other.position) {
    case (.outside, .outside): true
    case (.during(let first), .during(let second)), (.after(let first), .after(let second)):
      first == second
    default: false
    }
  }
}

/// A value for each part of a run in which something was measured. A sample is stored once, and
/// the phases and the periods are sums over these parts.
public struct ByRunPart<Value: Sendable>: Sendable {
  @usableFromInline let empty: Value
  @usableFromInline var parts: ContiguousArray<RunPart> = []
  @usableFromInline var values: ContiguousArray<Value> = []

  @inlinable public init(_ empty: Value) { self.empty = empty }

  /// The values in the order in which their parts were first used.
  @inlinable public var all: [(part: RunPart, value: Value)] { zip(parts, values).map { ($0, $1) } }

  @inlinable public subscript(part: RunPart) -> Value {
    get { parts.firstIndex(of: part).map { values[$0] } ?? empty }
    @inline(__always) _modify {
      let index = parts.last == part ? parts.count - 1 : findOrAdd(part)
      yield &values[index]
    }
  }

  @inlinable mutating func findOrAdd(_ part: RunPart) -> Int {
    if let known = parts.lastIndex(of: part) { return known }
    parts.append(part)
    values.append(empty)
    return parts.count - 1
  }
}

extension ByRunPart<Histogram> {
  public init() { self.init(Histogram()) }

  /// The samples of the whole run.
  public var whole: Histogram { values.reduce(into: Histogram()) { $0.merge($1) } }
}

extension RunRecords {
  /// Adds `amount` to a counter of the period at `position`, if there is one.
  public mutating func count(
    _ metric: Metric, _ labels: Labels, _ amount: Int64, at position: PeriodPosition
  ) {
    guard let period = position.period else { return }
    self[period: period].count(metric, labels, amount, phase: position.phase)
  }

  /// Adds `amount` to the counters of the phase and of the period of `part`.
  public mutating func count(_ metric: Metric, _ labels: Labels, _ amount: Int64, in part: RunPart)
  {
    count(metric, labels, amount, phase: part.phase)
    count(metric, labels, amount, at: part.position)
  }

  /// Adds `value` to the distributions of the phase and of the period of `part`.
  public mutating func sample(_ metric: Metric, _ labels: Labels, _ value: Int64, in part: RunPart)
  {
    sample(metric, labels, value, phase: part.phase)
    guard let period = part.position.period else { return }
    self[period: period].sample(metric, labels, value, phase: part.position.phase)
  }

  /// Adds `samples` to the distributions of the phase and of the period of `part`.
  public mutating func merge(
    _ metric: Metric, _ labels: Labels, _ samples: Histogram, in part: RunPart
  ) {
    merge(metric, labels, samples, phase: part.phase)
    guard let period = part.position.period else { return }
    self[period: period].merge(metric, labels, samples, phase: part.position.phase)
  }

  public mutating func addParts(_ metric: Metric, _ labels: Labels, _ parts: ByRunPart<Histogram>) {
    for (part, samples) in parts.all { merge(metric, labels, samples, in: part) }
  }
}
