import FedsimControllers
import FedsimKeyValue
import FedsimSimKernel

/// The kubelet of one node: its heartbeats, its Node's status and the status of its pods.
struct Kubelet: Sendable {
  /// The time between heartbeats, and the timeout of each call for the Lease or the Node
  /// (component-helpers, apimachinery/lease/controller.go).
  private static let period: SimDuration = KubernetesSettings.nodeLeaseInterval

  private let node: Int
  var client: APIClient
  private var informer: Informer
  var pods: PodStatusReporter
  private var events: EventRecorder = EventRecorder()
  private var draws: Draws

  /// The revision of the Lease as last written or read; nil if it has to be read.
  private var leaseRevision: Revision?
  private var nextHeartbeat: SimTime
  private var heartbeatSent: SimTime = .zero
  private var failedUpdates: Int = 0
  private var backoff: DoublingBackoff = DoublingBackoff(.milliseconds(200)...(.seconds(7)))

  /// The time of the next write of the Node's status; the distant future while one is in flight.
  private var nextStatus: SimTime
  /// The newest known version of the Node.
  private var knownNode: StoredObject = StoredObject()
  /// The time at which a restarted node's pods run again; the distant future at all other times.
  private var podsRestartAt: SimTime = .distantFuture

  /// Creates a kubelet that has been running since before the run, with its Lease at `revision`.
  init(running node: Int, revision: Revision, _ context: inout ClusterContext) {
    self.init(node, isWatching: true, context)
    _ = client.connect(isEstablished: true, &context)
    (leaseRevision, pods.runningFrom) = (revision, .zero)
    nextHeartbeat = .zero + draws.duration(below: Self.period)
    nextStatus = .zero + draws.duration(below: context.settings.nodeStatusPeriod)
  }

  /// Creates the kubelet of a node that has just been switched on.
  init(booting node: Int, _ context: inout ClusterContext) {
    self.init(node, isWatching: false, context)
    informer.start(&client, &context)
  }

  /// Creates a kubelet that has no connection yet.
  init(_ node: Int, isWatching: Bool, _ context: ClusterContext) {
    let process = ProcessID(.kubelet, node)
    self.node = node
    let location = context.layout.nodes[node]
    let isLocal = context.settings.usesLocalAPIServer && location < context.layout.machineCount
    client = APIClient(process, at: location, server: isLocal ? location : nil, context.settings)
    informer = Informer(isWatching: isWatching, draws: context.draws(for: process, .informer))
    pods = PodStatusReporter(context.settings.kubeletCallLimit)
    draws = context.draws(for: process, .heartbeat)
    (nextHeartbeat, nextStatus) = (context.now, context.now)
  }

  var nextDeadline: SimTime {
    min(
      min(client.nextDeadline, informer.nextDeadline, pods.nextDeadline),
      isQuiet ? .distantFuture : nextHeartbeat, nextStatus,
      podsRestartAt)
  }

  /// Whether the renewals of the Lease are skipped. All other calls are still made.
  var isQuiet: Bool {
    get { client.isKeptAlive }
    set { client.isKeptAlive = newValue }
  }

  /// The time of the next renewal; nil if one is in flight, or if the last one has not succeeded.
  var routineRenewal: SimTime? {
    let isRoutine = leaseRevision != nil && failedUpdates == 0 && client.isResponsive
    return isRoutine && nextHeartbeat != .distantFuture ? nextHeartbeat : nil
  }

  /// Returns whether the last renewal has succeeded, or was sent at most `limit` ago.
  func isRenewalOnTime(within limit: SimDuration, at now: SimTime) -> Bool {
    routineRenewal != nil || now - heartbeatSent <= limit
  }

  /// Acts as if the next renewal had succeeded at `time`, and returns when the one after it is due.
  mutating func skipRenewal(completedAt time: SimTime, isFake: Bool) -> SimTime {
    precondition(isQuiet && nextHeartbeat <= time, "only a due renewal of a quiet node is skipped")
    heartbeatSent = nextHeartbeat
    client.recordSkippedResponse(at: time)
    scheduleRenewal(after: time, isFake: isFake)
    return nextHeartbeat
  }

  private mutating func scheduleRenewal(after completion: SimTime, isFake: Bool) {
    nextHeartbeat =
      isFake ? heartbeatSent + Self.period : completion + draws.jittered(Self.period, perMille: 40)
  }

