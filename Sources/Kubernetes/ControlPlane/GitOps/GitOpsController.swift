import FedsimControllers
import FedsimSimKernel

/// Argo CD's application controller, or the source and kustomize controllers of one Flux. An
/// application stands for all managed Deployments of one cluster, or for one Kustomization.
///
/// What it knows of its applications is stored in their status, so it outlives a restart.
public struct GitOpsController: Sendable {
  /// What one commit wants one cluster to run: a spec for each managed Deployment.
  public struct Manifests: Equatable, Sendable {
    public var revision: Int
    public var specs: [APIObject.Deployment.Spec]

    public init(revision: Int, specs: [APIObject.Deployment.Spec]) {
      (self.revision, self.specs) = (revision, specs)
    }
  }

  public enum Input: Sendable {
    /// The process starts again, and has lost its fetches and calls in flight.
    case restarted
    case wake
    case webhook
    /// A fetch has ended; it has failed if there are no manifests. Flux fetches for its first
    /// application only, and all of them must get the result.
    case fetched(application: Int, Manifests?)
    /// One of the Deployments of a sync has been applied, or a call for it has failed.
    case applyEnded(application: Int, succeeded: Bool)
    case observed(application: Int, deployment: Int, APIObject.Deployment)
  }

  public enum Effect: Equatable, Sendable {
    case fetch(application: Int)
    /// Apply all of these specs at once, and report the end of each.
    case apply(application: Int, [APIObject.Deployment.Spec])
    /// A sync has failed. If that `isFinal`, the controller never tries this commit again.
    case syncFailed(application: Int, isFinal: Bool)
  }

  private struct Sync: Sendable {
    let manifests: Manifests
    /// The time from which the sync waits for a worker; the distant future while it has one.
    var dueAt: SimTime
    var retries: Int = 0
    var appliesInFlight: Int = 0
    var hasFailed: Bool = false
    /// The end of its wait for healthy Deployments; nil until it has applied them.
    var healthDeadline: SimTime?
  }

  private struct Application: Sendable {
    var fetched: Manifests
    /// The Deployments as the controller last saw them.
    var live: [APIObject.Deployment]
    var nextPoll: SimTime
    var isFetching: Bool = false
    var failedFetches: Int64 = 0
    var sync: Sync?
    /// The commit of the last sync, and whether Argo CD has given it up.
    var attempted: Int
    var hasGivenUp: Bool = false
    /// The time at which Flux applies the commit again, or from which Argo CD may heal.
    var nextApply: SimTime
    var healPause: SimDuration = GitOpsController.firstHealPause
    /// Its status in the ApplicationSet, which stays Healthy until it has noticed a new commit
    /// itself (applicationset/progressivesync/progressive_sync.go).
    var isMarkedHealthy: Bool = true
    /// The time at which the ApplicationSet controller acts on the commit that it has fetched.
    var reconciledAt: SimTime = .zero

    var isInSync: Bool { live.map(\.spec) == fetched.specs }
    func runs(_ manifests: Manifests) -> Bool {
      live.map(\.spec) == manifests.specs && live.allSatisfy(\.isComplete)
    }
  }

  /// The reads before each patch. Argo CD gets an object for its dry run and again for the apply,
  /// and Flux makes a get and a server-side dry run (kubectl, apply.go; fluxcd/pkg, ssa).
  public static let readsPerApply: Int = 2
  /// The pauses between the retries of an automatic sync (argo-cd, controller/appcontroller.go).
  private static let retryPauses: [SimDuration] = [10, 20, 40, 80, 160].map { .seconds($0) }
  private static let firstHealPause: SimDuration = .seconds(2)
  /// One pass of the ApplicationSet controller, as logged in argoproj/argo-cd issue 22852.
  private static let reconcileTime: SimDuration = .milliseconds(350)
  /// The assumed time within which a webhook has all Applications of a progressive sync refreshed.
  private static let refreshSpread: SimDuration = .seconds(1)

  private let settings: GitOpsSettings
  private var applications: [Application] = []
  private var draws: Draws

