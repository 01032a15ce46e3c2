/// The description of a scenario's federation that reports show.
public struct FederationSummary: Equatable, Sendable {
  /// Whether a hub moves the objects of a lost cluster to another cluster.
  public enum Failover: String, CaseIterable, Sendable { case on, off, noHub }

  /// A sentence that names the federation preset, the settings that the scenario overrides and any
  /// modeling assumptions; empty without a preset.
  public var preset: String
  /// The region of the hub, the broker or the primary; empty without one.
  public var center: String
  public var failover: Failover

  public init(preset: String, center: String, failover: Failover) {
    (self.preset, self.center, self.failover) = (preset, center, failover)
  }
}
