import FedsimDocuments
import FedsimFindings
import FedsimPlans
import FedsimReporting
import FedsimResults
import FedsimScorecards
import FedsimSimKernel
import FedsimText

extension TopologyReport {
  /// The opening paragraphs: the recommendation and its best alternative, or which requirements to
  /// relax.
  var summary: [String] {
    guard let best = result.recommended else {
      let advice = "No layout meets all requirements. " + relaxationAdvice.joined(separator: " ")
      return [advice, waitingSentence, currentLayoutSentence].compactMap(\.self)
    }
    let verb = best.topology.shape == .current ? "Keep" : "Run"

    let lead =
      best.topology.isProduct
      ? "\(verb) " : "No existing product meets the requirements, so you would have to build "
    let first =
      "\(lead)\(best.topology.title(for: request)). It meets every requirement. "
      + "\(outageSentences(of: best))\(rtoWarning(of: best))"
    // The table and the legend have what these sentences say.
    return [waitingSentence, latencySentence(of: best), alternativeSentence, currentLayoutSentence]
      .compactMap(\.self)
      .reduce([first]) { ($0 + [$1]).wordCount <= PlanScreen.maxWords ? $0 + [$1] : $0 }
  }

  /// The reason why `--allow-wait` was not applied; nil if it was, or if it was not given.
  private var waitingSentence: String? {
    guard request.allowsWaiting, !request.excusesLostUsers else { return nil }
    let site = request.users[0].site
    let place = request.survives == .provider ? site.provider : request.shortName(site)
    return "--allow-wait has no effect, because all users are in \(place). If they could wait, the "
      + "loss of \(place) would test nothing. Name any other users with --users."
  }

  /// The main alternative to the recommended layout. If the recommendation can lose writes, it is
  /// the best passing layout that cannot. Otherwise it is the best one that recovers, preferably a
  /// federation if a single cluster is recommended and vice versa.
  var runnerUp: Assessment? {
    let others = layouts.dropFirst()
    guard let best = result.recommended else { return others.first }
    if best.dataLoss != 0,
      let safe = PlanResult.best(of: others.filter { $0.dataLoss == 0 && $0.failures.isEmpty })
    {
      return safe
    }
    let recovering = others.filter { $0.downtime != nil }
    let rivals = recovering.filter { ($0.plan.groups.count > 1) != (best.plan.groups.count > 1) }
    return PlanResult.best(of: rivals.isEmpty ? recovering : rivals)
  }

  /// Returns the range of the latencies of all regions, leaving out those that time out.
  private func latencyText(_ times: [Int64?]) -> String {
    times.compactMap(\.self).range.map(PlainNumber.span) ?? "longer than the client timeout"
  }

  private func latencySentence(of layout: Assessment) -> String {
    let read = request.needsLinearizableReads ? "linearizable" : "serializable"
    let spread = request.users.count > 1 ? ", depending on the client's region" : ""
    return "The median write takes \(latencyText(layout.writes))\(spread). "
      + "The median \(read) read takes \(latencyText(layout.reads))."
  }

  /// Describes the worst outage of a layout that recovers: downtime, its cause, and data loss.
  private func outageSentences(of layout: Assessment) -> String {
    let (impact, downtime) = (layout.worstImpact, layout.downtime ?? 0)
    let waits = !layout.survives()
    var text = waits ? "Users in a lost region wait until it is back, as you allowed. " : ""
    text +=
      downtime == 0
      ? "\(waits ? "The other regions have" : "An outage causes") no downtime."
      : "After the worst outage, the loss of \(impact.outage.title), all "
        + "\(waits ? "other " : "")clients are served again within "
        + "\(PlainNumber.duration(downtime))."
        + (waits ? "" : downtimeCause(in: impact).map { " Most of that time is \($0)." } ?? "")
    guard let loss = layout.dataLoss else {
      return text + " If the region never returns, everything since the last backup is lost."
    }
    guard loss > 0 else { return text + " No acknowledged write is lost." }
    return text
      + " Writes acknowledged in the last \(PlainNumber.duration(loss)) before an outage can be "
      + "lost (RPO)"
      + (request.users.count > 1 ? ", and reads of other regions' objects can be stale." : ".")
  }

  /// Returns a warning if a split vote, which the simulated seeds may have missed, could make an
  /// election exceed the RTO; otherwise an empty string.
  private func rtoWarning(of layout: Assessment) -> String {
    // A round takes up to two election timeouts.
    guard let rto = request.rto, layout.topology.shape != .failover, layout.downtime != 0,
      let twoRounds = layout.plan.groups.map({ $0.electionTimeout * 4 }).max(), twoRounds > rto
    else { return "" }
    return
      " Warning: the margin to --rto is too small to rely on. After a split vote, the election "
      + "alone can take \(PlainNumber.duration(twoRounds.nanoseconds))."
  }

  /// Returns the largest cause of the downtime, with the option of `plan` that controls it.
  private func downtimeCause(in impact: Assessment.Impact) -> String? {
    guard impact.isExplainedByOutcome,
      let found = MeasuredCauses(impact.outcome, Scorecard(impact.outcome)).breakdowns.first(
        where: { $0.row == .apiDowntime })
    else { return nil }
    let cause = found.cause
    return cause.setting == .clientTimeout
      ? "spent waiting for the clients' \(durationText(request.clientTimeout.nanoseconds)) timeout "
        + "(--client-timeout)"
      : "caused by \(cause.textWithSetting(in: impact.outcome))"
  }

