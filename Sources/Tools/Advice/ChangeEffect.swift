import FedsimResults
import FedsimScorecards

/// What one change of a scenario does to its scorecard, with the same seeds.
struct ChangeEffect {
  let before: Scorecard
  let after: Scorecard
  private let original: Outcome
  private let changed: Outcome

  /// `before` is the scorecard of `original`.
  init(from original: Outcome, _ before: Scorecard, to changed: Outcome) {
    (self.original, self.changed) = (original, changed)
    (self.before, after) = (before, Scorecard(changed))
  }

  /// Returns the figures of `row`, which are of the same clients unless both are harmed. A row
  /// disappears if nothing of its kind happens any more.
  private func figures(_ row: ScoreRow) -> (before: ScoreFigure, after: ScoreFigure) {
    let (old, new) = before.figures(of: row, and: after)
    return (old ?? ScoreFigure(value: 0), new ?? ScoreFigure(value: 0))
  }

  /// Applies the rule of comparisons. Advice has only one seed, but confirms a change with others.
  private func isClearlyWorse(_ high: ScoreFigure, than low: ScoreFigure, in row: ScoreRow) -> Bool
  {
    row.isClearlyWorse(figure: high, than: low, isConfirmed: true)
  }

  /// Returns whether `row` clearly improves, and not only because a gap falls below the threshold
  /// from which it counts as downtime.
  func improves(_ row: ScoreRow) -> Bool {
    guard after[row] != nil || row.baseline == nil && !row.isNormal, !dodgesFault,
      isClearlyWorse(figures(row).before, than: figures(row).after, in: row)
    else { return false }
    if row == .callDowntime { return relativeGain(in: .callsFailed) > 0.1 }
    guard row == .apiDowntime, figures(row).after.bound == 0 else { return true }
    if before[row]?.metric == .apiDowntime { return relativeGain(in: .requestsFailed) > 0.5 }
    let gaps = [original, changed].map { $0.value(.outage, .value).present.max() ?? 0 }
    return gaps[1] < gaps[0] / 3
  }

  /// Returns whether nothing is left of `symptom`. That does not count if something else never
  /// recovers, because requests that wait forever do not fail, and a lost leader does not change.
  func isFree(of symptom: Symptom) -> Bool {
    symptom.isAbsent(from: changed, after) && !dodgesFault
      && !after.harms.contains(where: after.isUnended)
  }

  /// Whether the change delays the first election so much that a fault finds no leader to hit.
  private var dodgesFault: Bool {
    func leaders(_ run: SeedResult) -> Int {
      let early = run.timeline.prefix { $0.kind != .faultStarted }
      return Set(early.filter { $0.kind == .leaderElected }.map(\.cluster)).count
    }
    return zip(original.runs, changed.runs).contains { leaders($1) < leaders($0) }
  }

  /// Returns the share of the figure that the change removes.
  func relativeGain(in row: ScoreRow) -> Double {
    let (old, new) = (figures(row).before.bound, figures(row).after.bound)
    guard let old else { return 1 }
    return old == 0 ? 0 : 1 - Double(new ?? old) / Double(old)
  }

  /// The harms and the usual latencies that clearly get worse.
  var worsenedRows: [ScoreRow] {
    let harms = after.harms
    return ScoreRow.allCases.filter { row in
      // A shorter outage can have a higher share of failures.
      row != .callsFailedInOutage
        && (harms.contains(row) || Self.latencies.contains(row) && before[row] != nil)
        && isClearlyWorse(figures(row).after, than: figures(row).before, in: row)
    }
  }

  /// Returns whether the change buys its gain with a harm that is more serious.
  func backfires(_ improved: [ScoreRow], _ worsened: [ScoreRow]) -> Bool {
    func rise(_ row: ScoreRow) -> Double { after.severity(of: row) - before.severity(of: row) }
    let gain = improved.filter(before.showsHarm).map { -rise($0) }.max() ?? 0
    return worsened.contains { after.showsHarm($0) && rise($0) >= gain }
  }

  private static let latencies: [ScoreRow] = ScoreRow.latencies + [.rollout]

  /// Returns the downtimes and latencies of single regions that clearly get worse. `cards` are the
  /// scorecards of the original scenario's regions.
  func regionalLosses(since cards: [Scorecard]) -> [Advice.RegionalLoss] {
    zip(original.regions, cards).flatMap { region, old in
      let new = Scorecard(changed, region: region)
      return ([.callDowntime, .apiDowntime] + Self.latencies).compactMap {
        row -> Advice.RegionalLoss? in
        guard let before = old[row], let after = new[row],
          isClearlyWorse(after, than: before, in: row)
        else { return nil }
        return Advice.RegionalLoss(row: row, region: region, before: before, after: after)
      }
    }
  }
}
