import FedsimPlans
import FedsimResults
import FedsimRunner
import FedsimScenarioFormat
import FedsimText

/// One side of a comparison: a scenario still to be simulated, or a result that was saved.
struct Contender: Sendable {
  enum Origin: Sendable {
    case scenario(Plan)
    case saved(Outcome)
  }

  /// As the user gave it.
  let argument: String
  var origin: Origin
  /// The overrides that `--vary` has given it.
  var settings: [String] = []

  /// Unique among the sides.
  var name: String {
    get {
      switch origin {
      case .scenario(let plan): plan.name
      case .saved(let outcome): outcome.name
      }
    }
    set {
      switch origin {
      case .scenario(var plan):
        plan.name = newValue
        origin = .scenario(plan)
      case .saved(var outcome):
        outcome.name = newValue
        origin = .saved(outcome)
      }
    }
  }

  var plan: Plan? {
    if case .scenario(let plan) = origin { plan } else { nil }
  }

  var savedSeeds: [UInt64]? {
    if case .saved(let outcome) = origin { outcome.complete.runs.map(\.seed) } else { nil }
  }

  /// Everything but the runs.
  func head(_ simulator: Simulator) -> Outcome {
    switch origin {
    case .saved(let outcome): outcome
    case .scenario(let plan): simulator.outcome(plan, [])
    }
  }

  /// Reads all sides, or fails after everything wrong in any scenario was shown.
  static func load(
    _ sources: [ScenarioSource], _ loader: ScenarioLoader
  ) throws(CommandFailure) -> [Contender] {
    var found: [Contender] = []
    for source in sources {
      loader.context.explain("reading \(source.argument)")
      let bytes = try source.bytes(in: loader.context.terminal, limit: .scenarioOrResult)
      if SavedResult.isOne(bytes) {
        let outcome = try SavedResult.read(bytes, path: source.argument)
        try checkComplete(outcome, of: source, in: loader.context)
        found.append(.init(argument: source.argument, origin: .saved(outcome)))
      } else if let plan = loader.show(
        source.read(bytes, overrides: loader.overrides), of: source)
      {
        found.append(.init(argument: source.argument, origin: .scenario(plan)))
      }
    }
    guard found.count == sources.count else { throw CommandFailure(.badInput) }
    return found.withDistinctNames(\.name)
  }

  /// Reads `source` once for each of the `variants`, and names each after its settings.
  static func load(
    _ source: ScenarioSource, variants: [[(path: String, value: String)]], _ loader: ScenarioLoader
  ) throws(CommandFailure) -> [Contender] {
    let bytes = try source.bytes(in: loader.context.terminal)
    var (found, shown): ([Contender], [Diagnostic]) = ([], [])
    for settings in variants {
      let overrides = settings.map { "\($0.path)=\($0.value)" }
      var result = loader.read(source, bytes, varying: overrides)
      if result.plan != nil { result.diagnostics.removeAll(where: shown.contains) }
      shown += result.diagnostics
      guard var plan = loader.show(result, of: source) else { throw CommandFailure(.badInput) }
      // The name is also that of a file for --save.
      plan.name = settings.map { "\($0.path.split(separator: ".").last ?? "")=\($0.value)" }
        .joined(separator: ",").replacing("/", with: "-per-").withoutProviders.filter { $0 != "\"" }
      found.append(Contender(argument: plan.name, origin: .scenario(plan), settings: overrides))
    }
    return found.withDistinctNames(\.name)
  }

  /// Rejects an outcome without complete runs, and warns of interrupted ones: these cover less time
  /// than what they are compared with.
  private static func checkComplete(
    _ outcome: Outcome, of source: ScenarioSource, in context: CommandContext
  ) throws(CommandFailure) {
    let left = outcome.runs.count { !$0.isComplete }
    guard left > 0 else { return }
    guard left < outcome.runs.count else {
      throw CommandFailure(
        .badInput,
        "\(source.argument): none of its runs finished, so there is nothing to compare. Simulate "
          + "it again."
      )
    }
    context.warn(
      "\(source.argument): \(left) of \(outcome.runs.count) runs did not finish and are "
        + "left out")
  }
}
