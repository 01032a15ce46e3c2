// swift-tools-version: 6.2
import PackageDescription

let libraries: [String] = ["ConsensusTesting", "ClusterTesting", "ScenarioTesting"]

/// Returns the module name of an internal target. SwiftPM requires target names to be unique among
/// a package and its dependencies, so each one has a prefix that its folder omits.
func module(_ name: String) -> String {
  libraries.contains(name) || name.hasPrefix("fedsim") ? name : "Fedsim" + name
}

func isSet(_ variable: String) -> Bool { Context.environment[variable] == "1" }

/// The checks that only CI makes, because another compiler may warn or count differently. The
/// second refuses an expression that is slow to type-check. CI shares the usual release build.
let strictChecks: [SwiftSetting] = [
  .treatAllWarnings(as: .error, .when(configuration: .debug)),
  .unsafeFlags(["-Xfrontend", "-solver-scope-threshold=5000"], .when(configuration: .debug)),
]

/// The settings of every target.
let settings: [SwiftSetting] =
  ["ExistentialAny", "MemberImportVisibility"].map { .enableUpcomingFeature($0) }
  + [.strictMemorySafety()] + (isSet("FEDSIM_WARNINGS_AS_ERRORS") ? strictChecks : [])

// One job for each module shortens the first debug build, but an edit then rebuilds its module.
// Only SwiftPM's native build system accepts this, and from Swift 6.4 on that is not the default.
var debugOptions: [String] = []
#if os(Linux) && compiler(>=6.3) && !compiler(>=6.4)
  debugOptions = ["-whole-module-optimization", "-num-threads", "2", "-disable-batch-mode"]
#endif

// These frontend options shorten the release build of the programs. They are not a stable
// interface, so only the system and the compiler version that CI runs get them. With one LLVM
// module per file, shared generic code would be compiled again for every file. Line tables are
// enough for a backtrace.
var frontendOptions: [String] = []
#if os(Linux) && compiler(>=6.3.1) && !compiler(>=6.3.2)
  frontendOptions = ["-enable-single-module-llvm-emission", "-gline-tables-only"]
#endif

/// The trait with which a dependent package trades a longer first build for faster tests. It
/// optimizes the targets that a release build optimizes. Preconditions are still checked.
let optimized: Trait = .trait(
  name: "Optimized", description: "Compiles the simulators with optimization in a debug build.")

/// How a target is compiled in a release build.
enum Build {
  /// With SwiftPM's defaults, in a debug build too. This is required of `ConsensusTesting` and its
  /// imports, so that testing a protocol in another package never depends on a flag. The trait
  /// `Optimized`, which that package must choose, is the one exception.
  case standard
  /// Optimized, for code of the programs that runs for each event or each byte of a large input.
  case optimized
  /// Optimized in a debug build too, for the small targets with which tests read the results of the
  /// release build. Reading a result would otherwise take longer than simulating it.
  case alwaysOptimized
  /// Without optimization, for code that runs once per command, such as reading files and writing
  /// reports. Optimizing it would take most of the first build and gain nothing.
  case unoptimized
}

/// Returns the settings of a target that is compiled as `build`.
@MainActor func settings(for build: Build) -> [SwiftSetting] {
  let withTrait = BuildSettingCondition.when(configuration: .debug, traits: [optimized.name])
  var ownDebugOptions = isSet("FEDSIM_INCREMENTAL") ? [] : debugOptions
  if build == .standard { return settings + [.unsafeFlags(ownDebugOptions + ["-O"], withTrait)] }
  var releaseOptions = frontendOptions.flatMap { ["-Xfrontend", $0] }
  if build == .unoptimized { releaseOptions.append("-Onone") }
  if build == .alwaysOptimized { ownDebugOptions.append("-O") }
  return settings + [
    .unsafeFlags(ownDebugOptions, .when(configuration: .debug)),
    .unsafeFlags(build == .optimized ? ["-O"] : [], withTrait),
    .unsafeFlags(releaseOptions, .when(configuration: .release)),
  ]
}

