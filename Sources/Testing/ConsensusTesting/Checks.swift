/// The checks that a subject must pass, by default all of them. What a subject does not show or
/// note cannot be checked; `SimulationSummary.unchecked` names it.
public struct Checks: OptionSet, Hashable, Sendable {
  public let rawValue: Int
  public init(rawValue: Int) { self.rawValue = rawValue }

  /// One leader a term, one vote a term, won by voters who answer (R1, R2, R9, C3, L10).
  public static let elections = Checks(rawValue: 1)
  /// Logs, commits and applied entries agree (R3 to R8, R10, R11).
  public static let logs = Checks(rawValue: 16)
  /// Promised state is durable and survives (S1 to S4).
  public static let durability = Checks(rawValue: 32)
  /// Changes of members (C1, C2), and what a leader says of them (C4, C5).
  public static let membership = Checks(rawValue: 64)
  /// Reads and leases (Q1 to Q3).
  public static let reads = Checks(rawValue: 128)
  /// Windows of messages are kept, and nobody is sent what it has (P1 to P3).
  public static let flowControl = Checks(rawValue: 256)
  /// All of the above: with a probe at most one leader in a term, and terms and commits that never
  /// go back within one life of a node; with notes all invariants R, S, C, Q and P.
  public static let raftSafety: Checks = [
    .elections, .logs, .durability, .membership, .reads, .flowControl,
  ]
  /// With notes: each request takes effect once, everywhere (X1, X2).
  public static let exactlyOnce = Checks(rawValue: 512)
  /// Calls of get, put and compare-and-swap, as clients saw them, have a legal order on each key.
  public static let linearizable = Checks(rawValue: 2)
  /// Once healed, every client gets an answer within the time allowed, a leader is found and
  /// stays, and logs and states become equal (L2 to L5).
  public static let recovers = Checks(rawValue: 4)
  /// The same trial goes the same way twice; tried on a sample of runs.
  public static let deterministic = Checks(rawValue: 8)

  /// With notes of a key-value store: its answers, content, leases and watches are those of a naive
  /// reference (M1, M2, L1, W1 to W9).
  public static let store = Checks(rawValue: 1024)

  /// With notes of misconduct: each step is the one that the protocol demands (D1 to D3).
  public static let referenceModel = Checks(rawValue: 2048)

  /// The log indices that replies carry are an order that explains what clients saw. No part of
  /// `all`: a store may answer rightly and have its own idea of an index, such as the second one of
  /// a command that was asked twice.
  public static let logIndices = Checks(rawValue: 4096)

  /// While nothing disturbs the subject it keeps to its `steadyStateLimits`: followers keep up,
  /// clients are answered, sessions last (L6, L7, X3); a leader that is cut off steps down (L9),
  /// and one that is heard stays (L11).
  public static let timeLimits = Checks(rawValue: 8192)

  /// Everything but `logIndices`, as far as the subject shows and notes what it takes.
  public static let all: Checks = [
    .raftSafety, .exactlyOnce, .linearizable, .recovers, .deterministic, .store, .referenceModel,
    .timeLimits,
  ]

  /// The invariants that are watched while a run goes on.
  public var invariants: [Invariant] {
    let groups: [(Checks, [Invariant])] = [
      (.elections, [.r1, .r2, .r9, .c3]),
      (.logs, [.r3, .r4, .r5, .r6, .r7, .r8, .r10]),
      (.durability, [.s1, .s2, .s3]),
      (.membership, [.c1, .c2]),
      (.reads, [.q1, .q2]),
      (.flowControl, [.p1]),
      (.exactlyOnce, [.x1, .x2]),
      (.recovers, [.l2]),
      (.referenceModel, [.d1, .d2, .d3]),
    ]
    return groups.filter { contains($0.0) }.flatMap(\.1)
  }

  /// The extended invariants that are watched while a run goes on.
  public var extendedInvariants: [ExtendedInvariant] {
    let groups: [(Checks, [ExtendedInvariant])] = [
      (.elections, [.l10]),
      (.logs, [.r11]),
      (.durability, [.s4]),
      (.membership, [.c4, .c5]),
      (.reads, [.q3]),
      (.flowControl, [.p2, .p3]),
      (.timeLimits, [.l6, .l7, .l9, .l11, .x3]),
    ]
    return groups.filter { contains($0.0) }.flatMap(\.1)
  }
}

extension Checks {
  /// Returns the checks that cannot be judged for subjects whose runs came to `counts`: each needs
  /// notes of its own.
  static func missing(in counts: RunCounts) -> Checks {
    func lacks(_ kinds: NoteKind...) -> Bool { !kinds.contains { counts.noted($0) } }
    let needs: [(Checks, isMissing: Bool)] = [
      (.elections, counts.probedRuns == 0 && lacks(.voted)),
      (.logs, lacks(.appended) || lacks(.committed, .applied)),
      (.durability, lacks(.durable, .durableVote) || lacks(.voted, .acknowledged, .recovered)),
      (.membership, lacks(.configured)),
      (.reads, lacks(.readServed)),
      (.flowControl, lacks(.appending, .sendingSnapshot)),
      (.exactlyOnce, lacks(.writeApplied)),
      (.store, lacks(.store)),
      (.referenceModel, lacks(.misconduct)),
    ]
    return needs.reduce(into: []) { if $1.isMissing { $0.insert($1.0) } }
  }

  /// Their names, in the order of declaration.
  var names: [String] {
    let all: [(Checks, String)] = [
      (.elections, "elections"), (.logs, "logs"), (.durability, "durability"),
      (.membership, "membership"), (.reads, "reads"), (.flowControl, "flowControl"),
      (.exactlyOnce, "exactlyOnce"), (.linearizable, "linearizable"), (.recovers, "recovers"),
      (.deterministic, "deterministic"), (.store, "store"), (.referenceModel, "referenceModel"),
      (.logIndices, "logIndices"), (.timeLimits, "timeLimits"),
    ]
    return all.filter { contains($0.0) }.map(\.1)
  }
}
