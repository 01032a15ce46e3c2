import FedsimResults
import FedsimSimKernel

/// Detects overload: a second or more in which a resource is saturated and work is offered faster
/// than it is completed. The rates cover the time in which the backlog grew, so a burst that is
/// worked off later is still reported.
public struct OverloadMeter: Sendable {
  /// The wait from which a resource counts as saturated.
  public static let saturatedWait: SimDuration = .milliseconds(100)

  /// Running totals of work at one instant.
  public struct Totals: Sendable {
    public var time: SimTime
    public var offered: Int64
    public var completed: Int64

    public init(time: SimTime, offered: Int64, completed: Int64) {
      self.time = time
      self.offered = offered
      self.completed = completed
    }

    var backlog: Int64 { offered - completed }
  }

  /// The totals at the last sample that found no resource saturated, or the backlog worked off.
  private var start: Totals?
  /// The largest growth of the backlog in an overload since `start`; nil if there has been none.
  private var peak: Int64?
  /// The number of overloads that have ended.
  private var endedCount: Int = 0
  /// The growth of the totals during the worst overload so far, and its bottleneck.
  private var worst:
    (start: SimTime, length: SimDuration, offered: Int64, completed: Int64, bottleneck: String)?

  /// Whether the last sample was part of an overload.
  package private(set) var isOverloaded: Bool = false

  public init() {}

  /// Takes a sample. `bottleneck` names the saturated resource, and is nil if there is none.
  public mutating func sample(_ totals: Totals, bottleneck: String?) {
    guard let bottleneck, let start, !isWorkedOff(growth: totals.backlog - start.backlog) else {
      if peak != nil { endedCount += 1 }
      (start, peak, isOverloaded) = (totals, nil, false)
      return
    }
    let length = totals.time - start.time
    let offered = totals.offered - start.offered
    let growth = totals.backlog - start.backlog
    // The backlog must be more than noise: ten items, 2% of the load and 250 ms worth of work.
    isOverloaded =
      length >= .seconds(1) && growth >= 10 && growth * 50 >= offered
      && Int128(growth) * Int128(length.nanoseconds) >= Int128(offered) * 250_000_000
    guard isOverloaded else { return }
    peak = max(peak ?? 0, growth)
    guard growth > worst.map({ $0.offered - $0.completed }) ?? 0 else { return }
    worst = (start.time, length, offered, max(0, offered - growth), bottleneck)
  }

  /// Returns whether less than a tenth of an overload's backlog is left, which ends that overload.
  private func isWorkedOff(growth: Int64) -> Bool { peak.map { growth * 10 < $0 } ?? false }

  /// Takes a sample in a pause between two rounds of work, which does not end an overload.
  package mutating func sampleBetweenRounds(_ totals: Totals) {
    sample(totals, bottleneck: isOverloaded ? worst?.bottleneck : nil)
  }

  /// Whether the last sample is part of an overload whose course the run has not shown. Periodic
  /// work, such as gossip's full exchange, overloads the end of a run of any length. A later
  /// overload therefore counts as known if two others have come and gone.
  private var isCutShort: Bool {
    guard isOverloaded, let start, let worst else { return false }
    return start.time == worst.start || endedCount < 2
  }

  /// Adds the rates and the period of the worst overload, if there was one.
  public func addMetrics(cluster: String, to records: inout RunRecords) {
    guard let worst else { return }
    func rate(_ count: Int64) -> Int64 {
      Int64(clamping: Int128(count) * 1_000_000_000_000 / Int128(worst.length.nanoseconds))
    }
    let labels = Labels([.init(.cluster, cluster), .init(.kind, worst.bottleneck)])
    if isCutShort { records.markCutShort(.overloadDuration, labels, age: worst.length) }
    records.add(
      labels,
      [
        .overloadOffered: rate(worst.offered), .overloadAchieved: rate(worst.completed),
        .overloadStart: worst.start.nanoseconds, .overloadDuration: worst.length.nanoseconds,
      ])
  }
}
