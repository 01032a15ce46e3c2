import FedsimKeyValue
import FedsimRaftHost

/// The reason why an operation failed, as its client sees it.
public enum RequestFailure: Hashable, Sendable {
  /// No process is listening, so the request was not executed.
  case refused
  /// The member crashed with the request, so a write may or may not have happened.
  case reset
  /// The client's keepalive ping timed out, so a write may or may not have happened.
  case silent
  /// The member is a learner, which does not serve this kind of request.
  case learner
  /// The member's request timeout expired.
  case timedOut
  /// The member's request timeout expired for a write that began just before it became leader.
  case timedOutAfterLeaderFailure
  /// The member's request timeout expired after it lost its connection to the leader or a quorum.
  case timedOutAfterConnectionLoss
  /// The member's request timeout expired while it knew no leader, so the write was not proposed.
  case notProposed
  /// A leader could not confirm its leadership, or apply its log in time, to renew a lease.
  case notPrimary, applyTimedOut
  /// Raft dropped the proposal.
  case dropped
  /// The leader changed while a linearizable read was in flight.
  case leaderChanged
  case noLeader
  /// The member's applied index is too far behind its commit index.
  case tooManyRequests
  /// Another cluster of the federation owns the object.
  case notOwner
  case notFound
  /// The name of the service resolves to no endpoint.
  case noEndpoint
  /// An ingress had no backend for the request.
  case unavailable
  /// A server of Consul or Nomad has held a lookup, and still knows no leader.
  case noClusterLeader
  /// A connection on the path of a lookup was closed, or could not be opened in time.
  case connectionClosed, dialTimeout
  /// The gossip pool has marked all servers of the client's cluster failed.
  case noServers
  /// A lookup could not be answered by another cluster that it had to ask.
  case clusterUnreachable
  /// The client's own timeout expired.
  case deadline
  /// The operation was still in flight at the end of the run, after a second or more.
  case unanswered
  case etcd(EtcdError)
  /// The request is larger than `largestRequest`, so the client did not send it.
  case tooLargeToSend

  /// The size limit of a request in bytes (client/v3/options.go, defaultMaxCallSendMsgSize).
  static let largestRequest: Int64 = 2 << 20

  public init(_ refusal: MemberOutput.Refusal) {
    switch refusal {
    case .proposalDropped: self = .dropped
    case .tooManyRequests: self = .tooManyRequests
    case .leaderChanged: self = .leaderChanged
    case .timedOut: self = .timedOut
    case .noSpace: self = .etcd(.noSpace)
    }
  }

  /// Whether a write may have happened, or may still happen.
  var leavesOutcomeOpen: Bool {
    switch self {
    case .reset, .silent, .timedOut, .timedOutAfterLeaderFailure, .timedOutAfterConnectionLoss,
      .deadline:
      true
    default: false
    }
  }

  /// Whether the error has gRPC's code Unavailable, after which etcd's client repeats a read
  /// (client/v3/retry.go, isSafeRetryImmutableRPC).
  var isUnavailable: Bool {
    switch self {
    case .reset, .silent, .timedOut, .timedOutAfterLeaderFailure, .timedOutAfterConnectionLoss,
      .noLeader, .leaderChanged:
      true
    default: false
    }
  }

  /// The error text that the client sees (etcd api/v3rpc/rpctypes/error.go; gRPC's own where the
  /// member says nothing).
  public var text: String {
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
    case .noClusterLeader: "No cluster leader"
    case .connectionClosed: "rpc error making call: EOF"
    case .dialTimeout: "dial tcp: i/o timeout"
    case .noServers: "no known servers"
    case .clusterUnreachable: "Remote DC has no server currently reachable"
    case .notPrimary: "not a primary lessor"
    case .applyTimedOut:
      "etcdserver: request timed out, waiting for the applied index took too long"
    case .deadline, .notProposed: "context deadline exceeded"
    case .unanswered: "unanswered at the end"
    case .etcd(let error): error.text
    case .tooLargeToSend: "trying to send message larger than max"
    }
  }
}
