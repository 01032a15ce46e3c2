import FedsimControlPlane
import FedsimDocuments
import FedsimExperiments
import FedsimFederation
import FedsimJSON
import FedsimPlans
import FedsimReporting
import FedsimResults
import FedsimSimEngine
import FedsimSimKernel
import FedsimText

/// Follows one Git commit through Flux or Argo CD, until each cluster has rolled it out.
final class CommitTracer {
  private struct Route {
    let cluster: ClusterID
    var releasedAt: SimTime?
    /// The start of the first fetch that failed, and of the latest that is going to succeed.
    var failedFetch: SimTime?
    var fetchStart: SimTime?
    var failedSync: SimTime?
    /// The time at which each stage was reached. Never iterated.
    var stageTimes: [RolloutStage: SimTime] = [:]
    var supersededAt: SimTime?
    var waits: SampledWaits<Blocker> = SampledWaits()

    var isOnItsWay: Bool { stageTimes[.applied] == nil && supersededAt == nil }
  }

  private static let gitLane: Int = -1

  private let plan: Plan
  private let query: TraceQuery
  private var commit: (revision: Int, step: Int, deployment: String, time: SimTime)?
  private var next: SimTime?
  private var routes: [Route] = []

  init(_ plan: Plan, _ query: TraceQuery) { (self.plan, self.query) = (plan, query) }

  /// The cluster in which Argo CD runs; nil if each has its own controller.
  private var manager: ClusterID? { plan.managementCluster.map { ClusterID($0) } }

  func consume(_ event: RunEvent, at now: SimTime) {
    guard case .system(let event) = event else { return }
    func update(_ cluster: ClusterID, _ change: (inout Route) -> Void) {
      if let index = routes.firstIndex(where: { $0.cluster == cluster }) { change(&routes[index]) }
    }
    switch event {
    case .gitCommitted(let revision, let step) where now >= query.time ?? .zero:
      guard case .deployment(_, let name, _) = plan.steps[step].kind, query.object ?? name == name,
        plan.steps[step].rollouts.contains(where: { query.group ?? $0.group == $0.group })
      else { return }
      if let commit {
        if now > commit.time { next = next ?? now }
        return
      }
      commit = (revision, step, name, now)
      routes = plan.steps[step].rollouts.map { Route(cluster: ClusterID($0.group)) }
    case .gitReleased(let revision, let cluster) where revision >= commit?.revision ?? .max:
      update(cluster) { $0.releasedAt = $0.releasedAt ?? now }
    case .gitFetch(let cluster, let end):
      update(cluster) {
        guard $0.stageTimes[.fetched] == nil, $0.releasedAt != nil else { return }
        if end == nil { $0.failedFetch = $0.failedFetch ?? now } else { $0.fetchStart = now }
      }
    case .kubernetes(.rolloutReached(commit?.step ?? -1, let stage), let cluster):
      update(cluster) { $0.stageTimes[stage] = now }
    case .kubernetes(.rolloutEnded(commit?.step ?? -1, succeeded: false), let cluster):
      update(cluster) { $0.supersededAt = now }
    case .deliveryBlocked(let blocker, let cluster):
      update(cluster) {
        if $0.isOnItsWay, $0.releasedAt != nil { $0.waits.add(.seconds(1), to: blocker, at: now) }
      }
    case .measured(.failedSyncs, let labels, 1):
      for index in routes.indices
      where routes[index].isOnItsWay && plan.groups[routes[index].cluster].name == labels[.cluster]
      {
        routes[index].failedSync = now
      }
    default: break
    }
  }

  /// Returns the report; nil if the run has no such commit.
  func report(_ story: SystemStory) -> TraceReport? {
    guard let commit else { return nil }
    let tool = plan.gitOps?.settings.tool == .flux ? "Flux" : "Argo CD"
    let arrivals = Arrivals(
      routes.map {
        ($0.cluster, ($0.stageTimes[.applied] ?? $0.supersededAt).map { $0 - commit.time })
      }, wanted: query.group, plan)
    let shown = arrivals.shown.compactMap { own in routes.first { $0.cluster == own.cluster } }
    let lanes = ([manager].compactMap(\.self) + shown.map(\.cluster)).distinct.map {
      story.lane(of: $0, role: $0 == manager ? tool : arrivals.role(of: $0), rank: 1)
    }
    let first = Diagram.Step(
      .commit, "commit \(commit.revision): \(plan.steps[commit.step].text)", .event(Self.gitLane),
      at: commit.time)
    var report = story.report(
      on: .object, in: nil,
      lanes: [.init(id: Self.gitLane, name: "Git", role: "", rank: 0)] + lanes,
      steps: [first] + shown.flatMap { steps(of: $0, since: commit.time, story) }, from: commit.time
    )
    let focus = shown.first { $0.cluster.number == query.group } ?? shown.last
    // A later wave waits for whatever holds up an earlier one.
    let blocked = focus?.waits.all.isEmpty == true ? routes.first { !$0.waits.all.isEmpty } : nil
    let ends = routes.compactMap { $0.stageTimes[.complete] }
    report.conclusion = [
      arrivals.reached().isEmpty
        ? nil : "\(tool) applies a commit of \(commit.deployment) in \(arrivals.reached().listed).",
      arrivals.missing.map { "The commit has not reached \($0) when the run ends." },
      blocked.flatMap { delay(of: $0, since: commit.time, story) },
      focus.flatMap { delay(of: $0, since: commit.time, story) },
      ends.count == routes.count
        ? ends.max().map { "The last rollout is complete after \(($0 - commit.time).plainText)." }
        : nil,
    ].compactMap(\.self)
    report.notes += next.map { ["'\($0.option)' shows the next commit."] } ?? []
    report.details +=
      [
        "object": .string(commit.deployment), "version": .number(commit.revision),
        "committed": .number(commit.time.nanoseconds),
      ] + arrivals.json
    return report
  }

