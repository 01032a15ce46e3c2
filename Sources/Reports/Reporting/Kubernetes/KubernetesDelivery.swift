import FedsimResults
import FedsimText

// How changes reach the clusters through a hub or through Git, and when they cannot.
extension KubernetesFacts {
  /// The name of the GitOps tool; nil without one.
  private var gitOpsTool: String? {
    outcome.settings["gitops.tool"].map { $0 == "flux" ? "Flux" : "Argo CD" }
  }

  private var hasHub: Bool { outcome.settings["federation.placement.division"] != nil }

  private func blastRadius(_ kind: String) -> Int64 {
    range(.blastRadius, Labels.none.with(kind: kind)).upperBound
  }

  /// The share of the application that gets a bad version; nil if none does.
  var badVersionText: String? {
    blastRadius("rollout") > 0 ? PlainNumber.share(blastRadius("rollout")) : nil
  }

  /// The time in which no change can reach any cluster; nil for a result of an older release.
  var blockedText: String? {
    outcome.hasData(.deployBlocked) ? timeText(.deployBlocked) : nil
  }

  /// The most of the application that cannot be changed, and for how long some of it cannot.
  var frozenText: String? {
    guard outcome.hasData(.deployPartlyBlocked) else { return nil }
    let share = blastRadius("controlPlane")
    return share == 0 ? "none" : "\(PlainNumber.share(share)), \(timeText(.deployPartlyBlocked))"
  }

  /// The time from a fault until pods that a hub has moved are ready; nil if it moves none.
  var movedText: String? {
    FailoverStage.started.medianTimeSinceFault(in: outcome).map(PlainNumber.duration)
  }

  /// The time from a fault until a hub evicts the failed cluster; nil if it evicts none.
  var evictionText: String? {
    FailoverStage.evicted.medianTimeSinceFault(in: outcome).map(PlainNumber.duration)
  }

  /// When the longest-lived manual edit is reverted; nil without edits.
  private var driftFinding: String? {
    guard let time = outcome.value(.drift, .max).present.upperMedian else { return nil }
    // An edit that is still in place counts until the end of the run.
    let stays = outcome.steps.compactMap(\.start).contains {
      abs(outcome.duration - $0 - time) < 2_000_000_000
    }
    let key =
      gitOpsTool == nil
      ? "federation.placement.correctDrift"
      : gitOpsTool == "Flux" ? "gitops.applyInterval" : "gitops.selfHeal"
    return stays
      ? "A manual edit is not reverted in this run (`\(key)`)."
      : "A manual edit is reverted after \(PlainNumber.duration(time))."
  }

  private var orphanFinding: String? {
    outcome.settings["federation.placement.deletion"] == "orphan"
      && rollouts.contains { $0.filter[.operation] == "delete" }
      ? "The deletion removes only the hub's object, and the pods keep running "
        + "(`federation.placement.deletion` is orphan)." : nil
  }

  /// What the faults and bad versions do to deployments, and whether replicas move.
  var deliveryFindings: [String] {
    var sentences = [badVersionText].compactMap(\.self).map {
      "The bad version is deployed to \($0) of the application."
    }
    sentences += [driftFinding, orphanFinding].compactMap(\.self)
    guard hasHub || gitOpsTool != nil || CallFacts(outcome) != nil else { return sentences }
    let (all, some) = (range(.deployBlocked), range(.deployPartlyBlocked))
    if all.upperBound > 0 {
      let rest =
        some.upperBound * 4 > all.upperBound * 5
        ? ", and some clusters take no change for \(timeText(.deployPartlyBlocked))" : ""
      sentences.append("Nothing can be deployed for \(timeText(.deployBlocked))\(rest).")
    } else if blastRadius("controlPlane") > 0 {
      sentences.append(
        "Up to \(PlainNumber.share(blastRadius("controlPlane"))) of the application cannot be "
          + "changed for \(timeText(.deployPartlyBlocked)).")
    }
    let isFixed = !["divided", "aggregated"].contains(
      outcome.settings["federation.placement.division"])
    if let time = evictionText, movedText == nil, occurs(.podsStopped) {
      return sentences + [
        "The hub gives the failed cluster up after \(time), but no replacement pod becomes ready"
          + (isFixed ? ", because each cluster has a fixed number of replicas." : ".")
      ]
    }
    if let failover = FailoverDescription(outcome: outcome).text { sentences.append(failover) }
    guard clusters.count > 1 || hasHub, occurs(.podsStopped) else { return sentences }
    if let gitOpsTool {
      sentences.append("\(gitOpsTool) does not move replicas out of a lost cluster.")
    } else if outcome.system?.failover == .off {
      let key = outcome.settings["federation.health"] == "none" ? "" : " (`federation.evictAfter`)"
      sentences.append("The hub does not move replicas out of a lost cluster\(key).")
    } else if isFixed {
      sentences.append("The other clusters keep their numbers of replicas.")
    }
    return sentences
  }

