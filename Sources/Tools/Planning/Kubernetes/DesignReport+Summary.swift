import FedsimDocuments
import FedsimPlans
import FedsimReporting
import FedsimResults
import FedsimScorecards
import FedsimSimKernel
import FedsimText

// The verdict of a plan for Kubernetes: first whether to stretch or federate, and then the tool.
extension DesignReport {
  /// Sentences of a verdict, and their claim on its room.
  private struct Findings {
    /// Those with the lowest rank get room first, and those with the highest possible one never do.
    let rank: Int
    let sentences: [String]
    /// Whether the result holds only if they do. They are then shown whatever their length.
    var areConditions: Bool = false

    init(_ rank: Int, _ sentences: [String]) { (self.rank, self.sentences) = (rank, sentences) }

    static func conditions(_ sentences: [String]) -> Findings {
      var findings = Findings(0, sentences)
      findings.areConditions = true
      return findings
    }
  }

  /// The rank up to which a finding is a reason for the result, which no condition displaces.
  private static let lastRankOfReasons: Int = 2

  /// The findings that fit a verdict, in the order of reading, and the others.
  var abridgedFindings: (sentences: [String], others: [String]) {
    let all = findings
    let conditions = all.filter(\.areConditions).flatMap(\.sentences)
    var kept: [String] = []
    for group in all.filter({ !$0.areConditions }).sorted(by: { $0.rank < $1.rank }) {
      let competitors = group.rank > Self.lastRankOfReasons ? conditions : []
      for sentence in group.sentences where group.rank < .max {
        let fits = (kept + competitors + [sentence]).wordCount <= PlanScreen.maxWords
        if kept.isEmpty || fits { kept.append(sentence) }
      }
    }
    let (sentences, shown) = (all.flatMap(\.sentences), kept + conditions)
    return (sentences.filter(shown.contains), sentences.filter { !shown.contains($0) })
  }

  /// The recommendation with its reasons and conditions, or else which requirements to relax.
  private var findings: [Findings] {
    guard let best = ranking.recommended else {
      return [
        Findings(0, refusal), Findings(request.application.hasDatabase ? .max : 1, dataSentence),
        .conditions(promotionSentence), Findings(2, caveats + caveatsOfOthers),
      ]
    }
    // A limit on a row that nobody has asked about is seldom a reason to choose another design.
    let isRemote = alternative?.limits.contains {
      ![.callDowntime, .cost].contains($0.row) && request.limit(on: $0.row) == nil
    }
    return [
      Findings(0, [recommendation(of: best), worstOutageSentence]),
      .conditions(replicasSentence + routingSentence + settingsSentence),
      Findings(2, reason(for: best)), Findings(1, passingPromotion + synchronyAdvice + regressions),
      Findings(2, todaysDesign), .conditions(dataSentence + promotionSentence + splitBrainSentence),
      Findings(4, weaknesses(of: best) + synchronyPrice),
      .conditions(standbySentence), Findings(6, standbyChoice), .conditions(caveats),
      Findings(7, caveatsOfOthers), Findings(isRemote == true ? .max : 6, alternativeSentence),
      Findings(8, toolChoice),
      Findings(.max, [pricedSentence] + requirements(metBy: best) + sizingSentences),
    ]
  }

  private func recommendation(of best: DesignAssessment) -> String {
    let changes = DesignWriter(best.design, request).changes.map(text)
    let answer =
      switch best.design.topology {
      case .independent: "Federate"
      case .stretched: "Stretch"
      case .remoteWorkers, .oneRegion: "Neither stretch nor federate"
      }
    let today = "Keep today's design in \(names(best.design.workers.map(\.site)))"
    let price = "for \(PlainNumber.dollars(best.cost.total)) a month"
    if differsOnlyInReplicas(best), let raise = raisedReplicas(in: best) {
      return
        "Keep today's cluster in \(names(best.design.workers.map(\.site))), \(price), and \(raise)."
    }
    guard best.kind.usesTodaysMachines else {
      return "\(answer): run \(title(of: best.design)), \(price)."
    }
    return "\(today), \(price)\(changes.isEmpty ? "" : ", and \(changes.listed)")."
  }

  private var worstOutageSentence: String {
    let rto = request.limit(on: .callDowntime).map { ", within the RTO of \(time($0.value))" } ?? ""
    guard designs[0].card[.callDowntime]?.value ?? 0 > 0 else {
      return "No outage causes downtime."
    }
    return "The worst outage, \(designs[0].worstOutage.trial.title), takes "
      + "\(figures(of: [designs[0]], in: .callDowntime)[0])\(rto)."
  }

  /// The routing that the planner has added, unless the lead names it as a change.
  var routingSentence: [String] {
    guard let routing = request.routing,
      !designs[0].kind.usesTodaysMachines || ranking.recommended == nil
    else { return [] }
    let field = routing == .local ? "externalTrafficPolicy: Local" : "topology-aware routing"
    return ["That needs `routing: \(routing.rawValue)` (\(field)), so that calls avoid dead pods."]
  }

