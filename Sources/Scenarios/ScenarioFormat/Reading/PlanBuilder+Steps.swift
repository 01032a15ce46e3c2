import FedsimControlPlane
import FedsimPlans
import FedsimSimKernel

extension PlanBuilder {
  /// Declares the members and Deployments that steps add, so that any fault or step may name them.
  mutating func readNewMembers() {
    for view in root.views("steps") { newcomers.append(newMembers(of: view)) }
    for isDelivered in [true, false] {
      for view in root.views("steps") where view.text("do") == "createDeployment" {
        guard let name = view.text("name"), (route(of: view) != .direct) == isDelivered else {
          continue
        }
        createdDeployments[name] = createdDeployments[name] ?? createdDeployments.count
      }
      if isDelivered { deliveredDeploymentCount = createdDeployments.count }
    }
  }

  mutating func readSteps() {
    for (view, newcomers) in zip(root.views("steps"), newcomers) {
      guard let kind = stepKind(view, newcomers), let (start, after) = readStart(of: view) else {
        continue
      }
      var plan = read(ScenarioSchema.stepKeys, from: view)
      (plan.kind, plan.start) = (kind, .event(start))
      if case .deployment(_, _, let change) = kind {
        plan.route = route(of: view)
        plan.furtherRollouts = Array(rollouts(view, change.action).dropFirst())
        if plan.route != .direct, !view.has("timeout") { plan.patience = self.plan.duration }
      }
      if !view.has("timeout") { plan.patience = plan.patience + plan.preparation }
      plan.text = view.text("id") ?? stepText(plan)
      if let after, !after.isOnStep {
        guard let fault = index(of: after) else { continue }
        plan.start = .event(.afterFault(fault, delay: after.delay))
      }
      rejectDuplicateID(view, among: steps)
      steps.append(EventDraft(plan, view, dependency: after?.isOnStep == true ? after : nil))
      if plan.isRecovery, root.node("federation") != nil {
        findings.add(
          .conflictingKeys, "restoreSnapshot and forceNewCluster cannot be used in a federation",
          at: view.caret("do"),
          help: "other clusters would see its revisions go backward, which fedsim does not model")
      }
    }
    for case (let step, .afterStep(let other, let delay)) in resolveStartDependencies(
      steps.map(\.dependency))
    {
      steps[step].plan.start = .afterStep(other, delay: delay)
    }
    for case (let fault, let after?) in faults.map(\.dependency).enumerated() where after.isOnStep {
      guard let step = index(of: after) else { continue }
      if case .event(.afterFault(fault, _)) = steps[step].plan.start {
        findings.add(.conflictingKeys, "the fault and the step wait for each other", at: after.span)
      }
      faults[fault].plan.start = .afterStep(step, delay: after.delay)
    }
  }
}