  /// A sentence about the runner-up; nil without a recommendation or a runner-up.
  private var alternativeSentence: String? {
    guard let best = result.recommended, let other = runnerUp else { return nil }
    let figures = "a write takes \(latencyText(other.writes))"
    if best.dataLoss != 0, other.dataLoss == 0, other.failures.isEmpty {
      return
        "If no acknowledged write may be lost (--rpo 0), choose \(other.name), "
        + "\(other.topology.title(for: request)): \(figures)."
    }
    guard !other.failures.isEmpty else {
      return "The main alternative is \(other.name), in which \(figures)"
        + (other.topology.isProduct ? "." : ", but no product provides it.")
    }
    return "In \(other.name), \(figures), but it \(failureClause(other))."
  }

  /// A sentence about today's layout; nil if there is none or another sentence already covers it.
  private var currentLayoutSentence: String? {
    guard let today = layouts.first(where: { $0.topology.shape == .current }),
      !isRecommended(today),
      result.recommended == nil || runnerUp?.topology != today.topology
    else { return nil }
    return
      "Today's layout "
      + "\(today.failures.isEmpty ? "also meets every requirement" : failureClause(today)); "
      + "a write takes \(latencyText(today.writes))."
  }

  func failureClause(_ layout: Assessment) -> String {
    "fails " + layout.failures.map { "\"\(title(of: $0))\"" }.listed
  }

  /// The smallest changes to the command line with which a layout would pass; at most three.
  private var relaxationAdvice: [String] {
    var found: [(requirements: [Assessment.Requirement], text: String)] = []
    for layout in (layouts + result.others).sorted(by: { $0.shortfall < $1.shortfall }) {
      let requirements = layout.failures.map(\.requirement)
      let changes = layout.failures.map { adviceToRelax($0, of: layout) }
      // A layout is left out if an earlier one needs only some of the same changes.
      guard !changes.contains(nil),
        !found.contains(where: { $0.requirements.allSatisfy(requirements.contains) })
      else { continue }
      let isShown = layouts.contains { $0.topology == layout.topology }
      let name = isShown ? layout.name.capitalizedFirst : "Another layout"
      found.append((requirements, "\(name) passes if you \(changes.compactMap(\.self).listed)."))
    }
    let slow = layouts.first { $0.failures.contains { $0.requirement == .rto && $0.value != nil } }
    let hint = slow.flatMap { downtimeCause(in: $0.worstImpact) }.map {
      "Most of the downtime is \($0)."
    }
    // More sites would allow a stretched cluster, which recovers no sooner than a federation.
    let sites = found.contains { $0.requirements == [.rto] } ? nil : missingSitesSentence
    let isTooFar = layouts.contains { $0.writes.contains(nil) }
    let timeout =
      "Some writes take longer than the clients' timeout and never succeed, so try a longer "
      + "--client-timeout first."
    let advice = [isTooFar ? timeout : nil, sites] + found.prefix(3).map(\.text) + [hint]
    return advice.compactMap(\.self)
  }

  /// The reason why there is no stretched layout; nil if there is one, or if none is needed.
  private var missingSitesSentence: String? {
    guard request.survives != .zone, !layouts.contains(where: { $0.topology.shape == .stretched })
    else { return nil }
    let known = request.map.sites
    if known.count == 1, known[0].cloud == nil {
      return "Where is \(known[0].name)? Without its round trips to other sites, no layout that "
        + "survives its loss can be tried. Rename it to a cloud region, such as aws:us-east-1, or "
        + "give the round trips with --matrix."
    }
    let domain = request.survives.rawValue
    return "A cluster keeps its quorum after losing a \(domain) only if its voters are in three "
      + "\(domain)s that are at least 100 km apart. Add more to --regions."
  }

  /// Returns how to relax a requirement so that `layout` meets it; nil if no value would do.
  private func adviceToRelax(_ failure: Assessment.Verdict, of layout: Assessment) -> String? {
    switch failure.requirement {
    case .survive:
      let helps =
        !request.allowsWaiting && request.hasUsersOutsideEveryOutage
        && layout.survives(ignoringLostUsers: true)
      return helps ? "accept that a lost region's users wait (--allow-wait)" : nil
    case .reads: return "accept stale reads (--reads stale)"
    case .capacity: return "lower --rate"
    case .budget:
      return failure.value.map {
        "raise --budget from \(PlainNumber.dollars(failure.limit ?? 0)) to "
          + "\(PlainNumber.dollars($0))"
      }
    case .rto, .rpo, .maxWriteP99:
      let option =
        failure.requirement == .maxWriteP99 ? "max-write-p99" : failure.requirement.rawValue
      return failure.value.map {
        "raise --\(option) from \(failure.limit == 0 ? "0" : durationText(failure.limit ?? 0)) to "
          + "\(durationText(Self.roundedUpToTwoDigits($0)))"
      }
    }
  }

  /// Rounds up to two significant digits.
  private static func roundedUpToTwoDigits(_ value: Int64) -> Int64 {
    var unit: Int64 = 1
    while value / unit >= 100 { unit *= 10 }
    return (value + unit - 1) / unit * unit
  }
}
