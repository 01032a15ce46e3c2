import FedsimResults
import FedsimScorecards
import FedsimSimKernel
import FedsimStatistics

// The breakdowns of blocked deployments, of missing pods and of rollouts.
extension MeasuredCauses {
  /// Returns the parts of the time without deployments, which the metric `parts` has by cause.
  func blockedDeployments(_ row: ScoreRow, _ figure: ScoreFigure, parts: Metric) -> Breakdown? {
    let subject =
      row == .deployBlocked ? "nothing can be deployed" : "a cluster or region cannot deploy"
    return time(row, "\(subject) for", figure, parts: parts) { labels, time in
      labels[.kind].flatMap(Blocker.init)?.part(time, cluster: labels[.cluster], in: outcome)
    }
  }

  /// Returns the stages of the row's figure. A setting cannot shorten that figure if the pods of
  /// another service are missing about as long for another reason.
  func longestMissingPods(_ figure: ScoreFigure) -> Breakdown? {
    guard var found = missingPods(figure) else { return nil }
    let isMatched = Scorecard.missingPods(in: outcome).contains {
      $0.value ?? 0 > found.total - found.gain / 2
        && missingPods($0)?.parts.contains { $0.cause == found.cause } == false
    }
    if isMatched, !figure.isUnrecovered { found.parts[found.main].cause.setting = nil }
    return found
  }

  /// Returns the stages of the outage of pods whose length is closest to `figure`: those in their
  /// own cluster, or those of a hub's failover. Returns nil if neither accounts for most of it.
  func missingPods(_ figure: ScoreFigure) -> Breakdown? {
    let (run, length) = (outcome.runs[figure.worstRun], figure.value ?? 0)
    let metric: Metric =
      figure.filter[.service] != nil && outcome.hasData(.serviceOutageStage)
      ? .serviceOutageStage : outcome.source(of: .podOutageStage)
    let clusters = run.wholeRunRecords(metric).compactMap { $0.labels[.cluster] }.distinct
    let all =
      [figure.isUnrecovered ? nil : hubFailover(figure)]
      + clusters.map { stages(of: metric, in: $0, figure) }
    let long = all.compactMap(\.self).filter { $0.total >= length / 10 * 8 || $0.isStillBlocked }
    let open = long.filter(\.isStillBlocked)
    // An autoscaler can end the shortage before the lost pod is replaced.
    return (open.isEmpty ? long : open).min {
      ($0.total &- length).magnitude < ($1.total &- length).magnitude
    }.flatMap { $0.total > length &+ length / 10 && !figure.isUnrecovered ? $0.prefix(length) : $0 }
  }

  /// Returns the stages of a lost pod of `cluster`, in the order in which a pod passes them.
  private func stages(of metric: Metric, in cluster: String, _ figure: ScoreFigure) -> Breakdown? {
    let service = metric == .serviceOutageStage ? figure.filter[.service] ?? "" : ""
    let (run, place) = (outcome.runs[figure.worstRun], Labels(.cluster, cluster))
    let labels = service.isEmpty ? place : place.adding(.service, service)
    func time(_ kind: String) -> Int64 { run.number(metric, labels.with(kind: kind)) ?? 0 }
    typealias Stage = (kind: String, part: Breakdown.Part)
    func parts(_ blockers: Blocker...) -> [Stage] {
      blockers.map {
        ($0.rawValue, $0.part(time($0.rawValue), cluster: cluster, service: service, in: outcome))
      }
    }
    func part(_ stage: CauseKind.PodStage, _ title: String, _ text: String, _ key: Setting? = nil)
      -> [Stage]
    {
      let kind: CauseKind = stage == .takeover ? .blocker(.manager) : .pod(stage)
      return [(stage.rawValue, Breakdown.Part(title, kind, text, key, time(stage.rawValue)))]
    }
    let all = [
      parts(.noPower, .noNodes, .controlPlaneDown, .noQuorum, .slowDisk, .apiServers, .etcdBackoff),
      part(.takeover, "new manager", "the wait for a new controller manager"),
      parts(.grace, .markingQueue, .taintsRestricted),
      part(.taintQueue, "taint queue", "the rate at which dead nodes are tainted", .taintEvery),
      part(.restart, "manager restart", "timers that a new controller manager starts again"),
      parts(.toleration, .podCrash),
      part(.evictionQueue, "eviction queue", "the rate limit on evictions", .controllerRate),
      part(
        .nodeDeletion, "node deletion", "the wait until the cloud deletes the Node",
        .deleteLostNodesAfter),
      part(
        .outOfService, "out of service", "the wait for the out-of-service taint",
        .outOfServiceAfter),
      parts(
        .oldPod, .scheduler, .noRoom, .spread, .volumeZone, .pinnedRegion, .newNode, .nodeLimit,
        .volumeDetach),
      part(.startup, "pod start", "scheduling and starting the new pod"), parts(.podRestart),
    ]
    var found = Breakdown(
      .podsMissingFor,
      "lost pods are missing for\(figure.atLeast)",
      isRecovery: true, all.joined().map(\.part))
    let last = figure.isUnrecovered ? run.remainingBlockers(of: metric, labels).first : nil
    found?.blame(remaining: [all.joined().first { $0.kind == last?[.kind] }?.part.cause])
    return found
  }

