/// The configuration of a subject's test. Every value has a default that suits a small consensus
/// protocol.
public struct SimulationConfiguration: Sendable {
  /// The cluster sizes; odd ones are drawn more often.
  public var members: ClosedRange<Int> = 3...5
  /// The regions in which the nodes and their clients are placed in turn; nil for one to three
  /// unnamed ones with short round trips. Unless you set them, `members`, `duration`,
  /// `recoveryLimit`, `timescale` and `load.timeout` grow to suit the regions.
  public var regions: TrialRegions?
  /// The number of extra nodes that run but are not in `io.members`.
  public var spares = 0
  /// The operator's commands, with which the default trials change the members. Such trials have
  /// one or two spares unless `spares` is set, and two to eight commands beyond `maximumFaults`.
  public var commands: [CommandChoice] = []
  /// The names that some node must pass to `io.reached` in some run, or else the test fails. They
  /// are not required of one seed or one shard.
  public var requiredPoints: [String] = []
  /// The checks of every run.
  public var checks: Checks = .all
  /// The codes of single invariants that the protocol does not promise, such as "R8".
  public var disabledInvariants: [String] = []
  /// The limit on the nodes that are down or recovering at once; nil for none. Crashes and disk
  /// errors, even scripted ones, spare the nodes that would exceed it. A restarted node is
  /// recovering until its `isRecoveringFromPeers` turns from true to false, or else until no fault
  /// has been active for ten times `timescale`.
  public var downLimit: DownLimit?
  /// The time during which faults occur.
  public var duration: SimDuration = .seconds(10)
  /// The time after the faults in which every client must be served. While probes show a follower
  /// whose log differs from its leader's, it is extended up to five times its length.
  public var recoveryLimit: SimDuration = .seconds(30)
  /// The time after which the subject suspects a silent node, such as its election timeout. Faults
  /// are drawn from a twentieth of it to ten times as long, and without `regions`, links are at
  /// least ten times faster.
  public var timescale: SimDuration = .milliseconds(300)
  /// The number of clients, apart from readers. There are no readers with `1...1`, without gets, or
  /// with a `historyCheck`.
  public var clients: ClosedRange<Int> = 2...4
  /// The load of each client.
  public var load = ClientLoad()
  /// The kinds of faults that may occur. Assigning a list also replaces `FaultKind.diskErrors`.
  public var faultKinds: [FaultKind] = FaultKind.defaults
  /// Whether the subject handles disk errors; `simulate` takes it from the node type. Setting it
  /// adds `FaultKind.diskErrors` to `faultKinds`, or removes them. Syncs fail on a disk with room
  /// only if it is true.
  public var handlesDiskErrors: Bool = false {
    didSet {
      faultKinds.removeAll(where: FaultKind.diskErrors.contains)
      if handlesDiskErrors { faultKinds += FaultKind.diskErrors }
    }
  }
  /// Where a power failure can tear an unsynced append. Choose `.atSectors` only if your storage
  /// guarantees that; it also applies to saved trials and to those of your own `source`.
  public var tornWrites: TornWrites = .atAnyByte
  /// The greatest number of faults in one run. Trials with only crashes have three times as many.
  /// Dense trials have up to five times as many of each kind, and a limit below 16 turns them off.
  public var maximumFaults = 16
  /// With `.beyond`, disks may lose durable data, and only the responses to clients and your own
  /// invariants are checked.
  public var budget: FaultBudget = .quorumSafe
  /// The number of events after which a trial is undecided, which fails the test.
  public var eventLimit: UInt64 = 2_000_000
  /// The number of excess messages on one link at which a test fails with a message storm; nil to
  /// allow storms. A link may carry 1,000 messages per `timescale` and four per client request.
  public var messageStormLimit: Int? = 5_000
  /// A closure that returns your election timing in a trial, from which the limits of L3 to L5
  /// follow; it needs a probe. With nil, recovery requires only that clients are served.
  public var electionDeadline: (@Sendable (Trial) -> ElectionDeadline)?
  /// A closure that returns the time limits which the protocol meets in a trial while no fault is
  /// active; nil for none.
  public var steadyStateLimits: (@Sendable (Trial) -> SteadyStateLimits)?
  /// The clock drift, in parts per million, up to which leader leases (`probe.leaseEnd`) must not
  /// overlap.
  public var clockBound: Int64 = 500
  /// The number of states after which the linearizability check is undecided.
  public var searchLimit = 2_000_000
  /// The number of runs that shrinking may use.
  public var shrinkLimit = 600
  /// The number of events that shrinking may use.
  public var shrinkEventLimit: UInt64 = 20_000_000
  /// The CPU time that shrinking may use; nil for no limit, so that the report is the same
  /// on every machine.
  public var shrinkTimeLimit: Duration? = .seconds(60)
  /// Whether a trap is reported as a failure instead of ending the process. It works only on Linux.
  public var catchesTraps = true
  /// The CPU time that a node may spend on one event before the trial fails as a hang; nil for no
  /// limit. It applies only where `catchesTraps` does.
  public var eventTimeLimit: Duration? = .seconds(5)
  /// The real time for which a failing trial is paused in one rerun, so that a node that uses the
  /// system clock behaves differently and is reported for that; nil to skip this rerun.
  public var systemClockPause: Duration? = .seconds(3)
  /// One trial in this many is run twice and compared.
  public var determinismInterval = 50
  /// The source of trials; nil for `DefaultTrialSource`. etcd and a federation complete the trials
  /// of any source with what their checks need.
  public var source: (any TrialSource)?
  /// Where failing trials are saved; also `.folder(path)` or `.none`.
  public var fixtures: FixtureFolder = .besideTest
  /// A check of your own on the clients' history, such as one with a model for custom operations.
  public var historyCheck: (@Sendable ([OperationRecord]) -> Finding?)?
  /// The configuration that a `PreparedSubject` had before the test changed it; nil for others.
  @Indirect var prepared: SimulationConfiguration?
  @Indirect package var subject: SubjectTraits = SubjectTraits()

