import FedsimClusterImport
import FedsimPlanning
import FedsimRegions
import FedsimResults
import FedsimScenarioFormat
import FedsimSimKernel
import FedsimText

/// `fedsim import`: writes a scenario from the output of a cluster's own tools.
struct ImportCommand: Subcommand {
  static let regions = ValueOption<[RegionAssignment]>(
    "--regions <list>",
    "The region of each etcd member in the order of their names, or of each cluster if there are "
      + "several. KEY=REGION names the region for a member's name, host or id, or for a region "
      + "label of nodes. (default: from the nodes)"
  ) { text throws(BadValue) in try readList(text, assignment) }
  static let interval = PlanningOptions.durationOption(
    "--interval <time>",
    "The time between two scrapes of each member, for current request rates. (default: the average "
      + "since etcd started)", .seconds(1)...(.seconds(30 * 86_400)))

  static let spec = CommandSpec(
    name: "import",
    summary: "Create a scenario from a cluster's own output.",
    overview:
      "Create a commented scenario from files that describe running clusters, and show the latency "
      + "that it simulates. Any subset of the files works. No connection is opened, and no host "
      + "name, address or credential is copied. Warnings about the input appear even with --quiet.",
    usage: "[<options>] <file> ...",
    arguments: [
      .init(
        "<file>",
        "One of the files below, a folder of them, or '-' for stdin. The content tells them apart.")
    ],
    count: 1...ImportLimit.files.maximum,
    options: [
      regions.spec, PlanningOptions.matrix.spec, interval.spec, ScenarioOutput.yaml.spec,
      ScenarioOutput.force.spec,
    ],
    examples: [
      "fedsim import path/to/nodes.json path/to/metrics-*.txt -o mine.yaml",
      "kubectl get nodes -o json | fedsim import - -o path/to/mine.json",
    ],
    tables: [
      .init(
        title: "FILES",
        rows: [
          .init("Nodes", "kubectl get nodes -o json, as YAML or as a table; one list per cluster"),
          .init("Services", ImportInput.applicationCommand + ", or manifests"),
          .init(
            "Databases", "The resources of CloudNativePG, Zalando's operator or Crunchy Data's"),
          .init("Leader", "etcdctl endpoint status --cluster, as JSON, a table or plain lines"),
          .init("Members", "etcdctl member list or endpoint health, in the same forms"),
          .init("Talos", "talosctl etcd status or members"),
          .init("Scrapes", "curl -s http://127.0.0.1:2381/metrics, on each member"),
          .init("Flags", "/etc/kubernetes/manifests/*.yaml, or the programs' command lines"),
          .init("Settings", "The configuration of kubeadm, k3s, RKE2, Talos or the kubelet"),
        ])
    ])
  static let formats: [GlobalOptions.Format] = [.text, .json]
  let writesData: Bool = true

  private let paths: [String]
  private let assignments: [RegionAssignment]
  private let interval: SimDuration?
  private let matrixPath: String?
  private let output: ScenarioOutput

  init(_ parsed: ParsedArguments) throws(UsageError) {
    try SharedOptions.checkSingleStandardInput(parsed)
    paths = parsed.positional
    assignments = try parsed.joined(Self.regions) ?? []
    interval = try parsed.last(Self.interval)
    matrixPath = try parsed.last(PlanningOptions.matrix)
    output = ScenarioOutput(parsed)
    _ = try OutputPlan(parsed, paths: [], inputs: paths + [matrixPath].compactMap(\.self))
  }

  func run(in context: CommandContext) throws(CommandFailure) -> ExitCode {
    try output.check(in: context)
    let (cluster, account) = try read(in: context)
    let text = cluster.text
    let result = ScenarioReader.read(bytes: Array(text.utf8), name: "import.json")
    guard result.plan != nil else {
      throw CommandFailure(
        .badInput, "This cluster cannot be simulated:",
        details: result.diagnostics.filter { $0.severity == .error }.map(\.message))
    }
    // A scenario from damaged input describes another cluster, so --quiet does not hide these.
    for warning in cluster.warnings { context.printError("warning: \(terminalSafe(warning))\n") }
    let report =
      context.options.isQuiet
      ? "" : try ImportReport(cluster, account: account, in: context).text(in: context)
    try output.deliver(text, in: context)
    if context.options.outputPath == nil {
      context.printError(report)
    } else {
      try context.print(terminalSafe(report, keeping: ["\n"]))
    }
    return .done
  }

