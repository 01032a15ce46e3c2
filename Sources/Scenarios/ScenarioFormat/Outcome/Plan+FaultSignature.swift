import FedsimJSON
import FedsimPlans
import FedsimSimKernel

extension Plan {
  /// The faults and the steps that destroy members, as text that does not depend on their names,
  /// their order or the way in which they are written. It leaves out what they hit in this design.
  var faultSignature: String {
    var unnamed = self
    if groups.count == 1 { unnamed.groups[0].name = "" }
    for index in faults.indices { unnamed.faults[index].text = "" }
    for index in steps.indices { unnamed.steps[index].text = "" }
    let resolved = ResolvedPlan(plan: unnamed, omitsDefaults: true)
    let nodes =
      unnamed.faults.map { resolved.write(ScenarioSchema.faultKeys, $0) }
      + unnamed.steps.filter(\.isMishap).map { resolved.write(ScenarioSchema.stepKeys, $0) }
    return nodes.map { $0.text(.compact) }.sorted().joined(separator: "\n")
  }
}
