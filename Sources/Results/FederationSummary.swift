/// What a report must say of the federation of a scenario.
public struct FederationSummary: Hashable, Sendable {
  /// Whether the objects of a lost cluster go elsewhere.
  public enum Failover: String, CaseIterable, Sendable { case on, off, noHub }

  /// The preset, what the scenario sets otherwise, and what is assumed; empty without a preset.
  public var preset: String
  /// The region of the hub, the broker or the primary; empty without one.
  public var center: String
  public var failover: Failover

  public init(preset: String, center: String, failover: Failover) {
    (self.preset, self.center, self.failover) = (preset, center, failover)
  }
}

/// The kinds of `Metric.aftermath` beside the stages of a failover.
package enum Harm: String, Sendable {
  case struck, failedCall, failedRequest, wrongAnswer, lostRun, doubleRun, lastCopyDeleted
  case forgotten
}
