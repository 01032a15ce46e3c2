extension JSONCursor {
  var strings: [String] {
    get throws(ResultFileError) {
      try list { (element) throws(ResultFileError) in try element.string }
    }
  }

  var labels: Labels {
    get throws(ResultFileError) {
      var pairs: [Labels.Pair] = []
      for (key, value) in try members {
        guard let name = LabelName(rawValue: key) else {
          throw value.error(.shape("unknown label \"\(key)\""))
        }
        pairs.append(Labels.Pair(name, try value.string))
      }
      return Labels(pairs)
    }
  }

  /// The phase that an entry is about, if it is about one.
  var phase: RunPhase? {
    get throws(ResultFileError) {
      guard let entry = try find("phase"), !entry.isNull else { return nil }
      return try entry.choice(RunPhase.self, "phase")
    }
  }

  /// A pair of instants, or nil for null.
  var window: ExpectRule.Window? {
    get throws(ResultFileError) {
      if isNull { return nil }
      let ends = try elements
      guard ends.count == 2 else { throw expected("a pair of times") }
      return ExpectRule.Window(from: try ends[0].integer(), to: try ends[1].integer())
    }
  }
}

extension JSONCursor {
  /// A length of time that is not 0.
  var step: Int64 {
    get throws(ResultFileError) {
      let length = try amount
      guard length > 0 else { throw error(.shape("the step must be greater than 0")) }
      return length
    }
  }
}

extension ResultDecoder {
  static func rule(_ entry: JSONCursor) throws(ResultFileError) -> ExpectRule {
    let hold = try entry["hold"]
    guard let held = ExpectRule.Hold(text: try hold.string) else {
      throw hold.error(.shape("unknown hold"))
    }
    let versus = try entry["versus"]
    var rule = ExpectRule(
      subject: try subject(entry), filter: try entry["where"].labels,
      comparison: try entry["op"].choice(ExpectRule.Comparison.self, "comparison"),
      limit: try entry["limit"].integer(), window: try entry["during"].window,
      minSamples: try entry["minSamples"].integer(),
      level: try entry["level"].choice(ExpectRule.Level.self, "level"), hold: held,
      versus: versus.isNull ? nil : try versus.string, line: try entry["line"].integer(),
      column: try entry["column"].integer())
    rule.against = try operand(entry)
    return rule
  }

  /// Results written before there was such a thing lack the key.
  private static func operand(
    _ entry: JSONCursor
  ) throws(ResultFileError) -> ExpectRule.Operand? {
    guard let against = try entry.find("against") else { return nil }
    guard case .metric(let metric, let statistic) = try subject(against) else { return nil }
    return ExpectRule.Operand(
      metric: metric, statistic: statistic, filter: try against["where"].labels,
      window: try against["during"].window,
      relation: try against["relation"].choice(ExpectRule.Operand.Relation.self, "relation"))
  }

  private static func subject(
    _ entry: JSONCursor
  ) throws(ResultFileError) -> ExpectRule.Subject {
    if let invariant = try entry.find("invariant") { return .invariant(try invariant.string) }
    let metric = try entry["metric"].choice(Metric.self, "metric")
    return .metric(metric, try entry["stat"].choice(Statistic.self, "statistic"))
  }

  static func attribution(_ entry: JSONCursor) throws(ResultFileError) -> Attribution {
    let (mean, p99) = (try entry["mean"], try entry["p99"])
    let deciders = try entry["deciders"].list { (decider) throws(ResultFileError) in
      Attribution.Decider(
        member: try decider["member"].string,
        shareInPartsPerMillion: try decider["sharePpm"].amount)
    }
    var found = Attribution(
      operation: try entry["operation"].choice(Attribution.Operation.self, "operation"),
      cluster: try entry["cluster"].string, region: try entry["region"].string,
      count: try entry["count"].amount,
      meanLatency: try mean["latencyNs"].amount, meanParts: try parts(mean["partsNs"]),
      p99Latency: try p99["latencyNs"].amount, p99Parts: try parts(p99["partsNs"]),
      deciders: deciders, floor: try floor(entry["floor"]))
    found.phase = try entry.phase
    return found
  }

  private static func parts(_ entry: JSONCursor) throws(ResultFileError) -> [Int64] {
    var parts: [Int64] = []
    for part in LatencyPart.allCases {
      parts.append(try entry.find(part.name)?.amount ?? 0)
    }
    return parts
  }

  private static func floor(_ entry: JSONCursor) throws(ResultFileError) -> Attribution.Floor {
    Attribution.Floor(
      clientRoundTrip: try entry["clientRoundTripNs"].amount,
      leaderRoundTrip: try entry["leaderRoundTripNs"].amount,
      quorumRoundTrip: try entry["quorumRoundTripNs"].amount,
      disk: try entry["diskNs"].amount, leader: try entry["leader"].string,
      decider: try entry["decider"].string)
  }
}
