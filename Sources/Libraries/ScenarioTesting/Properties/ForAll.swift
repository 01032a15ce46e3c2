internal import FedsimSimKernel

/// Checks that `property` throws no error for random values. If it does, this shrinks the values,
/// saves the smallest scenario, and throws a `PropertyFailure`.
///
///     try forAll { draw in
///       let roundTrip = draw.duration(.milliseconds(2) ... .milliseconds(200))
///       let result = try Scenario(template: "federation", set: ["rtt=\(roundTrip)"]).run()
///       try result.expect("client.write.latency p50 < 10ms")
///     }
///
/// The seeds follow from the name of the test, so it meets the same cases every time. `FEDSIM_SEED`
/// runs one case, and `FEDSIM_RUNS` another number of them.
///
/// - Parameters:
///   - runs: The number of cases; nil for 100, or 10 in a debug build.
///   - folder: Where to save a failure; nil for `Fixtures/<test file>` beside the test's file.
///   - function: The name of the test, from which the seeds follow.
///   - fileID: The module and file of the test, from which they also follow.
///   - filePath: The path of the test's file.
///   - line: The line that a report names.
///   - property: Draws values, and throws if the property does not hold for them.
public func forAll(
  runs: Int? = nil, savingIn folder: String? = nil, function: String = #function,
  fileID: String = #fileID, filePath: String = #filePath, line: Int = #line,
  _ property: (PropertyDraws) throws -> Void
) throws {
  let site = PropertySite(function: function, fileID: fileID, filePath: filePath, line: line)
  let seeds = try PropertySeeds(test: site.key, runs: runs, environment: Outside.environment)
  try withoutActuallyEscaping(property) { property in
    var runner = PropertyRunner(property)
    for number in 0..<seeds.count {
      guard let first = runner.evaluate(seed: seeds[number]) else { continue }
      Outside.announce("\(site.key): seed \(first.draws.seed) fails, and is being shrunk")
      let smallest = runner.shrink(first)
      throw PropertyFailure(
        smallest, shrunkFrom: first, attempts: runner.attempts, site: site, folder: folder)
    }
  }
}

/// The seeds of the cases of one property.
struct PropertySeeds {
  let count: Int
  private let only: UInt64?
  private let sequence: Draws

  private static var defaultCount: Int {
    #if DEBUG
      10
    #else
      100
    #endif
  }

  init(test: String, runs: Int?, environment: [String: String]) throws(ScenarioError) {
    func read(_ name: String, in range: ClosedRange<UInt64>) throws(ScenarioError) -> UInt64? {
      guard let text = environment[name], !text.isEmpty else { return nil }
      guard let value = UInt64(text), range.contains(value) else {
        throw ScenarioError(
          .invalidInput,
          "\(name) is '\(text)'; it must be a whole number from \(range.lowerBound) to "
            + "\(range.upperBound).")
      }
      return value
    }
    only = try read("FEDSIM_SEED", in: 0...Scenario.largestSeed)
    let wanted = try read("FEDSIM_RUNS", in: 1...1_000_000_000).map { Int($0) }
    count = only != nil ? 1 : wanted ?? runs ?? Self.defaultCount
    guard count > 0 else {
      throw ScenarioError(.invalidInput, "runs is \(count); a property needs at least one case.")
    }
    sequence = Draws(seed: fnv1a(bytes: test.utf8), .swarm, 1)
  }

  subscript(number: Int) -> UInt64 { only ?? sequence.draw(UInt64(number)) & Scenario.largestSeed }
}
