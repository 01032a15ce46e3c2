import FedsimDocuments
import FedsimFindings
import FedsimReporting
import FedsimResults
import FedsimScorecards
import FedsimSimKernel
import FedsimText

extension Advice {
  /// Returns the advice as a part of the report on `outcome`, the run for which it was sought.
  package func section(for outcome: Outcome) -> ScenarioReport.AdviceSection {
    let provider = outcome.regions.commonProvider
    return ScenarioReport.AdviceSection(json: encoded) { blocks(provider: provider, in: $0) }
  }

  /// Returns the tested causes, and a table of the changes that help most.
  private func blocks(provider: String, in frame: ReportFrame) -> [ReportBlock] {
    func withoutProvider(_ text: String) -> String {
      provider.isEmpty ? text : text.replacing(provider, with: "")
    }
    let causes = trials.filter(\.remedy.removesFault).compactMap { trial in
      trial.improved.first.map {
        "Without the fault in which \(withoutProvider(trial.remedy.field)), "
          + "\(change(of: $0, by: trial))."
      }
    }
    let opening = ReportBlock.group(ReportBlock.paragraphs(causes + [introduction]))
    let helpful = best.map { row(ofHelpful: $0, withoutProvider) }
    let traded = trades.map { row(ofTrade: $0, withoutProvider) }
    return [opening] + table(helpful, in: frame)
      + ReportBlock.paragraphs(traded.isEmpty ? [] : [tradeIntroduction]) + table(traded, in: frame)
  }

  /// Returns the options of a change that improves a target, and its cells.
  private func row(ofHelpful trial: Trial, _ shortened: (String) -> String) -> [String] {
    let namesRows =
      baseline.harms.isEmpty && targets.count > 1
      || best.flatMap(\.improved).distinct.count(where: targets.contains) > 1
    let row = trial.improved[0]
    let (before, after) = baseline.figures(of: row, and: trial.card)
    let figures = row.texts(ofFigures: [before, after], as: .compactCell)
    let words =
      trial.remedy.field + (namesRows ? " (\(row.subject))" : "")
      + (trial.ended.isEmpty ? "" : ", which also ends \(Self.phrase(trial.ended))")
    let losses = Array(trial.worsened.prefix(2))
    return [
      trial.remedy.options, words, figures[0], figures[1], cost(of: trial, losses, shortened),
    ]
  }

  /// Returns the options of a change that ends a symptom, and its cells. Its cost always has the
  /// downtime if that grows at all.
  private func row(ofTrade trial: Trial, _ shortened: (String) -> String) -> [String] {
    let symptom = trial.ended[0]
    let longer = [ScoreRow.callDowntime, .apiDowntime].filter { row in
      let (before, after) = baseline.figures(of: row, and: trial.card)
      let texts = row.texts(ofFigures: [before, after], as: .sentence)
      guard let old = before.map(\.bound) ?? 0, let new = after?.bound else { return false }
      return new > old && texts[0] != texts[1]
    }
    let shares = ScoreRow.requestsFailed.texts(
      ofFigures: [baseline[.requestsFailed]], as: .compactCell)
    let before =
      symptom == .leaderChanges ? "\(leaderChanges.grouped) changes" : "\(shares[0]) fail"
    let severe = trial.card.harms.filter(trial.worsened.contains)
    let losses = Array((longer + severe + trial.worsened).distinct.prefix(3))
    return [
      trial.remedy.options, trial.remedy.field,
      before, "none", cost(of: trial, losses, shortened),
    ]
  }

  private func cost(of trial: Trial, _ rows: [ScoreRow], _ shortened: (String) -> String) -> String
  {
    let regional = trial.regionalLosses.filter { !rows.contains($0.row) }.map {
      "in \(shortened($0.region)), " + Self.change(of: $0.row, from: $0.before, to: $0.after)
    }
    let losses = (rows.map { change(of: $0, by: trial) } + regional).map {
      $0.capitalizedFirst + "."
    }
    let sentences = (losses + [trial.remedy.risk]).filter { !$0.isEmpty }
    return sentences.isEmpty ? "None was measured." : sentences.joined(separator: " ")
  }

  private func table(_ rows: [[String]], in frame: ReportFrame) -> [ReportBlock] {
    guard !rows.isEmpty else { return [] }
    guard frame.format != .terminal else { return [.group(terminalTable(rows, frame))] }
    var table = ReportTable("Change")
    table.columns += [.number("Before"), .number("After"), .text("Cost"), .text("To simulate it")]
    for row in rows { table.addRow(row.dropFirst() + [row[0]]) }
    return [.table(table)]
  }

  private static func phrase(_ symptoms: [Symptom]) -> String {
    symptoms.map { "the " + $0.noun }.listed
  }

  private var tradeIntroduction: String {
    let ended = Self.phrase(trades.flatMap(\.ended).distinct)
    return "\(trades.count == 1 ? "This change ends" : "These changes end") \(ended) with seeds "
      + "\((seeds + confirmationSeeds).sorted().map(String.init).listed):"
  }

