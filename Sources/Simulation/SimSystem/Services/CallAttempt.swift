import FedsimResults
import FedsimSimClients
import FedsimSimEngine
import FedsimSimKernel

/// One attempt of a call, on its way from the client to a pod and back.
struct CallAttempt: Sendable {
  enum Stage: Sendable {
    /// The request reaches the server that was chosen.
    case atServer
    /// The response of a dependency reaches the server that called it.
    case atCaller
    /// The caller's proxy has given up a try, and makes the next.
    case atProxy
    /// A database waits for its replicas before it acknowledges the write.
    case committing
    /// The client gets the response or an error, or stops waiting.
    case atClient
  }

  /// A pod, or all endpoints of a service at a site of a federation.
  struct Server: Sendable {
    var service: Int = 0
    var place: Int = 0
    var pod: PodIndex?
    /// The number of its dependencies that it has called.
    var callsMade: Int = 0
  }

  let load: LoadIndex
  let service: Int
  let client: DNSClient
  /// The start of a user's first attempt.
  let began: SimTime
  var site: SiteIndex
  /// The call's operation; nil for a user of Kubernetes clusters.
  var operation: OperationID?
  var number: UInt8 = 0
  /// The time at which a user stops waiting. An operation has timeouts of its own.
  var deadline: SimTime = .distantFuture
  var stage: Stage = .atServer
  /// The place at which the call enters its site.
  var entryPlace: Int = 0
  /// The server that has the call or is about to get it, and the dependency that answered last.
  var server: Server = Server()
  var backend: Server?
  var failure: AttemptFailure?
  /// The time at which the database that has the call has made its write.
  var writeTime: SimTime = .zero
  /// The kept connection that it uses, and whether that has lost one of its packets.
  var connection: ConnectionPools.ID?
  var isConnectionLost: Bool = false
}
