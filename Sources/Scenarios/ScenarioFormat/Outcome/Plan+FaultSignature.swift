import FedsimJSON
import FedsimPlans
import FedsimSimKernel

extension Plan {
  /// The faults and the steps that destroy members, as text that does not depend on their names,
  /// their order or the way in which they are written. It leaves out what they hit in this design.
  var faultSignature: String {
    var unnamed = self
    if groups.count == 1 { unnamed.groups[0].name = "" }
    for index in faults.indices {
      (unnamed.faults[index].text, unnamed.faults[index].kind) = ("", canonical(faults[index].kind))
    }
    for index in steps.indices { unnamed.steps[index].text = "" }
    let resolved = ResolvedPlan(plan: unnamed, omitsDefaults: true)
    let nodes =
      unnamed.faults.map { resolved.write(ScenarioSchema.faultKeys, $0) }
      + unnamed.steps.filter(\.isMishap).map { resolved.write(ScenarioSchema.stepKeys, $0) }
    return nodes.map { $0.text(.compact) }.sorted().joined(separator: "\n")
  }

  /// Returns `kind` with its sides in the order of their names, unless it has a direction.
  private func canonical(_ kind: ScenarioFault.Kind) -> ScenarioFault.Kind {
    typealias Side = [ScenarioFault.Endpoint]
    func name(_ endpoint: ScenarioFault.Endpoint) -> String {
      switch endpoint {
      case .region(let region): regions[region].name
      case .member(let group, let member): groups[group].members[member].name
      }
    }
    func ordered(_ from: Side, _ to: Side, _ bothWays: Bool) -> (Side, Side) {
      let sides = [from, to].map { $0.sorted { name($0) < name($1) } }
      let isReversed = bothWays && sides[1].map(name).lexicographicallyPrecedes(sides[0].map(name))
      return isReversed ? (sides[1], sides[0]) : (sides[0], sides[1])
    }
    switch kind {
    case .partition(let from, let to, let bothWays):
      let (from, to) = ordered(from, to, bothWays)
      return .partition(from: from, to: to, bothWays: bothWays)
    case .memberLoss(let from, let to, let loss, let bothWays):
      let (from, to) = ordered(from, to, bothWays)
      return .memberLoss(from: from, to: to, partsPerMillion: loss, bothWays: bothWays)
    case .linkLoss(let from, let to, let loss, true) where regions[to].name < regions[from].name:
      return .linkLoss(from: to, to: from, partsPerMillion: loss, bothWays: true)
    case .linkDelay(let from, let to, let delay, true) where regions[to].name < regions[from].name:
      return .linkDelay(from: to, to: from, oneWay: delay, bothWays: true)
    case .crash, .regionLoss, .linkDelay, .linkLoss, .pause, .slowDisk, .transferLeader, .endpoints,
      .overreach, .kubernetes:
      return kind
    }
  }
}
