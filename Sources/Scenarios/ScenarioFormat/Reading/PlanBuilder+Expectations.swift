import FedsimJSON
import FedsimPlans

extension PlanBuilder {
  mutating func readExpectations() {
    var context = ExpectContext(
      regions: regions.map(\.name), groups: groups.map(\.plan.name), loads: loads,
      hasFederation: federation != nil, hasFault: !faults.isEmpty, duration: duration)
    context.steps = steps.map(\.plan) + defaultRollouts
    context.services = services.map(\.name)
    var withLoads = plan
    withLoads.loads = loads
    context.hasDatabase = withLoads.hasDatabase
    context.isComplete =
      findings.errorCount == 0
      || loads.count { $0.apiServerZone == nil } >= root.views("load").count
    for view in root.views("expect") {
      let (line, column) = view.node.span.origin == .file ? locate(view.node.span) : (0, 0)
      var decoder = ExpectationDecoder(findings: findings, context: context)
      let rules = decoder.rules(view, line: line, column: column)
      findings = decoder.findings
      for rule in rules {
        plan.rules.append(read(ScenarioSchema.expectationKeys, from: view, onto: rule))
      }
    }
  }
}