  /// The settings that every proposed design has, and on which the downtime depends.
  private var settingsSentence: [String] {
    let design = designs[0].design
    guard !design.kind.usesTodaysMachines else { return [] }
    let spans = design.workers.count > 1
    let isOneClusterOverRegions = spans && !design.kind.hasSeveralClusters
    let used = designs[0].trials[0].trial.plan.services.map(\.routing).distinct
    let routings = used.filter { routing in
      guard request.routing == nil else { return false }
      return routing == .zone || routing == .region && isOneClusterOverRegions
    }
    let addsDNS = spans && request.application.usesTunedDNS
    let settings =
      routings.map { "`routing: \($0.rawValue)`" }
      + (addsDNS ? ["DNS failover with 10 s checks and a 30 s TTL"] : [])
    return settings.isEmpty ? [] : ["The downtimes rely on \(settings.listed)."]
  }

  /// The outages from which today's design recovers clearly better than the recommended one.
  private var regressions: [String] {
    guard let today = designs.dropFirst().first(where: { $0.kind == .current }) else { return [] }
    let survived = today.trials.filter {
      $0.trial.kind != .badRollout && $0.card[.callDowntime]?.value != nil
    }
    return [ScoreRow.callDowntime, .dataLoss].compactMap { row in
      let worse = survived.compactMap {
        old -> (title: String, figures: [ScoreFigure?])? in
        let figures = [designs[0], today].map { design in
          design.trials.filter { $0.trial.title == old.trial.title }.map { $0.card[row] }.reduce(
            nil, ScoreFigure.worse)
        }
        guard let new = figures[0], let before = figures[1]?.value else { return nil }
        // The phases of health checks alone move a downtime by this much.
        let spread = row == .dataLoss ? before : max(before / 5, 15_000_000_000)
        return row.isClearlyWorse(new.value, than: before, spread: spread)
          ? (old.trial.title, figures) : nil
      }
      return worse.max { $0.figures[0]?.value ?? .max < $1.figures[0]?.value ?? .max }.map {
        let texts = row.texts(ofFigures: $0.figures, as: .sentence)
        return "Worse than today: after \($0.title), the \(row.subject) is \(texts[0]) instead of "
          + "\(texts[1])\(worse.count > 1 ? " (the worst of \(worse.count) such outages)" : "")."
      }
    }
  }