  private var introduction: String {
    let count = trials.count { !$0.remedy.removesFault }
    let tried =
      count == 0
      ? "No change was tried."
      : "\(counted(count, "change").capitalizedFirst) \(count == 1 ? "was" : "were") tried."
    func goal(_ rows: [ScoreRow], _ word: String) -> String {
      baseline.harms.isEmpty
        ? "the latency" : rows.map { "the \($0.subject)" }.joined(separator: " \(word) ")
    }
    guard !best.isEmpty else {
      let scope = trials.contains { $0.isConfirmed != nil } ? " on other seeds too" : ""
      let hint = trades.isEmpty ? " To try other designs, use `fedsim plan --current`." : ""
      return "\(tried) Nothing clearly reduces \(goal(targets, "or"))\(scope).\(hint)"
    }
    let met = targets.filter { row in best.contains { $0.improved.contains(row) } }
    let unmet = baseline.harms.isEmpty ? [] : targets.filter { !met.contains($0) }
    return "\(tried) \(unmet.isEmpty ? "" : "Nothing clearly reduces \(goal(unmet, "or")). ")"
      + "\(best.count == 1 ? "This one reduces" : "These reduce") "
      + "\(goal(met, best.count == 1 ? "and" : "or")) with seed "
      + "\(seedText(seeds)), and also with seeds \(confirmationSeeds.map(String.init).listed):"
  }

  /// Returns a table with wrapped cells. Each row is followed by its options, which are never
  /// wrapped, so that they can be copied.
  private func terminalTable(_ rows: [[String]], _ frame: ReportFrame) -> [ReportBlock] {
    let titles = ["Change", "Before", "After", "Cost"]
    let numbers = (rows.flatMap { $0[2...3] } + titles[1...2]).width
    let rest = max(16, frame.width - 2 * numbers - 6)
    // The first column grows so that the name of a flag stays on one line.
    let longest = rows.flatMap { $0[1].split(separator: " ").map(String.init) }.width
    let first = max(rest * 9 / 20, min(longest, rest - 16))
    let widths = [first, numbers, numbers, rest - first]
    func lines(_ cells: [String], _ style: Style = .plain) -> [Line] {
      let columns = zip(cells, widths).map { $0.wrapped(to: $1) }
      return (0..<(columns.map(\.count).max() ?? 0)).map { line in
        let texts = columns.indices.map { index in
          let text = columns[index].dropFirst(line).first ?? ""
          return (1...2).contains(index)
            ? text.paddedLeft(to: widths[index]) : text.paddedRight(to: widths[index])
        }
        return Line(texts.joined(separator: "  "), style)
      }
    }
    return [.lines(lines(titles, .title))]
      + rows.flatMap { row -> [ReportBlock] in
        [
          .lines([.rule(frame.width)] + lines(Array(row.dropFirst()))),
          .rendered("  \(terminalSafe(row[0]))\n"),
        ]
      }
  }

  private func change(of row: ScoreRow, by trial: Trial) -> String {
    let (before, after) = baseline.figures(of: row, and: trial.card)
    return Self.change(of: row, from: before, to: after)
  }

  /// Returns a clause with the figure of `row` before and after a change.
  private static func change(of row: ScoreRow, from old: ScoreFigure?, to new: ScoreFigure?)
    -> String
  {
    let texts = row.texts(ofFigures: [old, new], as: .sentence)
    let bounds = [old, new].map { ($0.map(\.bound) ?? 0) ?? .max }
    let verb = bounds[1] < bounds[0] ? "falls" : "rises"
    return "the \(row.subject) \(verb) from \(texts[0]) to \(texts[1])"
  }
}

extension Remedy {
  /// The options that make the change on a command line.
  fileprivate var options: String {
    overrides.map { "--set \(shellQuoted($0))" }.joined(separator: " ")
  }
}

extension Outcome {
  /// The settings behind the poor figures, from which advice starts.
  package var recordedWaits: [RecordedWait] {
    let causes = MeasuredCauses(self, Scorecard(self))
    let (card, findings) = (causes.card, DesignFindings(causes))
    func wait(_ cause: RootCause?, _ row: ScoreRow, _ role: RecordedWait.Role) -> [RecordedWait] {
      guard let cause, let setting = cause.setting else { return [] }
      return (cause.services.isEmpty ? [""] : cause.services).map {
        RecordedWait(setting, of: $0, in: row, role)
      }
    }
    let overloads = [Overload(ofRequestsIn: self), Overload(ofChangesIn: self)].map(\.?.cause)
    let named = Advice.concerns(of: card).flatMap { row in
      (findings.all(in: row).map(\.cause) + overloads).flatMap {
        wait($0, row, .named)
      }
    }
    let breakdowns =
      causes.allBreakdowns + card.callOutages.compactMap { causes.callDowntime($0.downtime) }
    let others = breakdowns.flatMap { found in
      found.parts.flatMap {
        wait($0.cause, found.row, $0.amount > found.total / 20 ? .notable : .minor)
      }
    }
    return (named + others).distinct
  }
}
