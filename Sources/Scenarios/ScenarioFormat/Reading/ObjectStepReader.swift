import FedsimFederation
import FedsimJSON
import FedsimPlans
import FedsimResults
import FedsimSimKernel
import FedsimText

/// Reads the steps `put`, `get` and `delete`, and checks them against each other.
struct ObjectStepReader {
  /// A step that has been read, with its place in the file.
  struct Step {
    let index: Int
    let view: ObjectView
    let request: ObjectRequest
    /// Its start in nanoseconds; nil if only the run can tell.
    let start: Int64?

    var returns: JSONNode? { request.action.isRead ? view.node("returns") : nil }
  }

  private let places: StepPlaces
  private var layout: Plan { places.layout }
  /// The number of puts of each object so far. Never iterated.
  private var putCounts: [NamedObject: Int] = [:]

  init(_ places: StepPlaces) { self.places = places }

  /// Returns the request of a step with this `action`, or nil after an error.
  mutating func request(_ action: ObjectAction, _ view: ObjectView, _ findings: inout Findings)
    -> ObjectRequest?
  {
    let (object, client) = (object(view, &findings), places.client(view.node("from"), &findings))
    guard let object, let client else { return nil }
    let hub = action == .get ? nil : layout.federation?.owner.map { Int($0.index) }
    var request = ObjectRequest(
      action: action, object: object, origin: client.name, region: client.region,
      group: hub ?? client.group)
    request.timeout = view.duration("timeout")
    guard action == .put else { return request }
    putCounts[object, default: 0] += 1
    request.value = view.node("value")?.label ?? "v\(putCounts[object] ?? 1)"
    if request.value == ObjectHistory.absent {
      findings.add(
        .outOfRange, "the value \"absent\" stands for an object that does not exist",
        at: view.caret("value"), help: "choose another value, or use the step \"delete\"")
    }
    return request
  }

  private func object(_ view: ObjectView, _ findings: inout Findings) -> NamedObject? {
    guard let text = view.text("object") else { return nil }
    if let object = NamedObject(text) {
      guard let problem = nameProblem(object.name) else { return object }
      findings.add(.outOfRange, "the name of an object \(problem)", at: view.caret("object"))
      return nil
    }
    let kinds = ResourceKind.allCases.map(\.rawValue)
    let near = nearestName(to: String(text.prefix { $0 != "/" }), among: kinds)
    findings.add(
      .unknownChoice, "a name with a slash must have the form KIND/NAME", at: view.caret("object"),
      help: near.map { "did you mean the kind \(quoted($0))?" }
        ?? "kinds: \(kinds.joined(separator: ", "))")
    return nil
  }

  // MARK: Checks of all steps

  /// Reports names that no put creates, writes in the wrong cluster, and too many objects.
  func check(_ steps: [Step], _ findings: inout Findings) {
    // Steps that wait for an event of the run count as later than all others.
    let puts = steps.filter { $0.request.action == .put }
      .sorted { ($0.start ?? .max, $0.index) < ($1.start ?? .max, $1.index) }
    var objects: [NamedObject] = []
    for put in puts where !objects.contains(put.request.object) {
      objects.append(put.request.object)
      compareWithRealSystem(put, &findings)
    }
    let limit = SizeLimit.namedObjects
    if let extra = objects.dropFirst(limit.maximum).first,
      let put = puts.first(where: { $0.request.object == extra })
    {
      findings.add(
        .inputTooLarge,
        "the scenario has \(objects.count) \(limit.noun), but the limit is \(limit.maximum)",
        at: put.view.caret("object"), note: "this count is \(limit.formula)",
        help: "use a \"load\" to write many objects")
    }
    for step in steps {
      let own = puts.filter { $0.request.object == step.request.object }
      guard let first = own.first else {
        rejectUnknownObject(of: step, among: objects.map(\.text), &findings)
        continue
      }
      checkOwner(of: step, firstPut: first, &findings)
      warnOfUnwrittenValue(of: step, among: own.compactMap(\.request.value), &findings)
    }
  }