  public init() {}

  /// The number of trials that `simulate` runs by default: 4,000 in a release build, and 300 in a
  /// debug build, which is much slower.
  public static var defaultRuns: Int {
    #if DEBUG
      300
    #else
      4_000
    #endif
  }
}

extension SimulationConfiguration {
  /// The sizes of the clusters that its source draws, as far as that is known.
  var drawnMembers: ClosedRange<Int> { (source as? SwarmSource)?.profile.members ?? members }

  /// Whether the test has replaced the default source of its subject.
  var hasOwnSource: Bool {
    guard let source else { return false }
    return type(of: source) != type(of: defaults.source ?? DefaultTrialSource())
  }

  /// Returns the trial of `seed`, as the source draws it and the other settings change it.
  func trial(seed: UInt64) -> Trial {
    let table = regions?.table(seed: seed)
    let isCalm = CalmTrials.includes(seed, self)
    var settings = table.map(fitted) ?? self
    if isCalm { settings = CalmTrials.configuration(from: settings) }
    var trial = (source ?? DefaultTrialSource()).trial(seed: seed, settings)
    subject.completeTrial(&trial, settings, isCalm || maximumFaults == 0 && !hasOwnSource)
    table?.place(&trial)
    if isCalm { CalmTrials.calm(&trial, settings) }
    return restricting(trial)
  }

  /// Returns `trial` with the guarantees that the subject's storage gives.
  func restricting(_ trial: Trial) -> Trial {
    var trial = trial
    if tornWrites == .atSectors { trial.tornWrites = .atSectors }
    return trial
  }

  /// Returns those of `invariants` that are not disabled.
  @usableFromInline func enabled<Code: RawRepresentable<String>>(_ invariants: [Code]) -> [Code] {
    invariants.filter { !disabledInvariants.contains($0.rawValue) }
  }

  @usableFromInline var stormDetector: StormDetector? {
    let shortest = (source as? SwarmSource)?.profile.timescale.lowerBound ?? timescale
    return messageStormLimit.map { StormDetector(limit: $0, timescale: shortest) }
  }

