import FedsimExperiments
import FedsimFederation
import FedsimJSON
import FedsimPlans
import FedsimRaftHost
import FedsimResults
import FedsimSimKernel
import FedsimText
import FedsimTracing

/// What a key can do to the simulated world.
package enum WorldAction: CaseIterable, Sendable {
  case cutOrHeal, killOrRestart, killAnother, put, get, lengthen, shorten
}

/// Translates an action into edits of the scenarios, from the state of their runs.
struct WorldEditor {
  /// The object that is written in a scenario whose steps name none.
  static let defaultObject: String = "flags"
  /// The powers of two by which the distances can be multiplied.
  private static let distanceExponents: ClosedRange<Int> = -6...5

  let script: PlayScript
  /// The runs of all designs, which have been simulated to the same time.
  let runs: [LiveRun]
  /// The column of the selected region.
  let column: Int

  /// The time of the change, which is the next whole millisecond.
  private var time: SimTime { runs[0].time.nextMillisecond }
  private var start: JSONNode { ["at": .string((time - .zero).compactText)] }
  private var regionName: JSONNode { .string(script.regions[column]) }
  private var regionLabel: String { script.regionLabels[column] }

  func change(for action: WorldAction) throws(Refusal) -> WorldChange {
    guard time < script.end else { throw Refusal("The run has ended. Press e to extend it.") }
    switch action {
    case .cutOrHeal:
      if let healing = try healing() { return healing }
      return try cut()
    case .killOrRestart:
      if let restart = try restart() { return restart }
      return try kill()
    case .killAnother: return try kill()
    case .put: return try put()
    case .get: return try get()
    case .lengthen: return try scaleDistances(by: 1)
    case .shorten: return try scaleDistances(by: -1)
    }
  }

  /// Returns the index of the selected region in the plan of a design; nil if it lacks that region.
  private func selectedRegion(in design: Int) -> Int? {
    runs[design].columns.firstIndex(of: column)
  }

  /// Returns the same for every design, or refuses if one lacks the region.
  private func selectedRegions() throws(Refusal) -> [Int] {
    var regions: [Int] = []
    for design in runs.indices {
      guard let region = selectedRegion(in: design) else {
        throw script.refusal(by: design, "the scenario has no region \(regionLabel)")
      }
      regions.append(region)
    }
    return regions
  }

  private func requireSeveralRegions() throws(Refusal) {
    guard let design = runs.firstIndex(where: { $0.columns.count == 1 }) else { return }
    throw script.refusal(by: design, "the scenario has only one region")
  }

  /// Returns the edits that end the active faults that are chosen; nil if no design has any.
  private func endings(where isChosen: (_ design: Int, BegunFault) -> Bool) throws(Refusal)
    -> [[ScenarioEdit]]?
  {
    var edits: [[ScenarioEdit]] = runs.map { _ in [] }
    for (design, run) in runs.enumerated() {
      for fault in run.faults where fault.end == nil && isChosen(design, fault) {
        guard let entry = script.scenarios[design].entry(ofFault: fault.index) else {
          throw script.refusal(by: design, "a key cannot end a fault among those that repeat")
        }
        edits[design].append(.endFault(entry: entry, after: time - fault.start))
      }
    }
    return edits.allSatisfy(\.isEmpty) ? nil : edits
  }

  // MARK: Regions

  private func healing() throws(Refusal) -> WorldChange? {
    let edits = try endings { design, fault in
      selectedRegion(in: design).map(runs[design].plan.faults[fault.index].disconnects) == true
    }
    return edits.map { WorldChange(time: time, sentence: "You heal \(regionLabel).", edits: $0) }
  }

  private func cut() throws(Refusal) -> WorldChange {
    try requireSeveralRegions()
    let fault: JSONNode = start + ["kind": "partition", "isolate": regionName]
    return WorldChange(
      time: time, sentence: "You cut \(regionLabel) off.",
      edits: runs.map { _ in [.addFault(fault)] })
  }

  // MARK: Members

  private func restart() throws(Refusal) -> WorldChange? {
    let edits = try endings { design, fault in
      selectedRegion(in: design).map(fault.crashedRegions.contains) == true
    }
    let sentence = "You restart the killed members in \(regionLabel)."
    return edits.map { WorldChange(time: time, sentence: sentence, edits: $0) }
  }

  /// Kills one member of each design in the selected region: in its first cluster with a running
  /// member there, the leader if possible.
  private func kill() throws(Refusal) -> WorldChange {
    var (edits, victims): ([[ScenarioEdit]], [String]) = ([], [])
    for (design, region) in try selectedRegions().enumerated() {
      let engine = runs[design].traced.engine
      let running = engine.members.indices.filter {
        engine.region(of: $0) == region && engine.members[$0].isUp
      }
      guard let first = running.first else {
        throw script.refusal(by: design, "the scenario has no running member in \(regionLabel)")
      }
      let cluster = engine.cluster(of: first)
      let leader = running.first { $0 == engine.groups[cluster].leader }
      let victim = leader ?? first
      let target: JSONNode = [
        "kind": "crash", "group": .string(engine.name(of: cluster)),
        "target": .string(engine.runtimes[victim].name),
      ]
      edits.append([.addFault(start + target)])
      victims.append((leader == nil ? "" : "the leader ") + runs[design].traced.label(of: victim))
    }
    return WorldChange(time: time, sentence: "You kill \(byDesign(victims)).", edits: edits)
  }

