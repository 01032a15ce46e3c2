import KeyValue
import SimKernel

/// The reason why an operation failed, as reported to its client.
enum RequestFailure: Hashable, Sendable {
  /// Nobody listens; the request was not executed.
  case refused
  /// The member died with the request; a write may or may not have happened.
  case reset
  /// The client gave up the connection, on which nothing came; a write may have happened.
  case silent
  /// The member has no vote, and serves this only where it has.
  case learner
  /// The member gave up waiting.
  case timedOut
  /// The same, where the wait began before this member's last election was won.
  case timedOutAfterLeaderFailure
  /// The same, where the member lost its leader's connection, or a leader its quorum's, meanwhile.
  case timedOutAfterConnectionLoss
  /// Raft dropped the proposal.
  case dropped
  /// A read was under way when the leader changed: worth asking again.
  case leaderChanged
  /// The member knows no leader.
  case noLeader
  /// Commit runs too far ahead of apply at the member.
  case tooManyRequests
  /// Another cluster of the federation owns the object.
  case notOwner
  /// There is no such object.
  case notFound
  /// The name of the service stands for no endpoint.
  case noEndpoint
  /// An ingress had nobody to pass the request on to.
  case unavailable
  /// The client gave up waiting.
  case deadline
  /// Still open at the end of the run, after a second or more.
  case unanswered
  case etcd(EtcdError)
  /// The client's own gRPC does not send what is larger than `largestRequest`.
  case tooLargeToSend

  /// Bytes of the largest request that clients send, the key among them (client/v3/options.go,
  /// defaultMaxCallSendMsgSize).
  static let largestRequest: Int64 = 2 << 20

  /// Whether clients of etcd repeat a read that ended so (client/v3/retry.go,
  /// isSafeRetryImmutable).
  var isRepeatable: Bool {
    switch self {
    case .timedOut, .timedOutAfterLeaderFailure, .noLeader: true
    default: false
    }
  }

  /// The error text that the client sees (etcd api/v3rpc/rpctypes/error.go; gRPC's own where the
  /// member says nothing).
  var text: String {
    switch self {
    case .refused: "connection refused"
    case .reset: "error reading from server: EOF"
    case .silent: "keepalive ping failed to receive ACK within timeout"
    case .learner: "etcdserver: rpc not supported for learner"
    case .timedOut: "etcdserver: request timed out"
    case .timedOutAfterLeaderFailure:
      "etcdserver: request timed out, possibly due to previous leader failure"
    case .timedOutAfterConnectionLoss:
      "etcdserver: request timed out, possibly due to connection lost"
    case .dropped: "raft proposal dropped"
    case .leaderChanged: "etcdserver: leader changed"
    case .noLeader: "etcdserver: no leader"
    case .tooManyRequests: "etcdserver: too many requests"
    case .notOwner: "not the object's owner"
    case .notFound: "not found"
    case .noEndpoint: "no such host"
    case .unavailable: "503 service unavailable"
    case .deadline: "context deadline exceeded"
    case .unanswered: "unanswered at the end"
    case .etcd(let error): error.text
    case .tooLargeToSend: "trying to send message larger than max"
    }
  }
}
