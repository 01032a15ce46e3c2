import FedsimPlans
import FedsimResults
import FedsimScorecards
import FedsimSimKernel
import FedsimText
import FedsimTopologies

// The verdict of a plan for Kubernetes: first whether to stretch or federate, and then the tool.
extension DesignReport {
  /// The recommendation with its reasons, or else which requirements to relax.
  var summary: [String] {
    let paragraphs =
      ranking.recommended.map { best in
        [
          recommendation(of: best) + requirements(metBy: best),
          reasons(for: best) + toolChoice + todaysDesign,
          worstResult(of: best) + alternativeSentence,
        ]
      } ?? [refusal]
    return (paragraphs + [dataSentences, caveats]).filter { !$0.isEmpty }.map {
      $0.joined(separator: " ")
    }
  }

  private func recommendation(of best: DesignAssessment) -> [String] {
    let changes = DesignWriter(best.design, request).changes.map(text)
    let answer =
      switch best.design.topology {
      case .independent: "Federate"
      case .stretched: "Stretch"
      case .remoteWorkers, .oneRegion: "Neither stretch nor federate"
      }
    let today = "Keep today's design in \(names(best.design.workers.map(\.site)))"
    let lead =
      !best.kind.usesTodaysMachines
      ? "\(answer): run \(title(of: best.design)) (A)."
      : changes.isEmpty ? "\(today) (A)." : "\(today) (A), and \(changes.listed)."
    let hasManaged = request.application.services.contains { $0.replication == .managed }
    let unpriced =
      ["storage", "load balancers", "the application's traffic"]
      + (hasManaged ? ["the managed database"] : [])
      + (best.kind == .standby ? ["the nodes of an outage"] : [])
    return [
      lead,
      "With \(capacity(of: best)), it costs \(PlainNumber.dollars(best.cost.total)) a month, not "
        + "counting \(unpriced.listed).",
    ]
  }

  /// Returns the replicas that `design` runs at `site`, without those of databases; nil for none.
  func replicas(at site: Site, of design: DesignAssessment) -> Int? {
    let all = design.regions.first { $0.site == site }?.replicas ?? 0
    let count = zip(request.application.services, design.design.sizing[site]?.replicas ?? [])
      .filter { $0.0.replication != nil }.reduce(all) { $0 - $1.1 }
    return count > 0 ? count : nil
  }

  /// Returns the workers and replicas of each region.
  func capacity(of design: DesignAssessment) -> String {
    let noun = request.application.services.count > 1 ? "application pod" : "replica"
    let texts = design.regions.map {
      counted($0.nodes, "node")
        + (replicas(at: $0.site, of: design).map { " and " + counted($0, noun) } ?? "")
    }
    let list = texts.distinct.map { text in
      let sites = zip(design.regions, texts).filter { $1 == text }.map(\.0.site)
      return "\(text) in \(sites.count > 1 ? "each of " : "")\(names(sites))"
    }
    return list.joined(separator: ", and ")
  }

  /// Returns the figures of `designs` in `row` for a sentence, in one unit.
  func figures(of designs: [DesignAssessment], in row: ScoreRow) -> [String] {
    let figures = designs.map { $0.card[row] }
    return zip(figures, row.texts(ofFigures: figures, as: .sentence)).map {
      $0?.value == nil && row == .deployBlocked
        ? "the whole outage" : $0?.value == 0 && row.unit == .nanoseconds ? "0 s" : $1
    }
  }

  private func requirements(metBy best: DesignAssessment) -> [String] {
    let clauses = request.limits.map {
      "\($0.option) \($0.valueText) with \(figures(of: [best], in: $0.row)[0])"
    }
    return clauses.isEmpty ? [] : ["It meets \(clauses.listed)."]
  }

