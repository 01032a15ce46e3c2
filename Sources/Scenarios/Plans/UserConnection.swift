/// How the clients of a service in Kubernetes connect to it.
public enum UserConnection: String, CaseIterable, Hashable, Sendable {
  /// Each call opens a connection, for which it chooses a site and a pod.
  case new
  /// HTTP/1.1 connections are kept. A timeout closes the one that it happened on.
  case pool
  /// HTTP/2 connections are kept. A timeout ends only its stream, so a silent connection stays
  /// until TCP gives up, or with `http2Pings` until a ping has failed.
  case http2, http2Pings
}
