import FedsimFindings
import FedsimJSON
import FedsimResults
import FedsimScorecards
import FedsimSimKernel

/// The results of rerunning a scenario with each of several changes. The changes are chosen on the
/// worst seed, and then have to hold on other seeds.
package struct Advice: Sendable {
  /// One change and its effect on the seed that chose it.
  package struct Trial: Sendable {
    package let remedy: Remedy
    package let card: Scorecard
    /// The rows that clearly improve: the targets, and then the others.
    package var improved: [ScoreRow]
    /// The rows that clearly get worse.
    package let worsened: [ScoreRow]
    /// The figures of single regions that clearly get worse, in rows that are not `worsened`.
    package let regionalLosses: [RegionalLoss]
    /// The relative gain; 0 unless the change improves a target without a more serious harm.
    let score: Double
    /// Whether the gain holds on other seeds; nil if that was not tried.
    var isConfirmed: Bool?
    /// The symptoms that the change ends. For a finalist, they have also ended on other seeds.
    package var ended: [Symptom]
  }

  package struct RegionalLoss: Sendable {
    package let row: ScoreRow
    package let region: String
    package let before: ScoreFigure
    package let after: ScoreFigure
  }

  /// With these limits, advice takes at most 30 runs.
  package static let maxChanges: Int = 18
  package static let maxFinalists: Int = 5
  /// The finalists that are chosen only because they end a symptom.
  private static let maxTrades: Int = 2
  package static let confirmationSeedCount: Int = 2

  package let baseline: Scorecard
  /// The rows of which a change must improve one.
  package let targets: [ScoreRow]
  package let seeds: [UInt64]
  package private(set) var confirmationSeeds: [UInt64] = []
  package private(set) var trials: [Trial]
  /// The indexes in `trials` of the changes to try on other seeds.
  package private(set) var finalists: [Int] = []
  /// The number of leader changes without a change of the scenario.
  let leaderChanges: Int64

  /// Returns the rows of interest: the harms, or else the latencies and the rollout.
  package static func concerns(of card: Scorecard) -> [ScoreRow] {
    let normal: [ScoreRow] = ScoreRow.latencies + [.writeTail, .callTail, .rollout, .lagMedian]
    return card.harms.isEmpty ? normal.filter { card[$0] != nil } : card.harms
  }

  /// Returns the rows of which a change must improve one: the worst harm, the users' downtime,
  /// lost data and each harm that has not ended, or else the latencies.
  static func targets(of card: Scorecard) -> [ScoreRow] {
    let concerns = concerns(of: card)
    guard !card.harms.isEmpty else { return concerns }
    return concerns.filter {
      $0 == concerns[0] || card.isUnended($0)
        || [.callDowntime, .dataLoss, .lostWrites, .lostUpdates, .leasesLost].contains($0)
    }
  }

  /// `outcome` must have the same seeds as each of the `reruns`.
  package init(_ outcome: Outcome, reruns: [(Remedy, Outcome)]) {
    let baseline = Scorecard(outcome)
    let (concerns, targets) = (Self.concerns(of: baseline), Self.targets(of: baseline))
    let byRegion = outcome.regions.map { Scorecard(outcome, region: $0) }
    self.baseline = baseline
    self.targets = targets
    seeds = outcome.runs.map(\.seed)
    let symptoms = Symptom.allCases.filter { $0.isPresent(in: outcome, baseline) }
    leaderChanges = outcome.highestLeaderChangeCount
    trials = reruns.map { remedy, rerun in
      let effect = ChangeEffect(from: outcome, baseline, to: rerun)
      let improved = (targets + concerns.filter { !targets.contains($0) }).filter(effect.improves)
      // A service with more pods has more of them to lose.
      let worsened = effect.worsenedRows.filter {
        !remedy.addsPods || ![.podsMissingFor, .podsDown].contains($0)
      }
      let gain = improved.reduce(0.0) { sum, row in
        let isFirst = baseline.harms.first ?? .callMedian == row
        let weight = isFirst ? 10 : 1 / Double(1 + (concerns.firstIndex(of: row) ?? 0))
        return sum + weight * effect.relativeGain(in: row)
      }
      let helps =
        improved.contains(where: targets.contains) && !effect.backfires(improved, worsened)
      let ended = remedy.removesFault ? [] : symptoms.filter(effect.isFree)
      return Trial(
        remedy: remedy, card: effect.after, improved: improved, worsened: worsened,
        regionalLosses: helps || !ended.isEmpty
          ? effect.regionalLosses(since: byRegion).filter { !worsened.contains($0.row) } : [],
        score: helps ? gain : 0, ended: ended)
    }
    let cures = trials.indices.filter { !trials[$0].ended.isEmpty }
      .sorted { (trials[$1].ended.count, $0) < (trials[$0].ended.count, $1) }
      .prefix(Self.maxTrades)
    let helpful = first(
      Self.maxFinalists - cures.count, of: helpfulChanges.filter { !cures.contains($0) })
    finalists = (helpfulChanges.filter((helpful + cures).contains) + cures).distinct
  }

  /// The indexes in `trials` of the changes that help with a target, the best first. A change is
  /// left out if a better one has the same words, or if a part of it does about as well.
  private var helpfulChanges: [Int] {
    let helpful = trials.indices.filter { !trials[$0].remedy.removesFault && trials[$0].score > 0 }
    let ranked = helpful.sorted { (trials[$1].score, $0) < (trials[$0].score, $1) }
    return ranked.filter { index in
      let (own, score) = (trials[index].remedy, trials[index].score)
      return ranked.first { trials[$0].remedy.field == own.field } == index
        && !ranked.contains {
          Set(trials[$0].remedy.overrides).isStrictSubset(of: own.overrides)
            && trials[$0].score > score * 0.95
        }
    }
  }

  /// Returns the first `count` of the `ranked` trials, with a place for the best one of each
  /// target.
  private func first(_ count: Int, of ranked: [Int]) -> [Int] {
    var chosen: [Int] = []
    let leaders = targets.compactMap { row in ranked.first { trials[$0].improved.contains(row) } }
    for index in leaders + ranked where chosen.count < count && !chosen.contains(index) {
      chosen.append(index)
    }
    return ranked.filter(chosen.contains)
  }

  /// Keeps the finalists that also help on other seeds, and harm on none. `outcome` has the
  /// unchanged scenario with those seeds, and `reruns` have the finalists.
  package mutating func confirm(against outcome: Outcome, reruns: [Outcome]) {
    precondition(reruns.count == finalists.count, "each finalist needs a rerun")
    confirmationSeeds = outcome.runs.map(\.seed)
    let helpful = helpfulChanges
    for (index, rerun) in zip(finalists, reruns) {
      let effects = zip(outcome.runs, rerun.runs).map { old, new in
        var (before, after) = (outcome, rerun)
        (before.runs, after.runs) = ([old], [new])
        return ChangeEffect(from: before, Scorecard(before), to: after)
      }
      trials[index].ended.removeAll { symptom in !effects.allSatisfy { $0.isFree(of: symptom) } }
      guard helpful.contains(index) else { continue }
      // A median can be fast in one seed and slow in the next, whereas its p99 always improves.
      let candidates = trials[index].improved.prefix(baseline.harms.isEmpty ? .max : 1)
      let confirmed = candidates.firstIndex { Self.improves($0, inAll: effects) }
      trials[index].isConfirmed = confirmed != nil
      trials[index].improved.removeFirst(confirmed ?? 0)
    }
  }

  /// Returns whether `row` improves in each seed that it concerns, and gets worse in none.
  private static func improves(_ row: ScoreRow, inAll effects: [ChangeEffect]) -> Bool {
    let affected = effects.filter { concerns(of: $0.before).contains(row) || row.isNormal }
    return !affected.isEmpty && affected.allSatisfy { $0.improves(row) }
      && !effects.contains { $0.worsenedRows.contains(row) }
  }

  /// The few changes that help most and hold on other seeds, the best first.
  package var best: [Trial] {
    first(4, of: finalists.filter { trials[$0].isConfirmed == true }).map { trials[$0] }
  }

  /// The changes that end a symptom on all seeds, which none of the `best` or an earlier one ends.
  package var trades: [Trial] {
    var cured = best.flatMap(\.ended)
    var trades: [Trial] = []
    for trial in finalists.map({ trials[$0] }) where !trial.ended.allSatisfy(cured.contains) {
      cured += trial.ended
      trades.append(trial)
    }
    return trades
  }

  /// Every rerun with its scorecard, for the key "advice" of a result.
  package var encoded: JSONNode {
    let chosen = best.map(\.remedy.overrides)
    let listed = best + trades
    let all = trials.map { trial -> JSONNode in
      [
        "set": .strings(trial.remedy.overrides), "field": .string(trial.remedy.field),
        "rank": .number(chosen.firstIndex(of: trial.remedy.overrides).map { $0 + 1 }),
        "improved": .strings(trial.improved.map(\.rawValue)),
        "worsened": .strings(trial.worsened.map(\.rawValue)),
        "scorecard": Scorecard.codec.encode(trial.card),
        "confirmed": trial.isConfirmed.map { .bool($0) } ?? .null,
        "ends": .strings(
          listed.contains { $0.remedy.overrides == trial.remedy.overrides }
            ? trial.ended.map(\.rawValue) : []),
        "worsenedRegions": .array(
          trial.regionalLosses.map {
            ["id": .string($0.row.rawValue), "region": .string($0.region)]
          }
        ),
      ]
    }
    return [
      "seeds": .numbers(seeds), "baseline": Scorecard.codec.encode(baseline), "reruns": .array(all),
      "confirmationSeeds": .numbers(confirmationSeeds),
    ]
  }
}
