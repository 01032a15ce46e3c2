import FedsimResults
import FedsimScorecards
import FedsimSimKernel
import FedsimStatistics

// The breakdowns of blocked deployments, of missing pods and of rollouts.
extension MeasuredCauses {
  /// Returns the parts of the time without deployments, which the metric `parts` has by cause.
  package func blockedDeployments(_ row: ScoreRow, _ figure: ScoreFigure, parts: Metric)
    -> Breakdown?
  {
    let subject = Breakdown.Subject(.blockedDeployments(isEverywhere: row == .deployBlocked))
    return time(row, subject, figure, parts: parts) { labels, time in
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
  package func missingPods(_ figure: ScoreFigure) -> Breakdown? {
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
    func part(_ stage: CauseKind.PodStage, _ key: Setting? = nil) -> [Stage] {
      let cause = RootCause(stage == .takeover ? .blocker(.manager) : .pod(stage), key: key)
      return [(stage.rawValue, Breakdown.Part(.shortName, cause, time(stage.rawValue)))]
    }
    let all = [
      parts(.noPower, .noNodes, .controlPlaneDown, .noQuorum, .slowDisk, .apiServers, .etcdBackoff),
      part(.takeover),
      parts(.grace, .markingQueue, .taintsRestricted),
      part(.taintQueue, .taintEvery),
      part(.restart),
      parts(.toleration, .podCrash),
      part(.evictionQueue, .controllerRate),
      part(.nodeDeletion, .deleteLostNodesAfter),
      part(.outOfService, .outOfServiceAfter),
      parts(
        .oldPod, .scheduler, .noRoom, .spread, .volumeZone, .pinnedRegion, .newNode, .nodeLimit,
        .volumeDetach),
      part(.startup), parts(.podRestart),
    ]
    var found = Breakdown(
      .podsMissingFor,
      .init(.missingPods, isLowerBound: figure.isUnrecovered),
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
    let stages = [FailoverStage.detected, .evicted, .shown, .started].map { stage in
      let cause = RootCause(.failover(stage), key: stage == .evicted ? .evictAfter : nil)
      return Breakdown.Part(.shortName, cause, time(stage) ?? 0)
    }
    return Breakdown(
      .podsMissingFor, .init(.hubFailover),
      isRecovery: true,
      Self.differences(stages, until: end))
  }

  /// Returns the stages of the rollout of `figure`; nil if it does not finish.
  package func rollout(_ row: ScoreRow, _ figure: ScoreFigure) -> Breakdown? {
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
    let hasWaves = wave != nil && isNormal
    let ends: [(cause: RootCause, time: Int64)] = [
      (
        RootCause(.rollout(.fetch), key: configuration.hasWebhook ? nil : .webhook), time("fetched")
      ),
      (hasWaves ? RootCause(.rollout(.waves), key: wave) : RootCause(.rollout(.delivery)), applied),
      (RootCause(.blocker(.rateLimit), key: .controllerRate), min(ready, applied &+ throttled)),
      (RootCause(.rollout(.pods), isNormal ? nil : .awaitedNodes), ready),
      (RootCause(.rollout(.status), key: isNormal ? .reportEvery : nil), total),
    ]
    let stages = ends.map { Breakdown.Part(.shortName, $0.cause, $0.time) }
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
    return Breakdown(row, .init(.rollout), parts)
  }

  /// Turns the times at which consecutive `stages` end into their lengths.
  private static func differences(_ stages: [Breakdown.Part], until end: Int64) -> [Breakdown.Part]
  {
    var start: Int64 = 0
    return stages.map { stage in
      let finish = min(end, max(start, stage.amount))
      defer { start = finish }
      return .init(stage.label, stage.cause, finish - start)
    }
  }
}
