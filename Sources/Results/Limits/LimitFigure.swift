import FedsimStatistics

/// The number that a strict limit is set against, for one group of clients or changes in one run.
package struct LimitFigure: Equatable, Sendable {
  /// The value of a statistic that a failed request or a lost change decides.
  package static let unbounded: Int64 = .max

  /// The labels that tell these clients from the others that the limit covers; none for all.
  package var place: Labels = .none
  package var value: Int64
  /// The share of the requests that failed, or of the changes that were lost, in parts per million.
  package var unansweredShare: Int64 = 0
  /// Whether the value is a downtime that was still growing when the run ended.
  package var isOngoing: Bool = false
  /// Whether the value is the age of work that was in flight then, and so only a lower bound.
  package var isAgeOfUnfinishedWork: Bool = false
  /// Whether the load that `place` names has sent nothing, so that the value means nothing.
  package var isOfIdleLoad: Bool = false

  package var isUnbounded: Bool { value == Self.unbounded }

  /// The clause that says which load has sent nothing; nil if the figure has a value.
  package var idleLoadClause: String? {
    isOfIdleLoad ? place[.load].map(IdleLoad.clause) : nil
  }
}

extension LimitFigure {
  /// Creates the missing figure of the load with the name `idleLoad`.
  init(idleLoad: String) {
    self.init(place: Labels([.init(.load, idleLoad)]), value: 0)
    isOfIdleLoad = true
  }
}

extension [LimitFigure] {
  /// Returns the figure that is furthest on the wrong side of a limit. Of equal ones it is the
  /// first, and the figures of larger groups come first.
  func worst(forUpperLimit isUpperLimit: Bool) -> LimitFigure? {
    guard isUpperLimit else { return self.min { $0.value < $1.value } }
    func rank(_ figure: LimitFigure) -> (Int64, Int64) {
      (figure.value, figure.isUnbounded ? figure.unansweredShare : 0)
    }
    return self.max { rank($0) < rank($1) }
  }

  /// Returns the figures that `others` has too, each with the other one of the same place.
  func paired(with others: [LimitFigure]) -> [(own: LimitFigure, other: LimitFigure)] {
    // Never iterated.
    let byPlace = Dictionary(others.map { ($0.place, $0) }) { first, _ in first }
    return compactMap { own in byPlace[own.place].map { (own, $0) } }
  }
}

/// The latencies of a group of requests or changes, with the work that has no latency.
struct WorkSamples {
  var finished: Histogram = Histogram()
  /// The ages of the work that was in flight when the run ended.
  var inFlight: Histogram = Histogram()
  /// The number of requests that failed, or of changes that were lost.
  var unanswered: Int64 = 0

  mutating func merge(_ other: WorkSamples) {
    finished.merge(other.finished)
    inFlight.merge(other.inFlight)
    unanswered += other.unanswered
  }

  /// Returns the lowest limit on `statistic` that these samples meet; nil without any. Unanswered
  /// work exceeds every limit, and work in flight counts against the limits below its age.
  func figure(of statistic: Statistic, at place: Labels) -> LimitFigure? {
    var counted = finished
    var value = counted.value(of: statistic, withUnbounded: unanswered)
    var youngestCounted: Int64 = .max
    for (bucket, count) in inFlight.nonZero.reversed() {
      let age = min(bucket, inFlight.max)
      if let value, age <= value { break }
      counted.record(age, times: count)
      youngestCounted = age
      value = counted.value(of: statistic, withUnbounded: unanswered)
    }
    guard let value else { return nil }
    let total = Int128(counted.count) + Int128(unanswered)
    let share = max(min(unanswered, 1), Int64(Int128(unanswered) * 1_000_000 / total))
    var figure = LimitFigure(place: place, value: value, unansweredShare: share)
    figure.isAgeOfUnfinishedWork = !figure.isUnbounded && value >= youngestCounted
    return figure
  }
}

extension Histogram {
  /// Returns `statistic` of these samples and of `others` more, which are larger than any number.
  func value(of statistic: Statistic, withUnbounded others: Int64) -> Int64? {
    guard others > 0 else { return value(of: statistic) }
    guard let rank = statistic == .min ? 0 : statistic.partsPerMillion else {
      return LimitFigure.unbounded
    }
    let total = Int128(count) + Int128(others)
    let position = Swift.max(1, (total * Int128(rank) + 999_999) / 1_000_000)
    guard position <= count else { return LimitFigure.unbounded }
    return quantile(partsPerMillion: Int64(position * 1_000_000 / Int128(count)))
  }
}
