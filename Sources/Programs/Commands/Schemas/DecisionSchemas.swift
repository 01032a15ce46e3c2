import JSON
import Reporting
import Results
import Topologies

/// The JSON Schemas (2020-12) of what `fedsim sweep` and `fedsim plan` print.
enum DecisionSchemas {
  private typealias Parts = ResultSchema

  static var sweep: String {
    let number = Parts.object([
      "metric": Parts.oneOf(Metric.allCases.map(\.rawValue)),
      "statistic": Parts.oneOf(Statistic.allCases.map(\.rawValue)),
      "title": Parts.string, "unit": Parts.string,
      "value": Parts.optional(Parts.integer),
      "perSeed": Parts.list(Parts.optional(Parts.integer)),
    ])
    let point = Parts.object(
      [
        "values": Parts.described(
          Parts.list(Parts.string),
          "The values of the varied settings in scenario syntax, in the order of \"paths\"."),
        "seeds": Parts.list(Parts.seed), "numbers": Parts.list(number),
      ],
      optional: [
        "note": Parts.described(Parts.string, "\"overloaded\", \"etcd refuses\" or empty.")
      ])
    return text(
      "sweep", "A fedsim sweep", "The results of a scenario at each value of the varied settings.",
      Parts.object(
        [
          "format": ["const": .string(SweepReport.format)], "title": Parts.string,
          "answer": Parts.list(Parts.string),
          "limit": Parts.described(
            Parts.optional(Parts.integer),
            "With --find, the threshold of the expectation, which applies to the first entry of "
              + "\"numbers\"; otherwise null."
          ),
          "paths": Parts.list(Parts.string), "points": Parts.list(point),
        ],
        optional: [
          "tool": Parts.tool,
          "interrupted": Parts.described(Parts.boolean, "If true, unfinished points are left out."),
          "notes": Parts.list(Parts.string),
        ]))
  }

  static var plan: String {
    let time = Parts.optional(Parts.whole)
    let users = Parts.object([
      "region": Parts.string, "weight": Parts.whole, "write": time, "read": time,
    ])
    let outage: JSONNode = [
      "lostRegions": Parts.list(Parts.string),
      "unservedThere": Parts.described(
        time,
        "Downtime of the users in the lost regions, in nanoseconds; null if there are no users "
          + "there."
      ),
      "unservedElsewhere": time,
    ]
    let requirement = Parts.object([
      "name": Parts.oneOf(Assessment.Requirement.allCases.map(\.rawValue)), "met": Parts.boolean,
      "limit": Parts.described(
        time, "The required limit, in nanoseconds or millionths of a US dollar."), "value": time,
    ])
    let required: JSONNode = [
      "name": Parts.described(
        Parts.string, "The name of the layout's scenario file, without the extension."),
      "title": Parts.string, "recommended": Parts.boolean,
      "survives": Parts.described(
        Parts.boolean,
        "Whether all users, including those in the lost region, are served again during every "
          + "outage."
      ),
      "users": Parts.described(
        Parts.list(users), "Median latencies before the outage, in nanoseconds."),
      "writesAtRisk": Parts.described(
        time, "The RPO in nanoseconds; null if all writes since the last backup can be lost."),
      "syncLag": time, "longestSyncLag": time,
      "staleReads": Parts.described(
        Parts.whole,
        "The share of reads of other regions' objects that were stale, in parts per million."),
      "wanBytesPerMonth": Parts.whole, "usdPerMonth": Parts.number, "members": Parts.whole,
      "clusters": Parts.whole,
    ]
    let topology = Parts.object(
      required + outage,
      optional: [
        "meetsRequirements": Parts.boolean, "requirements": Parts.list(requirement),
        "writeP99": time,
        "downtime": Parts.described(
          time, "The RTO in nanoseconds; null if the layout does not recover."),
        "lostUpdates": Parts.whole,
        "outages": Parts.described(
          Parts.list(Parts.object(["lost": Parts.string, "survives": Parts.boolean] + outage)),
          "The outages that can affect the layout. The first is the same for all layouts; its "
            + "figures are repeated in the layout's own keys."
        ),
      ])
    let texts = Parts.list(Parts.string)
    return text(
      "plan", "A fedsim plan", "Layouts, their figures, and whether they meet the requirements.",
      Parts.object(
        [
          "format": ["const": .string(TopologyReport.format)], "answer": texts,
          "topologies": Parts.list(topology),
        ],
        optional: [
          "tool": Parts.tool, "rule": Parts.string, "assumptions": texts, "etcdFlags": texts,
        ]))
  }

  private static func text(
    _ name: String, _ title: String, _ description: String, _ root: JSONNode
  ) -> String {
    let head: JSONNode = [
      "$schema": "https://json-schema.org/draft/2020-12/schema",
      "$id": .string("fedsim-\(name).schema.json"),
      "title": .string(title), "description": .string(description),
    ]
    return (head + root).text(.fitted) + "\n"
  }
}
