import FedsimResults
import FedsimText

// The sentences that say what happens to a Kubernetes cluster.
extension KubernetesFacts {
  /// What the cluster is like on a normal day, and what its faults do.
  var findings: [String] {
    var normal = [
      latencyText(.apiWrite, verb: "patch").map { "a write to the API takes \($0)" }
        ?? "no write to the API succeeds"
    ]
    if let apply = latencyText(.kubectlApply) { normal.append("kubectl apply takes \(apply)") }

    var sentences = [
      ((isBeforeFaults ? "before the fault, " : "") + normal.joined(separator: ", and ") + ".")
        .capitalizedFirst
    ]
    if let slowest = slowestRollout?.rollout {
      let subject =
        rollouts.count > 1 ? "The slowest rollout, the \(slowest.name)," : "The \(slowest.name)"
      sentences.append(
        "\(subject) \(timeText(of: slowest).map { "takes \($0)" } ?? "does not finish").")
    }
    let condition = DisruptionDescription(outcome: outcome).condition
    let effects = controlPlaneEffects + failedSteps + recoveryEffects + podEffects
    guard condition != nil || !effects.isEmpty else { return sentences + deliveryFindings }
    let first =
      effects.first
      ?? "the API stays available, the managers keep their Leases, and no node goes NotReady"
    return sentences + ["\(condition ?? "Even without a fault"), \(first)."]
      + effects.dropFirst().map { $0.capitalizedFirst + "." } + deliveryFindings
  }

  /// The highest median write latency during a fault among the users whom it slows down by half or
  /// more; nil if there are none.
  var slowdown: Int64? {
    users.compactMap { user -> Int64? in
      guard isBeforeFaults, let before = latency(.apiWrite, of: user, verb: "patch"),
        let during = latency(.apiWrite, of: user, verb: "patch", phase: .fault)
      else { return nil }
      return during > before * 3 / 2 + 20_000_000 ? during : nil
    }.max()
  }

  /// Returns a phrase such as " in the cluster hub"; empty if all clusters are affected.
  private func placeText(where isAffected: (KubernetesFacts) -> Bool) -> String {
    let names = clusters.filter { isAffected($0.facts) }.map(\.name)
    if names.count == clusters.count { return "" }
    return names.count > 3
      ? " in \(names.count) clusters"
      : " in the cluster\(names.count == 1 ? "" : "s") \(names.listed)"
  }

  private var controlPlaneEffects: [String] {
    var clauses = [slowdown].compactMap(\.self).map {
      "a write typically takes \(PlainNumber.duration($0))"
        + (users.count > 1 ? " in the slowest region" : "")
    }
    let down = users.filter { occurs(.apiDowntime, $0) }
    if !down.isEmpty {
      let isWhole = users.allSatisfy { user in
        down.contains(user) || !down.contains { $0[.cluster] == user[.cluster] }
      }
      let place =
        down.count == users.count
        ? ""
        : isWhole
          ? placeText { $0.occurs(.apiDowntime) }
          : down.count > 3 ? " in \(down.count) regions" : " in \(down.map(name).listed)"
      clauses.append("nothing can be changed\(place) for \(timeText(.apiDowntime))")
    }
    if occurs(.managerLeaderless) {
      let hasController = !occurs(.managerLeaderless, Labels([.init(.kind, "controllerManager")]))
      let filter = Labels([.init(.kind, hasController ? "scheduler" : "controllerManager")])
      clauses.append(
        "no \(hasController ? "scheduler" : "controller manager") is active"
          + placeText { $0.occurs(.managerLeaderless, filter) }
          + " for \(timeText(.managerLeaderless, filter))"
      )
    }
    return clauses.isEmpty
      ? [] : [clauses.count == 2 ? clauses.joined(separator: ", and ") : clauses.listed]
  }

