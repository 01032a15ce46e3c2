/// Runs trials of one subject with one set of options, and judges them.
///
/// It is a function of the trial alone; campaigns, shrinkers and replays all call it.
public struct TrialRunner {
  @usableFromInline let body: (Trial, Attendance) throws(InvalidTrial) -> RunResult
  /// Returns a `SteppedRun` of the trial, which has handled no event yet; nil without a world.
  @usableFromInline let start: ((Trial, Attendance) throws(InvalidTrial) -> AnyObject)?
  @usableFromInline let judge: Judge
  /// Name of the subject's type, for files of failing trials.
  public let subject: String
  @usableFromInline let invariants: InvariantTraits

  @inlinable init(
    judge: Judge, subject: String = "", invariants: InvariantTraits = InvariantTraits(),
    body: @escaping (Trial, Attendance) throws(InvalidTrial) -> RunResult,
    start: ((Trial, Attendance) throws(InvalidTrial) -> AnyObject)? = nil
  ) {
    self.judge = judge
    self.subject = subject
    self.invariants = invariants
    self.body = body
    self.start = start
  }

  /// A runner for `subject`. It checks `invariants` beside the built-in ones.
  @inlinable public static func of<Node: SimulatedNode>(
    _ subject: Node.Type, options: Node.Options, _ configuration: SimulationConfiguration,
    invariants: [ClusterInvariant<Node>] = []
  ) -> TrialRunner {
    if let own = prepared(options: options, configuration, invariants: invariants) { return own }
    return withUsualObservers(subject, options: options, configuration, invariants: invariants)
  }

  /// Returns a runner whose observers check the built-in invariants that `configuration` selects.
  @inlinable package static func withUsualObservers<Node: SimulatedNode>(
    _ subject: Node.Type, options: Node.Options, _ configuration: SimulationConfiguration,
    invariants: [ClusterInvariant<Node>]
  ) -> TrialRunner {
    func runner<Observer: WorldObserver>(_ observer: @escaping (Trial) -> Observer) -> TrialRunner {
      of(subject, options: options, configuration, invariants: invariants, watchedBy: observer)
    }
    let builtIn =
      configuration.budget == .beyond ? [] : configuration.enabled(configuration.checks.invariants)
    let pledges = configuration.enabled(configuration.checks.extendedInvariants)
    let enabled = configuration.enabled(Invariant.allCases)
    let bound = configuration.clockBound
    let limits = configuration.steadyStateLimits ?? { _ in SteadyStateLimits() }
    let isPledged = configuration.budget != .beyond && !pledges.isEmpty
    let hasStore = configuration.checks.contains(.store)
    guard !builtIn.isEmpty || isPledged || hasStore else { return runner { _ in NoObserver() } }
    func safety(_ trial: Trial) -> RaftInvariants {
      RaftInvariants(
        trial, clockBound: bound, only: builtIn, pledges: pledges, limits: limits(trial))
    }
    guard configuration.checks.contains(.recovers), let deadline = configuration.electionDeadline
    else {
      return hasStore
        ? runner { BothObservers(safety($0), StoreOracle(only: enabled)) } : runner(safety)
    }
    func both(_ trial: Trial) -> BothObservers<RaftInvariants, LivenessInvariants> {
      BothObservers(
        safety(trial), LivenessInvariants(trial, deadline: deadline(trial), only: enabled))
    }
    return hasStore ? runner { BothObservers(both($0), StoreOracle(only: enabled)) } : runner(both)
  }

  /// A runner for `subject` whose runs are watched by observers of one's own.
  @inlinable public static func of<Node: SimulatedNode, Observer: WorldObserver>(
    _ subject: Node.Type, options: Node.Options, _ configuration: SimulationConfiguration,
    invariants: [ClusterInvariant<Node>] = [], watchedBy observer: @escaping (Trial) -> Observer
  ) -> TrialRunner {
    let stormDetector = configuration.stormDetector
    func makeWorld(_ trial: Trial, _ attendance: Attendance) throws(InvalidTrial) -> World<
      Node, Observer
    > {
      var world = try World(
        subject, trial, options: options, observer: observer(trial),
        recording: attendance.isRecorded,
        toldTo: attendance.listener)
      world.attend(logListener: attendance.logListener, isCalledOff: attendance.isCalledOff)
      world.watchForStorms(with: stormDetector)
      world.limitDownNodes(to: configuration.downLimit, timescale: configuration.timescale)
      world.install(invariants)
      return world
    }
    return TrialRunner(
      judge: Judge(configuration), subject: "\(Node.self)", invariants: InvariantTraits(invariants)
    ) { (trial, attendance) throws(InvalidTrial) in
      var world = try makeWorld(trial, attendance)
      return world.run()
    } start: { (trial, attendance) throws(InvalidTrial) in
      SteppedWorld(try makeWorld(trial, attendance))
    }
  }

  /// Returns this runner with another name for its subject.
  package func named(_ subject: String) -> TrialRunner {
    TrialRunner(judge: judge, subject: subject, invariants: invariants, body: body, start: start)
  }

  /// Runs `trial` and judges what came of it: the verdict is complete.
  public func run(_ trial: Trial, recording: Bool = false) throws(InvalidTrial) -> RunResult {
    judged(try unjudged(trial, Attendance(isRecorded: recording)), trial)
  }