  private var pricedSentence: String {
    let best = designs[0]
    let hasManaged = request.application.services.contains { $0.replication == .managed }
    let unpriced =
      ["storage", "load balancers", "the application's traffic"]
      + (hasManaged ? ["the managed database"] : [])
      + (best.kind == .standby ? ["the nodes of an outage"] : [])
    return "The cost covers \(capacity(of: best)), but not \(unpriced.listed)."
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
  private func reason(for best: DesignAssessment) -> [String] {
    guard !best.kind.usesTodaysMachines else {
      let isBeaten = designs.contains { other in
        other.isViable(request.limits)
          && [.cost, .callDowntime].contains { DesignRanking.separates(best, above: other, in: $0) }
      }
      return isBeaten
        ? ranking.rival.map { [loss(of: $0)] } ?? []
        : ["No other design that passes is clearly cheaper or recovers sooner."]
    }
    // The sentence on the promotion gives the reason for that design.
    return ranking.rival.map { $0.kind == ranking.passingPromotion?.kind ? [] : [loss(of: $0)] }
      ?? []
  }

  /// Returns the sentence on why `other` fails, or loses to the first design.
  private func loss(of other: DesignAssessment) -> String {
    let isUnchanged = other.kind == .current && designs[0].kind == .adjusted
    let name = isUnchanged ? "As it is today, it" : label(of: other).capitalizedFirst
    guard !other.staysDown else {
      if other.worstOutage.trial.event.losesPrimary,
        assumedPromotion(in: other) ?? 0 >= request.outage.nanoseconds
      {
        return "\(name) was not seen to recover, because --outage ends before its promotion."
      }
      return "\(name) does not recover from \(other.worstOutage.trial.title)."
    }
    guard let row = losingRow(of: other) else {
      return "\(name) is about as good, but less simple."
    }
    let saving = PlainNumber.dollars(abs(designs[0].cost.total - other.cost.total))
    let merits = [ScoreRow.cost, .callDowntime].filter {
      $0 != row && DesignRanking.separates(designs[0], above: other, in: $0)
    }
    .map { $0 == .cost ? "costs \(saving) less" : "fails over sooner" }
    let subject = name + (merits.isEmpty ? "" : " \(merits.listed), but")
    let texts = figures(of: [other, designs[0]], in: row)
    if row == .clusterFaultDowntime, other.card[row]?.value == nil {
      return "\(subject) does not recover if a change breaks the cluster."
    }
    guard other.isViable(request.limits) else {
      let verb =
        other.failsOnlyByMargin(request.limits) ? "lacks a safety margin" : "misses your limit"
      return "\(subject) \(verb) on the \(row.subject), with \(texts[0])."
    }
    return row == .cost
      ? "\(name) costs \(saving) more."
      : "\(subject) loses on the \(row.subject), with \(texts[0]) against \(texts[1])."
  }

  private var standbyChoice: [String] {
    guard designs[0].kind == .standby, let active = designs.first(where: { $0.kind == .flux }),
      losingRow(of: active) == .cost
    else { return [] }
    return [
      "Clusters with spare capacity (flux) cost "
        + "\(PlainNumber.dollars(active.cost.total - designs[0].cost.total)) more."
    ]
  }

  /// Why the recommended tool beats the others, and the ties that `reason` has not declared.
  private var toolChoice: [String] {
    let best = designs[0]
    let tied = ranking.tooCloseToCall.filter { $0.kind != ranking.rival?.kind }
    let ties =
      tied.isEmpty || best.kind.usesTodaysMachines
      ? [] : ["Against \(tied.map(\.kind.rawValue).listed), it is too close to call."]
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

  private var todaysDesign: [String] {
    designs.dropFirst().filter { $0.kind == .current && $0.kind != ranking.rival?.kind }.map(loss)
  }

  /// How the adjusted design differs from today's, and how to keep data out of a region.
  private var sizingSentences: [String] {
    let changes = designs.dropFirst().filter { $0.kind == .adjusted }.flatMap {
      DesignWriter($0.design, request).changes
    }
    return
      (changes.isEmpty
      ? [] : ["For current-adjusted, keep today's machines and \(changes.map(text).listed)."])
      + (request.application.hasDatabase ? ["--regions limits where the data may go."] : [])
  }

  /// Returns the trial of any kind in which the users of `design` are down for longest.
  func worstDowntime(of design: DesignAssessment) -> (figure: ScoreFigure, trial: DesignTrial)? {
    let (outage, broken) = (design.card[.callDowntime], design.card[.clusterFaultDowntime])
    guard let figure = ScoreFigure.worse(outage, broken),
      let result = design.worstTrial(of: figure == outage ? .outage : .clusterFault)
    else { return nil }
    return (figure, result.trial)
  }

  private func weaknesses(of best: DesignAssessment) -> [String] {
    let all: [(applies: Bool, clause: String)] = [
      (best.worstValue(of: .clusterFaultDowntime) == nil, "a broken cluster leaves users down"),
      (
        best.card[.deployBlocked] != nil && best.worstValue(of: .deployBlocked) == nil,
        "an outage can block all deployments"
      ),
      (
        best.design.workers.count > 1 && best.worstValue(of: .badVersion) == 1_000_000,
        "a bad version can reach every region"
      ),
    ]
    let clauses = all.filter(\.applies).map(\.clause)
    return clauses.isEmpty ? [] : ["The price is that \(clauses.listed)."]
  }

  private var alternativeSentence: [String] {
    guard let alternative else { return [] }
    let (design, limits, dropped) = (alternative.design, alternative.limits, alternative.dropped)
    let options = limits.map { "\($0.option) \($0.valueText)" }
    let changes =
      (options.isEmpty ? [] : ["with " + options.listed])
      + (dropped.isEmpty ? [] : ["without " + dropped.map(\.option).listed])
    let isCheaper =
      DesignRanking.separates(designs[0], above: design, in: .cost)
      && !limits.contains { $0.row == .cost }
    return [
      "\(label(of: design).capitalizedFirst) \(design.isWhole ? "would" : "could") win "
        + changes.joined(separator: " and ")
        + (isCheaper ? ", and costs \(PlainNumber.dollars(design.cost.total))." : ".")
    ]
  }

  /// Sentences on what the first design assumes about the application.
  private var caveats: [String] {
    let clauses =
      request.application.caveats + DesignWriter(designs[0].design, request).caveats
      + (designs[0].kind == .standby ? ["operators scale up after 2 min"] : [])
    let isExcusing = designs[0].trials.contains(where: \.trial.excusesUsers)
    return (clauses.isEmpty ? [] : ["This assumes that \(clauses.listed)."])
      + (isExcusing ? ["Users in an isolated region do not count if they need the database."] : [])
  }

  /// The sentence on what the proposed designs assume, if today's design is the first.
  private var caveatsOfOthers: [String] {
    guard designs[0].kind.usesTodaysMachines,
      let other = designs.first(where: {
        !$0.kind.usesTodaysMachines && $0.design.workers.count > 1
      })
    else { return [] }
    let clauses = DesignWriter(other.design, request).caveats
    return clauses.isEmpty ? [] : ["The other designs assume that \(clauses.listed)."]
  }
}
