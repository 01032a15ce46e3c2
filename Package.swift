// swift-tools-version: 6.2
import PackageDescription

/// Flags that shorten the first build without slowing the simulation.
let quickRelease: [String] =
  [
    // With one LLVM module per file, shared generic code would be compiled again for every file.
    "-enable-single-module-llvm-emission", "-disable-llvm-verify",
    // To profile by line, build with `-Xswiftc -Xfrontend -Xswiftc -g`.
    "-gnone",
  ].flatMap { ["-Xfrontend", $0] }
  + [
    "-vectorize-slp=false", "-vectorize-loops=false", "-unroll-threshold=0",
    "-enable-misched=false", "-enable-constraint-elimination=false",
    // Later passes do most of the work of these.
    "-sil-disable-pass=bcopts,loop-invariant-code-motion,mandatory-redundant-load-elimination",
    // This pass only looks for data races, which every debug build does too.
    "-sil-disable-pass=send-non-sendable",
  ].flatMap { ["-Xllvm", $0] }

/// The settings of every target. Packages with tools version 6.2 may use unsafe flags and still be
/// dependencies.
let settings: [SwiftSetting] = [
  .enableUpcomingFeature("ExistentialAny"),
  .enableUpcomingFeature("MemberImportVisibility"),
  .strictMemorySafety(),
  .treatAllWarnings(as: .error),
  .unsafeFlags(quickRelease, .when(configuration: .release)),
]

/// The settings of code that runs once per command, such as reading files and writing reports.
/// Optimizing it would take most of the first build and gain nothing.
let unoptimized = settings + [.unsafeFlags(["-Onone"], .when(configuration: .release))]

/// Declares a library in the folder `layer` of `Sources`. Only a library that `isHot` is optimized.
/// The files in the folders `embeds` become part of its code.
func library(
  _ name: String, on layer: String, isHot: Bool = true, embeds folders: [String] = [],
  needs dependencies: [String] = []
) -> Target {
  .target(
    name: name, dependencies: dependencies.map { .byName(name: $0) },
    path: layer.isEmpty ? "Sources/\(name)" : "Sources/\(layer)/\(name)",
    resources: folders.map { .embedInCode($0) },
    swiftSettings: isHot ? settings : unoptimized)
}

func program(_ name: String, needs dependencies: [String]) -> Target {
  .executableTarget(
    name: name, dependencies: dependencies.map { .byName(name: $0) },
    path: "Sources/Programs/\(name)", swiftSettings: settings)
}

/// `exclude` names folders of files that tests read by their place in the repository.
func tests(_ name: String, needs dependencies: [String], exclude: [String] = []) -> Target {
  .testTarget(
    name: name, dependencies: dependencies.map { .byName(name: $0) }, exclude: exclude,
    swiftSettings: settings)
}

