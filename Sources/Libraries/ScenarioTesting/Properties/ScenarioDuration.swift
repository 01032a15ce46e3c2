internal import FedsimSimKernel

/// A duration that is interpolated as a scenario writes it, such as "150ms". Swift's own `Duration`
/// would become "0.15 seconds".
public struct ScenarioDuration: Hashable, Sendable, CustomStringConvertible {
  public let value: Duration

  public init(_ value: Duration) { self.value = value }

  public var description: String { SimDuration(nanoseconds: nanoseconds).compactText }

  /// The whole nanoseconds, limited to what a scenario can count.
  var nanoseconds: Int64 { Int64(clamping: value.attoseconds / 1_000_000_000) }
}
