extension ScoreRow {
  /// The rows of normal operation, in the order of all output.
  static let normalRows: [ScoreRow] = [
    .callMedian, .callTail, .lookupMedian, .readMedian, .serializableReadMedian, .writeMedian,
    .writeTail, .updateMedian, .keepAliveMedian, .watchMedian, .rollout, .lagMedian, .lagTail,
    .staleReads, .traffic, .cost,
  ]

  package static let callMedian: ScoreRow = ScoreRow(
    "callMedian", .nanoseconds, "call, median", "median latency of end users' calls",
    traits: [.essential]
  ) { "the median call of an end user takes \($0.value)\($0.worstPlace)" }
  package static let callTail: ScoreRow = ScoreRow(
    "callTail", .nanoseconds, "call, p99", "p99 call latency", main: .callMedian, traits: [.minor]
  ) { "the p99 latency of calls is \($0.value)\($0.worstPlace)" }
  package static let lookupMedian: ScoreRow = ScoreRow(
    "lookupMedian", .nanoseconds, "lookup, median", "median lookup latency", traits: [.minor]
  ) { "the median lookup takes \($0.value)\($0.worstPlace)" }
  package static let readMedian: ScoreRow = ScoreRow(
    "readMedian", .nanoseconds, "read, median", "median read latency"
  ) { "the median read takes \($0.value)\($0.worstPlace)" }
  package static let serializableReadMedian: ScoreRow = ScoreRow(
    "serializableReadMedian", .nanoseconds, "serializable read, median",
    "median serializable read latency"
  ) { "the median serializable read takes \($0.value)\($0.worstPlace)" }
  package static let writeMedian: ScoreRow = ScoreRow(
    "writeMedian", .nanoseconds, "write, median", "median write latency"
  ) { "the median \($0.write) takes \($0.value)\($0.worstPlace)" }
  package static let writeTail: ScoreRow = ScoreRow(
    "writeTail", .nanoseconds, "write, p99", "p99 write latency", main: .writeMedian
  ) { "the p99 latency of \($0.write)s is \($0.value)\($0.worstPlace)" }
  package static let updateMedian: ScoreRow = ScoreRow(
    "updateMedian", .nanoseconds, "update, median", "median update latency"
  ) { "the median update takes \($0.value)\($0.worstPlace)" }
  package static let keepAliveMedian: ScoreRow = ScoreRow(
    "keepAliveMedian", .nanoseconds, "keepalive, median", "median keepalive latency"
  ) { "the median keepalive takes \($0.value)\($0.worstPlace)" }
  package static let watchMedian: ScoreRow = ScoreRow(
    "watchMedian", .nanoseconds, "watch delay, median", "median watch delay",
    harm: .atLeast(milliseconds: 1_000)
  ) { "the median watch event arrives after \($0.value)\($0.worstPlace)" }
  package static let rollout: ScoreRow = ScoreRow(
    "rollout", .nanoseconds, "rollout, longest", "longest rollout time",
    harm: Harm { _, _, _ in false }, traits: [.essential], unbounded: "unfinished"
  ) { "the longest rollout takes \($0.value)" }
  package static let lagMedian: ScoreRow = ScoreRow(
    "lagMedian", .nanoseconds, "replication lag, median", "median replication lag",
    harm: .atLeast(milliseconds: 1_000), traits: [.essential]
  ) { "the median replication lag is \($0.value)\($0.worstPlace)" }
  package static let lagTail: ScoreRow = ScoreRow(
    "lagTail", .nanoseconds, "replication lag, p99", "p99 replication lag", main: .lagMedian,
    traits: [.minor]
  ) { "the p99 replication lag is \($0.value)\($0.worstPlace)" }
  package static let staleReads: ScoreRow = ScoreRow(
    "staleReads", .partsPerMillion, "stale reads, share", "share of stale reads",
    traits: [.essential]
  ) { "\($0.value) of the reads \($0.isFederation ? "of other regions' objects " : "")are stale" }
  package static let traffic: ScoreRow = ScoreRow(
    "traffic", .bytesPerSecond, "cross-region traffic", "traffic between regions"
  ) { "the regions exchange \($0.value)" }
  package static let cost: ScoreRow = ScoreRow(
    "cost", .microdollars, "cost per month", "monthly cost", traits: [.essential]
  ) { "the monthly cost is \($0.value)" }
}
