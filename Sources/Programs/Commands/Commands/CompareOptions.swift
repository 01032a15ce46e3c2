import FedsimReporting
import FedsimResults
import FedsimScorecards
import FedsimSimKernel

/// The options of `fedsim compare`.
struct CompareOptions: Sendable {
  /// Seeds of scenario files unless told otherwise: enough for a 95% interval of a median (six),
  /// few enough to be waited for.
  static let defaultSeeds = SeedRange(1, 8)

  static let vary = ValueOption<SweepDimension>(
    "--vary <path=values>",
    "Compare one scenario with each value of a setting, such as 'groups.0.leader=a,b'. Several of "
      + "these give all combinations, of which there may be four. (repeatable)",
    read: SweepDimension.read)
  static let baseline = ValueOption<String>(
    "--baseline <name>", "Name of the scenario to use as the baseline. (default: the first)")
  static let seeds = ValueOption<SeedRange>(
    "--seeds <a..b>",
    "Seeds to simulate each scenario with. (default: the seeds of the first saved result, or "
      + "\(defaultSeeds.text))",
    read: SeedRange.read)
  static let metric = ValueOption<[RequestedMetric]>(
    "--metric <list>",
    "Comma-separated metrics to show, such as 'write,sync max,downtime'. (default: chosen from the "
      + "results)",
    words: Metric.allCases.map(\.rawValue)
  ) { text throws(BadValue) in
    try readList(text, RequestedMetric.read)
  }
  static let chart = SimulationOptions.chart(
    ChartKind.allCases.filter { $0 != .summary })
  static let noise = ValueOption<Int>(
    "--noise <percent>", "Report differences below this percentage as 'same'. (default: 0)"
  ) { text throws(BadValue) in
    let number = text.hasSuffix("%") ? String(text.dropLast()) : text
    guard let percent = Int(number), (0...1_000).contains(percent) else {
      throw BadValue("It must be a whole percentage from 0 to 1000.")
    }
    return percent
  }
  static let price = ValueOption<Int64>(
    "--price-per-gb <usd>",
    "Price of cross-region traffic in US dollars per GB. (default: 0.02 for Kubernetes; other "
      + "comparisons show its cost only with this option)"
  ) { text throws(BadValue) in
    guard let match = text.wholeMatch(of: /(\d{1,6})(?:\.(\d{1,6}))?/), let whole = Int64(match.1)
    else { throw BadValue("It must be an amount in US dollars, such as 0.02.") }
    let decimals = String((String(match.2 ?? "") + "000000").prefix(6))
    return whole * 1_000_000 + (Int64(decimals) ?? 0)
  }
  static let failOn = ValueOption<FailOnRule>(
    "--fail-on <rule>",
    "Exit with code 1 if a metric is worse than the baseline by more than a percentage, such as "
      + "'write.p99 worse 5%'. It compares the seeds in pairs. (repeatable)",
    read: FailOnRule.read)
  static let allowMismatch = Flag(
    "--allow-mismatch", "Compare scenarios even if their loads or durations differ.")
  static let save = ValueOption<String>(
    "--save <folder>", "Save each simulated result as <folder>/<name>.result.json.")

  /// The settings of each variant of `--vary`; empty without that option.
  var variants: [[(path: String, value: String)]] = []
  var baseline: String?
  var seeds: SeedRange?
  var metrics: [RequestedMetric]?
  var noisePercent: Int
  var pricePerGigabyte: Int64?
  var prices: InfrastructurePrices
  var failOn: [FailOnRule]
  var allowsMismatch: Bool
  var saveFolder: String?

  init(_ parsed: ParsedArguments) throws(UsageError) {
    for dimension in try parsed.all(Self.vary) {
      var values = dimension.points
      if case .range = dimension.values { values = [values[0], values[values.count - 1]] }
      variants = (variants.isEmpty ? [[]] : variants).flatMap { settings in
        values.map { settings + [(dimension.path, $0)] }
      }
      guard variants.count <= 4 else {
        throw parsed.error("A comparison has at most four variants. For more, use 'fedsim sweep'.")
      }
    }
    baseline = try parsed.last(Self.baseline)
    seeds = try parsed.last(Self.seeds)
    metrics = try parsed.joined(Self.metric)
    noisePercent = try parsed.last(Self.noise) ?? 0
    pricePerGigabyte = try parsed.last(Self.price)
    prices = try KubernetesPlanningOptions.prices(in: parsed)
    failOn = try parsed.all(Self.failOn)
    allowsMismatch = parsed.isOn(Self.allowMismatch)
    saveFolder = try parsed.last(Self.save)
  }
}
