import FedsimControlPlane
import FedsimPlans
import FedsimResults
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

  /// Declares the services that steps export, so that any load or fault may name them.
  mutating func readServiceSteps() {
    var reader = ServiceStepReader(stepPlaces, root: root)
    serviceRequests = reader.requests(&findings)
    federation?.services = reader.services
  }

  mutating func readSteps() {
    var objects = ObjectStepReader(stepPlaces)
    var views: [ObjectView] = []
    for (position, view) in root.views("steps").enumerated() {
      let kind: StepPlan.Kind? =
        switch view.choice("do") as ObjectAction? {
        case let action? where action.isOfService: serviceRequests[position].map { .request($0) }
        case let action?: objects.request(action, view, &findings).map { .request($0) }
        case nil: stepKind(view, newcomers[position])
        }
      guard let kind, let (start, after) = readStart(of: view) else { continue }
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
      views.append(view)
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
    checkRequests(of: views, objects)
  }

  /// Checks the requests of the steps `views` against each other, and adds their expectations.
  private mutating func checkRequests(of views: [ObjectView], _ objects: ObjectStepReader) {
    let requests = views.enumerated().compactMap { index, view in
      steps[index].plan.request.map {
        ObjectStepReader.Step(index: index, view: view, request: $0, start: start(ofStep: index))
      }
    }
    // A step or a conflict rule that could not be read would make the others look wrong.
    let lacksRule =
      federation != nil && federation?.conflicts == nil
      && root.view("federation")?.has("conflicts") == true
    if views.count == root.views("steps").count, !lacksRule {
      objects.check(requests.filter { $0.request.service == nil }, &findings)
    }
    let services = ServiceStepReader(stepPlaces, root: root)
    for step in requests {
      guard let returns = step.returns else { continue }
      let answer = step.request.service.map { services.answer(returns, of: $0, &findings) }
      if let rule = step.rule(expecting: answer, locate: locate) { plan.rules.append(rule) }
    }
  }
}
