import FedsimDocuments
import FedsimFindings
import FedsimResults
import FedsimSimKernel
import FedsimText

/// The sentences that a replay shows about the events and the state of a run.
struct ReplayCaptions {
  let history: MemberHistory

  private var outcome: Outcome { history.outcome }
  private var hasOneCluster: Bool { outcome.clusters.count == 1 }

  /// Describes up to six events: "us-east-1 is lost; us-east-1a and us-east-1b go down".
  func describe(_ events: [TimelineEvent]) -> String {
    let started = events.filter { $0.kind == .faultStarted }.map(\.fault)
    var parts = events.filter(\.startsDisruption).map(disruptionStartClause)
    parts += events.filter { $0.kind == .faultEnded && !started.contains($0.fault) }
      .map { "the fault \"\($0.text)\" ends" }
    parts += events.filter { $0.kind == .stepEnded }.map { "the step \"\($0.text)\" ends" }
    parts.append(memberEventClause(events, .crash, ("goes down", "go down")))
    parts.append(memberEventClause(events, .restart, ("restarts", "restart")))
    parts = (parts + events.map(leaderChangeClause)).filter { !$0.isEmpty }.distinct
    return parts.prefix(6).joined(separator: "; ")
      + (parts.count > 6 ? "; and \(counted(parts.count - 6, "more event"))" : "")
  }

  /// Returns the start of a fault or step as a clause.
  private func disruptionStartClause(_ event: TimelineEvent) -> String {
    let clause =
      event.kind == .faultStarted && outcome.faults.indices.contains(event.fault)
      ? outcome.faults[event.fault].clause
      : outcome.steps.first { $0.text == event.text }?.clause ?? ""
    return clause.isEmpty ? event.text : outcome.withoutProvider(clause)
  }

  /// Returns a clause about the members that have an event of `kind`; empty if none has.
  private func memberEventClause(
    _ events: [TimelineEvent], _ kind: TimelineEvent.Kind,
    _ verb: (singular: String, plural: String)
  ) -> String {
    let names = events.filter { $0.kind == kind }.map {
      outcome.configuration.label(ofMember: $0.subject)
    }
    let subject = names.count > 4 ? "\(names.count) members" : names.listed
    return names.isEmpty ? "" : "\(subject) \(names.count == 1 ? verb.singular : verb.plural)"
  }

  /// Returns a change of leadership as a clause; empty for any other event.
  private func leaderChangeClause(_ event: TimelineEvent) -> String {
    let cluster = hasOneCluster ? "" : " in \(outcome.withoutProvider(event.cluster))"
    let member = outcome.configuration.label(ofMember: event.subject)
    return switch event.kind {
    case .leaderElected: "\(member) is elected leader\(cluster)"
    case .leaderLost: "the leader \(member)\(cluster) loses its quorum"
    case .leaderRegained: "the leader \(member)\(cluster) regains its quorum"
    default: ""
    }
  }

  /// Describes the state at `time`: "The cluster has no leader. Active fault: us-east-1 is lost."
  func statusText(at time: Int64) -> String {
    let clusters = outcome.clusters.map(\.name)
    let leaderless = clusters.filter { history.leader(of: $0, at: time) == nil }
    var text =
      switch leaderless.count {
      case _ where hasOneCluster:
        history.leader(of: clusters[0], at: time).map { "The leader is \($0)" }
          ?? "The cluster has no leader"
      case 0: "Every cluster has a leader"
      case 1...3: "There is no leader in \(leaderless.map(outcome.withoutProvider).listed)"
      default: "There is no leader in \(leaderless.count) of \(clusters.count) clusters"
      }
    let faults = history.activeFaults(at: time)
    let clauses = faults.prefix(2).map { index -> String in
      guard outcome.faults.indices.contains(index) else { return "unknown" }
      let fault = outcome.faults[index]
      return outcome.withoutProvider(fault.clause.isEmpty ? fault.text : fault.clause)
    }
    if !clauses.isEmpty {
      text += ". Active fault\(faults.count > 1 ? "s" : ""): " + clauses.joined(separator: "; ")
    }
    if faults.count > 2 { text += "; and \(faults.count - 2) more" }
    return text + "."
  }

  /// Returns the state of one region at `time` in a word or two, such as "cut off".
  func caption(of site: MemberHistory.Site, at time: Int64) -> String {
    if site.members.isEmpty { return "clients only" }
    let states = site.members.map { history.state(of: $0, at: time) }
    if states.allSatisfy({ $0 == .down }) { return "down" }
    if states.allSatisfy({ $0 == .down || $0 == .cutOff }) { return "cut off" }
    if states.contains(.leader) {
      let isIsolated = !history.isolatingFaults(of: site, at: time).isEmpty
      return hasOneCluster ? "leader" : isIsolated ? "works alone" : "has a leader"
    }
    let hasLeader = site.members.allSatisfy { history.leader(of: $0.cluster, at: time) != nil }
    return hasLeader ? "follower\(states.count > 1 ? "s" : "")" : "no leader"
  }
}
