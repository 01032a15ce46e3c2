import Results
import Statistics
import Text

/// What a hub did about clusters that it took for lost.
struct FailoverWords {
  let outcome: Outcome

  var text: String? {
    let found = [progress, mistake].compactMap(\.self)
    return found.isEmpty ? nil : found.joined(separator: " ")
  }

  private func time(_ stage: FailoverStage) -> String? {
    stage.time(in: outcome).map(PlainNumber.duration)
  }

  /// The verdict, the last stage that was reached, and when all was as before.
  private var progress: String? {
    guard let noticed = time(.detected) else { return nil }
    var text = "A lost cluster is noticed \(noticed) after the fault"
    if let time = time(.evicted) {
      text += " and given up " + (time == noticed ? "at once" : "after \(time)")
    }
    let stages: [(FailoverStage, String)] = [
      (.reached, "clients reach what it ran elsewhere"),
      (.started, "what it ran is started elsewhere"), (.shown, "what it held is elsewhere"),
    ]
    for (stage, words) in stages {
      guard let median = stage.time(in: outcome) else { continue }
      text += "; \(words) after \(PlainNumber.duration(median))"
      let last = outcome.histogram(.failover, filter: stage.filter).max
      if last - median > median / 3 { text += " (the last after \(PlainNumber.duration(last)))" }
      break
    }
    return text
      + (time(.returned).map { ", and it runs in its old place again after \($0)." } ?? ".")
  }

  private var mistake: String? {
    guard time(.mistaken) != nil else { return nil }
    let loss = Loss(outcome) { $0 == outcome.system?.center }
    let count = loss.count(FailoverStage.evicted)
    let missing = loss.longest(.lostRun).map(PlainNumber.duration)
    guard count > 0 else { return "Its hub takes clusters for lost that are there." }
    return "Its hub takes clusters for lost that are there, and gives up \(count.grouped)"
      + (missing.map { ": pods are missing for \($0)." } ?? ".")
  }
}