  /// Makes a failing trial small in at most `limit` runs; nil if it does not fail.
  public func shrink(_ trial: Trial, limit: Int = 600) -> ShrunkTrial? {
    Shrinker.shrink(
      trial, limit: limit, story: { (try? run($0, recording: true).trace) ?? [] },
      run: { trial in
        guard case .violation(let finding)? = try? run(trial).verdict else { return nil }
        return TrialFailure(finding)
      })
  }

  /// Runs `trial`; the verdict is that of the observer alone.
  func unjudged(_ trial: Trial, _ attendance: Attendance) throws(InvalidTrial) -> RunResult {
    let problems = trial.problems
    guard problems.isEmpty else { throw InvalidTrial(problems: problems) }
    return try body(trial, attendance)
  }

  func judged(_ result: RunResult, _ trial: Trial) -> RunResult {
    var result = result
    result.verdict = judge.verdict(of: result, trial)
    return result
  }
}

/// What is asked of a run while it goes on.
@usableFromInline struct Attendance {
  @usableFromInline var isRecorded = false
  /// Hears of each step as it happens.
  @usableFromInline var listener: (@Sendable (TraceRecord) -> Void)?
  @usableFromInline var logListener: (@Sendable (String) -> Void)?
  @usableFromInline var isCalledOff: (() -> Bool)?
}

/// Adds to what the observer found in a run what clients saw, and whether they were served.
public struct Judge: Sendable {
  var checks: Checks
  var searchLimit: Int
  var historyCheck: (@Sendable ([OperationRecord]) -> Finding?)?

  public init(_ configuration: SimulationConfiguration) {
    checks = configuration.checks
    if configuration.disabledInvariants.contains(Invariant.l2.rawValue) { checks.remove(.recovers) }
    searchLimit = configuration.searchLimit
    historyCheck = configuration.historyCheck
  }

  /// A finding of the run stands; then what clients saw; then an exhausted budget; then recovery.
  public func verdict(of result: RunResult, _ trial: Trial) -> RunVerdict {
    if case .violation(let finding) = result.verdict {
      // Whoever loses what disks promised may stop; wrong answers are another matter.
      if finding.kind == .crash, trial.budget == .beyond, !trial.isQuorumSafe {
        return .unavailableByDesign(finding.message)
      }
      if finding.kind == .liveness, let reason = result.unavailability {
        return .unavailableByDesign(reason)
      }
      return result.verdict
    }
    if var finding = historyCheck?(result.history) {
      if finding.time == .zero { finding.time = result.endedAt }
      return .violation(finding)
    }
    if checks.contains(.linearizable), let verdict = linearizability(result) { return verdict }
    if case .undecided = result.verdict { return result.verdict }
    if checks.contains(.recovers), case .stalled(let clients) = result.recovery {
      return stalled(clients, result, trial)
    }
    return .pass
  }

  /// Nil if the history is linearizable.
  private func linearizability(_ result: RunResult) -> RunVerdict? {
    var history = keyedHistory(result.history)
    let claimsOrder = checks.contains(.logIndices) && history.contains { $0.logIndex != nil }
    if !claimsOrder, GreedyLinearizer.findsLinearization(history, budget: searchLimit) {
      return nil
    }
    // Reports call clients as diagrams do.
    for i in history.indices { history[i].client %= ClientScript.limit + 1 }
    let check = RegisterHistoryCheck.run(on: &history, budget: searchLimit)
    switch check.verdict {
    case .violation(let violation):
      let culprit = history[violation.culprit]
      let time = SimTime(nanoseconds: culprit.returnedAt ?? result.endedAt.nanoseconds)
      var finding = Finding(
        .client, "Linearizability", site: culprit.input.siteName,
        Self.explainViolation(violation, history, records: result.history) + "\n"
          + violation.description,
        at: time)
      finding.operations = Self.involvedOperations(violation, history, records: result.history)
      return .violation(finding)
    case .unknown(let states):
      return .undecided("the linearizability search reached its limit after \(states) states")
    case .linearizable: break
    }
    if checks.contains(.logIndices), case .mismatch(let mismatch) = check.witness {
      return .violation(
        Finding(
          .client, "WitnessMismatch", site: "\(mismatch.reason)", mismatch.description,
          at: result.endedAt))
    }
    return nil
  }

  private func stalled(_ clients: [Int], _ result: RunResult, _ trial: Trial) -> RunVerdict {
    if let reason = result.unavailability { return .unavailableByDesign(reason) }
    if !trial.isQuorumSafe {
      return .unavailableByDesign(trial.budgetOffences.joined(separator: "; "))
    }
    let names = clients.map { "c\($0)" }.joined(separator: ", ")
    let limit = (result.endedAt - (.zero + trial.duration)).text
    let asked = clients.compactMap { client in
      result.askedNodes[client].flatMap {
        $0.isEmpty ? nil : "\nSince then, c\(client) asked \($0)."
      }
    }
    let late = trial.clients.first {
      clients.contains($0.id) && result.answeredLate.contains($0.id)
    }
    let hint = late.map {
      "\nResponses arrived after c\($0.id) timed out. Its timeout of \($0.timeout.text) may be "
        + "too short."
    }
    return .violation(
      Finding(
        .liveness, "L2", site: "client",
        "\(names) still had no response \(limit) after all faults had ended" + asked.joined()
          + (hint ?? ""),
        at: result.endedAt))
  }
}

extension ClientCommand {
  /// For signatures: what kind of call it is.
  var siteName: String {
    switch self {
    case .get: "get"
    case .put: "put"
    case .compareAndSwap: "cas"
    case .admin: "admin"
    case .custom: "custom"
    case .openSession: "session"
    }
  }
}
