import FedsimSwarm

/// A trial in which the subject breaks a promise. Its description is the whole report.
public struct Counterexample: Error, CustomStringConvertible {
  /// The promise, and how it was broken.
  public var finding: Finding
  /// The trial that shows it: the smallest that was found.
  public var trial: Trial
  /// The run that shows it, with its story.
  public var result: RunResult
  /// The test that found it.
  public var site: TestSite
  /// The file to which the trial was written, or from which it was read.
  public var fixture: String?
  /// The result of the shrinker; nil if the trial was not made smaller.
  public var shrunk: ShrunkTrial?
  /// What else the runs after the failure showed, or why they were cut short.
  public var remarks: [String] = []
  /// The seed that draws the trial as it was before it was made smaller; nil if it was read.
  var seed: UInt64?
  /// The file that has every step of `result`; nil if the report draws them all.
  public var tracePath: String?
  /// The test's limit on down nodes.
  var downLimit: DownLimit?
  var hasUserInvariants: Bool = false
  /// Whether a `TestCluster` made the trial.
  var isScripted: Bool = false
  /// The subject's election timeout, if the library knows it.
  var electionTimeout: SimDuration?

  public init(
    finding: Finding, trial: Trial, result: RunResult, site: TestSite, fixture: String? = nil,
    shrunk: ShrunkTrial? = nil
  ) {
    self.finding = finding
    self.trial = trial
    self.result = result
    self.site = site
    self.fixture = fixture
    self.shrunk = shrunk
    seed = shrunk?.original.seed ?? trial.seed
  }

  public var description: String { FailureReport(self).text }
}

/// Runs that came to no verdict: their budget was used up. Not a pass.
public struct UndecidedRuns: Error, CustomStringConvertible {
  public var site: TestSite
  /// Seed and reason of each.
  public var runs: [(seed: UInt64, reason: String)]

  public var description: String {
    let lines = runs.prefix(10).map { "  seed \($0.seed): \($0.reason)" }
    let trials = runs.count == 1 ? "1 trial" : "\(runs.count) trials"
    return "\(site.fileID):\(site.line): \(trials) reached a limit before a verdict\n"
      + lines.joined(separator: "\n")
  }
}