  mutating func advance(_ context: inout ClusterContext) {
    client.advance(&context)
    while let input = client.nextInput() { handle(input, &context) }
    informer.advance(&client, &context)
    if context.now >= nextHeartbeat, !isQuiet {
      (nextHeartbeat, heartbeatSent) = (.distantFuture, context.now)
      let verb: APIRequest.Verb =
        leaseRevision.map { .write(.renew(.lease(holder: nil)), expected: $0) } ?? .get
      let id = context.layout.leaseID(ofNode: node)
      client.send(APIRequest(verb, id, by: .heartbeat, timeout: Self.period), &context)
    }
    if context.now >= nextStatus {
      nextStatus = .distantFuture
      let (verb, id) = (
        APIRequest.Verb.patch(.nodeStatus(isReady: true)), context.layout.nodeID(node)
      )
      client.send(APIRequest(verb, id, by: .nodeStatus, timeout: Self.period), &context)
    }
    if context.now >= podsRestartAt {
      podsRestartAt = .distantFuture
      context.report(.podsRestarted(node: node))
    }
    pods.advance(&client, &context)
    if let event = events.nextWrite(context.settings) { client.send(event, &context) }
  }

  private mutating func handle(_ input: APIClient.Input, _ context: inout ClusterContext) {
    switch input {
    case .watchEnded(let wasSilent): informer.handleEnd(wasSilent: wasSilent, at: context.now)
    case .snapshot: preconditionFailure("a kubelet received all objects")
    case .changes(let changes):
      // A kubelet keeps no list of its pods on disk, so after a restart it needs an API server.
      if pods.runningFrom == nil {
        podsRestartAt = context.now + context.settings.podStart
        pods.runningFrom = podsRestartAt
      }
      for change in changes {
        if let pod = change.version.object?.pod, pod.isTerminating, pod.isDisrupted {
          context.report(.evictedPodStopped(change.id))
        }
        if change.id == context.layout.nodeID(node) {
          observeNode(change.version, at: context.now)
        } else if case .endpointSlice(let deployment, _, let asOf) = change.version.object {
          context.report(.routesChanged(node: node, deployment: deployment, asOf: asOf))
        } else if pods.observe(change, context), !context.settings.hasFakeKubelets {
          // A pod's start is recorded as Pulled, Created and Started.
          events.record(3)
        }
      }
    case .response(let request, let response):
      switch request.caller {
      case .heartbeat: completeHeartbeat(response, wasRead: !request.verb.isMutating, &context)
      case .nodeStatus where response.status == .notFound:
        let registration = APIRequest(
          .create(.node(.init())), request.id, by: .nodeStatus, timeout: Self.period)
        client.send(registration, &context)
      case .nodeStatus:
        nextStatus = context.now + (response.isOK ? context.settings.nodeStatusPeriod : Self.period)
        observeNode(response.isOK ? response.version : knownNode, at: context.now)
      case .podStatus: pods.complete(request, response, context)
      case .events: events.completeWrite()
      default: informer.complete(response, &client, &context)
      }
    }
  }

  /// Schedules a status for the kubelet's next check, if its Node is marked or deleted.
  private mutating func observeNode(_ version: StoredObject, at now: SimTime) {
    if version.revision > knownNode.revision { knownNode = version }
    guard knownNode.revision > Revision(0), knownNode.object?.node?.isReady != true,
      nextStatus != .distantFuture, nextStatus > now + Self.period
    else { return }
    nextStatus = now + draws.duration(below: Self.period)
  }

  /// After a conflict or five failed updates, the kubelet reads the Lease until that succeeds.
  private mutating func completeHeartbeat(
    _ response: APIResponse, wasRead: Bool, _ context: inout ClusterContext
  ) {
    nextHeartbeat = context.now
    // A conflict or a silent connection may concern only this node, and not its route.
    if let connection = client.connection, !wasRead,
      [.ok, .rejected, .etcdError].contains(response.status)
    {
      context.quiet.recordRenewal(
        on: connection, sent: heartbeatSent, succeeded: response.isOK, at: context.now)
    }
    if response.isOK {
      (leaseRevision, failedUpdates) = (response.version.revision, 0)
      backoff.reset()
      if !wasRead { scheduleRenewal(after: context.now, isFake: context.settings.hasFakeKubelets) }
    } else if wasRead {
      nextHeartbeat = context.now + backoff.next()
    } else {
      failedUpdates += 1
      if failedUpdates >= 5 || response.status == .conflict { leaseRevision = nil }
      if failedUpdates >= 2, !response.status.isAnswer, response.status != .connectionLost,
        context.settings.version.closesConnectionAfterFailedHeartbeats
      {
        client.disconnect(wasSilent: true, &context)
      }
    }
  }
}
