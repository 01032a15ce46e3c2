import JSON
import Results

extension ResultSchema {
  static var attribution: JSONNode {
    let split = object(["latencyNs": whole, "partsNs": parts])
    return object(
      [
        "seed": seed, "operation": oneOf(Attribution.Operation.allCases.map(\.rawValue)),
        "cluster": string, "region": string, "count": whole, "mean": split, "p99": split,
        "deciders": list(object(["member": string, "sharePpm": whole])),
        "floor": object([
          "clientRoundTripNs": whole, "leaderRoundTripNs": whole,
          "quorumRoundTripNs": whole, "diskNs": whole, "leader": string,
          "decider": string,
        ]),
      ], optional: ["phase": optional(phase)])
  }

  static var phase: JSONNode { oneOf(RunPhase.allCases.map(\.rawValue)) }

  /// The parts of a latency.
  private static var parts: JSONNode {
    // Results of earlier releases lack the parts that were added later.
    object(optional: .object(LatencyPart.allCases.map { ($0.name, integer) }))
  }

  static var series: JSONNode {
    object([
      "seed": seed, "metric": oneOf(Metric.allCases.map(\.rawValue)), "labels": labels,
      "stat": statistic, "stepNs": whole, "values": list(optional(integer)),
    ])
  }

  static var timeline: JSONNode {
    object([
      "seed": seed, "tNs": whole,
      "kind": oneOf(TimelineEvent.Kind.allCases.map(\.rawValue)), "cluster": string,
      "node": string, "term": whole, "fault": integer, "text": string,
    ])
  }

  static var expectation: JSONNode {
    object(
      [
        "index": whole,
        "pass": described(
          optional(boolean), "Whether the expectation was met; null if it is undecided."),
        "decided": boolean,
        "verdict": oneOf(Judgement.Verdict.allCases.map(\.rawValue)),
        "reason": string, "actual": optional(integer), "samples": whole,
        "failedSeeds": list(seed), "undecidedSeeds": list(seed), "where": labels,
        "op": oneOf(ExpectRule.Comparison.allCases.map(\.rawValue)), "limit": integer,
        "during": optional(list(whole)), "minSamples": whole,
        "level": oneOf(ExpectRule.Level.allCases.map(\.rawValue)), "hold": string,
        "versus": optional(string), "line": whole, "column": whole, "unit": string,
      ],
      optional: [
        "metric": string, "stat": statistic, "invariant": string,
        "against": object([
          "metric": string, "stat": statistic, "where": labels, "during": optional(list(whole)),
          "relation": oneOf(ExpectRule.Operand.Relation.allCases.map(\.rawValue)),
        ]),
      ])
  }

  private static var statistic: JSONNode { oneOf(Statistic.allCases.map(\.rawValue)) }

  static var labels: JSONNode {
    object(optional: .object(LabelName.allCases.map { ($0.rawValue, string) }))
  }

  static var digest: JSONNode { ["type": "string", "pattern": "^[0-9a-f]*$"] }
  static var seed: JSONNode {
    ["type": "integer", "minimum": .number(0), "maximum": .number(9_007_199_254_740_991)]
  }
  static var whole: JSONNode { ["type": "integer", "minimum": .number(0)] }
  static var integer: JSONNode { ["type": "integer"] }
  static var number: JSONNode { ["type": "number"] }
  static var string: JSONNode { ["type": "string"] }
  static var boolean: JSONNode { ["type": "boolean"] }

  static func oneOf(_ words: [String]) -> JSONNode { ["enum": .strings(words)] }
  static func list(_ element: JSONNode) -> JSONNode { ["type": "array", "items": element] }
  static var tool: JSONNode {
    let format =
      "Equal scenarios and seeds give equal runs in all versions with the same trace format."
    return object(
      ["name": ["const": "fedsim"], "version": string],
      optional: ["traceFormat": described(optional(whole), format)])
  }

  static func optional(_ value: JSONNode) -> JSONNode {
    ["anyOf": .array([value, ["type": "null"]])]
  }

  static func described(_ value: JSONNode, _ text: String) -> JSONNode {
    value + ["description": .string(text)]
  }

  static func object(_ required: JSONNode = [:], optional: JSONNode = [:]) -> JSONNode {
    [
      "type": "object", "required": .strings((required.members ?? []).map(\.key)),
      "properties": required + optional,
    ]
  }
}
