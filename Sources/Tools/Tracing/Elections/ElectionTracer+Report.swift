import FedsimDocuments
import FedsimExperiments
import FedsimJSON
import FedsimPlans
import FedsimReporting
import FedsimSimEngine
import FedsimSimKernel
import FedsimText

// The diagram of an election, and the sentences that say why it took so long or was never won.
extension ElectionTracer {
  private var election: ElectionSurvey.Election { choice.election }
  private var end: Int64 { isFinished ? log.now : log.plan.duration.nanoseconds }
  private var hasLostLeader: Bool { !election.isChallenge || !leaderless.all.isEmpty }
  private var clusterName: String {
    log.plan.groups.count > 1 ? "the cluster \(log.group.name)" : "etcd"
  }

  /// Returns the trace of the election, which must have been followed to its end or to the run's.
  func report() -> TraceReport {
    let chain = outcome.map { log.markAwaited(endingWith: $0.step) } ?? []
    if !isFinished {
      let step = log.add(.end, "the run ends", .banner, since: end)
      (step.step.end, step.step.importance) = (end, .key)
    }
    var diagram = log.diagram(lanes: lanes(awaiting: chain), until: end)
    let resumption = self.resumption(before: chain.first?.end)
    diagram.repetition = (
      min(repetitionStart ?? resumption, resumption)..<resumption, "further campaigns that fail"
    )
    var report = TraceReport(
      scenario: log.plan.name, seed: log.run.engine.seed, subject: TraceSubject.election.rawValue,
      cluster: log.group.name, diagram: diagram)
    let failures = failureCounts(before: chain.first?.end ?? .max)
    report.conclusion =
      (chain.isEmpty ? [sentenceWithoutWinner] : sentences(about: chain))
      + [obstacle(failures), timers, log.earlierDisruptions(at: election.start.nanoseconds)]
      .compactMap(\.self)
    report.notes = notes
    report.details = [
      "start": .number(choice.cause == nil ? diagram.steps.first?.start ?? log.start : log.start),
      "end": .number(end), "leaderless": .number(leaderless.overlap(with: log.start..<end)),
      "winner": .string(outcome.map { log.key(of: $0.campaign.member) }),
      "failedCampaigns": .object(failures.map { ("\($0.failure)", .number($0.count)) }),
    ]
    return report
  }

  /// Returns the time from which steps are drawn again after the repetitions: the loss of the
  /// leader or the return of a majority if few campaigns follow, or else the winner's timeout.
  private func resumption(before winningStart: Int64?) -> Int64 {
    guard let winningStart else { return end }
    let turns = [leaderless.all.first?.lowerBound, withoutQuorum.all.last?.upperBound]
    guard let turn = turns.compactMap(\.self).max(), turn > repetitionStart ?? .max,
      campaigns.count(where: { $0.start >= turn && $0.start < winningStart }) <= 4
    else { return winningStart }
    return min(turn, winningStart)
  }

  /// Returns the lanes of the former leader, the winner and the other members.
  private func lanes(awaiting chain: [TracedStep]) -> [Diagram.Lane] {
    let former = [election.formerLeader].compactMap(\.self)
    let deciders =
      chain.flatMap(\.step.shape.lanes).map { MemberIndex($0) } + (outcome?.campaign.grants ?? [])
    let early = log.steps.flatMap(\.step.shape.lanes).prefix(60).map { MemberIndex($0) }
    let ranked = (deciders + former + early + log.members).distinct
    let winner = outcome?.campaign.member
    let order = former + [winner ?? campaigns.first?.member].compactMap(\.self) + log.members
    return order.distinct.map { member in
      let role =
        member == winner
        ? (member == election.formerLeader ? "re-elected" : "new leader")
        : member != election.formerLeader ? "" : hasLostLeader ? "old leader" : "leader"
      return log.lane(of: member, role: role, rank: ranked.firstIndex(of: member) ?? 0)
    }
  }

  /// The words "Once us-east-1 is lost, etcd", or another opening for an election without a cause.
  private var opening: String {
    if let cause = choice.cause { return "Once \(cause), \(clusterName)" }
    return election.formerLeader == nil
      ? "At its start, \(clusterName)" : "At \(election.start.secondsText), \(clusterName)"
  }

  private func sentences(about chain: [TracedStep]) -> [String] {
    guard let (campaign, served) = outcome, let elected = campaign.victory?.step.end else {
      return []
    }
    let (opened, lost) = (chain[0].end, leaderless.all.first?.lowerBound ?? elected)
    let start = choice.cause == nil ? min(lost, chain[0].start) : log.start
    let gap = leaderless.overlap(with: log.start..<end)
    let state = gap > 0 ? "has no leader for \(PlainNumber.duration(gap))" : "changes its leader"
    let delay = lost - start
    let first =
      choice.cause != nil && delay > log.group.heartbeat.nanoseconds
        && chain[0].step.kind == .timeout
      ? "\(opening) keeps its leader for \(PlainNumber.duration(delay)), and then \(state)."
      : "\(opening) \(state)."
    let restored = withoutQuorum.all.last.map { min($0.upperBound, opened) } ?? start
    // A member that is cut off delays no winner, unless it later deposes the leader.
    let firstCampaign = delay > 0 ? campaigns.first?.start : firstViableStart
    let voting = campaign.votingStart?.end ?? elected
    let marks: [(Int64, String)] = [
      (restored, "until a majority is up and connected"),
      (
        min(firstCampaign ?? opened, opened),
        chain[0].step.kind == .timeoutNow
          ? "until its log is complete and the leader hands over"
          : "until an election timeout expires"
      ),
      (opened, "for campaigns that fail"), (voting, "for the pre-vote"), (elected, "for the vote"),
      (served.end, "to commit its first entry"),
    ]
    var (parts, position) = ([String](), start)
    for (time, words) in marks where time > position {
      if (time - position) * 50 >= served.end - start {
        parts.append("\(PlainNumber.duration(time - position)) \(words)")
      }
      position = time
    }
    let total = PlainNumber.duration(served.end - start)
    let list = parts.isEmpty ? "" : ": \(parts.listed)"
    let stall = election.formerLeader.flatMap {
      isLeaderStalled ? "\(log.name(of: $0)) sends no heartbeats while it waits for an fsync." : nil
    }
    return [first, stall, "\(log.name(of: campaign.member)) serves after \(total)\(list)."]
      .compactMap(\.self)
  }

