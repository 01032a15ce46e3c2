import FedsimSwarm

/// A campaign over seeds for one test.
struct Campaign {
  let runner: TrialRunner
  let configuration: SimulationConfiguration
  let site: TestSite
  let surroundings: Surroundings
  var summary = SimulationSummary()
  private let guarded: GuardedRunner
  private let store: FixtureStore?
  /// The seeds that have not been run yet, with the numbers of their runs.
  private var waiting: ArraySlice<(number: Int, seed: UInt64)> = []
  private let unfinished: UnfinishedRun
  private var undecided: [(seed: UInt64, reason: String)] = []
  /// Of the last runs, how many used up their events.
  private var undecidedInARow = 0

  /// So many runs in a row that use up their events end a campaign: each takes as long as a
  /// thousand others.
  private static var patience: Int { 3 }

  init(
    _ runner: TrialRunner, _ configuration: SimulationConfiguration, _ site: TestSite,
    _ surroundings: Surroundings
  ) {
    self.runner = runner
    self.configuration = configuration
    self.site = site
    self.surroundings = surroundings
    unfinished = UnfinishedRun(site)
    store = configuration.fixtures.path(besides: site.filePath).map { FixtureStore(folder: $0) }
    // Catching traps takes another thread, which must not call the closures of an actor.
    let catchesTraps =
      configuration.catchesTraps && surroundings.catchesTraps && !runner.invariants.isIsolated
    guarded = GuardedRunner(
      runner: runner, catchesTraps: catchesTraps, progress: CampaignProgress(site.key),
      eventTimeLimit: configuration.eventTimeLimit)
  }

  /// Replays what failed before, then runs `runs` trials. Throws the first counterexample.
  mutating func run(_ runs: Int) throws {
    summary.test = TestSite(
      function: site.function, fileID: site.fileID, filePath: site.filePath, line: 0)
    let left = unfinished.begin()
    defer { unfinished.remove() }
    if let seed = surroundings.seed {
      try run(seed: seed, repeats: true)
      return try finish()
    }
    for (file, fixture) in try store?.fixtures(of: site.name) ?? [] {
      if let subject = fixture.subject, subject != runner.subject {
        Surroundings.announce("\(site.key): skipping \(file), which is for \(subject)")
      } else if !fixture.suits(configuration.drawnMembers) {
        Surroundings.announce(
          "\(site.key): skipping \(file), which is not for \(configuration.drawnMembers) members")
      } else if configuration.regions?.allows(fixture.trial.network) == false {
        Surroundings.announce("\(site.key): skipping \(file), which is for other regions")
      } else {
        try replay(fixture.trial, file: file, repeats: false)
      }
    }
    if let seed = left {
      Surroundings.announce(
        "\(site.key): the previous test process died while running seed \(seed), so that seed runs "
          + "first; the trial is saved in \(unfinished.path)"
      )
      try run(seed: seed, repeats: false)
      (summary.runs, summary.calmRuns) = (0, 0)
    }
    let seeds = SweepSeeds(test: site.key, fresh: surroundings.fresh)
    if let fresh = surroundings.fresh {
      Surroundings.announce("\(site.key): using new seeds derived from \(fresh)")
    }
    let (interval, shard) = (max(1, configuration.determinismInterval), surroundings.shard)
    let numbers = (0..<(surroundings.runs ?? runs)).filter { $0 % shard.count == shard.index }
    for number in numbers {
      let seed = seeds.seed(ofRun: number)
      // The calm trial comes first, so that a failure which needs no fault is shown without any.
      if number.isMultiple(of: CalmTrials.interval), CalmTrials.areNeeded(by: configuration) {
        waiting.append((number, CalmTrials.seed(before: seed)))
      }
      waiting.append((number, seed))
    }
    let total = waiting.count
    while !waiting.isEmpty, undecidedInARow < Self.patience {
      let alike = waiting.prefix(Self.togetherness).prefix { $0.number % interval > 0 }
      let next = alike.isEmpty ? waiting.prefix(1) : alike
      guarded.progress.position = (total - waiting.count + 1, total)
      for run in try guarded.run(next.map(\.seed), draw: draw()) {
        guarded.progress.position = (total - waiting.count + 1, total)
        waiting.removeFirst()
        // Only the trial after a calm one is repeated to check determinism.
        let repeats = alike.isEmpty && !CalmTrials.includes(run.seed, configuration)
        try settle(run, file: nil, repeats: repeats)
      }
    }
    try finish()
  }

  /// Runs that share a thread, most at a time: to change threads can take longer than a run.
  private static var togetherness: Int { 25 }

  /// Makes the trial of a seed, which is about to run.
  private func draw() -> (UInt64) -> Trial {
    { [configuration, unfinished, surroundings, site] seed in
      if surroundings.announces { Surroundings.announce("\(site.key): seed \(seed)") }
      let trial = configuration.trial(seed: seed)
      unfinished.write(trial)
      return trial
    }
  }

  private func finish() throws {
    if !undecided.isEmpty { throw UndecidedRuns(site: site, runs: undecided) }
    if isUntested { throw UntestedSubject(site: site, summary: summary) }
    // One seed or one shard cannot be expected to reach everything.
    if surroundings.seed == nil, surroundings.shard.count == 1 {
      let missing = configuration.requiredPoints.filter {
        !summary.counts.reachedPoints.contains($0)
      }
      guard missing.isEmpty else {
        throw UnreachedPoints(site: site, points: missing, summary: summary)
      }
      if summary.scriptedFaults.haveAllMissed {
        throw UntestedSubject(site: site, summary: summary, isForLackOfFaults: true)
      }
      if configuration.source == nil, let gaps = summary.unseenDescription {
        Surroundings.announce("\(site.key): \(gaps)")
      }
    }
    // A test that has kept `store` and `referenceModel` started from `all`, and chose no checks.
    let checks = configuration.checks
    let isDefault =
      checks == configuration.defaults.checks || checks.isSuperset(of: [.store, .referenceModel])
    let asked = isDefault ? [] : checks.subtracting(.referenceModel)
    if summary.runs + summary.calmRuns > 0, let gaps = summary.warning(about: asked) {
      Surroundings.announce("\(site.key): \(gaps)")
    }
  }

