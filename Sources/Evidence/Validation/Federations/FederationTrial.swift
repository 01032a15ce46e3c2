import FedsimExperiments
import FedsimResults
import FedsimScenarioFormat
import FedsimSimKernel

/// A scenario that repeats the measured trials of one set-up, and the rows that compare the two.
public struct FederationTrial: Sendable {
  /// The text of the scenario.
  public let scenario: String
  fileprivate let experiment: Experiment
  fileprivate let seeds: UInt64
  fileprivate let compare: @Sendable (Outcome) -> [ComparisonRow]

  /// The rows without simulated values.
  public var measuredRows: [ComparisonRow] { compare(Outcome(name: "")) }

  public func run(seed: UInt64) throws(ExperimentError) -> [ComparisonRow] {
    var outcome = Outcome(name: "")
    for run in 0..<seeds { outcome.runs.append(try experiment.run(seed: mixed(seed) &+ run)) }
    return compare(outcome)
  }
}

/// What a reader makes of a file.
struct TrialList {
  /// The number of seeds for a fault, whose effects depend on the phases of timers.
  static let faultSeeds: UInt64 = 7
  private static let capacity: Int = 1_000

  private(set) var trials: [FederationTrial] = []
  private(set) var omissions: [String] = []

  /// Adds a trial. If `scenario` is invalid, the error points at `source`.
  mutating func add(
    _ scenario: String, seeds: UInt64 = 1, for source: MeasuredValue,
    compare: @escaping @Sendable (Outcome) -> [ComparisonRow]
  ) throws(MeasurementProblem) {
    guard trials.count < Self.capacity else {
      throw source.problem("a file may describe at most \(Self.capacity) different set-ups")
    }
    let result = ScenarioReader.read(bytes: Array(scenario.utf8), name: "measurement")
    guard let plan = result.plan else {
      let reason = result.diagnostics.first { $0.severity == .error }?.message ?? ""
      throw source.problem("this trial cannot be simulated: \(reason)")
    }
    trials.append(
      FederationTrial(
        scenario: scenario, experiment: Experiment(plan: plan), seeds: seeds, compare: compare))
  }

  /// Returns the entries of the file's list `trials` that have one of these kinds, and records the
  /// other kinds as omitted.
  mutating func select(from root: MeasuredValue, ofKinds kinds: [String]) throws(MeasurementProblem)
    -> [MeasuredValue]
  {
    var known: [MeasuredValue] = []
    for trial in try root.required("trials").elements() {
      let kind = try trial.required("kind").text()
      if kinds.contains(kind) { known.append(trial) } else { omit("trials of the kind \(kind)") }
    }
    return known
  }

  /// Records a part of the file that is not simulated.
  mutating func omit(_ name: String) {
    if omissions.count < Self.capacity, !omissions.contains(name) { omissions.append(name) }
  }
}

extension [MeasuredValue] {
  /// Groups trials by their set-up, in the order of first appearance. No group is empty.
  func grouped<Setup: Hashable>(by setup: (MeasuredValue) throws(MeasurementProblem) -> Setup)
    throws(MeasurementProblem) -> [(setup: Setup, trials: [MeasuredValue])]
  {
    var groups: [(setup: Setup, trials: [MeasuredValue])] = []
    var positions: [Setup: Int] = [:]
    for trial in self {
      let key = try setup(trial)
      let position = positions[key] ?? groups.count
      if position == groups.count { groups.append((key, [])) }
      positions[key] = position
      groups[position].trials.append(trial)
    }
    return groups
  }
}

extension Outcome {
  /// Returns the median over the seeds of the largest replication lag, in seconds. Returns nil if
  /// a change has not arrived by the end of the run.
  var largestLag: Double? {
    number(.federationUnseen, .value) == 0 ? number(.syncLag, .max, per: 1e9) : nil
  }

  /// Returns the median time from the heal until all changes have arrived, in seconds. A run in
  /// which they never do counts as the slowest.
  var catchingUp: Double? {
    median {
      $0.number(.federationUnseen, .value) == 0 ? $0.number(.convergence, .value, per: 1e9) : nil
    }
  }

  /// Returns the median over the seeds of a value that each run may have; nil unless most have it.
  func median(of value: (Outcome) -> Double?) -> Double? {
    let values = runs.compactMap { run in
      var single = Outcome(name: name)
      single.runs = [run]
      return value(single)
    }
    return runs.count / 2 < values.count ? values.sorted()[runs.count / 2] : nil
  }

  /// Returns whether `condition` holds in most runs; nil without runs.
  func mostly(_ condition: (Outcome) -> Bool) -> Bool? {
    median { condition($0) ? 1 : 0 }.map { $0 == 1 }
  }
}
