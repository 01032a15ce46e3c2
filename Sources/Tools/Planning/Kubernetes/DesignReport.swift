import FedsimDocuments
import FedsimReporting
import FedsimResults
import FedsimScorecards
import FedsimSimKernel
import FedsimText

/// The report of a plan for Kubernetes: the designs, their scorecards and a recommendation.
package struct DesignReport: Exportable {
  /// What the trials have shown about a design. The raw values are those of the JSON key `status`.
  enum Standing: String {
    case recommended, meets, fails
    /// Its figures are within the limits, but not by the safety margin.
    case failsMargin
    /// It has not failed, but was stopped once it could not win.
    case triedInPart
  }

  let ranking: DesignRanking
  /// The other design that the verdict says could win.
  let alternative: DesignRanking.Alternative?
  /// The sentences of the verdict, and those for which it has no room.
  private(set) var verdict: (sentences: [String], others: [String]) = ([], [])
  var summary: [String] { verdict.sentences }

  package init(_ ranking: DesignRanking) {
    self.ranking = ranking
    alternative = ranking.recommended == nil ? nil : ranking.alternative
    verdict = abridgedFindings
  }

  var request: KubernetesRequest { ranking.request }
  var designs: [DesignAssessment] { ranking.designs }

  /// Returns the name of a design in a sentence.
  func label(of kind: Design.Kind) -> String {
    switch kind {
    case .current: "today's design"
    case .adjusted: "today's design with other settings"
    case .standby: "a warm standby"
    case .stretched: "a stretched cluster"
    default: "the design \(kind.rawValue)"
    }
  }

  func label(of design: DesignAssessment) -> String { label(of: design.kind) }

  func names(_ sites: [Site]) -> String { sites.map(request.base.shortName).listed }

  func time(_ nanoseconds: Int64?) -> String { PlainNumber.duration(nanoseconds ?? 0) }

  /// Returns a description of `design` that can stand in a sentence.
  func title(of design: Design) -> String {
    let (workers, control) = (names(design.workers.map(\.site)), names(design.controlSites))
    return switch design.kind {
    case .current: "today's design in \(workers)"
    case .adjusted: "today's design in \(workers) with other settings"
    case .oneRegion: "one cluster in three zones of \(workers)"
    case .remoteWorkers: "one control plane in \(control) with workers in \(workers)"
    case .stretched:
      "one cluster whose \(request.isManaged ? "self-run " : "")control plane is stretched over "
        + control
    case .flux: "independent clusters under Flux in \(workers)"
    case .standby: "independent clusters under Flux in \(workers), sized as a warm standby"
    case .argoCD: "independent clusters in \(workers), under Argo CD in \(control)"
    case .karmadaPush, .karmadaPull:
      "clusters in \(workers), under a Karmada hub in \(control) in "
        + "\(design.kind == .karmadaPush ? "push" : "pull") mode"
    }
  }

  func standing(of design: DesignAssessment) -> Standing {
    guard design.isViable(request.limits) else {
      return design.failsOnlyByMargin(request.limits) ? .failsMargin : .fails
    }
    return !design.isWhole ? .triedInPart : design.kind == designs[0].kind ? .recommended : .meets
  }

  /// Returns a few words on whether `design` meets the requirements.
  func status(of design: DesignAssessment) -> String {
    guard !design.staysDown else {
      return "fails: calls keep failing after \(design.worstOutage.trial.title)"
    }
    let missed = design.failures(request.limits).map(\.option).listed
    let part = design.isWhole ? "" : "; tried in part"
    return switch standing(of: design) {
    case .recommended: "recommended"
    case .meets: "meets the requirements"
    case .fails: "fails \(missed)\(part)"
    case .failsMargin: "misses only the safety margin of \(missed)\(part)"
    case .triedInPart:
      (ranking.tooCloseToCall.contains { $0.kind == design.kind }
        ? "ties with the winner" : "cannot win")
        + part
    }
  }

  func name(of design: DesignAssessment) -> BadgedName {
    let style: Style =
      !design.isViable(request.limits) ? .bad : design.kind == designs[0].kind ? .good : .plain
    return BadgedName(design.kind.rawValue, style: style)
  }

  /// The best design of each topology, those that the verdict names, and today's.
  var featured: [DesignAssessment] {
    let best =
      (ranking.bestOfEachTopology + ranking.tooCloseToCall + named).map(\.kind) + [.current]
    return designs.filter { best.contains($0.kind) }
  }

  /// The designs that the verdict compares.
  var named: [DesignAssessment] {
    let kinds = [designs[0].kind, ranking.rival?.kind, alternative?.design.kind]
    return designs.filter { kinds.contains($0.kind) }
  }

  var details: [(title: String, items: [String])] {
    [
      ("Further findings", verdict.others), ("How to set up \(label(of: designs[0]))", setupSteps),
      ("Cost per month", designs.map(costSentence)),
      ("Downtime of users in each trial", designs.map(downtimeSentence)),
      ("How the designs are ranked", [DesignRanking.rule]), ("Assumptions", assumptions),
    ]
  }

  /// Returns the list of the designs `shown`, with their verdicts.
  func legendBlock(of shown: [DesignAssessment], in frame: ReportFrame) -> ReportBlock {
    guard frame.format == .terminal else {
      return .list(
        shown.map {
          "\(title(of: $0.design).capitalizedFirst) (\($0.kind.rawValue)): \(status(of: $0))"
        })
    }
    let width = shown.map(\.kind.rawValue).width
    let texts = shown.map { "\($0.kind.rawValue.paddedRight(to: width))  \(status(of: $0))" }
    return .lines(texts.flatMap { $0.columns > frame.width ? frame.wrapped($0) : [Line($0)] })
  }

  package func report(_ options: ReportOptions, in frame: ReportFrame) -> Report {
    guard frame.format != .html else {
      return Report(cover: { cover }, sections: pageSections(options, in: frame))
    }
    guard frame.format != .terminal || options.charts?.isEmpty == false else {
      let words = ReportBlock.group([.emphasized(summary[0]), .list(Array(summary.dropFirst()))])
      let (bars, middle) = (downtimeBars(in: frame), blocks(of: featured, in: frame))
      // A low terminal does without the table, and then without the list of designs.
      let forms = (0...middle.count).reversed().map { [bars] + middle.prefix($0) + [words] }
      let screen = frame.firstInView(of: forms, closingLines: PlanScreen.closingLines)
      return Report(cover: { cover }, sections: [ReportSection("", screen)])
    }
    let screen = PlanScreen(
      designs: [legendBlock(of: designs, in: frame)], table: wholeTable, featured: [],
      verdict: summary, details: details)
    return Report(
      cover: { cover }, sections: screen.sections(pictures: [sizingSection], options, in: frame))
  }
}
