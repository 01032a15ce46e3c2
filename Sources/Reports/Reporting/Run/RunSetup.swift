import FedsimDocuments
import FedsimResults
import FedsimSimKernel
import FedsimText

/// What one scenario simulated: its seeds, faults, operator steps, data sources and warnings.
struct RunSetup {
  @Indirect var outcome: Outcome
  let frame: ReportFrame

  /// Returns the text of `--chart setup`.
  func lines() -> [Line] {
    let faults = outcome.faults.map(\.textWithTimes).joined(separator: "; ")
    let head = [
      outcome.question, description, runs, faults.isEmpty ? "" : "Faults: \(faults)", sourceSummary,
    ]
    let untested = (outcome.runs.first?.untested ?? []).filter { name in
      outcome.runs.allSatisfy { $0.untested.contains(name) }
    }
    let warnings =
      outcome.warnings.map { "warning: \($0.text)" }
      + (untested.isEmpty
        ? [] : ["These invariants were not exercised: " + untested.joined(separator: ", ")])
    return joined([
      frame.wrapped(outcome.titleOrName, .title) + head.flatMap { frame.wrapped($0) }, stepLines,
      sourceLines, warnings.flatMap { frame.wrapped($0) },
    ])
  }

  /// The scenario's description, runs, faults, data sources and warnings, as HTML list items.
  var listItems: [String] {
    var items =
      [description, "Runs: \(runs)"] + outcome.faults.map { "Fault: \($0.textWithTimes)" }
    items += outcome.sources.map { "Source of round trips: \($0)" }
    items += estimatedLinks.map { ["Round trips that are estimated, not measured: \($0)"] } ?? []
    return items + outcome.warnings.map { "Warning: \($0.text)" }
  }

  private var description: String { "\(outcome.name): \(outcome.summary)" }

  /// The seeds, the simulated time and the digest.
  private var runs: String {
    var text = "\(outcome.seedsText), \(Quantity.duration.text(outcome.duration)) simulated"
    if outcome.runs.count > 1 { text += " each" }
    if outcome.warmup > 0 {
      text += ", including \(Quantity.duration.text(outcome.warmup)) of warm-up"
    }
    let unfinished = outcome.runs.count { !$0.isComplete }
    if unfinished > 0 { text += ", \(unfinished) interrupted" }
    return text + ", digest \(outcome.digestText)"
  }

  /// The links whose round trips are estimated; nil if there are none.
  private var estimatedLinks: String? {
    outcome.estimatedLinks.isEmpty
      ? nil : outcome.estimatedLinks.abbreviated(to: 12, suffix: " links")
  }

  /// Whether the sources of the round trips are too many or too long for `sourceSummary`.
  private var listsSources: Bool {
    outcome.sources.count > 1 || outcome.sources.width >= frame.width - 13
  }

  /// The origin of the round trips in one line; empty if the scenario gives all of them.
  private var sourceSummary: String {
    let estimated = outcome.estimatedLinks.count
    guard !outcome.sources.isEmpty || estimated > 0 else { return "" }
    let source =
      listsSources
      ? "from \(counted(outcome.sources.count, "source")), named below"
      : outcome.sources.first ?? "given by the scenario"
    let links = "\(estimated) link\(estimated == 1 ? "" : "s")"
    return "Round trips: \(source)" + (estimated > 0 ? ", \(links) estimated and not measured" : "")
  }

  private var sourceLines: [Line] {
    let sources = outcome.sources.flatMap { frame.wrapped($0, indent: 2) }
    return (listsSources ? [Line("Sources of the round trips:")] + sources : [])
      + frame.wrapped(estimatedLinks.map { "Estimated round trips: \($0)" } ?? "")
  }

  /// The operator steps of the first run, with how long each took or why it failed.
  private var stepLines: [Line] {
    guard let run = outcome.runs.first else { return [] }
    var ends = run.timeline.filter { $0.kind == .stepEnded }
    let steps = run.timeline.filter { $0.kind == .stepStarted }.flatMap { start in
      let match = ends.firstIndex { $0.text == start.text || $0.text.hasPrefix(start.text + ": ") }
      return frame.wrapped(stepText(start, match.map { ends.remove(at: $0) }), indent: 2)
    }
    let seed = outcome.runs.count > 1 ? " (seed \(run.seed))" : ""
    return steps.isEmpty ? [] : [Line("Operator steps\(seed):")] + steps
  }

  private func stepText(_ start: TimelineEvent, _ end: TimelineEvent?) -> String {
    let begin = "\(Quantity.duration.text(start.time)): \(start.text)"
    guard let end else { return begin + ", unfinished at the end" }
    let took = Quantity.duration.text(end.time - start.time)
    if end.text == start.text { return end.time > start.time ? begin + ", took \(took)" : begin }
    return begin + ", failed after \(took): \(end.text.dropFirst(start.text.count + 2))"
  }
}

extension Outcome.FaultSummary {
  /// The fault with its start and duration: "cut eu-west at 32.0 s for 14.0 s".
  var textWithTimes: String {
    guard let start else { return "\(text) when its trigger fires" }
    let begin = "\(text) at \(Quantity.duration.text(start))"
    guard let end, end > start else { return begin }
    return begin + " for \(Quantity.duration.text(end - start))"
  }
}
