internal import FedsimRegions
internal import FedsimSimKernel

/// The random values of one case of `forAll`. Each shrinks toward the first that it could be.
public final class PropertyDraws {
  /// The seed of this case, which also suits `Scenario.run(seed:)`. It does not shrink.
  public let seed: UInt64
  /// Each value so far, as its position among the possible ones.
  private(set) var choices: [UInt64] = []
  /// The same values as text.
  private(set) var descriptions: [String] = []
  /// The first request that had no possible value.
  private(set) var problem: String?
  /// The choices that shrinking prescribes; nil to draw them from the seed.
  private let prescribed: [UInt64]?
  private var random: Draws

  init(seed: UInt64, prescribed: [UInt64]?) {
    self.seed = seed
    self.prescribed = prescribed
    random = Draws(seed: seed, .swarm, 0)
  }

  /// Returns the names of `count` different regions of AWS. Interpolated into a scenario, the array
  /// is a YAML list.
  public func regions(_ count: Int) -> [String] {
    var left = RegionCatalogue.builtIn.regions(of: .aws).map(\.name)
    guard 1...left.count ~= count else {
      problem = problem ?? "regions(\(count)) is invalid; the count must be 1 to \(left.count)."
      return left
    }
    let names = (0..<count).map { _ in left.remove(at: index(below: left.count)) }
    return described(names)
  }

  /// Returns a number of `range`.
  public func int(_ range: ClosedRange<Int>) -> Int {
    let width = UInt64(truncatingIfNeeded: range.upperBound &- range.lowerBound)
    return described(range.lowerBound &+ Int(truncatingIfNeeded: number(upTo: width)))
  }

  /// Returns a duration of `range`, in whole milliseconds if the range has at least a hundred of
  /// them, and otherwise in whole microseconds.
  public func duration(_ range: ClosedRange<Duration>) -> ScenarioDuration {
    let (first, last) = (ScenarioDuration(range.lowerBound), ScenarioDuration(range.upperBound))
    let width = UInt64(truncatingIfNeeded: last.nanoseconds &- first.nanoseconds)
    let step: UInt64 = width >= 100_000_000 ? 1_000_000 : 1_000
    let offset = Duration.nanoseconds(number(upTo: width / step) * step)
    return described(ScenarioDuration(range.lowerBound + offset))
  }

  /// Returns one of `values`, or throws if there is none. List the simplest first.
  public func choice<Value>(_ values: [Value]) throws(ScenarioError) -> Value {
    guard !values.isEmpty else {
      throw ScenarioError(.invalidInput, "choice needs at least one value.")
    }
    return described(values[index(below: values.count)])
  }

  private func described<Value>(_ value: Value) -> Value {
    descriptions.append("\(value)")
    return value
  }

  private func index(below count: Int) -> Int {
    Int(choose(upTo: UInt64(count - 1), random: random.below(UInt64(count))))
  }

  /// Returns a number from 0 to `largest`. Mistakes gather at the ends, so each has a tenth of the
  /// cases.
  private func number(upTo largest: UInt64) -> UInt64 {
    let uniform = largest == .max ? random.next() : random.below(largest + 1)
    switch random.below(10) {
    case 0: return choose(upTo: largest, random: 0)
    case 1: return choose(upTo: largest, random: largest)
    default: return choose(upTo: largest, random: uniform)
    }
  }

  private func choose(upTo largest: UInt64, random: UInt64) -> UInt64 {
    var choice = random
    if let prescribed {
      choice = choices.count < prescribed.count ? min(largest, prescribed[choices.count]) : 0
    }
    choices.append(choice)
    return choice
  }
}
