import FedsimResults
import FedsimScorecards
import FedsimSimKernel
import FedsimText
import FedsimTopologies

extension DesignReport {
  /// The recommendation and what it gives up, or else which requirements to relax.
  var summary: [String] {
    guard let best = ranking.recommended else { return refusal }
    var first = ["\(best.design.kind == .current ? "Keep" : "Run") \(title(of: best.design)) (A)."]
    if let downtime = best.card[.callDowntime]?.value, downtime > 0 {
      first.append(
        "In the worst outage, \(best.worstOutage.trial.title) for "
          + "\(PlainNumber.duration(request.outage.nanoseconds)), users' calls fail for "
          + "\(PlainNumber.duration(downtime))."
      )
    }
    if best.cost.spareNodes > 0 {
      first.append(
        "The design needs \(counted(best.cost.spareNodes, "spare node")), so that the "
          + "surviving nodes can carry the whole load."
      )
    }
    let tied = ranking.tooCloseToCall.map(letter(of:))
    if !tied.isEmpty {
      first.append(
        "The choice between \((["A"] + tied).listed) is too close to call, so the simplest is "
          + "recommended."
      )
    }
    let second = concessions(of: best) + [runnerUpSentence].compactMap(\.self)
    return [first, second].map { $0.joined(separator: " ") }.filter { !$0.isEmpty }
  }

  /// Returns a sentence for each of at most two rows in which a surviving design is clearly better.
  private func concessions(of best: DesignAssessment) -> [String] {
    let rows: [ScoreRow] = [
      .callDowntime, .deployBlocked, .badVersion, .cost, .callTail, .podsMissingFor, .rollout,
      .writeMedian,
    ]
    return rows.compactMap { row -> String? in
      let better = designs.filter {
        $0.survives && DesignRanking.separates(best, above: $0, in: row)
      }
      guard let rival = better.first else { return nil }
      let figures = [best, rival].map { $0.card[row] }
      let texts = zip(figures, row.texts(ofFigures: figures, as: .sentence)).map {
        $0?.value == nil && !row.isNormal ? "the whole outage" : $1
      }
      let name = "\(letter(of: rival)) (\(rival.design.kind.rawValue))"
      return "the \(row.subject) is \(texts[0]) in A but \(texts[1]) in \(name)."
    }.prefix(2).enumerated().map { ($0 == 0 ? "The drawback is that " : "Also, ") + $1 }
  }

  private var runnerUpSentence: String? {
    guard let (design, limits, dropped) = ranking.runnerUp else { return nil }
    let changes =
      (limits.isEmpty ? [] : ["with " + limits.map { "\($0.option) \($0.valueText)" }.listed])
      + (dropped.isEmpty ? [] : ["without " + dropped.map(\.option).listed])
    return
      "\(letter(of: design)) (\(design.design.kind.rawValue)) would win "
      + "\(changes.joined(separator: " and "))."
  }

  /// The smallest changes of the requirements with which a design would pass.
  private var refusal: [String] {
    guard designs.contains(where: \.survives) else {
      let domain = request.base.survives.rawValue
      let advice =
        designs.allSatisfy { $0.design.workers.count == 1 } && request.base.survives != .zone
        ? "That needs a second \(domain) at least 100 km away. Add one with --regions or "
          + "--matrix, or use --survive zone."
        : "Try a longer --outage, in which a slow recovery can finish, or --balancer anycast."
      return ["No design serves its users again during the loss of a \(domain). \(advice)"]
    }
    var found: [(rows: [ScoreRow], text: String)] = []
    for design in designs where design.survives {
      let failures = design.failures(request.limits)
      guard !found.contains(where: { $0.rows.allSatisfy(failures.map(\.row).contains) }) else {
        continue
      }
      let changes = failures.map { limit in
        ranking.limit(metBy: design, in: limit.row).map {
          "raise \(limit.option) from \(limit.valueText) to \($0.valueText)"
        } ?? "drop \(limit.option)"
      }
      found.append(
        (
          failures.map(\.row),
          "\(letter(of: design)) (\(design.design.kind.rawValue)) passes if you \(changes.listed)."
        ))
    }
    let isSlow =
      request.balancer == .dns && designs[0].design.workers.count > 1
      && request.base.survives != .zone
      && designs[0].failures(request.limits).contains { $0.row == .callDowntime }
    return [
      "No design meets all requirements. " + found.prefix(3).map(\.text).joined(separator: " ")
    ]
      + (isSlow
        ? [
          "DNS failover decides how long users are down. To try a faster kind, add --balancer "
            + "anycast."
        ] : [])
  }

  func costSentence(of design: DesignAssessment) -> String {
    let cost = design.cost
    let parts = [
      (cost.machines, counted(request.nodes, "node")),
      (cost.headroom, counted(cost.spareNodes, "spare node")),
      (cost.controlPlanes, "control planes"), (cost.traffic, "traffic"),
    ].map { "\(PlainNumber.dollars($0)) for \($1)" }
    return
      "\(letter(of: design)), \(title(of: design.design)), costs "
      + "\(PlainNumber.dollars(cost.total)): \(parts.listed)."
  }

  func downtimeSentence(of design: DesignAssessment) -> String {
    let outages = design.trials.filter { $0.trial.kind == .outage }
    let texts = ScoreRow.callDowntime.texts(
      of: outages.map { $0.card[.callDowntime].map(\.value) ?? 0 })
    return "\(letter(of: design)): "
      + zip(outages, texts).map { "\($1) after \($0.trial.title)" }.listed + "."
  }
}
