import FedsimFederation
import FedsimJSON
import FedsimPlans
import FedsimResults
import FedsimSimKernel

extension PlanBuilder {
  mutating func readLoads() {
    for view in root.views("load") {
      var load = LoadPlan.defaults
      load.mix = mix(view)
      load.name = loadName(view, load.mix)
      load.isLostWithRegion = LoadPlan.isUsuallyLostWithRegion(load.mix)
      if root.node("services") != nil, load.mix.map(\.operation) == [.call] {
        (load.isLostWithRegion, load.timeout) = (false, LoadPlan.endUserTimeout)
      }
      let regions = loadRegions(view)
      load.target = loadTarget(view)
      load.member = loadMember(view, &load.target)
      guard let arrivals = arrivals(view, regions: regions.count) else { continue }
      load = read(ScenarioSchema.loadKeys, from: view, onto: load)
      check(load, view)
      holdLeasesAtOwner(of: &load, view)
      load.failsOver = load.failsOver && checkFailoverSupport(load, view)
      let usesLeaseKeys =
        load.mix.contains { $0.operation == .lease } && view.view("keys")?.integer("count") == nil
      for (region, arrivals) in zip(regions, arrivals) {
        (load.region, load.arrivals) = (region, arrivals)
        if usesLeaseKeys, case .closed(let clients, _) = arrivals {
          load.keyCount = max(1, clients * load.shape.leaseKeys)
        }
        loads.append(load)
      }
      guard !regions.isEmpty else { continue }
      warnIfSecretsAreNotReplicated(load, view)
      warnIfWritesMissTheirOwner(load, from: regions, view)
      LoadTimingCheck(load: load, view: view, regionCount: regions.count, plan: plan)
        .warnIfNeverDue(&findings)
    }
  }

  /// Points lease holders at the hub or primary, if there is one. That cluster executes every
  /// write, including a grant, and no other cluster could renew the lease.
  private mutating func holdLeasesAtOwner(of load: inout LoadPlan, _ view: ObjectView) {
    guard let owner = federation?.owner.map({ Int($0.index) }), groups.indices.contains(owner),
      load.mix.contains(where: { $0.operation == .lease }), load.group != owner
    else { return }
    if load.group != nil {
      let name = quoted(groups[owner].plan.name)
      for key in ["to", "member"] {
        warnIfSet(key, in: view, "because \(name) owns all objects, and so holds all leases")
      }
    }
    (load.target, load.member) = (.group(owner), nil)
  }

  /// Returns the [start, end] interval under `key`, and reports it if it is empty.
  mutating func interval(_ view: ObjectView, _ key: String) -> LoadPlan.Stretch? {
    let type = SchemaType.duration(.instant)
    guard let ends = view.node(key)?.elements, ends.count == 2,
      let start = type.baseUnitsAssumingUnit(ends[0]), let end = type.baseUnitsAssumingUnit(ends[1])
    else { return nil }
    if start >= end {
      findings.add(.outOfRange, "the end of the interval must be after its start", at: ends[1].span)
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

  mutating func loadRegions(_ view: ObjectView) -> [Int] {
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
    rejectIfBothSet("member", "members", in: view)
    var path = name
    if case .group(let group) = target, !name.contains("/") {
      path = "\(groups[group].plan.name)/\(name)"
    } else if groups.count > 1, !name.contains("/") {
      let likely = groups.first { $0.plan.members.contains { $0.name == name } } ?? groups[0]
      findings.add(
        .unknownReference, "the member name is ambiguous because the scenario has several clusters",
        at: node.span,
        help:
          "set \"to\", or write CLUSTER/MEMBER, such as \(quoted("\(likely.plan.name)/\(name)"))"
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
    guard let node = view.node("mix") else {
      return view.choice("operation").map { [LoadPlan.Share(operation: $0, weight: 1)] }
        ?? LoadPlan.defaults.mix
    }
    rejectIfBothSet("operation", "mix", in: view)
    let names = LoadPlan.Operation.allCases.map(\.rawValue)
    var shares: [LoadPlan.Share] = []
    for entry in view.entries("mix") {
      let weight = SchemaType.integer(1...1_000_000).baseUnitsAssumingUnit(entry.value) ?? 1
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
    return shares.isEmpty ? LoadPlan.defaults.mix : Self.ordered(shares)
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
    let splits = view.flag("split") == true
    if view.node("arrivals") != nil {
      for key in ["clients", "think"] { rejectIfBothSet("arrivals", key, in: view) }
      return view.view("arrivals").flatMap { openLoop($0, parts: splits ? count : 1) }
        .map { Array(repeating: $0, count: count) }
    }
    requireAnyKey(
      of: ["arrivals", "clients"], in: view,
      help: "\"arrivals\": { \"poisson\": \"200/s\" } or \"clients\": 4")
    guard let clients = view.integer("clients") else { return nil }
    let think = view.durationOrDefault("think")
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
    guard
      let key = requireExactlyOneKey(
        of: ["poisson", "fixed", "every"], in: view, subject: "\"arrivals\""),
      let baseUnits = view.baseUnits(key)
    else { return nil }
    let gap = key == "every" ? Int128(baseUnits) : Self.gap(ofRate: baseUnits)
    let share = gap * Int128(max(1, parts))
    guard share >= 1, let nanoseconds = Int64(exactly: share), nanoseconds < Self.longestGap else {
      findings.add(
        .outOfRange, "the interval between two operations is out of range",
        at: view.caret(key), label: "must be 1ns to \(durationText(Self.longestGap))")
      return nil
    }
    let duration = SimDuration(nanoseconds: nanoseconds)
    return key == "poisson" ? .poisson(meanGap: duration) : .fixed(gap: duration)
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
