import FedsimControllers
import FedsimSimKernel

/// The amount of work that a controller does at a time, and its behaviour after a failure.
public struct ControllerSettings: Equatable, Sendable {
  /// Keys worked on at once (Karmada: 5 for most of its controllers).
  public var workers: Int
  /// Whether a worker writes an object into all its clusters at once, and then waits for the last
  /// of them (KubeFed: pkg/controller/sync/dispatch).
  public var callsTogether = false
  /// Time that one look at a key takes (assumed).
  public var processing: SimDuration
  /// Calls to each other cluster; nil for no limit.
  public var limit: RateLimit?
  /// What all controllers of a hub together write into its own store; nil for no limit.
  public var ownWrites: RateLimit?
  /// The limit on the calls that take changes from one cluster to another without a hub.
  public var exports: RateLimit?
  public var retry: RetryPolicy
  /// Silence after which a call counts as failed (KubeFed: operation timeout 30 s).
  public var callTimeout: SimDuration
  /// The time between two checks of an agent for reports to send, each time up to 90 % later (Open
  /// Cluster Management: 10 s); nil for at once.
  public var reportEvery: SimDuration?
  /// Whether an agent keeps its leader election Lease at the hub, and exits when it loses it.
  public var electsAtHub: Bool = false
  /// The jitter of `reportEvery`, in parts of a thousand.
  public static let reportJitter: Int64 = 900

  /// The settings with which a hub with `HubCosts.syncsPairs` writes bindings and Works. The
  /// real system has no such records, so they must not wait for its workers or ever be dropped.
  static let recordKeeping: ControllerSettings = ControllerSettings(workers: 100)

  public init(
    workers: Int = 5, processing: SimDuration = .milliseconds(5), limit: RateLimit? = .karmada,
    retry: RetryPolicy = .fedsim, callTimeout: SimDuration = .seconds(30)
  ) {
    precondition(workers > 0, "\(workers) workers")
    self.workers = workers
    self.processing = processing
    self.limit = limit
    self.retry = retry
    self.callTimeout = callTimeout
  }
}
