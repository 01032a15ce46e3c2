/// The run of a `TestCluster`, and the actions that have led to its present state. Replaying them
/// gives a copy of the run, or the trace of a failure.
final class ClusterScript<Node: SimulatedNode> {
  /// A point of a run, between two events.
  private struct Position {
    let events: UInt64
    let time: SimTime
  }

  private let setup: ScriptSetup<Node>
  private var run: any SteppedRun<Node>
  private var actions: [(action: ClusterAction, position: Position)] = []
  /// The impossible action that the next step must report, because the action could not throw.
  private var problem: String?
  /// The error that has ended the run.
  private var failure: (any Error)?

  init(_ setup: ScriptSetup<Node>) {
    self.setup = setup
    run = setup.start(recording: false)
  }

  /// Warns of the faults that a mistyped word may have kept from having any effect.
  deinit {
    for fault in run.ineffectiveFaults where fault.kind == .filter || fault.kind == .crashAtStep {
      Surroundings.announce("\(setup.site.key): \(fault) had no effect")
    }
  }

  var state: ClusterState<Node> { state(recordingAccessIn: nil) }

  private func state(recordingAccessIn access: StateAccess?) -> ClusterState<Node> {
    ClusterState(run.nodes, memberCount: setup.trial.members, now: run.now, access: access)
  }

  /// The nodes whose handler is waiting for a blocking sync.
  private var blockedNodes: [NodeID] {
    let nodes = run.nodes
    return nodes.indices.filter { nodes[$0]?.isInBlockingSync == true }.map { NodeID($0) }
  }

  /// Returns a line break and a description for each running node. Without `describe`, it shows
  /// what the subject has chosen, if anything.
  private func nodeLines(showing describe: ((Node) -> Any)?) -> String {
    state.lines(showing: describe ?? SubjectPreparation<Node>.ofSubject?.describe)
  }

  /// Returns the site of a step in the same test.
  func site(_ fileID: String, _ line: Int) -> TestSite {
    var site = setup.site
    (site.fileID, site.line) = (fileID, line)
    return site
  }

  func copy() -> ClusterScript {
    let copy = ClusterScript(setup)
    replay(on: copy.run)
    (copy.actions, copy.problem, copy.failure) = (actions, problem, failure)
    return copy
  }

  // MARK: Steps

  /// Carries out `action`, or remembers why it is impossible.
  func perform(_ action: ClusterAction) {
    guard failure == nil, problem == nil, !run.hasEnded else { return }
    if let found = setup.problem(with: action) { return reject(found) }
    if case .inject(let fault) = action, let found = run.problem(with: fault) {
      return reject("inject(.\(fault.kind.rawValue)): \(found)")
    }
    actions.append((action, Position(events: run.events, time: run.now)))
    run.perform(action)
  }

  /// Makes the next step throw `reason`, and prints it, because the test may end without one.
  private func reject(_ reason: String) {
    problem = reason
    Surroundings.announce("\(setup.site.key): \(reason)")
  }

  /// Runs for `duration`, or only until `isDone` returns true. Returns whether it did.
  @discardableResult func advance(by duration: SimDuration, _ site: TestSite, isDone: () -> Bool)
    throws -> Bool
  {
    try check(site, rejecting: duration.problem(as: "the time to run"))
    let end = run.now + duration
    while !isDone() {
      guard run.handleNextEvent(by: end) else {
        run.skip(to: end)
        return isDone()
      }
      if run.hasEnded { try check(site) }
    }
    return true
  }

  /// Runs until `condition` holds, and throws if that takes longer than `limit`.
  func advance(
    until condition: (ClusterState<Node>) -> Bool, within limit: SimDuration,
    showing describe: ((Node) -> Any)?, _ site: TestSite
  ) throws {
    var verdict = ClaimVerdict.isFalse
    func holds() -> Bool {
      verdict = judge(condition)
      return verdict == .holds
    }
    if try advance(by: limit, site, isDone: holds) { return }
    // A sync that is in flight at the deadline hides its node, so the run waits for its end.
    if case .blocked(var stuck) = verdict {
      try advance(by: Self.longestSync, site) {
        let blocked = blockedNodes
        stuck.removeAll { !blocked.contains($0) }
        return blocked.isEmpty
      }
      if holds() { return }
      if !stuck.isEmpty { verdict = .blocked(stuck) }
    }
    let deadline = limit == .zero ? "" : " within \(limit)"
    let finding = Finding(
      .liveness, Finding.userInvariant, site: "run(until:)",
      "the condition of run(until:) did not hold" + deadline + verdict.explanation
        + nodeLines(showing: describe), at: run.now, nodes: state.ids)
    throw counterexample(finding, site)
  }

  /// The time after a deadline for which `advance(until:)` waits for blocking syncs to end.
  private static var longestSync: SimDuration { .seconds(1) }

