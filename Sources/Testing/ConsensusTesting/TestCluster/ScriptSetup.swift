/// The validated settings of a `TestCluster`, from which any number of runs can start.
struct ScriptSetup<Node: SimulatedNode> {
  let site: TestSite
  let surroundings: Surroundings
  let configuration: SimulationConfiguration
  let runner: TrialRunner
  /// The trial before the first step: it has no faults or clients, and never heals.
  let trial: Trial

  init(
    _ options: Node.Options, _ given: SimulationConfiguration, seed: UInt64,
    invariants: [ClusterInvariant<Node>], _ site: TestSite
  ) throws {
    var problems = given.problems(runs: 0)
    for name in invariants.filter({ $0.delay != nil }).map(\.name) {
      problems.append(
        "\"\(name)\" is an eventually invariant; in a TestCluster, use run(until:within:)")
    }
    guard problems.isEmpty else { throw InvalidTrial(problems: problems) }

    let table = given.regions?.table(seed: seed)
    var configuration = table.map(given.fitted) ?? given
    let members = configuration.members.lowerBound
    var trial = Trial(
      seed: seed, nodes: members + given.spares, members: members, budget: given.budget,
      duration: .seconds(3_600), healing: nil, eventLimit: given.eventLimit)
    table?.place(&trial)
    problems = trial.problems
    problems += given.settingsForRandomTrials(in: trial).map {
      "\($0) has no effect in a TestCluster, whose test states each fault, request and deadline"
    }
    guard problems.isEmpty else { throw InvalidTrial(problems: problems) }

    // A test may show a cluster that is slow or has no leader. X3 is the only safety invariant
    // among the time limits.
    configuration.checks.remove(.recovers)
    configuration.disabledInvariants += TimeLimit.allCases.filter { $0 != .sessionLifetime }
      .map(\.code)
    var options = options
    SubjectPreparation<Node>.ofSubject?.adaptToScript(&options)
    self.site = site
    surroundings = try .current()
    self.configuration = configuration
    runner = TrialRunner.of(Node.self, options: options, configuration, invariants: invariants)
    self.trial = given.restricting(trial)
  }

  /// Returns a new run, which has handled no event yet.
  func start(recording: Bool) -> any SteppedRun<Node> {
    let run = try? runner.start?(trial, Attendance(isRecorded: recording))
    guard let run = run as? any SteppedRun<Node> else {
      preconditionFailure("a valid trial without options always starts")
    }
    return run
  }

  /// Returns the reason why `action` is impossible in this cluster; nil if it is possible.
  func problem(with action: ClusterAction) -> String? {
    switch action {
    case .heal, .inject: return nil
    case .crash(let node), .start(let node): return problem(withNodes: [node])
    case .isolate(let group):
      if let problem = problem(withNodes: group) { return problem }
      let count = NodeSet(group).count
      guard count == 0 || count == trial.nodes else { return nil }
      return "isolate has \(count) of \(trial.nodes) nodes, so it cuts no link"
    case .send(let command, let node, let timeout):
      var nodes = [node]
      if case .admin(_, let other, _) = command { nodes.append(other) }
      return problem(withNodes: nodes) ?? timeout.problem(as: "the timeout")
        ?? SubjectPreparation<Node>.ofSubject?.problemWithRequest(command)
    }
  }

  private func problem(withNodes nodes: [NodeID]) -> String? {
    nodes.first { $0.index >= trial.nodes }.map {
      "there is no node \($0), which is NodeID(\($0.index)); the cluster has NodeID(0) to "
        + "NodeID(\(trial.nodes - 1))"
    }
  }
}

extension SimulationConfiguration {
  /// Returns the names of the changed settings that only generated trials have.
  fileprivate func settingsForRandomTrials(in trial: Trial) -> [String] {
    let defaults = defaults
    var usualLoad = defaults.load
    usualLoad.timeout = load.timeout
    let hasOwnFaultKinds =
      faultKinds.filter { !FaultKind.diskErrors.contains($0) } != FaultKind.defaults
    let settings: [(name: String, isChanged: Bool)] = [
      ("source", hasOwnSource), ("commands", !commands.isEmpty), ("faultKinds", hasOwnFaultKinds),
      ("maximumFaults", maximumFaults != defaults.maximumFaults), ("downLimit", downLimit != nil),
      ("clients", clients != defaults.clients), ("load, except its timeout,", load != usualLoad),
      ("duration", duration != defaults.duration), ("requiredPoints", !requiredPoints.isEmpty),
      ("recoveryLimit", recoveryLimit != defaults.recoveryLimit),
    ]
    let limits = ownLimits(in: trial).filter { $0 != .sessionLifetime }
    return settings.filter(\.isChanged).map(\.name) + limits.map(\.rawValue)
  }
}
