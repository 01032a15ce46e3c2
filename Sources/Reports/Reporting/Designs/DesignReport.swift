import FedsimResults
import FedsimScorecards
import FedsimSimKernel
import FedsimText
import FedsimTopologies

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

  package init(_ ranking: DesignRanking) {
    self.ranking = ranking
    alternative = ranking.recommended == nil ? nil : ranking.alternative
  }

  var request: KubernetesRequest { ranking.request }
  var designs: [DesignAssessment] { ranking.designs }

  func letter(of design: DesignAssessment) -> String {
    FedsimReporting.letter(designs.firstIndex { $0.kind == design.kind } ?? 0)
  }

  /// Returns the letter and the name of `design`, as in "C (stretched)".
  func label(of design: DesignAssessment) -> String {
    "\(letter(of: design)) (\(design.kind.rawValue))"
  }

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
    case .standby: "independent clusters under Flux in \(workers), which grow only during an outage"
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
      (ranking.tooCloseToCall.contains { $0.kind == design.kind } ? "ties with A" : "cannot win")
        + part
    }
  }

  func name(of design: DesignAssessment) -> BadgedName {
    let style: Style =
      !design.isViable(request.limits) ? .bad : letter(of: design) == "A" ? .good : .plain
    return BadgedName(design.kind.rawValue, letter: letter(of: design), style: style)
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
      ("How to set up A", setupSteps), ("Cost per month", designs.map(costSentence)),
      ("Downtime of users in each trial", designs.map(downtimeSentence)),
      ("How the designs are ranked", [DesignRanking.rule]), ("Assumptions", assumptions),
    ]
  }

  /// Returns what the letter of each of `shown` stands for.
  func legend(of shown: [DesignAssessment], isShort: Bool) -> [BadgedName] {
    let width = shown.map(\.kind.rawValue).width
    return shown.map { design in
      var name = name(of: design)
      name.text =
        isShort
        ? "\(name.text.paddedRight(to: width))  \(status(of: design))"
        : "\(title(of: design.design).capitalizedFirst) (\(name.text)): \(status(of: design))"
      return name
    }
  }

  func legendBlock(of shown: [DesignAssessment], in frame: ReportFrame) -> ReportBlock {
    let names = legend(of: shown, isShort: frame.format == .terminal)
    guard frame.format == .terminal else { return .legend(names) }
    return .lines(
      names.flatMap { name -> [Line] in
        let text = "\(name.letter) \(name.text)"
        return (text.columns > frame.width ? text.wrapped(to: frame.width) : [text]).map {
          Line($0)
        }
      })
  }

  package func report(in frame: ReportFrame) -> Report {
    guard frame.format != .html else {
      return Report(cover: { cover }, sections: pageSections(in: frame))
    }
    guard frame.format != .terminal || frame.options.charts?.isEmpty == false else {
      let screen = blocks(of: featured, in: frame) + [.group(ReportBlock.paragraphs(summary))]
      return Report(cover: { cover }, sections: [ReportSection("", screen)])
    }
    let screen = PlanScreen(
      designs: [legendBlock(of: designs, in: frame)], table: wholeTable, featured: [],
      verdict: summary, details: details)
    return Report(cover: { cover }, sections: screen.sections(pictures: [sizingSection], in: frame))
  }
}
