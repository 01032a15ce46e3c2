import FedsimSimKernel

// The faults of a run that a test drives. Each begins at once, and lasts until the test ends it.
extension SteppedWorld {
  package var ineffectiveFaults: [Fault] {
    trial.faults.faults.filter { !world.faults.effective.contains($0.id) }
  }

  package func problem(with fault: Fault) -> String? {
    if let problem = trial.problems(of: fault).first { return problem }
    let hasBurst = fault.kind == .cut && fault.number(.count) > 0
    if fault.target == .trigger || fault.number(.moment) != 0 || hasBurst {
      return "triggers, moments and bursts of requests exist only in the trials of simulate"
    }
    if fault.hasNoAmount {
      let amounts = fault.kind.rule.numbers.map(\.parameter).filter(\.isAmount)
      return "does nothing without an amount; give "
        + amounts.map { "." + $0.rawValue }.joined(separator: " or ") + " in numbers"
    }
    let takesWords = [FaultKind.filter, .crashAtStep, .admin, .upgrade].contains(fault.kind)
    if !takesWords, !fault.words.isEmpty { return "takes no words" }
    var options = world.options[0]
    if fault.kind == .upgrade, !Node.set(fault.words[0], to: fault.number(.value), in: &options) {
      return "the protocol has no option named \(fault.words[0])"
    }
    return problem(withTargetOf: fault)
  }

  private func problem(withTargetOf fault: Fault) -> String? {
    let nodes = world.resolve(fault.target, trigger: nil)
    if fault.target == .leader, nodes.isEmpty || world.lacksElectedLeader(nodes) {
      return "targets the leader, but no running node has been one"
    }
    guard fault.kind.rule.subject == .links else { return nodes.isEmpty ? "targets no node" : nil }
    let links = trial.links(of: fault.target, nodes: nodes, direction: fault.number(.direction))
    return links.allSatisfy(\.isEmpty) ? "targets no link" : nil
  }

  func inject(_ fault: Fault) {
    var fault = fault
    let nodes = world.resolve(fault.target, trigger: nil).nodes
    if fault.target == .leader { fault.target = .nodes(nodes) }
    switch fault.kind {
    case .crash:
      // Each node gets a fault of its own, because each has its own restart.
      for node in nodes {
        fault.target = .nodes([node])
        begin(fault)
        keepDown(node)
      }
      return
    case .restart: for node in nodes where world.nodes[node.index] == nil { endCrash(of: node) }
    case .admin: addOperator()
    // Without a duration, an overload would end by itself after a second.
    case .overload: fault.duration = .seconds(3_600)
    default: break
    }
    begin(fault)
  }

  func isolate(_ group: [NodeID]) {
    let others = world.nodes.indices.map { NodeID($0) }.filter { !group.contains($0) }
    begin(Fault(.cut, group.count == 1 ? .nodes(group) : .groups([group, others])))
  }

  func crash(_ node: NodeID) {
    if world.nodes[node.index] != nil { begin(Fault(.crash, .nodes([node]))) }
    keepDown(node)
  }

  func start(_ node: NodeID) {
    endCrash(of: node)
    world.startIfDown(node, world.machines[node.index].starts)
  }

  func heal() {
    for (index, fault) in trial.faults.faults.enumerated() {
      guard fault.kind != .crash, !world.faults.calledOff.contains(index) else { continue }
      world.faults.calledOff.append(index)
      let isActive = world.faults.active.contains { $0.fault.id == fault.id }
      if isActive || fault.kind == .overload { recordEnd(ofFaultAt: index) }
      world.end(index)
    }
    world.disarmFaults(sparing: .first(trial.nodes))
  }

  private func begin(_ fault: Fault) {
    var fault = fault
    let index = trial.faults.faults.count
    (fault.id, fault.start) = (index + 1, .at(now))
    world.trial.faults.faults.append(fault)
    world.faults.begun.append(false)
    world.begin(index, trigger: nil)
  }

  private func keepDown(_ node: NodeID) {
    world.keptDown.insert(node)
    world.halted.remove(node)
  }

  /// Lets `node` start again, and gives the crashes that have kept it down their duration.
  private func endCrash(of node: NodeID) {
    world.keptDown.remove(node)
    for (index, fault) in trial.faults.faults.enumerated()
    where fault.kind == .crash && fault.target == .nodes([node]) && fault.duration == nil {
      recordEnd(ofFaultAt: index)
    }
  }

  private func recordEnd(ofFaultAt index: Int) {
    guard case .at(let start) = trial.faults.faults[index].start else { return }
    let duration = now - start
    world.trial.faults.faults[index].duration = duration
  }

  /// Adds the client that sends the commands of `admin` faults, unless it exists.
  private func addOperator() {
    guard !world.clients.contains(where: { $0.script.id == OperationRecord.operatorClient }) else {
      return
    }
    world.clients.append(.operator)
  }
}

extension Fault {
  /// Creates a fault to which a `SteppedWorld` gives its ID and its start.
  package init(
    _ kind: FaultKind, _ target: FaultTarget, numbers: FaultNumbers = [:], words: [String] = []
  ) {
    self.init(id: 0, kind, target, at: .at(.zero), numbers: numbers, words: words)
  }
}

extension FaultParameter {
  /// Whether it is a duration or a rate.
  fileprivate var isAmount: Bool { rawValue.hasSuffix("Ns") || rawValue.hasSuffix("PPM") }
}
