import Federation
import JSON
import Plans
import Results
import SimKernel

extension PlanBuilder {
  mutating func readLoads() {
    for view in root.views("load", ScenarioSchema.load) {
      let mix = mix(view)
      let name = loadName(view, mix)
      let clients = loadRegions(view)
      var target = loadTarget(view)
      let member = loadMember(view, &target)
      guard let arrivals = arrivals(view, regions: clients.count) else { continue }
      let keys = view.view("keys", ScenarioSchema.keys)
      let isLookup = mix.contains { $0.operation.namesService }
      let service = view.node("service") == nil ? nil : service(view.node("service"))
      let (request, endpointsIn) = readRequest(view, of: service)
      warnOfIdleKeys(view, mix)
      let isByHand = isByHand(view, mix)
      let failsOver = failsOver(view, mix)
      let session = session(view, mix)
      let during = stretch(view, mix)
      let chain = chain(view, mix)
      let shape = shape(view, mix)
      if isLookup && (federation?.services ?? []).isEmpty && view.node("service") == nil {
        findings.add(
          .unknownReference, "\"resolve\" and \"call\" need a service",
          at: view.caret(view.node("mix") == nil ? "operation" : "mix"),
          help: "add a service to \"services\" in a \"federation\" that has a strategy")
      }
      for (position, region) in clients.enumerated() {
        loads.append(
          LoadPlan(
            name: name, region: region, target: target, arrivals: arrivals[position], mix: mix,
            keyCount: keys?.integer("count") ?? leaseKeys(arrivals[position], mix, shape) ?? 1_000,
            keyChoice: keys?.choice("choice") ?? .uniform,
            ownership: view.choice("objects") ?? .own,
            resource: view.choice("resource") ?? .configMap,
            valueSize: view.integer("valueSize") ?? 256, timeout: view.duration("timeout"),
            service: service, member: member))
        loads[loads.count - 1].memberChoice = view.choice("members") ?? .nearest
        loads[loads.count - 1].failsOver = failsOver
        loads[loads.count - 1].chain = chain
        loads[loads.count - 1].keepAlive = view.duration("keepAlive")
        loads[loads.count - 1].shape = shape
        loads[loads.count - 1].namespace = view.text("namespace") ?? LoadPlan.usualNamespace
        loads[loads.count - 1].request = request
        loads[loads.count - 1].endpointsIn = endpointsIn
        loads[loads.count - 1].addresses = view.integer("addresses")
        loads[loads.count - 1].isByHand = isByHand
        if let isLost = view.flag("lostWithRegion") {
          loads[loads.count - 1].isLostWithRegion = isLost
        }
        loads[loads.count - 1].session = session
        loads[loads.count - 1].during = during
        loads[loads.count - 1].keysExist = keys?.flag("exist") ?? false
      }
      if let last = loads.last, last.name == name { warnOfSecrets(last, view) }
    }
  }

  private mutating func warnOfIdleKeys(_ view: ObjectView, _ mix: [LoadPlan.Share]) {
    if federation?.conflicts != nil,
      let other = mix.first(where: {
        $0.operation.isWrite && $0.operation != .put && $0.operation != .delete
      })
    {
      findings.add(
        .conflictingKeys,
        "\"put\" and \"delete\" are the only writes supported in a federation with \"conflicts\"",
        at: view.node(view.node("mix") == nil ? "operation" : "mix")?.span ?? view.nameSpan,
        label: other.operation.rawValue, help: "use one of those, or remove \"conflicts\"")
    }
    for key in ["service", "request", "endpointCluster"]
    where !mix.contains(where: { $0.operation.namesService }) {
      guard let node = view.node(key) else { continue }
      findings.add(
        .withoutEffect, "\"\(key)\" has no effect unless the load uses \"resolve\" or \"call\"",
        at: node.caret)
    }
    let staysAnywhere = federation?.services.contains { $0.affinity != nil } == true
    if let node = view.node("addresses"),
      !staysAnywhere || !mix.contains(where: { $0.operation == .call })
    {
      findings.add(
        .withoutEffect,
        "\"addresses\" has no effect unless the load calls a service with \"affinity\"",
        at: node.caret)
    }
    let exist = view.view("keys", ScenarioSchema.keys)?.flag("exist") ?? false
    if let node = view.node("valueSize"), !exist,
      !mix.contains(where: { $0.operation.writesValue })
    {
      findings.add(
        .withoutEffect, "\"valueSize\" has no effect because the load writes no values",
        at: node.caret)
    }
  }

