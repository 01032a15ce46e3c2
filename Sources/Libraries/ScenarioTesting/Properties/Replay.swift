internal import FedsimText

/// A run of a scenario that can be saved and repeated with `fedsim run`.
struct Replay: Sendable {
  var input: ScenarioInput
  /// The seeds of the run; nil if the scenario is invalid.
  let seeds: ClosedRange<UInt64>?
  var failingSeed: UInt64?

  /// Saves the scenario at `path`, and returns the command that runs it.
  func save(to path: String) throws -> String {
    let command = shellCommand("fedsim run", files: [path])
    let seed = failingSeed ?? seeds?.lowerBound ?? 1
    guard let text = Outside.withLargeStack({ [input] in input.standaloneFile(seed: seed) }) else {
      try Outside.write(input.bytes, to: path)
      return command + input.set.map { " --set \(shellQuoted($0))" }.joined()
    }
    try Outside.write(Array(text.utf8), to: path)
    guard let seeds, seeds.count > 1 else { return command }
    return command + " --seeds \(seeds.lowerBound)..\(seeds.upperBound)"
  }
}