  /// Creates a controller whose applications have the Deployments `live`, and are in sync. Each is
  /// at a random point of its intervals.
  public init(_ settings: GitOpsSettings, live: [[APIObject.Deployment]], draws: Draws) {
    (self.settings, self.draws) = (settings, draws)
    for deployments in live {
      let pause = self.draws.duration(in: settings.pollPauses)
      let nextPoll = SimTime.zero + self.draws.duration(below: pause)
      let applyPhase = self.draws.duration(below: settings.applyInterval)
      applications.append(
        Application(
          fetched: Manifests(revision: 0, specs: deployments.map(\.spec)), live: deployments,
          nextPoll: nextPoll, attempted: 0,
          nextApply: settings.tool == .flux ? .zero + applyPhase : .zero))
    }
  }

  /// Whether every worker waits for a Deployment to become healthy.
  public var isHeldByHealthChecks: Bool {
    applications.count { $0.sync?.healthDeadline != nil } >= settings.workers
  }

  private var isProgressive: Bool { settings.isCentral && settings.wave != nil }

  /// Handles `input`, and returns the time at which the controller must be woken next.
  public mutating func step(_ input: Input, at now: SimTime, into effects: inout [Effect])
    -> SimTime
  {
    switch input {
    case .wake: break
    case .restarted: for index in applications.indices { restart(index, at: now) }
    case .webhook:
      for index in applications.indices {
        let delay = isProgressive ? draws.duration(below: Self.refreshSpread) : .zero
        applications[index].nextPoll = min(applications[index].nextPoll, now + delay)
      }
    case .fetched(let index, let manifests): completeFetch(index, manifests, at: now)
    case .applyEnded(let index, let succeeded): completeApply(index, succeeded, at: now, &effects)
    case .observed(let index, let deployment, let object):
      applications[index].live[deployment] = object
    }
    for index in applications.indices { checkHealth(index, at: now, &effects) }
    for index in applications.indices {
      if settings.tool == .flux, index > 0 {
        applications[index].nextPoll = .distantFuture
      } else if !applications[index].isFetching, applications[index].nextPoll <= now {
        applications[index].isFetching = true
        applications[index].nextPoll = now + draws.duration(in: settings.pollPauses)
        effects.append(.fetch(application: index))
      }
      if applications[index].sync == nil, needsSync(index, at: now) {
        applications[index].sync = Sync(manifests: applications[index].fetched, dueAt: now)
      }
    }
    startSyncs(at: now, &effects)
    let timers = applications.flatMap {
      [
        $0.nextPoll, $0.nextApply, $0.reconciledAt,
        $0.sync.map { $0.healthDeadline ?? $0.dueAt } ?? now,
      ]
    }
    return timers.filter { $0 > now }.min() ?? .distantFuture
  }

  /// Marks an application Healthy, or frees the worker that has waited for it.
  private mutating func checkHealth(_ index: Int, at now: SimTime, _ effects: inout [Effect]) {
    let application = applications[index]
    if !application.isMarkedHealthy {
      applications[index].isMarkedHealthy = application.runs(application.fetched)
    }
    guard var sync = application.sync, let deadline = sync.healthDeadline else { return }
    sync.hasFailed = !application.runs(sync.manifests)
    if !sync.hasFailed || deadline <= now { finish(sync, of: index, at: now, &effects) }
  }

  private mutating func restart(_ index: Int, at now: SimTime) {
    (applications[index].isFetching, applications[index].nextPoll) = (false, now)
    if settings.tool == .flux {
      (applications[index].sync, applications[index].nextApply) = (nil, now)
    } else if applications[index].sync?.dueAt == .distantFuture {
      applications[index].sync?.dueAt = now
    }
  }

