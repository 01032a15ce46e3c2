import FedsimFederationSubject
import FedsimHostileWorld
import FedsimRaftSubject
import FedsimSimKernel
import FedsimSwarm
import FedsimText
import Foundation

/// The result of a campaign, for people.
struct CheckText {
  let summary: SweepSummary
  let suspect: Suspect
  let campaign: UInt64

  var text: String {
    var lines = [
      "check \(suspect.name): \(count(summary.runs, "trial")) of campaign \(campaign), "
        + "\(Int(summary.simulated.nanoseconds / 1_000_000_000).grouped) s simulated",
      "verdict   \(summary.passed.grouped) passed, \(summary.failed.grouped) failed, "
        + "\(summary.undecided.count.grouped) undecided, "
        + "\(summary.unavailable.grouped) unavailable by design",
    ]
    lines += provoked
    let witnesses = summary.witnesses.map { "          \($0.count.grouped) \($0.what)" }
    lines += suspect.isRaft ? health : witnesses
    if !unreached.isEmpty, summary.runs < 10_000 || !suspect.isRaft {
      lines += hanging("missed    no trial reached " + unreached.joined(separator: ", "))
    }
    lines += shortfalls.flatMap { hanging("TOO RARE  " + $0) }
    for cluster in summary.clusters.prefix(10) { lines += text(of: cluster) }
    if summary.clusters.count > 10 {
      lines.append("          ... and \(summary.clusters.count - 10) other kinds of violation")
    }
    if let seed = summary.undecided.first {
      lines.append("Undecided trials reached a limit before a verdict, for example seed \(seed).")
    }
    if summary.failed == 0, summary.undecided.isEmpty, summary.runs > 0 {
      lines.append("With 95% confidence, fewer than \(rate) of such trials fail.")
    }
    return lines.joined(separator: "\n") + "\n"
  }

  private var provoked: [String] {
    let counts = summary.counts
    let runs = max(1, summary.runs)
    let perRun = counts.operationsAnswered * 10 / runs
    let ofRaft = [
      "covered   \(count(counts.leaderChanges, "leader")) elected, "
        + "\(count(counts.truncations, "log truncation")), "
        + "\(count(counts.snapshotsInstalled, "snapshot")) installed,",
      "          \(count(counts.configurationChanges, "configuration change")), ",
    ]
    let crashes = counts.crashes == 1 ? "1 crash" : "\(counts.crashes.grouped) crashes"
    let troubles = "\(crashes), \(count(counts.faultsBegun, "fault")),"
    return (suspect.isRaft ? [ofRaft[0], ofRaft[1] + troubles] : ["covered   " + troubles]) + [
      "          \(count(counts.messagesLost, "message")) lost,\n          "
        + "\(counts.operationsAnswered.grouped) of \(counts.operationsCalled.grouped) operations "
        + "answered (\(perRun / 10).\(perRun % 10) per trial)"
    ]
  }

  private var health: [String] {
    let facts = HealthFact.allCases.map { fact in
      let share = summary.health.perMille(fact)
      return "\(share / 10).\(share % 10)".paddedLeft(to: 5) + " " + fact.text
    }
    return ["percentage of trials with"] + facts.map { "          " + $0 }
  }

  private func text(of cluster: SweepSummary.Cluster) -> [String] {
    let message = cluster.finding.message.split(separator: "\n").first.map(String.init) ?? ""
    return hanging(
      "FAIL      \(cluster.signature): \(count(cluster.count, "trial")), such as seed "
        + "\(cluster.seed):"
    ) + hanging("          \(message)").prefix(4)
  }

  private func hanging(_ line: String) -> [String] {
    String(line.dropFirst(10)).folded(to: 80, head: String(line.prefix(10)), indent: 10)
  }

  /// The events that a campaign of fedsim's Raft provoked too seldom to mean much, and the code
  /// that it missed. Small campaigns, and those with planted faults, are not judged.
  var shortfalls: [String] {
    guard summary.runs >= 1_000 else { return [] }
    guard case .raft(let check) = suspect else {
      return summary.witnesses.filter { $0.count == 0 }.map { "never seen: \($0.what)" }
    }
    guard check.isSound else { return [] }
    let missing = summary.runs >= 10_000 ? unreached : []
    return summary.health.shortfalls(of: SwarmProfile.raftFloors)
      + (missing.isEmpty ? [] : ["no trial reached " + missing.joined(separator: ", ")])
  }

  /// The points, commands, refusals and limits that a campaign never came to.
  private var unreached: [String] {
    guard summary.runs >= 1_000 else { return [] }
    guard case .federation(let strategy) = suspect else {
      return summary.health.unreached(of: CoveragePoint.names)
    }
    return summary.health.unreached(of: FederationMark.names)
      .filter(FederationMark.names(of: strategy).contains)
  }

  /// The exact upper bound on the failure rate after n runs without a failure, 1 - 0.05^(1/n),
  /// rounded up.
  private var rate: String {
    let ppm = Int(
      (-expm1(log(0.05) / Double(max(1, summary.runs))) * 1_000_000 - 1e-6).rounded(.up))
    if ppm < 1_000 { return "\(ppm) in a million" }
    let tenths = (ppm + 999) / 1_000
    return ppm >= 100_000 ? "\((tenths + 9) / 10)%" : "\(tenths / 10).\(tenths % 10)%"
  }

  private func count(_ number: Int, _ noun: String) -> String {
    "\(number.grouped) \(noun)\(number == 1 ? "" : "s")"
  }
}
