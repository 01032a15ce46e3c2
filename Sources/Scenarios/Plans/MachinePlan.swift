import FedsimSimKernel

/// The times that a member's machine takes beside distance and the disk's fsync. One set for a
/// whole group: nothing here depends on where a member stands.
///
/// Work occupies the member's processor, one thing after the other; hops only delay, and messages
/// of one stream keep their order. Presets say what their numbers were fitted to.
public struct MachinePlan: Equatable, Sendable {
  /// Processor time of one client request.
  public var request: SimDuration = .zero
  /// Processor time to send or to receive one peer message that has a flush of its own.
  public var message: SimDuration = .zero
  /// Median time of a hop between client and member in gRPC and the network stack.
  public var clientHop: SimDuration = .zero
  /// Median time of a hop between members: transport, network stack, hand-over to the Raft loop.
  public var peerHop: SimDuration = .zero
  /// Multipliers of both hops, parts per million, 1,000,000 at the median.
  public var hopSpread: DistributionPlan = MachinePlan.steady
  /// Processor time to write a batch to the WAL file, before its fsync.
  public var walWrite: SimDuration = .zero
  /// The time that a processor needs to wake when it was idle for `idleAfter` or longer: a core
  /// sleeps, a virtual one is halted and must be scheduled again.
  public var wakeUp: SimDuration = .zero
  public var idleAfter: SimDuration = .zero
  /// The time for which a commit of the backend keeps writes from being applied; it happens every
  /// 100 ms or 10,000 writes, whichever comes first (etcd --backend-batch-interval,
  /// --backend-batch-limit).
  public var backendCommit: SimDuration = .zero
  /// Time that applying one entry takes, beside the processor (etcd applies in its own thread).
  public var apply: SimDuration = .zero
  /// Time that a member needs for a megabyte of values in a request or an answer, and in a message
  /// of a peer: to receive, decode, copy and encode it. The first 4 kB are in the times above.
  public var requestMegabyte: SimDuration = .milliseconds(8)
  public var messageMegabyte: SimDuration = .milliseconds(2)
  /// The processor time of a range for each key from its start to its end, which etcd counts even
  /// beyond the limit, and for each key that it returns. These and the next three are measured
  /// (Benchmarks/sizes).
  public var keyWalk: SimDuration = SimDuration(nanoseconds: 150)
  public var keyRead: SimDuration = .microseconds(2)
  /// The time for which each key of a transaction, a deletion or a revoked lease blocks the apply
  /// loop.
  public var keyWrite: SimDuration = .microseconds(6)
  /// The processor time to send one event to one watcher, and a megabyte of events.
  public var watchEvent: SimDuration = .microseconds(8)
  public var watchMegabyte: SimDuration = .microseconds(1_300)

  /// A machine on which processing takes no time, except for large values.
  public static let instant = MachinePlan(
    keyWalk: .zero, keyRead: .zero, keyWrite: .zero, watchEvent: .zero, watchMegabyte: .zero)
  /// An assumption, for presets that nobody calibrated.
  public static let assumed = MachinePlan(request: .microseconds(30), message: .microseconds(15))

  /// Fitted with `fedsim calibrate` to a real etcd 3.5.1 whose members shared two virtual cores.
  public static let small = MachinePlan(
    request: .microseconds(65), message: .microseconds(76), clientHop: .microseconds(90),
    peerHop: .microseconds(104), hopSpread: skewed, walWrite: .microseconds(100),
    wakeUp: .microseconds(275), idleAfter: .microseconds(1_700), backendCommit: .milliseconds(1))

  /// After published benchmarks on 8 virtual cores (etcd-io/etcd#7156; etcd.io, performance;
  /// gardener/etcd-druid etcd-network-latency; etcd-io/etcd#12232).
  public static let cloud = MachinePlan(
    request: .microseconds(18), message: .microseconds(2), clientHop: .microseconds(50),
    peerHop: .microseconds(120), hopSpread: skewed, walWrite: .microseconds(30),
    backendCommit: .milliseconds(2))

  /// The share of `message` that each further message of a flush costs: it is encoded, decoded and
  /// stepped, but needs no system call. It was fitted together with `small`.
  public static let bufferedMessagePercent: Int64 = 25

  /// Most hops near the median, few much longer.
  public static let skewed = DistributionPlan(
    name: "skewed",
    points: [
      .init(0, 500_000), .init(100_000, 700_000), .init(500_000, 1_000_000),
      .init(750_000, 1_900_000), .init(900_000, 4_400_000), .init(970_000, 6_500_000),
      .init(990_000, 7_000_000), .init(998_000, 14_000_000), .init(1_000_000, 30_000_000),
    ])

  /// Every hop takes its median.
  public static let steady = DistributionPlan(
    name: "steady", points: [.init(0, 1_000_000), .init(1_000_000, 1_000_000)])

  /// The time by which a process that sleeps between two looks wakes late: Go's timers and
  /// scheduler. etcd's MoveLeader took 102.6, 203 and 606.7 ms for one, two and six looks
  /// (`leader_transfer` in Benchmarks/measurements).
  public static let lateTimer = SimDuration.milliseconds(1)
  /// Processors of a member's machine where a plan names none: etcd's documentation on hardware
  /// advises two to four.
  public static let processors = 4
  /// The interval at which etcd commits its backend (--backend-batch-interval).
  public static let backendInterval = SimDuration.milliseconds(100)
  /// Writes after which it commits at once (--backend-batch-limit).
  public static let backendLimit = 10_000

  /// The bytes of values whose handling the other times include.
  @usableFromInline static let bytesIncluded = 4_096

  /// Time that values of `bytes` take in a request or an answer, beyond what every one takes.
  @inlinable public func request(carrying bytes: Int) -> SimDuration {
    Self.time(of: bytes, megabyte: requestMegabyte)
  }

  /// The same in a message of a peer.
  @inlinable public func message(carrying bytes: Int) -> SimDuration {
    Self.time(of: bytes, megabyte: messageMegabyte)
  }

  @inlinable static func time(of bytes: Int, megabyte: SimDuration) -> SimDuration {
    guard bytes > bytesIncluded else { return .zero }
    return megabyte * Int64(bytes - bytesIncluded) / 1_000_000
  }
}