  /// Whether no call of a client had an effect, though it could and should have had.
  private var isUntested: Bool {
    let all = summary.allRuns
    // A share of few runs may be empty.
    guard all > 0 else { return surroundings.shard.count == 1 }
    guard !summary.hadEffect, summary.unavailable < all else { return false }
    let (checks, counts) = (configuration.checks, summary.counts)
    guard configuration.historyCheck == nil,
      checks.isDisjoint(with: [.linearizable, .recovers, .exactlyOnce, .store])
    else { return true }
    let onlyElects = checks.isSubset(of: [.elections, .deterministic]) && counts.leaderChanges > 0
    return counts.operationsCalled > 0 && !onlyElects
  }

  private mutating func run(seed: UInt64, repeats: Bool) throws {
    let runs = try guarded.run([seed], tracingTo: surroundings.tape(), draw: draw())
    try settle(runs[0], file: nil, repeats: repeats)
  }

  /// Runs the trial of a fixture; throws if it fails.
  mutating func replay(_ trial: Trial, file: String, repeats: Bool) throws {
    if surroundings.announces { Surroundings.announce("\(site.key): \(file)") }
    let trial = configuration.restricting(trial)
    do {
      let runs = try guarded.run([trial.seed], tracingTo: surroundings.tape()) { _ in trial }
      try settle(runs[0], file: file, repeats: repeats)
    } catch let error as InvalidTrial {
      throw InvalidTrial(problems: error.problems.map { "\(file): \($0)" })
    }
  }

  /// Takes a run into account; throws if it failed.
  private mutating func settle(_ run: CheckedRun, file: String?, repeats: Bool) throws {
    let result = run.result
    if file != nil {
      summary.fixtures += 1
    } else if CalmTrials.includes(run.seed, configuration) {
      summary.calmRuns += 1
      summary.latencies.add(result, of: run.trial)
    } else {
      summary.runs += 1
      summary.scriptedFaults.add(run, configuration)
    }
    summary.add(run, configuration)
    undecidedInARow = result.mostFrequentEvents == nil ? 0 : undecidedInARow + 1
    switch result.verdict {
    case .violation(let finding): throw counterexample(finding, run, file)
    case .undecided(let reason):
      let work = result.mostFrequentEvents.map { "; the most frequent events were: \($0)" } ?? ""
      undecided.append((run.seed, reason + work))
      // Further storms would be slow and would most likely show the same loop.
      if result.endedInStorm {
        undecided[undecided.count - 1].reason +=
          "\n    If this traffic is intended, raise messageStormLimit or set it to nil."
        throw UndecidedRuns(site: site, runs: undecided)
      }
    case .unavailableByDesign where run.trap != nil && !TrapGuard.hasSpareThreads:
      let reason =
        "too many traps occurred in this process; use `io.halt` to stop a node without a trap"
      throw UndecidedRuns(site: site, runs: [(run.seed, reason)])
    case .unavailableByDesign: summary.unavailable += 1
    case .pass: break
    }
    guard repeats, run.trap == nil, configuration.checks.contains(.deterministic) else { return }
    let again = try guarded.run([run.seed]) { _ in run.trial }[0]
    if again.result.digest != result.digest {
      throw counterexample(NondeterminismFinder.unexplained, again, file)
    }
  }
}

extension Campaign {
  /// The report of a failing trial, made small. The trial is kept and named as it is first, so that
  /// nothing that happens meanwhile can lose it.
  private func counterexample(_ finding: Finding, _ run: CheckedRun, _ file: String?)
    -> Counterexample
  {
    var first = Counterexample(finding: finding, trial: run.trial, result: run.result, site: site)
    first.seed = file == nil ? run.seed : nil
    first.fixture = file ?? save(first)
    Surroundings.announce(
      "\(site.key): \(file ?? "seed \(run.seed)") fails: \(FailureReport(first).headline)")
    let investigation = FailureInvestigation(first, after: run, guarded, configuration)
    investigation.traceFailure(shrinking: file == nil && surroundings.shrinks)
    let kept = file ?? save(investigation.example) ?? first.fixture
    if let old = first.fixture, old != kept { store?.remove(old) }
    let tracePath = surroundings.keepTrace(of: investigation.example)
    if run.trap?.isHang == false, !waiting.isEmpty {
      let before = summary.runs + summary.calmRuns - 1
      investigation.countTraps(in: waiting.map(\.seed), before: before, draw: draw())
    }
    var example = investigation.example
    example.fixture = kept
    example.tracePath = tracePath
    example.remarks += configuration.subject.explainOptions(example.trial)
    example.hasUserInvariants = !runner.invariants.isEmpty
    example.downLimit = configuration.downLimit
    example.electionTimeout = configuration.prepared?.timescale
    return example
  }

  private func save(_ example: Counterexample) -> String? {
    var file = FailureFile(
      test: site.key, of: runner.subject, finding: example.finding, trial: example.trial,
      digest: example.result.digest, shrunk: example.shrunk)
    file.members = configuration.drawnMembers
    return store?.save(file, test: site.name)
  }
}
