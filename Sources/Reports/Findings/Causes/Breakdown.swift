import FedsimResults
import FedsimScorecards
import FedsimSimKernel
import FedsimStatistics

/// A measured quantity, divided into parts that add up to it. It is the evidence for a cause.
package struct Breakdown {
  package struct Part {
    /// What the part is called in tables and charts.
    package enum Label: Equatable {
      /// The whole phrase for a cause, or the short name of the part's own.
      case phrase(RootCause)
      case shortName
      case component(LatencyFactor)
      /// The error or the failure as the simulator has recorded it.
      case recorded(String)
      case delaysOnTheWay, rareDelays
    }

    package var label: Label
    package var cause: RootCause
    package var amount: Int64
    /// The share of `amount` that another wait would take over if this cause were removed.
    package var overlap: Int64 = 0
    /// Whether the wait lasts as long as the fault, however soon the waits before it end.
    var outlastsTimers: Bool = false
    /// The same wait before the first fault, if the breakdown explains a slowdown.
    package var before: Int64 = 0
    /// The service whose discovery was stale; nil if the part has another cause.
    package var staleService: String?

    /// What is measured, which stays the same when another period has another cause for it.
    package var component: RootCause.Identity

    /// The period that has most of it, if the parts of the breakdown are from several.
    package var period: FaultPeriod?
    package var gain: Int64 { amount &- overlap }
    package var growth: Int64 { max(0, amount &- before) }

    package init(_ label: Label, _ cause: RootCause, _ amount: Int64) {
      (self.label, self.cause, self.amount) = (label, cause, amount)
      component = cause.identity
    }

    package init(_ cause: RootCause, _ amount: Int64) { self.init(.phrase(cause), cause, amount) }
  }

  private static let maxNamedWaits: Int = 3

  /// The row of the scorecard that the breakdown explains.
  package let row: ScoreRow
  /// The figure of that row, and its period.
  package var figure: ScoreFigure?
  package var period: FaultPeriod?
  package let subject: Subject
  package let unit: ScoreRow.Unit
  package var parts: [Part]
  /// The index of the part to name.
  package var main: Int
  /// The indexes of the parts that overlap with it, if removing only one of them gains little.
  private var rivals: [Int] = []
  /// Whether that part still blocked the recovery when the run ended.
  package private(set) var isStillBlocked: Bool = false
  /// Whether the parts are the consecutive stages of a recovery.
  package let isRecovery: Bool
  /// Whether the parts are the waits that the simulator has labeled in the figure itself.
  package var hasOwnWaits: Bool = false
  /// Whether they are those of the average request or change, and not of the figure's own.
  package var isAverage: Bool = false
  /// The total before the first fault; nil unless `compare(withUsual:)` was called.
  package private(set) var usualTotal: Int64?

  /// Fails if no part has a positive amount.
  init?(
    _ row: ScoreRow, _ subject: Subject, unit: ScoreRow.Unit = .nanoseconds,
    isRecovery: Bool = false,
    _ all: [Part]
  ) {
    // Parts with the same cause are one part.
    let parts = all.filter { $0.amount > 0 }.reduce(into: [Part]()) { merged, part in
      guard let known = merged.firstIndex(where: { $0.cause == part.cause }) else {
        return merged.append(part)
      }
      if part.amount > merged[known].amount { merged[known].period = part.period }
      merged[known].amount &+= part.amount
      merged[known].overlap &+= part.overlap
      merged[known].label = merged[known].label == part.label ? part.label : .phrase(part.cause)
    }
    guard let main = parts.indices.max(by: { parts[$0].amount < parts[$1].amount }) else {
      return nil
    }
    (self.row, self.subject, self.unit, self.parts, self.main, self.isRecovery) = (
      row, subject, unit, parts, main, isRecovery
    )
    assert(
      parts.sum == all.filter { $0.amount > 0 }.sum, "merged parts must add up to the same total")
  }

  package var total: Int64 { Int64(clamping: parts.reduce(Int128(0)) { $0 + Int128($1.amount) }) }

  /// The gain below which a setting is not blamed.
  private var leastGain: Int64 { total / 5 }

  /// Returns the stages of a recovery that lie in its first `length` nanoseconds.
  package func prefix(_ length: Int64) -> Breakdown? {
    var rest = length
    let early = parts.map { part in
      defer { rest -= min(rest, part.amount) }
      return Part(part.label, part.cause, min(rest, part.amount))
    }
    return Breakdown(row, subject, isRecovery: isRecovery, early)
  }

  /// Makes the wait that ends an outage the main part. If the outage has not ended, that is among
  /// the `remaining` causes.
  mutating func blame(remaining: [RootCause?] = []) {
    let least = total / 20
    let open = parts.indices.filter { remaining.contains(parts[$0].cause) }
    let lasting = parts.indices.filter { parts[$0].outlastsTimers && parts[$0].amount > least }
    let candidates = [open, lasting].first { !$0.isEmpty } ?? Array(parts.indices)
    isStillBlocked = !open.isEmpty
    main = candidates.max { parts[$0].gain < parts[$1].gain } ?? main
    guard isStillBlocked ? open.count > 1 : parts[main].gain < leastGain else { return }
    let overlapping = parts.indices.filter { index in
      let isNotable = isStillBlocked ? open.contains(index) : parts[index].overlap > least
      return isNotable && parts[index].overlap > 0
    }
    // The wait that ends last has no overlap of its own, because that time counts for the others.
    let last = !isStillBlocked && parts[main].gain > total / 100 ? [main] : []
    let named = (last + overlapping.sorted { parts[$0].amount > parts[$1].amount }).distinct
      .prefix(Self.maxNamedWaits).sorted { parts[$0].amount > parts[$1].amount }
    if named.count > 1 { (main, rivals) = (named[0], Array(named.dropFirst())) }
  }

  /// Makes the part that has grown most since `usual` the main one, because it explains a slowdown.
  package mutating func compare(withUsual usual: [Part]) {
    usualTotal = usual.sum
    for index in parts.indices {
      parts[index].before = usual.filter { $0.component == parts[index].component }.sum
    }
    main = parts.indices.max { parts[$0].growth < parts[$1].growth } ?? main
  }

  /// The time that `cause` explains, and the time to explain. That of a slowdown is its growth.
  package var share: (part: Int64, whole: Int64) {
    let growth = parts.reduce(0) { $0 &+ $1.growth }
    return hasOwnWaits && growth > 0 ? (parts[main].growth, growth) : (gain, total)
  }

  /// Whether `cause` alone explains the figure, which needs nine tenths of it.
  var hasOneCause: Bool {
    isStillBlocked || parts.count == 1 || share.part >= share.whole / 10 * 9
  }

  /// The cause to name. It has no setting if it gains little, or if several waits overlap.
  package var cause: RootCause {
    let own = parts[main].cause
    guard !rivals.isEmpty else {
      return isStillBlocked || gain >= leastGain ? own : own.withoutSetting
    }
    var seen: Set<RootCause.Identity> = []
    let causes = ([main] + rivals).map { parts[$0].cause }.filter {
      seen.insert($0.identity).inserted
    }
    guard causes.count > 1 else { return own.withoutSetting }
    return RootCause(.overlap(causes.map(\.identity)), .overlap(causes))
  }

  /// The share of the total that is due to `cause` alone.
  package var gain: Int64 {
    rivals.isEmpty ? parts[main].gain : ([main] + rivals).map { parts[$0] }.sum
  }

  /// Whether `cause` is named because it ends after other waits that overlap with it.
  var hasLead: Bool { rivals.isEmpty && parts.contains { $0.overlap > (total &- gain) / 4 } }

  package var hasSeveralParts: Bool { parts.count { $0.amount >= total / 50 } > 1 }
}

extension [Breakdown.Part] {
  package var sum: Int64 { reduce(0) { $0 &+ $1.amount } }
}