  private func steps(of route: Route, since start: SimTime, _ story: SystemStory) -> [Diagram.Step]
  {
    let (lane, controller) = (route.cluster.number, (manager ?? route.cluster).number)
    let (name, times) = (plan.shortName(of: route.cluster), route.stageTimes)
    let applying: Diagram.Shape =
      lane == controller ? .event(lane) : .message(from: controller, to: lane)
    let fetch = manager == nil ? "fetch" : "fetch for \(name)"
    let ending = times[.applied] == nil ? "without the commit" : "before the new pods are ready"
    let all: [Diagram.Step?] = [
      route.releasedAt.flatMap {
        $0 > start ? .init(.promote, "promoted to \(name)", .event(Self.gitLane), at: $0) : nil
      },
      route.failedFetch.map {
        .init(.fetch, fetch, .lost(from: controller, to: Self.gitLane), at: $0).asHarm
      },
      times[.fetched].map {
        .init(
          .fetch, fetch, .message(from: Self.gitLane, to: controller), since: route.fetchStart,
          at: $0
        ).asAwaited
      },
      route.failedSync.map {
        .init(.sync, "a sync of \(name) fails", .event(controller), at: $0).asHarm
      },
      times[.applied].map { .init(.apply, "applied", applying, at: $0).asAwaited },
      times[.complete].map {
        .init(.complete, "rolled out", .event(lane), since: times[.applied], at: $0)
      }
        ?? route.supersededAt.map {
          .init(.superseded, "a later commit is applied", .event(lane), at: $0)
        }
        ?? .init(.missing, "the run ends \(ending)", .event(lane), at: story.end).asHarm,
    ]
    return all.compactMap(\.self)
  }

  /// Returns the sentence on what the commit has waited for on `route`; nil if for nothing.
  private func delay(of route: Route, since start: SimTime, _ story: SystemStory) -> String? {
    let end = route.stageTimes[.applied] ?? route.supersededAt ?? story.end
    let released = route.releasedAt ?? end
    let fetched = route.fetchStart ?? route.stageTimes[.fetched] ?? end
    func unblocked(from: SimTime, to: SimTime) -> SimDuration {
      route.waits.all.reduce(to - from) {
        $0 - max(.zero, min($1.end, to) - max($1.end - $1.total, from))
      }
    }
    let hasWaves = plan.gitOps?.settings.wave != nil && route.cluster != routes.first?.cluster
    let waves = story.account.words(
      "the wait until the earlier waves are healthy", with: .gitOpsWave)
    let poll =
      plan.gitOps?.settings.hasWebhook == true
      ? "the wait for the webhook, or for the next poll if that is missed"
      : story.account.words("the wait for the next poll of Git", with: .webhook)
    let sync =
      route.failedSync != nil
      ? "syncs that fail" : hasWaves && manager != nil ? waves : "the fetch and the sync"
    let parts: [(time: SimDuration, text: String)] =
      [(released - start, hasWaves && manager == nil ? waves : "a Git repository that is down")]
      + route.waits.all.map { ($0.total, story.account.words(forCause: $0.cause.rawValue)) }
      + [(unblocked(from: released, to: fetched), poll), (unblocked(from: fetched, to: end), sync)]
    let notable = parts.filter { $0.time >= max(.seconds(2), (end - start) / 10) }.map {
      "\($0.time.plainText) by \($0.text)"
    }
    guard !notable.isEmpty else { return nil }
    return
      "On its way to \(plan.shortName(of: route.cluster)), it is held up "
      + notable.joined(separator: ", and ") + "."
  }
}