  /// Returns the one phrase of all designs, or else each with the name of its design.
  private func byDesign(_ phrases: [String]) -> String {
    if phrases.distinct.count == 1 { return phrases[0] }
    return zip(phrases, script.labels).map { "\($0) (\($1))" }.listed
  }

  // MARK: Requests

  /// The name of the object that keys write and read.
  private var object: String {
    let named = script.originals.flatMap(\.plan.namedObjects)
    return named.first?.text ?? Self.defaultObject
  }

  /// Returns the values of the puts of `object` in a design, without those that this change will
  /// discard.
  private func values(in design: Int) -> [String] {
    let ownCount = script.originals[design].stepEntries.count
    return runs[design].plan.steps.enumerated().compactMap { index, step in
      guard let request = step.request, request.subject == object else { return nil }
      if index >= ownCount, case .event(.at(let offset)) = step.start, .zero + offset >= time {
        return nil
      }
      return request.value
    }
  }

  private func put() throws(Refusal) -> WorldChange {
    let used = runs.indices.map(values)
    var number = used.map(\.count).reduce(0, max) + 1
    while used.contains(where: { $0.contains("v\(number)") }) { number += 1 }
    return try request(
      ["do": "put", "object": .string(object), "value": .string("v\(number)")],
      "You put \(object) = v\(number) from \(regionLabel).")
  }

  private func get() throws(Refusal) -> WorldChange {
    if let design = runs.indices.first(where: { values(in: $0).isEmpty }) {
      throw script.refusal(by: design, "there is nothing to read yet. Press p to put \(object)")
    }
    return try request(
      ["do": "get", "object": .string(object)], "You get \(object) from \(regionLabel).")
  }

  private func request(_ keys: JSONNode, _ sentence: String) throws(Refusal) -> WorldChange {
    let step = start + keys + ["from": regionName]
    let edits: [[ScenarioEdit]] = try selectedRegions().map { _ in [.addStep(step)] }
    return WorldChange(time: time, sentence: sentence, edits: edits)
  }

  // MARK: Distances

  /// Replaces the delays that earlier keys have set by ones that are twice or half as long.
  private func scaleDistances(by step: Int) throws(Refusal) -> WorldChange {
    try requireSeveralRegions()
    let exponent = script.distanceExponent(at: runs[0].time) + step
    guard Self.distanceExponents.contains(exponent) else {
      throw Refusal("The distances cannot be any \(step > 0 ? "longer" : "shorter").")
    }
    let earlier = try endings { design, fault in
      guard case .linkDelay = runs[design].plan.faults[fault.index].kind,
        let entry = script.scenarios[design].entry(ofFault: fault.index)
      else { return false }
      return entry >= script.originals[design].faultEntries.count
    }
    var edits = earlier ?? runs.map { _ in [] }
    for design in runs.indices where exponent != 0 {
      edits[design] += delays(in: runs[design].plan, exponent: exponent).map { .addFault($0) }
    }
    let factor = exponent > 0 ? "\(1 << exponent) times" : "1/\(1 << -exponent) of"
    let target = exponent == 0 ? "back to" : "to \(factor)"
    return WorldChange(
      time: time, sentence: "You set the distances \(target) their usual length.",
      edits: edits, distanceExponent: exponent)
  }

  /// Returns the faults that multiply the delay of every link by two to the power of `exponent`.
  private func delays(in plan: Plan, exponent: Int) -> [JSONNode] {
    let names: [JSONNode] = plan.regions.map { .string($0.name) }
    func delay(_ from: Int, _ to: Int) -> SimDuration {
      let usual = plan.links[from * names.count + to].oneWay
      return exponent > 0 ? usual * (1 << exponent) : usual / (1 << -exponent)
    }
    var faults: [JSONNode] = []
    for from in names.indices {
      for to in names.indices where to != from {
        let isSymmetric = delay(from, to) == delay(to, from)
        if isSymmetric, from > to { continue }
        let ends: JSONNode =
          isSymmetric
          ? ["between": .array([names[from], names[to]])] : ["from": names[from], "to": names[to]]
        let amount: JSONNode = ["oneWay": .string(delay(from, to).compactText)]
        faults.append(start + ["kind": "linkDelay"] + ends + amount)
      }
    }
    return faults
  }
}

extension ScenarioFault {
  /// Returns whether the fault is the loss of `region`, or a partition that names it.
  func disconnects(_ region: Int) -> Bool {
    switch kind {
    case .regionLoss(region): true
    case .partition(let inside, let outside, _):
      inside.contains(.region(region)) || !isolates && outside.contains(.region(region))
    default: false
    }
  }
}

extension SimTime {
  /// The first whole millisecond after this time.
  var nextMillisecond: SimTime { .zero + .milliseconds(nanoseconds / 1_000_000 + 1) }
}