  /// Returns the stages until a hub has moved the last pod; nil if it moves none.
  private func hubFailover(_ figure: ScoreFigure) -> Breakdown? {
    let run = outcome.runs[figure.worstRun]
    func time(_ stage: FailoverStage) -> Int64? {
      run.histogram(.failover, filter: stage.filter)?.value(of: .max)
    }
    guard let end = time(.started) else { return nil }
    let stages: [Breakdown.Part] = [
      .init(
        "detection", .failover(.detected), "the hub's health check of the lost cluster", nil,
        time(.detected) ?? 0),
      .init(
        "toleration", .failover(.evicted), "the hub's toleration of a cluster that is NotReady",
        .evictAfter,
        time(.evicted) ?? 0),
      .init(
        "delivery", .failover(.shown), "delivering the change to the other clusters", nil,
        time(.shown) ?? 0),
      .init("pod start", .failover(.started), "starting the new pods", nil, end),
    ]
    return Breakdown(
      .podsMissingFor, "the hub's move of the pods to other clusters takes",
      isRecovery: true,
      Self.differences(stages, until: end))
  }

  /// Returns the stages of the rollout of `figure`; nil if it does not finish.
  func rollout(_ row: ScoreRow, _ figure: ScoreFigure) -> Breakdown? {
    guard let total = figure.value else { return nil }
    let (run, configuration) = (outcome.runs[figure.worstRun], outcome.configuration)
    func time(_ stage: String) -> Int64 {
      run.histogram(.rolloutStage, filter: figure.filter.with(kind: stage))?.value(of: .max) ?? 0
    }
    let (applied, hasHub) = (
      max(time("applied"), time("fetched")), configuration.has(.division)
    )
    let throttled =
      run.number(.rolloutWaits, figure.filter.with(kind: Blocker.rateLimit.rawValue))
      ?? run.histogram(.rolloutThrottled, filter: figure.filter)?.value(of: .max) ?? 0
    let ready = hasHub && time("ready") > applied ? time("ready") : total
    let wave = [Setting.gitOpsWave, .hubWave].first(where: configuration.has)
    let isNormal = row.isNormal
    let stages: [Breakdown.Part] = [
      .init(
        "fetch", .rollout(.fetch), "the wait for the next poll of Git",
        configuration.hasWebhook ? nil : .webhook, time("fetched")),
      wave != nil && isNormal
        ? .init("waves", .rollout(.waves), "the wait for the earlier waves", wave, applied)
        : .init(
          "delivery", .rollout(.delivery), "delivering the change to the last cluster", nil, applied
        ),
      .init(
        "rate limit", .blocker(.rateLimit), "the rate limit of the controllers", .controllerRate,
        min(ready, applied &+ throttled)),
      .init(
        "pods", .rollout(.pods),
        isNormal ? "replacing the pods, one batch after another" : "the wait for nodes and pods",
        nil, ready),
      .init(
        "status", .rollout(.status), "the wait for the clusters' status at the hub",
        isNormal ? .reportEvery : nil, total),
    ]
    var parts = Self.differences(stages, until: total)
    // A wait for a fault to end has passed within the longest of those stages.
    for blocker in Blocker.allCases where blocker != .rateLimit {
      guard let wait = run.number(.rolloutWaits, figure.filter.with(kind: blocker.rawValue)),
        let longest = stages.indices.max(by: { parts[$0].amount < parts[$1].amount })
      else { continue }
      let time = min(wait, parts[longest].amount)
      parts[longest].amount -= time
      parts.append(blocker.part(time, in: outcome))
    }
    assert(total < 0 || parts.sum == total, "the stages must add up to the rollout")
    return Breakdown(row, "the longest rollout takes", parts)
  }

  /// Turns the times at which consecutive `stages` end into their lengths.
  private static func differences(_ stages: [Breakdown.Part], until end: Int64) -> [Breakdown.Part]
  {
    var start: Int64 = 0
    return stages.map { stage in
      let finish = min(end, max(start, stage.amount))
      defer { start = finish }
      return .init(stage.title, stage.cause, finish - start)
    }
  }
}