  private mutating func warnOfSecrets(_ load: LoadPlan, _ view: ObjectView) {
    guard let federation, load.resource == .secret,
      load.mix.contains(where: { $0.operation.isWrite }),
      !federation.shares.contains(where: {
        ($0.resource ?? .secret) == .secret && ($0.namespace ?? load.namespace) == load.namespace
      })
    else { return }
    findings.add(
      .withoutEffect, "these Secrets are not replicated, because no sharing rule covers them",
      at: view.caret("resource"),
      help: "list the clusters that may receive them under \"share\" in \"federation\"")
  }

  private mutating func isByHand(_ view: ObjectView, _ mix: [LoadPlan.Share]) -> Bool {
    guard view.flag("manualEdit") == true else { return false }
    if federation == nil || federation?.conflicts != nil {
      findings.add(
        .withoutEffect,
        "\"manualEdit\" has no effect without a federation in which each object has one owner",
        at: view.caret("manualEdit"))
    } else if federation?.strategy.hasHub == false, view.text("objects") != "others" {
      findings.add(
        .withoutEffect,
        "\"manualEdit\" has no effect on a region's own objects, which are originals unless there "
          + "is a hub",
        at: view.caret("manualEdit"),
        help: "use \"objects\": \"others\" to edit the copies of other regions' objects")
    }
    if let other = mix.first(where: { $0.operation != .put && $0.operation != .delete }) {
      findings.add(
        .conflictingKeys, "\"manualEdit\" supports only \"put\" and \"delete\"",
        at: view.caret("manualEdit"), label: "the load uses \(quoted(other.operation.rawValue))")
    }
    return true
  }

  private mutating func failsOver(_ view: ObjectView, _ mix: [LoadPlan.Share]) -> Bool {
    guard view.flag("failover") == true else { return false }
    let supported: [LoadPlan.Operation] = [.put, .delete, .linearizableGet, .serializableGet]
    var problem: (text: String, help: String)?
    if federation?.conflicts == nil {
      problem = (
        "clients can fail over only if every cluster may write every object",
        "add \"conflicts\": \"lastWriter\" to a federation without a hub"
      )
    } else if let other = mix.first(where: { !supported.contains($0.operation) }) {
      problem = (
        "\(quoted(other.operation.rawValue)) cannot fail over to another cluster",
        "use \(supported.map(\.rawValue).joined(separator: ", "))"
      )
    } else if view.node("member") != nil || view.text("members") ?? "nearest" != "nearest" {
      problem = (
        "clients that fail over must use the nearest member", "remove \"member\" or \"members\""
      )
    } else if Set(groups.map { $0.plan.members.first?.region }).count < groups.count {
      problem = ("clients can fail over only between clusters in different regions", "")
    }
    guard let problem else { return true }
    findings.add(.conflictingKeys, problem.text, at: view.caret("failover"), help: problem.help)
    return false
  }

  private mutating func session(
    _ view: ObjectView, _ mix: [LoadPlan.Share]
  ) -> LoadPlan.Session? {
    guard let session: LoadPlan.Session = view.choice("session") else { return nil }
    let gets: [LoadPlan.Operation] = [.linearizableGet, .serializableGet]
    if !mix.contains(where: { gets.contains($0.operation) }) {
      findings.add(
        .withoutEffect, "\"session\" has no effect because the load has no get operations",
        at: view.caret("session"), help: "add \"serializableGet\" to the \"mix\"")
    }
    if federation?.conflicts != nil {
      findings.add(
        .conflictingKeys, "\"session\" requires each object to have a single owner",
        at: view.caret("session"),
        label: "the federation sets \"conflicts\"")
    }
    return session
  }

  private mutating func chain(_ view: ObjectView, _ mix: [LoadPlan.Share]) -> Int {
    guard let chain = view.integer("sequentialRequests"), chain > 1 else { return 1 }
    if let other = mix.first(where: { $0.operation.isHeld || $0.operation.isSeveralRequests }) {
      findings.add(
        .conflictingKeys,
        "\"sequentialRequests\" cannot be used with \(quoted(other.operation.rawValue))",
        at: view.caret("sequentialRequests"))
    }
    return chain
  }

