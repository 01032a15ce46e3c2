import FedsimLayoutSearch
import FedsimPlans
import FedsimResults

/// Tries the designs of a plan for Kubernetes, and spends runs only where they can change the
/// answer.
///
/// A design gets shortened trials for as long as it could win. Those that the verdict names then
/// get all seeds, and finally whole trials. If those change the ranking, the same begins for the
/// next.
package struct KubernetesPlanner: Sendable {
  /// A scenario with the seeds that it needs.
  package typealias Work = (plan: Plan, seeds: [UInt64])

  private struct Entry: Sendable {
    let design: Design
    var trials: [DesignTrial]
    /// The result of each trial at its present length, and that of its whole run with the worst
    /// seed.
    var results: [TrialResult?]
    var wholeResults: [TrialResult?]
  }

  /// One trial to simulate.
  private struct Step: Sendable {
    let entry: Int
    let index: Int
    let trial: DesignTrial
    let seeds: [UInt64]
    var isConfirmation: Bool = false
  }

  private let request: KubernetesRequest
  private var entries: [Entry]

  package init(_ request: KubernetesRequest) throws(PlanningError) {
    self.request = request
    entries = try Design.candidates(for: request, request.application).map {
      design throws(PlanningError) in
      let trials = try DesignTrial.all(of: design, request)
      return Entry(
        design: design, trials: trials, results: trials.map { _ in nil },
        wholeResults: trials.map { _ in nil })
    }
  }

  /// The shortest run of every trial.
  package var plans: [Plan] { entries.flatMap(\.trials).map(\.runs[0].plan) }
  /// Every scenario that the plan could need. Shards simulate these, since they see no results.
  package var possiblePlans: [Plan] { entries.flatMap(\.trials).flatMap(\.runs).map(\.plan) }

  /// Ranks the designs. `simulate` returns the runs for each item, and `outcome` combines runs.
  package mutating func ranking<Failure>(
    seeds: [UInt64], simulate: ([Work]) throws(Failure) -> [[SeedResult]],
    outcome: (Plan, [SeedResult]) -> Outcome
  ) throws(Failure) -> DesignRanking {
    var due = entries.indices.flatMap { nextRound(of: $0, seeds: [seeds[0]]) }
    while true {
      for (step, runs) in zip(due, try simulate(due.map { ($0.trial.plan, $0.seeds) })) {
        let before = entries[step.entry].results[step.index]
        let isSameLength = !step.isConfirmation && before?.trial.stage == step.trial.stage
        let all = (isSameLength ? before?.outcome.runs ?? [] : []) + runs
        let result = TrialResult(step.trial, outcome(step.trial.plan, all))
        if step.isConfirmation {
          entries[step.entry].wholeResults[step.index] = result
        } else {
          entries[step.entry].results[step.index] = result
          if result.isWhole { entries[step.entry].wholeResults[step.index] = nil }
        }
      }
      let ranking = DesignRanking(entries.map(assessment), request)
      due = steps(after: ranking, seeds: seeds)
      if due.isEmpty { return ranking }
    }
  }

  private func assessment(of entry: Entry) -> DesignAssessment {
    DesignAssessment(
      entry.design,
      zip(entry.results, entry.wholeResults).compactMap { own, whole in own.map { ($0, whole) } },
      skipped: zip(entry.trials, entry.results).filter { $1 == nil }.map(\.0), request)
  }

  /// Returns what `ranking` needs next before it can be trusted; empty if nothing.
  private func steps(after ranking: DesignRanking, seeds: [UInt64]) -> [Step] {
    func steps(_ designs: [DesignAssessment?], _ each: (Int) -> [Step]) -> [Step] {
      entries.indices.filter { index in designs.contains { $0?.kind == entries[index].design.kind }
      }
      .flatMap(each)
    }
    func firstSeed(_ entry: Int) -> [Step] { nextRound(of: entry, seeds: [seeds[0]]) }
    let today = ranking.designs.first { $0.kind == .current }
    let best = contenders(in: ranking) + [today].compactMap(\.self)
    // The best of each topology needs only the trials that give it a figure in each row.
    let others = Design.Topology.allCases.flatMap { topology in
      DesignRanking.leaders(
        of: ranking.viable.filter { $0.design.topology == topology }, request.limits)
    }.filter { other in !best.contains { $0.kind == other.kind } }
    let search =
      steps(best, firstSeed) + steps(others) { nextRound(of: $0, seeds: [seeds[0]], upTo: 1) }
    guard search.isEmpty else { return search }
    let named: [DesignAssessment?] =
      ranking.viable.isEmpty
      ? ranking.nearMisses : [ranking.designs[0], ranking.rival, ranking.alternative?.design]
    let stages: [() -> [Step]] = [
      { steps(named, firstSeed) },
      { steps(named + ranking.tooCloseToCall) { nextRound(of: $0, seeds: seeds) } },
      { steps(named + [today], confirmations) },
    ]
    return stages.lazy.map { $0() }.first { !$0.isEmpty } ?? []
  }

  /// Returns the designs that could still be the best of all.
  private func contenders(in ranking: DesignRanking) -> [DesignAssessment] {
    let viable = ranking.viable
    // The advice on what to relax needs the figures of all designs.
    guard !viable.isEmpty else { return ranking.designs.filter { !$0.staysDown } }
    let best = DesignRanking.leaders(of: viable, request.limits)
    // A design that is not tried further must not be what keeps another from winning.
    let covered = DesignRanking.leaders(of: viable.filter(\.isCovered), request.limits)
    if best.allSatisfy(\.isCovered), best.map(\.kind) != covered.map(\.kind) { return viable }
    return best
  }

  /// Returns the next shortened runs of a design. The trials that it is most likely to lose come
  /// first, so that it can stop early.
  private func nextRound(of entry: Int, seeds: [UInt64], upTo last: Int = 2) -> [Step] {
    let (design, trials, results) = (
      entries[entry].design, entries[entry].trials, entries[entry].results
    )
    let busiest =
      design.sizing.primarySites.first ?? request.mostCentral(of: design.workers.map(\.site))
    let first = trials.firstIndex {
      $0.kind == .outage
        && ($0.event.lost.contains { $0 == busiest } || request.base.survives == .zone)
    }
    func round(_ index: Int) -> Int {
      let event = trials[index].event
      if results[index] != nil, seeds.count > 1 { return 0 }
      // The verdict gives the writes that a partition strands for every design.
      let strands = event.isolated.contains(where: design.sizing.primarySites.contains)
      if index == 0 || index == first || strands { return 0 }
      let hitsHub =
        design.kind.hasHub && (event.lost == design.controlSites || event.name == "lose-hub")
      return event.name == "break-cluster" || event.kind == .badRollout || hitsHub ? 1 : 2
    }
    let open = trials.indices.filter {
      results[$0]?.isSettled != true || results[$0]?.outcome.runs.count ?? 0 < seeds.count
    }
    let next = open.map(round).min()
    return open.filter { round($0) == next && round($0) <= last }.map { index in
      guard let result = results[index] else {
        return Step(entry: entry, index: index, trial: trials[index], seeds: seeds)
      }
      var (trial, known) = (result.trial, result.outcome.runs.map(\.seed))
      if !result.isSettled { trial.stage += 1 }
      let missing = seeds.filter { !known.contains($0) }
      return Step(
        entry: entry, index: index, trial: trial, seeds: (result.isSettled ? [] : known) + missing)
    }
  }

  /// Returns the whole runs that a design lacks, each with the worst seed of its shortened trial.
  private func confirmations(of entry: Int) -> [Step] {
    entries[entry].results.enumerated().compactMap { index, result in
      guard let result, !result.isWhole,
        entries[entry].wholeResults[index]?.outcome.runs[0].seed != result.worstSeed
      else { return nil }
      return Step(
        entry: entry, index: index, trial: result.trial.whole, seeds: [result.worstSeed],
        isConfirmation: true)
    }
  }
}
