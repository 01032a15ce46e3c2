import FedsimSimKernel

/// The place and the supervision of `etcdctl make-mirror`.
public struct MirrorProcess: Equatable, Sendable {
  /// The time after which data that the other end does not acknowledge fails. gRPC makes
  /// etcdctl's --keepalive-timeout the socket's TCP_USER_TIMEOUT.
  public static let writeTimeout: SimDuration = .seconds(6)

  /// Whether the process runs beside the source, so that each write crosses the network.
  public var isBesideSource: Bool = false
  /// The time from an exit until the process is started again; nil for never.
  public var restartAfter: SimDuration?

  public init() {}
}
