import Plans
import Results

extension ScenarioSchema {
  /// A limit in the metric's own unit.
  private static let limit = SchemaType.either([.decimal(.min ... .max), .text])
  private static let ratio = SchemaType.decimal(0...1_000_000_000_000)

  private static let stretch = SchemaType.pair(
    .duration(DurationRange.instant), .duration(DurationRange.instant))
  private static let labels = SchemaType.map(keys: "labels", .reference("a label's value"))

  static let operand = SchemaObject(
    "operand", "a reference value",
    "A second value from the same run, which an expectation compares its own value with.",
    [
      SchemaField(
        "metric", .reference("a metric"), fallback: inherited,
        "The metric of the reference value. It must have the same unit as the expectation's metric."
      ),
      SchemaField(
        "stat", .choice(Statistic.allCases.map(\.rawValue)), fallback: inherited,
        "The statistic of the reference value."),
      SchemaField(
        "where", labels, fallback: inherited,
        "Restricts the reference value to samples with these labels."),
      SchemaField(
        "during", stretch, fallback: inherited,
        "Restricts the reference value to operations scheduled to start in this [start, end] "
          + "interval."
      ),
    ])

  private static let inherited: String = "the same as in the expectation"

  static let expectation = SchemaObject(
    "expectation", "an expectation",
    "A condition that is checked after the run: either one limit on a metric, or an invariant.",
    [
      SchemaField(
        "metric", .reference("a metric"),
        "The name or alias of the metric to check, from `fedsim list metrics`. Either this or "
          + "`invariant` is required."
      ),
      SchemaField(
        "stat", .choice(Statistic.allCases.map(\.rawValue)),
        fallback: "\"value\" for a metric with one value per run",
        "The statistic of the metric to check. It is required for distributions such as "
          + "latencies."),
      SchemaField(
        "where", labels, fallback: "all samples",
        "Restricts the metric to samples with these labels, such as { \"region\": "
          + "\"aws:us-east-1\" }."
      ),
      limitField("below", "less than"), limitField("above", "greater than"),
      limitField("atMost", "at most"), limitField("atLeast", "at least"),
      SchemaField(
        "during", stretch, fallback: "the whole run after the warm-up",
        "Restricts the metric to operations scheduled to start in this [start, end] interval. Only "
          + "replication lag and some client metrics support it."
      ),
      SchemaField(
        "minSamples", .integer(1...1_000_000_000_000),
        fallback: "1, or 0 for the statistic \"count\"",
        "The minimum number of samples needed to evaluate the expectation. With fewer, it is "
          + "undecided."
      ),
      SchemaField(
        "level", .choice(ExpectRule.Level.allCases.map(\.rawValue)), fallback: "\"error\"",
        "Whether an unmet expectation fails the run (`error`) or only produces a warning "
          + "(`warn`)."),
      SchemaField(
        "acrossSeeds", .reference("\"every seed\", \"median\" or \"90% of seeds\""),
        fallback: "\"every seed\"", formerly: ["hold"],
        "How the expectation is evaluated when several seeds are run. It must be met by \"every "
          + "seed\", by the \"median\" of the seeds, or by a percentage such as \"90% of seeds\"."
      ),
      SchemaField(
        "invariant", .name,
        "The name of an invariant that must not be violated, from `fedsim list invariants`. Use it "
          + "instead of `metric`."
      ),
      SchemaField(
        "versus", .name,
        "The name of another scenario. The limit then applies to this scenario's value divided by "
          + "that scenario's value. Only `fedsim compare` evaluates it."
      ),
      SchemaField(
        "against", .object(operand),
        "A reference value from the same run. Ratio limits such as `ratioBelow` then apply to the "
          + "value divided by the reference value, and limits such as `below` to the value minus "
          + "the reference value."
      ),
      ratioField("ratioBelow", "less than"), ratioField("ratioAbove", "greater than"),
      ratioField("ratioAtMost", "at most"), ratioField("ratioAtLeast", "at least"),
    ])

  private static func limitField(_ key: String, _ relation: String) -> SchemaField {
    SchemaField(
      key, limit, "Expects the value to be \(relation) this limit, written in the metric's unit.")
  }

  private static func ratioField(_ key: String, _ relation: String) -> SchemaField {
    SchemaField(
      key, ratio,
      "Expects the value divided by the `versus` or `against` value to be \(relation) this ratio.")
  }
}
