import FedsimDocuments
import FedsimPlans
import FedsimReporting
import FedsimResults
import FedsimScenarioFormat
import FedsimSimKernel
import FedsimText
import FedsimTracing
import Foundation

/// `fedsim explain`: a reference entry, the history of one object of a federation, or the steps of
/// a failing trial.
package struct ExplainCommand: Subcommand {
  /// Nodes of a trial at most.
  package static let mostNodes = 64
  package static let node = ValueOption<Int>(
    "--node <n>", "For a trial, show only this node, such as 3 or n3. (repeatable)"
  ) { text throws(BadValue) in
    let digits = text.hasPrefix("n") ? text.dropFirst() : text[...]
    guard let number = Int(digits), (1...Self.mostNodes).contains(number) else {
      throw BadValue("It must be a node, n1 to n\(Self.mostNodes).")
    }
    return number
  }
  package static let around = ValueOption<SimTime>(
    "--around <time>",
    "For a trial, show the steps around this time, such as 4.1s. (default: the violation)"
  ) { text throws(BadValue) in
    guard let time = TimeOption.read(text) else {
      throw BadValue("It must be a time, such as 4.1s or 4100ms.")
    }
    return time
  }
  package static let limit = ValueOption<Int>(
    "--limit <n>", "The most steps to list, 1 to 100000. (default: 40)", in: 1...100_000)

  package static let object = ValueOption<String>(
    "--object <name>",
    "For a scenario, the object or service to follow, such as us-east-1/17. (default: the one with "
      + "the stalest read)"
  )

  package static let spec = CommandSpec(
    name: "explain", purpose: .insight,
    summary: "Look up a key, metric or code, or trace an object or a failing trial.",
    overview:
      "Print the reference entry of a scenario key, a metric, a chart, a diagnostic code or an "
      + "invariant. "
      + "The topics \(ReferenceTopic.all.map { $0.words[0] }.listed) have an example each. "
      + "Given a scenario with a federation instead, follow one object through writes, "
      + "synchronization and reads, or under GitOps one commit. "
      + "Given a failing trial from 'fedsim check --save', show the "
      + "violated invariant and the steps that led to it.",
    usage: "[<options>] <name or file>",
    arguments: [
      .init(
        "<name or file>",
        "A name to look up ('scenario' lists the top-level keys), a scenario, a failing trial, or "
          + "'-' for stdin."
      )
    ],
    count: 1...2,
    options: [
      node.spec, around.spec, limit.spec, object.spec, RunCommand.seed.spec, SharedOptions.set.spec,
    ],
    examples: [
      "fedsim explain groups.electionTimeout", "fedsim explain client.write.latency",
      "fedsim explain scenarios/workload-failover.json",
    ])
  package static let formats: [GlobalOptions.Format] = [.text]

  private let path: String
  private let limit: Int
  private let object: String?
  private let seed: UInt64?
  private let overrides: [String]

  package init(_ parsed: ParsedArguments) throws(UsageError) {
    // Only a metric with its statistic, such as "sync max", is a name of two words.
    path = parsed.positional.joined(separator: " ")
    if parsed.positional.count > 1, (try? MetricReference.read(path)) == nil {
      throw parsed.error("Unexpected argument '\(parsed.positional[1])'.")
    }
    limit = try parsed.last(Self.limit) ?? 40
    object = try parsed.last(Self.object)
    seed = try parsed.last(RunCommand.seed)
    overrides = try parsed.all(SharedOptions.set)
  }

  package func run(in context: CommandContext) throws(CommandFailure) -> ExitCode {
    let isFile =
      path == "-" || path.contains { "/:".contains($0) } || path.hasSuffix(".json")
      || FileManager.default.fileExists(atPath: path)
        && ReferenceManual.entries(named: path).isEmpty && !isFolderNamedLikeTopic
    guard isFile else { return try lookUp(in: context) }
    let source = ScenarioSource(path)
    var isTrial = path == "-" && object == nil
    if path != "-" { isTrial = SavedFile(try source.bytes(in: context.terminal)) == .failure }
    if isTrial, object != nil || seed != nil || !overrides.isEmpty {
      throw CommandFailure(
        .usage,
        "'\(path)' is a failing trial; '--object', '--seed' and '--set' are for scenarios.")
    }
    if isTrial { return context.handOver() }
    return try follow(in: source, context)
  }

  private var isFolderNamedLikeTopic: Bool {
    ReferenceTopic.named(path) != nil && FileManager.default.fileExists(atPath: path + "/.")
  }

  /// Prints the timeline of an object, or under GitOps the trace of a commit.
  private func follow(in source: ScenarioSource, _ context: CommandContext) throws(CommandFailure)
    -> ExitCode
  {
    let plan = try source.plan(overrides: overrides, in: context)
    let render = try Tracer.run(plan, from: source, seed: seed ?? 1, context) {
      tracer throws(TraceError) -> (ReportOptions) -> String in
      guard plan.federation == nil else {
        let text = try tracer.timeline(of: object, limit: limit)
        return { _ in text }
      }
      var query = TraceQuery(subject: .object)
      query.object = object
      let commit = try tracer.trace(query)
      return { commit.rendered(as: .terminal, $0) }
    }
    try context.publish { render(context.reportOptions(isFile: $1)) }
    return .done
  }

  private func lookUp(in context: CommandContext) throws(CommandFailure) -> ExitCode {
    let entries = ReferenceManual.entries(named: path)
    let topic = ReferenceTopic.named(path)
    let isAboutCharts = ["chart", "charts"].contains(path.lowercased())
    let charts = ReferenceManual.charts.filter { isAboutCharts || $0.name == path.lowercased() }
    guard !entries.isEmpty || topic != nil || !charts.isEmpty else {
      let known = ReferenceManual.all + ReferenceManual.charts
      let names = ReferenceTopic.all.flatMap(\.words) + known.map(\.name)
      let lastParts = names.compactMap { $0.split(separator: ".").last.map(String.init) }
      let hint = nearestName(to: path, among: names + lastParts).map { "Did you mean '\($0)'?" }
      throw CommandFailure(
        .noInput,
        "No file, scenario key, metric or code is called '\(path)'. "
          + (hint ?? "'fedsim explain scenario' lists the keys."))
    }
    let width = min(100, context.reportOptions(isFile: false).display.width)
    func text(of entries: [ReferenceEntry]) -> String {
      entries.count > 3
        ? "'\(path)' matches several entries:\n\n"
          + ReportTable.list(entries.map { [$0.name, $0.summary] }, in: width)
        : entries.map { $0.text(width: width) }.joined(separator: "\n")
    }
    let parts = [text(of: entries), topic?.text(width: width) ?? "", text(of: charts)].filter {
      !$0.isEmpty
    }
    try context.deliver(parts.joined(separator: "\n"))
    return .done
  }
}

/// A time on the command line.
package enum TimeOption {
  package static func read(_ text: String) -> SimTime? {
    let units: [(name: String, ns: Double)] = [
      ("ns", 1), ("us", 1e3), ("ms", 1e6), ("s", 1e9), ("m", 60e9),
    ]
    for unit in units where text.hasSuffix(unit.name) {
      guard let number = Double(text.dropLast(unit.name.count)), number >= 0, number < 1e6 else {
        continue
      }
      return SimTime(nanoseconds: Int64((number * unit.ns).rounded()))
    }
    return nil
  }
}
