import FedsimControllers
import FedsimSimKernel

/// One process of the controller manager or the scheduler. It uses the API server on its own
/// machine, and runs its controllers only while it leads.
struct ManagerProcess: Sendable {
  /// The reads that a controller manager makes in turn for the service accounts of its controllers
  /// before they run, as counted in the audit log of Kubernetes 1.34.
  private static let serviceAccountReads: Int = 48

  private let kind: ManagerKind
  var client: APIClient
  private var elector: LeaderElector
  private var informer: Informer
  /// The lists for which a new scheduler waits before the election; nil once they have succeeded.
  private var cacheSync: CacheSync?
  /// The controllers; nil until the leader's cache is filled. They remember nothing of an earlier
  /// leader.
  private var controllers: ControllerSet?
  private var hasBegunLeading: Bool = false
  private var accountsToFetch: Int = 0
  /// The time of the next step between winning the election and listing.
  private var nextStartStep: SimTime = .distantFuture

  /// Returns the process of `kind` on `machine`.
  static func id(of kind: ManagerKind, on machine: Int) -> ProcessID {
    ProcessID(.manager, 2 * machine + (kind == .controllerManager ? 0 : 1))
  }

  static func kind(of id: ProcessID) -> ManagerKind {
    id.index % 2 == 0 ? .controllerManager : .scheduler
  }

  /// Creates a candidate that starts at `time`. With `objects`, it is a leader that has been
  /// running since before the run.
  init(
    _ id: ProcessID, identity: Int, at time: SimTime, leadingWith objects: ObjectCache?,
    _ context: inout ClusterContext
  ) {
    kind = Self.kind(of: id)
    client = APIClient(id, at: id.index / 2, server: id.index / 2, context.settings)
    var draws = context.draws(for: id, .election)
    draws.count = UInt64(identity) << 24
    // The processes that run from before the start are anywhere in their cycle.
    let first =
      time
      + (time == .zero
        ? draws.duration(below: context.settings.election(of: kind).retryPeriod) : .zero)
    let lease = objects?.version(of: KubernetesLayout.leaseID(of: kind))
    elector = LeaderElector(
      kind, leaseID: KubernetesLayout.leaseID(of: kind), context.settings.election(of: kind),
      identity: identity, holding: lease, at: first, draws: draws)
    informer = Informer(isWatching: objects != nil, draws: context.draws(for: id, .informer))
    if kind == .scheduler, time > .zero {
      var jitter = context.draws(for: id, .background)
      jitter.count = draws.count
      cacheSync = CacheSync(at: time, draws: jitter)
    }
    guard let objects else { return }
    _ = client.connect(isEstablished: true, &context)
    hasBegunLeading = true
    controllers = ControllerSet(kind, of: id, objects.versions, &context)
  }

  var isLeader: Bool { elector.role == .leader }
  var hasExited: Bool { elector.role == .exited }
  var runsControllers: Bool { controllers != nil }
  var isWatching: Bool { informer.isWatching }

  var nextDeadline: SimTime {
    let own = min(client.nextDeadline, cacheSync?.nextDeadline ?? elector.nextDeadline)
    guard isLeader else { return own }
    return min(own, informer.nextDeadline, nextStartStep, controllers?.nextDeadline ?? own)
  }

  mutating func advance(_ context: inout ClusterContext) {
    client.advance(&context)
    while let input = client.nextInput() { handle(input, &context) }
    cacheSync?.advance(&client, &context)
    guard cacheSync?.isDone != false else { return }
    cacheSync = nil
    elector.advance(&client, &context)
    guard isLeader else {
      controllers = nil
      return
    }
    if !hasBegunLeading {
      hasBegunLeading = true
      nextStartStep = context.now
      if kind == .controllerManager, context.settings.usesServiceAccounts {
        accountsToFetch = Self.serviceAccountReads
      }
    }
    if context.now >= nextStartStep {
      nextStartStep = .distantFuture
      if accountsToFetch == 0 {
        informer.start(&client, &context)
      } else {
        client.send(APIRequest(.get, KubernetesLayout.serverRecordID, by: .background), &context)
      }
    }
    informer.advance(&client, &context)
    controllers?.advance(&client, &context)
  }

  private mutating func handle(_ input: APIClient.Input, _ context: inout ClusterContext) {
    switch input {
    case .response(let request, let response) where request.caller == .election:
      elector.complete(request, response, &client, &context)
    case .response(let request, let response) where cacheSync != nil:
      cacheSync?.complete(request, response, at: context.now)
    case _ where !isLeader: break
    case .response(let request, let response) where request.caller == .informer:
      informer.complete(response, &client, &context)
    case .response(let request, let response) where request.caller == .background:
      if response.status.isAnswer { accountsToFetch -= 1 }
      nextStartStep = context.now + (response.status.isAnswer ? .zero : .seconds(1))
    case .response(let request, let response): controllers?.complete(request, response, &context)
    case .watchEnded(let wasSilent): informer.handleEnd(wasSilent: wasSilent, at: context.now)
    case .changes(let changes): for change in changes { controllers?.observe(change, &context) }
    case .snapshot(let versions):
      guard controllers != nil else {
        context.report(.controllersStarted(kind, machine: client.process.index / 2))
        controllers = ControllerSet(kind, of: client.process, versions, &context)
        return
      }
      controllers?.observe(versions, &context)
    }
  }
}
