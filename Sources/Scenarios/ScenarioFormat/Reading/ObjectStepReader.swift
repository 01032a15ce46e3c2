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

    var returns: JSONNode? { request.action == .get ? view.node("returns") : nil }
  }

  /// The scenario's regions, links, clusters and federation.
  private let layout: Plan
  private let regionIndex: [String: Int]
  /// The number of puts of each object so far. Never iterated.
  private var putCounts: [NamedObject: Int] = [:]

  init(layout: Plan, regionIndex: [String: Int]) {
    (self.layout, self.regionIndex) = (layout, regionIndex)
  }

  /// Returns the request of a step with this `action`, or nil after an error.
  mutating func request(_ action: ObjectAction, _ view: ObjectView, _ findings: inout Findings)
    -> ObjectRequest?
  {
    let (object, client) = (object(view, &findings), client(view, &findings))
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

  /// Returns the place that `from` names, with the client's region and the cluster that it uses.
  private func client(_ view: ObjectView, _ findings: inout Findings)
    -> (name: String, region: Int, group: Int)?
  {
    guard let node = view.node("from"), let name = node.string else { return nil }
    let (regions, groups) = (layout.regions.map(\.name), layout.groups.map(\.name))
    if let region = regionIndex[name] {
      let namesake = groups.firstIndex(of: name) ?? groups.firstIndex(of: regions[region])
      return (namesake ?? nearestGroup(to: region)).map { (regions[region], region, $0) }
    }
    if let group = groups.firstIndex(of: name) {
      let cluster = layout.groups[group]
      let home = cluster.preferredLeaderRegion ?? cluster.members.first?.region
      return home.map { (name, $0, group) }
    }
    let shortNames = regions.compactMap { $0.split(separator: ":").last.map(String.init) }
    let known = shortNames + groups.filter { !regions.contains($0) && !shortNames.contains($0) }
    _ = NameTable("place", .unknownRegion, known).find(name, at: node.span, &findings)
    return nil
  }

  /// Returns the cluster with the member nearest to `region`. A hub or broker is chosen only if no
  /// other cluster is as near.
  private func nearestGroup(to region: Int) -> Int? {
    guard layout.links.count == layout.regions.count * layout.regions.count else { return nil }
    let center = layout.federation.flatMap { $0.strategy.hasCenter ? $0.center : nil }
    func rank(_ group: Int) -> (Int64, Int) {
      let distances = layout.groups[group].members.map {
        $0.region == region ? 0 : layout.roundTrip(region, $0.region).nanoseconds
      }
      return (distances.min() ?? .max, group == center ? 1 : 0)
    }
    return layout.groups.indices.min { rank($0) < rank($1) }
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
  /// Returns the expectation that `returns` states; nil without that key. `locate` gives the line
  /// and the column of a place in the file.
  func rule(locate: (SourceSpan) -> (Int, Int)) -> ExpectRule? {
    guard let node = returns else { return nil }
    let (line, column) = node.span.origin == .file ? locate(node.span) : (0, 0)
    let seconds = start.map { NumberText.fixed($0, per: 1_000_000_000, decimals: 3) }
    let text =
      "get \(request.object.text) from \(view.text("from") ?? request.origin)"
      + (seconds.map { " at \(NumberText.trimmed($0)) s" } ?? "")
    let answer = ExpectRule.Answer(step: index, request: text, value: node.label)
    return ExpectRule(subject: .answer(answer), line: line, column: column)
  }
}

extension JSONNode {
  /// This text, number or truth value as the label of a version.
  fileprivate var label: String { string ?? text(.compact) }
}
