import Plans
import Promises

/// The keys of a scenario file: one table for the decoder, for did-you-mean, for the JSON Schema
/// and for documentation.
public enum ScenarioSchema {
  /// The version that this reader reads, as written in a file's `format`.
  public static let format = "fedsim.scenario/1"

  static let published = SchemaObject(
    "published", "a published figure",
    "A published result that the scenario tries to reproduce. The rules in `expect` define the "
      + "tolerance.",
    [
      SchemaField("claim", .text, required: true, "The published result, including its numbers."),
      SchemaField("source", .text, required: true, "Where the result was published."),
      SchemaField(
        "note", .text,
        "An explanation that is printed if the simulation disagrees with the published result."),
    ])

  /// The whole file.
  public static let root = SchemaObject(
    "scenario", "a scenario",
    "A simulation to run: its regions, etcd clusters, client load, faults and expected results.",
    refusals: [
      "clusters": "clusters are declared in \"groups\"",
      "seeds": "set one seed with \"seed\", or several on the command line: --seeds 1..16",
    ],
    [
      SchemaField(
        "format", .choice([format]), fallback: "\"\(format)\"",
        "The version of the scenario file format."),
      SchemaField("title", .text, fallback: "the file name", "A one-line title for reports."),
      SchemaField("question", .text, "The question that the scenario answers, for reports."),
      SchemaField(
        "published", .object(published),
        "A published result that the scenario tries to "
          + "reproduce."),
      SchemaField(
        "duration", .duration(DurationRange.run), required: true,
        "The length of a run in simulated time, including the warm-up."),
      SchemaField(
        "warmup", .duration(DurationRange.instant),
        fallback: "until every cluster can serve requests",
        "The time at the start of a run that is simulated but excluded from measurements."),
      SchemaField(
        "seed", .integer(0...9_007_199_254_740_991), fallback: "1",
        "The random seed of the run. Seeds given on the command line take precedence."),
      SchemaField(
        "regions", .list(regionItem, 1...256), required: true,
        "The regions in which clusters and clients run. Each entry is a name, such as "
          + "\"aws:us-east-1\", or an object that describes the region."
      ),
      SchemaField(
        "matrix", .text,
        "The path of a CSV file of round-trip times, relative to the scenario file. The file is "
          + "either a table with one row and one column per region, or a list with columns such as "
          + "from,to,rtt. Values are in milliseconds unless the header names another unit."
      ),
      SchemaField(
        "network", .object(network),
        "The default jitter, packet loss, bandwidth and transport of all network links."),
      SchemaField(
        "links", .list(.object(link), 0...65_536),
        "Settings for individual pairs of regions. They take precedence over `network` and over "
          + "every other source of round-trip times."
      ),
      SchemaField(
        "groups", .list(.object(group), 1...256), required: true, "The etcd clusters to simulate."),
      SchemaField(
        "load", .list(.object(load), 0...1_000), "The client workloads that send requests."),
      SchemaField(
        "federation", .object(federation),
        "How the clusters replicate objects to each other. Without this key they are independent."),
      SchemaField(
        "faults", .list(.object(fault), 0...1_000), "The faults to inject during the run."),
      SchemaField(
        "steps", .list(.object(step), 0...1_000),
        "The operator actions to perform during the run, such as replacing a member."),
      SchemaField(
        "expect", .list(.object(expectation), 0...1_000),
        "The expectations that the results are checked against after the run."),
      SchemaField(
        "suppressWarnings", .list(.choice(DiagnosticCode.warnings.map(\.rawValue)), 0...100),
        formerly: ["accept"],
        "The codes of warnings not to report for this scenario, such as \"W202\". `fedsim list "
          + "codes` lists them."
      ),
    ])

  /// The JSON Schema (2020-12) of a scenario file, ending with a newline.
  public static var jsonSchema: String {
    JSONSchemaText.text(of: root, identifier: "fedsim-scenario.schema.json")
  }

  /// The safety properties that every run watches, by the names that violations carry.
  public static let invariants = Promise.all.filter { $0.name.contains(".") }
    .map { (name: $0.name, meaning: $0.meaning) }
}
