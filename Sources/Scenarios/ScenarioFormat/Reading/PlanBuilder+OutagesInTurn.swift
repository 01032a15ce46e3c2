import FedsimControlPlane
import FedsimJSON
import FedsimPlans
import FedsimRegions
import FedsimResults
import FedsimSimKernel

/// The values of a `regionLoss` fault's `region` that take down every failure domain with members,
/// one after the other.
package enum OutageRotation: String, CaseIterable, Sendable {
  case zones = "each zone"
  case regions = "each region"
  case providers = "each provider"
}

extension PlanBuilder {
  /// Returns the faults of each outage that `view` stands for, in the order of the regions; nil if
  /// it is an ordinary fault.
  func outagesInTurn(_ view: ObjectView) -> [[ScenarioFault.Kind]]? {
    guard view.text("kind") == "regionLoss", let name = view.text("region"),
      regionIndex[name] == nil, let rotation = OutageRotation(rawValue: name)
    else { return nil }
    let members = groups.flatMap(\.plan.members).filter { !$0.joinsLater }
    let used = Set(members.map(\.region)).sorted()
    switch rotation {
    case .regions: return used.map { [.regionLoss(region: $0)] }
    case .zones:
      return used.flatMap { region in
        Set(members.filter { $0.region == region }.map(\.zone)).sorted().map { zone in
          [.kubernetes(KubernetesFault(.zone(region: region, zone: zone), .powerLoss))]
        }
      }
    case .providers:
      // A site of the user's own fails independently, so it counts as a provider.
      let providers = regions.map { $0.catalogued?.provider.title ?? $0.name }
      var seen: Set<String> = []
      return used.map { providers[$0] }.filter { seen.insert($0).inserted }.map { provider in
        regions.indices.filter { providers[$0] == provider }.map { .regionLoss(region: $0) }
      }
    }
  }

  /// Lengthens the run so that every outage in turn has its full interval. Returns false after
  /// reporting that the run would be too long or have too many faults.
  mutating func fitRunToOutagesInTurn() -> Bool {
    let rotations = root.views("faults").map { (view: $0, outages: outagesInTurn($0)) }
    guard rotations.contains(where: { $0.outages != nil }) else { return true }
    plan.hasImpliedDuration = true
    for case (let view, let outages?) in rotations {
      guard let first = view.duration("at"), let every = view.duration("every") else { continue }
      let end = first + every * Int64(outages.count)
      guard end.nanoseconds <= DurationRange.run.upperBound else {
        findings.add(
          .outOfRange, "the \(outages.count) outages do not fit into the longest possible run",
          at: view.caret("every"),
          label: "a run lasts at most \(durationText(DurationRange.run.upperBound))",
          help: "shorten \"every\"")
        return false
      }
      plan.duration = max(plan.duration, end)
    }
    let counts: [CountContribution] = rotations.map { view, outages in
      (Int128(outages?.joined().count ?? occurrenceCount(ofFault: view)), view.caret("every"))
    }
    return checkSizeLimit(counts, .faults)
  }

  /// Adds the faults of `outages`, which start at the interval that `view` gives. Its `id` refers
  /// to the first of them.
  mutating func readOutagesInTurn(_ outages: [[ScenarioFault.Kind]], _ view: ObjectView) {
    let value = quoted(view.text("region") ?? "")
    for key in ["when", "times"] { rejectIfSet(key, in: view, "cannot be used with \(value)") }
    guard let first = view.duration("at"), let length = view.duration("for"),
      let every = view.duration("every")
    else {
      guard ["at", "for", "every"].contains(where: { view.node[$0] == nil }) else { return }
      findings.add(
        .missingKey, "\(value) needs \"at\", \"for\" and \"every\"", at: view.caret("region"),
        help: "for example, \"at\": \"20s\", \"for\": \"45s\", \"every\": \"75s\"")
      return
    }
    guard length < every else {
      findings.add(
        .conflictingKeys, "the next outage would begin before the cluster can recover",
        at: view.caret("every"), label: "each lasts \(durationText(length.nanoseconds))",
        help: "make \"every\" longer than \"for\"")
      return
    }
    rejectDuplicateID(view, among: faults)
    var draft = EventDraft(read(ScenarioSchema.faultKeys, from: view), view, dependency: nil)
    for (turn, kinds) in outages.enumerated() {
      for kind in kinds {
        (draft.plan.kind, draft.plan.text) = (kind, faultText(kind))
        draft.plan.start = .at(first + every * Int64(turn))
        faults.append(draft)
        draft.id = nil
      }
    }
  }
}
