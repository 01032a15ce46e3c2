import JSON

extension Judgement.Item {
  /// A rule with its verdict. `pass` is null until it is decided.
  package var encoded: JSONNode {
    let isDecided = verdict == .met || verdict == .failed
    var members: JSONNode = [
      "index": .number(index),
      "pass": isDecided ? .bool(verdict == .met) : .null,
      "decided": .bool(isDecided),
      "verdict": .string(verdict.rawValue),
      "reason": .string(reason),
      "actual": .number(actual),
      "samples": .number(samples),
      "failedSeeds": .numbers(failedSeeds),
      "undecidedSeeds": .numbers(undecidedSeeds),
      "where": rule.filter.encoded,
      "op": .string(rule.comparison.rawValue),
      "limit": .number(rule.limit),
      "during": rule.window?.encoded ?? .null,
      "minSamples": .number(rule.minSamples),
      "level": .string(rule.level.rawValue),
      "hold": .string(rule.hold.text),
      "versus": .string(rule.versus),
      "line": .number(rule.line),
      "column": .number(rule.column),
    ]
    switch rule.subject {
    case .metric(let metric, let statistic):
      let unit = rule.isRatio ? .ratio : statistic == .count ? .count : metric.entry.unit
      members += [
        "metric": .string(metric.rawValue), "stat": .string(statistic.rawValue),
        "unit": .string(unit.rawValue),
      ]
      if let against = rule.against { members += ["against": against.encoded] }
    case .invariant(let name):
      members += ["invariant": .string(name), "unit": .string(Metric.Unit.count.rawValue)]
    }
    return members
  }
}

extension ExpectRule.Operand {
  package var encoded: JSONNode {
    [
      "metric": .string(metric.rawValue), "stat": .string(statistic.rawValue),
      "where": filter.encoded, "during": window?.encoded ?? .null,
      "relation": .string(relation.rawValue),
    ]
  }
}

extension ExpectRule.Hold {
  /// As `expect` writes it: "every seed", "median" or "90% of seeds".
  public var text: String {
    switch self {
    case .everySeed: "every seed"
    case .median: "median"
    case .percent(let share): "\(share)% of seeds"
    }
  }

  /// The inverse of `text`.
  init?(text: String) {
    switch text {
    case "every seed": self = .everySeed
    case "median": self = .median
    default:
      let suffix = "% of seeds"
      guard text.hasSuffix(suffix), let share = Int(text.dropLast(suffix.count)) else {
        return nil
      }
      self = .percent(share)
    }
  }
}
