import FedsimResults
import FedsimScorecards
import FedsimSimKernel
import FedsimText
import FedsimTopologies

extension DesignReport {
  /// The recommendation and what it gives up, or else which requirements to relax.
  var summary: [String] {
    guard let best = ranking.recommended else { return refusal + caveats(of: designs[0]) }
    var first = [
      "\(best.design.kind == .current ? "Keep" : "Run") \(title(of: best.design)) (A).",
      "It has \(capacity(of: best)).",
    ]
    if let downtime = best.card[.callDowntime]?.value, downtime > 0 {
      first.append(
        "After \(best.worstOutage.trial.title), the worst outage, users' calls fail for "
          + "\(PlainNumber.duration(downtime)).")
    }
    let tied = ranking.tooCloseToCall.map(letter(of:))
    if !tied.isEmpty {
      first.append(
        "The choice between \((["A"] + tied).listed) is too close to call, so the simplest is "
          + "recommended."
      )
    }
    let second = concessions(of: best) + [runnerUpSentence].compactMap(\.self)
    return ([first.joined(separator: " ")] + caveats(of: best) + [second.joined(separator: " ")])
      .filter { !$0.isEmpty }
  }

  /// Returns the workers and replicas of each region.
  func capacity(of design: DesignAssessment) -> String {
    let texts = design.regions.map {
      counted($0.nodes, "node") + ($0.replicas.map { " with " + counted($0, "replica") } ?? "")
    }
    let list = texts.distinct.map { text in
      let sites = zip(design.regions, texts).filter { $1 == text }.map(\.0.site)
      return "\(text) in \(sites.count > 1 ? "each of " : "")\(names(sites))"
    }
    return list.joined(separator: ", and ")
  }

  /// Returns a sentence on what is assumed about the application; none if nothing is.
  private func caveats(of design: DesignAssessment) -> [String] {
    let rival = designs.first { $0.design.kind != .current && $0.survives } ?? design
    let clauses =
      request.application.caveats + DesignWriter(rival.design, request).caveats
      + (design.design.kind == .standby ? ["operators scale up after 2 min"] : [])
    let isExcusing = design.trials.contains {
      $0.trial.lostSites.isEmpty && !$0.trial.excusedSites.isEmpty
    }
    let sentences =
      (clauses.isEmpty ? [] : ["This assumes that \(clauses.listed)."])
      + (isExcusing ? ["Users whom a partition cuts off from the database are not counted."] : [])
    return sentences.isEmpty ? [] : [sentences.joined(separator: " ")]
  }

  /// The rows in which a design can have a drawback, the most serious first.
  private static let drawbackRows: [ScoreRow] = [
    .callDowntime, .clusterFaultDowntime, .deployBlocked, .healthyEvicted, .badVersion, .cost,
    .callTail, .rollout, .writeMedian,
  ]

  /// Returns a clause on the most serious row in which `design` is clearly worse than one of
  /// `rivals`.
  private func drawback(of design: DesignAssessment, against rivals: [DesignAssessment]) -> String?
  {
    for row in Self.drawbackRows {
      let better = rivals.filter { DesignRanking.separates(design, above: $0, in: row) }
      guard
        let rival = better.min(by: { $0.card[row]?.value ?? .max < $1.card[row]?.value ?? .max })
      else { continue }
      let figures = [design, rival].map { $0.card[row] }
      let texts = zip(figures, row.texts(ofFigures: figures, as: .sentence)).map {
        $0?.value == nil && !row.isNormal ? "the whole outage" : $1
      }
      return "the \(row.subject) is \(texts[0]), against \(texts[1]) in \(letter(of: rival))"
    }
    return nil
  }

  private func concessions(of best: DesignAssessment) -> [String] {
    drawback(of: best, against: designs.filter { $0.survives && $0.isComplete }).map {
      ["A's drawback is that \($0)."]
    } ?? []
  }

  private var runnerUpSentence: String? {
    guard let (design, limits, dropped) = ranking.runnerUp else { return nil }
    let changes =
      (limits.isEmpty ? [] : ["with " + limits.map { "\($0.option) \($0.valueText)" }.listed])
      + (dropped.isEmpty ? [] : ["without " + dropped.map(\.option).listed])
    return "\(letter(of: design)) (\(design.design.kind.rawValue)) would win "
      + changes.joined(separator: " and ")
      + (drawback(of: design, against: [designs[0]]).map { ", but \($0)." } ?? ".")
  }

  /// The smallest changes of the requirements with which a design would pass.
  private var refusal: [String] {
    guard designs.contains(where: \.survives) else {
      let domain = request.base.survives.rawValue
      let advice =
        designs.allSatisfy { $0.design.workers.count == 1 } && request.base.survives != .zone
        ? "That needs a second \(domain) at least 100 km away. Add one with --regions or "
          + "--matrix, or use --survive zone."
        : cause ?? "Try a longer --outage, in which a slow recovery can finish."
      return ["No design serves its users again during the loss of a \(domain). \(advice)"]
    }
    let advice = ranking.nearMisses.map { design in
      let changes = design.failures(request.limits).map { limit in
        ranking.limit(metBy: design, in: limit.row).map {
          "raise \(limit.option) from \(limit.valueText) to \($0.valueText)"
        } ?? "drop \(limit.option)"
      }
      return
        "\(letter(of: design)) (\(design.design.kind.rawValue)) passes if you \(changes.listed)."
    }
    let isSlow = designs[0].failures(request.limits).contains { $0.row == .callDowntime }
    return [
      (["No design meets all requirements."] + advice + (isSlow ? [cause].compactMap(\.self) : []))
        .joined(separator: " ")
    ]
  }

  /// A sentence on why users are down in the best design; nil if no cause was measured.
  private var cause: String? {
    let worst = designs[0].worstOutage
    return ReportSummary([worst.outcome]).causes[0].reason(for: .callDowntime).map {
      "After \(worst.trial.title), the users of A are down \($0)."
    }
  }

  func costSentence(of design: DesignAssessment) -> String {
    let cost = design.cost
    let parts = [
      (cost.machines, counted(cost.nodes, "node")),
      (cost.headroom, counted(cost.spareNodes, "spare node")),
      (cost.controlPlanes, "control planes"), (cost.traffic, "traffic"),
    ].map { "\(PlainNumber.dollars($0)) for \($1)" }
    return
      "\(letter(of: design)), \(title(of: design.design)), costs "
      + "\(PlainNumber.dollars(cost.total)): \(parts.listed). It runs \(capacity(of: design))."
  }

  func downtimeSentence(of design: DesignAssessment) -> String {
    let outages = design.trials.filter { [.outage, .clusterFault].contains($0.trial.kind) }
    let texts = ScoreRow.callDowntime.texts(ofFigures: outages.map { $0.card[.callDowntime] })
    return "\(letter(of: design)): "
      + zip(outages, texts).map { "\($1) after \($0.trial.title)" }.listed + "."
  }
}
