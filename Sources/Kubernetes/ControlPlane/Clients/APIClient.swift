import FedsimControllers
import FedsimSimKernel

/// A client's connection to an API server, and its calls in flight.
///
/// A client stays with its server until the server closes the connection or has sent nothing for
/// `connectionTimeout`. Calls that time out do not make it leave. A call that gets 429 is repeated
/// up to ten times within its timeout (client-go, rest/with_retry.go).
struct APIClient: Sendable {
  /// Something that the client's owner has to handle.
  enum Input: Sendable {
    case response(APIRequest, APIResponse)
    case changes([ObjectChange])
    case snapshot([StoredObject])
    /// The watch has ended. If it `wasSilent`, the client cannot tell what it has missed.
    case watchEnded(wasSilent: Bool)
  }

  private struct PendingCall: Sendable {
    let number: Int
    let request: APIRequest
    let deadline: SimTime
    /// The time at which a rejected call is sent again; the distant future while it is in flight.
    var retryAt: SimTime = .distantFuture
    var retriesLeft: Int = 10
  }

  /// The shortest Retry-After of an API server.
  private static let retryAfter: SimDuration = .seconds(1)
  /// The time that a client waits for the response to a ping (apimachinery, pkg/util/net/http.go).
  private static let pingTimeout: SimDuration = .seconds(15)

  let process: ProcessID
  private let location: Int
  /// The only server that the client uses; nil if the load balancer chooses.
  private let fixedServer: Int?
  private let silenceLimit: SimDuration
  private(set) var connection: APIMessage.Connection?
  /// The server whose connection broke last.
  private var failedServer: Int?
  private var lastHeard: SimTime = .zero
  private var isEstablished: Bool = false
  private var isPinging: Bool = false
  /// Whether calls that the run skips keep the connection from falling silent.
  var isKeptAlive: Bool = false
  private var pending: [PendingCall] = []
  private var callCount: Int = 0
  private var inputs: FIFOQueue<Input> = FIFOQueue()

  init(_ process: ProcessID, at location: Int, server: Int? = nil, _ settings: KubernetesSettings) {
    (self.process, self.location, fixedServer) = (process, location, server)
    silenceLimit = settings.connectionTimeout
  }

  var nextDeadline: SimTime {
    guard connection != nil else { return .distantFuture }
    let wait = isPinging ? silenceLimit : silenceLimit - min(Self.pingTimeout, silenceLimit / 3)
    let silence = isKeptAlive ? .distantFuture : lastHeard + wait
    return pending.reduce(silence) { min($0, $1.deadline, $1.retryAt) }
  }

  /// Whether the server has answered on the connection, and has not been silent for long since.
  var isResponsive: Bool { connection != nil && isEstablished && !isPinging }

  mutating func recordSkippedResponse(at time: SimTime) { lastHeard = max(lastHeard, time) }

  mutating func nextInput() -> Input? { inputs.popFirst() }

  /// Returns the connection, and opens one if there is none. With `isEstablished`, the handshake is
  /// taken to have happened before the run.
  mutating func connect(isEstablished: Bool = false, _ context: inout ClusterContext)
    -> APIMessage.Connection
  {
    if let connection { return connection }
    let server = fixedServer ?? context.balancer.choose(from: location, after: failedServer)
    let new = context.connect(process, at: location, to: server)
    (connection, lastHeard, self.isEstablished, isPinging) = (
      new, context.now, isEstablished, false
    )
    return new
  }

  mutating func send(_ request: APIRequest, _ context: inout ClusterContext) {
    let connection = connect(&context)
    callCount += 1
    pending.append(
      PendingCall(number: callCount, request: request, deadline: context.now + request.timeout))
    context.send(.request(number: callCount, request), on: connection)
  }

