import FedsimInvariantCatalogue
import FedsimJSON
import FedsimPlans
import FedsimResults
import FedsimSimKernel

extension Plan: ScenarioSection {
  static let defaults = Plan(
    name: "", title: "", question: "", duration: .seconds(60), warmup: .zero, seed: 1, regions: [],
    links: [], groups: [], loads: [], federation: nil, faults: [], rules: [], warnings: [],
    document: "")
}

extension PublishedClaim: ScenarioSection {
  static let defaults = PublishedClaim(text: "", source: "")
}

/// The declarations of all scenario keys, in one `KeyTable` for each kind of object.
public enum ScenarioSchema {
  /// A short name for key declarations to spell out. With a bare `.stored`, the Swift type checker
  /// can take minutes to report an error in a table.
  typealias Key = ScenarioKey

  /// The version that this reader reads, as written in a file's `format`.
  public static let format = "fedsim.scenario/1"

  static let publishedKeys: KeyTable<PublishedClaim> = KeyTable(
    "published", "a published figure",
    "A published result that the scenario tries to reproduce. The rules in `expect` define the "
      + "tolerance.",
    [
      Key.stored(
        "claim", \.text, .text, required: true, "The published result, including its numbers."),
      Key.stored("source", \.source, .text, required: true, "Where the result was published."),
      Key.stored(
        "note", \.note, .text,
        "An explanation that is printed if the simulation disagrees with the published result."),
    ])

  /// The schema of the top-level object of a scenario file.
  public static var root: SchemaObject { rootKeys.object }

  static let rootKeys: KeyTable<Plan> = KeyTable(
    "scenario", "a scenario",
    "A simulation to run: its regions, etcd clusters, client load, faults and expected results.",
    impliedBy: "kubernetes",
    refusals: [
      "clusters": "clusters are declared in \"groups\", or in \"kubernetes\"",
      "gitOps": "write \"gitops\"",
      "seeds": "set one seed with \"seed\", or several on the command line: --seeds 1..16",
    ],
    [
      Key.manual(
        "format", .choice([format]), fallback: "\"\(format)\"",
        "The version of the scenario file format."),
      Key.stored(
        "title", \.title, .text, fallback: "the file name", "A one-line title for reports."),
      Key.stored(
        "question", \.question, .text, "The question that the scenario answers, for reports."),
      Key.manual(
        "published", .object(publishedKeys.object),
        "A published result that the scenario tries to reproduce."),
      Key.stored(
        "duration", \.duration, .duration(.run), required: true,
        "The length of a run in simulated time, including the warm-up. With `kubernetes` it is "
          + "optional, and the run ends two minutes after the last fault."),
      Key.stored(
        "warmup", \.warmup, .duration(.instant), fallback: "until every cluster can serve requests",
        "The time at the start of a run that is simulated but excluded from measurements."),
      Key.stored(
        "seed", \.seed, .integer(0...9_007_199_254_740_991),
        "The random seed of the run. Seeds given on the command line take precedence."),
      Key.manual(
        "regions", .list(.either([.name, .object(regionKeys.object)]), 1...256), required: true,
        "The regions in which clusters and clients run. Each entry is a name, such as "
          + "\"aws:us-east-1\", or an object that describes the region. The regions that "
          + "`kubernetes` names, and those of its users, need not be listed."),
      Key.manual(
        "matrix", .text,
        "The path of a CSV file of round-trip times, relative to the scenario file. The file is "
          + "either a table with one row and one column per region, or a list with columns such as "
          + "from,to,rtt. Values are in milliseconds unless the header names another unit."),
      Key.manual(
        "network", .object(networkKeys.object),
        "The default jitter, packet loss, bandwidth and transport of all network links."),
      Key.manual(
        "links", .list(.object(linkKeys.object), 0...65_536),
        "Settings for individual pairs of regions. They take precedence over `network` and over "
          + "every other source of round-trip times."),
      Key.manual(
        "groups", .list(.object(groupKeys.object), 1...256), required: true,
        "The etcd clusters to simulate. It is optional with `kubernetes`, which adds its own."),
      Key.manual(
        "kubernetes",
        .either([.object(kubernetesKeys.object), .list(.object(kubernetesKeys.object), 1...64)]),
        "A Kubernetes cluster, or a list of them. Each comes with its etcd, a kubectl user in each "
          + "of its regions, and one rollout. `federation` and `gitops` can connect them."),
      Key.manual(
        "gitops", .object(gitOpsKeys.object),
        "The tool that applies Deployments from Git to the clusters of `kubernetes`."),
      Key.manual(
        "services", .list(.object(serviceKeys.object), 0...1_000),
        "The application that end users call. Its pods run in the clusters of `kubernetes`, which "
          + "share its replicas, or in those of `federation`."),
      Key.manual(
        "load", .either([.list(.object(loadKeys.object), 0...1_000), .object(loadKeys.object)]),
        "The client workloads that send requests. A single one needs no list."),
      Key.manual(
        "federation", .object(federationKeys.object),
        "How the clusters replicate objects to each other. Without this key they are independent."),
      Key.manual(
        "faults", .list(.object(faultKeys.object), 0...1_000),
        "The faults to inject during the run."),
      Key.manual(
        "steps", .list(.object(stepKeys.object), 0...1_000),
        "The operator actions to perform during the run, such as replacing a member."),
      Key.manual(
        "expect",
        .either([.list(.either([.object(expectationKeys.object), .text]), 0...1_000), .text]),
        "The expectations that the results are checked against after the run. A string is a rule "
          + "as for `--expect`, such as \"write p99 < 200ms\"."),
      Key.stored(
        "strictLimits", \.hasStrictLimits, .boolean,
        "Whether an upper limit means what an SLO means. It must then hold in every region, and "
          + "for every load and kind of request. A failed request or a lost change counts as "
          + "slower than any limit. This applies to `expect`, `--expect`, `--fail-on` and "
          + "`--find`, and to a lower limit on a success rate too."),
      Key.manual(
        "suppressWarnings", .list(.choice(DiagnosticCode.warnings.map(\.rawValue)), 0...100),
        formerly: ["accept"],
        "The codes of warnings not to report for this scenario, such as \"W202\". `fedsim list "
          + "codes` lists them."),
    ],
    resolvedOrder: ["name", "title", "question", "published", "duration", "warmup", "seed"],
    derived: { _, resolved in resolved.sections })

  /// The JSON Schema (2020-12) of a scenario file, ending with a newline.
  public static var jsonSchema: String {
    JSONSchemaText.text(of: root, identifier: "fedsim-scenario.schema.json")
  }

  /// The invariants that every run checks, under the names with which violations are reported.
  public static let invariants = InvariantDescription.all.filter { $0.name.contains(".") }
    .map { (name: $0.name, meaning: $0.meaning) }

  /// The default of a key that the object's preset always sets.
  static let fromPreset: String = "set by the preset"

  /// Returns the default of a key that some presets change from `value`.
  static func defaultTextUnlessPreset(_ value: String = "{default}") -> String {
    "\(value), unless the preset changes it"
  }

  static func defaultTextUnlessPreset(_ value: SimDuration) -> String {
    defaultTextUnlessPreset(quoted(value.compactText))
  }

  static func defaultTextUnlessPreset(_ range: ClosedRange<SimDuration>) -> String {
    defaultTextUnlessPreset("\(range.lowerBound.text) to \(range.upperBound.text)")
  }
}
