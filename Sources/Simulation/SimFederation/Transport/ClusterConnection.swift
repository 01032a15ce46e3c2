import FedsimFederation
import FedsimSimEngine

/// Names a TCP connection between two clusters, and each that replaces it.
public struct ClusterConnection: Sendable, BitwiseCopyable {
  public enum Purpose: Int, CaseIterable, BitwiseCopyable, Sendable {
    /// The lists and watches of a mirror, which closes the connection by its own timeouts.
    case watch
    /// An agent's writes, heartbeats, probes and comparisons.
    case calls
    /// The requests of users that one cluster forwards to the owner of the objects.
    case forwards
  }

  public let purpose: Purpose
  public let client: ClusterID
  public let server: ClusterID

  public init(_ purpose: Purpose, from client: ClusterID, to server: ClusterID) {
    (self.purpose, self.client, self.server) = (purpose, client, server)
  }
}

/// How a message between two agents travels.
enum MessageRoute: Sendable {
  case connection(ClusterConnection, ConnectionDirection)
  /// By UDP or ICMP, so that a cut or a lost packet destroys it.
  case datagram
  /// A cut destroys a message of SWIM, but packet loss only delays it: memberlist repeats a probe
  /// over a new TCP connection, and gossips each verdict several times.
  case swim

  init(
    of message: AgentMessage, from sender: ClusterID, to receiver: ClusterID, _ cause: TrafficCause,
    _ detector: PeerHealth?
  ) {
    func request(_ purpose: ClusterConnection.Purpose) -> MessageRoute {
      .connection(ClusterConnection(purpose, from: sender, to: receiver), .out)
    }
    func response(_ purpose: ClusterConnection.Purpose) -> MessageRoute {
      .connection(ClusterConnection(purpose, from: receiver, to: sender), .back)
    }
    switch message {
    case .stream(let message): self = message.isForServer ? request(.watch) : response(.watch)
    case .write, .renewal, .unready, .summary, .wanted: self = request(.calls)
    case .written, .unwritten: self = response(.calls)
    case .probe: self = Self(ofProbeBy: detector) ?? request(.calls)
    case .probed, .probedHub, .refused, .unreached:
      self = Self(ofProbeBy: detector) ?? response(.calls)
    case .vouch, .vouched, .hearsay: self = .swim
    case .rumours: self = cause == .gossip ? .datagram : request(.calls)
    }
  }

  /// Returns nil if the probes of `detector` are HTTP requests.
  private init?(ofProbeBy detector: PeerHealth?) {
    switch detector {
    case .swim: self = .swim
    case .probes(.lighthouse), .probes(.liqoTunnel): self = .datagram
    case .probes, nil: return nil
    }
  }
}
