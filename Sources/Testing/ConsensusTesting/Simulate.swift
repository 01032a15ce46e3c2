/// Tries a subject in many hostile worlds, and throws a `Counterexample`, whose description is
/// the report, for the first in which it breaks a promise.
///
///     func testSafeUnderSwarm() throws {
///       try simulate(MyRaft.self, options: .init(preVote: true)) {
///         $0.members = 3...7
///         $0.checks = [.raftSafety, .linearizable, .recovers]
///       }
///     }
///
/// `invariants` are checked beside the built-in ones.
///
/// Seeds follow from the name of the test, so that a test meets the same trials every time.
/// `FEDSIM_SEED` runs one seed, `FEDSIM_RUNS` another number of runs, `FEDSIM_FRESH=1` new seeds,
/// `FEDSIM_SHARD=i/n` one share of the runs. `FEDSIM_TRACE=path` writes every step of a failing
/// trial there, and with `FEDSIM_SEED` those of the run as it goes. `FEDSIM_SHRINK=0` reports a
/// failing trial as it was drawn.
///
/// A failing trial is written to the folder of fixtures and run first from then on; nothing is left
/// there otherwise. The folder lies beside the test's file: once it is there, let the target
/// `exclude: ["Fixtures"]` in Package.swift, or SwiftPM warns of it.
///
/// On Linux a subject that traps, say for an index out of range, has failed like any other, and the
/// rest of the tests goes on; `FEDSIM_TRAPS=0` lets it end the process, for a stack trace or a
/// debugger. Whatever else ends the process, such as a call of `exit`: the seed that ran is kept
/// in the temporary folder, and comes first next time.
///
/// Throws `UndecidedRuns` if runs used up their budget, `UntestedSubject` if no operation had an
/// effect or every fault of a script missed, `UnreachedPoints` if no run reached a required point,
/// `FixtureError` and `InvalidTrial` for fixtures and configurations that cannot be used, and
/// `EnvironmentVariableError` for such a variable. Two calls in one test function have the same
/// seeds, and share the fixtures of their subject. A helper that several tests call should pass on
/// their `#function`.
@inlinable @discardableResult public func simulate<Node: SimulatedNode>(
  _ subject: Node.Type, options: Node.Options,
  runs: Int = SimulationConfiguration.runs(for: Node.self),
  invariants: [ClusterInvariant<Node>] = [],
  function: String = #function, fileID: String = #fileID, filePath: String = #filePath,
  line: Int = #line, _ configure: (inout SimulationConfiguration) -> Void = { _ in }
) throws -> SimulationSummary {
  let configuration = try SimulationConfiguration.of(subject, options: options, configure)
  return try simulate(
    TrialRunner.of(subject, options: options, configuration, invariants: invariants), runs: runs,
    configuration,
    TestSite(function: function, fileID: fileID, filePath: filePath, line: line))
}

/// Runs the trial of a fixture, and throws a `Counterexample` if the subject still fails in it.
///
/// `fixture` is a path, absolute or relative to the folder `Fixtures/<test file>` beside the file
/// of the test.
@inlinable @discardableResult public func replay<Node: SimulatedNode>(
  _ subject: Node.Type, options: Node.Options, fixture: String,
  invariants: [ClusterInvariant<Node>] = [],
  function: String = #function, fileID: String = #fileID, filePath: String = #filePath,
  line: Int = #line, _ configure: (inout SimulationConfiguration) -> Void = { _ in }
) throws -> SimulationSummary {
  let configuration = try SimulationConfiguration.of(subject, options: options, configure)
  return try replay(
    TrialRunner.of(subject, options: options, configuration, invariants: invariants),
    fixture: fixture, configuration,
    TestSite(function: function, fileID: fileID, filePath: filePath, line: line))
}

/// A campaign with a runner that was made before.
@discardableResult public func simulate(
  _ runner: TrialRunner, runs: Int, _ configuration: SimulationConfiguration, _ site: TestSite
) throws -> SimulationSummary {
  let problems = configuration.problems(runs: runs) + runner.invariants.problems
  guard problems.isEmpty else { throw InvalidTrial(problems: problems) }
  var campaign = Campaign(runner, configuration, site, try .current())
  try campaign.run(runs)
  return campaign.summary
}

/// Replays a fixture with a runner that was made before.
@discardableResult public func replay(
  _ runner: TrialRunner, fixture: String, _ configuration: SimulationConfiguration,
  _ site: TestSite
) throws -> SimulationSummary {
  let problems = runner.invariants.problems
  guard problems.isEmpty else { throw InvalidTrial(problems: problems) }
  let folder = configuration.fixtures.path(besides: site.filePath)
  let path =
    fixture.hasPrefix("/") ? fixture : (folder.map { $0 + "/" } ?? "") + fixture
  var campaign = Campaign(runner, configuration, site, try .current())
  let trial = try FixtureStore.read(path).trial
  try campaign.replay(trial, file: path, repeats: true)
  return campaign.summary
}
