import FedsimLayoutSearch
import FedsimPlans
import FedsimResults

/// Tries the designs of a plan for Kubernetes, and spends runs only where they can change the
/// answer.
package struct KubernetesPlanner: Sendable {
  /// A scenario with the seeds that it needs.
  package typealias Work = (plan: Plan, seeds: [UInt64])

  private struct Entry: Sendable {
    let design: Design
    var trials: [DesignTrial]
    /// The runs of each trial at its present length, and what they have shown.
    var runs: [[SeedResult]]
    var results: [TrialResult?]
    /// The number of seeds with which it is to be tried.
    var seedCount: Int = 1
    /// Whether it is tried to the end even if it misses a limit.
    var isKept: Bool
  }

  private let request: KubernetesRequest
  private var entries: [Entry]

  package init(_ request: KubernetesRequest) throws(PlanningError) {
    self.request = request
    entries = try Design.candidates(for: request, request.application).map {
      design throws(PlanningError) in
      let trials = try DesignTrial.all(of: design, request)
      return Entry(
        design: design, trials: trials, runs: trials.map { _ in [] },
        results: trials.map { _ in nil },
        isKept: design.kind == .current)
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
    while true {
      let due = entries.indices.flatMap { entry in
        nextTrials(of: entries[entry]).map { (entry, $0) }
      }
      guard !due.isEmpty else {
        let ranking = DesignRanking(entries.compactMap(assessment), request)
        if extend(after: ranking, seedCount: seeds.count) { continue }
        return ranking
      }
      for (entry, trial) in due where entries[entry].results[trial]?.isSettled == false {
        entries[entry].trials[trial].stage += 1
        entries[entry].runs[trial] = []
      }
      let work = due.map { entry, trial -> Work in
        let missing = seeds.prefix(entries[entry].seedCount).dropFirst(
          entries[entry].runs[trial].count)
        return (entries[entry].trials[trial].plan, Array(missing))
      }
      for ((entry, index), runs) in zip(due, try simulate(work)) {
        entries[entry].runs[index] += runs
        let trial = entries[entry].trials[index]
        entries[entry].results[index] = TrialResult(
          trial, outcome(trial.plan, entries[entry].runs[index]), request)
      }
    }
  }

  private func assessment(of entry: Entry) -> DesignAssessment? {
    guard entry.results[0] != nil else { return nil }
    let skipped = zip(entry.trials, entry.results).filter { $1 == nil }.map(\.0)
    return DesignAssessment(
      entry.design, entry.results.compactMap(\.self), skipped: skipped, request)
  }

  /// Returns the trials to simulate next. Those that a design is most likely to fail come first,
  /// and none comes after a failure.
  private func nextTrials(of entry: Entry) -> [Int] {
    if let known = assessment(of: entry), entry.design.kind != .current {
      guard known.survives, entry.isKept || known.failures(request.limits).isEmpty else {
        return []
      }
    }
    let open = entry.trials.indices.filter {
      entry.results[$0]?.isSettled != true || entry.runs[$0].count < entry.seedCount
    }
    let busiest = entry.design.workers.max { $0.share < $1.share }?.site
    let first = entry.trials.firstIndex {
      $0.kind == .outage
        && (busiest.map($0.lostSites.contains) == true || request.base.survives == .zone)
    }
    func round(_ index: Int) -> Int {
      index == 0 || index == first ? 0 : entry.trials[index].kind == .clusterFault ? 2 : 1
    }
    let next = open.map(round).min()
    return open.filter { round($0) == next }
  }

  /// Decides what else `ranking` needs to be trusted, and returns whether there is anything.
  private mutating func extend(after ranking: DesignRanking, seedCount: Int) -> Bool {
    var wanted = ([ranking.recommended].compactMap(\.self) + ranking.tooCloseToCall).map(
      \.design.kind)
    if wanted.isEmpty {
      // The advice on what to relax needs the whole figures of all designs, and all seeds of some.
      if entries.contains(where: { !$0.isKept }) {
        for index in entries.indices { entries[index].isKept = true }
        return true
      }
      wanted = ranking.nearMisses.map(\.design.kind)
    } else if let rival = ranking.runnerUp {
      wanted.append(rival.design.design.kind)
    }
    let due = entries.indices.filter {
      wanted.contains(entries[$0].design.kind) && entries[$0].seedCount < seedCount
    }
    for index in due { (entries[index].seedCount, entries[index].isKept) = (seedCount, true) }
    return !due.isEmpty
  }
}
