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

// The steps and the sentences of a service's discovery.
extension ServiceTracer {
  func report(_ story: SystemStory, _ query: TraceQuery) -> TraceReport {
    let plan = story.plan
    let others = importers.indices.map { ClusterID($0) }.filter { $0 != change.cluster }
    let concerned = others.filter { !isUnconcerned($0) }
    let shown =
      others.count <= 3 || concerned.isEmpty
      ? others : others.filter { !isUnconcerned($0) || $0.number == query.group }
    func arrivals(_ clusters: [ClusterID]) -> Arrivals {
      Arrivals(
        clusters.map { ($0, learnedAt(in: $0).map { $0 - change.time }) }, wanted: query.group, plan
      )
    }
    let (drawn, found) = (arrivals(shown), arrivals(concerned))
    let clusters = drawn.shown.map(\.cluster)
    let request = requestOfStep(story)
    let start = request?.sent.map { SimTime(nanoseconds: $0) } ?? change.time
    let sending = request.map {
      Diagram.Step(
        .change, "\($0.action.rawValue) is sent", .event(change.cluster.number), at: start)
    }
    var report = story.report(
      on: .service, in: change.cluster, lanes: copies.lanes(for: drawn, story),
      steps: [sending].compactMap(\.self) + exporterSteps + copies.steps(to: clusters, story)
        + clusters.flatMap { steps(in: $0, story) + lookups(in: $0, story) }, from: start)
    let (service, place) = (plan.services[change.service].name, plan.shortName(of: change.cluster))
    let amount = counted(abs(change.after - change.before), "endpoint")
    let opening =
      "The service \(service) \(change.isLoss ? "loses" : "gains") \(amount) in \(place)"
    let ending =
      change.undoneAt.map { "it is undone after \(($0 - change.time).plainText)" } ?? "the run ends"
    let focus = found.shown.first { $0.cluster.number == query.group } ?? found.shown.last
    let sentences: [String?] = [
      opening + (change.isOfWholeCluster && change.isLoss ? ", which cannot publish that." : "."),
      found.reached().isEmpty ? nil : "That is discovered in \(found.reached().listed).",
      found.missing.map { "Lookups in \($0) still give the old answer when \(ending)." },
      concerned.isEmpty ? "That changes no lookup in another cluster." : nil,
      focus.flatMap { cause(in: $0.cluster, story) }, cacheSentence(story),
    ]
    report.conclusion = sentences.compactMap(\.self)
    report.details +=
      [
        "service": .string(service), "endpointsBefore": .number(change.before),
        "endpointsAfter": .number(change.after),
      ] + found.json
    return report
  }

  /// Returns the requests of the steps that name the service in `cluster`, in the order of time.
  private func requests(in cluster: ClusterID, _ story: SystemStory) -> [ObjectHistory.Request] {
    let own = story.outcome.runs[0].services.flatMap(\.requests).filter {
      let request = story.plan.steps[$0.step].request
      return request?.service == change.service && request?.group == cluster.number
    }
    return own.sorted { $0.sent ?? .max < $1.sent ?? .max }
  }

  /// Returns the export or the withdrawal that has made the change; nil if no step has.
  private func requestOfStep(_ story: SystemStory) -> ObjectHistory.Request? {
    let time = change.time.nanoseconds
    return requests(in: change.cluster, story).last {
      !$0.action.isRead && $0.sent ?? .max <= time && time <= $0.ended ?? .max
    }
  }

  /// Returns the last `resolve` in `cluster` that misses the change, and the first that has it.
  private func lookups(in cluster: ClusterID, _ story: SystemStory) -> [Diagram.Step] {
    let period = change.time..<(change.undoneAt ?? .distantFuture)
    let steps = requests(in: cluster, story).compactMap { lookup -> Diagram.Step? in
      guard lookup.action == .resolve, let answer = lookup.answer,
        let time = lookup.sent.map({ SimTime(nanoseconds: $0) }), period.contains(time)
      else { return nil }
      let text = "resolve returns \(story.outcome.withoutProvider(answer))"
      let step = Diagram.Step(.lookup, text, .event(cluster.number), at: time)
      return lookup.condition == .stale ? step.asHarm : step
    }
    let learned = learnedAt(in: cluster)?.nanoseconds ?? .max
    return [steps.last { $0.end < learned }, steps.first { $0.end >= learned }].compactMap(\.self)
  }

  /// Returns when `cluster` learned of the change; nil if it never did.
  private func learnedAt(in cluster: ClusterID) -> SimTime? {
    let importer = importers[cluster.number]
    return importer.discoveredAt ?? importer.firstNewAnswer
      ?? copies.routes[cluster.number].copy?.committed
  }

  /// Returns whether the lookups of `cluster` are right without any change.
  private func isUnconcerned(_ cluster: ClusterID) -> Bool {
    let (importer, route) = (importers[cluster.number], copies.routes[cluster.number])
    guard importer.discoveredAt == nil, importer.firstNewAnswer == nil else { return false }
    if route.copy != nil { return true }
    if change.isLoss { return importer.listed == 0 && importer.lastOldAnswer == nil }
    return change.isOfWholeCluster
      ? !importer.wasWithdrawn || importer.judgedAt != nil
      : copies.dueAt != nil && !route.isExpected
  }

  private var exporterSteps: [Diagram.Step] {
    let home = Diagram.Shape.event(change.cluster.number)
    let state = change.isOfWholeCluster ? "reachable" : "ready"
    let first = Diagram.Step(
      .change, "\(state) endpoints go from \(change.before) to \(change.after)", home,
      at: change.time)
    return [change.isLoss ? first.asHarm : first]
      + (markedAt.map { [.init(.notReady, "a node becomes NotReady", home, at: $0)] } ?? [])
  }