  mutating func receive(_ message: APIMessage, _ context: inout ClusterContext) {
    guard message.connection == connection else { return }
    (lastHeard, isEstablished, isPinging) = (context.now, true, false)
    switch message.body {
    case .response(let number, let response):
      guard let index = pending.firstIndex(where: { $0.number == number }) else { return }
      if response.status == .rejected, pending[index].retriesLeft > 0 {
        pending[index].retriesLeft -= 1
        pending[index].retryAt = context.now + Self.retryAfter
        return
      }
      inputs.append(.response(pending.remove(at: index).request, response))
    case .changes(let changes): inputs.append(.changes(changes))
    case .snapshot(let versions): inputs.append(.snapshot(versions))
    case .watchClosed: inputs.append(.watchEnded(wasSilent: false))
    case .reset: disconnect(wasSilent: false, &context)
    case .request: preconditionFailure("a client received a request")
    }
  }

  /// Fails the calls that have timed out, repeats rejected ones, and pings or leaves a server that
  /// is silent.
  mutating func advance(_ context: inout ClusterContext) {
    let now = context.now
    guard let connection, now >= nextDeadline else { return }
    if now >= lastHeard + silenceLimit || !isEstablished && !pending.isEmpty {
      return disconnect(wasSilent: true, &context)
    }
    for call in pending where call.deadline <= now {
      let status: APIResponse.Status = call.retryAt == .distantFuture ? .timedOut : .rejected
      inputs.append(.response(call.request, APIResponse(status: status)))
    }
    pending.removeAll { $0.deadline <= now }
    for index in pending.indices where pending[index].retryAt <= now {
      pending[index].retryAt = .distantFuture
      context.send(.request(number: pending[index].number, pending[index].request), on: connection)
    }
    guard now >= nextDeadline else { return }
    isPinging = true
    context.send(.request(number: 0, APIRequest(.ping, 0, by: .informer)), on: connection)
  }

  /// Closes the connection, which fails all calls in flight and ends the watch.
  mutating func disconnect(wasSilent: Bool, _ context: inout ClusterContext) {
    guard let closed = connection.take() else { return }
    failedServer = closed.server
    context.closedConnections.append(closed)
    inputs.append(.watchEnded(wasSilent: wasSilent))
    for call in pending {
      inputs.append(.response(call.request, APIResponse(status: .connectionLost)))
    }
    pending.removeAll()
  }
}

/// The calls of one client-go client that wait for its rate limit.
struct ThrottledCalls: Sendable {
  private var bucket: TokenBucket
  private var waiting: FIFOQueue<(time: SimTime, request: APIRequest)> = FIFOQueue()

  init(_ limit: RateLimit) { bucket = TokenBucket(limit) }

  var nextDeadline: SimTime { waiting.first?.time ?? .distantFuture }

  /// Queues `request`, and returns when it will be sent.
  @discardableResult mutating func add(_ request: APIRequest, at now: SimTime) -> SimTime {
    let time = bucket.reserve(at: now)
    waiting.append((time, request))
    return time
  }

  mutating func sendDueCalls(through client: inout APIClient, _ context: inout ClusterContext) {
    while nextDeadline <= context.now, let (_, request) = waiting.popFirst() {
      client.send(request, &context)
    }
  }
}

/// Writes a process's Events one at a time. Nothing waits for them (client-go, tools/record).
struct EventRecorder: Sendable {
  private static let queueLimit: Int = 1_000

  private var waiting: Int = 0
  private var isSending: Bool = false

  mutating func record(_ count: Int) { waiting = min(waiting + count, Self.queueLimit) }

  mutating func completeWrite() { isSending = false }

  /// Returns the write of the next Event, unless one is in flight.
  mutating func nextWrite(key: Int = 0, _ settings: KubernetesSettings) -> APIRequest? {
    guard waiting > 0, !isSending, settings.writesEvents else { return nil }
    (waiting, isSending) = (waiting - 1, true)
    return APIRequest(.put(.event), KubernetesLayout.eventID, by: .events, key: key)
  }
}
