import FedsimJSON
import FedsimPlans
import FedsimResults
import FedsimScorecards
import FedsimSimKernel

/// The designs of a plan from the best to the worst, and what would change that order.
package struct DesignRanking: Sendable {
  /// The rows that decide between designs that meet the requirements, in order.
  private static let criteria: [ScoreRow] = [
    .callDowntime, .clusterFaultDowntime, .callTail, .deployBlocked, .cost, .badVersion,
  ]

  package static let rule: String =
    "Of the designs that meet every requirement, the one with the shortest downtime for users "
    + "wins. Ties go to the shorter downtime when a whole cluster breaks, then to the lower p99 "
    + "call latency, the shorter time without deployments, the lower cost, the smaller share for a "
    + "bad version, and finally the simpler design. Times within your limit are a tie, and --rto "
    + "counts for both downtimes, so a loose limit buys a lower cost. Figures are also a tie "
    + "within the spread of the seeds, and within a tenth, or 2% for costs."

  @Indirect package private(set) var request: KubernetesRequest
  package let designs: [DesignAssessment]

  init(_ all: [DesignAssessment], _ request: KubernetesRequest) {
    self.request = request
    var (ranked, rest): ([DesignAssessment], [DesignAssessment]) = ([], all)
    func shortfall(_ design: DesignAssessment) -> Int {
      guard design.survives else {
        // Of the designs that leave users down, the one that got furthest has most to tell.
        let survived = design.trials.count {
          $0.trial.kind == .outage && $0.card[.callDowntime]?.value != nil
        }
        return 1_000 - 2 * survived + (design.design.workers.count == 1 ? 1 : 0)
      }
      return design.failures(request.limits).count + (design.isComplete ? 0 : 10)
    }
    while let least = rest.map(shortfall).min(),
      let next = Self.leaders(of: rest.filter { shortfall($0) == least }, request.limits).first
    {
      ranked.append(next)
      rest.removeAll { $0.design.kind == next.design.kind }
    }
    designs = ranked
  }

  /// The recommended design; nil if none meets all requirements.
  package var recommended: DesignAssessment? {
    designs.first.flatMap { $0.passes(request.limits) ? $0 : nil }
  }

  /// Returns whether `one` is clearly worse than `other` in `row`. Values up to `floor` are equal.
  package static func separates(
    _ one: DesignAssessment, above other: DesignAssessment, in row: ScoreRow, floor: Int64 = 0
  ) -> Bool {
    guard let high = one.card[row], high.value ?? .max > floor, let low = other.card[row] else {
      return false
    }
    // The p99 of calls within a region varies by milliseconds with the zones of the pods.
    let spread = max(one.spread(of: row), other.spread(of: row), row == .callTail ? 5_000_000 : 0)
    return row.isClearlyWorse(high.value, than: low.value, spread: spread)
  }

  /// Returns the designs that no criterion separates from the best one, the simplest first.
  private static func leaders(of designs: [DesignAssessment], _ limits: [DesignLimit])
    -> [DesignAssessment]
  {
    func limit(_ row: ScoreRow) -> Int64? { limits.first { $0.row == row && row != .cost }?.value }
    let enough = criteria.map {
      ($0, limit($0) ?? ($0 == .clusterFaultDowntime ? limit(.callDowntime) : nil) ?? 0)
    }
    let tied = (enough + criteria.map { ($0, 0) }).reduce(designs) { left, criterion in
      let (row, floor) = criterion
      guard let best = left.min(by: { $0.card[row]?.value ?? .max < $1.card[row]?.value ?? .max })
      else { return left }
      return left.filter { !separates($0, above: best, in: row, floor: floor) }
    }
    return Design.Kind.allCases.flatMap { kind in tied.filter { $0.design.kind == kind } }
  }

  /// The designs that need the least relaxed limits: the nearest one for each set of limits, and at
  /// most three.
  package var nearMisses: [DesignAssessment] {
    func excess(_ design: DesignAssessment) -> Double {
      design.failures(request.limits).reduce(0) { sum, limit in
        sum
          + (design.judgedValue(of: limit.row).map { Double($0) / Double(max(1, limit.value)) }
            ?? 1e12)
      }
    }
    func rows(_ design: DesignAssessment) -> [ScoreRow] {
      design.failures(request.limits).map(\.row)
    }
    let sorted = designs.filter { $0.survives && $0.isComplete }
      .sorted { (rows($0).count, excess($0)) < (rows($1).count, excess($1)) }
    let nearest = sorted.reduce(into: [DesignAssessment]()) { found, design in
      if !found.contains(where: { rows($0).allSatisfy(rows(design).contains) }) {
        found.append(design)
      }
    }
    return Array(nearest.prefix(3))
  }

  /// The passing designs that the seeds do not separate from the recommended one.
  package var tooCloseToCall: [DesignAssessment] {
    Array(
      Self.leaders(of: designs.filter { $0.passes(request.limits) }, request.limits).dropFirst())
  }

  /// Returns the lowest round limit on `row` that `design` meets; nil if its figure has no bound.
  package func limit(metBy design: DesignAssessment, in row: ScoreRow) -> DesignLimit? {
    design.judgedValue(of: row).map { DesignLimit.justAbove($0, in: row) }
  }

  /// The best other design that a change of the requirements would recommend, with the new limits
  /// and the limits to drop.
  package var runnerUp: (design: DesignAssessment, limits: [DesignLimit], dropped: [DesignLimit])? {
    for design in designs.dropFirst() where design.survives && design.isComplete {
      let failures = design.failures(request.limits)
      let dropped = failures.filter { design.judgedValue(of: $0.row) == nil }
      let tightened = DesignLimit.options.compactMap { row, _ in limit(metBy: design, in: row) }
      let relaxed = tightened.filter { limit in failures.contains { $0.row == limit.row } }
      // A limit that only noise separates from the winner's figure would not be a reason to choose.
      let decisive = tightened.filter {
        Self.separates(designs[0], above: design, in: $0.row) && !relaxed.contains($0)
          && $0.value < designs[0].card[$0.row]?.value ?? .max
      }
      // A cheaper design may win once a limit that it meets makes its longer downtime acceptable.
      let loose = DesignLimit.options.prefix(1).compactMap { row, _ -> DesignLimit? in
        let values = [row, .clusterFaultDowntime].map(design.judgedValue).compactMap(\.self)
        return relaxed.contains { $0.row == row }
          ? nil : values.max().map { .justAbove($0, in: row) }
      }
      for change in [relaxed] + (loose + decisive).map({ relaxed + [$0] })
      where !(change + dropped).isEmpty {
        let limits =
          request.limits.filter { old in !(change + dropped).contains { $0.row == old.row } }
          + change
        if Self.leaders(of: designs.filter { $0.passes(limits) }, limits).first?.design.kind
          == design.design.kind
        {
          return (design, change, dropped)
        }
      }
    }
    return nil
  }
}