  private func compareWithRealSystem(_ put: Step, _ findings: inout Findings) {
    let kind = put.request.object.kind
    guard let federation = layout.federation,
      let difference = federation.differenceFromRealSystem(for: kind, in: LoadPlan.defaultNamespace)
    else { return }
    let clusters = layout.groups.prefix(8).map { quoted($0.name) }.joined(separator: ", ")
    let rule = "\"share\": [{\"resource\": \"Secret\", \"with\": [\(clusters)]}]"
    findings.add(
      .unlikeRealSystem, difference, at: put.view.caret("object"),
      help: federation.strategy.has(.makeMirror)
        ? "to copy it here too, add \(rule) to \"federation\""
        : "for a generic agent that copies it, replace \"preset\" with "
          + "\"strategy\": \(quoted(federation.strategy.rawValue))")
  }

  private func rejectUnknownObject(of step: Step, among names: [String], _ findings: inout Findings)
  {
    let object = step.request.object
    if layout.federation?.services.contains(where: { $0.name == object.name }) == true {
      let action: ObjectAction = step.request.action == .get ? .resolve : .withdraw
      let kept = step.view.node.without("do").without("object").without("returns")
      let meant: JSONNode = ["do": .string(action.rawValue), "service": .string(object.name)]
      return findings.add(
        .unknownReference, "\(quoted(object.name)) is a service, and no step puts such an object",
        at: step.view.caret("object"), help: "write \(findings.syntax.line(meant + kept))")
    }
    let near =
      names.first { $0.hasSuffix("/" + object.name) || $0 == object.name }
      ?? nearestName(to: object.text, among: names)
    findings.add(
      .unknownReference, "no step puts the object \(quoted(object.text))",
      at: step.view.caret("object"),
      help: near.map { "did you mean \(quoted($0))?" } ?? "add a step \"put\" that creates it")
  }

  private func checkOwner(of step: Step, firstPut: Step, _ findings: inout Findings) {
    guard let federation = layout.federation, federation.conflicts == nil,
      step.request.action != .get, step.request.group != firstPut.request.group
    else { return }
    let owner = layout.groups[firstPut.request.group].name
    let written = firstPut.view.text("from") ?? owner
    findings.add(
      .conflictingKeys,
      "only the cluster \(quoted(owner)) may write \(quoted(step.request.object.text))",
      at: step.view.caret("from"), label: "this cluster holds a read-only copy",
      related: [(firstPut.view.caret("from"), "the earliest put makes this cluster the owner")],
      help: "send the \(step.request.action.rawValue) from \(quoted(written)), or add "
        + "\"conflicts\": \"lastWriter\" to \"federation\" so that every cluster may write")
  }

  private func warnOfUnwrittenValue(
    of step: Step, among values: [String], _ findings: inout Findings
  ) {
    guard let expected = step.returns?.label else { return }
    let known = values + [ObjectHistory.absent]
    let siblings = expected.split(separator: ObjectHistory.siblingSeparator).map(String.init)
    guard !known.contains(expected), siblings.isEmpty || !siblings.allSatisfy(values.contains)
    else { return }
    findings.add(
      .withoutEffect, "no step puts the value \(quoted(expected)), so this expectation must fail",
      at: step.view.caret("returns"),
      help: nearestName(to: expected, among: known).map { "did you mean \(quoted($0))?" }
        ?? "use the \"value\" of a put, or \"absent\"")
  }
}

extension ObjectStepReader.Step {
  /// Returns the expectation that `returns` states, which means `value` if that is given; nil
  /// without that key. `locate` gives the line and the column of a place in the file.
  func rule(expecting value: String? = nil, locate: (SourceSpan) -> (Int, Int)) -> ExpectRule? {
    guard let node = returns else { return nil }
    let (line, column) = node.span.origin == .file ? locate(node.span) : (0, 0)
    let seconds = start.map { NumberText.fixed($0, per: 1_000_000_000, decimals: 3) }
    let text =
      "\(request.action.rawValue) \(request.subject) from \(view.text("from") ?? request.origin)"
      + (seconds.map { " at \(NumberText.trimmed($0)) s" } ?? "")
    let answer = ExpectRule.Answer(step: index, request: text, value: value ?? node.label)
    return ExpectRule(subject: .answer(answer), line: line, column: column)
  }
}

extension JSONNode {
  /// This text, number or truth value as the label of a version.
  fileprivate var label: String { string ?? text(.compact) }
}
