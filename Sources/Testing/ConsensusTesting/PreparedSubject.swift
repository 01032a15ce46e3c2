/// A subject that brings its own settings and checks, as those of `ClusterTesting` do.
package protocol PreparedSubject: SimulatedNode {
  static var preparation: SubjectPreparation<Self> { get }
}

/// What `simulate` and `replay` do differently for a `PreparedSubject`.
package struct SubjectPreparation<Node: SimulatedNode> {
  package typealias RunnerFactory =
    (Node.Options, SimulationConfiguration, [ClusterInvariant<Node>]) -> TrialRunner

  /// The number of trials that a test runs by default.
  package var runs: Int
  /// Returns the default configuration, or throws if the options are invalid.
  package var configuration: (Node.Options) throws(InvalidTrial) -> SimulationConfiguration
  /// Returns the settings that the subject does not support.
  package var problems: (SimulationConfiguration) -> [String] = { _ in [] }
  /// Returns a runner with the subject's own observers; nil for the usual ones.
  package var runner: RunnerFactory?
  /// Returns a number that changes whenever a step changes what an invariant can read of a node.
  package var stateVersion: ((Node) -> UInt64)?
  /// Returns what a `TestCluster` shows of each node by default when a condition does not hold.
  package var describe: ((Node) -> Any)?
  /// Adapts the options to a `TestCluster`, in which the subject must do only what it is told.
  package var adaptToScript: (inout Node.Options) -> Void = { _ in }
  /// Returns the reason why a `TestCluster` cannot send a request; nil if it can.
  package var problemWithRequest: (ClientCommand) -> String? = { _ in nil }

  package init(
    runs: Int,
    configuration: @escaping (Node.Options) throws(InvalidTrial) -> SimulationConfiguration
  ) {
    self.runs = runs
    self.configuration = configuration
  }

  /// The preparation of `Node`; nil if it is not a `PreparedSubject`.
  static var ofSubject: Self? {
    func preparation<Subject: PreparedSubject>(of subject: Subject.Type) -> Self? {
      subject.preparation as? Self
    }
    guard let subject = Node.self as? any PreparedSubject.Type else { return nil }
    return preparation(of: subject)
  }
}

/// The parts of a configuration that a `PreparedSubject` sets, and that a test cannot change.
package struct SubjectTraits: Sendable {
  /// Adds what the subject needs to the trial of any source. The last argument says whether the
  /// trial measures latency without faults.
  package var completeTrial: @Sendable (inout Trial, SimulationConfiguration, Bool) -> Void = {
    _, _, _ in
  }
  /// Returns the sentences that explain the options of a failing trial.
  package var explainOptions: @Sendable (Trial) -> [String] = { _ in [] }
  /// The codes that `disabledInvariants` accepts besides those of Raft and its store.
  package var invariantCodes: [String] = []
  /// The checks that one would expect of the subject, but that it lacks with these options.
  package var missingChecks: [String] = []
}

extension SimulationConfiguration {
  /// Returns the default configuration of `subject`, as `configure` has changed it.
  @usableFromInline static func of<Node: SimulatedNode>(
    _ subject: Node.Type, options: Node.Options, _ configure: (inout Self) -> Void
  ) throws(InvalidTrial) -> Self {
    let preparation = SubjectPreparation<Node>.ofSubject
    let defaults = try preparation?.configuration(options)
    var configuration = defaults ?? Self()
    configuration.prepared = defaults
    configuration.handlesDiskErrors = Node.handlesDiskErrors
    configure(&configuration)
    if let own = configuration.steadyStateLimits, let usual = defaults?.steadyStateLimits {
      configuration.steadyStateLimits = { own($0).completed(by: usual($0)) }
    }
    let problems = preparation?.problems(configuration) ?? []
    guard problems.isEmpty else { throw InvalidTrial(problems: problems) }
    return configuration
  }

  /// Returns the number of trials that `simulate` runs by default for `subject`.
  @usableFromInline static func runs<Node: SimulatedNode>(for subject: Node.Type) -> Int {
    SubjectPreparation<Node>.ofSubject?.runs ?? defaultRuns
  }
}

extension TrialRunner {
  /// Returns the runner that a `PreparedSubject` brings; nil if it needs none.
  @usableFromInline static func prepared<Node: SimulatedNode>(
    options: Node.Options, _ configuration: SimulationConfiguration,
    invariants: [ClusterInvariant<Node>]
  ) -> TrialRunner? {
    SubjectPreparation<Node>.ofSubject?.runner?(options, configuration, invariants)
  }
}

extension SteadyStateLimits {
  /// Returns these limits with those of `usual` in place of the ones that are not set.
  fileprivate func completed(by usual: Self) -> Self {
    var limits = self
    let paths: [WritableKeyPath<Self, SimDuration?>] = [
      \.requestLatency, \.replicationLag, \.sessionLifetime, \.syncLatency, \.stepDownTime,
      \.leaderStickiness,
    ]
    for path in paths { limits[keyPath: path] = self[keyPath: path] ?? usual[keyPath: path] }
    if settlingTime == Self().settlingTime { limits.settlingTime = usual.settlingTime }
    return limits
  }
}