let package = Package(
  name: "fedsim",
  platforms: [.macOS(.v15)],
  products: [
    .executable(name: "fedsim", targets: ["fedsim"]),
    .library(name: "ConsensusTesting", targets: ["ConsensusTesting"]),
  ],
  targets: [
    // What everything stands on.
    library("Containers", on: "Kernel"),
    library("SimKernel", on: "Kernel", needs: ["Containers"]),
    library("InvariantCatalogue", on: "Kernel", isHot: false),
    library("Statistics", on: "Kernel"),

    // etcd: the Raft core, the store, and the member around both.
    library("RaftCore", on: "Etcd", needs: ["Containers"]),
    library("RaftText", on: "Etcd", isHot: false, needs: ["RaftCore"]),
    library("KeyValue", on: "Etcd", needs: ["Containers"]),
    library("RaftHost", on: "Etcd", needs: ["SimKernel", "RaftCore", "KeyValue"]),

    // Kubernetes: the building blocks of controllers, and the processes of a cluster.
    library("Objects", on: "Kubernetes", needs: ["Containers", "KeyValue"]),
    library("Controllers", on: "Kubernetes", needs: ["SimKernel", "KeyValue"]),
    library("ControlPlane", on: "Kubernetes", needs: ["SimKernel", "KeyValue", "Controllers"]),

    // Clusters that exchange their objects.
    library("Federation", on: "", needs: ["Objects", "SimKernel", "KeyValue", "Controllers"]),

    // Scenarios and reports.
    library("Text", on: "Formats", isHot: false),
    library("JSON", on: "Formats", isHot: false, needs: ["Containers", "Text"]),
    library("CSV", on: "Formats"),
    library("YAML", on: "Formats", needs: ["JSON"]),
    library("Results", on: "", isHot: false, needs: ["JSON", "SimKernel", "Statistics"]),
    library("Regions", on: "Scenarios", isHot: false, needs: ["CSV", "SimKernel"]),
    library(
      "Plans", on: "Scenarios", isHot: false,
      needs: ["SimKernel", "Federation", "Controllers", "ControlPlane", "Results"]),
    library(
      "ScenarioFormat", on: "Scenarios", isHot: false, embeds: ["Gallery"],
      needs: [
        "Text", "JSON", "SimKernel", "InvariantCatalogue", "Federation", "Controllers", "Regions",
        "Results", "Plans", "ControlPlane", "YAML",
      ]),
    library(
      "ClusterImport", on: "Scenarios", isHot: false,
      needs: [
        "Text", "JSON", "YAML", "SimKernel", "Regions", "ControlPlane", "Plans", "ScenarioFormat",
      ]),
    library("LayoutSearch", on: "Scenarios", needs: ["SimKernel", "Regions", "Plans"]),
    library(
      "Topologies", on: "Scenarios", isHot: false,
      needs: [
        "LayoutSearch", "JSON", "SimKernel", "Statistics", "Federation", "Regions", "Results",
        "Plans",
        "ScenarioFormat",
      ]),
    library(
      "Reporting", on: "Reports", isHot: false,
      needs: ["Text", "JSON", "SimKernel", "Statistics", "Results", "Plans", "Topologies"]),

    // How long and how much: what `fedsim run` simulates.
    library("SimNetwork", on: "Simulation", needs: ["SimKernel"]),
    library("Workloads", on: "Simulation", needs: ["SimKernel", "Plans"]),
    library(
      "SimEngine", on: "Simulation",
      needs: [
        "SimKernel", "RaftCore", "KeyValue", "RaftHost", "Objects", "Results", "Plans",
        "SimNetwork",
      ]),
    library(
      "Experiments", on: "Simulation",
      needs: [
        "SimEngine", "SimKernel", "Statistics", "RaftCore", "KeyValue", "SimNetwork", "Results",
        "Plans",
        "RaftHost", "Workloads", "Federation", "Controllers", "ControlPlane", "Objects",
      ]),

    // Whether it can go wrong: hostile worlds for any protocol.
    library("Linearizability", on: "Testing"),
    library("Histories", on: "Testing", needs: ["JSON", "Linearizability"]),
    library("HostileWorld", on: "Testing", needs: ["SimKernel"]),
    library(
      "Invariants", on: "Testing",
      needs: ["SimKernel", "InvariantCatalogue", "KeyValue", "HostileWorld"]),
    library("Swarm", on: "Testing", needs: ["SimKernel", "HostileWorld"]),
    library(
      "ConsensusTesting", on: "Testing",
      needs: ["Text", "SimKernel", "HostileWorld", "Invariants", "Swarm", "Linearizability"]),

    // What fedsim is held against.
    library(
      "RaftConduct", on: "Evidence",
      needs: ["SimKernel", "RaftCore", "RaftText", "RaftHost", "HostileWorld"]),
    library(
      "RaftSubject", on: "Evidence",
      needs: [
        "SimKernel", "RaftCore", "RaftText", "KeyValue", "RaftHost", "RaftConduct", "HostileWorld",
        "Invariants", "Swarm", "ConsensusTesting", "Linearizability",
      ]),
    library(
      "FederationSubject", on: "Evidence",
      needs: [
        "SimKernel", "KeyValue", "Federation", "Controllers", "HostileWorld", "ConsensusTesting",
      ]),
    library(
      "FederationOracles", on: "Evidence",
      needs: [
        "SimKernel", "KeyValue", "Federation", "Controllers", "Plans", "ScenarioFormat",
        "Statistics", "Results", "Experiments",
      ]),
    library("Exploration", on: "Evidence", needs: ["Text", "SimKernel", "RaftCore"]),
    library("Conformance", on: "Evidence", isHot: false, needs: ["RaftCore", "RaftText"]),
    library(
      "Elections", on: "Evidence",
      needs: ["Text", "SimKernel", "Regions", "RaftCore", "Plans", "Experiments"]),
    library(
      "Calibration", on: "Evidence",
      needs: [
        "Text", "SimKernel", "Plans", "ScenarioFormat", "Experiments", "ControlPlane", "Results",
        "Statistics",
      ]),

    // The programs.
    library(
      "Runner", on: "Programs", isHot: false,
      needs: ["SimKernel", "Results", "Plans", "ScenarioFormat", "Experiments"]),
    library(
      "Commands", on: "Programs", isHot: false,
      needs: [
        "SimKernel", "Federation", "Controllers", "Regions", "Statistics", "Results", "Plans",
        "ScenarioFormat", "Experiments", "Reporting", "Text", "JSON", "Topologies",
        "InvariantCatalogue", "Runner", "ClusterImport",
      ]),
    program("fedsim", needs: ["Commands"]),
    program(
      "fedsim-evidence",
      needs: [
        "Commands", "Runner", "SimKernel", "InvariantCatalogue", "Regions", "Statistics", "Results",
        "Plans",
        "ScenarioFormat", "Experiments", "Calibration", "Reporting", "Text", "JSON", "Conformance",
        "Elections", "Exploration", "HostileWorld", "Linearizability", "Invariants", "Swarm",
        "ConsensusTesting", "RaftSubject", "RaftCore", "FederationOracles", "FederationSubject",
        "RaftText", "RaftHost", "Histories",
      ]),
    .executableTarget(
      name: "bench",
      dependencies: [
        "Text", "SimKernel", "Statistics", "RaftCore", "Plans", "ScenarioFormat", "Results",
        "Experiments", "ConsensusTesting", "HostileWorld", "RaftSubject", "Commands",
      ],
      path: "Benchmarks/bench", swiftSettings: settings),
    .target(
      name: "TestSupport", dependencies: ["SimKernel"], path: "Tests/TestSupport",
      swiftSettings: settings),
    tests("SimKernelTests", needs: ["SimKernel", "TestSupport"]),
    tests("StatisticsTests", needs: ["Statistics", "TestSupport"]),
    tests("RaftCoreTests", needs: ["RaftCore", "RaftText", "TestSupport"]),
    tests("KeyValueTests", needs: ["KeyValue", "SimKernel", "TestSupport"]),
    tests("LinearizabilityTests", needs: ["Linearizability", "Histories", "TestSupport"]),
    tests("HostileWorldTests", needs: ["HostileWorld", "SimKernel", "TestSupport"]),
    tests("InvariantsTests", needs: ["Invariants", "HostileWorld", "SimKernel", "TestSupport"]),
    tests("SwarmTests", needs: ["Swarm", "HostileWorld", "SimKernel", "TestSupport"]),
    tests(
      "RaftSubjectTests",
      needs: [
        "RaftSubject", "RaftCore", "RaftHost", "KeyValue", "HostileWorld", "Invariants", "Swarm",
        "ConsensusTesting", "SimKernel", "TestSupport",
      ], exclude: ["Fixtures"]),
    tests(
      "RaftConductTests",
      needs: [
        "RaftConduct", "RaftHost", "RaftCore", "RaftText", "KeyValue", "SimKernel", "TestSupport",
        "HostileWorld",
      ]),
    tests("ExplorationTests", needs: ["Exploration", "RaftCore", "RaftText", "TestSupport"]),
    tests(
      "ElectionsTests",
      needs: ["Elections", "SimKernel", "Calibration", "RaftCore", "TestSupport"]),
    tests("ConsensusTestingTests", needs: ["ConsensusTesting", "TestSupport"]),
    tests("SimNetworkTests", needs: ["SimNetwork", "SimKernel", "TestSupport"]),
    tests("RegionsTests", needs: ["Regions", "SimKernel", "TestSupport"]),
    tests(
      "ScenarioFormatTests",
      needs: [
        "ScenarioFormat", "JSON", "Plans", "Federation", "SimKernel", "Regions", "Results",
        "ControlPlane",
        "TestSupport",
      ],
      exclude: ["Fixtures"]),
    tests(
      "ImportTests",
      needs: [
        "ClusterImport", "YAML", "JSON", "Plans", "ScenarioFormat", "SimKernel", "TestSupport",
      ]),
    tests(
      "TopologiesTests",
      needs: [
        "Topologies", "Experiments", "Plans", "Regions", "Results", "ScenarioFormat", "SimKernel",
        "Statistics", "TestSupport",
      ]),
    tests(
      "RaftHostTests", needs: ["RaftHost", "RaftCore", "KeyValue", "SimKernel", "TestSupport"]),
    tests("WorkloadsTests", needs: ["Workloads", "Plans", "SimKernel", "TestSupport"]),
    tests("ControlPlaneTests", needs: ["ControlPlane", "Controllers", "SimKernel", "KeyValue"]),
    tests(
      "FederationTests",
      needs: ["Federation", "Controllers", "SimKernel", "KeyValue", "TestSupport"]),
    tests(
      "FederationSubjectTests",
      needs: ["FederationSubject", "ConsensusTesting", "HostileWorld", "TestSupport"],
      exclude: ["Fixtures"]),
    tests(
      "FederationOraclesTests",
      needs: ["FederationOracles", "Federation", "SimKernel", "TestSupport"]),
    tests(
      "ReportingTests", needs: ["Reporting", "Text", "Results", "Statistics", "TestSupport"],
      exclude: ["testdata"]),
    tests(
      "PagesTests",
      needs: ["Reporting", "Results", "ScenarioFormat", "Experiments", "TestSupport"]),
    tests(
      "ConformanceTests", needs: ["Conformance", "RaftCore", "RaftText", "TestSupport"],
      exclude: ["Scripts"]),
    tests(
      "ExperimentsTests",
      needs: [
        "Experiments", "ScenarioFormat", "Plans", "Federation", "Results", "SimKernel",
        "SimEngine", "SimNetwork", "Statistics", "TestSupport", "RaftCore", "RaftHost", "KeyValue",
        "Workloads", "ControlPlane",
      ], exclude: ["testdata"]),
    tests(
      "CalibrationTests",
      needs: [
        "Calibration", "ScenarioFormat", "Plans", "Experiments", "SimKernel", "Statistics",
        "TestSupport",
      ]),
    tests(
      "CommandLineTests",
      needs: [
        "Commands", "fedsim", "fedsim-evidence", "TestSupport", "RaftSubject", "Experiments",
        "Plans", "Federation", "ScenarioFormat", "Results", "Reporting", "SimKernel", "JSON",
        "Text", "Regions", "KeyValue", "RaftHost", "SimEngine", "CSV",
      ], exclude: ["Releases"]),
    tests("TidyTests", needs: ["TestSupport"], exclude: ["testdata"]),
  ]
)
