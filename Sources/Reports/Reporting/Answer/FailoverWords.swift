import Results
import Statistics
import Text

/// What a hub did about clusters that it took for lost, and what befell those that came back.
struct FailoverWords {
  let outcome: Outcome

  var text: String? {
    let found = [progress, mistake, deletions, forgotten].compactMap(\.self)
    return found.isEmpty ? nil : found.joined(separator: " ")
  }

  private func time(_ stage: FailoverStage) -> String? {
    stage.time(in: outcome).map(PlainNumber.duration)
  }

  /// The verdict, the last stage that was reached, and when all was as before.
  private var progress: String? {
    guard let noticed = time(.detected) else { return nil }
    var text = "The failed cluster is detected \(noticed) after the fault"
    if let time = time(.evicted) {
      text += " and its workloads are evicted " + (time == noticed ? "at once" : "after \(time)")
    }
    let stages: [(FailoverStage, String)] = [
      (.reached, "clients reach the replacement pods"),
      (.started, "replacement pods are ready"), (.shown, "its objects reach another cluster"),
    ]
    for (stage, words) in stages {
      guard let median = stage.time(in: outcome) else { continue }
      text += "; \(words) after \(PlainNumber.duration(median))"
      let last = outcome.histogram(.failover, filter: stage.filter).max
      if last - median > median / 3 { text += " (the slowest after \(PlainNumber.duration(last)))" }
      break
    }
    guard deletions == nil, let returned = time(.returned) else { return text + "." }
    return text + ". Failback completes after \(returned)."
  }

  private var deletions: String? {
    let count = Loss(outcome).count(Harm.lastCopyDeleted)
    guard count > 0 else { return nil }
    let (what, verb) =
      count == 1 ? ("one object", "it is") : ("\(count.grouped) objects", "they are")
    return
      "When a member cluster reconnects to the hub, it deletes \(what) that no other cluster runs"
      + (time(.returned).map { "; \(verb) recreated \($0) after the fault." } ?? ".")
  }

  private var forgotten: String? {
    let loss = Loss(outcome)
    guard let first = loss.shortest(.forgotten), let last = loss.longest(.forgotten) else {
      return nil
    }
    return "A restarted cluster loses its cache of remote services and rediscovers them after "
      + PlainNumber.duration(first)
      + (last - first < 1_000_000_000
        ? "."
        : "; the services of an unreachable cluster stay missing for "
          + "\(PlainNumber.duration(last)).")
  }

  private var mistake: String? {
    guard time(.mistaken) != nil else { return nil }
    let loss = Loss(outcome) { $0 == outcome.system?.center }
    let count = loss.count(FailoverStage.evicted)
    let missing = loss.longest(.lostRun).map(PlainNumber.duration)
    guard count > 0 else { return "The hub wrongly marks healthy clusters NotReady." }
    return "The hub wrongly marks healthy clusters NotReady and evicts \(count.grouped) of them"
      + (missing.map { ", so pods are missing for \($0)." } ?? ".")
  }
}