  private func problem(withDisabled code: String) -> String? {
    let isOfRaft = Invariant(rawValue: code) != nil || ExtendedInvariant(rawValue: code) != nil
    guard !isOfRaft, !subject.invariantCodes.contains(code) else { return nil }
    if InvariantTable.federationCodes.contains(code) {
      return "disabledInvariants has \"\(code)\", which applies only to FederatedCluster"
    }
    let example = subject.invariantCodes.isEmpty ? "R8" : "F1"
    return "disabledInvariants has \"\(code)\", must have only codes as reports print them, "
      + "such as \"\(example)\""
  }

  /// Everything that no campaign can be drawn from; empty if all is well.
  func problems(runs: Int) -> [String] {
    var found: [String] = []
    func require(_ holds: Bool, _ problem: String) { if !holds { found.append(problem) } }
    require(runs >= 0, "runs is \(runs), must be 0 or more")
    if let limit = messageStormLimit {
      require(limit > 0, "messageStormLimit is \(limit), must be more than 0, or nil")
    }
    require(eventTimeLimit.map { $0 > .zero } ?? true, "eventTimeLimit must be more than 0, or nil")
    require(
      systemClockPause.map { .zero...(.seconds(3_600)) ~= $0 } ?? true,
      "systemClockPause must be 0 to 1 hour, or nil")
    found += disabledInvariants.compactMap(problem(withDisabled:))
    if case .nodes(let count)? = downLimit {
      require(count >= 0, "downLimit is \(count) nodes, must be 0 or more")
    }
    found += regionProblems
    if let profile = (source as? SwarmSource)?.profile {
      require(
        commands.isEmpty, "commands has no effect with a SwarmSource; set the profile's commands")
      require(!profile.operationKinds.isEmpty, "the profile has no operationKinds")
      require(profile.members.overlaps(1...9), "the profile's members must be within 1...9")
      require(profile.timescale.lowerBound > .zero, "the profile's timescale must be more than 0")
      return found
    }
    let nodes = NodeID.limit
    require(
      members.lowerBound >= 1 && members.upperBound <= nodes,
      "members is \(members), must be within 1...\(nodes)")
    require(
      spares >= 0 && members.upperBound + spares <= nodes,
      "spares is \(spares), must be 0 or more, and members plus spares at most \(nodes)")
    require(
      clients.lowerBound >= 0 && clients.upperBound < ClientScript.limit,
      "clients is \(clients), must be within 0...\(ClientScript.limit - 1)")
    require(load.operations >= 0, "load.operations is \(load.operations), must be 0 or more")
    require(load.keys >= 1, "load.keys is \(load.keys), must be 1 or more")
    let weights = [load.getWeight, load.putWeight, load.swapWeight, load.customWeight]
    require(
      weights.allSatisfy { 0...1_000_000 ~= $0 }, "each weight of the load must be 0 to 1000000")
    require(timescale > .zero, "timescale is \(timescale.text), must be more than 0")
    require(duration > .zero, "duration is \(duration.text), must be more than 0")
    require(maximumFaults >= 0, "maximumFaults is \(maximumFaults), must be 0 or more")
    return found
  }
}

extension FaultKind {
  /// The kinds of faults that any protocol without membership changes of its own should survive.
  public static var defaults: [FaultKind] {
    [
      .delay, .loss, .duplicate, .corrupt, .cut, .clog, .swizzle, .clockDrift, .clockStep,
      .clockFreeze, .pause, .slowCPU, .crash, .crashAtStep, .diskStall, .diskSlow,
    ]
  }

  /// The kinds of faults that make disk operations fail. See `SimulatedNode.handlesDiskErrors`.
  public static var diskErrors: [FaultKind] { [.diskFull, .diskReadError] }
}

/// A source of a campaign's trials.
///
/// A source is a pure function: the same seed and configuration give the same trial. Nothing else
/// decides what a run meets.
public protocol TrialSource: Sendable {
  func trial(seed: UInt64, _ configuration: SimulationConfiguration) -> Trial
}