  /// Returns why `best` beats the best design with the other answer.
  private func reasons(for best: DesignAssessment) -> [String] {
    guard let rival = ranking.rival else {
      return ["With all workers in one region, there is no other design to compare."]
    }
    let other = label(of: rival)
    let downtimes = figures(of: [best, rival], in: .callDowntime)
    guard !rival.staysDown else {
      return [
        "In the worst outage, calls fail for \(downtimes[0]) in A. In \(other), they "
          + "keep failing after "
          + "\(rival.worstOutage.trial.title)\(cause(in: rival).map { ", \($0)" } ?? "")."
      ]
    }
    let row = ranking.decidingRow(against: rival)
    let isEven = [(best, rival), (rival, best)].allSatisfy {
      !DesignRanking.separates($0, above: $1, in: .callDowntime)
    }
    let missed = rival.failures(request.limits)
    let verdict =
      isEven || !missed.isEmpty
      ? ""
      : row == .callDowntime
        ? ", which decides" : request.limit(on: .callDowntime) == nil ? "" : ", both within --rto"
    let first =
      isEven
      ? "In the worst outage, calls fail about as long in A as in \(other): "
        + "\(downtimes.distinct.listed)."
      : "In the worst outage, calls fail for \(downtimes[0]) in A and \(downtimes[1]) in "
        + "\(other)\(verdict)."
    guard missed.isEmpty else {
      let clauses = missed.map {
        "\($0.option) \($0.valueText)"
          + ($0.row == .callDowntime ? "" : " with \(figures(of: [rival], in: $0.row)[0])")
      }
      let verb = rival.failsOnlyByMargin(request.limits) ? "misses the safety margin of" : "fails"
      return [first, "\(letter(of: rival)) \(verb) \(clauses.listed)."]
    }
    guard let row else {
      return [first, "The choice is too close to call, so the simpler design is recommended."]
    }
    guard row != .callDowntime else { return [first] }
    let texts = figures(of: [best, rival], in: row)
    let subject = row == .clusterFaultDowntime ? "A broken cluster" : "The \(row.subject)"
    return [first, "\(subject) decides: \(texts[0]) against \(texts[1])."]
  }

  /// Why the recommended tool beats the others, and the ties that `reasons` has not declared.
  private var toolChoice: [String] {
    let best = designs[0]
    let tied = ranking.tooCloseToCall.filter { $0.kind != ranking.rival?.kind }
    let ties = tied.isEmpty ? [] : ["Against \(tied.map(label).listed), it is too close to call."]
    guard best.kind.hasSeveralClusters else { return ties }
    func tool(_ design: DesignAssessment) -> String {
      design.kind == .argoCD ? "Argo CD" : design.kind.hasHub ? "Karmada" : "Flux"
    }
    let others = ["Flux", "Argo CD", "Karmada"].filter { $0 != tool(best) }.compactMap { name in
      designs.first { $0.kind.hasSeveralClusters && tool($0) == name }
    }
    let rows = others.map(losingRow)
    let clauses = rows.compactMap(\.self).distinct.map { row in
      let losers = zip(others, rows).filter { $1 == row }.map(\.0)
      let least = losers.min { $0.card[row]?.value ?? .max < $1.card[row]?.value ?? .max }
      var texts = figures(of: [best, least ?? best], in: row)
      if !row.isNormal, least?.isWhole == false, least?.card[row]?.bound != nil {
        texts[1] = "at least " + texts[1]
      }
      return "\(losers.map(tool).listed) on the \(row.subject) (\(texts[0]) against \(texts[1]))"
    }
    return (clauses.isEmpty ? [] : ["As the tool, \(tool(best)) beats \(clauses.listed)."]) + ties
  }

  /// Returns the row in which `design` fails, or else loses to the first; nil if there is none.
  func losingRow(of design: DesignAssessment) -> ScoreRow? {
    design.staysDown
      ? .callDowntime
      : design.failures(request.limits).first?.row ?? ranking.decidingRow(against: design)
  }

