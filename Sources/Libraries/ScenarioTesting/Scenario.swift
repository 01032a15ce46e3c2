internal import FedsimExperiments
internal import FedsimPlans
internal import FedsimResults
internal import FedsimScenarioFormat
internal import FedsimSimKernel

/// A valid scenario, which runs as it does with `fedsim run`.
///
///     let result = try Scenario(file: "stretched.yaml", set: ["rtt=80ms"]).run(seeds: 1...3)
///     try result.expect("client.write.latency p99 < 250ms")
///
/// In every initializer, `set` takes the words of `--set`, and `expect` those of `--expect`,
/// including "none" to drop the scenario's own expectations. An invalid scenario throws a
/// `ScenarioError` with the diagnostics that the command prints. Warnings go to standard error.
public struct Scenario: Sendable {
  /// The largest seed that the command accepts.
  static let largestSeed: UInt64 = 1 << 53 - 1
  private static let mostSeeds: UInt64 = 100_000

  let input: ScenarioInput
  @Indirect private(set) var plan: Plan

  /// Reads a file in JSON or YAML. A relative path begins at the folder of the calling source file.
  public init(
    file: String, set: [String] = [], expect: [String] = [], filePath: String = #filePath
  ) throws(ScenarioError) {
    let path = Outside.path(file, besides: filePath)
    let bytes: [UInt8]
    do throws(FileProblem) {
      bytes = try Outside.bytes(of: path).get()
    } catch {
      throw ScenarioError(.invalidInput, "Cannot read '\(path)': \(error.message).")
    }
    try self.init(ScenarioInput(bytes: bytes, name: path, path: path, set: set, expect: expect))
  }

  /// Reads one of the templates that `fedsim list templates` names.
  public init(template name: String, set: [String] = [], expect: [String] = [])
    throws(ScenarioError)
  {
    guard let template = Templates.named(name) else {
      let names = Templates.all.map(\.name)
      let hint =
        nearestName(to: name, among: names).map { "Did you mean '\($0)'?" }
        ?? "The templates are \(names.joined(separator: ", "))."
      throw ScenarioError(.invalidInput, "There is no template named '\(name)'. \(hint)")
    }
    try self.init(
      ScenarioInput(
        bytes: Array(template.text.utf8), name: "\(name).\(template.fileExtension)", path: "",
        set: set, expect: expect))
  }

  /// Reads text in YAML or JSON. The path of a `matrix` begins at the folder of the calling source
  /// file.
  public init(
    yaml: String, set: [String] = [], expect: [String] = [], filePath: String = #filePath
  ) throws(ScenarioError) {
    try self.init(
      ScenarioInput(
        bytes: Array(yaml.utf8), name: "scenario.yaml", path: filePath, set: set, expect: expect))
  }

  init(_ input: ScenarioInput) throws(ScenarioError) {
    let read = Outside.withLargeStack { input.read() }
    Warnings.report(read.warnings)
    self.input = input
    _plan = try read.plan.get()
  }

  /// Simulates one seed, by default the scenario's own. Throws if an invariant is violated, or if
  /// an expectation is not met or has no data.
  @discardableResult public func run(seed: UInt64? = nil) throws(ScenarioError) -> ScenarioResult {
    let seed = seed ?? plan.seed
    return try run(seeds: seed...seed)
  }

  /// Simulates several seeds, one after the other, and merges their results. Throws as `run(seed:)`
  /// does.
  @discardableResult public func run(seeds: ClosedRange<UInt64>) throws(ScenarioError)
    -> ScenarioResult
  {
    guard seeds.upperBound <= Self.largestSeed,
      seeds.upperBound - seeds.lowerBound < Self.mostSeeds
    else {
      throw ScenarioError(
        .invalidInput,
        "The seeds \(seeds) are invalid. A run has at most \(Self.mostSeeds) seeds, from 0 to "
          + "\(Self.largestSeed).")
    }
    let replay = Replay(input: input, seeds: seeds)
    PropertyCase.current?.record(replay)
    let result = ScenarioResult(scenario: self, seeds: seeds, outcome: try simulate(seeds))
    try result.judge(plan.rules, replay: replay)
    return result
  }

  /// Returns the round trip between two of the scenario's regions, or between the zones of one.
  public func roundTrip(between first: String, and second: String) throws(ScenarioError) -> Duration
  {
    .nanoseconds(
      plan.roundTrip(try index(ofRegion: first), try index(ofRegion: second)).nanoseconds)
  }

  private func index(ofRegion name: String) throws(ScenarioError) -> Int {
    let names = plan.regions.map(\.name)
    guard let index = names.firstIndex(of: name) ?? regionMeant(by: name, among: names) else {
      throw ScenarioError(
        .invalidInput,
        "The scenario has no region '\(name)'. Its regions are \(names.joined(separator: ", ")).")
    }
    return index
  }

  /// Simulates `seeds` as the command does if it is also given the expectations `rules`.
  func simulate(_ seeds: ClosedRange<UInt64>, adding rules: [ExpectRule] = [])
    throws(ScenarioError) -> Indirect<Outcome>
  {
    try Outside.withLargeStack { () -> Result<Indirect<Outcome>, ScenarioError> in
      var plan = plan
      plan.rules += rules
      var runs: [SeedResult] = []
      for seed in seeds {
        do throws(ExperimentError) {
          runs.append(try Experiment(plan: plan).run(seed: seed))
        } catch {
          let text = "Seed \(seed) of \(plan.name) cannot run, which is a bug in fedsim: \(error)"
          return .failure(ScenarioError(.simulatorBug, text))
        }
      }
      return .success(Indirect(wrappedValue: plan.outcome(of: runs)))
    }.get()
  }
}
