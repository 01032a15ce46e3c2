import FedsimResults

extension ScoreRow {
  /// The rows of normal operation, in the order of all output.
  static let normalRows: [ScoreRow] =
    derivedRows.filter { $0.measured?.period == .normal } + [.rollout, .traffic, .cost]

  package static let rollout: ScoreRow = ScoreRow(
    "rollout", .nanoseconds, "rollout, longest", "longest rollout time",
    harm: Harm { _, _, _ in false }, traits: [.essential], unbounded: "unfinished"
  ) { "the longest rollout takes \($0.value)" }
  package static let traffic: ScoreRow = ScoreRow(
    "traffic", .bytesPerSecond, "cross-region traffic", "traffic between regions"
  ) { "the regions exchange \($0.value)" }
  package static let cost: ScoreRow = ScoreRow(
    "cost", .microdollars, "cost per month", "monthly cost", traits: [.essential]
  ) { "the monthly cost is \($0.value)" }
}