  private var sentenceWithoutWinner: String {
    guard !hasLostLeader else {
      let since = leaderless.all.first?.lowerBound ?? log.start
      return "\(opening) has no leader that serves in the \(PlainNumber.duration(end - since)) "
        + "until the run ends."
    }
    let challengers = campaigns.map { log.name(of: $0.member) }.distinct
    let names = challengers.count > 3 ? "\(challengers.count) members" : challengers.listed
    return
      "\(opening) keeps its leader, although \(names) "
      + "\(challengers.count == 1 ? "campaigns" : "campaign") against it."
  }

  /// Returns how many of the campaigns that began before `time` failed for each reason, the most
  /// frequent first. A member that was cut off from a majority that existed does not count.
  private func failureCounts(before time: Int64) -> [(failure: Candidacy.Failure, count: Int)] {
    let recent = campaigns.filter { $0.start < time && $0 !== outcome?.campaign }.compactMap(
      \.failure)
    return Candidacy.Failure.allCases.map { failure in
      (failure: failure, count: recent.count { $0 == failure } + (earlierFailures[failure] ?? 0))
    }.filter {
      $0.count > 0 && ($0.failure != .noMajority || outcome == nil || !withoutQuorum.all.isEmpty)
    }.sorted { ($1.count, $0.failure) < ($0.count, $1.failure) }
  }

  /// Returns the sentence that says why campaigns failed; nil if none did.
  private func obstacle(_ failures: [(failure: Candidacy.Failure, count: Int)]) -> String? {
    if outcome == nil, withoutQuorum.isOn {
      let voters = log.voters(knownTo: election.formerLeader ?? log.members[0])
      let engine = log.run.engine
      let connected = voters.filter(engine.isRunning).map { member in
        voters.count { engine.reaches($0, from: member) }
      }
      let most = connected.max() ?? 0
      return "No election can be won, because a quorum is \(voters.count / 2 + 1) of "
        + "\(voters.count) voters, and "
        + (most == 0 ? "none runs." : "only \(most) \(most == 1 ? "is" : "are") up and connected.")
    }
    let total = failures.reduce(0) { $0 + $1.count }
    guard total > 0 else { return nil }
    let subject = total == 1 ? "One campaign fails" : "\(counted(total, "campaign")) fail"
    guard failures.count > 1 else { return "\(subject), because \(failures[0].failure.reason)." }
    let main = failures.prefix(3).map { "\($0.count) because \($0.failure.reason)" }
    let rest = failures.dropFirst(3).reduce(0) { $0 + $1.count }
    let others = rest == 1 ? "1 for another reason" : "\(rest) for other reasons"
    return "\(subject): \((main + (rest > 0 ? [others] : [])).listed)."
  }

  /// The sentence that gives the election timeout, and the round trip if that comes near it; nil if
  /// no timeout expired or no quorum could answer.
  private var timers: String? {
    guard campaigns.contains(where: { $0.opening.step.kind == .timeout }), hasLostLeader,
      outcome != nil || !withoutQuorum.isOn
    else { return nil }
    let timeout = log.group.electionTimeout.nanoseconds
    let range = PlainNumber.range(timeout, 2 * timeout - log.group.heartbeat.nanoseconds)
    let roundTrips = log.members.filter(log.run.engine.reachesQuorum)
      .compactMap(log.roundTripToQuorum)
    let sentence = "Each election timeout is drawn from \(range)"
    guard let roundTrip = roundTrips.min(), roundTrip * 3 >= timeout else {
      // A member that restarts shortens its first timeout.
      return withoutQuorum.all.isEmpty ? sentence + ", and counts from the last heartbeat." : nil
    }
    return sentence + ", and a round trip to a quorum takes \(PlainNumber.duration(roundTrip))."
  }

  private var notes: [String] {
    var notes = ["The seed is \(log.run.engine.seed)."]
    let later = choice.others.filter { $0.nanoseconds > end || $0 == election.start }
    if let next = later.first {
      // Rounding down keeps the time at or before the start of that election.
      let time = NumberText.trimmed(
        NumberText.fixed(next.nanoseconds / 1_000_000, per: 1_000, decimals: 3))
      notes.append(
        next == election.start
          ? "Another cluster has an election at the same time; choose it with --group."
          : "The next election is shown by --at \(time.replacing(",", with: ""))s.")
    }
    if hasDroppedSteps { notes.append("The middle of this long election is not recorded.") }
    return notes
  }
}
