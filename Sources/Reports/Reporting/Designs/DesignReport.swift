import FedsimResults
import FedsimScorecards
import FedsimSimKernel
import FedsimText
import FedsimTopologies

/// The report of a plan for Kubernetes: the designs, their scorecards and a recommendation.
package struct DesignReport: Exportable {
  let ranking: DesignRanking

  /// The rows that can decide between designs. They are shown by default where they differ.
  private static let decidingRows: [ScoreRow] = [
    .callTail, .writeMedian, .rollout, .cost, .callDowntime, .deployBlocked, .healthyEvicted,
    .badVersion, .clusterFaultDowntime, .clusterFaultDeployBlocked,
  ]

  package init(_ ranking: DesignRanking) { self.ranking = ranking }

  var request: KubernetesRequest { ranking.request }
  var designs: [DesignAssessment] { ranking.designs }

  func letter(of design: DesignAssessment) -> String {
    FedsimReporting.letter(designs.firstIndex { $0.design.kind == design.design.kind } ?? 0)
  }

  func names(_ sites: [Site]) -> String { sites.map(request.base.shortName).listed }

  /// Returns a description of `design` that can stand in a sentence.
  func title(of design: Design) -> String {
    let (workers, control) = (names(design.workers.map(\.site)), names(design.controlSites))
    return switch design.kind {
    case .current: "today's design in \(workers)"
    case .oneRegion: "one cluster in three zones of \(workers)"
    case .remoteWorkers: "one control plane in \(control) with workers in \(workers)"
    case .stretched: "one cluster whose control plane is stretched over \(control)"
    case .flux: "independent clusters under Flux in \(workers)"
    case .standby: "independent clusters under Flux in \(workers), which grow only during an outage"
    case .argoCD: "independent clusters in \(workers), under Argo CD in \(control)"
    case .karmadaPush, .karmadaPull:
      "clusters in \(workers), under a Karmada hub in \(control) in "
        + "\(design.kind == .karmadaPush ? "push" : "pull") mode"
    }
  }

  /// Returns a few words on whether `design` meets the requirements.
  func status(of design: DesignAssessment) -> String {
    guard design.survives else {
      return "fails: users stay down after \(design.worstOutage.trial.title)"
    }
    let failures = design.failures(request.limits)
    guard failures.isEmpty else {
      return "fails \(design.isComplete ? "" : "at least ")\(failures.map(\.option).listed)"
    }
    return design.design.kind == ranking.recommended?.design.kind
      ? "recommended" : "meets the requirements"
  }

  func name(of design: DesignAssessment) -> BadgedName {
    let style: Style =
      !design.passes(request.limits) ? .bad : letter(of: design) == "A" ? .good : .plain
    return BadgedName(design.design.kind.rawValue, letter: letter(of: design), style: style)
  }

  /// Returns the table of the designs at `indexes`, whose deciding rows are those that differ.
  func table(of indexes: [Int]) -> ScorecardTable {
    let cards = indexes.map { designs[$0].card }
    let differing = Self.decidingRows.filter { row in
      let figures = cards.compactMap { $0[row] }
      return cards.count == 1 && row != .healthyEvicted
        || Set(row.texts(ofFigures: figures)).count > 1
    }
    return ScorecardTable(
      cards: cards, names: indexes.map { name(of: designs[$0]) },
      provider: designs.flatMap(\.trials[0].outcome.regions).commonProvider,
      failureTitle: "Worst trial (\(PlainNumber.duration(request.outage.nanoseconds)) outage)",
      isComparable: (true, indexes.allSatisfy { designs[$0].isComplete }), decidingRows: differing)
  }

  /// The indexes of the three designs that a reader most wants to compare.
  var featured: [Int] {
    let all = designs.map(\.design.kind)
    let preferred: [Design.Kind?] = [
      all.first, .current, ranking.runnerUp?.design.design.kind, .stretched,
    ]
    let kinds = (preferred.compactMap(\.self).filter(all.contains) + all).distinct.prefix(3)
    return designs.indices.filter { kinds.contains(all[$0]) }
  }

  var details: [(title: String, items: [String])] {
    [
      ("How to set up A", setupSteps), ("Cost per month", designs.map(costSentence)),
      ("Downtime of users in each trial", designs.map(downtimeSentence)),
      ("How the designs are ranked", [DesignRanking.rule]), ("Assumptions", assumptions),
    ]
  }

  /// Returns what each letter stands for.
  func legend(isShort: Bool) -> [BadgedName] {
    let width = designs.map(\.design.kind.rawValue).width
    return designs.map { design in
      var name = name(of: design)
      name.text =
        isShort
        ? "\(name.text.paddedRight(to: width))  \(status(of: design))"
        : "\(title(of: design.design).capitalizedFirst) (\(name.text)): \(status(of: design))"
      return name
    }
  }

  package func report(in frame: ReportFrame) -> Report {
    guard frame.format != .html else {
      return Report(cover: { cover }, sections: pageSections(in: frame))
    }
    let legend = legend(isShort: frame.format == .terminal)
    let lines = ReportBlock.lines(
      legend.flatMap { name -> [Line] in
        let text = "\(name.letter) \(name.text)"
        return (text.columns > frame.width ? text.wrapped(to: frame.width) : [text]).map {
          Line($0)
        }
      })
    var whole = table(of: Array(designs.indices))
    whole.decidingRows = table(of: featured).decidingRows
    let screen = PlanScreen(
      designs: [frame.format == .terminal ? lines : .legend(legend)], table: whole,
      featured: featured, verdict: summary, details: details)
    return Report(cover: { cover }, sections: screen.sections(pictures: [], in: frame))
  }
}