  private func steps(in cluster: ClusterID, _ story: SystemStory) -> [Diagram.Step] {
    let (importer, here) = (importers[cluster.number], Diagram.Shape.event(cluster.number))
    var steps: [Diagram.Step] = []
    if let time = importer.judgedAt, !isUnconcerned(cluster) {
      let sign =
        story.plan.federation?.peerHealth == nil ? "its watch times out" : "its probes fail"
      steps.append(.init(.judge, change.isLoss ? sign : "hears from it again", here, at: time))
    }
    if let time = importer.discoveredAt {
      steps.append(
        .init(.discover, change.isLoss ? "lookups drop it" : "lookups return it", here, at: time)
          .asAwaited)
    } else if isUnconcerned(cluster) {
      let text = importer.listed > 0 ? "its lookups stay the same" : "does not use these endpoints"
      steps.append(.init(.unchanged, text, here, at: learnedAt(in: cluster) ?? change.time))
    } else if learnedAt(in: cluster) == nil {
      steps.append(
        .init(.stale, "still the old answer", here, at: change.undoneAt ?? story.end).asHarm)
    }
    if let time = importer.firstNewAnswer {
      steps.append(.init(.lookup, "a caller gets the new answer", here, at: time))
    }
    if let old = cachedAnswer(in: cluster) {
      steps.append(.init(.cached, "last use of a cached answer", here, at: old.time))
    }
    if let (count, time, _) = importer.failures {
      steps.append(
        .init(
          .failure, count == 1 ? "a call fails" : "last of \(count.grouped) failed calls", here,
          at: time
        ).asHarm)
    }
    return steps
  }

  /// Returns the last old answer that a caller used although its cluster knew better.
  private func cachedAnswer(in cluster: ClusterID) -> (time: SimTime, ignoresTTL: Bool)? {
    let importer = importers[cluster.number]
    guard let known = importer.discoveredAt ?? importer.firstNewAnswer, cluster != change.cluster
    else { return nil }
    return importer.lastOldAnswer.flatMap { $0.time - known > .milliseconds(100) ? $0 : nil }
  }

  /// Returns the sentence on the callers that keep an old answer or fail for longest, if any do.
  private func cacheSentence(_ story: SystemStory) -> String? {
    let service = story.plan.services[change.service]
    let all = importers.indices.compactMap {
      index -> (time: SimTime, cluster: Int, verb: String, cause: String)? in
      if let failures = importers[index].failures, change.isLoss, index != change.cluster.number {
        return (failures.last, index, "get errors", failures.cause)
      }
      let cache =
        service.globalBalancer == nil ? Blocker.nameCache.rawValue : CallFailure.staleDNS.rawValue
      return cachedAnswer(in: ClusterID(index)).map {
        ($0.time, index, "keep the old answer", $0.ignoresTTL ? Blocker.ignoredTTL.rawValue : cache)
      }
    }
    return all.max { $0.time < $1.time }.map {
      // The sentence before has given these causes.
      let explained: [Blocker?] =
        change.isOfWholeCluster
        ? [.keptEndpoints, .watchTimeout, .peerProbes]
        : [.endpointSync] + (markedAt == nil ? [] : [.grace])
      let isExplained = explained.contains(Blocker(rawValue: $0.cause))
      let cause = story.account.words(forCause: $0.cause, service: service.name)
      return "Callers in \(story.plan.shortName(of: ClusterID($0.cluster))) \($0.verb) for "
        + ($0.time - change.time).plainText
        + (isExplained ? "." : ", in the end because of \(cause).")
    }
  }

  /// Returns the sentence on why `cluster` learns of the change late or never; nil if it is prompt.
  private func cause(in cluster: ClusterID, _ story: SystemStory) -> String? {
    let (importer, account) = (importers[cluster.number], story.account)
    if importer.discoveredAt == nil, importer.firstNewAnswer != nil { return nil }
    guard change.isOfWholeCluster else {
      let wait = (copies.dueAt ?? change.undoneAt ?? story.end) - change.time
      guard wait >= .seconds(1) || copies.dueAt == nil else {
        let isSlow = (learnedAt(in: cluster) ?? story.end) - change.time >= .milliseconds(500)
        return copies.delay(to: cluster, story)
          ?? (isSlow ? copies.parts(to: cluster, story.plan) : nil)
      }
      let reason =
        markedAt == nil
        ? (wasLeaderless ? ", because its etcd has no leader" : "")
        : ", because of \(account.words(forCause: Blocker.grace.rawValue))"
      return "Its own cluster does not publish it for \(wait.plainText)\(reason)."
        + (copies.delay(to: cluster, story).map { " " + $0 } ?? "")
    }
    let hasProbes = story.plan.federation?.peerHealth != nil
    guard change.isLoss else {
      return
        (hasProbes
        ? "Its health probes have to pass first"
        : account.words("The watch on it has to reconnect first", with: .watchBackoff)) + "."
    }
    if story.plan.federation?.staleEndpoints == .keep {
      return account.words(
        "Clusters keep the endpoints of an unreachable one", with: .staleEndpoints) + "."
    }
    if importer.judgedAt != nil, importer.discoveredAt == nil {
      return account.words(
        "Withdrawn endpoints are still returned if there are no others", with: .staleEndpoints)
        + "."
    }
    let rule = "A cluster drops such endpoints only when its "
    return
      (hasProbes
      ? rule + "health probes have failed (`federation.health`)"
      : account.words(rule + "watch has timed out", with: .streamDeadAfter)) + "."
  }
}