  private mutating func completeFetch(_ index: Int, _ manifests: Manifests?, at now: SimTime) {
    applications[index].isFetching = false
    if let manifests {
      if isProgressive, manifests.revision != applications[index].fetched.revision {
        applications[index].isMarkedHealthy = false
        applications[index].reconciledAt = now + Self.reconcileTime
      }
      (applications[index].fetched, applications[index].failedFetches) = (manifests, 0)
    } else if settings.tool == .flux {
      // The backoff is from 750 ms to 15 min (fluxcd/pkg, runtime/controller).
      let pause = SimDuration.milliseconds(750 << min(applications[index].failedFetches, 11))
      applications[index].nextPoll = now + min(pause, .seconds(900))
      applications[index].failedFetches += 1
    }
  }

  private func needsSync(_ index: Int, at now: SimTime) -> Bool {
    let application = applications[index]
    let isNew = application.fetched.revision != application.attempted
    if settings.tool == .flux { return isNew || application.nextApply <= now }
    if application.isInSync { return false }
    guard isNew else {
      // A progressive sync turns automated syncs off, and self-healing with them.
      return settings.selfHeals && !isProgressive && !application.hasGivenUp
        && application.nextApply <= now
    }
    guard isProgressive, let wave = settings.wave else { return true }
    return application.reconciledAt <= now
      && applications[..<(index / wave * wave)].allSatisfy(\.isMarkedHealthy)
  }

  /// Gives the free workers to the syncs that have waited longest.
  private mutating func startSyncs(at now: SimTime, _ effects: inout [Effect]) {
    func dueAt(_ index: Int) -> SimTime { applications[index].sync?.dueAt ?? .distantFuture }
    let busy = applications.count { $0.sync?.dueAt == .distantFuture }
    let waiting = applications.indices.filter { dueAt($0) <= now }
      .ordered { (dueAt($0), $0) < (dueAt($1), $1) }
    for index in waiting.prefix(max(0, settings.workers - busy)) {
      guard var sync = applications[index].sync else { continue }
      (sync.dueAt, sync.hasFailed) = (.distantFuture, false)
      sync.appliesInFlight = sync.manifests.specs.count
      applications[index].sync = sync
      effects.append(.apply(application: index, sync.manifests.specs))
    }
  }

  private mutating func completeApply(
    _ index: Int, _ succeeded: Bool, at now: SimTime, _ effects: inout [Effect]
  ) {
    guard var sync = applications[index].sync, sync.appliesInFlight > 0 else {
      preconditionFailure("an apply outlived its sync")
    }
    sync.appliesInFlight -= 1
    sync.hasFailed = sync.hasFailed || !succeeded
    if sync.appliesInFlight == 0 {
      guard settings.tool == .flux, !sync.hasFailed, let timeout = settings.healthTimeout else {
        return finish(sync, of: index, at: now, &effects)
      }
      // The worker waits within its reconciliation (kustomization_controller.go, checkHealth).
      sync.healthDeadline = now + timeout
    }
    applications[index].sync = sync
  }

  private mutating func finish(
    _ ended: Sync, of index: Int, at now: SimTime, _ effects: inout [Effect]
  ) {
    var (application, sync) = (applications[index], ended)
    defer { applications[index] = application }
    application.sync = nil
    let isArgo = settings.tool == .argocd
    let retries = sync.hasFailed && isArgo && sync.retries < Self.retryPauses.count
    if sync.hasFailed {
      effects.append(.syncFailed(application: index, isFinal: isArgo && !retries))
    }
    if retries {
      (sync.dueAt, sync.retries) = (now + Self.retryPauses[sync.retries], sync.retries + 1)
      application.sync = sync
      return
    }
    // Self-healing backs off by a factor of 3, up to 300 s. Flux waits for its interval even after
    // a failure, because `retryInterval` defaults to it.
    let isHealing = sync.manifests.revision == application.attempted
    application.healPause =
      isHealing ? min(application.healPause * 3, .seconds(300)) : Self.firstHealPause
    let interval = GitOpsSettings.jittered(settings.applyInterval)
    application.nextApply = now + (isArgo ? application.healPause : draws.duration(in: interval))
    (application.attempted, application.hasGivenUp) = (sync.manifests.revision, sync.hasFailed)
  }
}