  private mutating func stretch(
    _ view: ObjectView, _ mix: [LoadPlan.Share]
  ) -> LoadPlan.Stretch? {
    let type = SchemaType.duration(DurationRange.instant)
    guard let node = view.node("during"), let ends = node.elements, ends.count == 2,
      let start = type.grainsAssumingUnit(ends[0]), let end = type.grainsAssumingUnit(ends[1])
    else { return nil }
    if start >= end {
      findings.add(.outOfRange, "the end of the interval must be after its start", at: ends[1].span)
    }
    if mix.contains(where: { $0.operation.isHeld }) {
      findings.add(
        .conflictingKeys,
        "\"during\" cannot be used with a lease or watch, which stays open for the whole run",
        at: view.caret("during"))
    }
    return LoadPlan.Stretch(
      start: SimDuration(nanoseconds: start), end: SimDuration(nanoseconds: end))
  }

  private mutating func loadName(_ view: ObjectView, _ mix: [LoadPlan.Share]) -> String {
    let isGiven = view.text("name") != nil
    let base = view.text("name") ?? (mix.count == 1 ? mix[0].operation.rawValue : "mix")
    var name = base
    if loadNames.contains(name) {
      if isGiven {
        findings.add(
          .duplicateName, "load \(quoted(name)) is declared twice", at: view.nameSpan)
      }
      var number = 2
      let taken = Set(loadNames)
      while taken.contains("\(base)-\(number)") { number += 1 }
      name = "\(base)-\(number)"
    }
    loadNames.append(name)
    return name
  }

  private mutating func loadRegions(_ view: ObjectView) -> [Int] {
    guard let node = view.node("from") else { return [] }
    if let text = node.string, meansEverywhere(text) { return Array(regions.indices) }
    var found: [Int] = []
    for name in node.elements ?? [node] {
      guard let index = region(name) else { continue }
      if found.contains(index) {
        findings.add(
          .duplicateName, "region \(quoted(regions[index].name)) is listed twice", at: name.span)
      } else {
        found.append(index)
      }
    }
    return found
  }

  private mutating func loadTarget(_ view: ObjectView) -> LoadPlan.Target {
    guard let node = view.node("to"), let name = node.string else { return .nearest }
    if name == "nearest" && !groups.contains(where: { $0.plan.name == name }) { return .nearest }
    return group(named: name, at: node.span).map { .group($0) } ?? .nearest
  }

  /// The member that a load names; `target` becomes its group.
  private mutating func loadMember(_ view: ObjectView, _ target: inout LoadPlan.Target) -> Int? {
    guard let node = view.node("member"), let name = node.string else { return nil }
    if view.node("members") != nil {
      findings.add(
        .conflictingKeys, "use either \"member\" or \"members\", not both",
        at: view.caret("members"),
        related: [(node.caret, "\"member\" is given here")])
    }
    var path = name
    if case .group(let group) = target, !name.contains("/") {
      path = "\(groups[group].plan.name)/\(name)"
    } else if groups.count > 1, !name.contains("/") {
      findings.add(
        .unknownReference, "the member name is ambiguous because the scenario has several clusters",
        at: node.span,
        help:
          "set \"to\", or write CLUSTER/MEMBER, such as \(quoted("\(groups[0].plan.name)/\(name)"))"
      )
      return nil
    }
    guard let found = member(path, at: node.span) else { return nil }
    if case .group(let group) = target, group != found.group {
      findings.add(
        .conflictingKeys, "\(quoted(name)) is not a member of \(quoted(groups[group].plan.name))",
        at: node.span, related: [(view.caret("to"), "the load's cluster")])
    }
    target = .group(found.group)
    return found.member
  }

  private mutating func mix(_ view: ObjectView) -> [LoadPlan.Share] {
    let single: LoadPlan.Operation? = view.choice("operation")
    guard let node = view.node("mix") else {
      return [LoadPlan.Share(operation: single ?? .put, weight: 1)]
    }
    if view.node("operation") != nil {
      findings.add(
        .conflictingKeys, "use either \"operation\" or \"mix\", not both", at: node.caret,
        related: [(view.caret("operation"), "\"operation\" is given here")])
    }
    let names = LoadPlan.Operation.allCases.map(\.rawValue)
    var shares: [LoadPlan.Share] = []
    for entry in view.entries("mix") {
      let weight = SchemaType.integer(1...1_000_000).grainsAssumingUnit(entry.value) ?? 1
      if let operation = LoadPlan.Operation(rawValue: entry.key) {
        shares.append(LoadPlan.Share(operation: operation, weight: Int(weight)))
        continue
      }
      let near = nearestName(to: entry.key, among: names)
      let list = "operations: \(names.joined(separator: ", "))"
      findings.add(
        .unknownChoice, "unknown operation \(quoted(entry.key))", at: entry.keySpan,
        help: near.map { "did you mean \(quoted($0))? (\(list))" } ?? list)
    }
    if shares.isEmpty && node.members?.isEmpty == true {
      findings.add(.outOfRange, "\"mix\" must list at least one operation", at: node.caret)
    }
    return shares.isEmpty ? [LoadPlan.Share(operation: .put, weight: 1)] : Self.ordered(shares)
  }

