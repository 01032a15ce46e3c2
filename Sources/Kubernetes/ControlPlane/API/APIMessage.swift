import FedsimKeyValue
import FedsimSimKernel

/// One process of a cluster.
public struct ProcessID: Hashable, Sendable, BitwiseCopyable {
  public enum Kind: UInt8, Sendable, BitwiseCopyable {
    // The position of a case seeds its random streams, so new ones go last.
    case server, kubelet, manager, user, addOn, applier, lockClient
  }

  public let kind: Kind
  private let number: Int32

  /// The index of the process among those of its kind.
  var index: Int { Int(number) }

  init(_ kind: Kind, _ index: Int) { (self.kind, number) = (kind, Int32(index)) }
}

/// The part of a process that makes a call.
public enum Caller: String, CaseIterable, Sendable {
  case nodeLifecycle, taintEviction, deployment, replicaSet, endpointSlice, garbageCollector
  case scheduler, election, heartbeat, nodeStatus, podStatus, informer, events, user
  /// An API server's own background work, its probes, and the filling of its cache.
  case background, probe, cacheFill
  // The position of a case seeds its random streams, so new ones go last.
  case statefulSet, cloudNodeLifecycle, podGarbageCollector, autoscaler, addOn, podAutoscaler
}

/// A call to an API server.
struct APIRequest: Sendable {
  enum Verb: Sendable {
    /// Opening a connection, or testing an idle one.
    case ping
    case get, list
    /// A read that the watch cache answers alone.
    case cachedRead
    case create(APIObject)
    /// An update if `expected` names a revision, and otherwise a patch.
    case write(ObjectEdit, expected: Revision?)
    /// A write that does not depend on the current version.
    case put(APIObject)
    /// Deletes an object. A pod on a node only becomes terminating, unless the deletion `isFinal`.
    case delete(isFinal: Bool)
    /// Changes keys in etcd that are not objects of this model, such as the records of a hub.
    case transaction([Mutation])
    /// An informer's list of all objects that it watches.
    case listAll
    /// Opens a watch for an informer whose cache was current at `since`.
    case watch(since: SimTime)

    static func patch(_ edit: ObjectEdit) -> Verb { .write(edit, expected: nil) }

    var isMutating: Bool {
      switch self {
      case .create, .write, .put, .delete, .transaction: true
      case .ping, .get, .list, .cachedRead, .listAll, .watch: false
      }
    }
  }

  var verb: Verb
  var id: ObjectID
  var caller: Caller
  /// A number by which the caller recognizes the response.
  var key: Int
  /// The time after which the call fails, which is at most kube-apiserver's --request-timeout.
  var timeout: SimDuration

  init(_ verb: Verb, _ id: ObjectID, by caller: Caller, key: Int = 0, timeout: SimDuration? = nil) {
    (self.verb, self.id, self.caller, self.key) = (verb, id, caller, key)
    self.timeout = min(timeout ?? .seconds(60), .seconds(60))
  }
}

/// The outcome of a call.
public struct APIResponse: Sendable {
  public enum Status: String, Sendable {
    case ok, notFound, conflict
    /// The watch cache no longer has the changes that a watch asks for (410 Gone).
    case expired
    /// No seat became free in time, or the watch cache is not filled yet (429).
    case rejected
    /// etcd failed the request. A write may still take effect, as after the next two.
    case etcdError
    case timedOut, connectionLost

    /// Whether the server executed the call, whatever its result.
    public var isAnswer: Bool { self == .ok || self == .notFound || self == .conflict }
  }

  public var status: Status
  /// The version of the object that the call read or wrote.
  var version: StoredObject = StoredObject()
  /// The number of etcd requests that the call made.
  public var etcdReads: Int = 0
  public var etcdWrites: Int = 0

  var isOK: Bool { status == .ok }
}

/// A message on a connection between a client and an API server.
public struct APIMessage: Sendable {
  enum Body: Sendable {
    case request(number: Int, APIRequest)
    case response(number: Int, APIResponse)
    /// The events of a watch. A watch begins with the current version of all of its objects.
    case changes([ObjectChange])
    case snapshot([StoredObject])
    /// The server has ended the client's watch, or has closed or refused the connection.
    case watchClosed, reset
  }

  /// One connection of a client.
  struct Connection: Equatable, Sendable {
    var client: ProcessID
    var location: Int
    var server: Int
    var number: Int
  }

  var connection: Connection
  var body: Body
  /// The size of the objects in the message, in bytes.
  public var size: Int = 0

  /// The index of the client's location, and of the server's machine.
  public var location: Int { connection.location }
  public var server: Int { connection.server }
  public var isToServer: Bool { if case .request = body { true } else { false } }
  /// Whether it is the only message in flight on its connection, so that no other holds it up.
  public var travelsAlone: Bool {
    connection.client.kind == .lockClient || connection.client.kind == .user
  }
  public var isResponse: Bool { if case .response = body { true } else { false } }

  /// The time that the server spends on the message, which adds to its network delay. That of a
  /// write's response varies, so the response sometimes overtakes the watch event, and its client
  /// then acts on a stale cache.
  public func processingTime(_ draws: inout Draws) -> SimDuration {
    switch body {
    case .request(_, let request):
      if case .ping = request.verb { return .zero }
      return APIServerCosts.request + (request.verb.isMutating ? APIServerCosts.admission : .zero)
    case .changes, .snapshot, .watchClosed: return APIServerCosts.watchEvent
    case .response(_, let response):
      return response.etcdWrites > 0
        ? draws.duration(below: APIServerCosts.writeResponse * 2) : .zero
    case .reset: return .zero
    }
  }
}

/// A request of an API server to etcd.
public struct EtcdRequest: Sendable {
  public enum Operation: Sendable {
    case read
    /// Puts the value. With `expected`, it does so only if the key last changed at that revision.
    case put(Value, expected: Revision?)
    case delete
    case transaction([Mutation])
  }

  public enum Outcome: Sendable {
    /// The request succeeded at this revision of the store.
    case done(Revision)
    case comparisonFailed, failed
  }

  public let server: Int
  public let id: ObjectID
  public let operation: Operation
  /// The time at which its call times out, which cancels the request.
  public let deadline: SimTime
  /// The call that waits for the request, in the server's table of calls.
  let slot: UInt32
  let generation: UInt32
}
