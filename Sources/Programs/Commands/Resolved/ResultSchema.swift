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
      "description": "Everything that the runs of one scenario gave, as --save writes it.",
    ]
    return head + root
  }

  private static var root: JSONNode {
    object(
      [
        "format": ["const": .string(ResultFile.format)],
        "tool": object(["name": ["const": "fedsim"], "version": string]),
        "scenario": scenario,
        "plan": object(["seeds": list(seed), "durationNs": whole, "warmupNs": whole]),
        "exitCode": described(integer, "What the process ended with; see help exit-codes."),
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
          "With faults: the same for normal time, and for that from a fault until service was as "
            + "before.")
      ])
  }

  private static var scenario: JSONNode {
    object(
      [
        "name": string, "title": string, "question": string, "summary": string,
        "digest": digest,
        "document": described(string, "The scenario file as it was read."),
        "load": described(string, "Equal texts are comparable loads."),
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
        "clause": described(string, "Such as \"eu-west-1 is cut off\", to stand behind \"when\".")
      ])
  }

  private static var run: JSONNode {
    object(
      [
        "seed": seed, "digest": digest,
        "complete": described(boolean, "False when the run was interrupted."),
        "events": whole, "endNs": whole,
        "untested": described(list(string), "Invariants that nothing could have broken."),
      ],
      optional: [
        "measuredFromNs": described(
          optional(whole), "When the clusters first served, if there is no warm-up."),
        "disturbedNs": described(
          list(list(whole)), "From a fault until service was as before, each time."),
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
        "Pairs of the highest value of a bucket and the number of samples in it."),
    ]
  }
}
