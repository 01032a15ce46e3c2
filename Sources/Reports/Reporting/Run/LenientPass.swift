import FedsimDocuments
import FedsimFindings
import FedsimResults
import FedsimScorecards
import FedsimText

// The words for what a limit leaves out unless the scenario has `strictLimits`.
extension Judgement {
  /// Returns a warning for each limit of `outcome` that is met only without `strictLimits`.
  package func lenientPasses(of outcome: Outcome) -> [(line: Int, warning: ScenarioWarning)] {
    guard !outcome.suppressedWarnings.contains(ScenarioWarning.lenientPass) else { return [] }
    return items.compactMap { item in
      guard item.isLenientPass, let hidden = item.hiddenText(in: outcome) else { return nil }
      let limit = item.figureTexts(.auto).limit
      let result = item.strict?.verdict == .failed ? "fails" : "is undecided"
      let text =
        "\(item.rule.subjectText) \(limit) is met, but \(hidden); it \(result) with "
        + "\"strictLimits\": true"
      return (item.rule.line, ScenarioWarning(text, code: ScenarioWarning.lenientPass))
    }
  }
}

extension Outcome {
  /// Returns this outcome with the warnings of `judgement` in place of those of an earlier one.
  func withWarnings(of judgement: Judgement) -> Outcome {
    var outcome = self
    outcome.warnings.removeAll { $0.code == ScenarioWarning.lenientPass }
    outcome.warnings += judgement.lenientPasses(of: self).map(\.warning)
    return outcome
  }

  /// Returns the words for the clients or changes at `place`, such as "for writes in lis". The
  /// brief form has only the most telling label.
  package func words(forPlace place: Labels, isBrief: Bool = false) -> String {
    let operation = place[.operation].map { name in
      ScoreQuantity(rawValue: name).map { $0.noun + "s" } ?? name
    }
    let load = place[.load].map { "the load \($0)" }
    let requests = (isBrief ? [load ?? operation] : [operation, load]).compactMap(\.self)
    let parts: [String?] = [
      requests.isEmpty ? nil : "for " + requests.joined(separator: " of "),
      place[.service].map { "for \($0)" },
      place[.region] == nil ? place[.cluster].map { "in \($0)" } : nil,
      place[.region].map { "in \(withoutProvider($0))" },
      isBrief && place[.to] != nil ? nil : place[.from].map { "from \(withoutProvider($0))" },
      place[.to].map { "to \(withoutProvider($0))" },
    ]
    let present = parts.compactMap(\.self)
    return (isBrief ? Array(present.prefix(1)) : present).joined(separator: " ")
  }
}

extension Metric {
  /// Returns the clause that a `share` of the work that this metric times has no latency. `place`
  /// says whose work it is.
  package func clause(unansweredShare share: Int64, at place: String) -> String {
    let subject = [PlainNumber.share(share), place].filter { !$0.isEmpty }.joined(separator: " ")
    return subject + (self == .syncLag ? " never arrive" : " got no answer")
  }
}

extension Judgement.Item {
  /// Returns the figure that the pooled one hides, such as "29% got no answer" or "92 ms in lis";
  /// nil if there is none.
  package func hiddenText(in outcome: Outcome, isBrief: Bool = false) -> String? {
    guard let figure = strict?.figure, case .metric(let metric, _) = rule.subject else {
      return nil
    }
    if let clause = figure.idleLoadClause { return clause }
    let place = outcome.words(forPlace: figure.place, isBrief: isBrief)
    guard !figure.isUnbounded else {
      return metric.clause(unansweredShare: figure.unansweredShare, at: place)
    }
    // A row of a table has room for only one remark beside the figure.
    let isOngoing =
      (figure.isOngoing || figure.isAgeOfUnfinishedWork) && (!isBrief || place.isEmpty)
    let hasFailures = figure.unansweredShare > 0
    let parts = [text(of: figure.value), place.isEmpty && hasFailures ? "with failures" : place]
    let phrase =
      parts.filter { !$0.isEmpty }.joined(separator: " ") + (isOngoing ? ", ongoing" : "")
    let countsEmpty = metric == .okRatio && outcome.total(.resolveEmpty) > 0
    return isBrief ? phrase : "it is \(phrase)\(countsEmpty ? " if empty lookups fail" : "")"
  }

  /// Returns `value` rounded, unless it would then look like the limit or read as "none".
  private func text(of value: Int64) -> String {
    guard !rule.isRatio else { return RatioText.text(Double(value) / 1_000_000) }
    guard value != 0 || rule.unit != .ratio else { return "0%" }
    let quantity = Quantity(rule.unit)
    let rounded = quantity.plainText(value)
    return rounded == quantity.plainText(rule.limit) ? quantity.text(value) : rounded
  }
}
