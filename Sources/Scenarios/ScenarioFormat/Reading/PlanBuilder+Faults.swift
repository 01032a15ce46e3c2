import JSON
import Plans
import SimKernel

extension PlanBuilder {
  mutating func readFaults() {
    let views = root.views("faults", ScenarioSchema.fault)
    var ids: [String: Int] = [:]
    var chains: [(fault: Int, name: String, delay: SimDuration, span: SourceSpan)] = []
    for view in views {
      guard let kind = faultKind(view), let start = faultStart(view) else { continue }
      let id = view.text("id")
      if let id, let first = ids[id] {
        findings.add(
          .duplicateName, "fault \(quoted(id)) is declared twice", at: view.caret("id"),
          related: [(faults[first].span, "first here")])
      } else if let id {
        ids[id] = faults.count
      }
      if case .after(let name, let delay, let span) = start {
        chains.append((faults.count, name, delay, span))
      }
      if case .afterStep(let name, let delay, let span) = start {
        faultsAfterSteps.append((faults.count, name, delay, span))
      }
      let (duration, durationSpan) = faultDuration(view, kind)
      var plan = ScenarioFault(
        kind: kind, start: start.plain, duration: duration,
        text: id ?? faultText(kind))
      if case .partition = kind { plan.refuses = view.flag("refuse") ?? false }
      faults.append(
        FaultDraft(
          plan: plan, span: view.caret("kind"),
          startSpan: view.caret(view.node("at") == nil ? "kind" : "at"),
          endSpan: durationSpan ?? view.caret("kind"), id: id))
      repeatFault(view, plan)
    }
    let declared = views.compactMap { $0.text("id") }
    linkChains(chains.filter { ids[$0.name] != nil || !declared.contains($0.name) }, ids)
  }

  /// The start of a fault, before names of other faults are resolved.
  private enum Start {
    case known(ScenarioFault.Start)
    case after(String, delay: SimDuration, SourceSpan)
    case afterStep(String, delay: SimDuration, SourceSpan)

    var plain: ScenarioFault.Start {
      if case .known(let start) = self { start } else { .at(.zero) }
    }
  }

  private mutating func faultStart(_ view: ObjectView) -> Start? {
    let trigger = view.view("when", ScenarioSchema.trigger)
    if let at = view.node("at"), trigger != nil {
      findings.add(
        .conflictingKeys, "use either \"at\" or \"when\", not both", at: view.caret("when"),
        related: [(at.caret, "\"at\" is given here")])
      return nil
    }
    if let trigger { return triggered(trigger) }
    if view.node["at"] == nil && view.node["when"] == nil {
      findings.add(
        .missingKey, "a fault needs \"at\" or \"when\"", at: view.node.span.opening,
        help: "\"at\": \"40s\" or \"when\": { \"leaderElected\": 2 }")
    }
    return view.duration("at").map { .known(.at($0)) }
  }

  private mutating func triggered(_ view: ObjectView) -> Start? {
    let keys = ["leaderElected", "commitReached", "afterFault", "afterStep"]
    let written = keys.filter { view.node[$0] != nil }
    guard written.count == 1 else {
      findings.add(
        written.isEmpty ? .missingKey : .conflictingKeys,
        "a trigger takes exactly one of \(alternatives(keys.map(quoted)))",
        at: written.isEmpty ? view.node.span.opening : view.caret(written[1]))
      return nil
    }
    if !written[0].hasPrefix("after"), let delay = view.node("delay") {
      findings.add(
        .conflictingKeys, "\"delay\" requires \"afterFault\" or \"afterStep\"", at: delay.caret)
    }
    let watched = group(view.node("group"))
    switch written[0] {
    case "leaderElected":
      return view.integer("leaderElected").map { .known(.leaderElected($0, group: watched)) }
    case "commitReached":
      return view.integer("commitReached").map { .known(.commitReached($0, group: watched)) }
    case "afterStep":
      return view.text("afterStep").map {
        .afterStep($0, delay: view.duration("delay") ?? .zero, view.caret("afterStep"))
      }
    default:
      guard let name = view.text("afterFault") else { return nil }
      return .after(name, delay: view.duration("delay") ?? .zero, view.caret("afterFault"))
    }
  }

  /// Adds the later occurrences of a fault that comes again and again.
  private mutating func repeatFault(_ view: ObjectView, _ plan: ScenarioFault) {
    guard let every = view.duration("every") else {
      if let times = view.node("times") {
        findings.add(.conflictingKeys, "\"times\" requires \"every\"", at: times.caret)
      }
      return
    }
    guard case .at(let first) = plan.start, view.node("when") == nil else {
      findings.add(.conflictingKeys, "\"every\" requires \"at\"", at: view.caret("every"))
      return
    }
    if let length = plan.duration, length > every {
      findings.add(
        .conflictingKeys, "the fault would repeat before it has ended", at: view.caret("every"),
        label: "it lasts \(durationText(length.nanoseconds))")
      return
    }
    if plan.duration == nil, !plan.kind.isInstant {
      findings.add(
        .conflictingKeys, "a fault that repeats needs a duration", at: view.caret("every"),
        help: "set how long it lasts with \"for\"")
      return
    }
    let draft = faults[faults.count - 1]
    let count = occurrences(of: view)
    for number in 1..<count {
      var next = draft
      (next.plan.start, next.id) = (.at(first + every * Int64(number)), nil)
      faults.append(next)
    }
    let end = first.nanoseconds + every.nanoseconds * Int64(count)
    if view.node("times") == nil, end < duration {
      findings.add(
        .withoutEffect, "the fault stops repeating before the end of the run",
        at: view.caret("every"), label: "one fault occurs at most \(Self.mostRepetitions) times")
    }
  }

  /// Resolves `afterFault`, and reports faults that wait for one another.
  private mutating func linkChains(
    _ chains: [(fault: Int, name: String, delay: SimDuration, span: SourceSpan)],
    _ ids: [String: Int]
  ) {
    let table = NameTable(
      noun: "fault", code: .unknownReference, index: ids, names: faults.compactMap(\.id),
      declaration: nil)
    var previous: [Int: Int] = [:]
    for chain in chains {
      guard let other = table.find(chain.name, at: chain.span, &findings) else { continue }
      faults[chain.fault].plan.start = .afterFault(other, delay: chain.delay)
      previous[chain.fault] = other
      var current: Int? = other
      for _ in 0...chains.count where current != nil {
        if current == chain.fault {
          findings.add(
            .conflictingKeys, "the \"afterFault\" references of these faults form a cycle",
            at: chain.span)
          previous[chain.fault] = nil
          break
        }
        current = current.flatMap { previous[$0] }
      }
    }
  }

  private mutating func faultDuration(
    _ view: ObjectView, _ kind: ScenarioFault.Kind
  ) -> (SimDuration?, SourceSpan?) {
    var node = view.node("for")
    var duration = view.duration("for")
    if case .crash = kind, let restart = view.node("restartAfter") {
      if let node {
        findings.add(
          .conflictingKeys, "use either \"for\" or \"restartAfter\", not both", at: restart.caret,
          related: [(node.caret, "\"for\" is given here")])
      }
      node = restart
      duration = view.duration("restartAfter")
    }
    if kind.isInstant, let node {
      findings.add(
        .withoutEffect,
        "\(quoted(view.text("kind") ?? "")) is instantaneous, so a duration has no effect",
        at: node.caret,
        label: "ignored")
      return (nil, nil)
    }
    return (duration, node?.caret)
  }
}
