import FedsimDocuments
import FedsimPlans
import FedsimReporting
import FedsimResults
import FedsimRunner
import FedsimSimKernel
import FedsimText
import FedsimTracing

/// `fedsim trace`: draws one request, election, object, service or outage of a simulation. With
/// `--to`, `fedsim-evidence` exports all Raft messages instead.
package struct TraceCommand: Subcommand {
  package enum Form: String, CaseIterable, Sendable { case datadriven, mermaid }

  static let follow = ValueOption<TraceSubject>(
    oneOf: "--follow <subject>",
    "What to draw: a write, read or election in Raft, the synchronization of an object, the "
      + "discovery of a service, or an outage. (default: object with a federation or GitOps, "
      + "and otherwise write)")
  static let object = ValueOption<String>(
    "--object <name>",
    "The object, Deployment or service to follow, such as flags, us-east-1/17 or shop.")
  static let at = PlanningOptions.durationOption(
    "--at <time>",
    "Draw the next instance from this time of the run on, or the election or outage in progress.",
    .zero...(.seconds(366 * 86_400)))
  static let from = ValueOption<String>(
    "--from <region>",
    "Draw a request or a change from this region, the outage of its users, or the election after "
      + "the loss of a leader there.")
  static let group = ValueOption<String>(
    "--group <name>",
    "Name of the cluster to trace. --to requires it if the scenario has more than one.")
  static let to = ValueOption<Form>(
    oneOf: "--to <format>",
    "Export all Raft messages instead: datadriven (a test script in the format of etcd-io/raft, "
      + "which 'fedsim conformance' runs) or mermaid (a sequence diagram)."
  )
  static let until = ValueOption<Int64>(
    "--until <time>",
    "With --to: the time at which the export ends, such as 3.2s. (default: the end of the scenario)"
  ) { text throws(BadValue) in
    guard let duration = DurationText.read(text), duration > 0 else {
      throw BadValue("It must be a duration with a unit, such as 3.2s or 150ms.")
    }
    return duration
  }

  package static let spec = CommandSpec(
    name: "trace", purpose: .start,
    summary: "Watch Raft, synchronization, discovery or a failover.",
    overview:
      "Simulate a scenario, and draw step by step how Raft handles a write, a read or an election, "
      + "how a federation synchronizes an object or discovers a service, or what happens from a "
      + "fault until the recovery.",
    usage: "[<options>] <scenario>",
    arguments: [
      .init("<scenario>", "A scenario file, a saved result, '-' for stdin, or 'builtin:<name>'.")
    ],
    count: 0...1,
    options: [follow.spec, object.spec, at.spec, from.spec, group.spec] + WhatIfOptions.specs + [
      RunCommand.seed.spec, SharedOptions.set.spec, SimulationOptions.html.spec, to.spec,
      until.spec,
    ],
    examples: [
      "fedsim trace builtin:three-regions",
      "fedsim trace builtin:three-regions --follow read --html read.html",
      "fedsim trace builtin:region-outage --follow election",
      "fedsim trace builtin:federation",
      "fedsim trace builtin:service-failover --follow service",
      "fedsim trace builtin:region-lost-stretched --follow outage",
      "fedsim trace --members us-east-1=2,eu-west-1 --lose us-east-1 --at 70s",
      "fedsim trace builtin:three-regions --to datadriven --until 400ms -o raft.txt",
      "fedsim conformance raft.txt",
      "fedsim trace builtin:three-regions --to mermaid --until 400ms -o raft.mmd",
    ],
    note:
      "A datadriven script reproduces the simulation message by message. If an event cannot be "
      + "expressed in that format, no script is written, and the error gives the event and its "
      + "time."
  )
  package static let formats: [GlobalOptions.Format] = [.text, .json, .markdown, .html]
  package var writesData: Bool { form != nil }

  /// The format of an export; nil for a drawing.
  package let form: Form?
  package let source: ScenarioSource
  /// Nanoseconds of simulated time; nil for the whole scenario.
  package let until: Int64?
  package let seed: UInt64?
  private let overrides: [String]
  private let whatIf: WhatIfOptions
  /// The subject that the options name; nil for the default.
  private let chosenSubject: TraceSubject?
  private let objectName: String?
  private let time: SimDuration?
  private let regionName: String?
  private let groupName: String?
  private let pagePath: String?
  private let outputs: OutputPlan

  package init(_ parsed: ParsedArguments) throws(UsageError) {
    whatIf = try WhatIfOptions(parsed)
    source = whatIf.sources.first ?? ScenarioSource(parsed.positional[0])
    overrides = try parsed.all(SharedOptions.set)
    (form, until) = (try parsed.last(Self.to), try parsed.last(Self.until))
    let subject = try parsed.last(Self.follow)
    objectName = try parsed.last(Self.object)
    chosenSubject = subject ?? (objectName == nil ? nil : .object)
    if objectName != nil, ![.object, .service].contains(chosenSubject) {
      throw parsed.error("'--object' needs '--follow object' or '--follow service'.")
    }
    (time, regionName) = (try parsed.last(Self.at), try parsed.last(Self.from))
    (groupName, seed) = (try parsed.last(Self.group), try parsed.last(RunCommand.seed))
    pagePath = try parsed.last(SimulationOptions.html)
    let drawingOptions = [
      ("--follow", subject != nil), ("--at", time != nil), ("--from", regionName != nil),
      ("--object", objectName != nil), ("--html", pagePath != nil),
      ("--format", try GlobalOptions(parsed).format != .text),
    ]
    if form != nil, let (name, _) = drawingOptions.first(where: \.1) {
      throw parsed.error("'\(name)' cannot be used with '--to', which exports all messages.")
    }
    if form == nil, until != nil {
      throw parsed.error("'--until' needs '--to'. To choose what is drawn, use '--at'.")
    }
    outputs = try OutputPlan(parsed, paths: [pagePath], inputs: source.files)
  }

  package func run(in context: CommandContext) throws(CommandFailure) -> ExitCode {
    try outputs.checkCreatable()
    whatIf.explain(in: context)
    guard form == nil else { return context.handOver() }
    let plan = try plan(in: context)
    let hasObjects = plan.federation != nil || plan.gitOps != nil
    let isAboutServices =
      plan.namedObjects.isEmpty && plan.services.contains(where: \.isNamedBySteps)
    let usualSubject: TraceSubject = isAboutServices ? .service : hasObjects ? .object : .write
    var query = TraceQuery(subject: chosenSubject ?? usualSubject)
    query.object = objectName
    (query.group, query.region) = (try groupIndex(in: plan), try regionIndex(in: plan))
    query.time = time.map { .zero + $0 }
    if let time, time >= plan.duration {
      throw CommandFailure(
        .badInput,
        "--at \(time.compactText) is too late: the run ends at \(plan.duration.compactText).")
    }
    let report = try Tracer.run(
      plan, from: source, seed: seed ?? plan.seed, context, absence: absence
    ) { tracer throws(TraceError) in
      do throws(TraceError) {
        return try tracer.trace(query)
      } catch {
        guard chosenSubject == nil, query.group == nil, query.region == nil, case .lacks = error
        else { throw error }
        query.subject = .write
        guard var write = try? tracer.trace(query) else {
          throw context.interrupt.isRaised() ? .interrupted : error
        }
        write.notes.append("The run has no such change between clusters, so this is a write.")
        return write
      }
    }
    try report.writePage(to: pagePath, context.reportOptions(isFile: true))
    try context.publish { format, isFile in
      let options = context.reportOptions(isFile: isFile)
      return switch format {
      case .json: report.json
      case .html: report.rendered(as: .html, options)
      case .markdown: report.rendered(as: .markdown, options)
      case .text, .csv, .svg: report.rendered(as: .terminal, options)
      }
    }
    return .done
  }

  /// Reads the scenario, which can be the one that a saved result contains.
  package func plan(in context: CommandContext) throws(CommandFailure) -> Plan {
    var source = source
    let bytes = try source.bytes(in: context.terminal, limit: .scenarioOrResult)
    source.contents = bytes
    if SavedResult.isOne(bytes) {
      source.contents = Array(try SavedResult.read(bytes, path: source.argument).document.utf8)
      context.note("simulating the saved scenario again, which another release may do differently")
    }
    source = try whatIf.applied(to: source, settings: overrides, in: context)
    return try source.plan(overrides: overrides, in: context)
  }

  /// Returns the error for a run that lacks the wanted instance, but has some of `subjects`.
  private func absence(given subjects: [TraceSubject]) -> String {
    let subject = chosenSubject ?? .write
    let conditions = [
      regionName.map {
        subject == .election ? " after the loss of a leader in \($0)" : " from \($0)"
      },
      groupName.map { " in the cluster \($0)" }, time.map { " from \($0.compactText) on" },
    ].compactMap(\.self).joined()
    guard !subjects.contains(subject) else {
      return
        "'\(source.argument)' has no \(subject.rawValue)\(conditions). To see one that it has, "
        + "leave out --at, --from and --group."
    }
    let isUndisturbed = subject == .election && conditions.isEmpty
    let others =
      subjects.isEmpty
      ? "No client sends it a write or a read, and it keeps its first leader."
      : "--follow can show: \(subjects.map(\.rawValue).joined(separator: ", "))."
    return "'\(source.argument)' has no \(subject.rawValue)\(conditions)"
      + (isUndisturbed ? " after the one at its start. " : ". ") + others
      + (isUndisturbed || subjects.isEmpty
        ? " '--follow election --at 0s' shows the first election, and --lose can cause another."
        : "")
  }

  /// Returns the index of the etcd cluster that `--group` names; nil without that option.
  package func groupIndex(in plan: Plan) throws(CommandFailure) -> Int? {
    guard let groupName else { return nil }
    let names = plan.groups.map(\.name)
    if let index = Self.index(of: groupName, in: names) { return index }
    throw unknown("etcd cluster", groupName, among: names, "clusters")
  }

  /// Returns the index of the region that `--from` names; nil without that option.
  private func regionIndex(in plan: Plan) throws(CommandFailure) -> Int? {
    guard let regionName else { return nil }
    let names = plan.regions.map(\.name)
    if let index = Self.index(of: regionName, in: names) { return index }
    throw unknown("region", regionName, among: names.indices.map(plan.shortName), "regions")
  }

  /// Returns the index of `name`, which can leave out the provider if that is unambiguous.
  private static func index(of name: String, in names: [String]) -> Int? {
    let matches = names.indices.filter { names[$0].hasSuffix(":" + name) }
    return names.firstIndex(of: name) ?? (matches.count == 1 ? matches[0] : nil)
  }

  private func unknown(_ noun: String, _ name: String, among names: [String], _ plural: String)
    -> CommandFailure
  {
    let guess = nearestName(to: name, among: names).map { "Did you mean '\($0)'? " } ?? ""
    return CommandFailure(
      .badInput,
      "'\(source.argument)' has no \(noun) named '\(name)'. \(guess)"
        + "Its \(plural) are: \(names.abbreviated(to: 30)).")
  }
}
