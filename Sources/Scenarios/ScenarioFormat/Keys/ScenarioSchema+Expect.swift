import FedsimJSON
import FedsimResults
import FedsimSimKernel

extension ExpectRule: ScenarioSection {
  static let defaults = ExpectRule(subject: .invariant(""))
}

extension ScenarioSchema {
  /// A limit in the metric's own unit.
  private static let limit = SchemaType.either([.decimal(.min ... .max), .text])
  private static let ratio = SchemaType.decimal(0...1_000_000_000_000)

  private static let labels = SchemaType.map(keys: "labels", .reference("a label's value"))

  static let operand: SchemaObject = SchemaObject(
    "operand", "a reference value",
    "A second value from the same run, which an expectation compares its own value with.",
    [
      SchemaField(
        "metric", .reference("a metric"), fallback: inherited,
        "The metric of the reference value. It must have the same unit as the expectation's "
          + "metric."),
      SchemaField(
        "stat", .choice(Statistic.allCases.map(\.rawValue)), fallback: inherited,
        "The statistic of the reference value."),
      SchemaField(
        "where", labels, fallback: inherited,
        "Restricts the reference value to samples with these labels."),
      SchemaField(
        "during", .interval, fallback: inherited,
        "Restricts the reference value to operations scheduled to start in this [start, end] "
          + "interval."),
    ])

  private static let inherited: String = "the same as in the expectation"

  static var expectation: SchemaObject { expectationKeys.object }

  static let expectationKeys: KeyTable<ExpectRule> = KeyTable(
    "expectation", "an expectation",
    "A condition that is checked after the run: either a limit on a metric, or an invariant. A "
      + "lower and an upper limit together give a range, and are reported as two expectations.",
    [
      Key.manual(
        "metric", .reference("a metric"),
        "The name or alias of the metric to check, from `fedsim list metrics`. Either this or "
          + "`invariant` is required."),
      Key.manual(
        "stat", .choice(Statistic.allCases.map(\.rawValue)),
        fallback: "\"value\" for a metric with one value per run",
        "The statistic of the metric to check. It is required for distributions such as "
          + "latencies."),
      Key.manual(
        "where", labels, fallback: "all samples",
        "Restricts the metric to samples with these labels, such as { \"region\": "
          + "\"aws:us-east-1\" }."),
      limitKey("below", "less than"), limitKey("above", "greater than"),
      limitKey("atMost", "at most"), limitKey("atLeast", "at least"),
      Key.manual(
        "during", .interval, fallback: "the whole run after the warm-up",
        "Restricts the metric to operations scheduled to start in this [start, end] interval. Only "
          + "replication lag and some client metrics support it."),
      Key.manual(
        "minSamples", .integer(1...1_000_000_000_000),
        fallback: "1, or 0 for the statistic \"count\"",
        "The minimum number of samples needed to evaluate the expectation. With fewer, it is "
          + "undecided."),
      Key.stored(
        "level", \.level, .choice(),
        "Whether an unmet expectation fails the run (`error`) or only produces a warning "
          + "(`warn`)."),
      Key.manual(
        "acrossSeeds", .reference("\"every seed\", \"median\" or \"90% of seeds\""),
        fallback: quoted(ExpectRule.defaults.hold.text), formerly: ["hold"],
        "How the expectation is evaluated when several seeds are run. It must be met by \"every "
          + "seed\", by the \"median\" of the seeds, or by a percentage such as \"90% of seeds\"."),
      Key.manual(
        "invariant", .name,
        "The name of an invariant that must not be violated, from `fedsim list invariants`. Use it "
          + "instead of `metric`."),
      Key.manual(
        "versus", .name,
        "The name of another scenario. The limit then applies to this scenario's value divided by "
          + "that scenario's value. Only `fedsim compare` evaluates it."),
      Key.manual(
        "against", .object(operand),
        "A reference value from the same run. Ratio limits such as `ratioBelow` then apply to the "
          + "value divided by the reference value, and limits such as `below` to the value minus "
          + "the reference value."),
      ratioKey("ratioBelow", "less than"), ratioKey("ratioAbove", "greater than"),
      ratioKey("ratioAtMost", "at most"), ratioKey("ratioAtLeast", "at least"),
    ],
    derived: { rule, _ in rule.derivedValues })

  private static func limitKey(_ key: String, _ relation: String) -> Key<ExpectRule> {
    Key.manual(
      key, limit, "Expects the value to be \(relation) this limit, written in the metric's unit.")
  }

  private static func ratioKey(_ key: String, _ relation: String) -> Key<ExpectRule> {
    Key.manual(
      key, ratio,
      "Expects the value divided by the `versus` or `against` value to be \(relation) this ratio.")
  }
}

extension ExpectRule {
  /// The rule as the resolved scenario shows it, with its limit in the metric's base unit.
  fileprivate var derivedValues: JSONNode {
    var values: JSONNode =
      switch subject {
      case .invariant(let name): ["invariant": .string(name)]
      case .answer(let expected):
        ["request": .string(expected.request), "returns": .string(expected.value)]
      case .metric(let metric, let statistic):
        [
          "metric": .string(metric.rawValue), "stat": .string(statistic.rawValue),
          comparison.rawValue: .number(limit),
          "unit": .string(isRatio ? "ppm" : metric.entry.unit.rawValue),
          "minSamples": .number(minSamples),
        ]
      }
    if !filter.pairs.isEmpty { values += ["where": filter.encoded] }
    if let window {
      values += [
        "during": .strings(
          [window.from, window.to].map { SimDuration(nanoseconds: $0).compactText })
      ]
    }
    if let versus { values += ["versus": .string(versus)] }
    if let against { values += ["against": against.encoded] }
    return values + ["level": .string(level.rawValue), "hold": .string(hold.text)]
  }
}