/// Declares a library in the folder `layer` of `Sources`. The files in the folders `embeds` become
/// part of its code.
@MainActor func library(
  _ name: String, on layer: String, _ build: Build = .optimized, embeds folders: [String] = [],
  needs dependencies: [String] = []
) -> Target {
  .target(
    name: module(name), dependencies: dependencies.map { .target(name: module($0)) },
    path: layer.isEmpty ? "Sources/\(name)" : "Sources/\(layer)/\(name)",
    resources: folders.map { .embedInCode($0) }, swiftSettings: settings(for: build))
}

/// `.ci/install` links the Swift runtime into the programs. Unlike `--static-swift-stdlib`, this
/// changes only the link step, so the objects of the usual release build are reused. The variable
/// names an object file that tells the linker which static libraries Foundation needs.
let linking: [LinkerSetting] =
  Context.environment["FEDSIM_STATIC_RUNTIME"].map { [.unsafeFlags(["-static-stdlib", $0])] } ?? []

@MainActor func program(_ name: String, path: String? = nil, needs dependencies: [String]) -> Target
{
  .executableTarget(
    name: module(name), dependencies: dependencies.map { .target(name: module($0)) },
    path: path ?? "Sources/Programs/\(name)", swiftSettings: settings(for: .optimized),
    linkerSettings: linking)
}

/// Declares a library in `Tests` that several test targets share.
@MainActor func support(_ name: String, needs dependencies: [String]) -> Target {
  .target(
    name: module(name), dependencies: dependencies.map { .target(name: module($0)) },
    path: "Tests/\(name)", swiftSettings: settings(for: .optimized))
}

/// `exclude` names folders of files that tests read by their place in the repository. Tests that
/// run `asUser` see only what another package would.
@MainActor func tests(
  _ name: String, needs dependencies: [String], exclude: [String] = [], asUser: Bool = false
) -> Target {
  .testTarget(
    name: name, dependencies: dependencies.map { .target(name: module($0)) }, exclude: exclude,
    packageAccess: !asUser, swiftSettings: settings(for: .optimized))
}