  /// Why today's design loses, and how its adjusted form differs if the verdict names that.
  private var todaysDesign: [String] {
    var sentences: [String] = []
    if let adjusted = named.dropFirst().first(where: { $0.kind == .adjusted }) {
      let changes = DesignWriter(adjusted.design, request).changes.map(text)
      sentences.append("For \(letter(of: adjusted)), keep today's machines and \(changes.listed).")
    }
    guard let today = designs.dropFirst().first(where: { $0.kind == .current }),
      today.kind != ranking.rival?.kind, let row = losingRow(of: today)
    else { return sentences }
    let texts = figures(of: [today, designs[0]], in: row)
    let why = row == .callDowntime ? cause(in: today).map { ", \($0)" } ?? "" : ""
    let clause =
      today.staysDown
      ? "keeps failing calls after \(today.worstOutage.trial.title)"
      : "loses on the \(row.subject), with \(texts[0]) against \(texts[1])"
    return sentences + ["Today's design (\(letter(of: today))) \(clause)\(why)."]
  }

  /// Returns the trial of any kind in which the users of `design` are down for longest.
  func worstDowntime(of design: DesignAssessment) -> (figure: ScoreFigure, trial: DesignTrial)? {
    let (outage, broken) = (design.card[.callDowntime], design.card[.clusterFaultDowntime])
    guard let figure = ScoreFigure.worse(outage, broken),
      let result = design.worstTrial(of: figure == outage ? .outage : .clusterFault)
    else { return nil }
    return (figure, result.trial)
  }

  private func worstResult(of best: DesignAssessment) -> [String] {
    var clauses: [String] = []
    if let (figure, trial) = worstDowntime(of: best), figure.value != 0 {
      clauses.append(
        "calls \(figure.value == nil ? "keep failing" : "fail for \(time(figure.value))") after "
          + trial.title)
    }
    if let blocked = best.card[.deployBlocked], blocked.value == nil {
      clauses.append("an outage can block all deployments until it ends")
    }
    if let share = best.card[.badVersion], share.value ?? .max >= 1_000_000 {
      clauses.append("a bad version \(share.value == nil ? "can reach" : "reaches") every region")
    }
    return clauses.isEmpty
      ? [] : ["A's worst result is that \(clauses.joined(separator: ", and that "))."]
  }

  private var alternativeSentence: [String] {
    guard let alternative else { return [] }
    let (design, limits, dropped) = (alternative.design, alternative.limits, alternative.dropped)
    let options = limits.map { limit -> String in
      let option = "\(limit.option) \(limit.valueText)"
      // A tighter limit helps for as long as it rules out the designs that it rules out here.
      let higher = designs.filter { $0.kind != design.kind && $0.isViable(request.limits) }
        .compactMap { $0.judgedValue(of: limit.row) }.filter { $0 > limit.value + 1_000_000_000 }
      guard limit.row == .callDowntime, limits.count == 1,
        designs[0].judgedValue(of: limit.row) ?? 0 > limit.value,
        let least = higher.min()
      else { return option }
      return
        "an \(limit.option) below \(time(least / 1_000_000_000 * 1_000_000_000)), such as "
        + "\(limit.valueText)"
    }
    let changes =
      (options.isEmpty ? [] : ["with " + options.listed])
      + (dropped.isEmpty ? [] : ["without " + dropped.map(\.option).listed])
    let isCheaper =
      DesignRanking.separates(designs[0], above: design, in: .cost)
      && !limits.contains { $0.row == .cost }
    return [
      "\(label(of: design)) would win \(changes.joined(separator: " and "))"
        + (isCheaper ? ", and costs \(PlainNumber.dollars(design.cost.total))." : ".")
    ]
  }

  /// Sentences on what is assumed about the application.
  private var caveats: [String] {
    let proposed = designs.first { !$0.kind.usesTodaysMachines && $0.design.workers.count > 1 }
    let shown = designs[0].kind.usesTodaysMachines ? proposed ?? designs[0] : designs[0]
    let clauses =
      request.application.caveats + DesignWriter(shown.design, request).caveats
      + (designs[0].kind == .standby ? ["operators scale up after 2 min"] : [])
    let isExcusing = designs[0].trials.contains(where: \.trial.excusesUsers)
    return (clauses.isEmpty ? [] : ["This assumes that \(clauses.listed)."])
      + (isExcusing ? ["Users in an isolated region do not count if they need the database."] : [])
  }
}