  /// Judges `condition` in the present state, which must hide no node that it speaks of.
  private func judge(_ condition: (ClusterState<Node>) -> Bool) -> ClaimVerdict {
    let blocked = blockedNodes
    guard blocked.isEmpty else { return .blocked(blocked) }
    let access = StateAccess()
    let state = state(recordingAccessIn: access)
    guard !state.isEmpty else { return .noNodes }
    guard condition(state) else { return .isFalse }
    let halted = run.haltedNodes
    return access.hasIterated && !halted.isEmpty ? .omitsHalted(halted) : .holds
  }

  /// Sends a request, and returns its response; nil if none arrived in time.
  func send(_ command: ClientCommand, to node: NodeID, timeout: SimDuration?, _ site: TestSite)
    throws -> ClientReply?
  {
    let timeout = timeout ?? setup.configuration.load.timeout
    let action = ClusterAction.send(command, to: node, timeout: timeout)
    try check(site, rejecting: setup.problem(with: action))
    // A request that began at the instant of the last response would count as concurrent with it.
    if case .answered(_, at: run.now)? = run.history.last?.ending {
      try advance(by: SimDuration(nanoseconds: 1), site) { false }
    }
    perform(action)
    try advance(by: timeout, site) { !run.awaitsReply(from: node) }
    // Only a response can make the history inconsistent.
    guard let reply = run.lastReply(from: node) else { return nil }
    let soFar = RunResult(
      verdict: .pass, digest: run.digest, events: run.events, endedAt: run.now,
      history: run.history, recovery: .notTried, counts: RunCounts(), trace: [])
    failure = error(for: setup.runner.judge.verdict(of: soFar, setup.trial), site)
    try check(site)
    return reply
  }

  // MARK: Failures

  /// Throws if the run has failed, if an earlier action was impossible, or if there is a
  /// `rejection` of the present step.
  private func check(_ site: TestSite, rejecting rejection: String? = nil) throws {
    if failure == nil, run.hasEnded {
      // Concluding a run that has reached a limit continues it, so only a replay is concluded.
      let replayed = setup.start(recording: false)
      replay(on: replayed)
      let verdict = replayed.conclude().verdict
      failure =
        error(for: verdict, site) ?? counterexample(NondeterminismFinder.unexplained, site)
    }
    if let failure { throw failure }
    guard let text = problem ?? rejection else { return }
    problem = nil
    throw InvalidTrial(problems: ["\(site.fileID):\(site.line): \(text)"])
  }

  private func error(for verdict: RunVerdict, _ site: TestSite) -> (any Error)? {
    switch verdict {
    case .pass, .unavailableByDesign: nil
    case .violation(let finding): counterexample(finding, site)
    case .undecided(let reason): UndecidedRuns(site: site, runs: [(setup.trial.seed, reason)])
    }
  }

  /// Returns the report of `finding`, with the trace of the run so far.
  func counterexample(_ finding: Finding, _ site: TestSite) -> Counterexample {
    var example = recordedExample(finding, site)
    example.tracePath = setup.surroundings.keepTrace(of: example)
    return example
  }

  /// The state of the nodes, the faults and the diagram of the run so far.
  var description: String {
    let blocked = blockedNodes.map { "\n\($0): in a blocking sync" }.joined()
    let down = run.nodes.indices.filter { run.nodes[$0] == nil }.map { "\n\(NodeID($0)): down" }
    let heading = "TestCluster at \(run.now.text)"
    // A report needs a finding, of which this one uses only the time and the nodes.
    let present = Finding(
      .liveness, Finding.userInvariant, site: "", heading, at: run.now,
      nodes: run.nodes.indices.map { NodeID($0) })
    let report = FailureReport(recordedExample(present, setup.site))
    return heading + nodeLines(showing: nil) + blocked + down.joined() + "\n" + report.runSoFar
  }

  private func recordedExample(_ finding: Finding, _ site: TestSite) -> Counterexample {
    let recorded = setup.start(recording: true)
    replay(on: recorded)
    let isReproduced = recorded.digest == run.digest
    var result = recorded.conclude()
    result.verdict = .violation(finding)
    var trial = run.trial
    trial.duration = max(SimDuration(nanoseconds: 1), run.now - .zero)
    var example = Counterexample(finding: finding, trial: trial, result: result, site: site)
    example.seed = nil
    example.isScripted = true
    example.electionTimeout = setup.configuration.prepared?.timescale
    if !isReproduced {
      example.remarks.append("the nodes are not deterministic, so the diagram shows another run")
    }
    return example
  }

  /// Brings a new run to the present position of this one.
  private func replay(on other: any SteppedRun<Node>) {
    func advance(to position: Position) {
      while other.events < position.events, other.handleNextEvent(by: position.time) {}
      other.skip(to: position.time)
    }
    for (action, position) in actions {
      advance(to: position)
      other.perform(action)
    }
    advance(to: Position(events: run.events, time: run.now))
  }
}