  /// Writes before reads, whatever the order of keys in the file: draws go by place.
  private static func ordered(_ shares: [LoadPlan.Share]) -> [LoadPlan.Share] {
    let operations = LoadPlan.Operation.allCases
    return (operations.filter(\.isWrite) + operations.filter { !$0.isWrite })
      .compactMap { operation in shares.first { $0.operation == operation } }
  }

  // MARK: - Arrivals

  /// One for each of the load's regions.
  private mutating func arrivals(_ view: ObjectView, regions count: Int) -> [LoadPlan.Arrivals]? {
    let splits = view.flag("split") ?? false
    if let node = view.node("arrivals") {
      for key in ["clients", "think"] {
        guard let other = view.node(key) else { continue }
        findings.add(
          .conflictingKeys, "use either \"arrivals\" or \"\(key)\", not both", at: other.caret,
          related: [(node.caret, "\"arrivals\" is given here")])
      }
      guard let view = view.view("arrivals", ScenarioSchema.arrivals) else { return nil }
      return openLoop(view, parts: splits ? count : 1)
        .map { Array(repeating: $0, count: count) }
    }
    guard let clients = view.integer("clients") else {
      if view.node["arrivals"] == nil && view.node["clients"] == nil {
        findings.add(
          .missingKey, "a load needs \"arrivals\" or \"clients\"", at: view.node.span.opening,
          help: "\"arrivals\": { \"poisson\": \"200/s\" } or \"clients\": 4")
      }
      return nil
    }
    let think = view.duration("think") ?? .zero
    guard splits else {
      return Array(repeating: .closed(clients: clients, think: think), count: count)
    }
    if clients < count {
      findings.add(
        .outOfRange, "\(counted(clients, "client")) cannot be split among \(count) regions",
        at: view.caret("clients"))
      return nil
    }
    return (0..<count).map { position in
      .closed(clients: clients / count + (position < clients % count ? 1 : 0), think: think)
    }
  }

  private mutating func openLoop(_ view: ObjectView, parts: Int) -> LoadPlan.Arrivals? {
    let written = ["poisson", "fixed", "every"].filter { view.node[$0] != nil }
    guard written.count == 1 else {
      findings.add(
        written.isEmpty ? .missingKey : .conflictingKeys,
        "\"arrivals\" takes exactly one of \"poisson\", \"fixed\" and \"every\"",
        at: written.isEmpty ? view.node.span.opening : view.caret(written[1]))
      return nil
    }
    guard let grains = view.grains(written[0]) else { return nil }
    let gap = written[0] == "every" ? Int128(grains) : Self.gap(ofRate: grains)
    let share = gap * Int128(max(1, parts))
    guard share >= 1, let nanoseconds = Int64(exactly: share), nanoseconds < Self.longestGap else {
      findings.add(
        .outOfRange, "the interval between two operations is out of range",
        at: view.caret(written[0]), label: "must be 1ns to \(durationText(Self.longestGap))")
      return nil
    }
    let duration = SimDuration(nanoseconds: nanoseconds)
    return written[0] == "poisson" ? .poisson(meanGap: duration) : .fixed(gap: duration)
  }

  /// A thousand hours, as long as a run can be.
  private static let longestGap: Int64 = 3_600_000_000_000_000

  /// Nanoseconds between operations at a rate in thousandths an hour, rounded to the nearest.
  static func gap(ofRate thousandthsAnHour: Int64) -> Int128 {
    guard thousandthsAnHour > 0 else { return 0 }
    let rate = Int128(thousandthsAnHour)
    return (3_600_000_000_000_000 + rate / 2) / rate
  }
}
