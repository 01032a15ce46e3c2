import FedsimJSON
import FedsimPlans
import FedsimResults
import FedsimSimKernel

extension PlanBuilder {
  mutating func readFaults() {
    let views = root.views("faults")
    for view in views {
      if let outages = outagesInTurn(view) {
        readOutagesInTurn(outages, view)
        continue
      }
      guard let kind = faultKind(view), let (start, after) = readStart(of: view) else { continue }
      rejectDuplicateID(view, among: faults)
      var draft = EventDraft(read(ScenarioSchema.faultKeys, from: view), view, dependency: after)
      (draft.plan.kind, draft.plan.start) = (kind, start)
      draft.plan.isolates = view.has("isolate")
      draft.plan.text = draft.id ?? faultText(kind)
      readDuration(view, into: &draft)
      faults.append(draft)
      repeatFault(view, draft.plan)
    }
    // A reference to a fault that was dropped for an error of its own is not reported as well.
    let dropped = Set(views.compactMap { $0.text("id") }).subtracting(faults.compactMap(\.id))
    let dependencies = faults.map { fault in
      fault.dependency.flatMap { $0.isOnStep || dropped.contains($0.id) ? nil : $0 }
    }
    for (fault, start) in resolveStartDependencies(dependencies) {
      faults[fault].plan.start = start
    }
  }

  /// Adds the later occurrences of a fault that comes again and again.
  private mutating func repeatFault(_ view: ObjectView, _ plan: ScenarioFault) {
    guard let every = view.duration("every") else {
      return rejectIfSet("times", in: view, "requires \"every\"")
    }
    guard case .at(let first) = plan.start, view.node("when") == nil else {
      return rejectIfSet("every", in: view, "requires \"at\"")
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
    let count = occurrenceCount(ofFault: view)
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

  /// Applies `restartAfter`, and removes the duration of a fault that is instantaneous.
  private mutating func readDuration(
    _ view: ObjectView, into draft: inout EventDraft<ScenarioFault>
  ) {
    let key = view.has("restartAfter") ? "restartAfter" : "for"
    guard let node = view.node(key) else { return }
    if key != "for" {
      rejectIfBothSet("for", key, in: view)
      draft.plan.duration = view.duration(key)
    }
    draft.endSpan = node.caret
    guard draft.plan.kind.isInstant else { return }
    draft.plan.duration = nil
    findings.add(
      .withoutEffect,
      "\(quoted(view.text("kind") ?? "")) is instantaneous, so a duration has no effect",
      at: node.caret, label: "ignored")
  }
}