  /// The preset of the federation, and what the scenario leaves to the defaults of GitOps.
  var deliveryNotes: [String] {
    guard let gitOpsTool else { return [] }
    let settings = outcome.settings
    let home = settings["gitops.cluster"].flatMap {
      clusters.count > 1 ? " runs in \($0) and" : nil
    }
    let trigger =
      settings["gitops.webhook"] == "true"
      ? "gets a webhook from Git" : "polls Git every \(settings["gitops.interval"] ?? "")"
    let place =
      settings["gitops.repository"].map { "Git is in \(outcome.withoutProvider($0))" }
      ?? "Git is a hosted service near "
      + "\(outcome.withoutProvider(settings["gitops.hostedNear"] ?? "")) that survives the loss of "
      + "that region"
    let keys = (home == nil ? "" : "`gitops.cluster`, ") + "`gitops.repository`"
    return ["Assumed: \(gitOpsTool)\(home ?? "") \(trigger), and \(place) (\(keys))."]
  }

  /// Returns why `rollout` does not reach some cluster; nil unless that is what stops it.
  func undeliveredCause(of rollout: RolloutFacts) -> String? {
    guard occurs(.rolloutsUnfinished, rollout.filter.with(kind: "notApplied")) else { return nil }
    if occurs(.failedSyncs, Labels.none.with(kind: "abandoned")) {
      return "Argo CD gives a cluster up after five retries, and leaves it on the old revision "
        + "until the next commit."
    }
    if gitOpsTool == "Flux", occurs(.failedSyncs) {
      return "Flux repeats a failed apply only after its interval (`gitops.applyInterval`)."
    }
    if let key = waveKey, occurs(.deployPartlyBlocked) || badVersionText != nil {
      return "a later wave waits until the earlier ones are ready (`\(key)`)."
    }
    return occurs(.deployPartlyBlocked)
      ? "the change does not reach every cluster, because a fault cuts its way from "
        + "\(hasHub ? "the hub" : "Git")."
      : "the change is still on its way when the run ends; set a longer `duration`."
  }

  /// The key that divides rollouts into waves; nil if the scenario has none.
  var waveKey: String? {
    ["gitops.wave", "federation.placement.wave"].first { outcome.settings[$0] != nil }
  }

  /// Returns what `rollout` waits for on its way to the last cluster or back to the hub; nil if
  /// that is a small part of its `total` time.
  func deliveryCause(of rollout: RolloutFacts, total: Int64) -> String? {
    func time(_ stage: String) -> Int64 {
      typical(.rolloutStage, .max, rollout.filter.with(kind: stage)) ?? 0
    }
    let (fetched, applied) = (time("fetched"), time("applied"))
    let confirmation = total - time("ready")
    if hasHub, time("ready") > applied, confirmation * 2 > total, !occurs(.deployPartlyBlocked) {
      return
        "after the new pods are ready, the hub waits \(PlainNumber.duration(confirmation)) for "
        + "the status of all members (`federation.controllers.reportEvery`, "
        + "`federation.controllers.calls`)."
    }
    guard applied * 4 > total else { return nil }
    let text = "the last cluster gets the change after \(PlainNumber.duration(applied))"
    let isDisturbed =
      occurs(.deployPartlyBlocked) && occurs(.rolloutsDisturbed, rollout.filter)
    if fetched * 2 > applied {
      let missed = outcome.settings["gitops.webhook"] == "true" ? "the webhook is lost, and " : ""
      return isDisturbed
        ? "\(text), because \(missed)it waits for a poll of Git after the fault "
          + "(`gitops.interval`)."
        : "\(text), because it waits for the next poll of Git (`gitops.interval`, "
          + "`gitops.webhook`)."
    }
    if isDisturbed {
      return "\(text), because a fault cuts its way from \(hasHub ? "the hub" : "Git")."
    }
    if let waveKey {
      return "\(text), because each wave waits until the one before is ready (`\(waveKey)`)."
    }
    guard time("placed") * 2 > total else { return nil }
    return "the hub needs \(PlainNumber.duration(time("placed"))) to write the Works of all "
      + "members, one after the other (`federation.placement.clusters`)."
  }
}
