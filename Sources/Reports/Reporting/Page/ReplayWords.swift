import Pages
import Results
import Text

/// What happens in a run and how things stand, as people say it.
struct ReplayWords {
  let outcome: Outcome
  let stage: RunStage

  private var isOne: Bool { outcome.clusters.count == 1 }

  // MARK: - What happens

  /// "us-east-1 is lost; us-east-1a, us-east-1b and us-east-1c are down".
  func news(_ events: [TimelineEvent]) -> String {
    var parts: [String] = []
    func add(_ text: String) { if !text.isEmpty, !parts.contains(text) { parts.append(text) } }
    for event in events where event.kind == .faultStarted || event.kind == .stepStarted {
      add(clause(event))
    }
    let instants = events.filter { $0.kind == .faultStarted }.map(\.fault)
    for event in events where event.kind == .faultEnded && !instants.contains(event.fault) {
      add("the fault \"\(event.text)\" ends")
    }
    for event in events where event.kind == .stepEnded { add("the step \"\(event.text)\" ends") }
    add(members(events, .crash, ("goes down", "go down")))
    add(members(events, .restart, ("restarts", "restart")))
    for event in events { add(leadership(event)) }
    // More are not read.
    let rest = parts.count - 6
    return parts.prefix(6).joined(separator: "; ")
      + (rest > 0 ? "; and \(counted(rest, "more event"))" : "")
  }

  private func clause(_ event: TimelineEvent) -> String {
    let summaries = outcome.faults
    let clause =
      event.kind == .faultStarted && summaries.indices.contains(event.fault)
      ? summaries[event.fault].clause
      : outcome.steps.first { $0.text == event.text }?.clause ?? ""
    return clause.isEmpty ? event.text : stage.plain(clause)
  }

  private func members(
    _ events: [TimelineEvent], _ kind: TimelineEvent.Kind, _ verb: (one: String, many: String)
  ) -> String {
    let names = events.filter { $0.kind == kind }.map(\.subject)
    switch names.count {
    case 0: return ""
    case 1: return "\(names[0]) \(verb.one)"
    case ...4: return "\(CompareAnswer.list(names)) \(verb.many)"
    default: return "\(names.count) members \(verb.many)"
    }
  }

  private func leadership(_ event: TimelineEvent) -> String {
    let place = isOne ? "" : " in \(stage.plain(event.cluster))"
    return switch event.kind {
    case .leaderElected: "\(event.subject) is elected leader\(place)"
    case .leaderLost: "the leader \(event.subject)\(place) loses its quorum"
    case .leaderRegained: "the leader \(event.subject)\(place) regains its quorum"
    default: ""
    }
  }

  // MARK: - How things stand

  /// "The cluster has no leader. Active fault: us-east-1 is lost."
  func state(at time: Int64, _ faults: [Int]) -> String {
    var text: String
    if isOne, let cluster = outcome.clusters.first {
      text =
        stage.leader(of: cluster.name, at: time)?.leader.map { "The leader is \($0)" }
        ?? "The cluster has no leader"
    } else {
      let without = outcome.clusters.map(\.name).filter { stage.leader(of: $0, at: time) == nil }
      switch without.count {
      case 0: text = "Every cluster has a leader"
      case 1...3: text = "There is no leader in \(CompareAnswer.list(without.map(stage.plain)))"
      default: text = "There is no leader in \(without.count) of \(outcome.clusters.count) clusters"
      }
    }
    let clauses = faults.prefix(2).map { index -> String in
      guard let fault = outcome.faults.dropFirst(index).first else { return "unknown" }
      return stage.plain(fault.clause.isEmpty ? fault.text : fault.clause)
    }
    if !clauses.isEmpty {
      text += ". Active fault\(faults.count > 1 ? "s" : ""): " + clauses.joined(separator: "; ")
    }
    if faults.count > 2 { text += "; and \(faults.count - 2) more" }
    return text + "."
  }

  /// Of one region.
  func word(_ site: RunStage.Site, at time: Int64) -> String {
    if site.members.isEmpty { return "clients only" }
    let states = site.members.map { stage.state($0, at: time) }
    if states.allSatisfy({ $0 == .down }) { return "down" }
    if states.allSatisfy({ $0 == .down || $0 == .cut }) { return "cut off" }
    if states.contains(.leads) { return isOne ? "leader" : "has a leader" }
    let hasLeader = site.members.allSatisfy { stage.leader(of: $0.cluster, at: time) != nil }
    return hasLeader ? "follower\(states.count > 1 ? "s" : "")" : "no leader"
  }
}