  /// The first of the operators' steps that fails, with its reason; empty if none does.
  private var failedSteps: [String] {
    let ends = outcome.runs.flatMap(\.timeline).filter { $0.kind == .stepEnded }.map(\.text)
    let failures = outcome.steps.lazy.compactMap { step in
      ends.first { $0.hasPrefix(step.text + ": ") }.map {
        "the step \"\(step.text)\" fails (\($0.dropFirst(step.text.count + 2)))"
      }
    }
    return Array(failures.prefix(1))
  }

  /// When a recovery of etcd brings the API back, and what it loses; empty without a recovery.
  private var recoveryEffects: [String] {
    guard outcome.hasData(.objectsLost) else { return [] }
    let recovered = outcome.labelValues(.cluster, of: .objectsLost)
    let waiting = users.filter {
      recovered.contains($0[.cluster] ?? "") && typical(.apiRecoveredAfter, .max, $0) == nil
    }
    let exception = waiting.isEmpty ? "" : " (but not in \(waiting.map(name).listed))"
    let back =
      longestText(.apiRecoveredAfter).map {
        "the API is back \($0) after the outage began\(exception)"
      }
      ?? "the API is not back when the run ends"
    guard occurs(.lostWrites) else {
      return ["\(back), and the recovery loses no acknowledged write"]
    }
    let objects = [("Deployment", "Deployment"), ("Pod", "pod")].compactMap { kind, noun in
      let count = range(.objectsLost, Labels.none.with(kind: kind)).upperBound
      return count > 0 ? counted(count, noun) : nil
    }
    return [
      "\(back), and the recovery loses \(countText(.lostWrites)) acknowledged writes of the last "
        + "\(timeText(.lostSpan)), which "
        + (objects.isEmpty ? "changed no Deployment or pod" : "changed \(objects.listed)")
    ]
  }

  private var podEffects: [String] {
    func counted(_ metric: Metric, _ one: String, _ many: String) -> String {
      range(metric) == 1...1 ? "one \(one)" : "\(countText(metric)) \(many)"
    }
    var effects: [String] = []
    if occurs(.nodesNotReady) {
      let healthy =
        !occurs(.nodesHealthyNotReady)
        ? ""
        : range(.nodesHealthyNotReady) == range(.nodesNotReady)
          ? " while healthy" : " (\(countText(.nodesHealthyNotReady)) of them healthy)"
      var text = counted(.nodesNotReady, "node goes", "nodes go") + " NotReady\(healthy)"
      if let last = longestText(.podsOutOfServiceAfter) {
        text +=
          ", and "
          + "\(counted(.podsOutOfService, "pod leaves its Service", "pods leave their Services")) "
          + "within \(last)"
      }
      effects.append(text)
    } else if !controlPlaneEffects.isEmpty || occurs(.nodesUnmanaged) || occurs(.podsStopped) {
      effects.append(
        "no node goes NotReady"
          + (occurs(.podsStopped) || !occurs(.podsTotal) || outcome.total(.callsFailed) > 0
            ? "" : ", and pods keep serving"))
    }
    if occurs(.podsDeadInService) {
      effects.append(
        counted(
          .podsDeadInService, "stopped pod is not removed from its Service",
          "stopped pods are not removed from their Services"))
    }
    if occurs(.podsEvicted) {
      let some =
        range(.podsHealthyEvicted) == range(.podsEvicted)
        ? "" : " (\(countText(.podsHealthyEvicted)) of them)"
      let running = occurs(.podsHealthyEvicted) ? " while still running\(some)" : ""
      let replaced =
        longestText(.podsReplacedAfter).map {
          range(.podsReplaced) == range(.podsEvicted)
            ? "the last is replaced after \($0)"
            : "\(countText(.podsReplaced)) are replaced within \($0)"
        } ?? "none is replaced"
      effects.append(
        counted(.podsEvicted, "pod is", "pods are") + " evicted\(running), and \(replaced)")
    } else if occurs(.podsTotal), occurs(.nodesNotReady) || occurs(.podsStopped),
      evictionText == nil
    {
      effects.append("no pod is evicted or started elsewhere in this run")
    }
    return effects
  }
}