  /// Returns the scenario, and a line for each file that says what was read from it.
  private func read(in context: CommandContext) throws(CommandFailure)
    -> (ImportedScenario, account: [String])
  {
    func refusing<Value>(_ body: () throws(ImportError) -> Value) throws(CommandFailure) -> Value {
      do { return try body() } catch { throw CommandFailure(.badInput, error.message) }
    }
    var input = ImportInput()
    for path in paths {
      context.explain("reading \(path)")
      if path != "-", InputFile.isFolder(path) {
        let files = try files(in: path)
        try refusing { () throws(ImportError) in try input.read(folder: files) }
        continue
      }
      let name = path == "-" ? "<stdin>" : path
      let bytes = try InputFile.read(path, limit: .clusterOutput, in: context.terminal)
      try refusing { () throws(ImportError) in try input.read(bytes, name: name) }
    }
    let matrix = try readMatrix(in: context)
    let scenario = try refusing { () throws(ImportError) in
      try ImportedScenario(
        input, assignments: assignments, interval: interval?.nanoseconds, matrix: matrix)
    }
    return (scenario, input.account)
  }

  /// Returns the round trips of `--matrix`, in which the name of an own site may lack "site-".
  private func readMatrix(in context: CommandContext) throws(CommandFailure)
    -> ImportedScenario.MeasuredRoundTrip?
  {
    guard let matrixPath else { return nil }
    let map = SiteMap(matrix: try RoundTripMatrix.read(matrixPath, for: [], in: context))
    func site(_ name: String) -> Site? {
      map.site(named: name) ?? map.site(named: String(name.trimmingPrefix("site-")))
    }
    return { one, other in
      guard let a = site(one), let b = site(other), let there = map.givenRoundTrip(from: a, to: b)
      else { return nil }
      let back = map.givenRoundTrip(from: b, to: a) ?? there
      return Double((there + back).nanoseconds) / 2e9
    }
  }

  /// Returns the files below `folder` that can hold manifests or the output of a command.
  private func files(in folder: String) throws(CommandFailure) -> [(name: String, bytes: [UInt8])] {
    let extensions = ["yaml", "yml", "json", "txt", "manifest"]
    let all = try InputFile.files(in: folder, extensions: extensions)
    // Hidden folders hold the files of other tools, such as workflows.
    let paths = all.filter { !("/" + $0.dropFirst(folder.count)).contains("/.") }
    guard !paths.isEmpty, paths.count <= ImportLimit.files.maximum else {
      throw CommandFailure(
        .badInput,
        "The folder '\(folder)' has \(paths.count.grouped) files to import, but an import "
          + "takes 1 to "
          + "\(ImportLimit.files.maximum.grouped).")
    }
    return try paths.map { path throws(CommandFailure) in
      (path, try InputFile.bytes(of: path, limit: .clusterOutput).get())
    }
  }

  /// Reads "REGION" or "KEY=REGION". A name that starts with "site-" is the user's own site.
  private static func assignment(_ text: String) throws(BadValue) -> RegionAssignment {
    let parts = text.split(separator: "=", maxSplits: 1, omittingEmptySubsequences: false)
    let (key, name) = (parts.count == 2 ? String(parts[0]) : nil, String(parts[parts.count - 1]))
    if name.wholeMatch(of: /site-[A-Za-z0-9_-]{1,40}/) != nil {
      return RegionAssignment(key: key, region: name)
    }
    let site = try PlanningOptions.site(
      named: name, in: .init(scenario: nil, matrix: nil),
      ownSites: "use names that start with 'site-'")
    return RegionAssignment(key: key, region: site.name)
  }
}