let package = Package(
  name: "fedsim",
  platforms: [.macOS(.v15)],
  products: libraries.map { .library(name: $0, targets: [$0]) } + [
    .executable(name: "fedsim", targets: ["fedsim"]),
    .executable(name: "bench", targets: ["fedsim-bench"]),
  ],
  traits: [optimized],
  targets: [
    // Boxes for large values, a shared sort, and operations on arrays; `SimKernel` exports them.
    library("Containers", on: "Kernel", .standard),
    // Simulated time, the event queue (`Agenda`), keyed random streams, the run digest.
    library("SimKernel", on: "Kernel", .standard, needs: ["Containers"]),
    // The catalog of invariants, with their codes and descriptions.
    library("InvariantCatalogue", on: "Kernel", .standard),
    // Histograms and confidence intervals.
    library("Statistics", on: "Kernel", .alwaysOptimized),

    // Raft as in etcd-io/raft, as a value without I/O.
    library("RaftCore", on: "Etcd", needs: ["Containers"]),
    // The log lines, messages and errors that etcd's Raft prints.
    library("RaftText", on: "Etcd", .unoptimized, needs: ["RaftCore"]),
    // etcd's store: revisions, transactions, compaction, quota, watches and leases.
    library("KeyValue", on: "Etcd", .standard, needs: ["Containers"]),
    // The etcd member around the core: disk, group commit, ReadIndex batching, snapshots.
    library("RaftHost", on: "Etcd", needs: ["SimKernel", "RaftCore", "KeyValue"]),

    // The parts of client-go that controllers share: work queues, rate limiters, backoff, and the
    // list and watch loop of informers.
    library("Controllers", on: "Kubernetes", needs: ["SimKernel", "KeyValue"]),
    // One Kubernetes cluster as a value: API servers, managers with their controllers, kubelets,
    // users and add-ons such as GitOps controllers; the defaults of versions and distributions.
    library("ControlPlane", on: "Kubernetes", needs: ["SimKernel", "KeyValue", "Controllers"]),

    // One cluster's federation logic as a value: the catalog that gives each object a key, watches,
    // hub, agents, placement, health checks and service discovery; also the staleness ledger and
    // the invariant conditions that both simulators use.
    library("Federation", on: "", needs: ["SimKernel", "KeyValue", "Controllers"]),

    // Text width, line wrapping, number formatting, and the escaping of users' text for shells,
    // terminals, Markdown and CSV.
    library("Text", on: "Formats", .standard),
    // A JSON parser that reports source positions, a writer, and the field tables from which a
    // file's encoder, decoder and schema derive.
    library("JSON", on: "Formats", .alwaysOptimized, needs: ["Containers", "Text"]),
    // The lines and fields of a CSV file.
    library("CSV", on: "Formats", needs: ["Containers"]),
    // A YAML parser that builds the same tree; `import` also reads large or truncated JSON with it.
    library("YAML", on: "Formats", needs: ["JSON"]),
    // Removing color codes and prefixes from pasted text, and finding the documents in it.
    library("Paste", on: "Formats"),
    // The metric declarations, evaluation of expectations, and result files.
    library("Results", on: "", needs: ["JSON", "SimKernel", "Statistics"]),
    // Cloud regions, their round trips, and disk and jitter profiles.
    library("Regions", on: "Scenarios", .unoptimized, needs: ["CSV", "SimKernel"]),
    // `Plan`, the validated input of a run.
    library(
      "Plans", on: "Scenarios",
      needs: ["SimKernel", "Federation", "Controllers", "ControlPlane", "Results"]),
    // The key declarations, and the reader that returns a `Plan` or diagnostics.
    library(
      "ScenarioFormat", on: "Scenarios", .unoptimized, embeds: ["Gallery"],
      needs: [
        "Text", "JSON", "SimKernel", "InvariantCatalogue", "Federation", "Controllers", "Regions",
        "Results", "Plans", "ControlPlane", "YAML",
      ]),
    // The rows by which every design is judged, and their definitions in terms of metrics.
    library("Scorecards", on: "Reports", .unoptimized, needs: ["JSON", "Statistics", "Results"]),
    // The report model, with its numbers, axes, diagrams and renderers. It knows no results.
    library(
      "Documents", on: "Reports", .unoptimized,
      needs: ["Containers", "Text", "JSON", "Statistics"]),
    // What is true of a result: its findings, their causes, and the ranking of designs. It knows
    // no documents, and builds no sentences.
    library(
      "Findings", on: "Reports", .unoptimized,
      needs: ["JSON", "SimKernel", "Statistics", "Results", "Scorecards"]),
    // The words for findings, the layout of each command's report, and the export formats.
    library(
      "Reporting", on: "Reports", .unoptimized,
      needs: [
        "Text", "JSON", "SimKernel", "Statistics", "Results", "Scorecards", "Documents", "Findings",
      ]),

    // The engine, with the time and the etcd members of a plan; the network, with TCP, packet loss
    // and partitions; the arrivals, keys and endpoints of loads; and the records of a run.
    library(
      "SimEngine", on: "Simulation",
      needs: [
        "SimKernel", "Statistics", "RaftCore", "KeyValue", "RaftHost", "ControlPlane", "Federation",
        "Results", "Plans",
      ]),
    // The federation's agents on the engine, with their transport, pods, monitors and invariants.
    library(
      "SimFederation", on: "Simulation",
      needs: [
        "SimKernel", "RaftCore", "KeyValue", "RaftHost", "Controllers", "ControlPlane",
        "Federation", "Results", "Plans", "SimEngine",
      ]),
    // The path of a request through etcd's client library and a member, and what clients report.
    library(
      "SimClients", on: "Simulation",
      needs: [
        "SimKernel", "RaftCore", "KeyValue", "RaftHost", "ControlPlane", "Federation", "Results",
        "Plans", "SimEngine", "SimFederation",
      ]),
    // Everything that measures or checks a run. It and `SimSystem` are compiled side by side.
    library(
      "SimObservers", on: "Simulation",
      needs: [
        "SimKernel", "Statistics", "RaftCore", "KeyValue", "RaftHost", "Controllers",
        "ControlPlane", "Federation", "Results", "Plans", "SimEngine", "SimFederation",
        "SimClients",
      ]),
    // Leases, watches, services and Kubernetes clusters, and the operators that inject faults.
    library(
      "SimSystem", on: "Simulation",
      needs: [
        "SimKernel", "RaftCore", "KeyValue", "RaftHost", "Controllers", "ControlPlane",
        "Federation", "Results", "Plans", "SimEngine", "SimFederation", "SimClients",
      ]),
    // The event loop that joins the system and its observers, for ordinary and traced runs.
    library(
      "Experiments", on: "Simulation",
      needs: [
        "SimKernel", "RaftCore", "KeyValue", "RaftHost", "Federation", "Results", "Plans",
        "SimEngine", "SimFederation", "SimClients", "SimObservers", "SimSystem",
      ]),

    // The linearizability checker for client histories.
    library("Linearizability", on: "Testing", .standard),
    // The readers of Jepsen logs, EDN and JSON Lines histories, for `check-history`.
    library("Histories", on: "Testing", needs: ["JSON", "Linearizability"]),
    // The fault-injection simulator, which runs a trial against any protocol.
    library("HostileWorld", on: "Testing", .standard, needs: ["SimKernel"]),
    // Invariant checkers for consensus, storage and recovery.
    library(
      "Invariants", on: "Testing", .standard,
      needs: ["SimKernel", "InvariantCatalogue", "KeyValue", "HostileWorld"]),
    // Generating trials from seeds, checking their coverage, and shrinking failures.
    library("Swarm", on: "Testing", .standard, needs: ["SimKernel", "HostileWorld"]),
    // The public library for testing a protocol: simulation, replay, reports and adapters.
    library(
      "ConsensusTesting", on: "Testing", .standard,
      needs: ["Text", "SimKernel", "HostileWorld", "Invariants", "Swarm", "Linearizability"]),

    // A simple reference Raft, with which each step of the core is compared.
    library(
      "RaftConduct", on: "Evidence",
      needs: ["SimKernel", "RaftCore", "RaftText", "RaftHost", "HostileWorld"]),
    // fedsim's etcd member as a system under test, and the catalog of mutants.
    library(
      "RaftSubject", on: "Evidence",
      needs: [
        "SimKernel", "RaftCore", "RaftText", "KeyValue", "RaftHost", "RaftConduct", "HostileWorld",
        "Invariants", "Swarm", "ConsensusTesting", "Linearizability",
      ]),
    // Federated clusters as a system under test, with their invariants.
    library(
      "FederationSubject", on: "Evidence",
      needs: [
        "SimKernel", "KeyValue", "Federation", "Controllers", "HostileWorld", "ConsensusTesting",
      ]),
    // Running and writing etcd-io/raft's data-driven test files.
    library("Conformance", on: "Evidence", .unoptimized, needs: ["RaftCore", "RaftText"]),
    // Comparisons with measurements of etcd and Kubernetes, with published election times and with
    // formulas for federations; fitting of processing times; exhaustive search of a small Raft
    // group's states.
    library(
      "Validation", on: "Evidence",
      needs: [
        "Text", "SimKernel", "Statistics", "RaftCore", "KeyValue", "Controllers", "ControlPlane",
        "Federation", "Regions", "Results", "Plans", "ScenarioFormat", "SimEngine", "Experiments",
      ]),

    // The public library for testing fedsim's own etcd member and federation, on cloud regions.
    library(
      "ClusterTesting", on: "Libraries",
      needs: ["ConsensusTesting", "RaftSubject", "FederationSubject", "Regions"]),
    // The public library for running scenarios, and for properties of random ones.
    library(
      "ScenarioTesting", on: "Libraries", .unoptimized,
      needs: [
        "Text", "JSON", "SimKernel", "Regions", "Results", "Plans", "ScenarioFormat", "Experiments",
      ]),

    // The search for promising layouts by quorum arithmetic.
    library("LayoutSearch", on: "Tools", needs: ["SimKernel", "Regions", "Plans"]),
    // The changes that `--advise` tries, their effects, and the names of real flags and fields.
    library(
      "Advice", on: "Tools", .unoptimized,
      needs: [
        "JSON", "SimKernel", "Regions", "Results", "Plans", "Scorecards", "ControlPlane",
        "Federation", "LayoutSearch", "Text", "ScenarioFormat", "Reporting", "Documents",
        "Findings",
      ]),
    // `fedsim plan`, which generates scenarios and checks their results against requirements.
    library(
      "Planning", on: "Tools", .unoptimized,
      needs: [
        "LayoutSearch", "JSON", "SimKernel", "Statistics", "Regions", "Results", "Text", "Plans",
        "ScenarioFormat", "Scorecards", "Controllers", "ControlPlane", "Federation", "Reporting",
        "Advice", "Documents", "Findings",
      ]),
    // Reading the output of kubectl and etcd, manifests and configuration files, and estimating a
    // scenario with its call graph from them.
    library(
      "ClusterImport", on: "Tools", .unoptimized,
      needs: [
        "Text", "JSON", "YAML", "Paste", "SimKernel", "Regions", "ControlPlane", "Plans",
        "ScenarioFormat", "Results",
      ]),
    // Following one request or election of a run, and turning its events into a diagram.
    library(
      "Tracing", on: "Tools", .unoptimized,
      needs: [
        "Text", "JSON", "SimKernel", "RaftCore", "RaftHost", "KeyValue", "Federation",
        "ControlPlane", "Results", "Plans", "ScenarioFormat", "SimEngine", "Experiments",
        "Reporting", "Documents",
      ]),
    // `fedsim play`: the edits that keys make, the runs that follow them, and the frames.
    library(
      "Playing", on: "Tools",
      needs: [
        "Text", "JSON", "SimKernel", "RaftCore", "RaftHost", "KeyValue", "Federation", "Results",
        "Controllers", "Plans", "ScenarioFormat", "Experiments", "Reporting", "Tracing",
        "Documents",
      ]),

    // The worker pool, batches of runs, shards and the cache of kept runs.
    library(
      "Runner", on: "Programs", .unoptimized,
      needs: ["SimKernel", "Results", "Plans", "ScenarioFormat", "Experiments"]),
    // The everyday commands: argument parsing and output.
    library(
      "Commands", on: "Programs", .unoptimized,
      needs: [
        "SimKernel", "Federation", "Controllers", "Regions", "Statistics", "Results", "Plans",
        "ScenarioFormat", "Experiments", "Reporting", "Text", "JSON", "Planning",
        "InvariantCatalogue", "Runner", "ClusterImport", "Scorecards", "ControlPlane", "Advice",
        "Tracing", "Playing", "Documents",
      ]),
    // The main executable.
    program("fedsim", needs: ["Commands"]),
    // The commands that check and validate fedsim, such as `check` and `calibrate`.
    program(
      "fedsim-evidence",
      needs: [
        "Commands", "Runner", "SimKernel", "InvariantCatalogue", "Regions", "Statistics", "Results",
        "Plans", "ScenarioFormat", "Experiments", "Validation", "Reporting", "Text", "JSON",
        "Conformance", "HostileWorld", "Linearizability", "Invariants", "Swarm", "ConsensusTesting",
        "RaftSubject", "RaftCore", "FederationSubject", "RaftText", "RaftHost", "Histories",
        "Documents",
      ]),
    program(
      "fedsim-bench", path: "Benchmarks/bench",
      needs: [
        "Text", "SimKernel", "Statistics", "RaftCore", "Plans", "ScenarioFormat", "Results",
        "Experiments", "ConsensusTesting", "HostileWorld", "RaftSubject", "Commands", "Histories",
      ]),
    support("TestSupport", needs: ["SimKernel"]),
    support(
      "SimulationSupport",
      needs: ["TestSupport", "Experiments", "Plans", "Results", "ScenarioFormat"]),
    tests("SimKernelTests", needs: ["SimKernel", "TestSupport"]),
    tests("StatisticsTests", needs: ["Statistics", "TestSupport"]),
    tests("RaftCoreTests", needs: ["RaftCore", "RaftText", "TestSupport"]),
    tests("KeyValueTests", needs: ["KeyValue", "SimKernel", "TestSupport"]),
    tests("LinearizabilityTests", needs: ["Linearizability", "Histories", "TestSupport"]),
    tests("HostileWorldTests", needs: ["HostileWorld", "SimKernel", "TestSupport"]),
    tests("InvariantsTests", needs: ["Invariants", "HostileWorld", "SimKernel", "TestSupport"]),
    tests("SwarmTests", needs: ["Swarm", "HostileWorld", "SimKernel", "TestSupport"]),
    tests("RaftSubjectTests", needs: ["RaftSubject", "TestSupport"], exclude: ["Fixtures"]),
    tests("RaftConductTests", needs: ["RaftConduct", "TestSupport"]),
    tests("ValidationTests", needs: ["Validation", "RaftText", "TestSupport"]),
    tests("SimEngineTests", needs: ["SimEngine", "TestSupport"]),
    tests("ConsensusTestingTests", needs: ["ConsensusTesting", "TestSupport"]),
    tests("ClusterTestingTests", needs: ["ClusterTesting", "TestSupport"]),
    tests("ConsensusProperties", needs: ["ClusterTesting"], asUser: true),
    tests("ScenarioTestingTests", needs: ["ScenarioTesting", "TestSupport"], asUser: true),
    tests("ReleasedLibraryTests", needs: ["ClusterTesting", "ScenarioTesting"], asUser: true),
    tests("RegionsTests", needs: ["Regions", "SimKernel", "TestSupport"]),
    tests("ScenarioFormatTests", needs: ["ScenarioFormat", "TestSupport"], exclude: ["Fixtures"]),
    tests("ClusterImportTests", needs: ["ClusterImport", "TestSupport", "SimulationSupport"]),
    tests("PlanningTests", needs: ["Planning", "Experiments", "TestSupport", "SimulationSupport"]),
    tests("RaftHostTests", needs: ["RaftHost", "TestSupport"]),
    tests("ControlPlaneTests", needs: ["ControlPlane", "Controllers", "SimKernel", "KeyValue"]),
    tests("FederationTests", needs: ["Federation", "TestSupport"]),
    tests(
      "FederationSubjectTests", needs: ["FederationSubject", "TestSupport"], exclude: ["Fixtures"]),
    tests(
      "ReportingTests", needs: ["Reporting", "TestSupport", "SimulationSupport"],
      exclude: ["testdata"]),
    tests("YAMLTests", needs: ["YAML", "TestSupport"]),
    tests("ResultsTests", needs: ["Results", "TestSupport", "SimulationSupport"]),
    tests("ScorecardsTests", needs: ["Scorecards", "TestSupport", "SimulationSupport"]),
    tests("DocumentsTests", needs: ["Documents", "TestSupport"]),
    tests("FindingsTests", needs: ["Findings", "TestSupport", "SimulationSupport"]),
    tests("AdviceTests", needs: ["TestSupport", "SimulationSupport", "Advice"]),
    tests("TracingTests", needs: ["Tracing", "TestSupport", "SimulationSupport"]),
    tests("PlayingTests", needs: ["Playing", "TestSupport", "SimulationSupport"]),
    tests("PagesTests", needs: ["Planning", "SimulationSupport", "TestSupport"]),
    tests("ConformanceTests", needs: ["Conformance", "TestSupport"], exclude: ["Scripts"]),
    tests(
      "ExperimentsTests",
      needs: ["Experiments", "TestSupport", "SimulationSupport", "Scorecards", "ScenarioTesting"],
      exclude: ["testdata"]),
    tests(
      "CommandLineTests",
      needs: [
        "Commands", "fedsim", "fedsim-evidence", "TestSupport", "RaftSubject", "Experiments",
        "SimulationSupport",
      ], exclude: ["Releases", "testdata"]),
    tests("TidyTests", needs: ["TestSupport"]),
  ]
)

// `swift test` builds the whole package, even with a filter. CI runs the tidy tests before that.
if isSet("FEDSIM_ONLY_TIDY") {
  let needed = ["TidyTests"] + ["TestSupport", "SimKernel", "Containers"].map(module)
  package.products = []
  package.targets.removeAll { !needed.contains($0.name) }
}
