import JSON
import Results

/// The JSON Schema (2020-12) of a saved result. A file may have more keys than these; readers of
/// version 1 pass over what they do not know.
enum ResultSchema {
  static var text: String { document.text(.fitted) + "\n" }

  private static var document: JSONNode {
    let head: JSONNode = [
      "$schema": "https://json-schema.org/draft/2020-12/schema",
      "$id": "fedsim-result.schema.json",
      "title": "A fedsim result",
      "description": "The results of all runs of one scenario, as written by --save.",
    ]
    return head + root
  }

  private static var root: JSONNode {
    object(
      [
        "format": ["const": .string(ResultFile.format)],
        "tool": tool,
        "scenario": scenario,
        "plan": object(["seeds": list(seed), "durationNs": whole, "warmupNs": whole]),
        "exitCode": described(
          integer, "The exit code of the command; see 'fedsim help exit-codes'."),
        "warnings": list(string),
        "runs": list(run),
        "violations": list(
          object(["seed": seed, "invariant": string, "tNs": whole, "text": string])),
        "metrics": list(metric),
        "attribution": list(attribution),
        "series": list(series),
        "timeline": list(timeline),
        "expect": list(expectation),
      ],
      optional: [
        "phases": described(
          object(["metrics": list(metric), "attribution": list(attribution)]),
          "For runs with faults: the metrics and latency breakdowns for each phase (before the "
            + "first fault, from a fault until recovery, and after recovery)."
        )
      ])
  }

  private static var scenario: JSONNode {
    object(
      [
        "name": string, "title": string, "question": string, "summary": string,
        "digest": digest,
        "document": described(string, "The scenario file as it was read."),
        "load": described(
          string,
          "A canonical description of the load. Results are comparable if these strings are "
            + "equal."),
        "regions": list(string),
        "clusters": list(object(["name": string, "members": list(string)])),
        "roundTripsNs": list(list(whole)),
        "estimatedLinks": list(string), "sources": list(string), "federation": boolean,
        "faults": list(fault),
      ],
      optional: [
        "steps": list(fault), "topology": string, "clients": string,
        "settings": ["type": "object", "additionalProperties": string],
        "system": object([
          "preset": string, "center": string,
          "failover": oneOf(FederationSummary.Failover.allCases.map(\.rawValue)),
        ]),
        "published": object(["claim": string, "source": string, "note": string]),
      ])
  }

  private static var fault: JSONNode {
    object(
      ["text": string, "startNs": optional(whole), "endNs": optional(whole)],
      optional: [
        "clause": described(
          string,
          "The event as a clause that can follow \"when\", such as \"eu-west-1 is cut off\".")
      ])
  }

  private static var run: JSONNode {
    object(
      [
        "seed": seed, "digest": digest,
        "complete": described(boolean, "False when the run was interrupted."),
        "events": whole, "endNs": whole,
        "untested": described(list(string), "Invariants that no event in this run exercised."),
      ],
      optional: [
        "measuredFromNs": described(
          optional(whole),
          "If the scenario has no warm-up, the time at which the clusters were first ready and "
            + "measuring began."
        ),
        "disturbedNs": described(
          list(list(whole)), "The start and end of each period from a fault until recovery."),
      ])
  }

  /// Distributions have a count and buckets, scalars a value.
  private static var metric: JSONNode {
    let histogram = histogramMembers
    let both: JSONNode = [
      "id": oneOf(Metric.allCases.map(\.rawValue)), "labels": labels,
      "window": optional(list(whole)), "kind": oneOf(["histogram", "scalar"]),
      "unit": oneOf(["ns", "count", "bytes", "milli/s", "ppm"]),
      "better": oneOf(["lower", "higher", "neither"]),
      "perSeed": list(
        object(["seed": seed], optional: ["value": optional(integer)] + histogram)),
    ]
    let quantile = object([
      "q": number, "value": optional(integer), "ci95": optional(list(integer)),
    ])
    return object(
      both,
      optional: [
        "phase": optional(phase), "value": optional(integer),
        "ci95": optional(list(integer)),
        "quantiles": list(quantile),
      ] + histogram.without("quantiles"))
  }

  private static var histogramMembers: JSONNode {
    [
      "count": whole, "min": optional(whole), "max": optional(whole), "sum": whole,
      "quantiles": list(list(optional(number))),
      "buckets": described(
        object(["scheme": ["const": "hdr"], "subBucketCount": whole, "nonZero": list(list(whole))]),
        "The histogram. Each pair in \"nonZero\" is a bucket's upper bound and its number of "
          + "samples."
      ),
    ]
  }
}
