import FedsimResults
import FedsimSimKernel
import FedsimStatistics
import FedsimText

/// Describes how a hub handled clusters that it considered lost, and what happened when they
/// returned.
struct FailoverDescription {
  @Indirect var outcome: Outcome

  /// All sentences that apply; nil if there are none.
  var text: String? {
    let found = [fencing, progress, falseDetection, deletionsOnReconnect, rediscovery].compactMap(
      \.self)
    return found.isEmpty ? nil : found.joined(separator: " ")
  }

  /// Returns the median time from the fault until `stage` as text; nil if it was never reached.
  private func timeText(until stage: FailoverStage) -> String? {
    stage.medianTimeSinceFault(in: outcome).map(PlainNumber.duration)
  }

  /// A sentence about the member clusters that stop their own workloads; nil if none does.
  private var fencing: String? {
    let impact = RegionalImpact(outcome)
    guard let time = impact.shortestDuration(of: .fenced) else { return nil }
    let count = impact.count(FaultImpact.fenced)
    return "Without contact with the hub, "
      + (count == 1
        ? "one member cluster stops its" : "\(count.grouped) member clusters stop their")
      + " own workloads \(PlainNumber.duration(time)) after the fault (`federation.fenceAfter`)."
  }

  /// The times until detection, eviction, the last stage that was reached, and failback.
  private var progress: String? {
    guard let detected = timeText(until: .detected) else { return nil }
    let center = outcome.system?.center
    let isHubCutOff =
      RegionalImpact(outcome) { $0 == center }.count(FailoverStage.detected) > 0
      && RegionalImpact(outcome) { $0 != center }.count(FailoverStage.detected) == 0
      && RegionalImpact(outcome).count(FailoverStage.detected) > 1
    var text =
      isHubCutOff
      ? "The hub marks the clusters that it cannot reach as failed \(detected) after the fault"
      : "The failed cluster is detected \(detected) after the fault"
    if let time = timeText(until: .evicted) {
      text +=
        " and \(isHubCutOff ? "their" : "its") workloads are evicted "
        + (time == detected ? "at once" : "after \(time)")
    }
    let stages: [(FailoverStage, String)] = [
      (.reached, "clients reach the replacement pods"),
      (.started, "replacement pods are ready"), (.shown, "its objects reach another cluster"),
    ]
    for (stage, clause) in stages {
      guard let median = stage.medianTimeSinceFault(in: outcome) else { continue }
      text += "; \(clause) after \(PlainNumber.duration(median))"
      let last = outcome.histogram(.failover, filter: stage.filter).max
      if last - median > median / 3 { text += " (the slowest after \(PlainNumber.duration(last)))" }
      break
    }
    guard deletionsOnReconnect == nil, let returned = timeText(until: .returned) else {
      return text + "."
    }
    return text + ". Failback completes after \(returned)."
  }

  /// A sentence about the only running copies of objects being deleted when a cluster reconnects.
  private var deletionsOnReconnect: String? {
    let count = RegionalImpact(outcome).count(FaultImpact.lastCopyDeleted)
    guard count > 0 else { return nil }
    let (what, verb) =
      count == 1 ? ("one object", "it is") : ("\(count.grouped) objects", "they are")
    return
      "When a member cluster reconnects to the hub, it deletes \(what) that no other cluster runs"
      + (timeText(until: .returned).map { "; \(verb) recreated \($0) after the fault." } ?? ".")
  }

  /// A sentence about how long a restarted cluster needs to find remote services again.
  private var rediscovery: String? {
    let impact = RegionalImpact(outcome)
    guard let first = impact.shortestDuration(of: .forgotten),
      let last = impact.longestDuration(of: .forgotten)
    else {
      return nil
    }
    return "A restarted cluster loses its cache of remote services and rediscovers them after "
      + PlainNumber.duration(first)
      + (last - first < 1_000_000_000
        ? "."
        : "; the services of an unreachable cluster stay missing for "
          + "\(PlainNumber.duration(last)).")
  }

  /// A sentence about healthy clusters that the hub marked NotReady; nil if there were none.
  private var falseDetection: String? {
    guard timeText(until: .mistaken) != nil else { return nil }
    let atHub = RegionalImpact(outcome) { $0 == outcome.system?.center }
    let isOnlyMistaken =
      timeText(until: .detected) == nil && atHub.count(FailoverStage.evicted) == 0
    let impact = isOnlyMistaken ? RegionalImpact(outcome) : atHub
    let count = impact.count(FailoverStage.evicted)
    let missing = atHub.longestDuration(of: .lostRun).map(PlainNumber.duration)
    guard count > 0 else { return "The hub wrongly marks healthy clusters NotReady." }
    return "The hub wrongly marks healthy clusters NotReady and evicts \(count.grouped) of them"
      + (missing.map { ", so pods are missing for \($0)." } ?? ".")
  }
}
